//! Every topic and consumer group, and each of their fields, is imported or reported.

use super::Importer;

fn topic_table_json(entries: &str) -> String {
    format!(r#"{{"topicConfigTable":{{{entries}}}}}"#)
}

/// Returns whether `warnings` contains `expected`. If `expected` is empty, `warnings` must be empty too.
fn warnings_match(warnings: &str, expected: &str) -> bool {
    if expected.is_empty() { warnings.is_empty() } else { warnings.contains(expected) }
}

#[test]
fn the_test_topics_and_groups_of_sample_clients_are_skipped() {
    let topics = topic_table_json(r#""t":{"writeQueueNums":4},"rmq-sample-a":{},"%DLQ%rmq-sample-a":{}"#);
    let groups = r#"{"subscriptionGroupTable":{"rmq-sample-a":{}}}"#;
    let (values, warnings) = Importer::new("samples").import(&[&topics, groups]);
    assert_eq!((values.as_str(), warnings.as_str()), ("topics:\n- name: t\n  queues: 4\n", ""));
}

/// Each row is `(topic fields, extra lines in the values, part of the warning)`. `perm` is a bit mask: 4 is read, and 2
/// is write. `0:1` is line 1 of the input file, which is named `0`.
#[test]
fn each_topic_field_is_kept_or_reported() {
    let importer = Importer::new("topic-fields");
    let defaults = r#""topicName":"t","order":false,"topicSysFlag":0,"attributes":{"queue.type":"SimpleCQ"}"#;
    for (fields, extra_lines, warning) in [
        (defaults, "", ""),
        (r#""perm":6.0,"topicSysFlag":0.0,"readQueueNums":"4""#, "", ""),
        ("// a comment\n\"future\":1", "", "`t` (future, 0:2)"),
        (r#""perm":4"#, "  allow: sub\n", ""),
        (r#""attributes":{"message.type":"DELAY"}"#, "  type: delay\n", ""),
        (r#""perm":7"#, "", "`t` (perm: 7)"),
        (r#""perm":10"#, "  allow: pub\n", "`t` (perm: 10)"),
        (r#""readQueueNums":16"#, "", "`t` (readQueueNums: 16, writeQueueNums: 4)"),
        (r#""readQueueNums":0"#, "  allow: pub\n", "`t` (readQueueNums: 0, writeQueueNums: 4)"),
        (r#""readQueueNums":-1"#, "", "`t` (readQueueNums: -1)"),
        (r#""order":true"#, "", "`t` (order: true)"),
        (r#""topicSysFlag":1"#, "", "`t` (topicSysFlag: 1)"),
        (r#""topicFilterType":"MULTI_TAG""#, "", "`t` (topicFilterType: MULTI_TAG)"),
        (r#""topicName":"u""#, "", "`t` (topicName: u)"),
        (r#""attributes":{"reserve.time":72}"#, "", "`t` (reserve.time=72)"),
        (r#""attributes":{"message.type":"MIXED"}"#, "  type: mixed\n", ""),
        (r#""attributes":{"message.type":"LITE"}"#, "", "`t` (message.type=LITE)"),
        (r#""attributes":"FIFO""#, "", "`t: attributes` (0:1)"),
        (r#""future":1"#, "", "`t` (future, 0:1)"),
        (r#""perm":4,"perm":6"#, "", "same key: `t` (perm, 0:1)"),
    ] {
        let (values, warnings) =
            importer.import(&[&topic_table_json(&format!(r#""t":{{"writeQueueNums":4,{fields}}}"#))]);
        assert_eq!(values, format!("topics:\n- name: t\n  queues: 4\n{extra_lines}"), "{fields}");
        assert!(warnings_match(&warnings, warning), "{fields}: {warnings}");
    }
}

#[test]
fn a_skipped_topic_is_reported() {
    let importer = Importer::new("left-out");
    for (name, topic) in [
        ("t", r#"{"perm":"rw"}"#),
        ("t", r#"{"perm":0}"#),
        ("t", r#"{"readQueueNums":0,"writeQueueNums":0}"#),
        ("t", "null"),
        ("t", "[]"),
        ("RMQ_SYS_mine", "{}"),
        ("rmq_sys_mine", "{}"),
        ("RMQ_SYS_TRACE_TOPIC", "{}"),
        ("DefaultCluster", "{}"),
        ("rocketmq-broker", "{}"),
        ("%RETRY%g", r#"{"perm":2}"#),
    ] {
        let (values, warnings) =
            importer.import(&[&topic_table_json(&format!(r#""kept":{{"writeQueueNums":1}},"{name}":{topic}"#))]);
        assert_eq!(values, "topics:\n- name: kept\n  queues: 1\n", "{name}: {topic}");
        assert!(warnings.contains(&format!("`{name}`")), "{name}: {topic}: {warnings}");
    }
}

#[test]
fn only_real_system_topics_are_skipped() {
    let importer = Importer::new("system");
    // A row is `(topic name, permission bits, number of queues)`. The cluster is `prod`, and its broker is `b-a`.
    let table = |rows: &[(&str, u8, u8)]| {
        let row =
            |(name, perm, queues): &(&str, u8, u8)| format!(r#""{name}":{{"perm":{perm},"writeQueueNums":{queues}}}"#);
        topic_table_json(&rows.iter().map(row).collect::<Vec<_>>().join(","))
    };
    let v4_system_topics =
        [("TBW102", 7, 8), ("prod", 7, 16), ("prod_REPLY_TOPIC", 6, 1), ("b-a", 7, 1), ("%RETRY%g", 6, 1)];
    let v5_system_topics = [("rmq_sys_REVIVE_LOG_prod", 6, 8), ("rmq_sys_SYNC_BROKER_MEMBER_b-a", 1, 1)];
    // These two user topics only resemble system topics.
    let (syncer_lookalike, reply_lookalike) = (("DefaultHeartBeatSyncerTopic2", 6, 1), ("pay_REPLY_TOPIC", 6, 1));
    let pay = [("pay", 7, 1)];
    for (rows, expected, warning) in [
        (
            [&v4_system_topics[..], &[syncer_lookalike, reply_lookalike]].concat(),
            "DefaultHeartBeatSyncerTopic2 pay_REPLY_TOPIC",
            "",
        ),
        (
            [&v4_system_topics[..], &v5_system_topics, &pay, &[reply_lookalike]].concat(),
            "pay pay_REPLY_TOPIC",
            "imported: `pay` (perm: 7)",
        ),
        // In a RocketMQ 4 export, either `b-a` or `pay` could be the system topic named after the broker.
        ([&v4_system_topics[..], &pay].concat(), "b-a pay", "`b-a` (perm: 7), `pay` (perm: 7)"),
    ] {
        let (values, warnings) = importer.import(&[&table(&rows)]);
        let names: Vec<&str> = values.lines().filter_map(|line| line.strip_prefix("- name: ")).collect();
        assert_eq!(names.join(" "), expected);
        assert!(warnings_match(&warnings, warning), "{warnings}");
    }
}

#[test]
fn differences_and_repetitions_between_files_are_reported() {
    let importer = Importer::new("between");
    let [read_only, read_write] =
        [4, 6].map(|perm| topic_table_json(&format!(r#""t":{{"perm":{perm},"writeQueueNums":4}}"#)));
    let (values, warnings) = importer.import(&[&read_only, &read_write]);
    assert_eq!(values, "topics:\n- name: t\n  queues: 8\n  allow: sub\n");
    assert!(warnings.contains("`t` (perm)"), "{warnings}");
    // Locations have the form `FILE:LINE`, and the input files are named `0` and `1`.
    let (_, warnings) = importer.import(&[&read_write, &read_write]);
    assert!(warnings.contains("counted more than once: `1:1`"));
    let (_, warnings) = importer.import(&[&format!("{read_write}\n---\n\noffsetTable: {{a: 1}}\n")]);
    assert!(warnings.contains("(offsetTable, 0:4)"));
}

#[test]
fn fastjson_keys_and_numeric_names_are_read() {
    let importer = Importer::new("fastjson");
    // RocketMQ's fastjson writes integer keys without quotes, as in `{0:[…]}`.
    let first =
        r#"{"topicConfigTable":{"t":{"writeQueueNums":8}},"topicQueueMappingDetailMap":{"t":{"q":{0:[{"a":1}]}}}}"#;
    let (values, warnings) = importer.import(&[&format!(r#"{first}{{"subscriptionGroupTable":{{"g":{{}}}}}}"#)]);
    assert_eq!(values, "topics:\n- name: t\n  queues: 8\ngroups:\n- name: g\n");
    assert!(warnings.contains("static topics are not imported: `t`"), "{warnings}");
    let (values, _) = importer.import(&["subscriptionGroupTable:\n  007: {}\n  7: {}\n  on: {}\n"]);
    assert_eq!(values, "groups:\n- name: \"007\"\n- name: \"7\"\n- name: \"on\"\n");
}

/// Each row is `(fields of group g, top-level fields, whether g is imported, part of the warning)`.
#[test]
fn each_group_field_is_kept_or_reported() {
    let importer = Importer::new("group-fields");
    for (fields, top_level_fields, is_kept, warning) in [
        (
            r#""retryQueueNums":1,"groupRetryPolicy":{"type":"CUSTOMIZED"}"#,
            r#""forbiddenTable":{"g":{"t":0}}"#,
            true,
            "",
        ),
        (r#""retryQueueNums":2"#, "", true, "not imported: `g` (retryQueueNums: 2)"),
        (
            r#""retryQueueNums":2"#,
            r#""exportTime":1"#,
            true,
            "differ from the total in the export: `g` (retryQueueNums: 2)",
        ),
        (r#""groupRetryPolicy":{"type":"EXPONENTIAL"}"#, "", true, "`g` (groupRetryPolicy.type: EXPONENTIAL)"),
        (r#""groupSysFlag":1"#, "", true, "`g` (groupSysFlag: 1)"),
        (r#""attributes":{"a":"b"}"#, "", true, "`g` (a=b)"),
        (r#""subscriptionDataSet":[{}]"#, "", true, "`g` (subscriptionDataSet)"),
        (r#""consumeMessageOrderly":2"#, "", true, "`g` (consumeMessageOrderly: 2)"),
        (r#""future":1"#, "", true, "`g` (future, 0:1)"),
        (r#""consumeEnable":false"#, "", false, "`g` (consumeEnable: false)"),
        ("", r#""forbiddenTable":{"g":{"t":4}}"#, false, "`g` (forbiddenTable: t)"),
    ] {
        // The first group is a system group, which is never imported. The second only resembles one.
        let groups = format!(r#""CID_RMQ_SYS_TRANS":{{}},"CID_SYS_RMQ_mine":{{}},"g":{{{fields}}}"#);
        let (values, warnings) =
            importer.import(&[&format!(r#"{{"subscriptionGroupTable":{{{groups}}},{top_level_fields}}}"#)]);
        assert_eq!(values, format!("groups:\n- name: CID_SYS_RMQ_mine\n{}", if is_kept { "- name: g\n" } else { "" }));
        assert!(warnings_match(&warnings, warning), "{fields} {top_level_fields}: {warnings}");
    }
}

/// A rule that names a consumer group declares it.
#[test]
fn no_imported_rule_creates_a_blocked_group() {
    let importer = Importer::new("blocked-rule");
    let groups = r#"{"subscriptionGroupTable":{"blocked":{"consumeEnable":false},"open":{}}}"#;
    let accounts = "accounts:\n- accessKey: shop-user\n  secretKey: password\n  \
                    topicPerms: [t=SUB, '%DLQ%blocked=SUB']\n  groupPerms: [blocked=SUB, open=SUB]\n";
    let (_, warnings) = importer.import(&[groups, accounts]);
    assert!(warnings.contains("would create the group") && warnings.contains("groupPerms: blocked=SUB"), "{warnings}");
    let (manifests, _) = importer.run_ok("render -f old.yaml");
    assert!(manifests.contains("group open") && !manifests.contains("blocked"));
}

#[test]
fn a_topic_name_cannot_inject_yaml_through_a_comment() {
    // With more than 50 invalid names, the list moves from the warning into a comment in the values.
    let entries: Vec<String> = (0..60).map(|number| format!(r#""{number}\nmode: x\u2028mode: y":{{}}"#)).collect();
    let (values, _) = Importer::new("comment").import(&[&topic_table_json(&entries.join(","))]);
    // One heading line, and one line for each name.
    assert_eq!(values.lines().count(), 61);
    assert!(values.split_terminator(['\n', '\u{2028}']).all(|line| line.starts_with('#')), "{values}");
}
