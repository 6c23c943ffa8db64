//! Finding and replacing the Corefile inside a ConfigMap, as kubectl prints it.

use rmq::clients::coredns::merge::{self, CorefileInput};
use rmq::diagnostic::Diagnostics;
use rmq::diagnostic::source::{SourceId, Sources};

fn dummy_source_id() -> SourceId {
    Sources::new().add("stream", "")
}

fn extract_corefile(stream: &str) -> Result<CorefileInput<'_>, Diagnostics> {
    merge::find_corefile(dummy_source_id(), stream)
}

const COREFILE: &str = ".:53 {\n    errors\n    reload\n}\n";

/// Returns the `coredns` ConfigMap. `value` is the YAML scalar of its `Corefile` key.
fn coredns_config_map(value: &str) -> String {
    format!(
        "apiVersion: v1\ndata:\n  Corefile: {value}\nkind: ConfigMap\nmetadata:\n  name: coredns\n  namespace: kube-system\n"
    )
}

const COREFILE_BLOCK_SCALAR: &str = "|\n    .:53 {\n        errors\n        reload\n    }";

#[test]
fn editing_a_block_scalar_preserves_existing_lines() {
    let stream = coredns_config_map(COREFILE_BLOCK_SCALAR);
    let input = extract_corefile(&stream).unwrap();
    assert_eq!(input.corefile, COREFILE);
    // `with` returns the manifests with the Corefile replaced by its argument.
    let merged = input.with(".:53 {\n    errors\n    # ours\n    reload\n}\n# more\n").unwrap();
    let expected =
        coredns_config_map("|\n    .:53 {\n        errors\n        # ours\n        reload\n    }\n    # more");
    assert_eq!(merged, expected);
}

#[test]
fn every_scalar_style_round_trips() {
    let json = serde_json::to_string(COREFILE).unwrap();
    let stripped = COREFILE_BLOCK_SCALAR.replacen('|', "|-", 1);
    let tail = "# comment\n---\nkind: Service\nmetadata: {name: x}   # kept\n";
    for stream in [
        coredns_config_map(&json),
        coredns_config_map(&stripped),
        coredns_config_map("'.:53 { errors }'"),
        coredns_config_map(COREFILE_BLOCK_SCALAR) + tail,
        "kind: Service\nmetadata: {name:   x}\n---\n".to_owned() + &coredns_config_map(COREFILE_BLOCK_SCALAR),
        coredns_config_map(COREFILE_BLOCK_SCALAR).replace('\n', "\r\n"),
        format!("{{\"kind\":\"ConfigMap\", \"apiVersion\":\"v1\",  \"data\":{{\"a\":\"b\",\"Corefile\":{json}}}}}"),
        format!("{{\n  \"apiVersion\": \"v1\",\n  \"kind\": \"List\",\n  \"items\": [{{\"kind\": \"ConfigMap\", \"data\": {{\"Corefile\": {json}}}}}]\n}}\n"),
        "apiVersion: v1\nkind: List\nitems:\n- kind: ConfigMap\n  data:\n    Corefile: |\n      a {\n      }\n- kind: Service\n".to_owned(),
    ] {
        let input = extract_corefile(&stream).unwrap();
        let new = input.corefile.clone() + "# ours: \"quoted\"\n";
        // `with` returns the manifests with the Corefile replaced by its argument.
        let merged = input.with(&new).unwrap();
        assert_eq!(extract_corefile(&merged).unwrap().corefile, new, "{merged}");
        let restored = extract_corefile(&merged).unwrap().with(&input.corefile).unwrap();
        assert_eq!(extract_corefile(&restored).unwrap().corefile, input.corefile, "{restored}");
        if stream.contains('|') && !stream.contains("|-") {
            assert_eq!(restored, stream, "a block scalar round-trips byte for byte");
        }
        if stream.ends_with(tail) {
            assert!(merged.ends_with(tail), "{merged}");
        }
    }
}

#[test]
fn server_populated_fields_are_removed() {
    let server_fields = "  creationTimestamp: \"2026-01-02T03:04:05Z\"\n  resourceVersion: \"7\"\n  uid: 0f1e\n";
    let annotations = "  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: '{}'\n";
    let without_server_fields = coredns_config_map(COREFILE_BLOCK_SCALAR) + annotations;
    let with_server_fields = coredns_config_map(COREFILE_BLOCK_SCALAR) + annotations + server_fields;
    let input = extract_corefile(&with_server_fields).unwrap();
    // `with` returns the manifests with the Corefile replaced by its argument.
    assert_eq!(input.with(&input.corefile).unwrap(), without_server_fields, "whether the Corefile changes or not");
    let merged = input.with(".:53 {\n}\n").unwrap();
    assert_eq!(merged, extract_corefile(&without_server_fields).unwrap().with(".:53 {\n}\n").unwrap());
    let json = r#"{"kind":"ConfigMap","metadata":{"uid":"0f1e","name":"a","resourceVersion":"7"},"data":{"Corefile":"a {\n}\n"}}"#;
    let merged = extract_corefile(json).unwrap().with("b").unwrap();
    assert_eq!(merged, r#"{"kind":"ConfigMap","metadata":{"name":"a"},"data":{"Corefile":"b"}}"#);
    let unset = coredns_config_map(COREFILE_BLOCK_SCALAR) + "  creationTimestamp: null\n";
    assert_eq!(extract_corefile(&unset).unwrap().with(COREFILE).unwrap(), unset, "a null timestamp is kept");
}

#[test]
fn a_config_map_managed_by_another_tool_gets_a_warning() {
    for (labels, expected) in [
        // `expected` is a part of the help text. If it is empty, no warning is expected.
        ("{eks.amazonaws.com/component: coredns, k8s-app: kube-dns}", "--distribution eks"),
        ("{addonmanager.kubernetes.io/mode: Reconcile}", "--distribution aks"),
        ("{addonmanager.kubernetes.io/mode: EnsureExists}", ""),
        ("{meta.helm.sh/release-name: rke2-coredns}", "--distribution rke2"),
        ("{meta.helm.sh/release-name: dns}", "values"),
        ("{dns.operator.openshift.io/owning-dns: default}", "external.advertise"),
        ("{argocd.argoproj.io/tracking-id: 'dns:/ConfigMap:kube-system/coredns'}", "commit"),
        ("{k8s-app: kube-dns}", ""),
    ] {
        for field in ["labels", "annotations"] {
            let stream = coredns_config_map(COREFILE_BLOCK_SCALAR) + &format!("  {field}: {labels}\n");
            let warning = extract_corefile(&stream).unwrap().managed();
            assert_eq!(warning.is_some(), !expected.is_empty(), "{labels}");
            let Some(warning) = warning else { continue };
            assert!(warning.help.unwrap().contains(expected) && warning.location.is_some(), "{labels}");
        }
    }
}

#[test]
fn a_document_that_cannot_be_edited_in_place_is_rejected() {
    for value in ["&a |\n    a {\n    }", "!!str |\n    a {\n    }", "|\n    a {\n    }\n  Corefile: |\n    b {\n    }"]
    {
        let stream = coredns_config_map(value);
        // The Corefile has an anchor, a tag or a duplicate key, so replacing it through `with` fails.
        let errors = extract_corefile(&stream).unwrap().with("other").unwrap_err();
        // RMQ032: the input has no editable Corefile.
        assert_eq!(errors.iter().next().unwrap().code.number, 32, "{value}");
    }
}

#[test]
fn non_manifest_input_is_treated_as_a_raw_corefile() {
    for text in [
        "",
        COREFILE,
        "{\n errors\n}\n",
        "# kind: ConfigMap\n.:53 {\n}\n",
        "kind {\n errors\n}\n",
        "a: {\n errors\n}\n",
    ] {
        assert_eq!(extract_corefile(text).unwrap().corefile, text);
    }
}

#[test]
fn a_missing_or_ambiguous_corefile_error_lists_the_objects_found() {
    let custom = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: coredns-custom, namespace: kube-system}\ndata: {a.server: x}\n";
    let other = coredns_config_map(COREFILE_BLOCK_SCALAR).replace("name: coredns\n", "name: other\n");
    for (stream, expected) in [
        (
            custom.to_owned(),
            "no ConfigMap has the key `Corefile`; found: ConfigMap kube-system/coredns-custom (data: a.server)",
        ),
        ("kind: Service\nmetadata: {name: x}\n".to_owned(), "found: Service x"),
        ("kind: Secret\ndata: {Corefile: LjojCg==}\n".to_owned(), "found: Secret"),
        ("kind: List\nitems: []\n".to_owned(), "found: nothing"),
        (
            format!("{other}---\n{}", other.replace("name: other", "name: third")),
            "the input contains 2 Corefiles: ConfigMap kube-system/other; ConfigMap kube-system/third",
        ),
    ] {
        let errors = extract_corefile(&stream).unwrap_err();
        let first = errors.iter().next().unwrap();
        assert!(first.message.contains(expected) && first.help.is_some(), "{stream}: {first:?}");
    }
    let errors = extract_corefile(custom).unwrap_err();
    let first = errors.iter().next().unwrap();
    assert!(first.help.as_ref().unwrap().contains("rmq coredns custom --distribution aks"), "{first:?}");
    let range = first.location.unwrap().span.range();
    assert_eq!(custom.get(range), Some("coredns-custom"));
}

#[test]
fn invalid_yaml_is_rejected() {
    let errors = extract_corefile("apiVersion: v1\nkind: ConfigMap\ndata:\n  Corefile: |\n    a\n   b\n").unwrap_err();
    assert!(errors.iter().next().is_some());
}

#[test]
fn of_two_corefiles_only_the_one_in_the_coredns_config_map_is_replaced() {
    let other = coredns_config_map(COREFILE_BLOCK_SCALAR).replace("name: coredns\n", "name: other\n");
    let stream = format!("{other}---\n{}", coredns_config_map(COREFILE_BLOCK_SCALAR));
    assert!(
        extract_corefile(&stream).unwrap().with("x").unwrap().starts_with(&other),
        "the `coredns` ConfigMap is chosen"
    );
}
