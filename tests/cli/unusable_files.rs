//! An error about an unusable file names the file, and the line if there is one.

use support::TempDir;

use crate::rmq;

const TWO_COREFILES: &str = "kind: ConfigMap\nmetadata: {name: a}\ndata:\n  Corefile: |\n    .:53 {\n    }\n---\nkind: ConfigMap\n\
                   metadata: {name: b}\ndata: {Corefile: \".:53 {\\n}\\n\"}\n";

#[test]
fn corefile_errors_name_the_file_and_line() {
    let oversized_comment = "#".repeat(1 << 20) + "\n";
    for (text, expected, location) in [
        ("{$ZONE}\n.:53 {\n    errors\n}\n", "the Corefile has no server block", "1:1"),
        ("# nothing yet\n", "found nothing", "2:1"),
        ("", "found nothing", "1:1"),
        (&oversized_comment, "exceeds the 1 MiB", "1:1"),
        (TWO_COREFILES, "the input contains 2 Corefiles", "10:18"),
        ("kind: ConfigMap\ndata:\n  Corefile: |\n    .:53 {\n   }\n", "error[RMQ001]", "5:4"),
        ("kind: ConfigMap\ndata:\n  Corefile: |\n    .:53 {\n        errors }\n    }\n", "error[RMQ031]", "5:16"),
    ] {
        let dir = TempDir::new().with_file("Corefile", text);
        let values = ["--set-json", "nodes=[{\"name\":\"a\",\"address\":\"10.0.0.1\"}]", "--set", "mode=standalone"];
        let args = ["coredns", "merge", "--set", "external.type=nodePort", "--set", "external.advertise=name"];
        let output = rmq(args.iter().chain(&values).chain(&["Corefile"])).current_dir(dir.path()).run();
        let stderr = output.failure();
        assert!(
            stderr.contains(expected) && stderr.contains(&format!("--> Corefile:{location}\n")),
            "{location}: {stderr}"
        );
    }
}
