//! Quotes arguments in commands that users copy into a shell.

/// Quotes a string for a POSIX shell, unless it has only safe characters.
pub fn shell_quote(word: &str) -> String {
    let is_safe = |character: char| character.is_ascii_alphanumeric() || "/:.-_@%+=,".contains(character);
    if !word.is_empty() && word.chars().all(is_safe) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoting_prevents_shell_injection() {
        for (word, want) in
            [("a:1", "a:1"), ("", "''"), ("a b", "'a b'"), ("$(x)'y", r"'$(x)'\''y'"), ("a\n;", "'a\n;'")]
        {
            assert_eq!(shell_quote(word), want);
        }
    }
}
