//! Config sections, existing volumes, shared name servers, quotas, and Corefiles that intercept names.

use support::{CommandOutput, TempDir};

use crate::rmq;

fn run(args: &[&str], input: &str) -> CommandOutput {
    let dir = TempDir::new().with_file("input.yaml", input);
    rmq(args.iter().chain(&["input.yaml"])).current_dir(dir.path()).run()
}

fn render(values: &str) -> CommandOutput {
    run(&["render", "billing", "-f"], values)
}

fn lint(manifests: &str) -> String {
    let output = run(&["lint"], manifests);
    output.stdout + &output.stderr
}

const SHARED: &str = "namesrv: {replicas: 0, join: ['ns.example:9876']}\n";

#[test]
fn values_reach_the_manifests() {
    for (values, expected) in [
        ("proxy: {enabled: true}", "\"maxDelayTimeMills\": 259200000"),
        ("proxy: {enabled: true}\nbroker: {config: {timerMaxDelaySec: 604800}}", "\"maxDelayTimeMills\": 604800000"),
        (
            "proxy: {enabled: true, config: {enableTopicMessageTypeCheck: false}}",
            "\"enableTopicMessageTypeCheck\": false",
        ),
        ("proxy: {enabled: true, config: {regionId: 'a\"b'}}", r#""regionId": "a\"b""#),
        ("proxy: {enabled: true, address: mq.example}", "\"remotingAccessAddr\": \"mq.example\""),
        ("controller: {placement: namesrv, config: {electMasterMaxRetryCount: 5}}", "electMasterMaxRetryCount=5"),
        ("topics: [{name: a, type: mixed}]", "enableMixedMessageType=true"),
        ("mode: standalone\nbroker: {persistence: {existingClaim: messages}}", "claimName: messages"),
        ("broker: {persistence: {storageClass: '-'}}", "storageClassName: \"\""),
        ("mode: replicated\nversion: 4.9.7\nacl: {enabled: false}", "brokerRole=SYNC_MASTER"),
    ] {
        let output = render(values);
        assert!(output.stdout.contains(expected), "{values}\n{}", output.stderr);
    }
}

#[test]
fn an_error_names_the_other_field() {
    for (values, other) in [
        ("broker: {config: {enableTopicMessageTypeCheck: false}}", "proxy.config"),
        ("namesrv: {config: {flushDiskType: SYNC_FLUSH}}", "broker.config"),
        ("namesrv: {config: {listenPort: 9000}}", "namesrv.port"),
        ("proxy: {enabled: true, config: {authorizationEnabled: false}}", "acl"),
        ("proxy: {enabled: true, config: {maxMessageSize: 99999999}}", "broker.config.maxMessageSize"),
        ("broker: {persistence: {existingClaim: messages}}", "broker.replicas"),
        ("namesrv: {config: {kvConfigPath: /a}, persistence: {enabled: true}}", "namesrv.persistence"),
        ("namesrv: {replicas: 0}", "namesrv.join"),
        (SHARED, "clusterName"),
        ("proxy: {enabled: true, config: {maxUserPropertySize: 16k}}", "maxUserPropertySize"),
    ] {
        let output = render(values);
        assert!(
            output.stdout.is_empty() && output.stderr.contains(&format!("`{other}`")),
            "{values}\n{}",
            output.stderr
        );
    }
}

#[test]
fn shared_name_servers_need_a_release_name_and_no_objects() {
    let values = format!("{SHARED}clusterName: billing\nproxy: {{enabled: true}}\ntopics: [{{name: a}}]");
    assert!(run(&["render", "-f"], &values).stderr.contains("needs a release name"));
    let manifests = render(&values).stdout;
    assert!(manifests.contains("namesrvAddr=ns.example:9876\n") && !manifests.contains("billing-namesrv"));
}

#[test]
fn the_storage_examples_render_without_a_warning() {
    for block in casebook::markdown::blocks(include_str!("../../docs/storage.md"), "yaml") {
        let output = render(block);
        assert!(!output.stdout.is_empty() && !output.stderr.contains("warning["), "{}", output.stderr);
    }
}

#[test]
fn a_quota_needs_limits_or_a_limit_range() {
    let object = |kind, spec| {
        format!("---\napiVersion: v1\nkind: {kind}\nmetadata: {{name: a, namespace: default}}\nspec: {spec}\n")
    };
    let quota = object("ResourceQuota", "{hard: {limits.cpu: 99}}");
    let rejected = render("{}").stdout + &quota;
    assert!(lint(&rejected).contains("RMQ125"));
    assert!(
        !lint(&(rejected + &object("LimitRange", "{limits: [{type: Container, default: {cpu: 1}}]}")))
            .contains("RMQ125")
    );
    let manifests =
        render(casebook::markdown::blocks_after(include_str!("../../docs/sizing.md"), "quota -->")[0]).stdout;
    assert!(!manifests.is_empty() && !lint(&(manifests + &quota)).contains("RMQ125"));
}

#[test]
fn an_ingress_without_acl_is_reported_in_values_and_manifests() {
    for (acl, is_open) in [("acl: {enabled: false}", true), ("", false)] {
        let output = render(&format!("proxy: {{enabled: true, ingress: {{host: mq.example}}}}\n{acl}"));
        assert_eq!([output.stderr, lint(&output.stdout)].map(|findings| findings.contains("RMQ710")), [is_open; 2]);
    }
}

#[test]
fn plan_assesses_a_sidecar_limit_and_name_server_storage() {
    for (values, expected) in [
        ("broker: {coordinator: {resources: {limits: {cpu: 500m}}}}", "Brokers restart"),
        ("namesrv: {persistence: {enabled: true}}", "--cascade=orphan"),
    ] {
        let plan = run(&["plan", concat!(env!("CARGO_MANIFEST_DIR"), "/examples/minimal.yaml")], values).stdout;
        assert!(plan.contains(expected) && !plan.contains("Not assessed"), "{plan}");
    }
}

#[test]
fn merge_reports_a_directive_that_intercepts_a_name() {
    let values = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/three-nodes.yaml");
    for (directive, expected) in [
        ("rewrite name suffix -0 -9", [true, false]),
        ("rewrite name regex ^db-(.*) {1}.example", [false, false]),
        ("acl {\nblock net 10.0.0.0/8\n}", [false, true]),
    ] {
        let corefile = format!(".:53 {{\n{directive}\nkubernetes cluster.local\nforward . /etc/resolv.conf\n}}\n");
        let findings = run(&["coredns", "merge", "-n", "mq", "-f", values], &corefile).stderr;
        assert_eq!(["directive keeps", "cannot tell"].map(|text| findings.contains(text)), expected, "{findings}");
    }
}
