//! `rmq lint DIR` checks every file, reports it as unreadable, or says why it skipped it.

use crate::call::{Answer, rmq};
use crate::folder::Folder;

const HEALTHY: &str = include_str!("../data/lint/healthy.yaml");

fn broken() -> String {
    HEALTHY.replace("brokerId=0", "brokerIP1=127.0.0.1")
}

fn lint(folder: &Folder) -> Answer {
    rmq(["lint", "deploy", "--message-format", "concise"]).in_folder(folder.path()).run()
}

fn beside_healthy(name: &str, contents: impl AsRef<[u8]>) -> Answer {
    lint(&Folder::new().with("deploy/healthy.yaml", HEALTHY).with(&format!("deploy/{name}"), contents))
}

#[test]
fn a_faulty_file_beside_a_healthy_one_fails_the_run() {
    let large = broken() + &format!("# {}\n", "x".repeat(1000)).repeat(9000);
    for (name, contents, want) in [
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
        let answer = beside_healthy(name, contents);
        assert!(answer.code == 1 && answer.stdout.contains(want), "{name}: {}", answer.all());
    }
}

#[test]
fn every_skipped_path_is_named_with_its_reason() {
    for (name, contents, want) in [
        ("a.yaml", &b"kind: Service\nspec: [\n"[..], "invalid YAML that does not mention RocketMQ): deploy/a.yaml"),
        ("a.yaml", b"a: \xca\xcd\n", "not UTF-8, and does not mention RocketMQ): deploy/a.yaml"),
        ("a.yaml", b"# nothing\n", "empty): deploy/a.yaml"),
        ("package.json", b"{\"name\": \"a\"}", "not a manifest, values or RocketMQ config file): deploy/package.json"),
        ("broker.conf.j2", b"brokerName=a", ".properties): deploy/broker.conf.j2"),
        (".hidden/a.yaml", b"", "hidden or generated directory): deploy/.hidden"),
    ] {
        let answer = beside_healthy(name, contents);
        let ends = answer.stderr.ends_with(&format!("{want}\nChecked 1 file, skipped 1: no findings.\n"));
        assert!(answer.code == 0 && answer.stdout.is_empty() && ends, "{name}: {}", answer.all());
    }
    let ambiguous = beside_healthy("values.yaml", "broker: {storage: 1, memory: 1, cpu: 1}\n");
    assert!(ambiguous.code == 0 && ambiguous.stdout.contains("warning[RMQ050]"), "{}", ambiguous.all());
}

#[test]
fn config_files_are_found_even_if_most_of_them_is_wrong() {
    for (name, contents, want) in [
        ("rmq-proxy.json", r#"{"grpcPort": 1, "cluster": "a"}"#, "`grpcPort`"),
        ("a.yaml", "metadata: {name: a}\ndata:\n  a.conf: |\n    brokerName=a\n    brokerIP1=127.0.0.1\n", "RMQ510"),
    ] {
        let answer = beside_healthy(name, contents);
        assert!(answer.stdout.contains(want), "{name}: {}", answer.all());
    }
}

#[test]
fn values_belong_to_the_chart_beside_them() {
    let chart = |template: &str| {
        let folder = Folder::new().with("deploy/healthy.yaml", HEALTHY).with("deploy/c/templates/a.yaml", template);
        let folder = folder.with("deploy/c/Chart.yaml", "apiVersion: v2\nname: c\nversion: 1.0.0\n");
        lint(&folder.with("deploy/c/values.yaml", "image: {repository: a, tag: 1}\nbroker: {size: 2}\n"))
    };
    let other = chart("kind: {{ .Values.kind }}\n");
    assert!(
        other.code == 0 && other.stderr.contains("another chart or tool): deploy/c/values.yaml"),
        "{}",
        other.all()
    );
    let ours = chart(include_str!("../../charts/rocketmq/templates/cluster.yaml"));
    assert!(ours.code == 1 && ours.stdout.contains("unknown key `size`"), "{}", ours.all());
}

#[test]
#[cfg(unix)]
fn symbolic_links_are_followed_once() {
    let with_links = |links: &[(&str, &str)]| {
        let folder = Folder::new().with("deploy/healthy.yaml", HEALTHY).with("other/broken.yaml", broken());
        let folder = folder.with("deploy/..2026/broker.conf", "brokerName=a\nbrokerIP1=127.0.0.1\n");
        for (link, target) in links {
            std::os::unix::fs::symlink(target, folder.path().join("deploy").join(link)).unwrap();
        }
        lint(&folder)
    };
    for (links, code, want) in [
        (&[("a.yaml", "../other/broken.yaml")][..], 1, "deploy/a.yaml:"),
        (&[("linked", "../other")], 1, "deploy/linked/broken.yaml:"),
        (&[("..data", "..2026"), ("broker.conf", "..data/broker.conf")], 1, "deploy/broker.conf:2:1: error[RMQ510]"),
        (&[("a.yaml", "healthy.yaml")], 0, "already checked): deploy/a.yaml"),
        (&[("loop", ".")], 0, "inside a linked directory): deploy/loop/loop"),
        (&[("broker.yaml", "nowhere")], 1, "error[RMQ050] the symbolic link `deploy/broker.yaml` is not checked"),
        (&[("app.yaml", "nowhere")], 0, "warning[RMQ050]"),
    ] {
        let answer = with_links(links);
        assert!(answer.code == code && answer.all().contains(want), "{links:?}: {}", answer.all());
    }
}

#[test]
fn alternatives_of_one_cluster_are_checked_separately() {
    let folder = Folder::new().with("deploy/dev/a.yaml", HEALTHY).with("deploy/prod/a.yaml", broken());
    let named = ["lint", "deploy/dev/a.yaml", "deploy/prod/a.yaml", "--message-format", "concise"];
    for answer in [lint(&folder), rmq(named).in_folder(folder.path()).run()] {
        assert!(answer.stdout.lines().count() == 1 && answer.stdout.starts_with("deploy/prod/"), "{}", answer.all());
    }
}

#[test]
fn manifests_have_one_size_limit() {
    let folder = Folder::new().with("a.yaml", HEALTHY.to_owned() + &format!("# {}\n", "x".repeat(1000)).repeat(9000));
    std::fs::File::create(folder.path().join("rocketmq.yaml")).unwrap().set_len((64 << 20) + 1).unwrap();
    for words in [&["addresses", "-f"][..], &["survives", "-f"], &["lint"]] {
        let run = |file| rmq(words.iter().chain(&[file])).in_folder(folder.path()).run();
        assert!(!run("a.yaml").all().contains("RMQ005"), "{words:?}");
        assert!(run("rocketmq.yaml").failure().contains("is larger than 64 MiB"), "{words:?}");
    }
    let answer = rmq(["lint", "."]).in_folder(folder.path()).run();
    assert!(answer.code == 1 && answer.stdout.contains("error[RMQ005]"), "{}", answer.all());
}
