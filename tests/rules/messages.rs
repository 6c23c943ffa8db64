//! Tests the findings about manifests and config files. They must give actual figures, new key names and exact lines.
//! They must not reveal config values.

use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::{Position, Verdict};
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;
use support::chinese::assert_translated;

use crate::call::read;

/// Lints the `(name, text)` files, and returns each finding as `LINE SEVERITY[CODE] MESSAGE; NOTES; HELP`.
pub(crate) fn lint_findings(files: &[(&str, &str)]) -> Vec<String> {
    let mut sources = Sources::new();
    let files: Vec<_> = files.iter().map(|(name, text)| sources.add(*name, *text)).collect();
    let linted = pipeline::lint(&sources, &files);
    let lines = linted.findings.iter().map(|finding| {
        assert_translated(finding);
        let line = finding.location.map_or(0, |at| sources.get(at.source).unwrap().position(at.span.start).line);
        let texts = [&finding.message].into_iter().chain(&finding.notes).chain(&finding.help);
        let texts: Vec<&str> = texts.map(rmq::diagnostic::Message::as_str).collect();
        format!("{line} {}[{}] {}", finding.severity.as_str(), finding.code, texts.join("; "))
    });
    lines.collect()
}

/// Returns `tests/data/lint/NAME.yaml` with each `(old, new)` text replacement applied.
fn edit_fixture(name: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(read(&format!("tests/data/lint/{name}.yaml")), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    })
}

/// Lints one file, and asserts that it has one finding per `expected` text. Each finding must contain its text.
#[track_caller]
fn assert_findings(name: &str, text: &str, expected: &[&str]) {
    let actual = lint_findings(&[(name, text)]);
    let is_same = actual.len() == expected.len()
        && actual.iter().zip(expected).all(|(actual, expected)| actual.contains(expected));
    assert!(is_same, "want {expected:#?}, got {actual:#?}");
}

/// Each row is `(replacements in the healthy fixture, text of the only finding)`.
#[test]
fn messages_include_the_numbers_from_the_input() {
    let flush = "flushDiskType=ASYNC_FLUSH";
    for (edits, expected) in [
        (
            // The sixth failed probe comes after 7 + 5 * 4 = 27 s.
            &[("initialDelaySeconds: 60", "initialDelaySeconds: 7, periodSeconds: 4, failureThreshold: 6")][..],
            "about 27 s",
        ),
        (
            &[(flush, "transientStorePoolEnable=true\n    transientStorePoolSize=3")],
            "needs 3072 MiB of direct memory, but the JVM allows 1024 MiB",
        ),
        (&[(flush, "mappedFileSizeCommitLog=536870912"), ("50Gi", "1Gi")], "which grows to 512Mi"),
        // The suggested grace period is the preStop hook's 150 s plus 60 s for the broker.
        (&[("sleep 20", "sleep 150")], "terminationGracePeriodSeconds: 210"),
        (&[("-Xms2g -Xmx2g -Xmn1g", "-Xms3g -Xmx2g")], "`-Xms` (3072 MiB) exceeds `-Xmx` (2048 MiB)"),
        (
            &[("5.3.0", "5.3.1"), ("JAVA_OPT_EXT, value: \"", "OTHER, value: \"x "), ("memory: 6Gi", "memory: 2Gi")],
            "uses 3 GiB, but the memory limit is 2048 MiB",
        ),
    ] {
        assert_findings("mq.yaml", &edit_fixture("healthy", edits), &[expected]);
    }
}

#[test]
fn each_renamed_key_on_one_line_is_reported_with_its_new_name() {
    let keys = r#""grpcTlsTestModeEnable": false, "grpcTlsKeyPath": "/k", "grpcTlsCertPath": "/c""#;
    let expected = ["use `tlsCertPath`", "use `tlsKeyPath`", "use `tlsTestModeEnable`"];
    assert_findings("proxy.json", &format!(r#"{{"rocketMQClusterName": "shop", {keys}}}"#), &expected);
    // Inserts `keys` into the fixture's proxy config, and returns the findings that mention `Tls` or `tls`.
    let tls_findings = |version: &str, keys: &str| {
        let existing_key = "\"rocketMQClusterName\"";
        let with_keys = format!("{keys}, {existing_key}");
        let text = edit_fixture("healthy-outside", &[(existing_key, &with_keys), ("5.3.0", version)]);
        let findings = lint_findings(&[("mq.yaml", &text)]);
        findings.into_iter().filter(|line| line.contains("Tls") || line.contains("tls")).collect::<String>()
    };
    // RocketMQ 5.0.0 still uses the old names.
    assert!(!tls_findings("5.0.0", keys).contains("Tls"));
    assert!(tls_findings("5.0.0", r#""tlsKeyPath": "/k""#).contains("the key is named `grpcTlsKeyPath`"));
}

#[test]
fn each_ignored_key_in_a_quoted_file_is_reported() {
    let text = r#"{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"},
        "data": {"b.conf": "brokerName=a\nbrokerId=0\nfirstUnknown=1\nsecondUnknown=2\n"}}"#;
    assert_findings("mq.json", text, &["`firstUnknown`", "`secondUnknown`"]);
}

/// A config file is recognised by its name or by a distinctive key. A number that starts an expected text is the
/// finding's line.
#[test]
fn config_files_are_recognised_when_most_keys_are_wrong() {
    let json = r#"{"grpcPort": 8081, "nameServer": "mq:9876"}"#;
    let expected = ["warning[RMQ302] `grpcPort`", "warning[RMQ302] `nameServer`"];
    assert_findings("conf/rmq-proxy.json", json, &expected);
    assert_findings("settings.json", json, &[]);
    assert_findings("a.json", &json.replace('{', r#"{"rocketMQClusterName": "a", "#), &expected);
    assert_findings("rmq-proxy.json", "{\n  \"proxyMode\": \"CLUSTER\",\n", &["2 error[RMQ325] the proxy exits"]);
    let config_map = format!("metadata: {{name: a}}\ndata:\n  rmq-proxy.json: '{json}'\n");
    assert_findings("mq.yaml", &config_map, &["1 error[RMQ124]", expected[0], expected[1]]);
    assert_findings("mq.yaml", &config_map.replace("rmq-proxy", "other"), &[]);
    assert_findings("broker.conf", "brokerName=a\nfirst=1\nsecond=2\n", &["`first`", "`second`"]);
    // Apache Pulsar's config file has the same name.
    let pulsar_config = "clusterName=a\nbrokerServicePort=6650\nwebServicePort=80\n";
    assert!(!lint_findings(&[("broker.conf", pulsar_config)]).concat().contains("RMQ302"));
}

/// Each expected text starts with the finding's line number.
#[test]
fn findings_in_an_acl_file_point_at_their_own_line() {
    let with_tab = "accounts:\n- accessKey: rocketmq\n  admin: true\n\tsecretKey: abcdefgh\n";
    assert_findings("acl.yml", with_tab, &["4 error[RMQ706]"]);
    assert!(lint_findings(&[("acl.yml", with_tab)]).concat().contains("tab"));
    let short_name = "accounts:\n- accessKey: operator\n  secretKey: long-enough\n  admin: true\n- accessKey: admin\n  secretKey: long-enough\n";
    assert_findings("acl.yml", short_name, &["5 error[RMQ706]"]);
    let config_map =
        format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  acl.yml: |\n    {}", short_name.replace('\n', "\n    "));
    assert_findings("mq.yaml", &config_map, &["4 warning[RMQ702]", "9 error[RMQ706]"]);
}

#[test]
fn findings_about_config_lines_do_not_leak_values() {
    for line in
        ["brokerIP2=a$MARKER", "brokerIP2=a # MARKER", "brokerIP2=a brokerId=MARKER", "brokerIP1=a MARKER", "a＝MARKER"]
    {
        let actual = lint_findings(&[("broker.conf", &format!("brokerName=a\nbrokerId=0\n{line}\n"))]);
        assert!(actual.len() == 1 && !actual.concat().contains("MARKER"), "{actual:?}");
    }
}

#[test]
fn a_policy_finding_lists_ports_and_connections() {
    let policy =
        "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: p}\nspec: {podSelector: {}}\n";
    let expected =
        "needs: 9876, 10911; the broker cannot reach the name server on port 9876; no client can reach the name server";
    assert_findings("mq.yaml", &(edit_fixture("healthy", &[]) + policy), &[expected]);
}

#[test]
fn clients_cannot_connect_to_an_address_that_is_not_a_host() {
    for (address, works) in
        [("192.0.2.11", true), ("$(hostname -i)", false), ("192.0.2.11 # public", false), ("a\\nb", false)]
    {
        let text = edit_fixture("healthy-outside", &[("brokerIP1=192.0.2.11", &format!("brokerIP1={address}"))]);
        let mut sources = Sources::new();
        let input = Input::File(sources.add("mq.yaml", text));
        let report = pipeline::connectivity(&sources, &[input], &RequestedRelease::default());
        // RMQ325 reports an invalid line in a config file.
        let has_config_line_finding = report.diagnostics.iter().any(|finding| finding.code.number == 325);
        assert_eq!(has_config_line_finding, !works, "{address}");
        let can_connect = report.value.unwrap().answer(Position::Outside).reach.verdict != Verdict::Fails;
        assert_eq!(can_connect, works, "{address}");
    }
}
