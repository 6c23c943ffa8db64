//! Quotes arguments in commands that users copy into a shell.

/// Quotes a string for a POSIX shell, unless it has only safe characters.
pub fn shell_quote(arg: &str) -> String {
    let is_safe = |character: char| character.is_ascii_alphanumeric() || "/:.-_@%+=,".contains(character);
    if !arg.is_empty() && arg.chars().all(is_safe) {
        return arg.to_owned();
    }
    format!("'{}'", arg.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoting_prevents_shell_injection() {
        for (arg, want) in
            [("a:1", "a:1"), ("", "''"), ("a b", "'a b'"), ("$(x)'y", r"'$(x)'\''y'"), ("a\n;", "'a\n;'")]
        {
            assert_eq!(shell_quote(arg), want);
        }
    }
}
