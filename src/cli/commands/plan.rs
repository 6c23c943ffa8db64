//! `rmq plan`: reports the effect of a change on a running cluster.

use std::path::PathBuf;

use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, string_arg};
use crate::analysis::plan::Severity;
use crate::cli::emit::Session;
use crate::cli::io;
use crate::diagnostic::{Diagnostics, Message};
use crate::output;
use crate::pipeline;
use crate::values::Input;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "plan",
    about: "Tell what a change does to your running cluster: what restarts, stops, is refused or lost",
    examples: "\
Examples:
  git show HEAD:values.yaml | {program} plan - values.yaml
  kubectl get all,configmap,pvc,pdb,networkpolicy -n mq -o yaml | {program} plan - values.yaml
  {program} plan old.yaml new.yaml --fail-on stop --fail-on-unknown      for CI

Both files can be values, or manifests of any chart. The first line gives the worst effect, and says if changes are not assessed.

Exit codes: 0 the plan is printed, 1 `--fail-on` or `--fail-on-unknown` applies, 2 the files cannot be compared.",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let input_arg = |name: &'static str, value_name: &'static str, help: &'static str| {
        paths::mark_input_file(Arg::new(name).value_name(value_name).required(true).help(help))
    };
    let fail = "Exit with 1 if anything of this severity or above would happen";
    command.args([
        input_arg("old", "OLD", "The cluster as it is: values or manifests, or - for stdin"),
        input_arg("new", "NEW", "The cluster as it will be"),
        flags::option("name", "NAME", "Name of the cluster, if the values do not say it"),
        flags::option("namespace", "NAMESPACE", "Namespace of the cluster").short('n'),
        flags::output_format("FORMAT", &["text", "markdown", "json"], "Output format"),
        flags::choice("fail-on", "SEVERITY", Severity::NAMES, fail),
        flags::switch("fail-on-unknown", "Exit with 1 if any change is not assessed"),
    ])
}

fn validate(matches: &ArgMatches) -> Option<Message> {
    let files = ["old", "new"].map(|name| matches.get_one::<PathBuf>(name));
    let are_both = files.iter().all(|path| path.is_some_and(|path| inputs::is_stdin(path)));
    are_both.then(|| "stdin can be only one of the two files".into())
}

fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let mut read = |name: &str| {
        let path = matches.get_one::<PathBuf>(name).cloned().unwrap_or_default();
        Ok::<Input, Diagnostics>(Input::File(inputs::read_manifests_and_warn(session, &path)?))
    };
    let (old, new) = (read("old")?, read("new")?);
    session.inputs = vec![old.clone(), new.clone()];
    for side in session.inputs.chunks(1) {
        inputs::warn_if_all_empty(session, side);
    }
    let release = inputs::requested_release(matches, session);
    let assessment = session.report_to_result(pipeline::assess(&session.sources, &old, &new, &release))?;
    let (plan, limit) = (&assessment.plan, string_arg(matches, "fail-on").and_then(Severity::parse));
    session.has_failing_findings = limit
        .is_some_and(|limit| plan.effects.iter().any(|effect| effect.severity >= limit))
        || (matches.get_flag("fail-on-unknown") && !plan.unknown.is_empty());
    io::write_stdout(&match string_arg(matches, "output") {
        Some("json") => output::assessment::json(&assessment),
        Some("markdown") => output::assessment::markdown(&assessment, io::language()),
        _ => output::assessment::text(&assessment, io::language()),
    })
}
