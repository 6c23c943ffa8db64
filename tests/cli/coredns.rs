use support::Invocation;

use crate::rmq;

const VALUES_ARGS: [&str; 4] = ["-f", "examples/three-nodes.yaml", "-n", "mq"];

fn coredns_command(args: &[&str]) -> Invocation {
    rmq(["coredns"].iter().chain(args).chain(&VALUES_ARGS))
}

/// Returns the text without its comment lines.
fn strip_comments(text: &str) -> String {
    text.lines().filter(|line| !line.starts_with('#')).flat_map(|line| [line, "\n"]).collect()
}

#[test]
fn hosts_prints_one_block_with_fallthrough() {
    let expected = "\
hosts {
    192.168.1.176 rocketmq-namesrv-0
    192.168.1.177 rocketmq-namesrv-1
    192.168.1.178 rocketmq-namesrv-2
    192.168.1.176 rocketmq-broker-0
    192.168.1.177 rocketmq-broker-1
    192.168.1.178 rocketmq-broker-2
    ttl 60
    fallthrough
}
";
    assert_eq!(strip_comments(&coredns_command(&["hosts"]).run().success()), expected);
}

#[test]
fn zone_block_covers_the_domain_or_each_bare_name() {
    let domain =
        coredns_command(&["zone", "--port", "8053", "--set", "external.domain=mq.example.com"]).run().success();
    assert!(
        strip_comments(&domain).starts_with("mq.example.com:8053 {\n    errors\n    cache 30\n    hosts {\n"),
        "{domain}"
    );
    assert!(domain.contains("        192.168.1.177 rocketmq-broker-1.mq.example.com\n"), "{domain}");
    assert!(domain.ends_with("        fallthrough\n    }\n    forward . /etc/resolv.conf\n}\n"), "{domain}");
    let names = strip_comments(&coredns_command(&["zone"]).run().success());
    assert!(names.starts_with("rocketmq-namesrv-0:53,\nrocketmq-namesrv-1:53,\n"), "{names}");
    assert!(names.contains("\nrocketmq-broker-2:53 {\n"), "{names}");
}

#[test]
fn rewrite_maps_names_to_services() {
    let text =
        strip_comments(&coredns_command(&["rewrite", "--set", "nodes[0].address=node1.example.com"]).run().success());
    let line = "rewrite name exact rocketmq-broker-2 rocketmq-broker-2.mq.svc.cluster.local answer auto\n";
    // There is one rule for each of the three name servers and three brokers.
    assert!(text.ends_with(line) && text.lines().count() == 6, "{text}");
}

#[test]
fn values_that_advertise_no_names_are_rejected() {
    for strategy in ["hosts", "zone", "rewrite"] {
        // With the default values, brokers advertise in-cluster names: RMQ029 (`nothing-to-resolve`).
        let stderr = rmq(["coredns", strategy]).run().failure();
        assert!(stderr.contains("RMQ029"), "{stderr}");
    }
}

#[test]
fn coredns_without_a_subcommand_lists_the_subcommands() {
    let output = rmq(["coredns"]).run();
    assert!(output.code == 2 && output.stdout.is_empty() && output.stderr.contains("  rewrite  "), "{}", output.stderr);
}

#[test]
fn coredns_subcommands_have_suggestions_help_and_completion() {
    assert!(rmq(["coredns", "host"]).run().failure().contains("similar subcommand exists: 'hosts'"));
    assert!(rmq(["coredns", "zone", "--help"]).run().success().contains("rmq coredns zone -f values.yaml -n mq"));
    assert!(rmq(["__complete", "coredns", "zo"]).run().success().starts_with("zone\t"));
}
