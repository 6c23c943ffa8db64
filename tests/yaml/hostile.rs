//! Hostile input is rejected or parsed within time and memory limits.

#![expect(clippy::format_collect, reason = "tests need not be fast")]

use rmq::diagnostic::source::{Sources, Span};
use rmq::yaml::{self, Duplicates, Node};

/// Parses a document. On failure, asserts that the first error has a location and help, and returns it as text.
fn parse(text: &str) -> Result<Node, String> {
    let source = Sources::new().add("hostile", text);
    yaml::parse(source, text, Span::new(0, text.len()), Duplicates::Refuse).map_err(|diagnostics| {
        let first = diagnostics.iter().next().unwrap();
        let location = first.location.unwrap();
        assert!(text.get(location.span.range()).is_some(), "{first:?}");
        assert!(first.help.is_some(), "{first:?}");
        format!("{} {} at {}", first.code, first.message, location.span.start)
    })
}

#[test]
fn deep_nesting_is_rejected() {
    for text in ["[".repeat(300_000), "{a: ".repeat(100_000), "- ".repeat(100_000), "? ".repeat(100_000)] {
        let error = parse(&text).unwrap_err();
        assert!(error.contains("nested more than 1,000 levels") || error.contains("unclosed bracket"), "{error}");
    }
    let block: String = (0..3000).map(|level| format!("{}a:\n", " ".repeat(level))).collect();
    assert!(parse(&block).unwrap_err().contains("1,000 levels"));
    let mixed = format!("{}{}x", "- ".repeat(900), "[".repeat(900));
    assert!(parse(&(mixed + &"]".repeat(900))).unwrap_err().contains("1,000 levels"));
}

#[test]
fn deep_nesting_through_aliases_is_rejected() {
    let chain: String = (1..5000).map(|number| format!("a{number}: &a{number} [*a{}]\n", number - 1)).collect();
    let error = parse(&format!("a0: &a0 x\n{chain}")).unwrap_err();
    assert!(error.contains("1,000 levels") || error.contains("excessive aliasing"), "{error}");
}

#[test]
fn nesting_just_below_the_limit_round_trips() {
    // The limit is 1,000 levels.
    let text = format!("{}x{}", "[".repeat(998), "]".repeat(998));
    let node = parse(&text).unwrap();
    assert!(parse(&yaml::write::document(&node)).unwrap().is_same(&node));
    // The flow writer quotes the string, and equality includes locations.
    let quoted_text = text.replace('x', "\"x\"");
    assert_eq!(parse(&yaml::write::flow(&node)).unwrap().clone(), parse(&quoted_text).unwrap());
}

#[test]
fn alias_expansion_is_bounded() {
    // The 1 MiB string is expanded about 1,000 times, which exceeds the 64 MiB limit.
    let long = "x".repeat(1 << 20);
    let text = format!("a: &a {long}\nb: [{}]\n", vec!["*a"; 1000].join(", "));
    assert!(parse(&text).unwrap_err().contains("64 MiB"));
    let anchors: String = (0..900).map(|number| format!("&a{number} [")).collect();
    let text = format!("{anchors}{long}{}", "]".repeat(900));
    assert!(parse(&text).unwrap_err().contains("64 MiB"));
}

#[test]
fn large_documents_are_read() {
    let text: String = (0..200_000).map(|number| format!("key{number}: {number}\n")).collect();
    assert_eq!(parse(&text).unwrap().as_mapping().unwrap().len(), 200_000);
    let comments = "# x\n".repeat(100_000);
    assert!(parse(&(comments + "a: 1\n")).is_ok());
}

/// Each expected text is `CODE MESSAGE at BYTE_OFFSET`.
#[test]
fn syntax_errors_have_a_message_a_location_and_help() {
    for (text, expected) in [
        ("a:\n\tb: 1\n", "RMQ001 YAML does not allow a tab here at 3"),
        ("a: 1\nb: 2\na: 3\n", "RMQ002 duplicate key `a` at 10"),
        ("a: \"x\\d\"\n", "RMQ001 invalid escape sequence in a double-quoted string at 5"),
        ("a: b: c\n", "RMQ001 unexpected `: ` where a key is not allowed at 4"),
        ("a: b: “c”\n", "RMQ001 unexpected `: ` where a key is not allowed at 4"),
        ("a: “b”：c\n  d: e\n", "RMQ001 unexpected `: ` where a key is not allowed at 18"),
        ("a: “b: c”\n", "RMQ001 found `“` (U+201C) instead of `\"` at 3"),
        ("a:\u{2003}b\nc: d\n", "RMQ001 found invisible character U+2003 instead of a space at 2"),
        ("a: {b: c，d: e}\n", "RMQ001 found `，` (U+FF0C) instead of `,` at 8"),
        ("a: [1\n", "RMQ001 unclosed bracket or brace at 3"),
        ("a: \"x\n", "RMQ001 unterminated quoted string at 3"),
        ("a: @x\n", "RMQ001 an unquoted string cannot start with this character at 3"),
        ("a: .nan\n", "RMQ001 Kubernetes does not support `.inf` or `.nan` at 3"),
        ("a: *x\n", "RMQ001 the alias refers to an undefined anchor at 3"),
        ("a: {{ .x }}\n", "RMQ001 a key cannot be a list or a mapping at 4"),
        ("%YAML 1.1\n---\na: 1\n", "RMQ001 Kubernetes does not support YAML directives at 0"),
        (
            "a\u{2028}: 1\n",
            "RMQ001 invisible character U+2028 is a line break in Kubernetes, but not in other YAML parsers at 1",
        ),
        ("a\nb: 1\n", "RMQ001 missing colon after this key at 0"),
        ("a: 1\n  b: 2\n", "RMQ001 unexpected `: ` where a key is not allowed at 8"),
        ("a:\n    b: 1\n  c: 2\n", "RMQ001 expected a `key: value` pair at 14"),
        ("a: 1\n- b\n", "RMQ001 expected a `key: value` pair at 7"),
        ("- a\nb: 1\n", "RMQ001 expected a list item at 4"),
        ("a: \"x\" y\n", "RMQ001 unexpected text after the closing quote at 7"),
        ("a: %x\n", "RMQ001 an unquoted string cannot start with this character at 3"),
        ("a: 1\nb\nc: 2\n", "RMQ001 expected a `key: value` pair at 5"),
        ("a: - b\n", "RMQ001 a block list cannot start on the same line as its key at 3"),
        ("a: [b}\n", "RMQ001 mismatched bracket '[' closed by '}' at 3"),
        ("a: \"\\u12\"\n", "RMQ001 did not find expected hexadecimal number at 3"),
        ("a: |\n    \n  x\n", "RMQ001 wrongly indented line in block scalar at 12"),
        ("a: x\n\tb\n", "RMQ001 YAML does not allow a tab here at 5"),
    ] {
        assert_eq!(parse(text).unwrap_err(), expected, "{text:?}");
    }
}
