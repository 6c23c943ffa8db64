//! The `graceful-stop` pass.

use crate::run::{Case, Expected, check_pass, run_pass};

/// Returns a broker StatefulSet with extra YAML lines in its container and in its Pod spec.
/// The store is on a PVC, unless `container_fields` has its own `volumeMounts`.
fn broker_manifest(image: &str, container_fields: &str, pod_fields: &str) -> String {
    let store = "\n        volumeMounts: [{name: store, mountPath: /home/rocketmq/store}]";
    let mounts = if container_fields.contains("volumeMounts") { "" } else { store };
    format!(
        "apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b
spec:
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:{pod_fields}
      containers:
      - name: broker
        image: {image}
        {container_fields}{mounts}
  volumeClaimTemplates: [{{metadata: {{name: store}}, spec: {{}}}}]
"
    )
}

const IMAGE: &str = "apache/rocketmq:4.9.7";
const HEAP_ENV: &str = "env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]";
/// A Pod spec line with a grace period that the pass leaves unchanged.
const LONG_GRACE_PERIOD: &str = "\n      terminationGracePeriodSeconds: 90";
/// The line that the pass adds to extend the grace period.
const ADDED_GRACE_PERIOD: &str = "terminationGracePeriodSeconds: 120";

/// Returns these container lines, followed by a heap setting.
fn with_heap(lines: &str) -> String {
    format!("{lines}\n        {HEAP_ENV}")
}

fn expect_changed(added: &[&'static str], removed: &[&'static str]) -> Expected {
    Expected::Changed { added: added.to_vec(), removed: removed.to_vec() }
}

/// `expect_changed` takes the added lines, and then the removed lines.
#[test]
fn start_scripts_are_replaced_by_exec_java() {
    let exec_java_item = "- \"exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \\\"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\\\" org.apache.rocketmq.broker.BrokerStartup -c /etc/mq/broker.conf\"";
    let new_lines = &["command:", "- sh", "- \"-c\"", exec_java_item, ADDED_GRACE_PERIOD];
    let rewritten_shell_command = "command: [sh, -c, \"cd ../bin && exec java -server -XX:+UseG1GC ${JAVA_OPT} ${JAVA_OPT_EXT} -cp \\\"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\\\" org.apache.rocketmq.broker.BrokerStartup -c '/etc/mq/broker.conf' >> /x.log 2>&1\"]";
    check_pass(
        "graceful-stop",
        vec![
            Case {
                name: "a script",
                stream: broker_manifest(IMAGE, &with_heap("command: [sh, mqbroker, -c, /etc/mq/broker.conf]"), ""),
                expected: expect_changed(new_lines, &["command: [sh, mqbroker, -c, /etc/mq/broker.conf]"]),
            },
            Case {
                name: "one argument that the script splits",
                stream: broker_manifest(IMAGE, &with_heap("command: [sh, mqbroker, \"-c /etc/mq/broker.conf \"]"), ""),
                expected: expect_changed(new_lines, &["command: [sh, mqbroker, \"-c /etc/mq/broker.conf \"]"]),
            },
            Case {
                name: "a script as arguments",
                stream: broker_manifest(
                    IMAGE,
                    &with_heap("args: [./mqbroker, -c, /etc/mq/broker.conf]"),
                    LONG_GRACE_PERIOD,
                ),
                // The grace period is already long enough, so the last of the new lines is not added.
                expected: expect_changed(&new_lines[..4], &["args: [./mqbroker, -c, /etc/mq/broker.conf]"]),
            },
            Case {
                name: "a script in a line",
                stream: broker_manifest(
                    IMAGE,
                    &with_heap(
                        "command: [sh, -c, \"cd ../bin && sh mqbroker -c '/etc/mq/broker.conf' >> /x.log 2>&1\"]",
                    ),
                    LONG_GRACE_PERIOD,
                ),
                expected: expect_changed(
                    &[rewritten_shell_command],
                    &["command: [sh, -c, \"cd ../bin && sh mqbroker -c '/etc/mq/broker.conf' >> /x.log 2>&1\"]"],
                ),
            },
            Case {
                name: "java in a line",
                stream: broker_manifest(
                    "corp/mq:1",
                    "command: [sh, -c, \"set -e; java -cp x org.apache.rocketmq.broker.BrokerStartup\"]",
                    LONG_GRACE_PERIOD,
                ),
                expected: expect_changed(
                    &["command: [sh, -c, \"set -e; exec java -cp x org.apache.rocketmq.broker.BrokerStartup\"]"],
                    &["command: [sh, -c, \"set -e; java -cp x org.apache.rocketmq.broker.BrokerStartup\"]"],
                ),
            },
            Case {
                name: "java itself gets more time",
                stream: broker_manifest(
                    "corp/mq:1",
                    "command: [java, -cp, x, org.apache.rocketmq.broker.BrokerStartup]",
                    "\n      terminationGracePeriodSeconds: 30",
                ),
                expected: expect_changed(&[ADDED_GRACE_PERIOD], &["terminationGracePeriodSeconds: 30"]),
            },
            Case {
                name: "a hook stops java",
                stream: broker_manifest(
                    IMAGE,
                    "command: [sh, mqbroker]\n        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}",
                    "",
                ),
                expected: expect_changed(&[ADDED_GRACE_PERIOD], &[]),
            },
        ],
    );
}

#[test]
fn a_container_that_stops_gracefully_is_unchanged() {
    for container in [
        "command: [java, -cp, x, org.apache.rocketmq.broker.BrokerStartup]",
        "command: [sh, -c, \"cd x && exec java org.apache.rocketmq.broker.BrokerStartup\"]",
    ] {
        check_pass(
            "graceful-stop",
            vec![Case {
                name: "java",
                stream: broker_manifest(IMAGE, container, LONG_GRACE_PERIOD),
                expected: Expected::Unchanged,
            }],
        );
    }
}

/// Each case is `(name, image, container lines, part of the reason in the report)`.
#[test]
fn a_command_that_cannot_be_rewritten_safely_is_skipped() {
    let script = "command: [sh, mqbroker]";
    let cases = [
        ("no heap", IMAGE, script.to_owned(), "set -Xms and -Xmx in JAVA_OPT_EXT"),
        (
            "heap of a variable that only new images read",
            IMAGE,
            format!("{script}\n        env: [{{name: HEAP_OPTS, value: -Xmx1g}}]"),
            "the image's start script sets the heap size",
        ),
        ("another image", "corp/rocketmq:4.9.7", with_heap(script), "an unofficial image"),
        ("no version", "apache/rocketmq:latest", with_heap(script), "the image tag contains no version"),
        ("an entrypoint", IMAGE, with_heap("args: [broker]"), "the manifest does not show the start command"),
        (
            "a variable assignment before the script",
            IMAGE,
            with_heap("command: [sh, -c, \"TZ=UTC sh mqbroker\"]"),
            "variable assignments precede the command",
        ),
        (
            "a variable assignment before java",
            IMAGE,
            with_heap("command: [sh, -c, \"TZ=UTC java org.apache.rocketmq.broker.BrokerStartup\"]"),
            "variable assignments precede the command",
        ),
        ("a wrapper", IMAGE, with_heap("command: [tini, --, sh, mqbroker]"), "a wrapper program starts the server"),
        (
            "a command after it",
            IMAGE,
            with_heap("command: [sh, -c, \"./mqbroker & tail -f x\"]"),
            "the shell runs more commands after the server exits",
        ),
        (
            "a background command",
            IMAGE,
            with_heap("command: [sh, -c, \"./watch & ./mqbroker\"]"),
            "the shell also runs a background process",
        ),
        ("a pattern", IMAGE, with_heap("command: [sh, mqbroker, -c, /etc/mq/*.conf]"), "or glob-expand an argument"),
        (
            "a variable that the script splits",
            IMAGE,
            format!(
                "command: [sh, mqbroker, $(MORE)]\n        {}",
                HEAP_ENV.replace("}]", "}, {name: MORE, value: -c /x}]")
            ),
            "start script would word-split",
        ),
        (
            "quotes that the script does not keep",
            IMAGE,
            with_heap("command: [sh, -c, \"./mqbroker '-c /etc/mq/broker.conf'\"]"),
            "start script would word-split",
        ),
        (
            "a pipe",
            IMAGE,
            with_heap("command: [sh, -c, \"./mqbroker | tee x\"]"),
            "the shell runs more commands after the server exits",
        ),
        (
            "a condition",
            IMAGE,
            with_heap("command: [sh, -c, \"if true; then ./mqbroker; fi\"]"),
            "too complex to rewrite",
        ),
        (
            "a proxy in it",
            "apache/rocketmq:5.3.3",
            with_heap("command: [sh, mqbroker, --enable-proxy]"),
            "the broker and the proxy share one process",
        ),
        (
            "other scripts",
            IMAGE,
            format!(
                "{}\n        volumeMounts: [{{name: s, mountPath: /home/rocketmq/rocketmq-4.9.7/bin/runbroker.sh}}]",
                with_heap(script)
            ),
            "a volume is mounted over the image's scripts",
        ),
        (
            "another class path",
            IMAGE,
            format!("{script}\n        env: [{{name: JAVA_OPT_EXT, value: -Xmx1g}}, {{name: CLASSPATH, value: x}}]"),
            "the variable `CLASSPATH` affects",
        ),
    ];
    let case = |(name, image, container, reason): (_, &str, String, _)| Case {
        name,
        stream: broker_manifest(image, &container, ""),
        expected: Expected::Skipped(reason),
    };
    check_pass("graceful-stop", cases.into_iter().map(case).collect());
}

#[test]
fn kubernetes_variable_references_are_preserved() {
    let container = "command: [sh, mqproxy, -pc, /etc/mq/$(POD_NAME).json]\n        env: [{name: JAVA_OPT_EXT, value: -Xmx1g -XX:+UseSerialGC}]";
    let output = run_pass("graceful-stop", &broker_manifest("apache/rocketmq:5.3.3", container, "")).text;
    let expected = "exec java -server ${JAVA_OPT} ${JAVA_OPT_EXT} -Drmq.logback.configurationFile=\\\"${ROCKETMQ_HOME}/conf/rmq.proxy.logback.xml\\\" -cp \\\"${ROCKETMQ_HOME}/conf:${ROCKETMQ_HOME}/lib/*\\\" org.apache.rocketmq.proxy.ProxyStartup -pc '/etc/mq/$(POD_NAME).json'";
    assert!(output.contains(expected) && output.contains("terminationGracePeriodSeconds: 60"), "{output}");
}

#[test]
fn the_report_masks_commands_with_secrets_in_them() {
    let container = "command: [sh, -c, \"java -Dpassword=m4rk3r-s3cr3t org.apache.rocketmq.broker.BrokerStartup\"]";
    let output = run_pass("graceful-stop", &broker_manifest(IMAGE, container, LONG_GRACE_PERIOD));
    assert!(output.text.contains("exec java") && !output.report.contains("m4rk3r"), "{}", output.report);
}
