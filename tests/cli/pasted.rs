//! Tests input that was copied from a terminal. `rmq` must treat it like the clean file, or explain why it cannot.

use serde::Deserialize;
use serde_json::{Value, json};
use support::TempDir;

use crate::rmq;

const HEALTHY_MANIFESTS: &str = include_str!("../data/lint/healthy.yaml");
const SHELL_PROMPT: &str = "[root@master ~]# kubectl get all -o yaml\n";
/// The release information that Helm prints before the manifests, as in `helm get all`.
const HELM_OUTPUT_HEADER: &str = "NAME: mq\nLAST DEPLOYED: Mon Oct 23 10:00:00 2023\nSTATUS: deployed\nUSER-SUPPLIED VALUES:\nnull\n\n\
                    COMPUTED VALUES:\nkind: a\n\nHOOKS:\nMANIFEST:\n---\n";

fn parse_objects(text: &str) -> Vec<Value> {
    serde_yaml::Deserializer::from_str(text).map(|document| Value::deserialize(document).unwrap()).collect()
}

/// Splits the objects into two `List` documents, as two runs of `kubectl get -o yaml` would print them.
fn to_kubectl_lists(text: &str) -> [String; 2] {
    let objects = parse_objects(text);
    let (first, second) = objects.split_at(2);
    [first, second]
        .map(|items| serde_yaml::to_string(&json!({"apiVersion": "v1", "items": items, "kind": "List"})).unwrap())
}

/// Returns the manifests in the forms that users paste, as (pasted text, phrase that stderr must contain).
fn terminal_paste_variants(text: &str) -> Vec<(String, &'static str)> {
    let [first, second] = to_kubectl_lists(text);
    let array = Value::from(parse_objects(text));
    vec![
        (format!("{SHELL_PROMPT}{text}[root@master ~]# "), "shell prompt"),
        (format!("$ helm template mq . \\\n  -f a.yaml\n{text}").replace('\n', "\r\n"), "shell prompt"),
        (format!("{SHELL_PROMPT}{first}{SHELL_PROMPT}{second}"), "shell prompt"),
        (format!("{SHELL_PROMPT}{:#}[root@master ~]# ", json!({"kind": "List", "items": array})), "shell prompt"),
        (format!("Warning: v1 Endpoints is deprecated in v1.33+\n{text}"), "warning or log output"),
        (format!("{HELM_OUTPUT_HEADER}{text}\nNOTES:\nThank you.\n---\nkind: b\n"), "Helm release output"),
        (format!("{array:#}\n"), "JSON array"),
        (format!("# a comment\n{text}").replace('\n', "\r"), "CR-only"),
    ]
}

#[test]
fn every_command_reads_the_manifests_and_reports_the_ignored_text() {
    let dir = TempDir::new().with_file("clean.yaml", HEALTHY_MANIFESTS);
    for args in [&["addresses", "-f", "-"][..], &["survives", "-f", "-"], &["plan", "clean.yaml", "-"]] {
        let run = |text: &str| rmq(args).current_dir(dir.path()).stdin(text).run();
        let clean = run(HEALTHY_MANIFESTS);
        for (text, cause) in terminal_paste_variants(HEALTHY_MANIFESTS) {
            let output = run(&text);
            assert_eq!((output.code, &output.stdout), (clean.code, &clean.stdout), "{args:?} {text}");
            assert!(output.stderr.contains(cause), "{args:?}: {}", output.stderr);
        }
    }
}

#[test]
fn lint_offsets_refer_to_the_original_pasted_text() {
    for (text, cause) in terminal_paste_variants(&HEALTHY_MANIFESTS.replace("brokerId=0", "brokerIP1=127.0.0.1")) {
        let dir = TempDir::new().with_file("a.yaml", &text);
        let output = rmq(["lint", ".", "--message-format", "json"]).current_dir(dir.path()).run();
        let findings: Vec<Value> = output.stdout.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        // One finding is about the pasted text. The other is the loopback address, RMQ510.
        assert!(findings.len() == 2 && output.stdout.contains(cause), "{}", output.transcript());
        let loopback = findings.iter().find(|finding| finding["code"] == "RMQ510").unwrap();
        let offset = |key: &str| usize::try_from(loopback[key].as_u64().unwrap()).unwrap();
        assert!(text.get(offset("offset")..offset("end")).unwrap().contains("127.0.0.1"), "{loopback}");
    }
}

#[test]
fn incomplete_input_is_an_error_in_every_command() {
    let dir = TempDir::new().with_file("clean.yaml", HEALTHY_MANIFESTS);
    for (text, expected) in [
        (to_kubectl_lists(HEALTHY_MANIFESTS).concat(), "error[RMQ002]: missing `---` between two objects"),
        (HEALTHY_MANIFESTS.replacen("\n---\n", "\n", 2), "error[RMQ002]: missing `---` between two objects"),
        (
            format!("{HEALTHY_MANIFESTS}Error from server (Forbidden): pods is forbidden\n"),
            "error[RMQ049]: this line is a kubectl or Helm error",
        ),
        ("NAME    READY\npod/rocketmq-0   1/1\n".to_owned(), "error[RMQ049]: this is kubectl table"),
        (
            "Name:      mq\n\nData\n====\nbroker.conf:\n----\n".to_owned(),
            "error[RMQ049]: this is kubectl table or `describe` output",
        ),
        (
            Value::from(HEALTHY_MANIFESTS).to_string(),
            "error[RMQ049]: the input is a whole file encoded as one JSON string",
        ),
        (serde_yaml::to_string(&parse_objects(HEALTHY_MANIFESTS)).unwrap(), "error[RMQ049]: this is a YAML list"),
        (
            format!("// exported\n{:#}", parse_objects(HEALTHY_MANIFESTS)[0]),
            "error[RMQ001]: `//` does not start a comment in YAML",
        ),
        ("No resources found in mq namespace.\n".to_owned(), "error[RMQ028]"),
    ] {
        for args in
            [&["lint", "-"][..], &["addresses", "-f", "-"], &["survives", "-f", "-"], &["plan", "clean.yaml", "-"]]
        {
            let output = rmq(args).current_dir(dir.path()).stdin(text.as_str()).run();
            assert!(output.code > 0 && output.transcript().contains(expected), "{args:?}: {}", output.transcript());
        }
    }
}

#[test]
fn leading_terminal_output_is_ignored_in_values_and_exports() {
    let clean = rmq(["render", "-f", "-"]).stdin("mode: standalone\n").run().success();
    for line in ["USER-SUPPLIED VALUES:\n", "$ cat values.yaml\n"] {
        assert_eq!(rmq(["render", "-f", "-"]).stdin(format!("{line}mode: standalone\n")).run().success(), clean);
    }
    let export =
        "{\n\t\"topicConfigTable\":{\n\t\t\"orders\":{\"perm\":6,\"readQueueNums\":8,\"writeQueueNums\":8}\n\t}\n}\n";
    for line in ["Defaulted container \"broker\" out of: broker, init\n", "RocketMQLog:WARN No appenders found\n"] {
        assert!(rmq(["import", "-"]).stdin(format!("{line}{export}")).run().success().contains("name: orders"));
    }
}

#[test]
fn commands_that_rewrite_their_input_reject_a_shell_prompt() {
    let stderr = rmq(["post-render", "--harden"]).stdin(format!("{SHELL_PROMPT}{HEALTHY_MANIFESTS}")).run().failure();
    assert!(stderr.starts_with("error[RMQ049]: this line is a shell prompt"), "{stderr}");
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: coredns}\ndata: {Corefile: \".:53 {\\n}\\n\"}\n";
    let merge = rmq(["coredns", "merge", "-f", "examples/three-nodes.yaml", "-"]).stdin(format!("{SHELL_PROMPT}{map}"));
    assert!(merge.run().failure().contains("error[RMQ049]: this line is a shell prompt"));
}
