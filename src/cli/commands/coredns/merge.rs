//! `rmq coredns merge`: adds the broker names to an existing Corefile, or removes them.

use std::path::PathBuf;

use crate::clients::coredns::Strategy;
use crate::clients::coredns::merge::MergeAction;
use crate::clients::coredns::remarks::POST_CHANGE_NOTES;
use crate::cluster::RequestedRelease;
use crate::diagnostic::{Diagnostics, Message, msg};
use crate::load::input_kind::InputKind;
use crate::output::diff;
use crate::pipeline;
use clap::{Arg, ArgMatches, Command};

use super::super::{Subcommand, flags, inputs, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::{io, language};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "merge",
    about: "Add the broker hostnames to a Corefile or its ConfigMap, leaving the rest unchanged",
    examples: "\
Examples:
  {program} merge -f values.yaml Corefile --diff          show what would change
  {program} merge -f values.yaml --remove Corefile        remove the broker hostnames
  kubectl -n kube-system get configmap coredns -o yaml |
    {program} merge -f values.yaml -n mq - | kubectl replace -f -",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let strategy_help =
        "How to add the hostnames: the hosts block, a separate zone, or rewrite rules. Default: dns.strategy, or hosts";
    let node_local_help = "Edit the Corefile of NodeLocal DNSCache so that it forwards the broker hostnames to CoreDNS";
    let port_help = "DNS port that Pods query, if the Corefile serves several ports";
    let file = Arg::new("corefile")
        .value_name("FILE")
        .help("Corefile, or manifests that contain its ConfigMap, or - for stdin; a single argument is read as FILE");
    inputs::define(command).args([
        flags::switch("remove", "Remove this cluster's broker hostnames"),
        super::strategy_flag(strategy_help).conflicts_with("remove"),
        flags::switch("nodelocaldns", node_local_help).conflicts_with_all(["remove", "strategy"]),
        flags::option("port", "PORT", port_help).value_parser(clap::value_parser!(u16)),
        flags::switch("diff", "Print only the changes, as a unified diff"),
        paths::mark_input_file(file),
    ])
}

/// Returns a usage error if the Corefile argument is missing, or if both the Corefile and the values come from stdin.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let Some((_, file)) = name_and_file_args(matches) else {
        return Some(msg!("missing FILE argument: specify a Corefile, or - for stdin"));
    };
    let mut values = matches.get_many::<PathBuf>("values").into_iter().flatten();
    let both_use_stdin = inputs::is_stdin(&file) && values.any(|path| inputs::is_stdin(path));
    both_use_stdin.then(|| msg!("stdin can be read only once: pass either the values or the Corefile as a file"))
}

/// Returns the positional arguments NAME and FILE. A single argument is the file.
fn name_and_file_args(matches: &ArgMatches) -> Option<(Option<String>, PathBuf)> {
    let name = string_arg(matches, "name").map(str::to_owned);
    match (name, matches.get_one::<PathBuf>("corefile")) {
        (name, Some(file)) => Some((name, file.clone())),
        (Some(file), None) => Some((None, file.into())),
        (None, None) => None,
    }
}

/// Prints the Corefile with the broker names added or removed. With `--diff`, prints only the changes.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    // `validate` has already rejected a command line without a file.
    let Some((name, path)) = name_and_file_args(matches) else { return Ok(()) };
    inputs::load_values_or_manifests(matches, session)?;
    let release = RequestedRelease { name, ..inputs::requested_release(matches, session) };
    let (file, corefile) = inputs::read_edited_file(&path)?;
    let source = session.sources.add(file.clone(), corefile);
    session.expect(source, &[InputKind::Corefile, InputKind::Manifests]);
    let action = match (matches.get_flag("remove"), matches.get_flag("nodelocaldns")) {
        (true, _) => Some(MergeAction::Remove),
        // NodeLocal DNSCache forwards the broker names to CoreDNS.
        (false, true) => Some(MergeAction::AskCoreDns),
        (false, false) => string_arg(matches, "strategy").and_then(Strategy::parse).map(MergeAction::Put),
    };
    let port = matches.get_one::<u16>("port").copied();
    let access = pipeline::access(&session.sources, &session.inputs, &release);
    let merged = access.and_then(|access| pipeline::merge_corefile(&access, &session.sources, source, action, port));
    let merged = session.report_to_result(inputs::with_pasted_text_hint(session, source, merged))?;
    if matches.get_flag("diff") {
        let (before, after) = &merged.compared;
        return io::write_stdout(&diff::unified(&file, before, after));
    }
    io::write_stdout(&merged.text)?;
    if action != Some(MergeAction::Remove) {
        session.print_hint_if_terminal(&language::translate_lines(POST_CHANGE_NOTES));
    }
    Ok(())
}
