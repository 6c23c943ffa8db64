//! Values and the manifests rendered from them get the same result from `lint` and `survives`.

use std::collections::BTreeSet;

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Severity;
use rmq::diagnostic::source::Sources;
use rmq::lint::{MODEL_RULES, ModelCheck, ModelRule};
use rmq::output::manifest;
use rmq::pipeline;
use rmq::survival::{Assessment, Failure, Setup};
use rmq::values::Input;
use rmq::yaml::write;

use crate::call::{read, render, values_files};
use crate::flips::mutations;

/// Test values. Each changes a cluster's fault tolerance or triggers a manifest-only lint rule.
const VALUES_CASES: &[&str] = &[
    "{version: 5.3.3, mode: standalone, acl: {enabled: false}, broker: {config: {aclEnable: true}}}",
    "broker: {configUnchecked: {flushDiskType: SYNC_FLUSH, noSuchKey: 1}, antiAffinity: none}",
    "broker: {config: {haHousekeepingInterval: 60000}}",
    "broker: {coordinator: {election: false}}",
    "broker: {nodeSelector: {kubernetes.io/hostname: node1}}",
    "namesrv: {nodeSelector: {kubernetes.io/hostname: node1}}",
    "controller: {nodeSelector: {kubernetes.io/hostname: node1}}",
    "proxy: {enabled: true, nodeSelector: {kubernetes.io/hostname: node1}}",
    "{controller: {placement: namesrv}, broker: {antiAffinity: preferred}}",
    "{mode: dledger, version: 5.5.0, acceptKnownDataLoss: true}",
    "{version: 5.3.3, acceptKnownDataLoss: true}",
    "{acceptKnownDataLoss: true, broker: {persistence: {type: emptyDir}}}",
    "{mode: replicated, image: {repository: example/mq, tag: build-7}}",
    "{mode: dledger, version: 5.5.0, acceptKnownDataLoss: true, image: {repository: example/mq, tag: build-7}}",
];

/// Strategic merge patches for StatefulSets, as `(component, patch)`.
const PATCHES: &[(&str, &str)] = &[
    ("broker", "{template: {spec: {affinity: null}}}"),
    ("broker", "{template: {spec: {nodeName: node1}}}"),
    ("broker", "{replicas: 2}"),
    ("broker", "{template: {spec: {terminationGracePeriodSeconds: 1}}}"),
    ("broker", "{template: {spec: {containers: [{name: broker, image: 'apache/rocketmq:5.3.3'}]}}}"),
    (
        "broker",
        "{template: {spec: {containers: [{name: broker, resources: {requests: {memory: 256Mi}, limits: {memory: 256Mi}}}]}}}",
    ),
    ("namesrv", "{template: {spec: {affinity: null}}}"),
    ("namesrv", "{replicas: 1}"),
    ("namesrv", "{replicas: 3}"),
];

/// Returns `(values, rendered manifests)` for the examples, `VALUES_CASES`, `PATCHES` and the changes in
/// `flips.txt`. Changes that do not render are skipped.
fn values_with_manifests() -> Vec<(String, String)> {
    let example = |name: &str| read(&format!("examples/{name}"));
    let mut valid_values: Vec<String> = values_files("examples", "").iter().map(|name| example(name)).collect();
    valid_values.extend(VALUES_CASES.iter().map(|case| (*case).to_owned()));
    for base in ["minimal.yaml", "laptop.yaml", "replicated.yaml"] {
        valid_values.extend(PATCHES.iter().map(|(component, spec)| {
            let target = format!("{{kind: StatefulSet, component: {component}}}");
            format!("{}\npatches: [{{target: {target}, strategic: {{spec: {spec}}}}}]\n", example(base))
        }));
    }
    let mut pairs = Vec::new();
    for values in support::sweep::sample(valid_values) {
        let manifests = render_to_yaml(&values).unwrap_or_else(|| panic!("{values}"));
        pairs.push((values, manifests));
    }
    for (base, set_json) in support::sweep::sample(mutations()) {
        let Some(values) = apply_set_json(&base, &set_json) else { continue };
        let Some(manifests) = render_to_yaml(&values) else { continue };
        pairs.push((values, manifests));
    }
    // A lower bound, so that the test cannot pass with most cases skipped.
    assert!(pairs.len() > if support::sweep::is_exhaustive() { 250 } else { 20 }, "{}", pairs.len());
    pairs
}

/// Returns the manifests for these values, or `None` if `rmq` rejects the values.
fn render_to_yaml(values: &str) -> Option<String> {
    let manifests = render("values.yaml", values, None, &[]).manifests?;
    Some(manifest::yaml(&manifests.objects))
}

/// Applies a `--set-json` expression to the text of the values, because `lint` reads only files.
fn apply_set_json(base: &str, set_json: &str) -> Option<String> {
    let mut sources = Sources::new();
    let inputs = [Input::File(sources.add("base.yaml", base)), Input::SetJson(sources.add("--set-json[0]", set_json))];
    let merged = rmq::values::load(&sources, &inputs).value?;
    Some(write::document(&merged.tree))
}

/// Lints a text, and returns the code number and severity of each finding.
fn lint(text: &str) -> BTreeSet<(u16, Severity)> {
    let mut sources = Sources::new();
    let file = sources.add("input.yaml", text);
    let findings = pipeline::lint(&sources, &[file]).findings;
    for location in findings.iter().filter_map(|finding| finding.location) {
        assert!(sources.slice(location).is_some(), "a finding points outside of {text}");
    }
    findings.iter().map(|finding| (finding.code.number, finding.severity)).collect()
}

/// Returns whether a lint code may be reported only for values, because manifests lack the necessary information.
fn is_values_only_code(code: u16) -> bool {
    let checks_only_model = |rule: &&ModelRule| rule.code.number == code && matches!(rule.rule, ModelCheck::Model(_));
    let inspects_values = !MODEL_RULES.iter().any(checks_only_model);
    // These rules check the cluster model, but need more than manifests show. RMQ402 needs the address of each broker.
    // RMQ405 also warns of untested versions. RMQ501 and RMQ502 need `external`.
    let needs_more_than_manifests = [402, 405, 501, 502].contains(&code);
    inspects_values || needs_more_than_manifests
}

/// Describes each finding that only the values or only the manifests have, and each error in the values.
fn lint_differences(values: &str, manifests: &str) -> Vec<String> {
    let from_values = lint(values);
    let from_manifests = lint(manifests);
    let mut differences = Vec::new();
    for &finding in &from_manifests {
        let (code, severity) = finding;
        // The values need at least the same severity, except that a warning is enough to match an error.
        let minimum = severity.min(Severity::Warning);
        let is_in_values = from_values.iter().any(|&(other_code, level)| other_code == code && level >= minimum);
        if !is_in_values {
            differences.push(format!("only the manifests have {finding:?}"));
        }
    }
    for &finding in &from_values {
        let (code, _) = finding;
        let is_in_manifests = from_manifests.iter().any(|&(other_code, _)| other_code == code);
        if !is_in_manifests && !is_values_only_code(code) {
            differences.push(format!("only the values have {finding:?}"));
        }
    }
    let errors = from_values.iter().filter(|(_, severity)| *severity == Severity::Error);
    differences.extend(errors.map(|finding| format!("the values render, but have {finding:?}")));
    differences
}

/// Loads values or manifests as the cluster model that `rmq survives` analyzes.
fn load_failure_setup(text: &str) -> Setup {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("input.yaml", text));
    pipeline::setup(&sources, &[input], &RequestedRelease::default()).value.unwrap_or_else(|| panic!("{text}"))
}

/// Describes each failure for which `survives` gives different results for the values, the manifests or the web UI.
fn survival_differences(values: &str, manifests: &str) -> Vec<String> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", values));
    let cluster = pipeline::cluster(&sources, &[input], &RequestedRelease::default()).value.unwrap();
    let from_values = load_failure_setup(values);
    let mut other_setups = Vec::new();
    // Manifests have no node list. Skip them if the result depends on it: an exposed proxy, or too few nodes.
    let model = from_values.model();
    // `entrance` is the address for external clients.
    let has_external_proxy = model.proxies.iter().any(|proxies| proxies.entrance.is_some());
    // Values that list no nodes do not limit them.
    let has_too_few_nodes = (1..*cluster.brokers.replicas as usize).contains(&model.nodes.len());
    if !has_external_proxy && !has_too_few_nodes {
        other_setups.push(("manifests", load_failure_setup(manifests)));
    }
    // The web UI analyzes values without rendering them, so its result is comparable only without patches.
    if cluster.patches.is_empty() {
        other_setups.push(("page", Setup::from(&cluster)));
    }
    let first_broker_pod = model.brokers[0].pod_groups[0].pods[0].clone();
    let mut differences = Vec::new();
    for failure in [
        Failure::OneNode,
        Failure::TwoNodes,
        Failure::Named(vec![first_broker_pod]),
        Failure::Named(vec!["node1".to_owned()]),
    ] {
        let answer = |setup: &Setup| {
            setup.assess(&failure).map(|result: Assessment| (result.outcome().clone(), result.is_pause_measured()))
        };
        let expected = answer(&from_values);
        if let Err(reason) = &expected {
            differences.push(format!("{failure:?} is unknown: {reason}"));
        }
        for (name, other_setup) in &other_setups {
            let actual = answer(other_setup);
            if actual != expected {
                differences.push(format!("{failure:?}: {expected:?}, but {name}: {actual:?}"));
            }
        }
    }
    differences
}

#[test]
fn values_and_their_manifests_get_the_same_findings_and_verdicts() {
    let mut failures = Vec::new();
    for (values, manifests) in values_with_manifests() {
        let differences = [lint_differences(&values, &manifests), survival_differences(&values, &manifests)].concat();
        if !differences.is_empty() {
            failures.push(format!("{values}\n=> {}\n", differences.join("\n=> ")));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn secret_references_are_not_reported_as_passwords() {
    assert_eq!(lint(&read("examples/accounts.yaml")), BTreeSet::new());
}

/// Each case is `(values, code number, line of the causing value, its path)`. Only `lint` reports these codes: 703
/// `acl-without-effect`, 306 `heap-above-limit`, 331 `floating-tag` and 201 `name-server-single`.
#[test]
fn manifest_findings_are_mapped_to_warnings_at_the_causing_value() {
    let patch = "patches:\n- target: {component: console}\n  merge: {metadata: {labels: {team: mq}}}\n- target: {kind: StatefulSet, component: namesrv}\n  merge: {spec: {replicas: 1}}";
    for (values, code, line, path) in [
        (
            "mode: standalone\nversion: 5.3.3\nbroker:\n  groups: 3\n  config:\n    aclEnable: true\nacl: {enabled: false}",
            703,
            6,
            "broker.config.aclEnable",
        ),
        ("image:\n  pullPolicy: Always\n  tag: latest", 331, 3, "image"),
        (patch, 201, 4, "patches[1]"),
    ] {
        let mut sources = Sources::new();
        let file = sources.add("values.yaml", values);
        let findings = pipeline::lint(&sources, &[file]).findings;
        let matching = findings.iter().filter(|finding| finding.code.number == code).map(|finding| {
            let line = sources.get(file).unwrap().position(finding.location.unwrap().span.start).line;
            (finding.severity, line, finding.path.clone().unwrap())
        });
        assert_eq!(matching.collect::<Vec<_>>(), [(Severity::Warning, line, path.to_owned())], "{values}");
        assert!(render("values.yaml", values, None, &[]).diagnostics.iter().all(|finding| finding.code.number != code));
    }
}
