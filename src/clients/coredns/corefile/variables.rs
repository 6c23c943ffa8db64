//! Environment variable references in a Corefile: `{$NAME}` and `{%NAME%}`.

use super::Token;

/// Removes all variable references, as CoreDNS does if the variables are unset.
pub(super) fn strip_variables(text: &str) -> String {
    strip_references(&strip_references(text, "{%", "%}"), "{$", "}")
}

/// Removes variable references from a token, and sets `has_variable` if there were any.
pub(super) fn strip_from_token(token: &mut Token) {
    let text = strip_variables(&token.text);
    token.has_variable |= text != token.text;
    token.text = text;
}

/// The maximum number of references to remove from one token. Each needs a pass over the text.
const MAX_VARIABLE_REFERENCES: usize = 100;

/// Removes the references that are delimited by `open` and `close`. As in CoreDNS, an empty name ends the search.
fn strip_references(text: &str, open: &str, close: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..MAX_VARIABLE_REFERENCES {
        let Some(rest) = text.find(open).and_then(|start| text.get(start..)) else { break };
        match rest.find(close).and_then(|end| rest.get(..end + close.len())) {
            Some(reference) if reference.len() > open.len() + close.len() => text = text.replace(reference, ""),
            _ => return text,
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_stripping_matches_coredns() {
        for (text, expected) in [
            ("{$A}:53", ":53"),
            ("a{%B%}c", "ac"),
            // An empty name ends the search, so the later reference is kept too.
            ("{$}{$A}", "{$}{$A}"),
            ("{%}", "{%}"),
            ("{%%}", "{%%}"),
            ("{$A", "{$A"),
            // Removing `{$A}` leaves `{$B}`, which is then removed too.
            ("{{$A}$B}", ""),
            ("{$A}{$A}x", "x"),
            ("$A {", "$A {"),
        ] {
            assert_eq!(strip_variables(text), expected, "{text}");
        }
    }
}
