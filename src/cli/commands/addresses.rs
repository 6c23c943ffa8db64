//! `rmq addresses`: lists the addresses and ports of a cluster, or those that one client needs.

use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, string_arg};
use crate::cli::emit::Session;
use crate::cli::{io, language};
use crate::clients::addresses::addresses;
use crate::cluster::reach::Position;
use crate::diagnostic::{Diagnostics, Message, msg};
use crate::output;
use crate::output::diagram::{self, Diagram, SvgOptions, Width};
use crate::pipeline;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "addresses",
    about: "List the cluster's addresses and ports, or only those that a client needs",
    examples: "\
Examples:
  {program} addresses -f values.yaml -n mq
  {program} addresses -f values.yaml -n mq -o firewalld           firewall commands to run on each node
  {program} addresses -f values.yaml -n mq -o svg > map.svg       a diagram of the cluster and its clients
  {program} addresses -f values.yaml -n mq --from outside         the addresses that external clients need",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let formats = ["table", "csv", "json", "firewalld", "svg"];
    let output = flags::output_format("FORMAT", &formats, "Output format");
    let from_help = "Print only the addresses that a client at this location needs, or why it cannot connect";
    let from = flags::choice("from", "POSITION", Position::NAMES, from_help);
    inputs::define(command).args([output.hide_default_value(true), from])
}

/// Returns a usage error if `--from` is combined with an output format that does not support it.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let format = string_arg(matches, "output").filter(|format| ["csv", "firewalld", "svg"].contains(format))?;
    matches.contains_id("from").then(|| msg!("`--from` supports only table and json output, not {}", format))
}

/// Prints the cluster's addresses in the chosen format. With `--from`, prints only what a client at that location
/// needs.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let format = string_arg(matches, "output").unwrap_or("table");
    if format == "svg" {
        return print_diagram(matches, session);
    }
    let connectivity = inputs::load_connectivity(matches, session)?;
    let connectivity = session.report_to_result(connectivity)?;
    if let Some(position) = string_arg(matches, "from").and_then(Position::parse) {
        let answer = connectivity.answer(position);
        let text = || output::reach::answer_text(&answer, io::language());
        return io::write_stdout(&if format == "json" { output::reach::answer_json(&answer) } else { text() });
    }
    let rows = addresses(&connectivity.access);
    io::write_stdout(&match format {
        "csv" => output::addresses::csv(&rows),
        "json" => output::addresses::json(&rows),
        "firewalld" => output::addresses::firewalld(&rows, language::translator()),
        _ => output::addresses::table(&rows, language::translator()),
    })
}

/// Prints the cluster diagram as SVG, in the user's language.
fn print_diagram(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    inputs::load_values_or_manifests(matches, session)?;
    let release = inputs::requested_release(matches, session);
    let report = pipeline::cluster_without_notes(&session.sources, &session.inputs, &release);
    let connectivity = pipeline::connectivity(&session.sources, &session.inputs, &release).value;
    let diagnostics = report.diagnostics.clone();
    let cluster = session.report_to_result(report)?;
    // `is_alone` selects a standalone SVG file, which embeds its CSS.
    let options = SvgOptions { width: Width::Wide, language: io::language(), is_alone: true };
    let mut cluster_diagram = Diagram::from_cluster(&cluster, &diagnostics);
    if let Some(connectivity) = &connectivity {
        cluster_diagram = cluster_diagram.with_connectivity(connectivity);
    }
    io::write_stdout(&diagram::svg(&cluster_diagram, options))
}
