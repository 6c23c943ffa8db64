//! Tests `rmq coredns custom`. `tests/data/coredns/custom.txt` has the expected output for each distribution. To update
//! that file, run `RMQ_BLESS=1 cargo test --test cli`.

use std::path::Path;

use rmq::clients::coredns::corefile::Corefile;
use rmq::diagnostic::source::Sources;
use rmq::k8s::documents;
use support::{CommandOutput, Invocation, TempDir};

use crate::rmq;

const VALUES: &str = "\
external: {type: nodePort, advertise: name, domain: mq.example.com}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]
broker: {persistence: {type: local}}
";

const DISTRIBUTIONS: [&str; 10] =
    ["kubeadm", "k3s", "rke2", "kubespray", "kubekey", "sealos", "ack", "tke", "aks", "eks"];

/// Runs `rmq coredns custom` for a Kubernetes distribution, with the values in `VALUES`.
fn run_custom(distribution: &str, args: &[&str]) -> CommandOutput {
    run_custom_with_values(VALUES, distribution, args)
}

fn run_custom_with_values(values: &str, distribution: &str, args: &[&str]) -> CommandOutput {
    let dir = TempDir::new().with_file("values.yaml", values);
    custom_command(distribution, args).current_dir(dir.path()).run()
}

fn custom_command(distribution: &str, args: &[&str]) -> Invocation {
    let base = ["coredns", "custom", "demo", "-n", "mq", "-f", "values.yaml", "--distribution", distribution];
    rmq([&base, args].concat())
}

/// Returns the comment lines of stderr, followed by stdout. For JSON output, `rmq` prints its comments to stderr.
fn output_with_comments(output: &CommandOutput) -> String {
    assert_eq!(output.code, 0, "{}", output.stderr);
    let comments = output.stderr.lines().filter(|line| line.starts_with('#')).flat_map(|line| [line, "\n"]);
    comments.chain([output.stdout.as_str()]).collect()
}

#[test]
fn output_for_each_distribution_matches_the_case_file() {
    let path = Path::new("tests/data/coredns/custom.txt");
    let mut cases = casebook::read(path).expect("the cases");
    for case in &mut cases {
        // A case is named after its distribution and any extra arguments, such as `k3s --nodelocaldns`.
        let (distribution, args) = case.name.split_once(' ').unwrap_or((&case.name, ""));
        case.text = output_with_comments(&run_custom(distribution, &args.split_terminator(' ').collect::<Vec<_>>()));
    }
    casebook::assert_matches(path, &cases);
    for name in DISTRIBUTIONS.into_iter().flat_map(|name| [name.to_owned(), format!("{name} --nodelocaldns")]) {
        assert!(cases.iter().any(|case| case.name == name), "{name}");
    }
}

/// Returns every Corefile or Corefile fragment in the output.
fn extract_corefiles(text: &str) -> Vec<String> {
    let mut sources = Sources::new();
    let source = sources.add("custom", text);
    let mut corefiles = Vec::new();
    for document in documents::split(source, text).expect("a stream") {
        let tree = document.read().expect("a document");
        corefiles.extend(tree.get("corefile").and_then(|text| text.as_str()).map(str::to_owned));
        let Some(data) = tree.get("data").and_then(|data| data.as_mapping()) else { continue };
        for entry in data {
            let text = entry.value.as_str().expect("text").to_owned();
            // An `.override` entry holds only plugins, so wrap it in a server block.
            corefiles.push(if entry.key.ends_with(".override") { format!(".:53 {{\n{text}}}\n") } else { text });
        }
    }
    corefiles
}

#[test]
fn the_output_is_valid_yaml_and_contains_valid_corefiles() {
    for distribution in support::sweep::sample(DISTRIBUTIONS) {
        for strategy in ["hosts", "zone", "rewrite"] {
            for args in [&["--strategy", strategy][..], &["--strategy", strategy, "--nodelocaldns"]] {
                let output = run_custom(distribution, args);
                // Some distributions do not support every strategy (RMQ040), so there is no output to check.
                if output.code == 2 {
                    assert!(output.stdout.is_empty() && output.stderr.contains("RMQ040"), "{}", output.stderr);
                    continue;
                }
                let printed = extract_corefiles(&output.stdout);
                assert!(output.stdout.contains("demo-broker-2.mq.example.com"), "{}", output.stdout);
                for corefile in printed {
                    let parsed = Corefile::parse(&corefile).expect("a Corefile");
                    let plugins: Vec<&str> = parsed
                        .blocks
                        .iter()
                        .flat_map(|block| &block.directives)
                        .map(|directive| directive.name.as_str())
                        .collect();
                    let plugin = if strategy == "rewrite" { "rewrite" } else { "hosts" };
                    assert!(plugins.contains(&plugin), "{distribution}: {plugins:?}");
                }
            }
        }
    }
}

#[test]
fn an_unsupported_strategy_is_rejected_with_the_alternatives() {
    for (distribution, strategy, help) in [
        ("k3s", "hosts", "use `--strategy zone` or `--strategy rewrite`"),
        ("kubespray", "zone", "use `--strategy hosts` or `--strategy rewrite`"),
        ("kubekey", "zone", "use `--strategy hosts` or `--strategy rewrite`"),
        ("ack", "hosts", "use `--strategy zone`"),
        ("ack", "rewrite", "use `--strategy zone`"),
    ] {
        for output in [
            run_custom(distribution, &["--strategy", strategy]),
            run_custom(distribution, &["--set", &format!("dns.strategy={strategy}")]),
        ] {
            assert!(output.code == 2 && output.stdout.is_empty(), "{}", output.stdout);
            assert!(output.stderr.contains("error[RMQ040]") && output.stderr.contains(help), "{}", output.stderr);
        }
        let with_flag = run_custom(distribution, &["--set", &format!("dns.strategy={strategy}"), "--strategy", "zone"]);
        let rejects_zone = matches!(distribution, "kubespray" | "kubekey");
        assert_eq!(with_flag.code == 2, rejects_zone, "the flag overrides the values");
    }
}

#[test]
fn the_strategy_flag_overrides_the_values() {
    let values = format!("{VALUES}dns: {{strategy: rewrite}}\n");
    assert!(
        run_custom_with_values(&values, "k3s", &[])
            .stdout
            .contains("rmq-mq.demo.override: |\n    rewrite name exact demo-namesrv-0")
    );
    assert!(run_custom_with_values(&values, "k3s", &["--strategy", "zone"]).stdout.contains("rmq-mq.demo.server"));
    let dir = TempDir::new()
        .with_file("values.yaml", &values)
        .with_file("Corefile", ".:53 {\n    kubernetes cluster.local\n}\n");
    let merge = |args: &[&str]| {
        let base = ["coredns", "merge", "demo", "-n", "mq", "-f", "values.yaml", "Corefile"];
        rmq([&base, args].concat()).current_dir(dir.path()).run().success()
    };
    assert!(merge(&[]).contains("    rewrite name exact demo-broker-0.mq.example.com"));
    assert!(merge(&["--strategy", "hosts"]).contains("10.0.0.1 demo-broker-0.mq.example.com"));
}

/// Returns the codes of the DNS findings, RMQ040 to RMQ044, that appear in `stderr`.
fn dns_finding_codes(stderr: &str) -> Vec<&str> {
    let codes = ["RMQ040", "RMQ041", "RMQ042", "RMQ043", "RMQ044"];
    codes.into_iter().filter(|code| stderr.contains(code)).collect()
}

/// The codes are RMQ041 (`NodeLocal DNSCache` bypasses the names), RMQ042 (the domain shadows Services), RMQ043 (a
/// public or `.local` domain) and RMQ044 (names without a domain).
#[test]
fn dns_caveats_are_reported_only_where_they_apply() {
    for (distribution, args, expected) in [
        ("k3s", &[][..], &["RMQ041"][..]),
        ("k3s", &["--nodelocaldns"], &[]),
        ("kubespray", &[], &[]),
        ("kubespray", &["--strategy", "rewrite"], &["RMQ041"]),
        ("ack", &[], &[]),
        ("aks", &["--set", "external.domain="], &["RMQ044"]),
        ("aks", &["--set", "external.domain=mq.local"], &["RMQ043"]),
        ("aks", &["--set", "external.domain=notlocal"], &[]),
        ("aks", &["--set", "external.domain=com.cn"], &["RMQ043"]),
        ("k3s", &["--set", "external.domain=cluster.local"], &["RMQ042"]),
        ("k3s", &["--set", "external.domain=mq.svc.cluster.local"], &["RMQ042"]),
        ("k3s", &["--set", "external.domain=mycluster.local"], &["RMQ041", "RMQ043"]),
        ("aks", &["--set", "external.domain=example.com,dns.clusterDomain=k8s.example.com"], &["RMQ042"]),
        (
            "aks",
            &["--strategy", "hosts", "--set", "external.domain=example.com,dns.clusterDomain=k8s.example.com"],
            &[],
        ),
    ] {
        let output = run_custom(distribution, args);
        assert_eq!(dns_finding_codes(&output.stderr), expected, "{distribution} {args:?}\n{}", output.stderr);
        // Of these findings, only RMQ042 (`services-shadowed`) is an error.
        let is_rejected = expected.contains(&"RMQ042");
        assert_eq!(output.code == 2, is_rejected, "{args:?}");
        assert_eq!(output.stdout.is_empty(), is_rejected, "{args:?}");
    }
}

/// A Corefile of `NodeLocal DNSCache`, the per-node DNS cache. The `__PILLAR__` placeholder is part of its template.
const NODE_LOCAL_COREFILE: &str = "\
cluster.local:53 {
    bind 169.254.20.10 10.96.0.10
    forward . 10.96.3.3 {
        force_tcp
    }
}
.:53 {
    bind 169.254.20.10 10.96.0.10
    forward . __PILLAR__UPSTREAM__SERVERS__
}
";

#[test]
fn the_node_local_dns_block_copies_the_settings_of_the_cluster_domain() {
    let dir = TempDir::new().with_file("values.yaml", VALUES).with_file("Corefile", NODE_LOCAL_COREFILE);
    let merge = |args: &[&str]| {
        let base = ["coredns", "merge", "demo", "-n", "mq", "-f", "values.yaml"];
        rmq([&base, args].concat()).current_dir(dir.path())
    };
    let merged = merge(&["--nodelocaldns", "Corefile"]).run();
    assert!(dns_finding_codes(&merged.stderr).is_empty(), "{}", merged.stderr);
    let block = "\
# BEGIN rmq mq/demo
mq.example.com:53 {
    errors
    cache 30
    reload
    bind 169.254.20.10 10.96.0.10
    forward . 10.96.3.3 {
        force_tcp
    }
}
# END rmq mq/demo
";
    assert_eq!(merged.stdout, format!("{NODE_LOCAL_COREFILE}{block}"));
    assert_eq!(merge(&["--nodelocaldns", "-"]).stdin(merged.stdout.as_str()).run().success(), merged.stdout);
    assert_eq!(merge(&["--remove", "-"]).stdin(merged.stdout.as_str()).run().success(), NODE_LOCAL_COREFILE);
    let other = merge(&["--nodelocaldns", "-"]).stdin(".:53 {\n    forward . /etc/resolv.conf\n}\n").run().failure();
    assert!(other.contains("RMQ038") && other.contains("not a NodeLocal DNSCache Corefile"), "{other}");
}
