//! `rmq addresses`: lists the addresses and ports of a cluster, or those that one client needs.

use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, text};
use crate::cli::emit::Session;
use crate::cli::{io, language};
use crate::clients::addresses::addresses;
use crate::cluster::reach::Position;
use crate::diagnostic::{Diagnostics, Sentence, say};
use crate::output;
use crate::output::diagram::{self, Look, Picture, Width};
use crate::pipeline;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "addresses",
    about: "List all addresses and ports, or those that a client needs",
    examples: "\
Examples:
  {program} addresses -f values.yaml -n mq
  {program} addresses -f values.yaml -n mq -o firewalld           commands to run on each node
  {program} addresses -f values.yaml -n mq -o svg > map.svg       a picture of the cluster and its clients
  {program} addresses -f values.yaml -n mq --from outside         what clients outside of the cluster need",
    grammar,
    check,
    run,
    ..Subcommand::PLAIN
};

fn grammar(command: Command) -> Command {
    let forms = ["table", "csv", "json", "firewalld", "svg"];
    let output = flags::output("FORMAT", &forms, "Output format");
    let from = "Print only what a client in this place needs, or why it cannot connect";
    let from = flags::choice("from", "POSITION", Position::WORDS, from);
    inputs::grammar(command).args([output.hide_default_value(true), from])
}

fn check(matches: &ArgMatches) -> Option<Sentence> {
    let form = text(matches, "output").filter(|form| ["csv", "firewalld", "svg"].contains(form))?;
    matches.contains_id("from").then(|| say!("`--from` is printed as table or json, not as {}", form))
}

fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let form = text(matches, "output").unwrap_or("table");
    if form == "svg" {
        return map(matches, session);
    }
    let cluster = inputs::connectivity(matches, session)?;
    let cluster = session.take(cluster)?;
    if let Some(position) = text(matches, "from").and_then(Position::parse) {
        let answer = cluster.answer(position);
        let text = || output::reach::answer_text(&answer, io::language());
        return io::write_stdout(&if form == "json" { output::reach::answer_json(&answer) } else { text() });
    }
    let all = addresses(&cluster.access);
    io::write_stdout(&match form {
        "csv" => output::addresses::csv(&all),
        "json" => output::addresses::json(&all),
        "firewalld" => output::addresses::firewalld_in(&all, language::translator()),
        _ => output::addresses::table_in(&all, language::translator()),
    })
}

/// Prints the cluster diagram as SVG, in the user's language.
fn map(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    inputs::load_cluster(matches, session)?;
    let release = inputs::release(matches, session);
    let report = pipeline::known(&session.sources, &session.inputs, &release);
    let connectivity = pipeline::connectivity(&session.sources, &session.inputs, &release).value;
    let found = report.diagnostics.clone();
    let cluster = session.take(report)?;
    let look = Look { width: Width::Wide, language: io::language(), is_alone: true };
    let picture = connectivity.iter().fold(Picture::of(&cluster, &found), Picture::checked);
    io::write_stdout(&diagram::svg(&picture, look))
}
