//! Tests how defaults are applied, overridden and removed.

use crate::values::ROOT;
use crate::values::schema::defaults::section_with_defaults;
use crate::values::schema::path::walk;
use crate::yaml::Node;

#[test]
fn values_override_defaults_and_null_removes_entries() {
    // Each case is (user values, field path, expected JSON at that path after defaults are applied).
    for (user, path, want) in [
        ("{}", "broker.replicas", "3"),
        (r#"{"broker": {"replicas": null}}"#, "broker.replicas", "3"),
        (r#"{"broker": null}"#, "broker.replicas", "3"),
        ("{}", "broker.resources.limits", r#"{"memory":"3Gi"}"#),
        (
            r#"{"broker": {"resources": {"limits": {"cpu": 2}}}}"#,
            "broker.resources.limits",
            r#"{"memory":"3Gi","cpu":"2"}"#,
        ),
        (r#"{"broker": {"resources": {"limits": {"memory": null}}}}"#, "broker.resources.limits", "{}"),
        (r#"{"broker": {"resources": {"limits": null}}}"#, "broker.resources.limits", "{}"),
        (r#"{"broker": {"resources": null}}"#, "broker.resources.requests", r#"{"cpu":"500m","memory":"2Gi"}"#),
        (r#"{"broker": null}"#, "broker.resources.limits", r#"{"memory":"3Gi"}"#),
        (
            r#"{"broker": {"config": {"a": 0.75, "b": true, "c": null, "d": "x"}}}"#,
            "broker.config",
            r#"{"a":"0.75","b":"true","d":"x"}"#,
        ),
        (r#"{"broker": {"labels": {"a": "b", "c": null}}}"#, "broker.labels", r#"{"a":"b"}"#),
        (
            r#"{"broker": {"groupOverrides": {"0": {"uid": 1}}}}"#,
            "broker.groupOverrides.0",
            r#"{"brokerName":"","peers":[],"storePath":"","existingClaim":"","uid":1}"#,
        ),
        (r#"{"nodes": [{"name": "a"}]}"#, "nodes", r#"[{"name":"a","address":""}]"#),
        (r#"{"broker": {"jvm": {"heap": 1073741824}}}"#, "broker.jvm.heap", r#""1073741824""#),
    ] {
        let user: Node = serde_json::from_str(user).expect("a tree");
        let with_defaults = section_with_defaults(ROOT, Some(&user));
        assert_eq!(serde_json::to_string(walk(&with_defaults, path).node).expect("JSON"), want, "{user:?} {path}");
    }
}
