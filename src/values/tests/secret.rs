//! Tests the masking of secrets in values.

use crate::values::ROOT;
use crate::values::schema::secret::mask;
use crate::yaml::Node;

#[test]
fn secrets_are_masked_in_every_position() {
    for (text, want) in [
        (
            r#"{"broker":{"extraEnv":[{"name":"A","value":"marker"},{"name":"B","valueFrom":{"x":{"name":"s"}}}]}}"#,
            r#"{"broker":{"extraEnv":[{"name":"A","value":"********"},{"name":"B","valueFrom":{"x":{"name":"s"}}}]}}"#,
        ),
        (r#"{"broker":{"config":{"accessKey":"marker"}}}"#, r#"{"broker":{"config":{"accessKey":"********"}}}"#),
        (
            r#"{"broker":{"jvm":{"options":["-Da.password=marker","-Xss1m"]}}}"#,
            r#"{"broker":{"jvm":{"options":["-Da.password=********","-Xss1m"]}}}"#,
        ),
        (
            r#"{"broker":{"sidecars":[{"name":"x","env":[{"name":"A","value":"marker"}],"args":["--token=marker"]}]}}"#,
            r#"{"broker":{"sidecars":[{"name":"x","env":[{"name":"A","value":"********"}],"args":["--token=********"]}]}}"#,
        ),
        (
            r#"{"broker":{"sidecars":[{"name":"x","args":["--password","marker","-v","--token","-v"]}]}}"#,
            r#"{"broker":{"sidecars":[{"name":"x","args":["--password","********","-v","--token","-v"]}]}}"#,
        ),
        (
            r#"{"broker":{"tolerations":[{"key":"a","value":"b"}]}}"#,
            r#"{"broker":{"tolerations":[{"key":"a","value":"b"}]}}"#,
        ),
        (r#"{"console":{"auth":{"existingSecret":"name"}}}"#, r#"{"console":{"auth":{"existingSecret":"name"}}}"#),
        (r#"{"brokr":{"password":"marker"}}"#, r#"{"brokr":{"password":"********"}}"#),
    ] {
        let mut node: Node = serde_json::from_str(text).expect("a tree");
        mask(ROOT, &mut node);
        assert_eq!(serde_json::to_string(&node).expect("JSON"), want);
    }
}
