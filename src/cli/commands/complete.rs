//! `rmq __complete ARGS… PREFIX`: shell completion in cobra's protocol, which kubectl uses for its plugins.
//!
//! Each line has a candidate, a tab and a description. The last line is `:` and a directive number, which tells the
//! shell whether to complete file names.

use std::ffi::OsString;

use clap::{Arg, Command, ValueHint};

use crate::render::Component;

pub(crate) const NAME: &str = "__complete";

const FILES: &str = ":0\n";
const NOTHING_ELSE: &str = ":4\n";
const FOLDERS: &str = ":16\n";

/// Returns the completions for the last argument.
pub(crate) fn answer(mut grammar: Command, words: &[OsString]) -> String {
    grammar.build();
    let words: Vec<String> = words.iter().map(|word| word.to_string_lossy().into_owned()).collect();
    let (part, before) = words.split_last().map_or(("", &[][..]), |(part, before)| (part.as_str(), before));
    let current = before.iter().fold(&grammar, |command, word| command.find_subcommand(word).unwrap_or(command));
    // For `--flag=value`, cobra's shell scripts add `--flag=` to each candidate themselves.
    if part.starts_with('-')
        && let Some((flag, part)) = part.split_once('=')
    {
        return find_flag(current, flag).map_or(NOTHING_ELSE.to_owned(), |arg| values(arg, part));
    }
    match before.last().and_then(|flag| find_flag(current, flag)) {
        Some(arg) => values(arg, part),
        None if part.starts_with('-') => flags(current, part),
        None if current.has_subcommands() => subcommands(current, part),
        None => positional(current, part),
    }
}

/// Returns the option that `word` names, if that option takes a value.
fn find_flag<'a>(command: &'a Command, word: &str) -> Option<&'a Arg> {
    let named = |arg: &Arg| match word.strip_prefix("--") {
        Some(long) => arg.get_long() == Some(long),
        None => arg.get_short().is_some_and(|short| word == format!("-{short}")),
    };
    command.get_arguments().find(|arg| arg.get_action().takes_values() && named(arg))
}

fn flags(command: &Command, part: &str) -> String {
    let shown = command.get_arguments().filter(|arg| !arg.is_hide_set());
    let named = shown.filter_map(|arg| Some((format!("--{}", arg.get_long()?), first_sentence(arg))));
    choices(named, part) + NOTHING_ELSE
}

fn first_sentence(arg: &Arg) -> String {
    let help = arg.get_help().map(ToString::to_string).unwrap_or_default();
    let short = help.split(", e.g. ").next().unwrap_or_default();
    short.split(". ").next().unwrap_or_default().to_owned()
}

fn subcommands(command: &Command, part: &str) -> String {
    let about = |command: &Command| command.get_about().map(ToString::to_string).unwrap_or_default();
    choices(command.get_subcommands().map(|command| (command.get_name().to_owned(), about(command))), part)
        + NOTHING_ELSE
}

fn positional(command: &Command, part: &str) -> String {
    command.get_positionals().last().map_or(NOTHING_ELSE.to_owned(), |arg| values(arg, part))
}

fn values(arg: &Arg, part: &str) -> String {
    match arg.get_value_hint() {
        ValueHint::FilePath | ValueHint::AnyPath | ValueHint::ExecutablePath => return FILES.to_owned(),
        ValueHint::DirPath => return FOLDERS.to_owned(),
        _ => {}
    }
    let known = arg.get_possible_values().into_iter().map(|value| value.get_name().to_owned());
    let mut names: Vec<String> = known.collect();
    if arg.get_id() == "only" {
        names.extend(Component::words().map(str::to_owned));
    }
    choices(names.into_iter().map(|name| (name, String::new())), part) + NOTHING_ELSE
}

fn choices(all: impl Iterator<Item = (String, String)>, part: &str) -> String {
    let fitting = all.filter(|(name, _)| name.starts_with(part));
    let line =
        |(name, about): (String, String)| if about.is_empty() { name + "\n" } else { format!("{name}\t{about}\n") };
    fitting.map(line).collect()
}
