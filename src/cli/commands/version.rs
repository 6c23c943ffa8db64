//! `rmq version`: its own, and those of RocketMQ that it knows.

use crate::diagnostic::Diagnostics;
use crate::output::json;
use crate::rocketmq::keys::Table;
use clap::{ArgMatches, Command};
use serde::Serialize;

use super::{Subcommand, flags, text};
use crate::cli::emit::Session;
use crate::cli::io;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "version",
    about: "Print the version of rmq, and the RocketMQ versions that it knows",
    examples: "Examples:\n  {program} version\n  {program} version -o json",
    grammar,
    run,
    ..Subcommand::PLAIN
};

fn grammar(command: Command) -> Command {
    command.arg(flags::output("FORM", &["text", "json"], "Output format"))
}

fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    let known =
        Version { rmq: env!("CARGO_PKG_VERSION"), rocketmq: Table::all().map(|t| t.version().to_string()).collect() };
    io::write_stdout(&match text(matches, "output") {
        Some("json") => json::document(&known),
        _ => format!("rmq {}\nRocketMQ {}\n", known.rmq, known.rocketmq.join(", ")),
    })
}

#[derive(Serialize)]
struct Version {
    rmq: &'static str,
    rocketmq: Vec<String>,
}
