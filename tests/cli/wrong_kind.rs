//! Crosses every command that reads a file with every kind of file, in every form in which people save it.

use support::TempDir;

use crate::rmq;

const NAMED_NODES: &str =
    "nodes: [{name: a, address: 192.0.2.1}]\nmode: standalone\nexternal: {type: nodePort, advertise: name}\n";

/// Each command line, with the kinds that it reads or has its own message for.
const COMMANDS: [(&str, &[&str]); 12] = [
    ("render -f FILE", &["values", "manifests"]),
    ("images -f FILE", &["values", "manifests"]),
    ("lint FILE", &["values", "manifests", "config", "acl"]),
    ("survives -f FILE", &["values", "manifests"]),
    ("addresses -f FILE", &["values", "manifests"]),
    ("client --lang java --from outside -f FILE", &["values", "manifests"]),
    ("hosts -f FILE", &["values", "manifests"]),
    ("plan nodes.yaml FILE", &["values", "manifests"]),
    ("status FILE", &["snapshot", "script"]),
    ("import FILE", &["export", "acl"]),
    ("coredns merge -f nodes.yaml FILE", &["corefile", "manifests"]),
    ("post-render FILE", &["manifests", "values", "error"]),
];

/// Each kind, with an example and the text that a command which does not read it must print.
fn kinds() -> Vec<(&'static str, String, &'static str)> {
    let text = String::from;
    vec![
        ("values", text(NAMED_NODES), "rmq render -f input"),
        (
            "manifests",
            text("apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {ports: [{port: 80}]}\n"),
            "rmq lint input",
        ),
        ("snapshot", std::fs::read_to_string("tests/data/status/healthy-4.9.7.json").unwrap(), "rmq status input"),
        (
            "corefile",
            text(".:53 {\n    kubernetes cluster.local\n    forward . /etc/resolv.conf\n}\n"),
            "rmq coredns merge",
        ),
        ("config", text("brokerClusterName=a\nbrokerName=b\nnamesrvAddr=c:9876\n"), "rmq lint input"),
        (
            "export",
            text(
                "{\n\"topicConfigTable\": {\"a\": {\"topicName\": \"a\", \"readQueueNums\": 4, \"writeQueueNums\": 4, \"perm\": 6}}\n}\n",
            ),
            "rmq import input",
        ),
        ("acl", text("accounts:\n- accessKey: orders-app\n  secretKey: hunter2222\n"), "rmq import input"),
        ("script", rmq(["status", "--collector"]).run().success(), "rmq status --collector | kubectl exec"),
        (
            "error",
            text("Error from server (NotFound): deployments.apps \"a\" not found\n"),
            "Error from server (NotFound)",
        ),
        (
            "error",
            text("kubectl : Error from server (NotFound): deployments.apps \"a\" not found\nAt line:1 char:1\n"),
            "Error from server (NotFound)",
        ),
    ]
}

/// The clean file comes first.
fn forms(text: &str) -> [Vec<u8>; 4] {
    let crlf = text.replace('\n', "\r\n");
    [
        text.into(),
        format!("\u{feff}{}", crlf.trim_end()).into(),
        format!("\u{feff}{crlf}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        format!("[root@master ~]# cat input\n{text}").into(),
    ]
}

#[test]
fn a_command_reads_a_file_in_any_form_or_names_the_command_that_does() {
    let mut failures = Vec::new();
    for (kind, text, expected) in kinds() {
        let directories =
            forms(&text).map(|bytes| TempDir::new().with_file("input", bytes).with_file("nodes.yaml", NAMED_NODES));
        for (command, own_kinds) in COMMANDS {
            let mut clean_code = None;
            for (form, directory) in directories.iter().enumerate() {
                let invocation = rmq(command.replace("FILE", "input").split(' ')).current_dir(directory.path());
                let is_own = own_kinds.contains(&kind);
                // These commands print their input again: in its encoding, or not at all if it has a prompt.
                if is_own && form > 1 && (command.starts_with("post-render") || command.starts_with("coredns")) {
                    continue;
                }
                let output = invocation.run();
                let printed = output.transcript();
                let is_right = if is_own {
                    *clean_code.get_or_insert(output.code) == output.code
                } else {
                    // RMQ049 points at the line of an error message.
                    output.code != 0 && (printed.contains(expected) || (kind == "error" && printed.contains("RMQ049")))
                };
                if !is_right || printed.contains('\u{fffd}') || printed.contains("hunter2222") {
                    failures.push(format!("{command}, {kind}, form {form}: {printed}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_missing_snapshot_field_is_named() {
    let stderr = rmq(["status", "-"]).stdin("{\"rmqSnapshot\":1}").run().failure();
    assert!(stderr.contains("missing field `time`"), "{stderr}");
}
