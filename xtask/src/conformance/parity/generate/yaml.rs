//! Serialises values as YAML in several equivalent styles.

use serde_json::Value;

/// A YAML formatting style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Indented blocks.
    Block,
    /// Indented blocks with a comment and CRLF line endings.
    BlockWithCrlf,
    /// One line of JSON.
    Flow,
}

/// Returns the text of a mapping.
pub fn to_yaml(value: &Value, style: Style) -> String {
    match style {
        Style::Flow => format!("{value}\n"),
        Style::Block => to_block_yaml(value),
        Style::BlockWithCrlf => format!("# 值 – values\n{}", to_block_yaml(value)).replace('\n', "\r\n"),
    }
}

fn to_block_yaml(value: &Value) -> String {
    let mut text = String::new();
    write_block(value, 0, &mut text);
    text
}

/// Writes a non-empty mapping or list in block style, and any other value on one line.
fn write_block(value: &Value, indent: usize, text: &mut String) {
    let pad = "  ".repeat(indent);
    match value {
        Value::Object(map) if !map.is_empty() => {
            for (key, value) in map {
                text.extend([pad.as_str(), &format_scalar(&Value::String(key.clone())), ":"]);
                write_nested(value, indent, text);
            }
        }
        Value::Array(list) if !list.is_empty() => {
            for value in list {
                text.extend([pad.as_str(), "-"]);
                write_nested(value, indent, text);
            }
        }
        _ => text.extend([pad.as_str(), &format_scalar(value), "\n"]),
    }
}

/// Writes the value after a key or a list dash. Only a non-empty mapping or list starts on a new line.
fn write_nested(value: &Value, indent: usize, text: &mut String) {
    let fits_on_same_line = match value {
        Value::Object(map) => map.is_empty(),
        Value::Array(list) => list.is_empty(),
        _ => true,
    };
    if fits_on_same_line {
        text.extend([" ", &format_scalar(value), "\n"]);
    } else {
        text.push('\n');
        write_block(value, indent + 1, text);
    }
}

/// Formats a value as JSON, which is valid YAML. Omits the quotes where a plain scalar is unambiguous.
fn format_scalar(value: &Value) -> String {
    match value.as_str() {
        Some(text) if is_safe_unquoted(text) => text.to_owned(),
        _ => value.to_string(),
    }
}

fn is_safe_unquoted(text: &str) -> bool {
    let is_safe_char = |c: char| c.is_ascii_alphanumeric() || "._/-".contains(c);
    let reserved = ["true", "false", "null", "yes", "no", "on", "off", "y", "n", "nan", "inf"];
    text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.chars().all(is_safe_char)
        && !reserved.contains(&text.to_ascii_lowercase().as_str())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_style_holds_the_same_values() {
        let value = json!({"a": {"b": [1, "x", {"c": "yes"}], "d": {}}, "e 1": "04"});
        let expected = "a:\n  b:\n    - 1\n    - x\n    -\n      c: \"yes\"\n  d: {}\n\"e 1\": \"04\"\n";
        assert_eq!(to_yaml(&value, Style::Block), expected);
        assert_eq!(to_yaml(&value, Style::BlockWithCrlf), format!("# 值 – values\n{expected}").replace('\n', "\r\n"));
        assert_eq!(to_yaml(&value, Style::Flow).trim_end(), value.to_string());
    }
}
