//! Translates the command line's own text into the user's language: help, usage errors, hints and prompts.

use clap::{Arg, Command};

use crate::cli::io;
use crate::diagnostic::Message;
use crate::i18n::{Language, Localized, chinese};
use crate::output::report::Translator;

fn is_chinese() -> bool {
    io::language() == Language::Chinese
}

/// Returns the translator for reports and tables.
pub(crate) fn translator() -> Translator {
    Translator::new(io::language())
}

/// Returns a short text or template with its translation from labels.po.
pub(crate) fn label(english: &'static str) -> Localized {
    Localized(english, chinese::label(english).unwrap_or(english))
}

/// Translates a message; `None` if it stays in English.
pub(crate) fn try_translate_message(message: &Message) -> Option<String> {
    if is_chinese() { chinese::translate(message) } else { None }
}

/// Returns a message in the user's language.
pub(crate) fn translate_message(message: &Message) -> String {
    try_translate_message(message).unwrap_or_else(|| message.to_string())
}

/// Translates static text line by line. In a line with several columns, only the last column is translated.
pub(crate) fn translate_lines(text: &str) -> String {
    translate_last_column(text, |english| chinese::lookup(english).map(str::to_owned))
}

/// Translates our help texts in a command and its subcommands, before clap lays them out.
pub(crate) fn translate_help(mut definition: Command) -> Command {
    if !is_chinese() {
        return definition;
    }
    let translate = |text: &clap::builder::StyledStr| translate_lines(&text.to_string());
    if let Some(about) = definition.get_about().map(translate) {
        definition = definition.about(about);
    }
    if let Some(examples) = definition.get_after_help().map(translate) {
        definition = definition.after_help(examples);
    }
    let translate_arg = |arg: Arg| match arg.get_help().map(translate) {
        Some(help) => arg.help(help),
        None => arg,
    };
    definition.mut_args(translate_arg).mut_subcommands(translate_help)
}

/// Translates the text that clap adds to help and usage errors. clap has no API for that, so this matches patterns.
pub(crate) fn translate_clap_output(text: &str) -> String {
    translate_last_column(text, chinese::translate_clap)
}

/// Translates only the last column of each line: the text after the last double space. Earlier columns hold commands
/// and flags, and stay unchanged.
fn translate_last_column(text: &str, translate: fn(&str) -> Option<String>) -> String {
    if !is_chinese() {
        return text.to_owned();
    }
    let translate_line = |line: &str| {
        let (columns, last) = line.rfind("  ").map_or(("", line), |end| line.split_at(end + 2));
        columns.to_owned() + &translate(last.trim_end()).unwrap_or_else(|| last.to_owned())
    };
    text.split('\n').map(translate_line).collect::<Vec<_>>().join("\n")
}
