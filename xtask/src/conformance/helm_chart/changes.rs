//! Changes each value listed in tests/rules/flips.txt in turn, and checks that the chart still matches `rmq render`.

use std::path::PathBuf;

use anyhow::{Context, Result, anyhow, ensure};

use super::helm::{Fixture, Helm};
use crate::process;

/// The arguments that change one value, and whether `rmq` rejects them.
struct ValueChange {
    args: Vec<String>,
    is_rejected: bool,
}

/// Checks every value change with each Helm version, in parallel. Returns the number of changes.
pub fn run(fixture: &Fixture) -> Result<usize> {
    let changes = read_value_changes()?;
    // A lower bound, so that the test cannot pass because most of the table was not read.
    ensure!(changes.len() > 150, "the table has {} rows", changes.len());
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let check_shard = |first: usize| -> Result<()> {
        changes.iter().skip(first).step_by(cores).try_for_each(|change| check_change(fixture, change))
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|first| scope.spawn(move || check_shard(first))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().map_err(|_| anyhow!("a worker thread panicked"))?)
    })?;
    Ok(changes.len())
}

fn check_change(fixture: &Fixture, change: &ValueChange) -> Result<()> {
    for helm in &fixture.helms {
        check_change_with_helm(fixture, helm, change)
            .with_context(|| format!("{} {}", helm.name, change.args.join(" ")))?;
    }
    Ok(())
}

/// Checks that Helm rejects the change if `rmq` does, and otherwise renders the same objects as `rmq render`.
fn check_change_with_helm(fixture: &Fixture, helm: &Helm, change: &ValueChange) -> Result<()> {
    if change.is_rejected || helm.render_with_rmq(super::RELEASE_AND_NAMESPACE, &change.args).is_err() {
        let args: Vec<&str> = change.args.iter().map(String::as_str).collect();
        return helm
            .expect_rejection(&fixture.chart, super::RELEASE_AND_NAMESPACE, &args, "/dev/null".as_ref())
            .map(drop);
    }
    super::ensure_matches_rmq_render(helm, &fixture.chart, &change.args)
}

/// Reads the value changes in tests/rules/flips.txt. Each row is `PATHS BASE [refused] VALUE`: the fields to set, the
/// values file to start from, a marker if `rmq` rejects the change, and the new value as JSON.
fn read_value_changes() -> Result<Vec<ValueChange>> {
    let root = process::project_root();
    let table = std::fs::read_to_string(root.join("tests/rules/flips.txt"))?;
    let mut changes = Vec::new();
    for line in table.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (paths, after_paths) = line.split_once(' ').context("a short row")?;
        let (base, after_base) = after_paths.trim_start().split_once(' ').context("a short row")?;
        let marked_value = after_base.trim_start();
        let is_rejected = marked_value.starts_with("refused ");
        let value = marked_value.strip_prefix("refused ").unwrap_or(marked_value);
        let base_file = root.join(format!("tests/rules/bases/{base}.yaml"));
        let file: PathBuf = if base_file.is_file() { base_file } else { root.join(format!("examples/{base}.yaml")) };
        for path in expand_braces(paths) {
            // Choose the first list item for `[]`, and the first numbered entry for `N`.
            let path = path.replace("[]", "[0]").replace(".N.", ".0.");
            let set = ["-f".to_owned(), file.display().to_string(), "--set-json".to_owned(), format!("{path}={value}")];
            changes.push(ValueChange { args: set.to_vec(), is_rejected });
        }
    }
    Ok(changes)
}

/// Expands every `{a,b}` in a path, like a shell's brace expansion.
fn expand_braces(path: &str) -> Vec<String> {
    let Some((before, rest)) = path.split_once('{') else { return vec![path.to_owned()] };
    let Some((alternatives, after)) = rest.split_once('}') else { return vec![path.to_owned()] };
    alternatives.split(',').flat_map(|alternative| expand_braces(&format!("{before}{alternative}{after}"))).collect()
}
