//! `rmq lint`: what is wrong with values and with manifests of anyone.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostic, Diagnostics, Severity, code, say};
use crate::documents;
use crate::lint::{self, Left};
use crate::pipeline::{self, Linted};
use crate::source::{Location, SourceId, Span};
use crate::values::Input;
use clap::{Arg, ArgAction, ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, text, texts};
use crate::cli::emit::Session;
use crate::cli::io;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "lint",
    about: "Check values, or the RocketMQ manifests of any chart",
    examples: "\
Examples:
  {program} lint values.yaml
  {program} lint .                             everything of RocketMQ below this folder, checked together
  helm template mq ./chart | {program} lint - ./chart
  {program} lint broker.conf                   a config file alone
  {program} lint --deny warning values.yaml    fail on warnings, too
  {program} lint --message-format github .     show findings at the lines of a pull request

Exit codes: 0 nothing at or above `--deny` was found, 1 something was, 2 a file cannot be read.",
    grammar,
    run,
    ..Subcommand::PLAIN
};

fn grammar(command: Command) -> Command {
    let files = paths::searched(Arg::new("file").value_name("FILE"))
        .action(ArgAction::Append)
        .num_args(1..)
        .required_unless_present("values")
        .help("Files and folders to check, or - for stdin: values, manifests of any chart, config files of RocketMQ");
    let deny = "Exit with 1 if anything of this severity or above is found";
    let deny = flags::choice("deny", "SEVERITY", Severity::WORDS, deny).default_value(Severity::Error.word());
    // Every other command takes its files so.
    let values = paths::read(flags::repeated("values", "FILE", "Checks this file too")).short('f').hide(true);
    let ignore = flags::repeated("ignore", "CODE", "Leave out the findings of this code, e.g. RMQ201");
    command.args([files, values, deny, ignore])
}

/// Adds what is worth a look below a folder.
///
/// All are checked together, unless two folders describe the same objects: then each folder is checked as a cluster of its own.
fn add_folder(session: &mut Session, folder: &Path) -> Result<Vec<Linted>, Diagnostics> {
    let mut groups: BTreeMap<PathBuf, Vec<SourceId>> = BTreeMap::new();
    let mut unread = Linted::default();
    for path in io::files_below(folder)? {
        let Ok((name, bytes)) = io::read(&path, &io::TEXT) else { continue };
        let is_ours = !documents::is_foreign(&bytes) && !bytes.contains(&0);
        let text = match lint::text_of(&name, bytes) {
            Ok(text) if lint::belongs(&text) => text,
            // Manifests in another encoding must not pass for sound ones.
            Err(error) if is_ours => {
                unread.findings.extend(error);
                continue;
            }
            _ => continue,
        };
        let file = session.sources.add(name, text);
        groups.entry(path.parent().map(Path::to_owned).unwrap_or_default()).or_default().push(file);
    }
    if groups.is_empty() && unread.findings.is_empty() {
        let message = say!("nothing below `{}` describes RocketMQ", folder.display());
        let help = "name a folder with manifests, values or config files; of a chart, lint what it renders: `helm template . | rmq lint -`";
        return Err(Diagnostic::error(code::NOTHING_TO_LINT, message).help(help).into());
    }
    let all: Vec<SourceId> = groups.values().flatten().copied().collect();
    let whole = (groups.len() > 1).then(|| pipeline::lint(&session.sources, &all));
    let folders = || groups.values().flat_map(|files| together(session, files)).collect();
    let mut linted: Vec<Linted> = whole.filter(|whole| !whole.has_twins).map_or_else(folders, |whole| vec![whole]);
    linted.push(unread);
    Ok(linted)
}

/// Checks files together, or each by itself where two describe the same.
fn together(session: &Session, files: &[SourceId]) -> Vec<Linted> {
    let linted = pipeline::lint(&session.sources, files);
    if linted.has_twins {
        files.iter().map(|file| pipeline::lint(&session.sources, &[*file])).collect()
    } else {
        vec![linted]
    }
}

/// Says what was left alone below folders; a file that was named itself is refused.
fn leave(left: &[(SourceId, Left)], named: &[SourceId], session: &Session, findings: &mut Diagnostics) {
    for (file, kind) in left.iter().filter(|(file, _)| named.contains(file)) {
        let at = Location { source: *file, span: Span::new(0, 0) };
        findings.push(kind.refuse(&session.sources, at));
    }
    let templates = left.iter().filter(|(file, kind)| *kind == Left::Template && !named.contains(file)).count();
    // No hint is needed when the rendered chart was given too: its findings are then traced to these templates.
    if templates > 0 && !named.iter().any(|file| session.sources.text(*file).contains("# Source: ")) {
        session.hint(&format!(
            "{templates} templates of charts were left alone. Lint what they render: helm template CHART | rmq lint -\n"
        ));
    }
}

fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let (mut files, mut linted) = (Vec::new(), Vec::new());
    let named = ["file", "values"].map(|name| matches.get_many::<PathBuf>(name));
    for path in named.into_iter().flatten().flatten() {
        if !inputs::is_stdin(path) && io::is_folder(path) {
            linted.extend(add_folder(session, path)?);
        } else {
            files.push(inputs::add_stream(session, path)?);
        }
    }
    if !files.is_empty() {
        linted.push(pipeline::lint(&session.sources, &files));
    }
    let (mut all, mut seen, mut unseen, mut left) = (Diagnostics::new(), 0, Vec::new(), Vec::new());
    for one in linted {
        all.extend(one.findings);
        seen += one.seen;
        unseen.extend(one.unseen);
        left.extend(one.left);
    }
    let named_files = files;
    let files: Vec<SourceId> = session.sources.ids().collect();
    let mut findings = lint::known(&session.sources, &files, &all);
    let ignored = texts(matches, "ignore");
    findings.retain(|finding| !ignored.contains(&finding.code.to_string()));
    let templates: Vec<SourceId> =
        left.iter().filter(|(_, kind)| *kind == Left::Template).map(|(file, _)| *file).collect();
    let mut findings = pipeline::in_charts(&session.sources, &findings, &templates);
    leave(&left, &named_files, session, &mut findings);
    // The session masks the secrets of its inputs when it prints findings.
    for file in &files {
        session.inputs.push(Input::File(*file));
        session.inputs.extend(pipeline::cluster_documents(&session.sources, *file));
    }
    let denied = text(matches, "deny").and_then(Severity::parse);
    session.is_denied = findings.iter().any(|finding| Some(finding.severity) >= denied);
    if seen == 0 && findings.is_empty() {
        session.hint("No RocketMQ found in these files, so nothing was checked.\n");
    }
    for what in unseen {
        session.hint(&format!("Config keys are not checked in {what}.\n"));
    }
    io::write_stdout(&session.findings(findings, io::stdout_is_terminal()))
}
