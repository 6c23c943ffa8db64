//! Tests of applying and rejecting patches.

use super::{Patch, read};
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Diagnostic, Report};
use crate::yaml::{Duplicates, Node, parse, write};

const STATEFUL_SET_YAML: &str = "\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: a, labels: {a: \"1\"}}
spec:
  replicas: 3
  template:
    spec:
      containers:
      - name: broker
        args: [x, y]
        env: [{name: A, value: \"1\"}, {name: B, value: \"2\"}]
      - name: other
      tolerations: [{key: a}]
      volumes: [{name: v, emptyDir: {sizeLimit: 1Gi}}]
";

fn parse_yaml(text: &str) -> Node {
    parse(Sources::new().add("", ""), text, Span::new(0, text.len()), Duplicates::Refuse).unwrap()
}

/// Parses a patch that targets every StatefulSet. `patch_yaml` holds its other keys, such as `merge: {…}`.
fn parse_patch(patch_yaml: &str) -> Report<Vec<Patch>> {
    read(Some(&parse_yaml(&format!("- target: {{kind: StatefulSet}}\n  {patch_yaml}\n"))))
}

fn format_diagnostic(diagnostic: &Diagnostic) -> String {
    format!("{} {} {}", diagnostic.severity.as_str(), diagnostic.code, diagnostic.message)
}

/// Applies a patch. Returns the patched object, if any, and every diagnostic as a line of text. Panics if applying the
/// patch yields a diagnostic without help or a field path.
fn apply(object: &str, patch_yaml: &str) -> (Option<Node>, Vec<String>) {
    let Report { value, diagnostics } = parse_patch(patch_yaml);
    let mut lines: Vec<String> = diagnostics.iter().map(format_diagnostic).collect();
    let Some(patches) = value else { return (None, lines) };
    let Report { value, diagnostics } = patches[0].apply(&parse_yaml(object), "StatefulSet/a");
    lines.extend(diagnostics.iter().map(format_diagnostic));
    assert!(diagnostics.iter().all(|diagnostic| diagnostic.help.is_some() && diagnostic.path.is_some()));
    (value, lines)
}

/// Asserts that each patch has the effect of a text replacement in `STATEFUL_SET_YAML`, without diagnostics. A case is
/// (patch, old text, new text).
fn assert_applied<const N: usize>(cases: [(String, &str, &str); N]) {
    for (patch_yaml, old, new) in cases {
        let (value, lines) = apply(STATEFUL_SET_YAML, &patch_yaml);
        let value = value.unwrap_or_else(|| panic!("{patch_yaml}: {lines:?}"));
        let want = parse_yaml(&STATEFUL_SET_YAML.replacen(old, new, 1));
        assert!(value.is_same(&want), "{patch_yaml}\n{}", write::document(&value));
        assert_eq!(lines, Vec::<String>::new(), "{patch_yaml}");
    }
}

/// Asserts that each patch is rejected with the given diagnostic.
fn assert_rejected(cases: &[(&str, &str)]) {
    for (patch_yaml, want) in cases {
        let (value, lines) = apply(STATEFUL_SET_YAML, patch_yaml);
        assert!(value.is_none(), "{patch_yaml}");
        assert_eq!(lines, [*want], "{patch_yaml}");
    }
}

#[test]
fn strategic_and_merge_patches_are_applied() {
    // Each case is (patch, old text in `STATEFUL_SET_YAML`, the text that replaces it). `pod` opens the mappings down
    // to the Pod spec, and each patch closes them. `format!` doubles all literal braces.
    let pod = "spec: {template: {spec: ";
    assert_applied([
        (format!("strategic: {{{pod} {{containers: [{{name: broker, args: [z]}}]}}}}}}}}"), "[x, y]", "[z]"),
        (
            format!("strategic: {{{pod} {{containers: [{{name: broker, env: [{{name: A, value: \"3\"}}]}}]}}}}}}}}"),
            "value: \"1\"",
            "value: \"3\"",
        ),
        (
            format!("strategic: {{{pod} {{containers: [{{name: broker, env: [{{name: A, $patch: delete}}]}}]}}}}}}}}"),
            "{name: A, value: \"1\"}, ",
            "",
        ),
        (
            format!("strategic: {{{pod} {{containers: [{{name: other, $patch: delete}}]}}}}}}}}"),
            "      - name: other\n",
            "",
        ),
        (
            format!("strategic: {{{pod} {{containers: [{{name: new}}]}}}}}}}}"),
            "      - name: broker\n",
            "      - name: new\n      - name: broker\n",
        ),
        (format!("strategic: {{{pod} {{tolerations: [{{key: b}}]}}}}}}}}"), "[{key: a}]", "[{key: b}]"),
        (format!("strategic: {{{pod} {{tolerations: null}}}}}}}}"), "      tolerations: [{key: a}]\n", ""),
        (
            format!(
                "strategic: {{{pod} {{volumes: [{{name: v, emptyDir: {{$patch: replace, medium: Memory}}}}]}}}}}}}}"
            ),
            "sizeLimit: 1Gi",
            "medium: Memory",
        ),
        (
            format!("strategic: {{{pod} {{volumes: [{{name: w}}, {{$patch: replace}}]}}}}}}}}"),
            "{name: v, emptyDir: {sizeLimit: 1Gi}}",
            "{name: w}",
        ),
        ("strategic: {metadata: {labels: {$patch: merge, b: \"2\"}}}".to_owned(), "{a: \"1\"}", "{a: \"1\", b: \"2\"}"),
        (
            format!("merge: {{{pod} {{volumes: [{{name: w}}]}}}}}}}}"),
            "{name: v, emptyDir: {sizeLimit: 1Gi}}",
            "{name: w}",
        ),
        ("merge: {metadata: {labels: {a: null, b: {c: null}}}}".to_owned(), "{a: \"1\"}", "{b: {}}"),
    ]);
}

#[test]
fn json_patches_are_applied() {
    // Each case is (patch, old text in `STATEFUL_SET_YAML`, the text that replaces it).
    assert_applied([
        (
            "json: [{op: add, path: /metadata/labels/b~1c, value: \"2\"}]".to_owned(),
            "{a: \"1\"}",
            "{a: \"1\", b/c: \"2\"}",
        ),
        (
            "json: [{op: add, path: /spec/template/spec/containers/0/args/-, value: z}]".to_owned(),
            "[x, y]",
            "[x, y, z]",
        ),
        (
            "json: [{op: add, path: /spec/template/spec/containers/0/args/0, value: z}]".to_owned(),
            "[x, y]",
            "[z, x, y]",
        ),
        ("json: [{op: remove, path: /spec/template/spec/containers/0/args/1}]".to_owned(), "[x, y]", "[x]"),
        ("json: [{op: replace, path: /metadata/labels, value: {}}]".to_owned(), "{a: \"1\"}", "{}"),
        (
            "json: [{op: move, from: /metadata/labels/a, path: /metadata/labels/b}]".to_owned(),
            "{a: \"1\"}",
            "{b: \"1\"}",
        ),
        (
            "json: [{op: test, path: /metadata/labels/a, value: \"1\"}, {op: copy, from: /metadata/labels/a, path: \
             /metadata/labels/b}]"
                .to_owned(),
            "{a: \"1\"}",
            "{a: \"1\", b: \"1\"}",
        ),
        // The parts run in the order strategic, merge, JSON. Together they leave the object unchanged.
        (
            "strategic: {metadata: {labels: {b: \"1\"}}}\n  merge: {metadata: {labels: {b: \"2\"}}}\n  \
             json: [{op: test, path: /metadata/labels/b, value: \"2\"}, {op: remove, path: /metadata/labels/b}]"
                .to_owned(),
            "",
            "",
        ),
    ]);
}

#[test]
fn a_custom_resource_has_no_merge_keys() {
    let object = "apiVersion: example.com/v1\nkind: StatefulSet\nspec: {containers: [{name: a, b: 1}]}\n";
    let (value, _) = apply(object, "strategic: {spec: {containers: [{name: a}]}}");
    // The list is replaced instead of merged by name, so `b` is lost.
    assert!(value.unwrap().is_same(&parse_yaml(&object.replace(", b: 1", ""))));
}

#[test]
fn an_inapplicable_strategic_patch_is_rejected() {
    assert_rejected(&[
        (
            "strategic: {spec: {$retainKeys: [a]}}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: `$retainKeys` is not supported",
        ),
        (
            "strategic: {spec: {$setElementOrder/containers: []}}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: `$setElementOrder` is not \
             supported",
        ),
        (
            "strategic: {spec: {$patch: drop}}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: `$patch` has an invalid value",
        ),
        (
            "strategic: {$patch: delete}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: it would delete the whole object",
        ),
        (
            "strategic: {spec: {template: {spec: {containers: [{image: x}]}}}}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: an item of `containers` is \
             missing the merge key `name`",
        ),
        (
            "strategic: {spec: {template: {spec: {tolerations: [{$patch: delete}]}}}}",
            "error RMQ026 `patches[0].strategic` cannot be applied to StatefulSet/a: the list `tolerations` has no \
             merge key, so its items cannot use `$patch`",
        ),
    ]);
}

#[test]
fn an_inapplicable_json_or_merge_patch_is_rejected() {
    assert_rejected(&[
        (
            "json: [{op: replace, path: /spec/x, value: 1}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: path `/spec/x` does not exist",
        ),
        (
            "json: [{op: add, path: /spec/x/y, value: 1}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: path `/spec/x` does not exist",
        ),
        (
            "json: [{op: remove, path: /spec/template/spec/containers/2}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: path \
             `/spec/template/spec/containers/2` does not exist",
        ),
        (
            "json: [{op: add, path: /spec/template/spec/containers/01, value: 1}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: path \
             `/spec/template/spec/containers/01` does not exist",
        ),
        (
            "json: [{op: test, path: /spec/replicas, value: 4}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: `test` failed: `/spec/replicas` \
             has a different value",
        ),
        (
            "json: [{op: move, from: /spec, path: /spec/a}]",
            "error RMQ026 `patches[0].json[0]` cannot be applied to StatefulSet/a: a value cannot be moved into itself",
        ),
        (
            "json: [{op: add, path: /spec/a}]",
            "error RMQ013 `patches[0].json[0]` is missing `value`, which `add` requires",
        ),
        (
            "json: [{op: copy, path: /spec/a}]",
            "error RMQ013 `patches[0].json[0]` is missing `from`, which `copy` requires",
        ),
        ("merge: {}", "error RMQ013 `patches[0]` contains no changes"),
        ("merge: {metadata: {name: b}}", "error RMQ027 `patches[0]` changes `metadata.name` of StatefulSet/a"),
        ("merge: {kind: Deployment}", "error RMQ027 `patches[0]` changes `kind` of StatefulSet/a"),
    ]);
}

#[test]
fn changing_a_guarded_field_is_reported() {
    for (patch_yaml, field) in [
        ("merge: {spec: {replicas: 4}}", "spec.replicas"),
        ("merge: {spec: {selector: {a: b}}}", "spec.selector"),
        (
            "strategic: {spec: {template: {spec: {containers: [{name: broker, image: x}]}}}}",
            "spec.template.spec.containers[0].image",
        ),
        (
            "strategic: {spec: {template: {spec: {containers: [{name: broker, ports: [{containerPort: 1}]}]}}}}",
            "spec.template.spec.containers[0].ports",
        ),
    ] {
        let (value, lines) = apply(STATEFUL_SET_YAML, patch_yaml);
        assert!(value.is_some(), "{patch_yaml}");
        assert_eq!(
            lines,
            [format!(
                "warning RMQ027 `patches[0]` changes `{field}` of StatefulSet/a, which other components depend on"
            )]
        );
    }
}

#[test]
fn an_unused_field_of_an_operation_is_reported() {
    let report = parse_patch("json: [{op: remove, path: /spec/replicas, value: 1, from: /a}]");
    let lines: Vec<String> = report.diagnostics.iter().map(format_diagnostic).collect();
    // `remove` uses neither `value` nor `from`.
    assert_eq!(lines.len(), 2, "{lines:?}");
    assert!(report.value.is_some() && lines.iter().all(|line| line.starts_with("info RMQ017 ")), "{lines:?}");
}

#[test]
fn a_patch_needs_a_target() {
    let report = read(Some(&parse_yaml("- {target: {kind: \"\"}, merge: {a: 1}}")));
    assert!(report.value.is_none() && report.diagnostics.iter().count() == 1);
}
