//! Input left by a failed command, such as an error message or an empty file: neither manifests nor values.

use support::TempDir;

use crate::rmq;

#[test]
fn an_error_message_given_as_input_is_quoted_in_the_diagnostic() {
    for (text, excerpt) in [
        ("Error: chart not found\n", "1 | Error: chart not found\n"),
        ("\n# a\n---\nError: INSTALLATION FAILED: x: y\n", "4 | Error: INSTALLATION FAILED: x: y\n"),
        ("Error: no matches for kind \"Pod\" in version \"v2\"\n", "no matches for kind"),
        ("bash: helm: command not found\n", "1 | bash: helm: command not found\n"),
        ("{\"error\": \"not found\"}", "1 | {\"error\": \"not found\"}\n"),
        // Input that is not an error message is not quoted, because it may be a secret.
        ("broker: {groups: 2}\npatches:\n- target:\n    kind: Pod\n", "--> <stdin>:1:1\n = note"),
        ("m4rk3r-s3cr3t", "--> <stdin>:1:1\n = note"),
        ("\n- a\n- b\n", "--> <stdin>:2:1\n = note"),
        ("--- a\n", "--> <stdin>:1:1\n = note"),
        ("---\n{}\n", "--> <stdin>:2:1\n = note"),
    ] {
        for args in [&["post-render"][..], &["post-render", "--harden"]] {
            let stderr = rmq(args).stdin(text).run().failure();
            assert!(stderr.contains("error[RMQ028]: the input contains no Kubernetes objects"), "{text}: {stderr}");
            assert!(stderr.contains(excerpt) && stderr.contains("--> <stdin>:"), "{text}: {stderr}");
        }
        assert_eq!(rmq(["post-render", "--allow-empty"]).stdin(text).run().success(), text);
    }
    let gbk = b"Error: \xb2\xbb\xca\xc7\n";
    assert!(rmq(["post-render"]).stdin(gbk).run().failure().contains("1 | Error: \u{fffd}"));
}

#[test]
fn input_that_may_be_an_object_passes_through() {
    for text in [
        "kind: Pod",
        "{kind: Pod}",
        "\u{feff}kind: Pod\n",
        "  apiVersion: v1\n",
        "a: b\n---\n\"kind\": Pod\n",
        "? kind\n: Pod\n",
        "\"ki\\u006ed\": Pod\n",
        "[{\"kind\": \"Pod\"\n",
        "a: [\n  kind: Pod\n",
        "{\"a\": 1}{\"kind\": \"Pod\"}",
        "items: []\n",
    ] {
        assert_eq!(rmq(["post-render"]).stdin(text).run().success(), text);
    }
}

/// Runs `rmq` with `args` followed by `file`, which names one of several files that contain no object.
///
/// `marked.yaml` has only a UTF-16 byte order mark. `off.yaml` is the output of a chart with every template disabled.
/// `values.yaml` explicitly asks for the default cluster.
fn run_with_empty_file(args: &[&str], file: &str) -> support::CommandOutput {
    let dir = TempDir::new()
        .with_file("empty.yaml", "")
        .with_file("marked.yaml", b"\xff\xfe")
        .with_file("off.yaml", "---\n# Source: mq/templates/broker.yaml\n---\n# Source: mq/templates/console.yaml\n")
        .with_file("comments.yaml", "# broker: {groups: 2}\n---\n")
        .with_file("null.yaml", "null\n")
        .with_file("values.yaml", "{}");
    rmq(args.iter().chain(&[file])).current_dir(dir.path()).run()
}

#[test]
fn lint_and_survives_reject_an_empty_file_but_accept_commented_out_values() {
    for args in [&["survives", "-f"][..], &["lint"], &["lint", "values.yaml"], &["lint", "-f"]] {
        let run = |file: &str| run_with_empty_file(args, file);
        for (file, location) in [("empty.yaml", "1:1"), ("marked.yaml", "1:1"), ("off.yaml", "2:1")] {
            let stderr = run(file).failure();
            assert!(stderr.contains("error[RMQ028]: this file contains no objects"), "{args:?} {file}: {stderr}");
            assert!(stderr.contains(&format!("--> {file}:{location}\n")), "{args:?} {file}: {stderr}");
        }
        assert_eq!(run("comments.yaml").success(), run("values.yaml").success());
    }
}

#[test]
fn reports_warn_that_empty_values_describe_the_default_cluster() {
    let client = ["client", "--lang", "go", "--from", "same-namespace", "-f"];
    for args in [&["addresses", "-f"][..], &client, &["survives", "-f"], &["plan", "values.yaml"]] {
        let is_warned = |file: &str| {
            run_with_empty_file(args, file).stderr.contains("is empty, so the output describes the default")
        };
        assert!(is_warned("comments.yaml") && is_warned("null.yaml"), "{args:?}");
        assert!(!is_warned("values.yaml"), "{args:?}");
        // Only `addresses` and `client` warn about a zero-byte file. The other commands reject it.
        assert_eq!(is_warned("empty.yaml"), ["addresses", "client"].contains(&args[0]), "{args:?}");
    }
}

#[test]
fn render_treats_an_empty_file_as_the_default_values() {
    let render = |file: &str| run_with_empty_file(&["render", "-f"], file).success();
    for file in ["empty.yaml", "off.yaml", "comments.yaml"] {
        assert_eq!(render(file), render("values.yaml"));
    }
}

#[test]
fn a_cluster_document_that_parses_as_a_string_is_an_error() {
    // Without an ASCII space after the colons, YAML reads the whole document as one string.
    for space in ["", "\u{a0}"] {
        let cluster = format!("apiVersion:{space}rmq.dev/v1alpha1\nkind:{space}RocketMQCluster\n");
        let stderr = rmq(["post-render"]).stdin(format!("kind: Pod\n---\n{cluster}")).run().failure();
        assert!(stderr.contains("the document is a string") && stderr.contains("after each colon"), "{stderr}");
    }
}
