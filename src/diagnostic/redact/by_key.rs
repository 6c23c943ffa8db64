//! Detects secrets by their key: `password: x`, `-Da.password=x`, `"password":"x"`, `--password x`.

use std::ops::Range;

use super::{TextKind, is_secret_name, is_secret_reference_key};

/// The characters that can surround a key or value. The backslash covers escaped quotes in embedded JSON.
const QUOTES: [char; 3] = ['\\', '"', '\''];
const WHITESPACE: [char; 2] = [' ', '\t'];

/// Returns the range of the value after `word`, if `word` is the key of a secret.
pub(super) fn find_secret(text: &str, word: &Range<usize>, kind: TextKind) -> Option<Range<usize>> {
    let name = text.get(word.clone())?;
    let rest = text.get(word.end..)?;
    let value = value_after_key(name, rest, kind)?;
    // In a file, any `value:` field may hold a secret, as in the `env` of a container.
    let may_be_secret = is_secret_name(name) || (kind == TextKind::Lines && name == "value");
    if !may_be_secret {
        return None;
    }
    // A mapping such as `secret: {secretName: a}` only refers to a secret.
    if is_secret_reference_key(name) && is_collection(value) {
        return None;
    }
    let start = text.len() - value.len();
    // In JSON that is embedded in a string, backslashes precede the opening quote.
    let escape_depth = value.len() - value.trim_start_matches('\\').len();
    let opening_quote = value.trim_start_matches('\\').chars().next().filter(|first| QUOTES.contains(first));
    let secret = match opening_quote {
        Some(quote) => {
            let after_quote = start + escape_depth + 1;
            after_quote..find_closing_quote(text, after_quote, escape_depth, quote)
        }
        None => start..unquoted_value_end(text, word.start, start),
    };
    if is_secret_name(name) {
        return Some(secret);
    }
    // The key is `value`, which is safe to show if it holds only JVM options.
    if text.get(secret.clone()).is_some_and(is_jvm_options) { None } else { Some(secret) }
}

/// Returns true if the value consists only of JVM options. Such a value is not masked as a whole: each option is
/// checked by its own name.
fn is_jvm_options(value: &str) -> bool {
    let is_option = |word: &str| {
        let is_known = ["-Xm", "-Xs", "-XX:", "-Xlog"].iter().any(|start| word.starts_with(start));
        is_known || word == "-server" || (word.starts_with("-D") && word.contains('='))
    };
    // Skip the header of a YAML block scalar.
    let mut words = value.split_whitespace().skip_while(|word| word.starts_with(['>', '|'])).peekable();
    words.peek().is_some() && words.all(is_option)
}

/// Returns the part of `rest` that begins with the value of the key `name`; `None` if no value follows the key. `rest`
/// is the text after the key.
fn value_after_key<'a>(name: &str, rest: &'a str, kind: TextKind) -> Option<&'a str> {
    let after_key = rest.trim_start_matches(QUOTES);
    let after_whitespace = after_key.trim_start_matches(WHITESPACE);
    if let Some(value) = after_whitespace.strip_prefix([':', '=']) {
        return Some(value.trim_start_matches(WHITESPACE));
    }
    if !name.starts_with('-') {
        // In a file, whitespace alone can separate a key from its value, as in a Corefile.
        let has_whitespace = after_whitespace.len() < after_key.len();
        let allows_whitespace_separator = kind == TextKind::Lines && name != "value";
        return (allows_whitespace_separator && has_whitespace).then_some(after_whitespace);
    }
    // The argument of a command-line option may be a separate list item.
    let next_item = after_key.trim_start_matches([' ', '\t', '\r', '\n', ',']);
    let argument = next_item.strip_prefix("- ").unwrap_or(next_item);
    let is_option = argument.trim_start_matches(QUOTES).starts_with('-');
    let has_separator = argument.len() < after_key.len();
    (has_separator && !is_option).then_some(argument)
}

/// Returns true if a value is a mapping or a list of mappings.
fn is_collection(value: &str) -> bool {
    let first = value.trim_start();
    let starts_on_next_line = value.starts_with(['\r', '\n']);
    first.starts_with('{')
        || first.starts_with("[{")
        || (starts_on_next_line && first.lines().next().is_some_and(|line| line.contains(':')))
}

/// Returns the offset of the quote that closes the string at `value_start`, or the end of the text if there is none.
///
/// `escape_depth` is the number of backslashes before the opening quote, as in JSON embedded in a string.
fn find_closing_quote(text: &str, value_start: usize, escape_depth: usize, quote: char) -> usize {
    let rest = text.get(value_start..).unwrap_or_default();
    let is_closing = |offset: &usize| {
        let (inside, from_quote) = rest.split_at_checked(*offset).unwrap_or_default();
        let backslashes = inside.len() - inside.trim_end_matches('\\').len();
        let is_escaped_like_opening =
            if escape_depth == 0 { backslashes % 2 == 0 } else { backslashes == escape_depth };
        // If word characters or another quote directly follow a quote, that quote is part of the secret.
        let continues_value =
            |next: char| next == quote || !next.is_ascii() || next.is_ascii_alphanumeric() || "_-./:=".contains(next);
        let ends_value = !from_quote.chars().nth(1).is_some_and(continues_value);
        is_escaped_like_opening && ends_value
    };
    let end = rest.match_indices(quote).map(|(offset, _)| offset).find(is_closing);
    end.map_or(text.len(), |end| value_start + end - escape_depth)
}

/// Returns the end offset of an unquoted value. The value includes the following lines that are nested under its key.
/// The key begins at `key_start`.
fn unquoted_value_end(text: &str, key_start: usize, value_start: usize) -> usize {
    let before = text.get(..key_start).unwrap_or_default().trim_end_matches(QUOTES);
    let key_column = before.len() - before.rfind('\n').map_or(0, |newline| newline + 1);
    let mut lines = text.get(value_start..).unwrap_or_default().split_inclusive('\n');
    let first_line = lines.next().unwrap_or_default();
    let mut line_end = value_start + first_line.len();
    let mut end = value_start + first_line.trim_end_matches(['\r', '\n']).len();
    for line in lines {
        let content = line.trim_start_matches(' ');
        let indent = line.len() - content.len();
        line_end += line.len();
        if content.trim_end().is_empty() {
            continue;
        }
        // A YAML list item may have the same indentation as its key.
        let is_nested = indent > key_column || (indent == key_column && content.starts_with('-'));
        if !is_nested {
            break;
        }
        let line_break_length = line.len() - line.trim_end_matches(['\r', '\n']).len();
        end = line_end - line_break_length;
    }
    end
}
