//! Properties that hold for any text and any cursor position.

use super::parse_path;
use proptest::prelude::*;
use rmq::values::editor;
use rmq::yaml::{Node, Value, parse_bool, parse_int};

/// Returns the text of every example, plus one text with CRLF line endings and non-ASCII characters.
fn example_texts() -> Vec<String> {
    let paths = casebook::example_files().expect("examples");
    let mut texts: Vec<String> = paths.iter().map(|path| std::fs::read_to_string(path).expect("an example")).collect();
    texts.push(
        "# 中文 🚀\r\nnodes:\r\n- {name: 甲, address: 10.0.0.1}\r\nbroker:\r\n  config:\r\n    键: 值\r\n".to_owned(),
    );
    texts
}

/// Requests completion and hover at an offset, and checks that the returned ranges are valid in the text.
fn check_ranges(text: &str, offset: usize) {
    // `is_char_boundary` is false beyond the end of the text.
    let is_valid =
        |range: &std::ops::Range<usize>| text.is_char_boundary(range.start) && text.is_char_boundary(range.end);
    if let Some(completion) = editor::complete(text, offset) {
        assert!(is_valid(&completion.range) && completion.range.start <= offset);
    }
    if let Some(hover) = editor::hover(text, offset) {
        assert!(is_valid(&hover.range));
    }
}

#[test]
fn every_prefix_of_every_example_gives_valid_ranges() {
    for text in example_texts() {
        let boundaries = (0..=text.len()).filter(|index| text.is_char_boundary(*index));
        for end in boundaries {
            let typed = &text[..end];
            check_ranges(typed, end);
            check_ranges(typed, 0);
            // Only check that this does not panic.
            let _ = editor::explicit_values(typed);
        }
        for offset in (0..=text.len()).filter(|index| text.is_char_boundary(*index)) {
            check_ranges(&text, offset);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    /// A value set through `editor::edit` is read back, comments are kept, and at most one existing line changes.
    #[test]
    fn an_edit_reads_back_and_touches_no_other_line(
        example_index in 0..7_usize,
        field in prop::sample::select(vec!["broker.replicas", "broker.config.flushDiskType", "console.enabled", "nodes.0.name", "timezone", "image.registry", "broker.jvm.heap"]),
        input in "[a-z0-9:#'\"\\[{ -]{0,12}",
    ) {
        let text = &example_texts()[example_index];
        let Ok(edits) = editor::edit(text, &parse_path(field), Some(Node::generated(input.as_str()))) else {
            // No generated path indexes into a missing list, so the edit must succeed.
            prop_assert!(false, "{field} of {text}");
            return Ok(());
        };
        let after = rmq::yaml::edit::apply(text, &edits);
        let explicit = editor::explicit_values(&after).expect("a readable text");
        // In a numeric or boolean field, the edit converts a matching string to the field's type.
        let coerced = match field {
            "broker.replicas" => parse_int(&input).map(Value::from),
            "console.enabled" => parse_bool(&input).map(Value::from),
            _ => None,
        };
        let expected = coerced.unwrap_or_else(|| input.as_str().into());
        prop_assert_eq!(explicit.at(&parse_path(field)).map(|node| &node.value), Some(&expected));
        let comments = |text: &str| text.lines().filter(|line| line.starts_with('#')).map(str::to_owned).collect::<Vec<_>>();
        prop_assert_eq!(comments(&after), comments(text));
        let lost = text.lines().filter(|line| !after.lines().any(|kept| kept == *line)).count();
        prop_assert!(lost <= 1, "{lost} lines of {text} are lost in {after}");
    }

    #[test]
    fn arbitrary_text_causes_no_panic(text in "\\PC{0,80}|([ a-z:\\-\n#{}]|中|🚀){0,60}", seed in 0..400_usize) {
        let offset = text.floor_char_boundary(seed);
        check_ranges(&text, offset);
        let _ = editor::edit(&text, &parse_path("broker.replicas"), Some(Node::generated(5)));
        let _ = editor::edit(&text, &parse_path("broker.replicas"), None);
        let _ = editor::locate(&text, &parse_path("broker.replicas"));
    }
}
