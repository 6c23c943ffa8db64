//! `rmq plan`: reports the effect of a change on a running cluster.

use std::path::PathBuf;

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, inputs, live, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::diagnostic::{Diagnostics, Message, msg};
use crate::output;
use crate::pipeline;
use crate::plan::Severity;
use crate::sys::live::Query;
use crate::values::Input;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "plan",
    about: "Preview the effect of a change on a running cluster: restarts, downtime, rejected updates and data loss",
    examples: "\
Examples:
  git show HEAD:values.yaml | {program} plan - values.yaml
  {program} plan --live -n mq values.yaml
  {program} plan old.yaml new.yaml --fail-on outage --fail-on-unknown    for CI

Each file can be values, or manifests from any chart. The first output line shows the worst effect and whether any change was not assessed.

Exit codes: 0 the plan was printed; 1 `--fail-on` or `--fail-on-unknown` was triggered; 2 the files cannot be compared.",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let input_arg = |name: &'static str, value_name: &'static str, help: &'static str| {
        paths::mark_input_file(Arg::new(name).value_name(value_name).help(help))
    };
    let fail_on_help = "Exit with code 1 if any effect has this severity or higher";
    let command = command.args(live::args("Read OLD from the running cluster, with your kubectl"));
    command.args([
        input_arg("old", "OLD", "Current state of the cluster: values or manifests, or - for stdin"),
        input_arg("new", "NEW", "Desired state of the cluster"),
        flags::option("name", "NAME", "Name of the cluster, if it is not set in the values"),
        flags::option("namespace", "NAMESPACE", "Namespace of the cluster").short('n'),
        flags::output_format("FORMAT", &["text", "markdown", "json"], "Output format"),
        flags::option("fail-on", "SEVERITY", fail_on_help).value_parser(PossibleValuesParser::new(Severity::NAMES)),
        flags::switch("fail-on-unknown", "Exit with code 1 if any change could not be assessed"),
    ])
}

/// Returns a usage error unless there is exactly one source of OLD, and stdin is read at most once.
fn validate(matches: &ArgMatches) -> Option<Message> {
    if !matches.contains_id("old") || matches.get_flag("live") == matches.contains_id("new") {
        return Some(msg!("pass either two files, OLD and NEW, or `--live` and NEW"));
    }
    let files = ["old", "new"].map(|name| matches.get_one::<PathBuf>(name));
    let are_both_stdin = files.iter().all(|path| path.is_some_and(|path| inputs::is_stdin(path)));
    are_both_stdin
        .then(|| "only one of OLD and NEW can be read from stdin".into())
        .or_else(|| live::validate(matches, &[]))
}

/// Compares OLD with NEW and prints the plan. `--fail-on` and `--fail-on-unknown` determine the exit code.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    // A host without files cannot read NEW. It cannot run kubectl either, and that error says what to do.
    if matches.get_flag("live") && io::no_file_access().is_some() {
        live::read(matches, session, Query::Objects)?;
    }
    // With `--live`, the only file is NEW, although it has the position of OLD.
    let mut paths: Vec<PathBuf> = ["old", "new"].iter().filter_map(|name| matches.get_one(name).cloned()).collect();
    let new_path = paths.pop().unwrap_or_default();
    let old_file =
        paths.first().map(|path| inputs::read_manifests_and_warn(session, path, inputs::CLUSTER_KINDS)).transpose()?;
    let new = Input::File(inputs::read_manifests_and_warn(session, &new_path, inputs::CLUSTER_KINDS)?);
    let mut release = inputs::requested_release(matches, session);
    let (old, denied_kinds) = if let Some(file) = old_file {
        (Input::File(file), Vec::new())
    } else {
        let (objects, denied_kinds) = live::read(matches, session, Query::Objects)?;
        release = pipeline::select_live_release(&session.sources, objects, &new, release)?;
        (Input::File(objects), denied_kinds)
    };
    session.inputs = vec![old.clone(), new.clone()];
    // Check OLD and NEW separately, so that one empty file is enough for a warning.
    for one_input in session.inputs.chunks(1) {
        inputs::warn_if_all_empty(session, one_input);
    }
    let mut plan = session.report_to_result(pipeline::assess(&session.sources, &old, &new, &release))?;
    plan.add_denied_kinds(&denied_kinds);
    let fail_on = string_arg(matches, "fail-on").and_then(Severity::parse);
    let reaches_threshold =
        fail_on.is_some_and(|threshold| plan.effects.iter().any(|effect| effect.severity >= threshold));
    let fails_on_unknown = matches.get_flag("fail-on-unknown") && !plan.not_assessed.is_empty();
    session.has_failing_findings = reaches_threshold || fails_on_unknown;
    io::write_stdout(&match string_arg(matches, "output") {
        Some("json") => output::plan::json(&plan),
        Some("markdown") => output::plan::markdown(&plan, io::language()),
        _ => output::plan::text(&plan, io::language()),
    })
}
