//! `rmq lint DIR` accounts for every file: each is checked, reported as unreadable, or skipped with a reason.

use support::{CommandOutput, TempDir};

use crate::rmq;

const HEALTHY_MANIFESTS: &str = include_str!("../data/lint/healthy.yaml");

/// Returns manifests with a fault: a broker advertises `127.0.0.1`.
fn loopback_manifests() -> String {
    HEALTHY_MANIFESTS.replace("brokerId=0", "brokerIP1=127.0.0.1")
}

fn lint(dir: &TempDir) -> CommandOutput {
    rmq(["lint", "deploy", "--message-format", "concise"]).current_dir(dir.path()).run()
}

/// Lints a directory that contains the healthy manifests and this file.
fn lint_with_extra_file(name: &str, contents: impl AsRef<[u8]>) -> CommandOutput {
    lint(
        &TempDir::new()
            .with_file("deploy/healthy.yaml", HEALTHY_MANIFESTS)
            .with_file(&format!("deploy/{name}"), contents),
    )
}

#[test]
fn an_invalid_file_next_to_a_healthy_one_fails_the_run() {
    // About 9 MB of comments: above the 8 MiB limit for values, but within the limit for manifests.
    let large = loopback_manifests() + &format!("# {}\n", "x".repeat(1000)).repeat(9000);
    for (name, contents, expected) in [
        ("values.yaml", &b"mode: controller\nbroker:\n\tgroups: 2\n"[..], "values.yaml:3:1: error[RMQ001]"),
        ("prod.json", b"{\n  \"broker\": {\"groups\": 2\n}", "error[RMQ001]"),
        (
            "values.yaml",
            b"version: 5.5.0\nbroker: {storage: 1, memory: 1, cpu: 1}\n",
            "error[RMQ010] unknown key `cpu`",
        ),
        ("values.yaml", b"mode: controller\nstorage: 1\nmemory: 1\ncpu: 1\n", "error[RMQ010]"),
        ("values.yaml", b"# \xd7\xa2\xca\xcd\nbroker: {groups: 2}\n", "error[RMQ006]"),
        ("broker.yaml", b"Error from server (NotFound): statefulsets.apps not found\n", "error[RMQ049]"),
        ("large.yaml", large.as_bytes(), "error[RMQ510]"),
    ] {
        let output = lint_with_extra_file(name, contents);
        assert!(output.code == 1 && output.stdout.contains(expected), "{name}: {}", output.transcript());
    }
}

#[test]
fn every_skipped_path_is_named_with_its_reason() {
    for (name, contents, expected) in [
        ("a.yaml", &b"kind: Service\nspec: [\n"[..], "invalid YAML that does not mention RocketMQ): deploy/a.yaml"),
        ("a.yaml", b"a: \xca\xcd\n", "not UTF-8, and does not mention RocketMQ): deploy/a.yaml"),
        ("a.yaml", b"# nothing\n", "empty): deploy/a.yaml"),
        ("package.json", b"{\"name\": \"a\"}", "not a manifest, values or RocketMQ config file): deploy/package.json"),
        ("broker.conf.j2", b"brokerName=a", ".properties): deploy/broker.conf.j2"),
        (".hidden/a.yaml", b"", "hidden or generated directory): deploy/.hidden"),
    ] {
        let output = lint_with_extra_file(name, contents);
        let has_expected_summary =
            output.stderr.ends_with(&format!("{expected}\nChecked 1 file, skipped 1: no findings.\n"));
        assert!(
            output.code == 0 && output.stdout.is_empty() && has_expected_summary,
            "{name}: {}",
            output.transcript()
        );
    }
    // These values may be for `rmq` or for another chart, so they get RMQ050 (`file-not-checked`).
    let ambiguous = lint_with_extra_file("values.yaml", "broker: {storage: 1, memory: 1, cpu: 1}\n");
    assert!(ambiguous.code == 0 && ambiguous.stdout.contains("warning[RMQ050]"), "{}", ambiguous.transcript());
}

#[test]
fn config_files_are_detected_even_if_mostly_invalid() {
    for (name, contents, expected) in [
        ("rmq-proxy.json", r#"{"grpcPort": 1, "cluster": "a"}"#, "`grpcPort`"),
        ("a.yaml", "metadata: {name: a}\ndata:\n  a.conf: |\n    brokerName=a\n    brokerIP1=127.0.0.1\n", "RMQ510"),
    ] {
        let output = lint_with_extra_file(name, contents);
        assert!(output.stdout.contains(expected), "{name}: {}", output.transcript());
    }
}

#[test]
fn chart_values_are_linted_only_for_the_rmq_chart() {
    let lint_chart_with_template = |template: &str| {
        let dir = TempDir::new()
            .with_file("deploy/healthy.yaml", HEALTHY_MANIFESTS)
            .with_file("deploy/c/templates/a.yaml", template);
        let dir = dir.with_file("deploy/c/Chart.yaml", "apiVersion: v2\nname: c\nversion: 1.0.0\n");
        lint(&dir.with_file("deploy/c/values.yaml", "image: {repository: a, tag: 1}\nbroker: {size: 2}\n"))
    };
    let other_chart = lint_chart_with_template("kind: {{ .Values.kind }}\n");
    assert!(
        other_chart.code == 0 && other_chart.stderr.contains("another chart or tool): deploy/c/values.yaml"),
        "{}",
        other_chart.transcript()
    );
    let rmq_chart = lint_chart_with_template(include_str!("../../charts/rocketmq/templates/cluster.yaml"));
    assert!(rmq_chart.code == 1 && rmq_chart.stdout.contains("unknown key `size`"), "{}", rmq_chart.transcript());
}

#[test]
#[cfg(unix)]
fn symbolic_links_are_followed_once() {
    let with_links = |links: &[(&str, &str)]| {
        let dir = TempDir::new()
            .with_file("deploy/healthy.yaml", HEALTHY_MANIFESTS)
            .with_file("other/broken.yaml", loopback_manifests());
        let dir = dir.with_file("deploy/..2026/broker.conf", "brokerName=a\nbrokerIP1=127.0.0.1\n");
        for (link, target) in links {
            std::os::unix::fs::symlink(target, dir.path().join("deploy").join(link)).unwrap();
        }
        lint(&dir)
    };
    // Each case is (symbolic links as (name, target), exit code, expected output).
    for (links, code, expected) in [
        (&[("a.yaml", "../other/broken.yaml")][..], 1, "deploy/a.yaml:"),
        (&[("linked", "../other")], 1, "deploy/linked/broken.yaml:"),
        // This is the layout of a mounted ConfigMap.
        (&[("..data", "..2026"), ("broker.conf", "..data/broker.conf")], 1, "deploy/broker.conf:2:1: error[RMQ510]"),
        (&[("a.yaml", "healthy.yaml")], 0, "already checked): deploy/a.yaml"),
        (&[("loop", ".")], 0, "inside a linked directory): deploy/loop/loop"),
        // A dangling link is an error if its name suggests RocketMQ, and otherwise a warning.
        (&[("broker.yaml", "nowhere")], 1, "error[RMQ050] symbolic link `deploy/broker.yaml` was not checked"),
        (&[("app.yaml", "nowhere")], 0, "warning[RMQ050]"),
    ] {
        let output = with_links(links);
        assert!(output.code == code && output.transcript().contains(expected), "{links:?}: {}", output.transcript());
    }
}

#[test]
fn dev_and_prod_variants_of_a_cluster_are_linted_separately() {
    let dir = TempDir::new()
        .with_file("deploy/dev/a.yaml", HEALTHY_MANIFESTS)
        .with_file("deploy/prod/a.yaml", loopback_manifests());
    let named = ["lint", "deploy/dev/a.yaml", "deploy/prod/a.yaml", "--message-format", "concise"];
    for output in [lint(&dir), rmq(named).current_dir(dir.path()).run()] {
        assert!(
            output.stdout.lines().count() == 1 && output.stdout.starts_with("deploy/prod/"),
            "{}",
            output.transcript()
        );
    }
}

/// `a.yaml` has about 9 MB, which exceeds only the 8 MiB limit for values. `rocketmq.yaml` exceeds the 64 MiB limit for
/// manifests by one byte.
#[test]
fn all_commands_share_the_manifest_size_limit() {
    let dir = TempDir::new()
        .with_file("a.yaml", HEALTHY_MANIFESTS.to_owned() + &format!("# {}\n", "x".repeat(1000)).repeat(9000));
    std::fs::File::create(dir.path().join("rocketmq.yaml")).unwrap().set_len((64 << 20) + 1).unwrap();
    for args in [&["addresses", "-f"][..], &["survives", "-f"], &["lint"]] {
        let run = |file| rmq(args.iter().chain(&[file])).current_dir(dir.path()).run();
        assert!(!run("a.yaml").transcript().contains("RMQ005"), "{args:?}");
        assert!(run("rocketmq.yaml").failure().contains("is larger than 64 MiB"), "{args:?}");
    }
    let output = rmq(["lint", "."]).current_dir(dir.path()).run();
    assert!(output.code == 1 && output.stdout.contains("error[RMQ005]"), "{}", output.transcript());
}
