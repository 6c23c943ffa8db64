//! Table-driven tests: input that Kubernetes accepts yields no diagnostic, and input that it rejects yields the
//! expected one.

use super::{Fragment, check, check_fragment, knows};
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::yaml::{Duplicates, Node, parse};

/// A nesting depth just below the YAML parser's limit of 1000 levels.
const DEEP_NESTING_LEVELS: usize = 990;

fn parse_yaml(text: &str) -> Node {
    let id = Sources::new().add("a.yaml", text);
    parse(id, text, Span::new(0, text.len()), Duplicates::LastWins).unwrap()
}

fn object(api_version: &str, kind: &str, extra_fields: &str) -> Node {
    parse_yaml(&format!("{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: x}}, {extra_fields}}}"))
}

/// Returns a Pod whose spec has the given YAML fields.
fn pod(spec: &str) -> Node {
    object("v1", "Pod", &format!("spec: {{{spec}}}"))
}

/// Returns a Pod with one container that has the given YAML fields.
fn pod_with_container(fields: &str) -> Node {
    pod(&format!("containers: [{{{fields}}}]"))
}

fn messages(findings: &Diagnostics) -> Vec<&str> {
    findings.iter().map(|finding| finding.message.as_str()).collect()
}

fn single_diagnostic(findings: &Diagnostics) -> &Diagnostic {
    let list: Vec<_> = findings.iter().collect();
    assert_eq!(list.len(), 1, "{list:#?}");
    list[0]
}

/// Checks objects that have one type error each. A row is (object, message, help).
fn assert_type_errors(rows: &[(Node, &str, Option<&str>)]) {
    for (invalid, want, help) in rows {
        let findings = check(invalid);
        let finding = single_diagnostic(&findings);
        assert_eq!((finding.message.as_str(), finding.help.as_deref()), (*want, *help));
        assert_eq!(finding.code, code::WRONG_FIELD_TYPE);
        // The message starts with the field path in backticks.
        assert_eq!(finding.path.as_deref(), want.split('`').nth(1), "{want}");
    }
}

#[test]
fn valid_values_yield_no_diagnostics() {
    for valid in [
        pod_with_container("resources: {limits: {cpu: 1, memory: 0.5, pods: 3Gi, x: null}}"),
        pod_with_container("ports: [{containerPort: 80.0}], env: null, args: [null], volumeMounts: ~"),
        pod_with_container("livenessProbe: {httpGet: {port: http}}, readinessProbe: {tcpSocket: {port: 8080.0}}"),
        pod("terminationGracePeriodSeconds: 30.0, priority: 1e3, volumes: null, containers: [null]"),
        pod("volumes: [{configMap: {defaultMode: 0644}}]"),
        parse_yaml("{apiVersion: v1, kind: Namespace, metadata: {annotations: {k: null}, labels: null}}"),
        parse_yaml("{apiVersion: v1, kind: Namespace, metadata: {annotations: null, creationTimestamp: null}}"),
        parse_yaml("{apiVersion: v1, kind: Namespace, metadata: {creationTimestamp: 2026-01-02T03:04:05Z}}"),
        object("v1", "Secret", "data: {a: \"YQ==\\n\", b: null, c: ''}, stringData: {d: '%'}"),
        object("v1", "ConfigMap", "data: {broker.conf: a=1}, binaryData: {a: YWJj}"),
        object("apps/v1", "StatefulSet", "spec: {volumeClaimTemplates: [{kind: PVC, spec: null}]}"),
        object("v1", "Service", "status: {conditions: [{}, {lastTransitionTime: null}, null]}"),
        object("rocketmq.apache.org/v1alpha1", "Broker", "spec: {size: '1'}"),
        parse_yaml("{kind: Pod, stranger: 1}"),
        parse_yaml("text"),
        parse_yaml(""),
    ] {
        assert_eq!(messages(&check(&valid)), Vec::<&str>::new(), "{valid:?}");
    }
}

#[test]
fn scalar_type_errors_name_both_types() {
    assert_type_errors(&[
        (
            // In YAML 1.1, which Kubernetes uses, `y` is a boolean.
            pod_with_container("image: y"),
            "`spec.containers[0].image` is a boolean, but a string is expected",
            Some("quote the value"),
        ),
        (
            pod_with_container("env: [{name: a, value: 12}]"),
            "`spec.containers[0].env[0].value` is an integer, but a string is expected",
            Some("quote the value"),
        ),
        (
            pod_with_container("ports: [{containerPort: \"80\"}]"),
            "`spec.containers[0].ports[0].containerPort` is a string, but a 32-bit integer is expected",
            Some("remove the quotes around the number"),
        ),
        (
            pod_with_container("tty: 'true'"),
            "`spec.containers[0].tty` is a string, but a boolean is expected",
            Some("remove the quotes"),
        ),
        (pod("priority: 3000000000"), "`spec.priority` is not a 32-bit integer", None),
        (
            pod("activeDeadlineSeconds: 0.5"),
            "`spec.activeDeadlineSeconds` is a number, but a 64-bit integer is expected",
            None,
        ),
        (
            parse_yaml("{apiVersion: v1, kind: Namespace, metadata: {labels: {app.kubernetes.io/version: 1.10}}}"),
            "`metadata.labels[app.kubernetes.io/version]` is a number, but a string is expected",
            Some("quote the value"),
        ),
        (
            object("apps/v1", "StatefulSet", "spec: {volumeClaimTemplates: [{apiVersion: 1}]}"),
            "`spec.volumeClaimTemplates[0].apiVersion` is an integer, but a string is expected",
            Some("quote the value"),
        ),
    ]);
}

#[test]
fn collection_and_format_errors_are_reported() {
    assert_type_errors(&[
        (
            pod("volumes: {name: v}"),
            "`spec.volumes` is a mapping, but a list is expected",
            Some("start each item with `- `"),
        ),
        (pod("securityContext: []"), "`spec.securityContext` is a list, but a mapping is expected", None),
        (
            pod_with_container("resources: {limits: {cpu: no}}"),
            "`spec.containers[0].resources.limits.cpu` is a boolean, but a quantity is expected",
            None,
        ),
        (
            pod_with_container("livenessProbe: {tcpSocket: {port: 0.5}}"),
            "`spec.containers[0].livenessProbe.tcpSocket.port` is a number, but a 32-bit integer or a string is \
             expected",
            None,
        ),
        (
            parse_yaml("{apiVersion: v1, kind: Namespace, metadata: {creationTimestamp: today}}"),
            "`metadata.creationTimestamp` is not an RFC 3339 timestamp",
            None,
        ),
        (
            object("v1", "Secret", "data: {password: plain text}"),
            "`data.password` is not valid base64",
            Some("encode the value as base64, or move it to `stringData`"),
        ),
    ]);
}

#[test]
fn unknown_fields_have_a_path_and_the_nearest_name() {
    for (invalid, message, path, help) in [
        (
            object("apps/v1", "Deployment", "spec: {replicaz: 1}"),
            "unknown field `replicaz` in Deployment `x`",
            "spec.replicaz",
            Some("did you mean `replicas`?"),
        ),
        (
            pod_with_container("Image: i"),
            "unknown field `Image` in Pod `x`",
            "spec.containers[0].Image",
            Some("did you mean `image`?"),
        ),
        (
            object("apps/v1", "StatefulSet", "spec: {volumeClaimTemplates: [{metdata: {}}]}"),
            "unknown field `metdata` in StatefulSet `x`",
            "spec.volumeClaimTemplates[0].metdata",
            Some("did you mean `metadata`?"),
        ),
        (object("v1", "Service", "a.b/c: {}"), "unknown field `a.b/c` in Service `x`", "[a.b/c]", None),
        (pod("'': 1"), "unknown field `` in Pod `x`", "spec[]", None),
        (
            object("v1", "List", "items: [{apiVersion: v1, kind: Pod, sepc: 1}]"),
            "unknown field `sepc` in Pod",
            "items[0].sepc",
            Some("did you mean `spec`?"),
        ),
    ] {
        let findings = check(&invalid);
        let finding = single_diagnostic(&findings);
        assert_eq!((finding.message.as_str(), finding.help.as_deref()), (message, help));
        assert_eq!((finding.code, finding.path.as_deref()), (code::UNKNOWN_FIELD, Some(path)));
    }
}

#[test]
fn all_errors_are_reported_in_order() {
    // In YAML 1.1, which Kubernetes uses, `y` and `on` are booleans.
    let invalid = pod("containerz: [], hostNetwork: 'no', containers: \
                   [{image: 1, port: 80, ports: [{containerPort: x}, y], args: [on, b, 3]}]");
    assert_eq!(
        messages(&check(&invalid)),
        [
            "unknown field `containerz` in Pod `x`",
            "`spec.hostNetwork` is a string, but a boolean is expected",
            "`spec.containers[0].image` is an integer, but a string is expected",
            "unknown field `port` in Pod `x`",
            "`spec.containers[0].ports[0].containerPort` is a string, but a 32-bit integer is expected",
            "`spec.containers[0].ports[1]` is a boolean, but a mapping is expected",
            "`spec.containers[0].args[0]` is a boolean, but a string is expected",
            "`spec.containers[0].args[2]` is an integer, but a string is expected",
        ]
    );
}

#[test]
fn fragments_are_reported_at_their_values_path() {
    for (fragment, text, want) in [
        (Fragment::Affinity, "null", None),
        (Fragment::Affinity, "{nodeAfinity: {}}", Some("unknown field `nodeAfinity` in `broker.x`")),
        (Fragment::Tolerations, "{}", Some("`broker.x` is a mapping, but a list is expected")),
        (
            Fragment::EnvVars,
            "[{name: A, value: 1}]",
            Some("`broker.x[0].value` is an integer, but a string is expected"),
        ),
        (Fragment::ResourceRequirements, "{requests: {cpu: 1}}", None),
        (Fragment::StringMap, "{a: yes}", Some("`broker.x.a` is a boolean, but a string is expected")),
        (
            Fragment::Probe,
            "{periodSeconds: '5'}",
            Some("`broker.x.periodSeconds` is a string, but a 32-bit integer is expected"),
        ),
    ] {
        let findings = check_fragment(&parse_yaml(text), fragment, "broker.x");
        assert_eq!(messages(&findings), want.into_iter().collect::<Vec<_>>(), "{fragment:?}");
    }
}

#[test]
fn findings_point_at_the_unknown_key_or_at_the_wrong_value() {
    let mut sources = Sources::new();
    let text = "apiVersion: v1\nkind: Pod\nspec:\n  hostIPCC: x\n  priority: high\n  volumes:\n  - name: &n [1]\n";
    let id = sources.add("pod.yaml", text);
    let pod = parse(id, text, Span::new(0, text.len()), Duplicates::LastWins).unwrap();
    let findings = check(&pod);
    let excerpts: Vec<_> = findings.iter().map(|finding| sources.slice(finding.location.unwrap()).unwrap()).collect();
    assert_eq!(excerpts, ["hostIPCC", "high", "[1]"]);
}

#[test]
fn messages_never_include_values() {
    let secret = object("v1", "Secret", "data: {a: hunter2!}, stringData: {b: 4711}, type: [marker]");
    let findings = format!("{:?}", check(&secret));
    for value in ["hunter2", "4711", "marker"] {
        assert!(!findings.contains(value), "{findings}");
    }
}

#[test]
fn a_huge_list_is_partially_checked_with_a_warning() {
    // Only the first 10,000 list items are checked (`walk::MAX_ITEMS`). Every second item has an unknown field, so
    // 5,000 such findings precede the warning.
    let invalid = pod(&format!("containers: [{}], hostNetwork: 'no'", "{a: 1},~,".repeat(10_000)));
    let findings = check(&invalid);
    let codes: Vec<_> = findings.iter().skip(4_999).map(|finding| finding.code).collect();
    assert_eq!(codes, [code::UNKNOWN_FIELD, code::UNCHECKED_OBJECT, code::WRONG_FIELD_TYPE]);
    assert_eq!(findings.iter().nth(5_000).unwrap().path.as_deref(), Some("spec.containers"));
}

#[test]
fn deep_nesting_does_not_overflow_a_2_mib_stack() {
    let lists = "[".repeat(DEEP_NESTING_LEVELS) + &"]".repeat(DEEP_NESTING_LEVELS);
    let run = move || {
        for (fields, finding_count) in [
            (format!("stranger: {lists}"), 1),
            (format!("spec: {lists}"), 1),
            (format!("metadata: {{annotations: {{a: {lists}}}}}"), 1),
            (format!("metadata: {{managedFields: {lists}}}"), 1),
            // `fieldsV1` accepts any value. Each of the other cases has one unknown field or one type error.
            (format!("metadata: {{managedFields: [{{fieldsV1: {lists}}}]}}"), 0),
        ] {
            assert_eq!(check(&object("v1", "Namespace", &fields)).iter().count(), finding_count, "{fields:.40}");
        }
    };
    std::thread::Builder::new().stack_size(2 << 20).spawn(run).unwrap().join().unwrap();
}

#[test]
fn only_built_in_kinds_in_their_api_version_are_known() {
    assert!(knows("apps/v1", "StatefulSet"));
    assert!(!knows("rocketmq.apache.org/v1alpha1", "Broker") && !knows("v1", "StatefulSet"));
}
