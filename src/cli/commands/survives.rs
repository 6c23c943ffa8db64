//! `rmq survives`: reports the effect of zone, node and Pod failures on a cluster.

use std::path::PathBuf;

use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::diagnostic::Diagnostics;
use crate::output;
use crate::pipeline;
use crate::survival::{Assessment, Failure};
use crate::values::Input;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "survives",
    about: "Predict the effect of a node or zone failure: whether producers can still send, and whether messages are lost",
    examples: "\
Examples:
  {program} survives -f values.yaml
  {program} survives -f values.yaml --without node2
  {program} survives -f values.yaml --zone
  helm template mq ./chart | {program} survives -f -       manifests from any chart

Exit codes: 0 producers can still send and no acknowledged message is lost; 1 producers cannot send or a loss cannot be ruled out; 2 the input is unreadable or insufficient.",
    define,
    run,
    ..Subcommand::EMPTY
};

/// Adds the input flags, and the flags that select the failure to assess.
fn define(command: Command) -> Command {
    let without_help = "Comma-separated zones, nodes or Pods that are assumed to fail; default: any one node";
    let output = flags::output_format("FORMAT", &["text", "json"], "Output format");
    let zone = flags::switch("zone", "Assume that any one zone fails; the default if the values set `zones`");
    let without = flags::repeatable_option("without", "NAME", without_help).value_delimiter(',');
    inputs::define(command).args([without, zone.conflicts_with("without"), output])
}

/// Reads the `-f` and `--set` inputs. Each file may hold manifests, so the larger manifest size limit applies.
fn load_inputs(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    // Remove the `-f` files from a copy of the arguments, so that only the `--set` flags remain.
    let mut remaining_args = matches.clone();
    let files: Vec<PathBuf> = remaining_args.remove_many("values").into_iter().flatten().collect();
    // Stdin can be read only once. Let `load_values` handle a repeated `-f -`.
    if files.iter().filter(|path| inputs::is_stdin(path)).count() > 1 {
        return inputs::load_values(matches, session);
    }
    let (paths, errors) = inputs::expand_directories(files.iter());
    if !errors.is_empty() {
        return Err(errors);
    }
    for path in &paths {
        let file = inputs::read_manifests_and_warn(session, path, inputs::CLUSTER_KINDS)?;
        session.inputs.push(Input::File(file));
    }
    inputs::load_values_or_manifests(&remaining_args, session)
}

/// Splits lists of names at whitespace and at ASCII or Chinese commas. Valid names never contain these characters.
fn split_names(lists: &[String]) -> Vec<String> {
    let is_separator = |ch: char| ch.is_whitespace() || matches!(ch, ',' | '，' | '、');
    let names = lists.iter().flat_map(|list| list.split(is_separator)).filter(|name| !name.is_empty());
    let names: Vec<String> = names.map(str::to_owned).collect();
    // If `--without` contains only empty names, keep the original arguments, so that they are reported as unknown.
    if names.is_empty() { lists.to_vec() } else { names }
}

/// Assesses the failure that `--without` names, or else the default failures. The first assessment determines the exit
/// code and the JSON output.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    load_inputs(matches, session)?;
    let names = split_names(&string_args(matches, "without"));
    let release = inputs::requested_release(matches, session);
    let report = if names.is_empty() {
        pipeline::default_assessments(&session.sources, &session.inputs, &release, matches.get_flag("zone"))
    } else {
        let failures = [Failure::Named(names)];
        let report = pipeline::assessments(&session.sources, &session.inputs, &release, &failures);
        report.map(|assessments| failures.into_iter().zip(assessments).collect())
    };
    let assessed_failures = session.report_to_result(report)?;
    let first_assessment = assessed_failures.first().map(|(_, assessment)| assessment);
    session.has_failing_findings = !first_assessment.is_some_and(Assessment::is_survived);
    if string_arg(matches, "output") == Some("json") {
        return io::write_stdout(&first_assessment.map_or_default(output::survival::report_json));
    }
    let answers: Vec<_> = assessed_failures.iter().map(|(failure, assessment)| (failure, assessment)).collect();
    io::write_stdout(&output::survival::report(&answers, io::language()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_split_at_commas_and_whitespace() {
        for (lists, want) in [
            (&["node2", " node3"][..], &["node2", "node3"][..]),
            (&["node2 node3"], &["node2", "node3"]),
            (&["node2，node3、node4"], &["node2", "node3", "node4"]),
            (&["node2", ""], &["node2"]),
            (&[""], &[""]),
            (&[], &[]),
        ] {
            let lists: Vec<String> = lists.iter().map(|list| (*list).to_owned()).collect();
            assert_eq!(split_names(&lists), want, "{lists:?}");
        }
    }
}
