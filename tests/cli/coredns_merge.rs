use support::{Invocation, TempDir};

use crate::rmq;

const VALUES: &str = "\
external: {type: nodePort, advertise: name, domain: mq.example}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]
broker: {persistence: {type: local}}
";

const COREFILE: &str = "\
.:53 {
    kubernetes cluster.local
    hosts {
        10.0.0.9 hub.example # the registry
        fallthrough
    }
}
";

/// The lines that `rmq coredns merge` adds to the `hosts` plugin for `VALUES`.
const MANAGED_BLOCK: &str = "        # BEGIN rmq mq/demo
        10.0.0.1 demo-namesrv-0.mq.example
        10.0.0.2 demo-namesrv-1.mq.example
        10.0.0.3 demo-namesrv-2.mq.example
        10.0.0.1 demo-broker-0.mq.example
        10.0.0.2 demo-broker-1.mq.example
        10.0.0.3 demo-broker-2.mq.example
        # END rmq mq/demo
";

fn fixture_dir() -> TempDir {
    TempDir::new().with_file("values.yaml", VALUES).with_file("Corefile", COREFILE)
}

fn merge_command(dir: &TempDir, args: &[&str]) -> Invocation {
    let args = [&["coredns", "merge", "demo", "-n", "mq", "-f", "values.yaml"], args].concat();
    rmq(args).current_dir(dir.path())
}

#[test]
fn merge_is_idempotent_and_remove_restores_the_corefile() {
    let dir = fixture_dir();
    let merged = merge_command(&dir, &["Corefile"]).run().success();
    assert_eq!(
        merged,
        COREFILE.replace("        fallthrough\n", &(MANAGED_BLOCK.to_owned() + "        fallthrough\n"))
    );
    assert_eq!(merge_command(&dir, &["-"]).stdin(merged.clone()).run().success(), merged);
    assert_eq!(merge_command(&dir, &["--remove", "-"]).stdin(merged.clone()).run().success(), COREFILE);
    let zone = merge_command(&dir, &["--strategy", "zone", "-"]).stdin(merged).run().success();
    assert!(zone.starts_with(COREFILE) && zone.contains("\nmq.example:53 {\n"), "{zone}");
    assert_eq!(dir.read("Corefile"), COREFILE, "no file is written");
}

#[test]
fn a_missing_space_before_a_brace_is_reported() {
    let corefile =
        ".:53 {\n    hosts example.org{\n        ttl 30\n        fallthrough\n    }\n    forward . 192.0.2.53\n}\n";
    let run = |text: &str| merge_command(&fixture_dir(), &["--message-format", "concise", "-"]).stdin(text).run();
    let error = run(corefile).failure();
    assert!(error.contains("<stdin>:2:11: error[RMQ031] missing space before `{`"), "{error}");
    assert!(!run(&corefile.replace("org{", "org {")).transcript().contains("missing space"));
}

#[test]
fn diff_prints_only_the_changes() {
    let dir = fixture_dir();
    let diff = merge_command(&dir, &["--diff", "Corefile"]).run().success();
    assert!(diff.starts_with("--- Corefile (current)\n+++ Corefile (merged)\n@@ -2,6 +2,14 @@\n"), "{diff}");
    let added: String = diff
        .lines()
        .filter_map(|line| line.strip_prefix("+        "))
        .flat_map(|line| ["        ", line, "\n"])
        .collect();
    assert_eq!(added, MANAGED_BLOCK);
    let merged = merge_command(&dir, &["Corefile"]).run().success();
    assert_eq!(merge_command(&dir, &["--diff", "-"]).stdin(merged).run().success(), "");
    // For a Corefile in a quoted string, the diff compares the decoded lines.
    let quoted = r#"{"kind": "ConfigMap", "data": {"Corefile": ".:53 {\n    errors\n}\n"}}"#;
    let diff = merge_command(&dir, &["--diff", "-"]).stdin(quoted).run().success();
    assert!(diff.contains("\n .:53 {\n     errors\n+    hosts {"), "{diff}");
}

#[test]
fn merging_into_a_config_map_changes_only_the_corefile() {
    let dir = fixture_dir();
    let indented = |text: &str| -> String { text.lines().flat_map(|line| ["    ", line, "\n"]).collect() };
    let (head, tail) = (
        "# from kubectl\napiVersion: v1\ndata:\n  Corefile: |\n",
        "kind:   ConfigMap # as it came\nmetadata: {name: coredns, namespace: kube-system}\n---\nkind: Service\n",
    );
    let stream = format!("{head}{}{tail}", indented(COREFILE));
    let merged = merge_command(&dir, &["-"]).stdin(stream.clone()).run().success();
    let corefile = merge_command(&dir, &["Corefile"]).run().success();
    assert_eq!(merged, format!("{head}{}{tail}", indented(&corefile)));
    assert_eq!(merge_command(&dir, &["--remove", "-"]).stdin(merged).run().success(), stream);
}

#[test]
fn an_error_points_at_its_location_in_the_manifest() {
    let dir = fixture_dir();
    let stream = "kind: ConfigMap\ndata:\n  Corefile: |\n    .:53 {\n        // names\n        errors\n    }\n";
    let error = merge_command(&dir, &["--message-format", "concise", "-"]).stdin(stream).run().failure();
    assert!(error.contains("<stdin>:5:9: error[RMQ031] expected a plugin name, found `//`"), "{error}");
    let quoted = "kind: ConfigMap\ndata:\n  Corefile: \".:53 {\\n  // names\\n}\\n\"\n";
    let error = merge_command(&dir, &["-"]).stdin(quoted).run().failure();
    assert!(error.contains("at line 2 of the Corefile") && error.contains("use `#`"), "{error}");
}

#[test]
fn invalid_arguments_are_rejected() {
    let dir = fixture_dir();
    let twice = rmq(["coredns", "merge", "-f", "-", "-"]).current_dir(dir.path()).run().failure();
    assert!(twice.contains("stdin can be read only once"), "{twice}");
    let none = rmq(["coredns", "merge", "-f", "values.yaml"]).current_dir(dir.path()).run().failure();
    assert!(none.contains("missing FILE argument"), "{none}");
    let both = merge_command(&dir, &["--remove", "--strategy", "zone", "Corefile"]).run().failure();
    assert!(both.contains("--strategy"), "{both}");
    // Without values, the brokers advertise no names that need DNS entries: RMQ029 (`nothing-to-resolve`).
    let nameless = rmq(["coredns", "merge", "Corefile"]).current_dir(dir.path()).run().failure();
    assert!(nameless.contains("RMQ029"), "{nameless}");
}
