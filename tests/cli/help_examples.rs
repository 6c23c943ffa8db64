//! Runs every `rmq` command in the examples of `--help`.

#![cfg(unix)]

use support::TempDir;

use crate::live::{cluster, scripted_path};
use crate::rmq;

/// One cluster for all examples: with names in DNS, external clients, proxies, zones and a mirror.
const VALUES: &str = "\
nodes: [{name: node1, address: 192.0.2.1}, {name: node2, address: 192.0.2.2}, {name: node3, address: 192.0.2.3}]
external: {type: nodePort, advertise: name, domain: mq.example.com}
proxy: {enabled: true}
zones: 3
image: {registry: 'registry.example:5000'}
";
const COREFILE: &str = ".:53 {\n    kubernetes cluster.local\n    forward . /etc/resolv.conf\n}\n";

/// Returns the commands in the examples of a help page, and in those of its subcommands.
fn examples(subcommand: &[&str]) -> Vec<String> {
    let page = rmq([subcommand, &["--help"]].concat()).run().success();
    let mut commands = Vec::new();
    for line in page.lines().filter(|line| line.starts_with("  ")) {
        // Two spaces separate an example from its description.
        let pipeline = line.trim_start().split("  ").next().unwrap_or_default().split(" > ").next().unwrap_or_default();
        commands.extend(pipeline.split(" | ").filter_map(|command| command.strip_prefix("rmq ")).map(str::to_owned));
    }
    let listed = page.split_once("Commands:\n").map_or("", |(_, rest)| rest).lines();
    for name in listed.map_while(|line| line.split_whitespace().next()).filter(|name| *name != "help") {
        commands.extend(examples(&[subcommand, &[name]].concat()));
    }
    commands
}

/// Returns a directory with every file that an example reads.
fn inputs(manifests: &str) -> TempDir {
    let read = |path: &str| std::fs::read(format!("{}/tests/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut dir = cluster(&[("rocketmq", "toolbox", "Running")]);
    for name in ["values.yaml", "old.yaml", "new.yaml", "base.yaml", "site.yaml", "chart/values.yaml"] {
        dir = dir.with_file(name, VALUES);
    }
    dir.with_file("manifests.yaml", manifests)
        .with_file("objects.yaml", manifests.replace("\nmetadata:\n", "\nmetadata:\n  uid: a\n"))
        .with_file("post-render.yaml", "images: {registry: 'mirror.example:5000'}")
        .with_file("Corefile", COREFILE)
        .with_file("hosts", "127.0.0.1 localhost\n")
        .with_file("broker.conf", "brokerName=a\n")
        .with_file("metadata.json", read("import/metadata.json"))
        .with_file("plain_acl.yml", read("import/plain_acl.yml"))
}

#[test]
fn every_example_in_the_help_runs() {
    let manifests = rmq(["render", "-n", "mq", "-f", "-"]).stdin(VALUES).run().success();
    let commands = examples(&[]);
    assert!(commands.len() > 60, "{commands:?}");
    let mut failures = Vec::new();
    for command in &commands {
        let dir = inputs(&manifests);
        let command = command.replace("/etc/hosts", "hosts");
        // Only an argument with a space is quoted.
        let (plain, quoted) = command.split_once(" \"").unwrap_or((&command, ""));
        let arguments: Vec<&str> = plain.split(' ').chain(quoted.strip_suffix('"')).collect();
        let stdin = match arguments[0] {
            "render" | "plan" => VALUES.to_owned(),
            "coredns" => COREFILE.to_owned(),
            "status" => dir.read("snapshot.json"),
            "post-render" if arguments.len() > 1 => String::new(),
            "lint" | "post-render" | "survives" if arguments.len() == 1 || arguments.contains(&"-") => {
                manifests.clone()
            }
            _ => String::new(),
        };
        match arguments[..] {
            ["init", ..] => std::fs::remove_file(dir.path().join("values.yaml")).unwrap(),
            [.., "--output-dir", "chart"] => std::fs::remove_dir_all(dir.path().join("chart")).unwrap(),
            _ => {}
        }
        let output = rmq(&arguments).current_dir(dir.path()).env("PATH", &scripted_path()).stdin(stdin).run();
        // A check exits with 1 if it finds a problem.
        if output.code > i32::from(["lint", "status", "survives"].contains(&arguments[0])) {
            failures.push(format!("rmq {command}\n{}", output.stderr));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
