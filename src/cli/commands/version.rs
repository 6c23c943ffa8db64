//! `rmq version`: prints the version of `rmq`, the supported RocketMQ versions, and the runtime.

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
    about: "Print the version and runtime of rmq, and the RocketMQ versions that it knows",
    examples: "Examples:\n  {program} version\n  {program} version -o json",
    grammar,
    run,
    ..Subcommand::PLAIN
};

fn grammar(command: Command) -> Command {
    command.arg(flags::output("FORM", &["text", "json"], "Output format"))
}

fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    let (runtime, shown) =
        if cfg!(target_family = "wasm") { ("webassembly", "WebAssembly") } else { ("native", "native") };
    let rocketmq = Table::all().map(|table| table.version().to_string()).collect();
    let known = Version { rmq: env!("CARGO_PKG_VERSION"), rocketmq, runtime };
    io::write_stdout(&match text(matches, "output") {
        Some("json") => json::document(&known),
        _ => format!("rmq {}\nRocketMQ {}\nRuntime: {shown}\n", known.rmq, known.rocketmq.join(", ")),
    })
}

#[derive(Serialize)]
struct Version {
    rmq: &'static str,
    rocketmq: Vec<String>,
    runtime: &'static str,
}
