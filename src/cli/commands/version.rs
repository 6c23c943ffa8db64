//! `rmq version`: prints the version of `rmq`, the supported RocketMQ versions, and the runtime.

use crate::diagnostic::Diagnostics;
use crate::output::json;
use crate::rocketmq::keys::Table;
use clap::{ArgMatches, Command};
use serde::Serialize;

use super::{Subcommand, flags, string_arg};
use crate::cli::emit::Session;
use crate::cli::io;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "version",
    about: "Print the rmq version and runtime, and the supported RocketMQ versions",
    examples: "Examples:\n  {program} version\n  {program} version -o json",
    define,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    command.arg(flags::output_format("FORM", &["text", "json"], "Output format"))
}

fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    let (runtime, runtime_label) =
        if cfg!(target_family = "wasm") { ("webassembly", "WebAssembly") } else { ("native", "native") };
    let rocketmq = Table::all().map(|table| table.version().to_string()).collect();
    let info = VersionInfo { rmq: env!("CARGO_PKG_VERSION"), rocketmq, runtime, commit: option_env!("RMQ_COMMIT") };
    let commit_line = info.commit.map_or_default(|commit| format!("Commit: {commit}\n"));
    io::write_stdout(&match string_arg(matches, "output") {
        Some("json") => json::document(&info),
        _ => {
            format!("rmq {}\nRocketMQ {}\nRuntime: {runtime_label}\n{commit_line}", info.rmq, info.rocketmq.join(", "))
        }
    })
}

/// The output of `rmq version`: its own version, the supported RocketMQ versions, and `native` or `webassembly`.
#[derive(Serialize)]
struct VersionInfo {
    rmq: &'static str,
    rocketmq: Vec<String>,
    runtime: &'static str,
    /// The release workflow sets `RMQ_COMMIT` for the build.
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<&'static str>,
}
