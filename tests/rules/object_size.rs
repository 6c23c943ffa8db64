//! Rendered objects that exceed the size limits of Kubernetes.

use support::chinese::assert_translated;

use crate::call::render;

/// Renders values. Returns the severity of RMQ023 (object too large) if it is reported, and whether rendering
/// succeeded.
fn render_size_verdict(values: &str, only: &[&str]) -> (Option<&'static str>, bool) {
    let outcome = render("values.yaml", values, None, only);
    let finding = outcome.diagnostics.iter().find(|finding| finding.code.number == 23);
    if let Some(finding) = finding {
        assert_translated(finding);
    }
    let severity = finding.map(|finding| finding.severity.as_str());
    (severity, outcome.manifests.is_some())
}

/// etcd stores protobuf, which is smaller than YAML: a Job with 1.7 MB of YAML can still fit.
#[test]
fn a_job_is_rejected_only_if_etcd_cannot_store_it() {
    let topics = |count: usize| {
        let names: Vec<String> = (0..count).map(|number| format!("{{name: t{number:099}}}")).collect();
        format!("topics: [{}]", names.join(", "))
    };
    // The result is `(severity of the size finding, whether rendering succeeded)`. Each name has 100 characters.
    assert_eq!(render_size_verdict(&topics(11_000), &[]), (None, true));
    assert_eq!(render_size_verdict(&topics(12_800), &[]), (Some("warning"), true));
    assert_eq!(render_size_verdict(&topics(14_000), &[]), (Some("error"), false));
    // With `--only broker`, the oversized topics Job is not rendered.
    assert_eq!(render_size_verdict(&topics(14_000), &["broker"]), (None, true));
}

#[test]
fn a_patch_can_make_a_config_map_too_large() {
    let patch = |size: usize| {
        let target = "{kind: ConfigMap, component: namesrv}";
        format!("patches: [{{target: {target}, merge: {{data: {{large: {}}}}}}}]", "x".repeat(size))
    };
    // A ConfigMap can hold 1 MiB. The result is `(severity of the size finding, whether rendering succeeded)`.
    assert_eq!(render_size_verdict(&patch(1_000_000), &[]), (None, true));
    assert_eq!(render_size_verdict(&patch(1 << 20), &[]), (Some("error"), false));
}
