//! Completion and hover. `▮` marks the cursor.

use rmq::values::editor;

/// Returns the completion labels at the cursor, which `▮` marks, and the text after accepting the first completion.
fn complete_at_cursor(text_with_cursor: &str) -> (Vec<String>, String) {
    let offset = text_with_cursor.find('▮').expect("a mark");
    let text = text_with_cursor.replace('▮', "");
    let Some(completion) = editor::complete(&text, offset) else { return (Vec::new(), text) };
    let first = completion.items.first().expect("an item").insert.clone();
    let completed_text = format!("{}{first}{}", &text[..completion.range.start], &text[completion.range.end..]);
    (completion.items.into_iter().map(|item| item.label).collect(), completed_text)
}

/// `▮` marks the cursor.
#[test]
fn keys_are_offered_where_they_are_valid() {
    for (text_with_cursor, first_label, completed_text) in [
        ("ver▮", "version", "version: "),
        ("# 中文\nbro▮", "broker", "# 中文\nbroker:\n  "),
        ("broker:\n  rep▮", "replicas", "broker:\n  replicas: "),
        ("broker:\n  replicas: 3\n  jvm:\n    he▮", "heap", "broker:\n  replicas: 3\n  jvm:\n    heap: "),
        ("nodes:\n- na▮", "name", "nodes:\n- name: "),
        ("nodes:\n- name: a\n  add▮", "address", "nodes:\n- name: a\n  address: "),
        ("nodes:\n  - name: a\n    add▮", "address", "nodes:\n  - name: a\n    address: "),
        ("nodes:\n- name: a\ncons▮", "console", "nodes:\n- name: a\nconsole:\n  "),
        (
            "broker:\n  groupOverrides:\n    \"1\": {}\n    2:\n      ui▮",
            "uid",
            "broker:\n  groupOverrides:\n    \"1\": {}\n    2:\n      uid: ",
        ),
        (
            "version: 4.9.7\nbroker:\n  config:\n    flushDiskT▮",
            "flushDiskType",
            "version: 4.9.7\nbroker:\n  config:\n    flushDiskType: ",
        ),
        ("kind: RocketMQCluster\nspec:\n  bro▮\n", "broker", "kind: RocketMQCluster\nspec:\n  broker:\n    \n"),
        (
            "broker:\n  groupOverrides:\n    \"1\":\n      ui▮",
            "uid",
            "broker:\n  groupOverrides:\n    \"1\":\n      uid: ",
        ),
        ("'broker':\n  rep▮", "replicas", "'broker':\n  replicas: "),
        ("broker:\n  replicas: 3\n  conf▮ig:\n", "config", "broker:\n  replicas: 3\n  config:\n"),
        ("broker:\n  rep▮: 3 # 奇数\n", "replicas", "broker:\n  replicas: 3 # 奇数\n"),
        ("# 🚀 中文\r\nbro▮\r\n", "broker", "# 🚀 中文\r\nbroker:\r\n  \r\n"),
        ("mode: dledger\n---\nmo▮", "mode", "mode: dledger\n---\nmode: "),
        (
            "kind: ConfigMap\n---\nkind: RocketMQCluster\nspec:\n    nodes:\n    -   na▮",
            "name",
            "kind: ConfigMap\n---\nkind: RocketMQCluster\nspec:\n    nodes:\n    -   name: ",
        ),
    ] {
        let (labels, text) = complete_at_cursor(text_with_cursor);
        assert_eq!(labels.first().map(String::as_str), Some(first_label), "{text_with_cursor}");
        assert_eq!(text, completed_text);
    }
}

/// `▮` marks the cursor.
#[test]
fn values_are_offered_after_their_keys() {
    for (text_with_cursor, offered) in [
        ("external:\n  type: ▮", &["none", "nodePort"][..]),
        ("external:\n  type:▮", &["none", "nodePort"]),
        ("console:\n  enabled: ▮", &["true", "false"]),
        ("broker:\n  config:\n    flushDiskType: ▮", &["SYNC_FLUSH", "ASYNC_FLUSH"]),
        ("broker:\n  config:\n    autoCreateTopicEnable: f▮", &["false"]),
    ] {
        let (labels, text) = complete_at_cursor(text_with_cursor);
        assert!(
            offered.iter().all(|expected| labels.iter().any(|label| label == expected)),
            "{text_with_cursor}: {labels:?}"
        );
        assert!(text.contains(": "), "{text}");
    }
    for (text_with_cursor, completed_text) in [
        ("mode: dl▮xyz # 模式\n", "mode: dledger # 模式\n"),
        ("version: \"4.9.7▮\"\n", "version: \"4.9.7\"\n"),
        ("version: '5.5▮", "version: '5.5.0"),
        ("console: # 中\n  enabled:▮\r\n", "console: # 中\n  enabled: true\r\n"),
    ] {
        let (_, text) = complete_at_cursor(text_with_cursor);
        assert_eq!(text, completed_text, "{text_with_cursor}");
    }
    let (versions, _) = complete_at_cursor("version: ▮");
    assert!(versions.contains(&"4.9.7".to_owned()));
}

#[test]
fn existing_and_unsupported_keys_are_not_offered() {
    // Returns the completion labels at the cursor, which `▮` marks.
    let offered = |text_with_cursor: &str| complete_at_cursor(text_with_cursor).0;
    assert!(
        !offered("broker:\n  replicas: 3\n  ▮\n  groups: 1\n").iter().any(|key| key == "replicas" || key == "groups")
    );
    assert!(!offered("broker:\n  config:\n    ▮").contains(&"brokerIP1".to_owned()), "a derived key");
    // RocketMQ 5.1.4 has this config key, and 4.9.7 does not.
    let only_new_key = || vec!["enableSingleTopicRegister".to_owned()];
    let config = "broker:\n  config:\n    enableSingleTopicRe▮";
    assert_eq!(offered(&format!("version: 4.9.7\n{config}")), Vec::<String>::new());
    assert_eq!(offered(&format!("version: '5.1.4' # 版本\n{config}")), only_new_key());
    assert_eq!(offered(&format!("image:\n  version: 4.9.7\nversion: 5.1.4\n{config}")), only_new_key());
    let offered_in_cluster_document = |version: &str| {
        let broker = "broker:\n        config:\n            enableSingleTopicRe▮";
        offered(&format!("kind: RocketMQCluster\nspec:\n    version: {version}\n    {broker}"))
    };
    assert_eq!(
        (offered_in_cluster_document("4.9.7"), offered_in_cluster_document("5.1.4")),
        (Vec::new(), only_new_key())
    );
    assert_eq!(offered("# bro▮"), [] as [std::string::String; 0]);
    assert_eq!(offered("kind: RocketMQCluster\nmetadata:\n  na▮"), [] as [std::string::String; 0]);
}

#[test]
fn hover_documents_the_key_under_the_cursor() {
    let text = "# 中文\nbroker:\n  config:\n    flushDiskType: SYNC_FLUSH\n  replicas: 3\n";
    let hover_on = |needle: &str| editor::hover(text, text.find(needle).expect("the word") + 1);
    let replicas = hover_on("replicas").expect("a field");
    assert_eq!(
        (&text[replicas.range.clone()], replicas.path.as_str(), replicas.default.as_deref()),
        ("replicas", "broker.replicas", Some("3"))
    );
    assert!(replicas.doc_zh.contains("每组的 Broker 数"));
    let key = hover_on("flushDiskType").expect("a key of broker.conf");
    assert_eq!((key.path.as_str(), key.default.as_deref()), ("broker.config.flushDiskType", Some("ASYNC_FLUSH")));
    assert_eq!((hover_on("SYNC_FLUSH"), hover_on("中文")), (None, None));
    let text = "mode: dledger\n---\nkind: RocketMQCluster # 🚀\r\nspec:\r\n  \"broker\":\r\n    replicas: 3\r\n";
    // Six bytes before the end, the cursor is on the last letter of `replicas`.
    let hover = editor::hover(text, text.len() - 6).expect("a field in the second document");
    assert_eq!((&text[hover.range.clone()], hover.path.as_str()), ("replicas", "broker.replicas"));
}
