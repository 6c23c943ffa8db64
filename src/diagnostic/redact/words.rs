//! Masks free text word by word: scripts, arguments, variables and config files.
//!
//! Free text can contain passwords without a telltale key name, so a word is shown only if it is known to be safe.

use std::ops::Range;

use super::{MASK, is_non_secret_field};

/// Space-separated words that are safe to show in free text: commands, RocketMQ component names and literals.
const NON_SECRET_COMMAND_WORDS: &str = "bash cat cd cp echo exec export java mqadmin mqbroker mqcontroller mqnamesrv mqproxy mqshutdown \
                        nohup sed sh sleep tail broker controller namesrv proxy true false null";

/// Decides which words of free text may be shown.
pub(crate) struct FreeTextMasker<'a> {
    /// Words that are safe to show, because `rmq` generated them or the output already contains them.
    pub(crate) public_words: Vec<&'a str>,
    /// Returns true for a RocketMQ config key whose value is safe to show.
    pub(crate) is_public_config_key: fn(&str) -> bool,
}

/// What the previous words imply about the next word.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WordContext {
    Unknown,
    /// The next word is the value of a field or option that is never secret.
    PublicValue,
    /// The words are the value of a known config key, up to the end of its line or command.
    ConfigValue,
}

impl FreeTextMasker<'_> {
    /// Returns `text` with a mask in place of the words that may be secret.
    pub(crate) fn mask_text(&self, text: &str) -> String {
        let (mut masked, mut end) = (String::new(), 0);
        for range in self.ranges_to_mask(text, 0) {
            masked.extend([text.get(end..range.start).unwrap_or_default(), MASK]);
            end = range.end;
        }
        masked + text.get(end..).unwrap_or_default()
    }

    /// Returns the byte ranges of `line` to mask, in order. Words before the offset `start` are skipped.
    pub(crate) fn ranges_to_mask(&self, line: &str, start: usize) -> Vec<Range<usize>> {
        let mut masked_ranges: Vec<Range<usize>> = Vec::new();
        let mut context = WordContext::Unknown;
        let mut previous_word_end = start;
        for range in word_ranges(line).into_iter().filter(|word| word.start >= start) {
            let separator = line.get(previous_word_end..range.start).unwrap_or_default();
            let word = line.get(range.clone()).unwrap_or_default();
            let rest = line.get(range.end..).unwrap_or_default();
            let is_shell_operator = word.starts_with(['&', '|', '>']);
            let is_flag = word.len() > 1 && word.starts_with('-') && !is_number(word);
            if context == WordContext::ConfigValue && (ends_config_value(separator) || is_shell_operator || is_flag) {
                context = WordContext::Unknown;
            }
            let (visible_len, next_context) = self.classify_word(word, rest, context);
            context = next_context;
            if visible_len != word.len() {
                // Hidden words with only whitespace between them share one mask.
                let can_share_mask = visible_len == 0 && separator.trim().is_empty();
                match masked_ranges.last_mut() {
                    Some(last) if can_share_mask && last.end == previous_word_end => last.end = range.end,
                    _ => masked_ranges.push(range.start + visible_len..range.end),
                }
            }
            previous_word_end = range.end;
        }
        masked_ranges
    }

    /// Returns the number of leading bytes of `word` that may be shown, and the context for the next word. `rest` is
    /// the text after `word`.
    fn classify_word(&self, word: &str, rest: &str, context: WordContext) -> (usize, WordContext) {
        let whole_word = word.len();
        if context == WordContext::ConfigValue {
            return (whole_word, if word.ends_with(';') { WordContext::Unknown } else { context });
        }
        if let Some(key) = parse_yaml_key(word, rest) {
            let is_public = is_non_secret_field(key) || (self.is_public_config_key)(key);
            return (whole_word, if is_public { WordContext::PublicValue } else { WordContext::Unknown });
        }
        // Punctuation is always shown. A lone `:` is between a key and its value, so it keeps the context.
        if !word.contains(char::is_alphanumeric) {
            return (whole_word, if word == ":" { context } else { WordContext::Unknown });
        }
        let (name, value) = word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
        let is_assignment = value.is_some() || rest.trim_start().starts_with('=');
        if (self.is_public_config_key)(config_key(name)) && is_assignment {
            return (whole_word, if word.ends_with(';') { WordContext::Unknown } else { WordContext::ConfigValue });
        }
        if context == WordContext::PublicValue || self.public_words.contains(&word) || is_non_secret_word(word) {
            let is_name_server_option = matches!(word, "-n" | "--namesrvAddr");
            return (whole_word, if is_name_server_option { WordContext::PublicValue } else { WordContext::Unknown });
        }
        (value.map_or(0, |value| self.visible_assignment_len(name, value)), WordContext::Unknown)
    }

    /// Returns how many leading bytes of `NAME=VALUE` may be shown: none unless the name is safe, and all only if the
    /// value is safe too.
    fn visible_assignment_len(&self, name: &str, value: &str) -> usize {
        let is_public = |word: &str| self.public_words.contains(&word);
        // Up to three characters are too short for a variable name, and numbers that short are not treated as secrets.
        let is_variable = name.len() > 3 && name.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
        let is_safe_name = is_public(name) || config_key(name) != name || is_variable || is_option(name);
        if !is_safe_name {
            return 0;
        }
        let is_safe_value = is_public(value)
            || matches!(value, "" | "true" | "false")
            || (value.len() <= 3 && is_number(value))
            || name.ends_with("namesrv.addr");
        let value_start = name.len() + "=".len();
        if is_safe_value { value_start + value.len() } else { value_start }
    }
}

/// Splits a line at whitespace, quotes, brackets, commas and backslash escapes, and returns the words' byte ranges.
pub(crate) fn word_ranges(line: &str) -> Vec<Range<usize>> {
    let (mut ranges, mut follows_backslash) = (Vec::<Range<usize>>::new(), false);
    for (index, character) in line.char_indices() {
        let is_escaped_whitespace = follows_backslash && matches!(character, 'n' | 'r' | 't');
        follows_backslash = character == '\\' && !follows_backslash;
        if is_escaped_whitespace || character.is_whitespace() || "\\\"',[]{}".contains(character) {
            continue;
        }
        match ranges.last_mut().filter(|last| last.end == index) {
            Some(last) => last.end += character.len_utf8(),
            None => ranges.push(index..index + character.len_utf8()),
        }
    }
    ranges
}

/// Splits a text at whitespace, quotes, brackets, commas and backslash escapes, and returns the words.
pub(crate) fn word_texts(text: &str) -> impl Iterator<Item = &str> {
    word_ranges(text).into_iter().filter_map(|word| text.get(word))
}

/// Returns the key if `word` is a YAML or JSON key, as in `key:` or `"key":`. `rest` is the text after `word`.
pub(crate) fn parse_yaml_key<'a>(word: &'a str, rest: &str) -> Option<&'a str> {
    let is_quoted =
        rest.trim_start_matches('\\').strip_prefix('"').is_some_and(|next| next.trim_start().starts_with(':'));
    let key = if is_quoted { word } else { word.strip_suffix(':')? };
    let is_allowed = |character: char| character.is_ascii_alphanumeric() || "._-/".contains(character);
    (key.starts_with(|first: char| first.is_ascii_alphabetic()) && key.chars().all(is_allowed)).then_some(key)
}

/// Removes the prefix of a JVM property, or of a `--set` path such as `broker.config.`.
fn config_key(name: &str) -> &str {
    match name.split_once(".config.").or_else(|| name.split_once(".configUnchecked.")) {
        Some(("broker" | "namesrv" | "controller" | "proxy", key)) => key,
        _ => name.trim_start_matches("-D"),
    }
}

/// Returns true if `separator`, the text between two words, ends the value of a config key.
fn ends_config_value(separator: &str) -> bool {
    separator.contains(['"', '\'', ']'])
        || separator.contains(", ")
        || separator.contains('\n')
        || separator.contains("\\n")
        || separator.contains("\\r")
}

fn is_number(word: &str) -> bool {
    word.parse::<i64>().is_ok()
}

/// Returns true for an option such as `-c` or `--long-option`. Returns false if a value is attached, as in `-pSECRET`.
fn is_option(word: &str) -> bool {
    match word.as_bytes() {
        [b'-', b'-', name @ ..] => name.iter().all(|byte| byte.is_ascii_lowercase() || *byte == b'-'),
        // The multi-letter options with one dash are listed, because any other could be `-p` with a password.
        [b'-', _] | b"-pc" | b"-bc" | b"-pm" | b"-server" => true,
        _ => false,
    }
}

/// Returns true for a word that is always safe to show: a known command, an option, a small number, a JVM flag, a
/// variable reference, or the path of a script or config file.
fn is_non_secret_word(word: &str) -> bool {
    let word = word.trim_end_matches(';');
    let variable = word.strip_prefix('$').map(|name| name.trim_matches(['(', ')']));
    let is_variable = variable.is_some_and(|name| name.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_'));
    let is_small_number = word.len() <= 3 && is_number(word);
    // `-XX:OnError` and similar flags contain a shell command.
    let is_jvm_flag =
        ["-Xm", "-Xss", "-XX:"].iter().any(|prefix| word.starts_with(prefix)) && !word.starts_with("-XX:On");
    is_option(word) || is_small_number || is_jvm_flag || is_variable || is_command_or_config_path(word)
}

/// Returns true for the name or path of a known command, a script or a config file.
fn is_command_or_config_path(word: &str) -> bool {
    let is_path = word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/._-$()".contains(&byte));
    if !is_path {
        return false;
    }
    let file = word.rsplit('/').next().unwrap_or_default();
    NON_SECRET_COMMAND_WORDS.split(' ').any(|command| command == file)
        || [".conf", ".json", ".properties", ".sh", ".xml", ".yml"].iter().any(|end| file.ends_with(end))
}
