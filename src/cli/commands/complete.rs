//! `rmq __complete ARGS… PREFIX`: shell completion in cobra's protocol, which kubectl uses for its plugins.
//!
//! Each line has a candidate, a tab and a description. The last line is `:` and a directive number, which tells the
//! shell whether to complete file names.

use std::ffi::OsString;

use clap::{Arg, Command, ValueHint};

use crate::render::selectors;

pub(crate) const COMMAND_NAME: &str = "__complete";

/// cobra's `ShellCompDirectiveDefault`: the shell completes file names.
const DIRECTIVE_FILES: &str = ":0\n";
/// cobra's `ShellCompDirectiveNoFileComp`: the shell offers only the listed candidates.
const DIRECTIVE_NO_FILES: &str = ":4\n";
/// cobra's `ShellCompDirectiveFilterDirs`: the shell completes directory names.
const DIRECTIVE_DIRECTORIES: &str = ":16\n";

/// Returns the completions for the last argument.
pub(crate) fn completions(mut definition: Command, args: &[OsString]) -> String {
    definition.build();
    let args: Vec<String> = args.iter().map(|arg| arg.to_string_lossy().into_owned()).collect();
    let (prefix, preceding_args) = args.split_last().map_or(("", &[][..]), |(last, rest)| (last.as_str(), rest));
    let subcommand =
        preceding_args.iter().fold(&definition, |command, arg| command.find_subcommand(arg).unwrap_or(command));
    // For `--flag=value`, complete only the value: cobra's shell scripts prepend `--flag=` to each candidate.
    if prefix.starts_with('-')
        && let Some((flag, value_prefix)) = prefix.split_once('=')
    {
        let Some(arg) = find_flag(subcommand, flag) else { return DIRECTIVE_NO_FILES.to_owned() };
        return complete_values(arg, value_prefix);
    }
    match preceding_args.last().and_then(|flag| find_flag(subcommand, flag)) {
        Some(arg) => complete_values(arg, prefix),
        None if prefix.starts_with('-') => complete_flags(subcommand, prefix),
        None if subcommand.has_subcommands() => complete_subcommands(subcommand, prefix),
        None => complete_positional(subcommand, prefix),
    }
}

/// Looks up an option that takes a value by its `--long` or `-s` flag.
fn find_flag<'a>(command: &'a Command, flag: &str) -> Option<&'a Arg> {
    let matches_flag = |arg: &Arg| match flag.strip_prefix("--") {
        Some(long) => arg.get_long() == Some(long),
        None => arg.get_short().is_some_and(|short| flag == format!("-{short}")),
    };
    command.get_arguments().find(|arg| arg.get_action().takes_values() && matches_flag(arg))
}

fn complete_flags(command: &Command, prefix: &str) -> String {
    let visible = command.get_arguments().filter(|arg| !arg.is_hide_set());
    let named = visible.filter_map(|arg| Some((format!("--{}", arg.get_long()?), help_text(arg))));
    format_candidates(named, prefix) + DIRECTIVE_NO_FILES
}

fn help_text(arg: &Arg) -> String {
    arg.get_help().map_or_default(ToString::to_string)
}

fn complete_subcommands(command: &Command, prefix: &str) -> String {
    let about = |command: &Command| command.get_about().map_or_default(ToString::to_string);
    format_candidates(command.get_subcommands().map(|command| (command.get_name().to_owned(), about(command))), prefix)
        + DIRECTIVE_NO_FILES
}

fn complete_positional(command: &Command, prefix: &str) -> String {
    command.get_positionals().last().map_or(DIRECTIVE_NO_FILES.to_owned(), |arg| complete_values(arg, prefix))
}

fn complete_values(arg: &Arg, prefix: &str) -> String {
    match arg.get_value_hint() {
        ValueHint::FilePath | ValueHint::AnyPath | ValueHint::ExecutablePath => return DIRECTIVE_FILES.to_owned(),
        ValueHint::DirPath => return DIRECTIVE_DIRECTORIES.to_owned(),
        _ => {}
    }
    let known = arg.get_possible_values().into_iter().map(|value| value.get_name().to_owned());
    let mut names: Vec<String> = known.collect();
    // The clap definition of `--only` does not list its values, so add the component names.
    if arg.get_id() == "only" {
        names.extend(selectors().map(str::to_owned));
    }
    format_candidates(names.into_iter().map(|name| (name, String::new())), prefix) + DIRECTIVE_NO_FILES
}

/// Formats the candidates that start with `prefix`, one per line. Each candidate is a name and a description.
fn format_candidates(candidates: impl Iterator<Item = (String, String)>, prefix: &str) -> String {
    let matching = candidates.filter(|(name, _)| name.starts_with(prefix));
    let line =
        |(name, about): (String, String)| if about.is_empty() { name + "\n" } else { format!("{name}\t{about}\n") };
    matching.map(line).collect()
}
