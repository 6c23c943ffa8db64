//! The summary line of `post-render --harden`.

use crate::rmq;

/// Name servers that are pinned to one node, and a broker without a volume. Hardening must not restart that broker.
const MANIFESTS: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: namesrv}
spec:
  replicas: 3
  selector: {matchLabels: {app: namesrv}}
  template:
    metadata: {labels: {app: namesrv}}
    spec:
      nodeName: node1
      containers: [{name: namesrv, image: 'apache/rocketmq:5.3.1', command: [sh, mqnamesrv]}]
---
apiVersion: v1
kind: Pod
metadata: {name: broker}
spec:
  containers: [{name: broker, image: 'apache/rocketmq:5.3.1', command: [sh, mqbroker]}]
";

fn post_render_stderr(args: &[&str], stream: &str) -> String {
    rmq(["post-render"].iter().chain(args)).stdin(stream).run().stderr
}

#[test]
fn summary_line_counts_changed_and_skipped_workloads() {
    let expected =
        "--harden: RocketMQ workloads changed: 1 (1 with skipped passes), skipped: 1; add `--report -` for details\n";
    assert!(
        post_render_stderr(&["--harden"], MANIFESTS).ends_with(expected),
        "{}",
        post_render_stderr(&["--harden"], MANIFESTS)
    );
    let other = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n";
    assert!(post_render_stderr(&["--harden"], other).contains("changed: 0 (0 with skipped passes), skipped: 0"));
    let chinese = rmq(["post-render", "--harden"]).env("LC_ALL", "zh_CN.UTF-8").stdin(MANIFESTS).run().stderr;
    assert!(chinese.contains("已修改 1 个 RocketMQ 工作负载"), "{chinese}");
}

#[test]
fn the_summary_is_omitted_in_quiet_and_machine_readable_modes() {
    let calls: [&[&str]; 5] = [
        &[],
        &["--harden", "-q"],
        &["--harden", "--message-format", "json"],
        &["--harden", "--message-format", "sarif"],
        &["--harden", "--report", "-", "--report-format", "json"],
    ];
    for args in calls {
        assert!(!post_render_stderr(args, MANIFESTS).contains("workloads changed"), "{args:?}");
    }
}
