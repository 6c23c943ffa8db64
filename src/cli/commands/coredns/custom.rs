//! `rmq coredns custom`: prints the manifest through which a Kubernetes distribution extends its CoreDNS config.

use crate::clients::coredns::Strategy;
use crate::clients::coredns::distribution::Distribution;
use crate::clients::coredns::remarks::POST_CHANGE_NOTES;
use crate::diagnostic::Diagnostics;
use clap::{ArgMatches, Command};

use super::super::{Subcommand, flags, inputs, string_arg};
use crate::cli::emit::Session;
use crate::cli::{io, language};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "custom",
    about: "Print a manifest that adds the broker hostnames through your distribution's custom CoreDNS config",
    examples: "\
Examples:
  {program} custom --distribution k3s -f values.yaml -n mq | kubectl apply --server-side --field-manager=rmq -f -
  {program} custom --distribution kubespray --nodelocaldns -f values.yaml -n mq",
    define,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let distribution_help = "Your Kubernetes distribution";
    let node_local_help = "Also configure NodeLocal DNSCache; use this if your nodes run it";
    let strategy_help = "How to add the hostnames: a hosts block, a separate zone, or rewrite rules. Default: \
         dns.strategy, or a strategy that the distribution supports";
    let distributions: Vec<&str> = Distribution::names().collect();
    inputs::define(command).args([
        flags::choice("distribution", "DISTRIBUTION", &distributions, distribution_help).required(true),
        flags::switch("nodelocaldns", node_local_help),
        super::strategy_flag(strategy_help),
    ])
}

/// Prints the manifest that extends the CoreDNS config of the chosen distribution, and the next steps as hints.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    // clap has already validated `--distribution`.
    let Some(distribution) = string_arg(matches, "distribution").and_then(Distribution::parse) else { return Ok(()) };
    let access = inputs::load_access(matches, session)?;
    let strategy = string_arg(matches, "strategy").and_then(Strategy::parse);
    let node_local = matches.get_flag("nodelocaldns");
    let config = access.and_then(|access| distribution.custom(&access, strategy, node_local, io::language()));
    let config = session.report_to_result(config)?;
    // `beside` holds the instructions for JSON output, which cannot contain them as comments.
    session.print_hint(&config.beside);
    io::write_stdout(&config.text)?;
    session.print_hint_if_terminal(&language::translate_lines(POST_CHANGE_NOTES));
    Ok(())
}
