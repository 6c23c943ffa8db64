//! `rmq status`: prints the collector script, or assesses the snapshot that the script prints.

use std::path::PathBuf;

use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, live, paths, string_arg, string_args};
use crate::cli::emit::{Session, colour_mode};
use crate::cli::io;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, code, msg};
use crate::lint;
use crate::load::input_kind::InputKind;
use crate::output;
use crate::pipeline;
use crate::status::{self, Health, collector};
use crate::sys::live::Query;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "status",
    about: "Check the health of a running cluster, with kubectl or from a snapshot",
    examples: "\
Examples:
  {program} status --live -n mq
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
    command.args(live::args("Run the collector in the cluster's toolbox Pod, with your kubectl")).args([
        paths::mark_input_file(file),
        flags::option("namespace", "NAMESPACE", "With --live: the namespace of the cluster").short('n'),
        flags::option("name", "NAME", "With --live: the name of the cluster, if the namespace has several"),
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
    if let Some(error) = live::validate(matches, &["namespace", "name"]) {
        Some(error)
    } else if is_given("live") && (is_given("collector") || is_given("file")) {
        Some(msg!("`--live` collects its own snapshot, and cannot be combined with FILE or `--collector`"))
    } else if !is_given("collector") && (is_given("namesrv") || is_given("tls")) {
        Some(msg!("`--namesrv` and `--tls` need `--collector`"))
    } else if !["live", "collector", "file"].into_iter().any(is_given) {
        Some(msg!("a snapshot is required: pass `--live` to collect one with kubectl, or pass a FILE"))
    } else if is_given("collector") && ["file", "output", "ignore"].into_iter().any(is_given) {
        Some(msg!("`--collector` prints a script, and cannot be combined with FILE, `-o` or `--ignore`"))
    } else if let Some(address) =
        string_arg(matches, "namesrv").and_then(|list| split_list(list).find(|item| !is_address(item)))
    {
        Some(address_error(address))
    } else {
        string_arg(matches, "namesrv").is_some_and(is_empty).then(|| msg!("`--namesrv` needs at least one HOST:PORT"))
    }
}

/// Returns true for `HOST[:PORT]`. Docker's host names may contain underscores.
fn is_address(address: &str) -> bool {
    let (host, port) = address.rsplit_once(':').filter(|_| !address.ends_with(']')).unwrap_or((address, "9876"));
    let is_name = !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
    let is_ipv6 = host.trim_matches(['[', ']']).parse::<std::net::Ipv6Addr>().is_ok();
    (is_name || is_ipv6) && port.parse::<u16>().is_ok_and(|port| port > 0)
}

/// Does not repeat the address, because a URL can contain a password.
fn address_error(address: &str) -> Message {
    if address.contains("://") {
        msg!("`--namesrv` takes HOST:PORT, not a URL: remove the scheme")
    } else if let Some(character) = address.chars().find(|ch| !ch.is_ascii_alphanumeric() && !"-_.:[]".contains(*ch)) {
        msg!(
            "`--namesrv` contains `{}` (U+{}): write each address as HOST:PORT, in ASCII",
            character.escape_debug().to_string(),
            format!("{:04X}", u32::from(character))
        )
    } else {
        msg!("`--namesrv` takes HOST:PORT, with a port from 1 to 65535")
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

/// Assesses a snapshot and prints the cluster's health, or prints the collector script.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    if matches.get_flag("collector") {
        let addresses = string_arg(matches, "namesrv").map(name_servers);
        return io::write_stdout(&collector::script(addresses.as_deref(), matches.get_flag("tls")));
    }
    let ignored = ignored_checks(matches)?;
    let (snapshot, failed_starts) = if let Some(path) = matches.get_one::<PathBuf>("file") {
        let (name, bytes) = io::read(path, &io::SNAPSHOT_LIMITS)?;
        let text = io::text::decode(&name, bytes, |_| true)?;
        let file = session.sources.add(name, text);
        session.expect(file, &[InputKind::Snapshot, InputKind::CollectorScript, InputKind::ToolError]);
        (file, Vec::new())
    } else {
        let input = live::read(matches, session, Query::Snapshot)?;
        (input.source, input.failed_starts)
    };
    let status =
        session.report_to_result(pipeline::status_with_pods(&session.sources, snapshot, failed_starts, &ignored))?;
    session.has_failing_findings = status.health == Health::Problem;
    session.is_inconclusive = status.health == Health::Unknown;
    if !session.prints_text() && string_arg(matches, "output") != Some("json") {
        session.emit(status.findings.clone());
    }
    let report = match string_arg(matches, "output") {
        Some("json") => output::status::json(&status),
        _ => output::status::text(&status, io::language(), colour_mode(io::stdout_is_terminal())),
    };
    io::write_stdout(&report)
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
