//! `rmq plan`: reports the effect of a change on a running cluster.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, inputs, live, paths, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::documents;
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
  {program} plan manifests.yaml -f base.yaml -f site.yaml
  {program} plan old.yaml new.yaml --fail-on outage --fail-on-unknown    for CI
  {program} plan old.yaml new.yaml --fail-on outage --accept user/search

OLD and NEW can each be values, manifests from any chart, or a directory of manifests. The first output line shows the worst effect and whether any change was not assessed.

Exit codes: 0 the plan was printed; 1 `--fail-on` or `--fail-on-unknown` was triggered; 2 the files cannot be compared.",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let input_arg = |name: &'static str, value_name: &'static str, help: &'static str| {
        paths::mark_search_path(Arg::new(name).value_name(value_name).help(help))
    };
    let fail_on_help = "Exit with code 1 if any effect has this severity or higher";
    let command = command.args(live::args("Read OLD from the running cluster, with your kubectl"));
    let accept_help =
        "Accept a reviewed change, by the name that the failing plan prints; can be repeated, or list several names";
    let value_args = inputs::define(Command::default());
    command.args(value_args.get_arguments().filter(|arg| !arg.is_positional()).cloned()).args([
        input_arg("old", "OLD", "Current state of the cluster: values or manifests, or - for stdin"),
        input_arg("new", "NEW", "Desired state of the cluster, unless `-f` or `--set` describes it"),
        flags::option("name", "NAME", "Name of the cluster, if it is not set in the values"),
        flags::output_format("FORMAT", &["text", "markdown", "json"], "Output format"),
        flags::option("fail-on", "SEVERITY", fail_on_help).value_parser(PossibleValuesParser::new(Severity::NAMES)),
        flags::switch("fail-on-unknown", "Exit with code 1 if any change could not be assessed"),
        flags::repeatable_option("accept", "NAME", accept_help),
    ])
}

/// Returns the paths of OLD and NEW. With `--live`, the only path is NEW, although it has the position of OLD.
fn positional_paths(matches: &ArgMatches) -> [Option<&PathBuf>; 2] {
    let [first, second] = ["old", "new"].map(|name| matches.get_one(name));
    if matches.get_flag("live") && second.is_none() { [None, first] } else { [first, second] }
}

/// Returns a usage error unless OLD and NEW each have exactly one source, and stdin is read at most once.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let [old, new] = positional_paths(matches);
    let has_files = matches.contains_id("values");
    let has_set_flag = ["set", "set-string", "set-json", "set-file"].iter().any(|flag| matches.contains_id(flag));
    if matches.get_flag("live") == old.is_some() || !(new.is_some() || has_files || has_set_flag) {
        return Some(msg!("pass either two files, OLD and NEW, or `--live` and NEW; `-f` can replace NEW"));
    }
    if new.is_some() && has_files {
        return Some(msg!("NEW is given both as an argument and with `-f`; put `-f` before each values file"));
    }
    let mut new_paths = new.into_iter().chain(matches.get_many("values").into_iter().flatten());
    let are_both_stdin = old.is_some_and(|path| inputs::is_stdin(path)) && new_paths.any(|path| inputs::is_stdin(path));
    are_both_stdin
        .then(|| "only one of OLD and NEW can be read from stdin".into())
        .or_else(|| live::validate(matches, &[]))
}

/// Reads a file, or the manifests in a directory.
fn read_side(session: &mut Session, path: &Path) -> Result<Vec<Input>, Diagnostics> {
    if inputs::is_stdin(path) || !io::is_directory(path) {
        let file = [Input::File(inputs::read_manifests_and_warn(session, path, inputs::CLUSTER_KINDS)?)];
        inputs::warn_if_all_empty(session, &file);
        return Ok(file.into());
    }

    let listing = io::search_directory(path)?;
    if let Some((link, reason)) = listing.failed_links.first() {
        return Err(
            Diagnostic::error(code::FILE_NOT_CHECKED, msg!("cannot read `{}`: {}", link.display(), reason)).into()
        );
    }
    let mut files = Vec::new();
    for file in listing.files.iter().chain(&listing.linked_files).filter(|file| may_hold_manifests(file)) {
        let source = inputs::read_manifests_and_warn(session, file, inputs::CLUSTER_KINDS)?;
        for document in documents::split(source, session.sources.text(source))? {
            let node = document.read()?;
            if documents::is_manifest(&node) {
                files.push(Input::File(source));
                break;
            } else if !node.is_omitted() {
                let error = Diagnostic::error(code::CONTRADICTION, msg!("`{}` is not a manifest", file.display()));
                return Err(error.help(directory_help()).into());
            }
        }
    }
    if files.is_empty() {
        let error = Diagnostic::error(code::EMPTY_STREAM, msg!("`{}` contains no manifests", path.display()));
        return Err(error.help(directory_help()).into());
    }
    Ok(files)
}

fn may_hold_manifests(file: &Path) -> bool {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    let is_yaml = |extension: &OsStr| ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known));
    file.extension().is_some_and(is_yaml) && !stem.starts_with('.') && !stem.eq_ignore_ascii_case("kustomization")
}

fn directory_help() -> Message {
    msg!("pass a directory that `rmq render --output-dir` wrote, and each values file with `-f`")
}

/// Compares OLD with NEW and prints the plan. `--fail-on`, `--fail-on-unknown` and `--accept` determine the exit code.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    // A host without files cannot read NEW. It cannot run kubectl either, and that error says what to do.
    if matches.get_flag("live") && io::no_file_access().is_some() {
        live::read(matches, session, Query::Objects)?;
    }
    let [old_path, new_path] = positional_paths(matches);
    let old = old_path.map(|path| read_side(session, path)).transpose()?;
    let mut new = new_path.map(|path| read_side(session, path)).transpose()?.unwrap_or_default();
    inputs::load_values_or_manifests(matches, session)?;
    new.append(&mut session.inputs);

    let mut release = inputs::requested_release(matches, session);
    let (old, denied_kinds) = if let Some(old) = old {
        (old, Vec::new())
    } else {
        let live::LiveInput { source: objects, denied_kinds, .. } = live::read(matches, session, Query::Objects)?;
        release = pipeline::select_live_release(&session.sources, objects, &new, release)?;
        (vec![Input::File(objects)], denied_kinds)
    };
    session.inputs = old.iter().chain(&new).cloned().collect();
    let mut plan = session.report_to_result(pipeline::assess(&session.sources, &old, &new, &release))?;
    plan.add_denied_kinds(&denied_kinds);

    let unmatched = plan.accept(&string_args(matches, "accept"));
    if !unmatched.is_empty() {
        session.emit(unmatched);
    }
    let fail_on = string_arg(matches, "fail-on").and_then(Severity::parse);
    session.has_failing_findings = !plan.check(fail_on, matches.get_flag("fail-on-unknown"));
    io::write_stdout(&match string_arg(matches, "output") {
        Some("json") => output::plan::json(&plan),
        Some("markdown") => output::plan::markdown(&plan, io::language()),
        _ => output::plan::text(&plan, io::language()),
    })
}
