//! Accounts keep their credentials and gain no permission. `cargo xtask prove import-acl` verifies this with RocketMQ.

use std::fmt::Write;

use super::Importer;

/// A RocketMQ `plain_acl.yml` with one administrator. Tests append further accounts to it.
const ADMIN_ACL_FILE: &str = "accounts:\n- {accessKey: the-admin, secretKey: abcdefgh, admin: true}\n";

/// Returns the ACL rules of all users in the values, separated by spaces. Each rule has the form `topic:orders=sub`.
fn format_acl_rules(values: &str) -> String {
    let values: serde_yaml::Value = serde_yaml::from_str(values).unwrap();
    let users = values["acl"]["users"].as_sequence().into_iter().flatten();
    let mut formatted = Vec::new();
    for user in users {
        for rule in user["rules"].as_sequence().into_iter().flatten() {
            let kind = if rule["topic"].is_null() { "group" } else { "topic" };
            formatted.push(format!("{kind}:{}={}", rule[kind].as_str().unwrap(), rule["allow"].as_str().unwrap()));
        }
    }
    formatted.join(" ")
}

/// Imports one account per row. A row is `(account fields, expected rules, part of the expected warning)`. An empty
/// last element means that no warning is expected.
fn check_imported_rules(importer: &Importer, rows: &[(&str, &str, &str)]) {
    for (fields, expected_rules, expected_warning) in rows {
        let (values, warnings) =
            importer.import(&[&format!("{ADMIN_ACL_FILE}- {{accessKey: shop, secretKey: abcdefgh, {fields}}}\n")]);
        assert_eq!(format_acl_rules(&values), *expected_rules, "{fields}");
        if expected_warning.is_empty() {
            assert!(warnings.is_empty(), "{fields}: {warnings}");
        } else {
            assert!(warnings.contains(expected_warning), "{fields}: {warnings}");
        }
    }
}

/// Each row is `(account fields, imported rules, expected warning)`.
#[test]
fn expressible_permissions_are_kept_without_a_warning() {
    let rows = [
        ("defaultTopicPerm: SUB, topicPerms: [a=SUB|PUB]", "topic:*=sub topic:a=pubSub", ""),
        ("defaultTopicPerm: DENY, topicPerms: [a=DENY, ' b == PUB ']", "topic:b=pub", ""),
        ("topicPerms: ['%RETRY%g=SUB', 007=PUB]", "topic:007=pub group:g=sub", ""),
        ("defaultGroupPerm: PUB|SUB, groupPerms: [g=SUB]", "group:*=sub group:g=sub", ""),
        ("defaultTopicPerm: SUB, <<: {defaultTopicPerm: PUB, defaultGroupPerm: SUB}", "topic:*=sub group:*=sub", ""),
        ("whiteRemoteAddress: '', topicPerms: [], admin: no", "", ""),
    ];
    check_imported_rules(&Importer::new("exact"), &rows);
}

/// Each row is `(account fields, imported rules, part of the warning)`. `0:3` is line 3 of the input file, named `0`.
#[test]
fn inexpressible_permissions_are_narrowed_with_a_warning() {
    let rows = [
        ("defaultTopicPerm: PUB|SUB, topicPerms: [a=SUB]", "topic:*=sub topic:a=sub", "`shop` (topicPerms: a=SUB)"),
        ("defaultTopicPerm: PUB, topicPerms: [a=SUB]", "topic:a=sub", "`shop` (topicPerms: a=SUB)"),
        ("defaultGroupPerm: SUB, groupPerms: [g=DENY]", "", "`shop` (groupPerms: g=DENY)"),
        ("defaultGroupPerm: SUB, topicPerms: ['%RETRY%g=DENY']", "", "`shop` (groupPerms: g=DENY)"),
        ("defaultTopicPerm: SUB, topicPerms: ['%DLQ%g=DENY']", "", "`shop` (topicPerms: %DLQ%g=DENY)"),
        (
            "topicPerms: ['%DLQ%g=SUB', 'a|b=SUB']",
            "topic:%DLQ%g=sub",
            "not valid in values: `shop` (topicPerms: a|b=SUB)",
        ),
        ("defaultTopicPerm: SUB, topicPerms: [a=ANY]", "", "grant no access: `shop` (topicPerms: a, 0:3)"),
        ("defaultTopicPerm: \"SUB\\_\"", "", "grant no access: `shop` (defaultTopicPerm, 0:3)"),
        ("topicPerms: ['*=PUB']", "", "do not support wildcards: `shop`"),
        ("topicPerms: [a=PUB, a=SUB]", "topic:a=sub", "override an earlier rule"),
        ("defaultTopicPerm: SUB, topicPerms: [{a: DENY}]", "", "restrict: `shop` (topicPerms: a, 0:3)"),
        ("defaultGroupPerm: SUB, groupPerms: g=DENY", "", "restrict: `shop` (groupPerms: g…, 0:3)"),
        ("defaultTopicPerm: PUB, defaultTopicPerm: SUB", "topic:*=sub", "same key: `shop` (defaultTopicPerm, 0:3)"),
        ("topicPerm: [a=PUB]", "", "unknown fields are not imported: `shop` (topicPerm, 0:3)"),
        ("whiteRemoteAddress: 192.0.2.*", "", "`shop` (192.0.2.*)"),
        ("admin: maybe", "", "`shop` (admin, 0:3)"),
        ("admin: true", "topic:*=pubSub group:*=pubSub", "can only produce and consume: `shop`"),
    ];
    check_imported_rules(&Importer::new("reduced"), &rows);
}

#[test]
fn a_narrowed_default_permission_still_covers_imported_topics() {
    let importer = Importer::new("listed");
    let account = "- {accessKey: shop, secretKey: abcdefgh, defaultTopicPerm: PUB|SUB, topicPerms: [archive=DENY]}";
    let (values, warnings) = importer.import(&[&format!("{ADMIN_ACL_FILE}{account}"), &importer.read("metadata.json")]);
    assert_eq!(format_acl_rules(&values), "topic:fifo=pubSub topic:orders=pubSub");
    assert!(
        warnings.contains("only on the imported topics and consumer groups: `shop` (topicPerms: archive=DENY)"),
        "{warnings}"
    );
}

/// Each of 500 accounts may consume 499 of 500 topics. One rule per account and topic would give 249,500 rules.
#[test]
fn generated_acl_rule_count_is_not_quadratic() {
    let importer = Importer::new("bounded");
    let mut text = ADMIN_ACL_FILE.to_owned();
    for number in 0..500 {
        writeln!(text, "- {{accessKey: u{number}, secretKey: x, defaultTopicPerm: SUB, topicPerms: [t0=DENY]}}")
            .unwrap();
    }
    text += "topicConfigTable:\n";
    (0..500).for_each(|number| writeln!(text, "  t{number}: {{writeQueueNums: 1}}").unwrap());
    let (values, _) = importer.import(&[&text]);
    let count = values.matches("- topic: ").count();
    assert!((499..10_000).contains(&count), "{count}");
}

#[test]
fn a_restricted_administrator_does_not_become_a_superuser() {
    let importer = Importer::new("restricted");
    let (values, warnings) =
        importer.import(&["accounts: [{accessKey: ops, secretKey: x, admin: true, topicPerms: [a=SUB]}]"]);
    assert_eq!(format_acl_rules(&values), "topic:a=sub");
    assert!(
        !importer.read("secrets.yaml").contains("username") && warnings.contains("unrestricted: `ops`"),
        "{warnings}"
    );
}

#[test]
fn a_duplicated_account_gets_the_intersection_of_its_permissions() {
    let importer = Importer::new("twice");
    let first = format!("{ADMIN_ACL_FILE}- {{accessKey: shop, secretKey: first, defaultTopicPerm: PUB|SUB}}");
    let (once, _) = importer.import(&[&first]);
    assert_eq!(importer.import(&[&first, &first]), (once, String::new()));
    let second = "accounts: [{accessKey: shop, secretKey: second, defaultTopicPerm: SUB, defaultGroupPerm: SUB}]";
    let (values, warnings) = importer.import(&[&first, second]);
    assert_eq!(format_acl_rules(&values), "topic:*=sub");
    // `1:1` is line 1 of the second input file: the files are named `0` and `1`.
    assert!(
        warnings.contains("`shop` (1:1)") && importer.read("secrets.yaml").contains("password: first"),
        "{warnings}"
    );
}

#[test]
fn number_like_credentials_are_imported_verbatim() {
    let importer = Importer::new("text");
    // Unquoted, YAML parsers change the spelling of the `converted` texts, so those get a warning.
    let converted = ["01234567", "08765432", "1234_5678", "1234567e8", "0x1234abcd", "1.50", "2024-01-31", "off"];
    let unchanged = ["12345678", "123456789012345678901234567890", "1.2.3.4", "12e45abc", "true"];
    for text in converted.iter().chain(&unchanged) {
        for quote in ["", "'"] {
            let value = format!("{quote}{text}{quote}");
            let (_, warnings) =
                importer.import(&[&format!("accounts:\n- accessKey: {value}\n  secretKey: {value}\n  admin: true")]);
            let secret: serde_yaml::Value = serde_yaml::from_str(&importer.read("secrets.yaml")).unwrap();
            assert_eq!([&secret["stringData"]["username"], &secret["stringData"]["password"]], [text, text]);
            assert_eq!(
                warnings.contains("(secretKey)"),
                quote.is_empty() && converted.contains(text),
                "{value}: {warnings}"
            );
        }
    }
}

/// Each row is `(ACL file, part of the warning)`. `0:1` is line 1 of the input file, which is named `0`.
#[test]
fn an_acl_file_without_usable_accounts_still_enables_acl() {
    let importer = Importer::new("unusable");
    for (text, warning) in [
        ("accounts: []", "`rocketmq-admin`"),
        ("globalWhiteRemoteAddresses: ['192.0.2.{1,2}']", "`192.0.2.{1,2}`"),
        ("globalWhiteRemoteAddresses: 192.0.2.1", "`globalWhiteRemoteAddresses` (0:1)"),
        ("accounts: {accessKey: shop}", "`accounts` (0:1)"),
        ("accounts:\n- shop", "`accounts` (0:2)"),
        ("accounts: [{accessKey: admin, secretKey: x}]", "`admin` (0:1)"),
        ("accounts: [{accessKey: shop, secretKey: !vault x}]", "missing or unsupported password: `shop`"),
        ("accounts: [{accessKey: shop, secretKey: x}]\naccounts: []", "same key: `0` (accounts, 0:1)"),
        ("accounts: []\n...\naccounts: [{accessKey: shop, secretKey: x}]", "`0` (0:3)"),
    ] {
        let (values, warnings) = importer.import(&[text]);
        assert_eq!(values, "acl:\n  enabled: true\n  adminSecret: rocketmq-admin\n", "{text}");
        assert!(warnings.contains(warning), "{text}: {warnings}");
    }
}

#[test]
fn a_password_in_a_malformed_account_is_never_printed() {
    let importer = Importer::new("misplaced");
    for account in [
        "{accessKey: shop, secretkey: MARKER}",
        "{accessKey: shop, secretKey:MARKER }",
        "{accessKey: shop, secretKey: ab,MARKER}",
        "{accessKey: shop, secretKey: MARKER, secretKey: x}",
        "{accessKey: shop, secretKey: !!int MARKER}",
        "{accessKey: shop, secretKey: *MARKER}",
        "{accessKey: shop, secretKey: [MARKER]}",
        "{accessKey: shop, secretKey: x, whiteRemoteAddress: MARKER, admin: MARKER, defaultTopicPerm: MARKER}",
        "{accessKey: shop, secretKey: x, topicPerms: [secretKey=MARKER, {secretKey: MARKER}, 'secretKey: MARKER=']}",
        "accessKey: shop\n    secretKey:MARKER",
        "MARKER",
    ] {
        importer.write("acl.yml", format!("accounts:\n- {account}\n"));
        let output = importer.run("import acl.yml");
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(printed.contains("[RMQ0") && !printed.contains("MARKER"), "{account}: {printed}");
    }
}
