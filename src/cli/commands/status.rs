//! `rmq status`: prints the collector script, or assesses the snapshot that the script printed.

use std::path::PathBuf;

use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, paths, string_arg, string_args};
use crate::analysis::lint;
use crate::analysis::status::{self, Health, collector};
use crate::cli::emit::{Session, colour_mode};
use crate::cli::io;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::documents;
use crate::output;
use crate::pipeline;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "status",
    about: "Check the health of a running cluster, from a snapshot that you collect with kubectl",
    examples: "\
Examples:
  {program} status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh | {program} status -
  {program} status --collector --namesrv 10.0.0.1:9876 | sh > snapshot.json      on any machine with Java
  {program} status snapshot.json -o json

The collector only reads. A snapshot contains no passwords and no message bodies.

Exit codes: 0 healthy; 1 a problem was found; 2 the input is not a usable snapshot; 3 a check could not be completed.",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let file = Arg::new("file").value_name("FILE").help("Snapshot file, or - for stdin");
    let namesrv = "Name servers for the collector, separated by `;`. Default: NAMESRV_ADDR where the collector runs";
    command.args([
        paths::mark_input_file(file),
        flags::switch("collector", "Print the shell script that collects a snapshot"),
        flags::option("namesrv", "ADDRESSES", namesrv),
        flags::switch("tls", "Make the collector connect with TLS"),
        flags::output_format("FORMAT", &["text", "json"], "Output format"),
        flags::repeatable_option("ignore", "CODE", "Ignore these checks, by code or name, e.g. RMQ808,disk-pressure"),
    ])
}

/// Returns a usage error unless the arguments either print the collector or assess a snapshot.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let is_given = |name| matches.value_source(name) == Some(clap::parser::ValueSource::CommandLine);
    let is_empty = |addresses: &str| name_servers(addresses).is_empty();
    if !is_given("collector") && (is_given("namesrv") || is_given("tls")) {
        Some(msg!("`--namesrv` and `--tls` need `--collector`: rmq never connects to a cluster"))
    } else if !is_given("collector") && !is_given("file") {
        Some(msg!(
            "a snapshot is required: `rmq status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh | rmq \
             status -`"
        ))
    } else if is_given("collector") && ["file", "output", "ignore"].into_iter().any(is_given) {
        Some(msg!("`--collector` prints a script, and cannot be combined with FILE, `-o` or `--ignore`"))
    } else {
        string_arg(matches, "namesrv").is_some_and(is_empty).then(|| msg!("`--namesrv` needs at least one HOST:PORT"))
    }
}

/// Splits a list whose items are separated by commas, semicolons or spaces.
fn split_list(list: &str) -> impl Iterator<Item = &str> {
    list.split(|character: char| character.is_whitespace() || ",;，；".contains(character))
        .filter(|item| !item.is_empty())
}

/// Returns the addresses in RocketMQ's notation, separated by semicolons.
fn name_servers(addresses: &str) -> String {
    split_list(addresses).collect::<Vec<_>>().join(";")
}

/// Assesses the snapshot in FILE and prints the cluster's health. Without FILE, prints the collector script.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let Some(path) = matches.get_one::<PathBuf>("file") else {
        let addresses = string_arg(matches, "namesrv").map(name_servers);
        return io::write_stdout(&collector::script(addresses.as_deref(), matches.get_flag("tls")));
    };
    let ignored = ignored_checks(matches)?;
    let (name, bytes) = io::read(path, &io::SNAPSHOT_LIMITS)?;
    let (text, _) = documents::decode_any(&name, bytes)?;
    let snapshot = session.sources.add(name, text);
    let status = session.report_to_result(pipeline::status(&session.sources, snapshot, &ignored))?;
    session.has_failing_findings = status.health == Health::Problem;
    session.is_inconclusive = status.health == Health::Unknown;
    let report = match string_arg(matches, "output") {
        Some("json") => output::status::json(&status),
        _ => output::status::text(&status, io::language(), colour_mode(io::stdout_is_terminal())),
    };
    io::write_stdout(&report.replace(documents::is_byte_placeholder, "\u{fffd}"))
}

/// Returns the codes of the checks that `--ignore` names. Fails for a name that is not a check of `rmq status`.
fn ignored_checks(matches: &ArgMatches) -> Result<Vec<Code>, Diagnostics> {
    let find = |name: &str| {
        lint::find_code(name).filter(|code| status::CODES.contains(code)).ok_or_else(|| {
            let names: Vec<String> = status::CODES.iter().map(|code| format!("`{}`", code.name)).collect();
            Diagnostic::error(code::INVALID_VALUE, msg!("`{}` is not a check of `rmq status`", name))
                .help(msg!("specify one of: {}", names.join(", ")))
                .into()
        })
    };
    string_args(matches, "ignore").iter().flat_map(|list| split_list(list)).map(find).collect()
}
