//! The commands: for each the grammar of its arguments, and the calls of the library that it stands for.

mod addresses;
mod client;
pub(crate) mod complete;
mod completion;
mod coredns;
mod explain;
pub(crate) mod flags;
mod hosts;
mod images;
mod import;
mod init;
mod inputs;
mod lint;
mod paths;
mod plan;
mod post_render;
mod render;
mod schema;
mod survives;
mod version;

use crate::diagnostic::{Diagnostics, Sentence};
use clap::{ArgMatches, Command};

use crate::cli::emit::Session;

/// One command, or a group of commands that share their first word.
pub(crate) struct Subcommand {
    /// The word that calls it.
    pub(crate) name: &'static str,
    /// What it does, in one line.
    pub(crate) about: &'static str,
    /// What stands at the end of its help; `{program}` is the name under which the user called.
    pub(crate) examples: &'static str,
    /// Adds its arguments.
    pub(crate) grammar: fn(Command) -> Command,
    /// Returns what is wrong with the combination of the arguments.
    pub(crate) check: fn(&ArgMatches) -> Option<Sentence>,
    /// Does the work.
    pub(crate) run: fn(&ArgMatches, &mut Session) -> Result<(), Diagnostics>,
    /// The commands of a group, in the order of the help. A group is never run itself.
    pub(crate) below: &'static [&'static Self],
}

impl Subcommand {
    /// The defaults: no arguments, no check of them, and no commands below.
    pub(crate) const PLAIN: Self = Self {
        name: "",
        about: "",
        examples: "",
        grammar: |command| command,
        check: |_| None,
        run: |_, _| Ok(()),
        below: &[],
    };

    /// Returns the command of this group that a word calls.
    pub(crate) fn find(&self, word: &str) -> Option<&'static Self> {
        self.below.iter().copied().find(|command| command.name == word)
    }
}

/// Every command, in the order of the help.
pub(crate) const ALL: &[&Subcommand] = &[
    &init::COMMAND,
    &render::COMMAND,
    &lint::COMMAND,
    &explain::COMMAND,
    &post_render::COMMAND,
    &coredns::GROUP,
    &hosts::COMMAND,
    &client::COMMAND,
    &addresses::COMMAND,
    &survives::COMMAND,
    &plan::COMMAND,
    &import::COMMAND,
    &images::COMMAND,
    &schema::COMMAND,
    &completion::COMMAND,
    &version::COMMAND,
];

fn text<'a>(matches: &'a ArgMatches, name: &str) -> Option<&'a str> {
    matches.get_one::<String>(name).map(String::as_str)
}

fn texts(matches: &ArgMatches, name: &str) -> Vec<String> {
    matches.get_many::<String>(name).into_iter().flatten().cloned().collect()
}
