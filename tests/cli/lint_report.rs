//! The text report groups findings by cause. Machine-readable formats keep one record per location.

use crate::rmq;

/// Returns `count` ConfigMaps that each have the same info finding, followed by one with an error.
fn config_maps_with_findings(count: usize) -> String {
    let config_map = |name: &str, line: &str| {
        format!(
            "---\n# Source: mq/templates/a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  \
             broker.conf: |\n    brokerClusterName=c\n    brokerName={name}\n    {line}\n"
        )
    };
    let infos: String =
        (0..count).map(|number| config_map(&format!("b{number}"), "autoCreateTopicEnable=true")).collect();
    infos + &config_map("last", "brokerIP1=127.0.0.1")
}

#[test]
fn findings_are_grouped_by_cause_and_sorted_by_severity() {
    let output = rmq(["lint", "-"]).stdin(config_maps_with_findings(4)).run();
    let titles: Vec<&str> =
        output.stdout.lines().filter_map(|line| line.split_once("]: ")).map(|(title, _)| title).collect();
    assert_eq!(titles, ["error[RMQ510", "info[RMQ333"], "{}", output.stdout);
    // Each ConfigMap has 10 lines, and its finding is on the last. The first is shown in full, the rest as notes.
    for line in [20, 30, 40] {
        assert!(output.stdout.contains(&format!("= note: also at <stdin>:{line}:5\n")), "{}", output.stdout);
    }
    assert!(!output.stdout.contains("the field is"), "{}", output.stdout);
    assert_eq!(output.stderr, "Checked 1 file: 1 error, 1 info, at 5 locations.\n");
    let chinese = rmq(["lint", "-"]).env("LANG", "zh_CN.UTF-8").stdin(config_maps_with_findings(4)).run();
    assert!(chinese.stdout.contains("同样出现在 <stdin>:20:5"), "{}", chinese.stdout);
    assert_eq!(chinese.stderr, "已检查 1 个文件：1 个错误，1 条提示，共 5 处。\n");
}

#[test]
fn machine_readable_formats_list_every_location() {
    let run =
        |format| rmq(["lint", "-", "--message-format", format]).stdin(config_maps_with_findings(300)).run().stdout;
    // Of the 300 info locations, the text format shows the first, lists 10 more, and counts the rest.
    assert!(run("text").contains("and 289 more"));
    // The other formats have 300 info findings and one error.
    for format in ["concise", "json", "github"] {
        assert_eq!(run(format).lines().count(), 301, "{format}");
    }
    assert_eq!(run("sarif").matches("\"ruleId\"").count(), 301);
}
