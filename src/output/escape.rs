//! One escaping function per output format, so that names and values from the input cannot inject markup.
//!
//! Shell arguments go through [`crate::render::shell_quote`], and JSON through `serde_json`.

/// Escapes text for terminals and shell comments. The result is one line without control or bidirectional characters.
pub(crate) fn one_line(text: &str) -> String {
    text.chars()
        .map(|character| if matches!(character, '\n' | '\t') { ' ' } else { replace_control(character) })
        .collect()
}

/// Replaces a character that moves the cursor, ends a line or reorders the text around it.
pub(super) fn replace_control(character: char) -> char {
    match character {
        // Unicode's bidirectional controls, and its line and paragraph separators.
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => '?',
        // Unicode's Control Pictures, such as ␛, start at U+2400.
        '\0'..='\u{1f}' => char::from_u32(0x2400 + u32::from(character)).unwrap_or('?'),
        control if control.is_control() => '?',
        other => other,
    }
}

/// Escapes a CSV field (RFC 4180). A leading apostrophe keeps spreadsheets from evaluating the field as a formula.
pub(super) fn csv(text: &str) -> String {
    let guard = if text.trim_start().starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    let text = guard.to_owned() + &one_line(text);
    if text.contains([',', '"']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

/// Escapes a line of GitHub or GitLab Markdown. Code spans in single backticks are kept.
/// If a backtick is unpaired or doubled, the entire line is escaped.
#[cfg(feature = "chinese")]
pub(super) fn markdown(text: &str) -> String {
    let text = one_line(text);
    let has_unpaired_backtick = !text.matches('`').count().is_multiple_of(2);
    if has_unpaired_backtick || text.contains("``") {
        return escape_markdown_text(&text);
    }
    // Splitting at backticks puts the code spans at odd indexes.
    let escape_piece =
        |(index, piece): (usize, &str)| if index % 2 == 0 { escape_markdown_text(piece) } else { piece.to_owned() };
    text.split('`').enumerate().map(escape_piece).collect::<Vec<_>>().join("`")
}

/// Escapes Markdown outside code spans.
#[cfg(feature = "chinese")]
fn escape_markdown_text(text: &str) -> String {
    let mut escaped = String::new();
    for (index, character) in text.char_indices() {
        let (before, after) = text.split_at(index);
        let is_list_marker = index == 0 && matches!(character, '-' | '+');
        if "\\`*_[]<>&~|$#!".contains(character) || is_list_marker {
            escaped.push('\\');
        }
        escaped.push(character);
        // GitHub turns mentions, issue references and bare URLs into links, even if they are escaped. Inserting a
        // Unicode word joiner prevents the link.
        let starts_reference =
            matches!(character, '@' | '#' | '!') && after.chars().nth(1).is_some_and(|next| next != ' ');
        let is_in_url = after.starts_with("://") || (character == '.' && before.ends_with("www"));
        if starts_reference || is_in_url {
            escaped.push_str("&#8288;");
        }
    }
    escaped
}

/// Escapes the message of a GitHub Actions workflow command.
#[cfg(feature = "cli")]
pub(super) fn github_message(lines: &[&str]) -> String {
    lines.iter().map(|line| one_line(line).replace('%', "%25")).collect::<Vec<_>>().join("%0A")
}

/// Escapes a property of a GitHub Actions workflow command.
#[cfg(feature = "cli")]
pub(super) fn github_property(text: &str) -> String {
    github_message(&[text]).replace(':', "%3A").replace(',', "%2C")
}

/// Escapes a SARIF message, in which `[text](target)` is a link (§3.11.6) and `{0}` a placeholder (§3.11.5).
#[cfg(feature = "cli")]
pub(super) fn sarif_message(lines: &[&str]) -> String {
    let mut text = lines.iter().map(|line| one_line(line)).collect::<Vec<_>>().join("\n");
    if text.contains("](") {
        text = text.replace('\\', "\\\\").replace('[', "\\[").replace(']', "\\]");
    }
    if text.split('{').skip(1).any(|rest| rest.starts_with(|next: char| next.is_ascii_digit())) {
        text = text.replace('{', "{{").replace('}', "}}");
    }
    text
}

/// Encodes a file path as a URI reference (RFC 3986).
#[cfg(feature = "cli")]
pub(super) fn uri(path: &str) -> String {
    let encode = |path: &str| -> String {
        let encode_byte = |byte: u8| match byte {
            b'\\' => "/".to_owned(),
            _ if byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte) => char::from(byte).to_string(),
            _ => format!("%{byte:02X}"),
        };
        path.bytes().map(encode_byte).collect()
    };
    match (path.as_bytes(), path.split_at_checked(2)) {
        ([b'/', ..], _) => format!("file://{}", encode(path)),
        // An absolute Windows path, such as `C:\a`.
        ([letter, b':', b'/' | b'\\', ..], Some((drive, rest))) if letter.is_ascii_alphabetic() => {
            format!("file:///{drive}{}", encode(rest))
        }
        _ => encode(path),
    }
}

#[cfg(all(test, feature = "cli"))]
mod tests {
    use super::*;

    #[test]
    fn markdown_keeps_code_spans_and_escapes_everything_else() {
        for (text, expected) in [
            ("Set `a_b*` to 1.", "Set `a_b*` to 1."),
            ("a_b *c* <i> [x](y) &amp; \\", r"a\_b \*c\* \<i\> \[x\](y) \&amp; \\"),
            ("`a` ` <b>", r"\`a\` \` \<b\>"),
            ("``<b>``", r"\`\`\<b\>\`\`"),
            ("@team #12 http://a www.b", r"@&#8288;team \#&#8288;12 http:&#8288;//a www.&#8288;b"),
            ("- a\n# b", r"\- a \# b"),
        ] {
            assert_eq!(markdown(text), expected);
        }
    }

    #[test]
    fn sarif_escapes_links_placeholders_and_file_paths() {
        assert_eq!(sarif_message(&["`containers[0]` is `{}`", "a\u{1b}b"]), "`containers[0]` is `{}`\na␛b");
        assert_eq!(sarif_message(&[r"[a\](b) {0}"]), r"\[a\\\](b) {{0}}");
        for (path, expected) in [
            ("./a b#1?.yaml", "./a%20b%231%3F.yaml"),
            ("a:b/值.yaml", "a%3Ab/%E5%80%BC.yaml"),
            ("/a/%.yaml", "file:///a/%25.yaml"),
            (r"C:\a\b.yaml", "file:///C:/a/b.yaml"),
        ] {
            assert_eq!(uri(path), expected);
        }
    }

    #[test]
    fn csv_fields_are_never_formulas() {
        for (text, expected) in [("a", "a"), ("a,\"b\"", "\"a,\"\"b\"\"\""), ("=1+1", "'=1+1"), ("a\n@b", "a @b")] {
            assert_eq!(csv(text), expected);
        }
    }
}
