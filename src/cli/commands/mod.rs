//! The subcommands. Each module defines the arguments of one subcommand, and calls the library.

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
mod live;
mod paths;
mod plan;
mod post_render;
mod render;
mod schema;
mod status;
mod survives;
mod version;

use crate::diagnostic::{Diagnostics, Message};
use clap::{ArgMatches, Command};

use crate::cli::emit::Session;

/// A subcommand, or a group of subcommands such as `coredns`.
pub(crate) struct Subcommand {
    pub(crate) name: &'static str,
    /// The one-line description in `--help`.
    pub(crate) about: &'static str,
    /// The text at the end of `--help`. `{program}` is replaced by the command that the user typed.
    pub(crate) examples: &'static str,
    /// Adds the arguments to the clap definition.
    pub(crate) define: fn(Command) -> Command,
    /// Returns an error message if the combination of arguments is invalid.
    pub(crate) validate: fn(&ArgMatches) -> Option<Message>,
    pub(crate) run: fn(&ArgMatches, &mut Session) -> Result<(), Diagnostics>,
    /// The nested subcommands, in `--help` order. If there are any, this command's own `run` is never called.
    pub(crate) subcommands: &'static [&'static Self],
}

impl Subcommand {
    /// A subcommand without arguments, validation or subcommands, for use with struct update syntax.
    pub(crate) const EMPTY: Self = Self {
        name: "",
        about: "",
        examples: "",
        define: |command| command,
        validate: |_| None,
        run: |_, _| Ok(()),
        subcommands: &[],
    };

    /// Returns the nested subcommand with this name.
    pub(crate) fn find(&self, name: &str) -> Option<&'static Self> {
        self.subcommands.iter().copied().find(|command| command.name == name)
    }
}

/// All subcommands, in the order in which `--help` lists them.
pub(crate) const ALL: &[&Subcommand] = &[
    &init::COMMAND,
    &render::COMMAND,
    &lint::COMMAND,
    &explain::COMMAND,
    &post_render::COMMAND,
    &coredns::COMMAND_GROUP,
    &hosts::COMMAND,
    &client::COMMAND,
    &addresses::COMMAND,
    &survives::COMMAND,
    &plan::COMMAND,
    &status::COMMAND,
    &import::COMMAND,
    &images::COMMAND,
    &schema::COMMAND,
    &completion::COMMAND,
    &version::COMMAND,
];

fn string_arg<'a>(matches: &'a ArgMatches, name: &str) -> Option<&'a str> {
    matches.get_one::<String>(name).map(String::as_str)
}

fn string_args(matches: &ArgMatches, name: &str) -> Vec<String> {
    matches.get_many::<String>(name).into_iter().flatten().cloned().collect()
}
