//! Mutates every field of the values and every leaf of three examples' manifests. No mutation may go unnoticed.
//!
//! The golden files list the mutations that `plan` calls harmless. Review each new line, because users rely on that
//! verdict.

use std::collections::BTreeSet;

use rmq::diagnostic::source::Sources;
use rmq::plan::{self, Plan, Side};
use serde_json::Value;
use support::sweep;

use crate::{assert_golden, read, render, try_render};

/// The files in `examples/` whose rendered manifests are mutated.
const EXAMPLES: [&str; 3] = ["minimal", "replicated", "three-nodes"];

/// Returns why `plan` calls a mutation harmless, or `NO VERDICT` if `plan` did not notice it. Returns `None` if the
/// mutation is not assessed or causes more than a restart.
fn harmless_verdict(result: &Plan) -> Option<String> {
    if !result.not_assessed.is_empty() {
        return None;
    }
    let distinct_reasons: BTreeSet<&str> =
        result.harmless.iter().filter_map(|change| change.reason.as_deref()).collect();
    let reasons = distinct_reasons.into_iter().collect::<Vec<_>>().join("; ");
    if result.effects.is_empty() {
        return Some(if reasons.is_empty() { "NO VERDICT".to_owned() } else { reasons });
    }
    if reasons.is_empty() || result.restarts.is_empty() {
        return None;
    }
    // The restarts are the only effects if the effects list each restarting workload once, and no other object.
    let affected_objects = || result.effects.iter().flat_map(|effect| &effect.objects);
    let is_only_restart = affected_objects().all(|object| result.restarts.contains(object))
        && affected_objects().count() == result.restarts.len();
    is_only_restart.then(|| format!("restart only: {reasons}"))
}

/// Runs `plan` from `old` to each `(name, manifests)` mutant, and returns one line per harmless mutation.
fn list_harmless_mutations(old: &str, mutants: impl Iterator<Item = (String, String)>) -> Vec<String> {
    let mut old_sources = Sources::new();
    let old_file = old_sources.add("old.yaml", old);
    let old_side = Side::read(&old_sources, &[old_file]).unwrap();
    let mut lines = Vec::new();
    for (name, manifests) in mutants {
        let mut new_sources = Sources::new();
        let new_file = new_sources.add("new.yaml", manifests);
        let new_side = Side::read(&new_sources, &[new_file]).unwrap();
        if let Some(verdict) = harmless_verdict(&plan::assess(&old_side, &new_side)) {
            lines.push(format!("{name} | {verdict}\n"));
        }
    }
    lines
}

/// Calls `run` on chunks of the cases in parallel, and returns its lines. Panics if `plan` did not notice a mutation.
fn collect_verdicts<T: Sync>(cases: &[T], run: impl Fn(&[T]) -> Vec<String> + Sync) -> BTreeSet<String> {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let lines: BTreeSet<String> = std::thread::scope(|scope| {
        let workers: Vec<_> =
            cases.chunks(cases.len().div_ceil(threads)).map(|chunk| scope.spawn(|| run(chunk))).collect();
        workers.into_iter().flat_map(|worker| worker.join().unwrap()).collect()
    });
    let unnoticed: Vec<&String> = lines.iter().filter(|line| line.contains("NO VERDICT")).collect();
    assert!(unnoticed.is_empty(), "{unnoticed:#?}");
    lines
}

/// Compares the harmless mutations with a golden file. Those of a sample must be a non-empty subset.
fn assert_harmless_lines(path: &str, lines: BTreeSet<String>) {
    if sweep::is_exhaustive() {
        return assert_golden(path, &lines.into_iter().collect::<String>());
    }
    let golden: BTreeSet<String> = read(path).lines().map(|line| format!("{line}\n")).collect();
    assert!(!lines.is_empty() && lines.is_subset(&golden), "{path} lacks {:#?}", &lines - &golden);
}

/// Expands every `{a,b}` in a field path, and replaces the placeholders `[]` and `N` with index 0.
fn expand_braces(path: &str) -> Vec<String> {
    if let Some((before, rest)) = path.split_once('{')
        && let Some((choices, after)) = rest.split_once('}')
    {
        return choices.split(',').flat_map(|choice| expand_braces(&format!("{before}{choice}{after}"))).collect();
    }
    vec![path.replace("[]", "[0]").replace("services.N.", "services.rocketmq-namesrv.").replace(".N.", ".0.")]
}

/// tests/rules/flips.txt lists a changed value for every field. tests/rules/flips.rs keeps that list complete.
#[test]
fn every_field_of_the_values_gets_a_verdict() {
    let table = read("tests/rules/flips.txt");
    // Each case is `(base values, --set-json expression)`.
    let mut cases = Vec::new();
    for line in table.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        // Each line has the form `PATHS BASE VALUE`, where `BASE` names a values file.
        let (paths, rest) = line.split_once(' ').unwrap();
        let (base_name, value) = rest.trim_start().split_once(' ').unwrap();
        let base_values = read_base_values(base_name);
        for path in expand_braces(paths) {
            cases.push((base_values.clone(), format!("{path}={}", value.trim_start())));
        }
    }
    // A lower bound, so that the test cannot pass on a table that is mostly unparsed.
    assert!(cases.len() > 250, "{}", cases.len());
    cases.sort();
    let lines = collect_verdicts(&sweep::sample(cases), |chunk| {
        let groups = chunk.chunk_by(|(left_base, _), (right_base, _)| left_base == right_base);
        groups.flat_map(list_harmless_settings).collect()
    });
    assert_harmless_lines("tests/data/plan/harmless-values.txt", lines);
}

/// Reads the values file with this name from `tests/rules/bases`, or from `examples` if it is not there.
fn read_base_values(name: &str) -> String {
    let base_path = format!("tests/rules/bases/{name}.yaml");
    if std::path::Path::new(&base_path).is_file() { read(&base_path) } else { read(&format!("examples/{name}.yaml")) }
}

/// Returns one line per harmless `(base values, --set-json expression)` case. All cases must have the same base.
fn list_harmless_settings(cases: &[(String, String)]) -> Vec<String> {
    let (base_values, _) = &cases[0];
    // Values that do not render, and changes that leave the manifests equal, give `plan` nothing to assess.
    let Some(old) = try_render(base_values, None) else { return Vec::new() };
    let mutants = cases.iter().filter_map(|(_, expression)| {
        let new = try_render(base_values, Some(expression))?;
        (new != old).then(|| (expression.clone(), new))
    });
    list_harmless_mutations(&old, mutants)
}

/// Appends a named, mutated copy of `root` for each scalar below the JSON pointer `pointer`, and for each line of a
/// config file. A mutation negates a boolean, increments a number, or appends `x` to a string.
fn collect_mutations(root: &Value, pointer: &str, mutants: &mut Vec<(String, Value)>) {
    let mut push = |name: String, value: Value| {
        let mut mutant = root.clone();
        *mutant.pointer_mut(pointer).unwrap() = value;
        mutants.push((name, mutant));
    };
    match root.pointer(pointer).unwrap() {
        Value::Object(fields) => {
            for key in fields.keys() {
                // A JSON pointer escapes `/` as `~1`.
                collect_mutations(root, &format!("{pointer}/{}", key.replace('/', "~1")), mutants);
            }
        }
        Value::Array(items) => {
            (0..items.len()).for_each(|index| collect_mutations(root, &format!("{pointer}/{index}"), mutants));
        }
        Value::Bool(flag) => push(pointer.to_owned(), (!flag).into()),
        Value::Number(number) => push(pointer.to_owned(), (number.as_i64().unwrap() + 1).into()),
        Value::String(text) if pointer.contains("-0.conf") || pointer.contains("namesrv.conf") => {
            for (key, value) in text.lines().filter_map(|line| line.split_once('=')) {
                let new_value = match value.parse::<i64>() {
                    Ok(number) => (number + 1).to_string(),
                    Err(_) => format!("{value}x"),
                };
                let new_text = text.replace(&format!("{key}={value}\n"), &format!("{key}={new_value}\n"));
                push(format!("{pointer}#{key}"), new_text.into());
            }
        }
        Value::String(text) => push(pointer.to_owned(), format!("{text}x").into()),
        Value::Null => {}
    }
}

#[test]
fn every_leaf_of_the_manifests_gets_a_verdict() {
    let mut lines = BTreeSet::new();
    for example in EXAMPLES {
        let manifests = support::mask_agent_build(&render(&read(&format!("examples/{example}.yaml"))));
        let objects: Vec<Value> = manifests.split("\n---\n").map(|text| serde_yaml::from_str(text).unwrap()).collect();
        let texts: Vec<String> = objects.iter().map(Value::to_string).collect();
        // Each case is `(index of the object, JSON pointer of the leaf, mutated object)`.
        let mut cases = Vec::new();
        for (index, object) in objects.iter().enumerate() {
            let mut mutants = Vec::new();
            collect_mutations(object, "", &mut mutants);
            cases.extend(mutants.into_iter().map(|(leaf, mutant)| (index, leaf, mutant.to_string())));
        }
        assert!(cases.len() > 400, "{example}: {}", cases.len());
        let old = texts.join("\n---\n");
        let to_named_manifests = |(index, leaf, mutant): &(usize, String, String)| {
            let mut new = texts.clone();
            new[*index].clone_from(mutant);
            // Metadata (labels, sync waves) is the same for all kinds, so list those mutations once, under `*`.
            let kind = if leaf.starts_with("/metadata/") { "*" } else { objects[*index]["kind"].as_str().unwrap() };
            (format!("{kind} {}", leaf.replace("~1", "/")), new.join("\n---\n"))
        };
        let harmless = collect_verdicts(&sweep::sample(cases), |chunk| {
            list_harmless_mutations(&old, chunk.iter().map(to_named_manifests))
        });
        lines.extend(harmless);
    }
    assert_harmless_lines("tests/data/plan/harmless-manifests.txt", lines);
}
