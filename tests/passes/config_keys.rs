//! The `config-keys` pass.

use rmq::i18n::Language;
use rmq::output::report::{self, Translator};
use rmq::{PostRenderConfig, RequestedRelease, Sources, pipeline};

use crate::run::{Case, Expected, check_pass, indent, run_pass};

/// Returns a broker with this image, and a ConfigMap with these lines as its broker.conf.
fn broker_manifests(image: &str, conf: &str) -> String {
    let conf = indent(conf, 4);
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata:
  name: c
data:
  broker.conf: |
{conf}---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b
spec:
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:
      containers:
      - name: broker
        image: {image}
        command: [sh, mqbroker, -c, /etc/mq/broker.conf]
        volumeMounts: [{{name: config, mountPath: /etc/mq}}, {{name: store, mountPath: /home/rocketmq/store}}]
      volumes: [{{name: config, configMap: {{name: c}}}}, {{name: store, persistentVolumeClaim: {{claimName: s}}}}]
"
    )
}

const IMAGE_V4: &str = "apache/rocketmq:4.9.7";
const IMAGE_V5: &str = "apache/rocketmq:5.3.3";

fn expect_changed(added: &[&'static str], removed: &[&'static str]) -> Expected {
    Expected::Changed { added: added.to_vec(), removed: removed.to_vec() }
}

/// Each case is `(name, image, broker.conf, expect_changed(added lines, removed lines))`.
#[test]
fn unknown_keys_are_removed_and_misparsed_values_are_corrected() {
    let cases = [
        (
            "a key of no version",
            IMAGE_V4,
            "# 注释\nstorePathConsumerQueue=/x\n# b\nbrokerName=a",
            expect_changed(&[], &["storePathConsumerQueue=/x"]),
        ),
        (
            "a key of a later version",
            IMAGE_V4,
            "metricsExporterType=PROM\nbrokerName=a",
            expect_changed(&[], &["metricsExporterType=PROM"]),
        ),
        (
            "a key over two lines",
            IMAGE_V4,
            "isolateLogs=\\\n  true\nbrokerName=a",
            expect_changed(&[], &["isolateLogs=\\", "true"]),
        ),
        (
            "a key in the wrong case",
            IMAGE_V5,
            "enableDledgerCommitLog=true\nbrokerName=a",
            expect_changed(&[], &["enableDledgerCommitLog=true"]),
        ),
        (
            "a boolean in another case",
            IMAGE_V4,
            "autoCreateTopicEnable = True",
            expect_changed(&["autoCreateTopicEnable = true"], &["autoCreateTopicEnable = True"]),
        ),
        (
            "a misspelt false",
            IMAGE_V4,
            "autoCreateTopicEnable=flase",
            expect_changed(&["autoCreateTopicEnable=false"], &["autoCreateTopicEnable=flase"]),
        ),
        (
            "spaces after a number",
            IMAGE_V4,
            "fileReservedTime=168  ",
            expect_changed(&["fileReservedTime=168"], &["fileReservedTime=168  "]),
        ),
        (
            "spaces after a string that is trimmed",
            IMAGE_V5,
            "brokerName=a ",
            expect_changed(&["brokerName=a"], &["brokerName=a "]),
        ),
    ];
    check_config_cases(cases);
}

#[test]
fn config_values_whose_correction_has_side_effects_are_unchanged() {
    let valid = "# brokerName\nbrokerName=a\n\nlistenPort = 10911\ndeleteWhen:04\nfileReservedTime=72";
    let cases = [
        ("a valid file", IMAGE_V4, valid, Expected::Unchanged),
        (
            "a name with a trailing space",
            IMAGE_V4,
            "brokerName=a ",
            Expected::Skipped("whitespace in `brokerName` is kept: it is currently part of the value"),
        ),
        (
            "a store with a trailing space",
            IMAGE_V4,
            "storePathRootDir=/x ",
            Expected::Skipped("whitespace in `storePathRootDir` is kept"),
        ),
        (
            "a port with a trailing space",
            IMAGE_V5,
            "listenPort=30911 ",
            Expected::Skipped("whitespace in `listenPort` is kept: it currently makes RocketMQ ignore the value"),
        ),
        (
            "retention would shrink",
            IMAGE_V4,
            "fileReservedTime=24 ",
            Expected::Skipped("would activate the value and delete messages that are now retained"),
        ),
        ("a time to delete", IMAGE_V4, "deleteWhen=04 ", Expected::Skipped("whitespace in `deleteWhen` is kept")),
        ("a misspelt true", IMAGE_V4, "autoCreateTopicEnable=ture", Expected::Skipped("expected `true` or `false`")),
        (
            "no number",
            IMAGE_V4,
            "fileReservedTime=72 # hours",
            Expected::Skipped("`fileReservedTime` has an invalid value:"),
        ),
    ];
    check_config_cases(cases);
}

#[test]
fn unverifiable_keys_are_unchanged() {
    let cases = [
        (
            "between two tables",
            "apache/rocketmq:4.9.5",
            "noSuchKey=1",
            Expected::Skipped("rmq does not know whether RocketMQ 4.9.5 reads `noSuchKey`"),
        ),
        (
            "too old",
            "apache/rocketmq:4.5.0",
            "noSuchKey=1",
            Expected::Skipped("rmq has no config key list for RocketMQ 4.5.0"),
        ),
        (
            "no version",
            "apache/rocketmq:latest",
            "noSuchKey=1",
            Expected::Skipped("the tag of `apache/rocketmq:latest` contains no version"),
        ),
        (
            "another image",
            "corp/rocketmq:4.9.7",
            "noSuchKey=1",
            Expected::Skipped("`corp/rocketmq:4.9.7` is not an official image"),
        ),
    ];
    check_config_cases(cases);
}

/// Runs the pass on each `(name, image, broker.conf, expected result)`.
fn check_config_cases<const N: usize>(cases: [(&'static str, &str, &str, Expected); N]) {
    let case = |(name, image, conf, expected)| Case { name, stream: broker_manifests(image, conf), expected };
    check_pass("config-keys", cases.into_iter().map(case).collect());
}

#[test]
fn a_config_file_is_unchanged_unless_exactly_one_known_version_reads_it() {
    let conf = "brokerName=a\nbrokerClusterName=c\nnoSuchKey=1";
    let elsewhere = broker_manifests(IMAGE_V4, conf).replace("-c, /etc/mq/broker.conf", "-c, /tmp/broker.conf");
    // Two StatefulSets, `a` on RocketMQ 4 and `b` on RocketMQ 5, that mount the same ConfigMap.
    let v5_manifests = broker_manifests(IMAGE_V5, conf);
    let (_, v5_stateful_set) = v5_manifests.split_once("---\n").unwrap();
    let two_versions = format!("{}---\n{}", broker_manifests(IMAGE_V4, conf), v5_stateful_set);
    let two_versions = two_versions.replacen("name: b\n", "name: a\n", 1);
    check_pass(
        "config-keys",
        vec![
            Case {
                name: "another file is read",
                stream: elsewhere,
                expected: Expected::Skipped("the broker may read a different config file"),
            },
            Case {
                name: "two versions",
                stream: two_versions,
                expected: Expected::Skipped("several components or RocketMQ versions read the file"),
            },
            Case {
                name: "a file that is not mounted",
                stream: broker_manifests(IMAGE_V4, conf).replace("configMap: {name: c}", "configMap: {name: d}"),
                expected: Expected::Unchanged,
            },
        ],
    );
}

#[test]
fn lines_keep_their_order_indentation_and_comments() {
    let conf = "# 第一\nbrokerName = a\n# 第二\nisolateLogs=true\n\n  deleteWhen=04\nfileReservedTime = 96\t";
    let manifests = broker_manifests(IMAGE_V4, conf);
    let (config_map, stateful_set) = manifests.split_once("---\n").unwrap();
    // Double the indentation of broker.conf in the ConfigMap.
    let stream = format!("{}---\n{stateful_set}", config_map.replace("    ", "        "));
    let expected = "        # 第一\n        brokerName = a\n        # 第二\n\n          deleteWhen=04\n        fileReservedTime = 96\n---";
    let output = run_pass("config-keys", &stream);
    assert!(output.text.contains(expected), "{}\n{}", output.text, output.report);
    let line = "data[broker.conf]: text with 7 lines -> text with 6 lines: line 4: RocketMQ 4.9.7 does not read `isolateLogs`, so it is removed, line 7: `fileReservedTime` now takes effect: whitespace made RocketMQ ignore it (config-keys; rolling restart)";
    assert!(output.report.contains(line), "{}", output.report);
}

#[test]
fn the_report_contains_no_config_values() {
    let stream = broker_manifests(
        IMAGE_V5,
        "aclSecretKey=m4rk3r-s3cr3t\ninnerClientAuthenticationCredentials={\"m4rk3r-s3cr3t\": 1} ",
    );
    let output = run_pass("config-keys", &stream);
    assert!(output.report.contains("aclSecretKey") && !output.report.contains("m4rk3r"), "{}", output.report);
}

#[test]
fn the_chinese_report_translates_the_summary_of_a_config_file() {
    let documents = broker_manifests(IMAGE_V4, "brokerName=a\nbrokerId=0\nisolateLogs=true");
    let mut list = "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\nitems:\n".to_owned();
    for object in documents.split("---\n") {
        list += &indent(object, 2).replacen(' ', "-", 1);
    }
    for stream in [documents, list] {
        let mut sources = Sources::new();
        let file = sources.add("in.yaml", stream.as_str());
        let config = PostRenderConfig { passes: vec!["config-keys".to_owned()], ..PostRenderConfig::default() };
        let result = pipeline::post_render(&sources, file, &config, &RequestedRelease::default());
        let text = report::text(&sources, &result, Translator::new(Language::Chinese));
        assert!(text.contains("3 行文本") && text.contains("2 行文本"), "{text}");
    }
}
