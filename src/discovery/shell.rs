//! A minimal shell parser that splits a script into simple commands.

use std::ops::Range;

/// A parsed shell script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Script {
    /// The script's commands, in order.
    pub(crate) commands: Vec<Command>,
    /// True if the script has only simple commands: no condition, loop, function, subshell or here-document.
    pub(crate) is_plain: bool,
}

/// One simple command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Command {
    /// The command's words, without quotes.
    pub(crate) words: Vec<String>,
    /// The byte range of each word in the script.
    pub(crate) places: Vec<Range<usize>>,
    /// The command's byte range in the script.
    pub(crate) range: Range<usize>,
    /// The shell operator that ends the command.
    pub(crate) end: Terminator,
}

/// The operator after a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Terminator {
    /// A newline, a semicolon or the end of the script.
    #[default]
    Line,
    /// `&&` or `||`.
    Condition,
    /// `|`.
    Pipe,
    /// `&`.
    Background,
}

/// Words that begin a compound command, or that change signal handling.
const CONTROL_KEYWORDS: [&str; 18] = [
    "if", "then", "else", "elif", "fi", "for", "while", "until", "do", "done", "case", "esac", "function", "trap",
    "wait", "{", "}", "!",
];

/// Parses a shell script.
pub(crate) fn read(text: &str) -> Script {
    let mut parser =
        Parser { text, offset: 0, script: Script { is_plain: true, ..Script::default() }, current_command: None };
    while let Some(character) = parser.peek() {
        parser.parse_token(character);
    }
    parser.end_command(Terminator::Line);
    parser.script
}

/// The commands that cannot write a config file, unless their arguments name such a file.
const NON_WRITING_COMMANDS: [&str; 12] =
    ["cd", "chown", "date", "echo", "env", "exec", "exit", "export", "mkdir", "set", "sleep", "ulimit"];

/// Returns true if a command other than the one at `program_range` may write a RocketMQ config file.
pub(super) fn may_write_config(text: &str, program_range: &Range<usize>) -> bool {
    let script = read(text);
    let mut others = script.commands.iter().filter(|command| command.range.start != program_range.start);
    // A script with control flow is not analysed, so it may write anything.
    let has_control_flow = !script.is_plain;
    has_control_flow || others.any(command_may_write_config)
}

/// Returns true if a command names a config file, or runs a program that is not known to leave config files unchanged.
fn command_may_write_config(command: &Command) -> bool {
    let words = &command.words;
    let names_config_file = words.iter().any(|word| word.contains(".conf") || word.contains(".properties"));
    let starts_server = words.iter().any(|word| word.ends_with("mqnamesrv") || word.ends_with("mqbroker"));
    let is_harmless = starts_server || words.first().is_some_and(|word| NON_WRITING_COMMANDS.contains(&word.as_str()));
    names_config_file || !is_harmless
}

/// The state while splitting a shell script into commands. `offset` is the byte position in `text`.
struct Parser<'a> {
    text: &'a str,
    offset: usize,
    script: Script,
    current_command: Option<Command>,
}

impl Parser<'_> {
    fn rest(&self) -> &str {
        self.text.get(self.offset..).unwrap_or_default()
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// If the remaining input starts with `text`, consumes `text` and returns true. Otherwise consumes nothing.
    fn skip_prefix(&mut self, text: &str) -> bool {
        let matches = self.rest().starts_with(text);
        self.offset += if matches { text.len() } else { 0 };
        matches
    }

    /// Consumes the whitespace, comment, operator or word that starts with `character`, the next character of the text.
    fn parse_token(&mut self, character: char) {
        match character {
            ' ' | '\t' | '\r' => self.offset += 1,
            // A line continuation, which the guard has already consumed.
            '\\' if self.skip_prefix("\\\n") || self.skip_prefix("\\\r\n") => {}
            '#' => {
                let comment = self.rest();
                self.offset += comment.find('\n').unwrap_or(comment.len());
            }
            '\n' | ';' => {
                self.offset += 1;
                self.end_command(Terminator::Line);
            }
            '&' if self.skip_prefix("&&") => self.end_command(Terminator::Condition),
            '|' if self.skip_prefix("||") => self.end_command(Terminator::Condition),
            // `&>` is a redirection, which is read as a word.
            '&' if !self.rest().starts_with("&>") => {
                self.offset += 1;
                self.end_command(Terminator::Background);
            }
            '|' => {
                self.offset += 1;
                self.end_command(Terminator::Pipe);
            }
            // A subshell or a function, so the script does not consist of simple commands only.
            '(' | ')' => {
                self.offset += 1;
                self.script.is_plain = false;
                self.end_command(Terminator::Line);
            }
            _ => self.read_word(),
        }
    }

    fn end_command(&mut self, terminator: Terminator) {
        if let Some(command) = self.current_command.take() {
            self.script.commands.push(Command { end: terminator, ..command });
        }
    }

    /// Reads one shell word without its quotes and escapes, and appends it to the current command.
    fn read_word(&mut self) {
        let start = self.offset;
        let mut word = String::new();
        while let Some(character) = self.peek().filter(|ch| !self.ends_word(*ch)) {
            match character {
                '\'' => self.read_single_quoted(&mut word),
                '"' => self.read_double_quoted(&mut word),
                '\\' => {
                    self.offset += 1;
                    self.consume_char(&mut word);
                }
                '$' if self.rest().starts_with("$(") => self.read_substitution(&mut word),
                '`' => {
                    self.script.is_plain = false;
                    self.consume_char(&mut word);
                }
                _ => self.consume_char(&mut word),
            }
        }
        self.push_word(word, start);
    }

    /// Returns true if an unquoted character ends the current word. An `&` next to `>` is part of a redirection.
    fn ends_word(&self, character: char) -> bool {
        let before = self.text.get(..self.offset).unwrap_or_default();
        match character {
            ' ' | '\t' | '\r' | '\n' | ';' | '|' | '(' | ')' => true,
            '&' => !before.ends_with('>') && !self.rest().starts_with("&>"),
            _ => false,
        }
    }

    /// Appends a word that began at byte `start` to the current command. Records whether the word starts a
    /// here-document or a compound command, in which case the script is not plain.
    fn push_word(&mut self, word: String, start: usize) {
        let end = self.offset;
        self.script.is_plain &= !word.contains("<<");
        let command = self.current_command.get_or_insert_with(|| Command { range: start..end, ..Command::default() });
        if command.words.is_empty() && CONTROL_KEYWORDS.contains(&word.as_str()) {
            self.script.is_plain = false;
        }
        command.words.push(word);
        command.places.push(start..end); // The byte range of the word.
        command.range.end = end;
    }

    fn consume_char(&mut self, word: &mut String) {
        if let Some(character) = self.peek() {
            word.push(character);
            self.offset += character.len_utf8();
        }
    }

    /// Skips the opening `'`, appends the quoted text to `word`, and skips the closing `'` if there is one.
    fn read_single_quoted(&mut self, word: &mut String) {
        self.offset += 1;
        let rest = self.text.get(self.offset..).unwrap_or_default();
        let length = rest.find('\'').unwrap_or(rest.len());
        word.push_str(rest.get(..length).unwrap_or_default());
        self.offset = (self.offset + length + 1).min(self.text.len());
    }

    /// Skips the opening `"`, appends the unescaped text to `word`, and skips the closing `"` if there is one.
    fn read_double_quoted(&mut self, word: &mut String) {
        self.offset += 1;
        while let Some(character) = self.peek() {
            match character {
                '"' => {
                    self.offset += 1;
                    return;
                }
                '\\' if self.at_escape_sequence() => {
                    self.offset += 1;
                    self.consume_char(word);
                }
                '$' if self.rest().starts_with("$(") => self.read_substitution(word),
                _ => self.consume_char(word),
            }
        }
    }

    /// Returns true if the current backslash is an escape. Inside double quotes, it escapes only a few characters.
    fn at_escape_sequence(&self) -> bool {
        self.rest().chars().nth(1).is_some_and(|next| matches!(next, '"' | '\\' | '$' | '`' | '\n'))
    }

    /// Consumes `$(…)` verbatim.
    fn read_substitution(&mut self, word: &mut String) {
        let mut depth = 0_u32;
        while let Some(character) = self.peek() {
            depth += u32::from(character == '(');
            self.consume_char(word);
            if character == ')' {
                depth = depth.saturating_sub(1);
                if depth == 0 {
                    return;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a script and returns it in compact form: `_` joins words, `/` joins commands, and a final `?` marks a
    /// script that is not plain.
    fn parse_and_summarize(text: &str) -> String {
        let script = read(text);
        let command = |command: &Command| {
            let end = match command.end {
                Terminator::Line => "",
                Terminator::Condition => " &&",
                Terminator::Pipe => " |",
                Terminator::Background => " &",
            };
            format!("{}{end}", command.words.join("_"))
        };
        let commands: Vec<String> = script.commands.iter().map(command).collect();
        commands.join("/") + if script.is_plain { "" } else { "?" }
    }

    #[test]
    fn simple_commands_are_split() {
        // In the expected text, `_` joins words and `/` joins commands. A final `?` marks a script that has more than
        // simple commands.
        for (text, want) in [
            ("", ""),
            ("cd ../bin && sh mqbroker -c /a.conf", "cd_../bin &&/sh_mqbroker_-c_/a.conf"),
            ("sh mqbroker \\\n  -c '/a b.conf'; # end", "sh_mqbroker_-c_/a b.conf"),
            ("./mqnamesrv &\ntail -f x.log", "./mqnamesrv &/tail_-f_x.log"),
            ("java -cp \"$HOME/lib/*\" X >> a.log 2>&1", "java_-cp_$HOME/lib/*_X_>>_a.log_2>&1"),
            ("java X &> a.log", "java_X_&>_a.log"),
            ("a | tee b", "a |/tee_b"),
            ("echo $(hostname -f | cut -d. -f1) b", "echo_$(hostname -f | cut -d. -f1)_b"),
            ("if [ -f a ]; then b; fi", "if_[_-f_a_]/then_b/fi?"),
            ("(a)", "a?"),
            ("cat <<EOF\nx\nEOF", "cat_<<EOF/x/EOF?"),
            ("trap 'kill 1' TERM; a", "trap_kill 1_TERM/a?"),
            ("a \"b\\\"c\" d\\ e", "a_b\"c_d e"),
            ("a 'open", "a_open"),
        ] {
            assert_eq!(parse_and_summarize(text), want, "{text:?}");
        }
    }

    #[test]
    fn commands_have_their_byte_range() {
        let text = "cd /x && sh  mqbroker -c 'a' ; b";
        let slices: Vec<&str> =
            read(text).commands.iter().map(|command| text.get(command.range.clone()).unwrap()).collect();
        assert_eq!(slices, ["cd /x", "sh  mqbroker -c 'a'", "b"]);
    }
}
