//! Tests common typos and quirks in hand-written values.

use super::validate::{assert_findings, formatted_findings, load_valid_values};

#[test]
fn an_empty_section_has_its_defaults() {
    let defaults = load_valid_values("").values;
    for text in [
        "broker:\n  # groups: 2\n",
        "broker:\nnamesrv:\ncontroller:\nexternal:\nnodes:\nimage:\n",
        "broker:\n  jvm:\n  resources:\n  persistence:\n",
        "broker:\n  resources:\n    requests:\n    limits:\n    # memory: 3Gi\n",
        "broker: null\n",
        "--set broker=null,namesrv.resources=null",
        "--set-json broker.resources=",
        "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nspec:\n  # broker:\n",
        "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nspec:\n  broker:\n",
    ] {
        assert_eq!(load_valid_values(text).values, defaults, "{text}");
    }
}

#[test]
fn null_removes_default_quantities() {
    for text in [
        "broker: {resources: {limits: null}}",
        "--set broker.resources.limits=null",
        "--set broker.resources.limits.memory=null",
    ] {
        let resources = load_valid_values(text).values.broker.workload.resources.clone();
        // The two default requests, `cpu` and `memory`, are kept.
        assert!(resources.limits.is_empty() && resources.requests.len() == 2, "{text}: {resources:?}");
    }
}

#[test]
fn quoted_numbers_and_booleans_are_accepted() {
    for text in [
        "namesrv: {port: \"9877\"}\nconsole: {enabled: 'no'}",
        "namesrv: {port: !!str 9877}\nconsole: {enabled: 'False'}",
        "--set-string namesrv.port=9877,console.enabled=false",
        "--set namesrv.port=9877,console.enabled=off",
        "--set-json namesrv.port=\"9877\",console.enabled=\"OFF\"",
    ] {
        let values = load_valid_values(text).values;
        assert_eq!((values.namesrv.port, values.console.enabled), (9877, false), "{text}");
    }
    assert_findings(&[
        (
            "namesrv: {port: \"70000\"}",
            "RMQ012 1:17 `namesrv.port` is 70000, but must be between 1 and 65535 | use an integer from 1 to 65535",
        ),
        ("--set broker.groups=010", "RMQ011 1:15 `broker.groups` is a string, but an integer is expected | use `10`"),
    ]);
}

#[test]
fn quoted_scalars_are_accepted_in_kubernetes_types() {
    let text = "broker:
  probes: {startup: {periodSeconds: '7', exec: {command: ['true', '1']}}}
  tolerations: [{operator: Exists, tolerationSeconds: '300', value: '1'}]
  sidecars: [{name: a, image: b, tty: 'yes', ports: [{containerPort: '80'}], env: [{name: A, value: '1'}]}]
";
    let unquoted = text
        .replace("'7'", "7")
        .replace("'300'", "300")
        .replace("'yes'", "true")
        .replace("containerPort: '80'", "containerPort: 80");
    assert_eq!(load_valid_values(text).values, load_valid_values(&unquoted).values);
}

#[test]
fn octal_numbers_are_reported() {
    assert_eq!(load_valid_values("broker: {groups: 010}").values.broker.groups, 8);
    assert_findings(&[
        (
            "broker: {groups: 010}",
            "RMQ013 1:18 `broker.groups` is `010`, which YAML reads as `8` | use `8`, or `10` if you meant the \
             decimal number",
        ),
        (
            // Neither `0` nor `0x2` is reported as octal. The only finding is that the heap is too small.
            "broker: {jvm: {heap: 0}, groups: 0x2}",
            "RMQ013 1:22 `broker.jvm.heap` is `0`, but a size of at least 1Mi is expected | add a suffix, such as \
             `Mi` or `Gi`: a bare number means bytes",
        ),
        // `07` has the same value in octal and decimal, so there is no finding.
        ("broker: {groups: 07}", ""),
    ]);
}

#[test]
fn quoting_is_not_suggested_for_an_invalid_string() {
    assert_findings(&[
        ("version: 5.5", "RMQ011 1:10 `version` is a number, but a string is expected | use `5.5.0`"),
        (
            "version: \"5.5\"",
            "RMQ013 1:10 `version` is `5.5`, but a `MAJOR.MINOR.PATCH` version is expected | use `5.5.0`",
        ),
        (
            "--set version=5",
            "RMQ011 1:9 `version` is an integer, but a string is expected | use the full version, such as `4.9.7`; to \
             select an image, set `image.repository` and `image.tag`",
        ),
        (
            "timezone: 8",
            "RMQ011 1:11 `timezone` is an integer, but a string is expected | use a tz database name, such as `UTC` \
             or `Asia/Shanghai`",
        ),
        (
            "image: {pullPolicy: on}",
            "RMQ011 1:21 `image.pullPolicy` is a boolean, but a string is expected | use `Always`, `IfNotPresent` \
             or `Never`",
        ),
    ]);
}

#[test]
fn two_jvm_options_in_one_item_are_reported() {
    assert_findings(&[
        (
            "broker: {jvm: {options: ['-Xss1m -XX:+UseG1GC']}}",
            "RMQ013 1:26 `broker.jvm.options[0]` is `-Xss1m -XX:+UseG1GC`, but a single JVM option is expected | use \
             one list item per option, starting with `-`, such as `-XX:+UseG1GC`",
        ),
        (
            "broker: {jvm: {options: ['-Da=b -Dc=d']}}",
            "RMQ013 1:26 `broker.jvm.options[0]` contains two options, but the JVM reads them as one | use a separate \
             list item for each option",
        ),
        ("broker: {jvm: {options: ['-Dtitle=our brokers', '-XX:OnError=gdb -p %p']}}", ""),
    ]);
}

/// The end of the message about a non-ASCII space, followed by ` | ` and its help.
const INVISIBLE_SPACE_SUFFIX: &str =
    "instead of a space | replace it with an ASCII space; at the end of a line, remove it";
const ENGLISH_KEYBOARD_HELP: &str = "retype the character with an English keyboard layout";

#[test]
fn lookalike_characters_are_reported_with_their_location() {
    for (text, want) in [
        (
            "broker:\n  groups: 2\u{a0}",
            format!("RMQ011 2:12 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}"),
        ),
        ("broker:\n  groups:\u{a0}2", format!("RMQ011 2:10 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}")),
        (
            "broker:\n  groups:\u{a0}2\n  replicas: 3",
            format!("RMQ001 2:10 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}"),
        ),
        (
            "timezone:\u{a0}UTC\nbroker:\n  groups: 2",
            format!("RMQ001 1:10 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}"),
        ),
        ("timezone:\u{3000}UTC", format!("RMQ004 1:10 found invisible character U+3000 {INVISIBLE_SPACE_SUFFIX}")),
        ("broker:\n\u{3000}groups: 2", format!("RMQ010 2:1 found invisible character U+3000 {INVISIBLE_SPACE_SUFFIX}")),
        ("timezone: UTC\u{200b}", "RMQ013 1:14 unexpected invisible character U+200B | remove it".to_owned()),
        ("mode: \u{feff}controller", "RMQ013 1:7 unexpected invisible character U+FEFF | remove it".to_owned()),
        ("broker:\n  \u{200b}groups: 2", "RMQ010 2:3 unexpected invisible character U+200B | remove it".to_owned()),
        (
            "broker：\n  groups: 2",
            "RMQ001 1:7 `：` is not an ASCII colon | replace it with `: ` (a colon and a space)".to_owned(),
        ),
        (
            "broker:\n  groups：2",
            "RMQ011 2:9 `：` is not an ASCII colon | replace it with `: ` (a colon and a space)".to_owned(),
        ),
        ("timezone: “UTC”", format!("RMQ013 1:11 found `“` (U+201C) instead of `\"` | {ENGLISH_KEYBOARD_HELP}")),
        (
            "nodes:\n- {name: a，address: b}",
            format!("RMQ001 2:11 found `，` (U+FF0C) instead of `,` | {ENGLISH_KEYBOARD_HELP}"),
        ),
        (
            "image: {pullSecrets: [a，b]}",
            format!("RMQ013 1:24 found `，` (U+FF0C) instead of `,` | {ENGLISH_KEYBOARD_HELP}"),
        ),
        ("broker: {groups: ２}", format!("RMQ011 1:18 found `２` (U+FF12) instead of `2` | {ENGLISH_KEYBOARD_HELP}")),
        (
            "timezone: \"UTC”\nmode: controller",
            format!("RMQ001 1:15 found `”` (U+201D) instead of `\"` | {ENGLISH_KEYBOARD_HELP}"),
        ),
        (
            "broker:\n  groups: 2\u{a0}# two",
            format!("RMQ011 2:12 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}"),
        ),
        ("nodes:\n– name: a", format!("RMQ010 2:1 found `–` (U+2013) instead of `-` | {ENGLISH_KEYBOARD_HELP}")),
        (
            "nodes:\n– name: a\n– name: b",
            format!("RMQ002 3:1 found `–` (U+2013) instead of `-` | {ENGLISH_KEYBOARD_HELP}"),
        ),
    ] {
        assert_findings(&[(text, &want)]);
    }
}

#[test]
fn missing_space_after_dash_or_colon_is_reported() {
    const DASH_HELP: &str = "start each item with `- ` (a dash and a space)";
    for (text, want) in [
        ("image:\n  pullSecrets:\n  -a\n  -b", format!("RMQ001 3:3 missing space after this dash | {DASH_HELP}")),
        ("nodes:\n  -name: a\n   address: b", format!("RMQ001 2:3 missing space after this dash | {DASH_HELP}")),
        ("nodes:\n-name: a", format!("RMQ010 2:1 unknown key `-name` | {DASH_HELP}")),
        (
            "broker:\n  groups:2\n  replicas: 3",
            "RMQ001 2:9 missing space after this colon | add a space after the colon: `key: value`".to_owned(),
        ),
        ("broker\n  groups: 2", "RMQ001 1:6 missing colon after this key | add `: ` after the key".to_owned()),
    ] {
        assert_findings(&[(text, &want)]);
    }
}

#[test]
fn strings_may_contain_lookalike_characters() {
    for text in ["broker: {annotations: {a: '说明：“一，二”'}}", "broker:\n  annotations:\n    a: 一　二：三 - 四\n"]
    {
        assert_findings(&[(text, "")]);
    }
    // An invisible character at the end of a string gets a warning, but the value is kept.
    assert_findings(&[(
        "broker: {annotations: {a: \"x\u{a0}\"}}",
        &format!("RMQ013 1:29 found invisible character U+00A0 {INVISIBLE_SPACE_SUFFIX}"),
    )]);
    assert_eq!(
        load_valid_values("broker: {annotations: {a: \"x\u{a0}\"}}").values.broker.workload.annotations["a"],
        "x\u{a0}"
    );
}

#[test]
fn an_empty_key_that_unsets_earlier_values_is_reported() {
    let mut sources = crate::diagnostic::source::Sources::new();
    // In the second file, `namesrv: null` is explicit and `console:` unsets nothing, so only `broker:` is reported.
    let files = ["broker: {groups: 2}\nnamesrv: {port: 1}", "broker:\nnamesrv: null\nconsole:\n"];
    let inputs = files.map(|text| crate::values::Input::File(sources.add("values.yaml", text)));
    let report = crate::values::load(&sources, &inputs);
    let messages: Vec<&str> = report.diagnostics.iter().map(|diagnostic| diagnostic.message.as_str()).collect();
    assert_eq!(messages, ["`broker` is empty, which unsets the values from earlier files"]);
    assert_eq!(report.value.expect("values").values.broker.groups, 1);
}

#[test]
fn non_yaml_lines_are_reported() {
    const CONFLICT: &str = "unresolved Git merge conflict | keep one of the two versions, and remove the lines with \
         `<<<<<<<`, `=======` and `>>>>>>>`";
    const FENCE: &str = "this line is a Markdown code fence, not YAML | remove the lines with three backticks";
    for (text, want) in [
        ("```yaml\nbroker:\n  groups: 2\n```\n", format!("RMQ001 1:1 {FENCE}")),
        ("broker:\n  groups: 2\n```\n", format!("RMQ001 3:1 {FENCE}")),
        ("<<<<<<< HEAD\nmode: controller\n=======\nmode: replicated\n", format!("RMQ001 1:1 {CONFLICT}")),
        ("broker:\n  groups: 2\n=======\n  groups: 3\n>>>>>>> b\n", format!("RMQ001 3:1 {CONFLICT}")),
        (
            "// ours\nbroker:\n  groups: 2\n",
            "RMQ001 1:1 `//` does not start a comment in YAML | start comments with `#`".to_owned(),
        ),
    ] {
        assert_findings(&[(text, &want)]);
    }
}

#[test]
fn help_suggests_a_typo_fix() {
    for (text, want) in [
        ("broker.groups: 2", "nest the keys: use `broker:` with `groups:` indented below it"),
        (
            "broker: {config.fileReservedTime: 48}",
            "nest the keys: use `config:` with `fileReservedTime:` indented below it",
        ),
        ("broker: {groups: 2#two}", "use `2`"),
        ("broker: {groups: '2,'}", "use `2`"),
        ("mode: REPLICATED", "did you mean `replicated`?"),
    ] {
        let diagnostics = formatted_findings(text);
        assert!(diagnostics.len() == 1 && diagnostics[0].ends_with(&format!(" | {want}")), "{text}: {diagnostics:?}");
    }
}
