//! Tests the diagnostics for invalid values.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::source::{SourceId, Sources};
use crate::values::{Input, Loaded, load};

/// Builds an input from `text`: an expression if it starts with an option, as in `--set a=b`, otherwise a file.
fn input_from(text: &str) -> (Sources, [Input; 1]) {
    let mut sources = Sources::new();
    let mut parse_option = |name: &str, to_input: fn(SourceId) -> Input| {
        let expression = text.strip_prefix(name)?.strip_prefix(' ')?;
        Some(to_input(sources.add(format!("{name}[0]"), expression)))
    };
    let input = parse_option("--set", Input::Set)
        .or_else(|| parse_option("--set-string", Input::SetString))
        .or_else(|| parse_option("--set-json", Input::SetJson))
        .unwrap_or_else(|| Input::File(sources.add("values.yaml", text)));
    (sources, [input])
}

/// Loads `text` as values and returns one line per diagnostic: `CODE line:col message | help`. Panics unless every
/// diagnostic has help, and loading fails exactly when there is an error.
pub(super) fn formatted_findings(text: &str) -> Vec<String> {
    let (sources, inputs) = input_from(text);
    let report = load(&sources, &inputs);
    assert_eq!(report.value.is_some(), !report.diagnostics.has_errors(), "{text}");
    let format_line = |diagnostic: &Diagnostic| {
        let position = if let Some(location) = diagnostic.location
            && let Some(source) = sources.get(location.source)
        {
            let start = source.position(location.span.start);
            format!("{}:{}", start.line, start.column)
        } else {
            "-".to_owned()
        };
        let help = diagnostic.help.as_deref().unwrap_or_else(|| panic!("no help: {}", diagnostic.message));
        format!("{} {position} {} | {help}", diagnostic.code, diagnostic.message)
    };
    report.diagnostics.iter().map(format_line).collect()
}

pub(super) fn load_valid_values(text: &str) -> Loaded {
    let (sources, inputs) = input_from(text);
    load(&sources, &inputs).value.unwrap_or_else(|| panic!("{text}: {:?}", formatted_findings(text)))
}

/// Checks cases of the form (input, expected diagnostics), in the format of `formatted_findings`.
pub(super) fn assert_findings(cases: &[(&str, &str)]) {
    for (text, want) in cases {
        assert_eq!(formatted_findings(text).join("\n"), *want, "{text}");
    }
}

#[test]
fn empty_input_yields_the_defaults() {
    for text in ["", "\n", "# only a comment\n", "---\n", "{}", "null", "--set broker.replicas=null"] {
        let values = load_valid_values(text).values;
        assert_eq!((values.broker.replicas, values.version.as_str()), (3, "5.5.0"), "{text}");
    }
}

#[test]
fn numbers_altered_by_yaml_parsing_are_rejected() {
    const HELP: &str = "quote the value, or use a plain decimal number";
    for (number, read) in [("1.10", "1.1"), ("010", "8"), ("1_000", "1000"), ("0x1F", "31"), ("1e3", "1000")] {
        let want =
            format!("RMQ013 1:31 `broker.configUnchecked.a` is `{number}`, which YAML reads as `{read}` | {HELP}");
        assert_eq!(formatted_findings(&format!("broker: {{configUnchecked: {{a: {number}}}}}")), [want]);
    }
    for number in ["04", "12", "-3", "1.5", "\"010\""] {
        assert_eq!(formatted_findings(&format!("broker: {{configUnchecked: {{a: {number}}}}}")), [""; 0], "{number}");
    }
}

#[test]
fn unknown_keys_get_suggestions() {
    assert_findings(&[
        ("brokr: {}", "RMQ010 1:1 unknown key `brokr` | did you mean `broker`?"),
        ("broker:\n  Replicas: 3", "RMQ010 2:3 unknown key `Replicas` in `broker` | did you mean `replicas`?"),
        ("dashboard: {enabled: true}", "RMQ010 1:1 unknown key `dashboard` | did you mean `console`?"),
        (
            "replicas: 3",
            "RMQ010 1:1 unknown key `replicas` | `replicas` belongs under `broker`, `namesrv`, `controller` or `proxy`",
        ),
        (
            "storageClass: x",
            "RMQ010 1:1 unknown key `storageClass` | `storageClass` belongs under `broker.persistence`, \
             `namesrv.persistence` or `controller`",
        ),
        (
            "podSecurity: {tight: baseline}",
            "RMQ010 1:15 unknown key `tight` in `podSecurity` | use a supported key, such as `fixedIds`",
        ),
        (
            "metrics: {podMonitors: {}}",
            "RMQ010 1:11 unknown key `podMonitors` in `metrics` | did you mean `podMonitor`?",
        ),
        (
            "logs: {xyzzy: 1}",
            "RMQ010 1:8 unknown key `xyzzy` in `logs` | use a supported key, such as `stdout`, `sizeLimit`, `level` or `format`",
        ),
        ("--set broker.replica=1", "RMQ010 1:8 unknown key `replica` in `broker` | did you mean `replicas`?"),
        ("nodes: [{name: a, addres: b}]", "RMQ010 1:19 unknown key `addres` in `nodes[0]` | did you mean `address`?"),
    ]);
}

#[test]
fn wrong_types_are_reported_with_help() {
    assert_findings(&[
        (
            "broker: {replicas: \"03\"}",
            "RMQ011 1:20 `broker.replicas` is a string, but an integer is expected | use `3`",
        ),
        (
            "broker: {replicas: 3.5}",
            "RMQ011 1:20 `broker.replicas` is a number, but an integer is expected | use an integer",
        ),
        (
            "image: {tag: 4.90}",
            "RMQ011 1:14 `image.tag` is a number, but a string is expected | quote the value: `tag: \"4.90\"`",
        ),
        (
            "--set image.tag=123",
            "RMQ011 1:11 `image.tag` is an integer, but a string is expected | \
             use `--set-string` instead of `--set`",
        ),
        (
            "--set-string broker.replicas=three",
            "RMQ011 1:17 `broker.replicas` is a string, but an integer is expected | use an integer",
        ),
        (
            "console: {enabled: \"1\"}",
            "RMQ011 1:20 `console.enabled` is a string, but a boolean is expected | use `true` or `false`",
        ),
        (
            "broker: 3",
            "RMQ011 1:9 `broker` is an integer, but a mapping is expected | use a mapping: one `key: value` per line, \
             indented below the parent key",
        ),
        (
            "nodes: {a: b}",
            "RMQ011 1:8 `nodes` is a mapping, but a list is expected | use a list: one item per line, each starting \
             with `- `",
        ),
        (
            "--set nodes[2].name=a",
            "RMQ011 1:15 `nodes[0]` is null, but a mapping is expected | set every list item, starting at index `[0]`",
        ),
        (
            "broker: {labels: {a: 1}}",
            "RMQ011 1:22 `broker.labels.a` is an integer, but a string is expected | quote the value: `a: \"1\"`",
        ),
        (
            "broker: {config: {a: [1]}}",
            "RMQ011 1:22 `broker.config.a` is a list, but a string is expected | use a single string",
        ),
        (
            "broker: {sidecars: [a]}",
            "RMQ011 1:21 `broker.sidecars[0]` is a string, but a mapping is expected | use a mapping: one `key: \
             value` per line, indented below the parent key",
        ),
    ]);
}

#[test]
fn invalid_ranges_choices_and_formats_are_reported() {
    assert_findings(&[
        (
            "namesrv: {port: 70000}",
            "RMQ012 1:17 `namesrv.port` is 70000, but must be between 1 and 65535 | use an integer from 1 to 65535",
        ),
        (
            "broker: {groups: 0}",
            "RMQ012 1:18 `broker.groups` is 0, but must be between 1 and 10000 | use an integer from 1 to 10000",
        ),
        (
            "broker: {groups: 18446744073709551615}",
            "RMQ012 1:18 `broker.groups` is 18446744073709551615, but must be between 1 and 10000 | use an integer \
             from 1 to 10000",
        ),
        (
            "mode: Dledger",
            "RMQ013 1:7 `mode` is `Dledger`, but `controller`, `replicated`, `standalone` or `dledger` is expected | \
             did you mean `dledger`?",
        ),
        (
            "external: {type: proxy}",
            "RMQ013 1:18 `external.type` is `proxy`, but `none`, `nodePort`, `loadBalancer` or `hostNetwork` is expected | \
             use `none`, `nodePort`, `loadBalancer` or `hostNetwork`",
        ),
        (
            "external: {advertise: ip}",
            "RMQ013 1:23 `external.advertise` is `ip`, but `\"\"`, `service`, `address` or `name` is expected | \
             use `\"\"`, `service`, `address` or `name`",
        ),
        (
            "nodes: [{name: a, address: 999.1.1.1}]",
            "RMQ013 1:28 `nodes[0].address` is `999.1.1.1`, but an IPv4 address or a DNS name is expected | use an \
             IPv4 address such as `192.168.1.176`, or a lower-case DNS name",
        ),
        (
            "nodes: [{address: 10.0.0.1}]",
            "RMQ013 1:9 `nodes[0]` is missing the required field `name` | add `name` to this item",
        ),
        (
            "broker: {persistence: {size: 20GB}}",
            "RMQ013 1:30 `broker.persistence.size` is `20GB`, but a size of at least 1Mi is expected | remove the \
             `B`: Kubernetes uses `Gi` for 1024^3 bytes and `G` for 1000^3 bytes",
        ),
        (
            "clusterName: \"\"",
            "RMQ013 1:14 `clusterName` is empty, but a valid RocketMQ name is expected | use at most 127 letters, \
             digits, `-` and `_`, and do not start with `-`: RocketMQ creates a topic with this name",
        ),
        (
            "broker: {labels: {app.kubernetes.io/name: x}}",
            "RMQ013 1:19 `broker.labels` has the key `app.kubernetes.io/name`, but a label key is expected | remove \
             the label: `rmq` reserves the prefixes `app.kubernetes.io/` and `rmq.dev/` for its own labels and \
             selectors",
        ),
        (
            "broker: {config: {accessKey: \"hunter2 \"}}",
            "RMQ013 1:30 `broker.config.accessKey` is not a single-line config value | put the value on one line, \
             without leading or trailing whitespace",
        ),
    ]);
}

#[test]
fn invalid_documents_are_rejected() {
    assert_findings(&[("- a", "RMQ004 1:1 the values are a list, but a mapping is expected | use `key: value` lines")]);
    let two_documents = formatted_findings("mode: dledger\n---\nmode: dledger\n");
    assert!(two_documents[0].starts_with("RMQ003 3:1"), "{two_documents:?}");
    let kind = formatted_findings("apiVersion: v1\nkind: ConfigMap\n");
    assert!(kind[0].starts_with("RMQ008 1:13 `apiVersion` is `v1`"), "{kind:?}");
    let duplicate_key = formatted_findings("mode: dledger\nmode: dledger\n");
    assert!(duplicate_key[0].starts_with("RMQ002"), "{duplicate_key:?}");
    let large = formatted_findings(&" ".repeat(crate::values::load::MAX_INPUT_BYTES + 1));
    assert!(large[0].starts_with("RMQ005"), "{large:?}");
}

#[test]
fn rocketmq_cluster_document_yields_metadata_and_values() {
    let text = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata:\n  name: mq\n  namespace: prod\n  \
                labels: {a: b}\n  uid: x\nspec:\n  broker: {groups: 2}\n";
    let loaded = load_valid_values(text);
    assert_eq!(loaded.values.broker.groups, 2);
    assert_eq!(loaded.name.as_ref().map(|name| name.text.as_str()), Some("mq"));
    assert_eq!(loaded.namespace.as_ref().map(|name| name.text.as_str()), Some("prod"));
    assert!(loaded.is_set("broker.groups"));
    assert_eq!(loaded.labels.get("a").map(String::as_str), Some("b"));
    let diagnostics = formatted_findings(text);
    assert_eq!(diagnostics.len(), 1);
    assert!(diagnostics[0].starts_with("RMQ017 7:3 `metadata.uid` is ignored"), "{diagnostics:?}");
    let integer_label = formatted_findings(&text.replace("a: b", "a: 1"));
    assert!(integer_label[0].starts_with("RMQ011 6:15 `metadata.labels[a]` is an integer"), "{integer_label:?}");
}

#[test]
fn all_problems_are_reported_in_order() {
    let diagnostics = formatted_findings("version: 5\nbrokr: 1\nbroker:\n  groups: x\n  port: -1\n");
    // Compare the first 10 characters: the code, the line and the first digit of the column. The codes mean a wrong
    // type (RMQ011), an unknown key (RMQ010) and a number out of range (RMQ012).
    let prefixes: Vec<&str> = diagnostics.iter().map(|line| line.get(..10).unwrap_or_default()).collect();
    assert_eq!(prefixes, ["RMQ011 1:1", "RMQ010 2:1", "RMQ011 4:1", "RMQ012 5:9"]);
}

#[test]
fn values_in_messages_are_truncated_and_escaped() {
    let diagnostics = formatted_findings(&format!("timezone: \"{}\\e[31m\"", "x y".repeat(50)));
    // With the whole 150-character value, the message would be longer. `\e` is the escape character, U+001B.
    assert!(diagnostics[0].chars().count() < 250 && !diagnostics[0].contains('\u{1b}'), "{diagnostics:?}");
}

#[test]
fn loaded_values_know_their_locations_and_whether_they_are_set() {
    let mut sources = Sources::new();
    let file = sources.add("values.yaml", "broker:\n  config:\n    flushDiskType: X\nnodes:\n- name: a\n");
    let set = sources.add("--set[0]", "nodes[0].address=10.0.0.1,namesrv.port=null");
    let loaded = load(&sources, &[Input::Set(set), Input::File(file)]).value.expect("values");
    let slice = |location: Option<crate::diagnostic::source::Location>| {
        location.and_then(|at| sources.slice(at)).map(str::to_owned)
    };
    assert_eq!(slice(loaded.location("broker.config.flushDiskType")).as_deref(), Some("X"));
    assert_eq!(slice(loaded.key_location("broker.config.flushDiskType")).as_deref(), Some("flushDiskType"));
    // An unset key falls back to its nearest ancestor that is set.
    assert_eq!(slice(loaded.key_location("broker.config.absent")).as_deref(), Some("config"));
    assert_eq!(slice(loaded.location("nodes[0].address")).as_deref(), Some("10.0.0.1"));
    assert_eq!(loaded.location("nodes[0].address").map(|at| at.source), Some(set));
    for (path, want) in [
        ("broker.config", true),
        ("broker.config.flushDiskType", true),
        ("broker.config.absent", false),
        ("broker.replicas", false),
        ("nodes[0].address", true),
        ("nodes[1]", false),
        ("namesrv.port", false),
    ] {
        assert_eq!(loaded.is_set(path), want, "{path}");
    }
}

#[test]
fn inputs_merge_with_helm_precedence() {
    let mut sources = Sources::new();
    let first = sources.add("a.yaml", "version: 4.9.1\nclusterName: a\ntimezone: Asia/Tokyo\n");
    let second = sources.add("b.yaml", "version: 4.9.2\nclusterName: b\ntimezone: null\n");
    let json = sources.add("--set-json[0]", "version=\"4.9.3\",dns.clusterDomain=\"json\"");
    let set = sources.add("--set[0]", "version=4.9.4,dns.clusterDomain=set");
    let string = sources.add("--set-string[0]", "version=4.9.5");
    let path = sources.add("--set-file[0]", "version=v");
    let contents = vec![("v".to_owned(), "4.9.6".to_owned())];
    let inputs = [
        Input::SetFile { source: path, contents },
        Input::SetString(string),
        Input::Set(set),
        Input::SetJson(json),
        Input::File(first),
        Input::File(second),
    ];
    let values = load(&sources, &inputs).value.expect("values").values;
    // From lowest to highest precedence: files in order, `--set-json`, `--set`, `--set-string`, `--set-file`.
    assert_eq!(values.version, "4.9.6");
    assert_eq!(values.dns.cluster_domain, "set");
    assert_eq!(values.cluster_name, "b");
    // `timezone: null` in the second file restores the default.
    assert_eq!(values.timezone, "UTC");
}

#[test]
fn kubernetes_fragments_are_validated_against_their_schema() {
    assert_findings(&[
        (
            "broker: {sidecars: [{name: a, imag: x}]}",
            "RMQ101 1:31 unknown field `imag` in `broker.sidecars` | did you mean `image`?",
        ),
        (
            "broker: {probes: {startup: {periodSeconds: x}}}",
            "RMQ102 1:44 `broker.probes.startup.periodSeconds` is a string, but a 32-bit integer is expected | see \
             the Kubernetes API reference for this field",
        ),
        ("broker: {extraEnv: [{name: A, value: \"marker\"}], tolerations: [{operator: Exists}]}", ""),
    ]);
}

#[test]
fn number_of_findings_is_capped() {
    // Each of the 5,000 items has the wrong type. The validator stops at `MAX_DIAGNOSTICS`, which is 1,000.
    assert_eq!(formatted_findings(&format!("nodes: [{}]", "1,".repeat(5000))).len(), 1000);
}

proptest::proptest! {
    #[test]
    fn no_input_panics(text in r#"((broker|nodes|config|labels|kind|spec|\{|\}|\[|\]|: |- |\n {0,4}|"|,|#|0|x|---)|\PC){0,30}"#) {
        formatted_findings(&text);
    }
}
