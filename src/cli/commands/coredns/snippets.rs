//! `rmq coredns hosts`, `zone` and `rewrite`: print the Corefile snippet for one strategy.

use clap::{ArgMatches, Command, value_parser};

use super::super::{Subcommand, flags, inputs};
use crate::cli::emit::Session;
use crate::cli::{io, language};
use crate::clients::coredns::remarks::POST_CHANGE_NOTES;
use crate::clients::coredns::{PORT, Strategy};
use crate::diagnostic::Diagnostics;
use crate::pipeline;

pub(super) const HOSTS_COMMAND: Subcommand = Subcommand {
    name: "hosts",
    about: "Print a hosts block for your existing server block",
    examples: "\
Examples:
  {program} hosts -f values.yaml -n mq
  {program} hosts -f values.yaml --set external.domain=mq.example.com",
    define: inputs::define,
    run: |matches, session| print_snippet(matches, session, Strategy::Hosts, PORT),
    ..Subcommand::EMPTY
};

pub(super) const ZONE_COMMAND: Subcommand = Subcommand {
    name: "zone",
    about: "Print a separate server block for the broker hostnames",
    examples: "\
Examples:
  {program} zone -f values.yaml -n mq
  {program} zone -f values.yaml --port 5353",
    define: define_with_port,
    run: |matches, session| print_snippet(matches, session, Strategy::Zone, *matches.get_one("port").unwrap_or(&PORT)),
    ..Subcommand::EMPTY
};

pub(super) const REWRITE_COMMAND: Subcommand = Subcommand {
    name: "rewrite",
    about: "Print rewrite rules that map the broker hostnames to Services",
    examples: "\
Examples:
  {program} rewrite -f values.yaml -n mq",
    define: inputs::define,
    run: |matches, session| print_snippet(matches, session, Strategy::Rewrite, PORT),
    ..Subcommand::EMPTY
};

fn define_with_port(command: Command) -> Command {
    let port_help = "Port that your other server blocks listen on; default: 53";
    inputs::define(command).arg(flags::option("port", "PORT", port_help).value_parser(value_parser!(u16).range(1..)))
}

fn print_snippet(
    matches: &ArgMatches,
    session: &mut Session,
    strategy: Strategy,
    port: u16,
) -> Result<(), Diagnostics> {
    let access = inputs::load_access(matches, session)?;
    let lines = access.and_then(|access| pipeline::coredns(&access, Some(strategy), port, io::language()));
    io::write_stdout(&session.report_to_result(lines)?)?;
    session.print_hint_if_terminal(&language::translate_lines(POST_CHANGE_NOTES));
    Ok(())
}
