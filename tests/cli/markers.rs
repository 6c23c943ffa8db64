//! Passwords in free-text fields must not appear in any report. Each test password starts with the marker `MARK`.

use serde::Deserialize;
use serde_json::{Value, json};
use support::TempDir;

use crate::rmq;

const MANIFESTS: &str = include_str!("markers.yaml");
const MESSAGE_FORMATS: [&str; 5] = ["text", "concise", "json", "sarif", "github"];

const VALUES: &str = r#"broker:
  extraEnv: [{name: DB_LOGIN, value: MARKenv}]
  sidecars: [{name: a, image: "a:latest", args: [-p, MARKargs], command: [sh, -c, "login MARKcommand"]}]
patches:
- target: {kind: StatefulSet, component: broker}
  json: [{op: add, path: /spec/template/spec/containers/0/env/-, value: {name: JAVA_OPTS, value: MARKjson}}]
- target: {kind: ConfigMap}
  merge: {data: {login: MARKdata}}
"#;

/// Broker settings that `--show-values` prints unmasked, because their names do not look like secrets.
const UNMASKED_SETTINGS: &str = "  configUnchecked: {myLogin: MARKunchecked}
  annotations: {a: MARKannotation}
  jvm: {options: [-Dlogin=MARKoption]}
";

/// Returns `VALUES` with `UNMASKED_SETTINGS` added to its `broker` section, which ends where `patches:` starts.
fn values_with_settings() -> String {
    VALUES.replace("patches:", &format!("{UNMASKED_SETTINGS}patches:"))
}

/// Returns the manifests in four forms: unchanged, as a YAML `List`, as single-line JSON and as indented JSON.
fn serialized_variants(text: &str) -> [String; 4] {
    let items: Vec<Value> =
        serde_yaml::Deserializer::from_str(text).map(|document| Value::deserialize(document).unwrap()).collect();
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    [text.to_owned(), serde_yaml::to_string(&list).unwrap(), list.to_string(), format!("{list:#}")]
}

/// Runs a command, asserts that it prints no `MARK` password, and returns its output. The command's directory has a
/// file `old` with the given text, and a file `new` in which every password differs.
fn run_without_leak(old: &str, args: &[&str]) -> String {
    let dir = TempDir::new()
        .with_file("old", old)
        .with_file("new", old.replace("MARK", "MARKnew2"))
        .with_file("defaults", "{}");
    let output = rmq(args).current_dir(dir.path()).run();
    // `post-render` prints the manifests on stdout, where the passwords belong.
    let printed = if args[0] == "post-render" { output.stderr } else { output.transcript() };
    let leaked: Vec<&str> = printed.lines().filter(|line| line.contains("MARK")).collect();
    assert!(leaked.is_empty(), "{args:?}: {leaked:#?}");
    printed
}

#[test]
fn lint_leaks_no_password() {
    for text in serialized_variants(MANIFESTS) {
        for format in MESSAGE_FORMATS {
            let output = run_without_leak(&text, &["lint", "old", "--message-format", format]);
            // `run_without_leak` checks for passwords. This check ensures that the output has findings that could leak.
            assert!(["RMQ302", "RMQ323", "RMQ330", "RMQ702"].iter().all(|code| output.contains(code)), "{output}");
        }
    }
    for suffix in ["", "toolbox: {enabled: 1}\n", "proxy: {sidecars: [{name: b, arg: 1, args: [MARKinvalid]}]}\n"] {
        assert!(run_without_leak(&(values_with_settings() + suffix), &["lint", "old"]).contains("RMQ"));
    }
    let unclosed = "broker:\n  sidecars:\n  - args: [-p, MARKunclosed\n";
    assert!(run_without_leak(unclosed, &["render", "-f", "old"]).contains("RMQ001"));
}

#[test]
fn plan_names_changed_free_text_fields_without_their_values() {
    for format in ["text", "markdown", "json"] {
        let manifests = run_without_leak(MANIFESTS, &["plan", "old", "new", "-o", format]);
        assert!(manifests.contains("~ containers[broker].env[ROCKETMQ_SK].value"), "{manifests}");
        // The file `old` holds the given values. Here it is the target of the plan, not its baseline.
        for baseline in ["new", "defaults"] {
            let values = run_without_leak(&values_with_settings(), &["plan", baseline, "old", "-o", format]);
            assert!(values.contains("env[DB_LOGIN]"), "{values}");
        }
    }
}

/// `run_without_leak` checks for the passwords. The assertions only ensure that each command printed its report.
#[test]
fn hardening_survives_addresses_and_show_values_leak_no_password() {
    // Hardening rewrites this command, so the report shows it.
    let command = r#"[sh, -c, "login -p MARKshell; sh mqnamesrv"]"#;
    let password_in_command = include_str!("../data/lint/healthy.yaml").replace("[sh, mqnamesrv]", command);
    for report_format in ["text", "json"] {
        let harden = ["post-render", "old", "--harden", "--report", "-", "--report-format", report_format];
        assert!(run_without_leak(&password_in_command, &harden).contains("exec java"));
        assert!(run_without_leak(&MANIFESTS.replace(":latest", ":5.3.0"), &harden).contains("RMQ302"));
        for text in [MANIFESTS, VALUES] {
            assert!(run_without_leak(text, &["survives", "-f", "old", "-o", report_format]).len() > 200);
            assert!(run_without_leak(text, &["addresses", "-f", "old", "--message-format", report_format]).len() > 200);
        }
    }
    assert!(run_without_leak(VALUES, &["render", "-f", "old", "--show-values"]).contains("- \"-p\""));
}
