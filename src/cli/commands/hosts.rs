//! `rmq hosts`: prints hosts file entries for the broker names, for external clients.

use std::net::IpAddr;
use std::path::PathBuf;

use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::clients::hosts::{self, Form, Os};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "hosts",
    about: "Print hosts file entries for the broker hostnames",
    examples: "\
Examples:
  {program} hosts -f values.yaml -n mq                 entries for a Linux machine
  {program} hosts -f values.yaml -n mq --os windows

Run this on each client machine, and again whenever the nodes change:
  {program} hosts -f values.yaml -n mq --apply /etc/hosts > hosts.new && sudo cp hosts.new /etc/hosts",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let os = flags::choice("os", "OS", Os::NAMES, "Operating system of the client machine");
    let block_help = "Wrap the entries in marker comments, so that --apply can replace them later";
    let apply_help = "Read this hosts file, or - for stdin, and print it with the broker entries added or updated";
    let remove_help = "With --apply: print the hosts file with the broker entries removed";
    inputs::define(command).args([
        os.default_value(Os::Linux.as_str()).conflicts_with("apply"),
        flags::switch("block", block_help).conflicts_with("apply"),
        paths::mark_input_file(flags::option("apply", "FILE", apply_help)),
        flags::switch("remove", remove_help).requires("apply"),
    ])
}

/// Returns a usage error if both the hosts file and the values come from stdin.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let is_stdin = |name| matches.get_many::<PathBuf>(name).into_iter().flatten().any(|path| inputs::is_stdin(path));
    (is_stdin("apply") && is_stdin("values"))
        .then(|| msg!("`-f -` and `--apply -` both read stdin, which can be read only once"))
}

/// Prints the hosts entries for the broker names. With `--apply`, prints that hosts file with the entries updated or
/// removed.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let access = inputs::load_access(matches, session)?;
    let Some(path) = matches.get_one::<PathBuf>("apply") else {
        let os = string_arg(matches, "os").and_then(Os::parse).unwrap_or(Os::Linux);
        let form = if matches.get_flag("block") { Form::Block } else { Form::Lines };
        let lines = session.report_to_result(access.try_map(|access| hosts::lines(&access, os, form)))?;
        return io::write_stdout(&lines);
    };
    let (name, text) = inputs::read_edited_file(path)?;
    let checked = check_is_hosts_file(&name, &text);
    let file = session.sources.add(name, text);
    session.expect(file, inputs::CLUSTER_KINDS);
    checked?;
    let edited = access.and_then(|access| {
        if matches.get_flag("remove") {
            return hosts::remove(&access, &session.sources, file);
        }
        hosts::upsert(&access, &session.sources, file).into()
    });
    io::write_stdout(&session.report_to_result(edited)?)
}

/// Rejects a file of another format. The command would print that file in full, including any secrets.
fn check_is_hosts_file(name: &str, text: &str) -> Result<(), Diagnostics> {
    let first_words = text
        .trim_start_matches('\u{feff}')
        .split(['\n', '\r'])
        .filter_map(|line| line.split('#').next()?.split_whitespace().next());
    let is_address = |word: &str| word.split('%').next().is_some_and(|address| address.parse::<IpAddr>().is_ok());
    let is_structured = text.contains([':', '=', '{']) || text.contains("-----BEGIN");
    if !is_structured || first_words.clone().next().is_none() || first_words.clone().any(is_address) {
        return Ok(());
    }
    let mut error = Diagnostic::error(
        code::UNREADABLE_FILE,
        msg!("`{}` is not a hosts file: no line starts with an IP address", name),
    );
    if first_words.clone().any(|word| word.ends_with(':')) {
        error = error.note(msg!("it looks like YAML: pass values and manifests with `-f`"));
    }
    Err(error.help(msg!("pass the machine's hosts file to `--apply`")).into())
}
