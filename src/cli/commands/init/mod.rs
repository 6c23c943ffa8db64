//! `rmq init`: creates a values file from flags or interactive prompts.

pub(super) mod answer;
mod prompt;

use std::path::PathBuf;

use crate::cluster::RequestedRelease;
use crate::diagnostic::{Diagnostics, Message, msg};
use crate::i18n::Language;
use crate::pipeline;
use crate::render::shell_quote;
use crate::values::{self, Exposure, Input, Mode, Profile, Starter, Storage};
use clap::{Arg, ArgMatches, Command};

use super::flags::{choice, option, repeatable_option, switch};
use super::{Subcommand, inputs, paths, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::io;
use answer::InvalidAnswer;
use prompt::{Prompter, Terminal};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "init",
    about: "Create a values file, with a comment on every key",
    examples: "\
In a terminal, `init` prompts for any setting that you did not specify. Otherwise it uses the defaults.

Examples:
  {program} init values.yaml
  {program} init values.yaml --profile production --registry registry.example:5000
  {program} init values.yaml --mode standalone
  {program} init values.yaml --node node1=192.168.1.176 --node node2=192.168.1.177 --node node3=192.168.1.178
  {program} init --mode standalone --node node1=192.168.1.176 --storage local --path /data/rocketmq > values.yaml",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let storage_help = "Where to store messages: in PVCs (claim) or in directories on the nodes (local)";
    let mode_help = "Replication mode, which determines what happens when a broker fails; default: controller";
    let profile_help = "production adds ACL, TLS, a client list, three zones and alerts; default: basic";
    let language_help = "Language of the comments; default: from $LANG";
    let node_help =
        "Node name and the address that clients use to reach it; repeat for each broker, e.g. node1=192.168.1.176";
    let file = Arg::new("file").value_name("FILE").help("File to write; default: stdout");
    command.arg(paths::mark_output_file(file)).args([
        option("name", "NAME", "Name of the cluster").default_value("rocketmq"),
        option("namespace", "NAMESPACE", "Namespace of the cluster").short('n'),
        choice("profile", "PROFILE", &["basic", "production"], profile_help),
        choice("mode", "MODE", Mode::NAMES, mode_help),
        repeatable_option("node", "NAME=ADDRESS", node_help),
        option("zones", "COUNT", "Number of availability zones to spread the Pods across, e.g. 3; default: none"),
        option("registry", "REGISTRY", "Registry to pull all images from, e.g. registry.example:5000"),
        choice("storage", "TYPE", &["claim", "local"], storage_help),
        option("storage-class", "CLASS", "StorageClass for the PVCs"),
        option("path", "PATH", "Data directory on the nodes, for --storage local, e.g. /data/rocketmq"),
        option("schema", "FILE|URL", "Location of the JSON Schema for editors; generate it with `rmq schema`"),
        choice("lang", "LANGUAGE", Language::NAMES, language_help),
        switch("force", "Overwrite the file if it exists").requires("file"),
    ])
}

/// Returns a usage error if the flags contradict each other.
fn validate(matches: &ArgMatches) -> Option<Message> {
    if is_production(matches) && string_arg(matches, "mode") == Some("dledger") {
        return Some(msg!("`--profile production` cannot be used with `--mode dledger`, which has no ACL 2.0 or TLS"));
    }
    match (string_arg(matches, "storage"), string_arg(matches, "storage-class"), string_arg(matches, "path")) {
        (_, Some(_), Some(_)) => {
            Some(msg!("`--storage-class` (for PVCs) cannot be used with `--path` (for local storage)"))
        }
        (Some("local"), Some(_), _) => Some(msg!("`--storage-class` cannot be used with `--storage local`")),
        (Some("claim"), _, Some(_)) => Some(msg!("`--path` cannot be used with `--storage claim`")),
        _ => None,
    }
}

/// Collects the answers, checks that the resulting values render, and writes them to the file or to stdout.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let file = output_file(matches);
    let is_forced = matches.get_flag("force");
    if !is_forced && let Some(path) = file {
        io::ensure_absent(path, "choose another file name, or use `--force` to overwrite the file")?;
    }
    let mut terminal = Terminal;
    let is_interactive = io::is_interactive();
    let starter = collect_answers(matches, is_interactive.then_some(&mut terminal), session)?;
    let zones = collect_zones(matches, is_interactive.then_some(&mut terminal), starter.mode)?;
    let profile = collect_profile(matches, is_interactive.then_some(&mut terminal), starter.mode)?;
    let text = values::starter(&starter, zones, profile);
    check_values_render(&text, &starter, session)?;
    let Some(path) = file else { return io::write_stdout(&text) };
    if is_forced {
        io::overwrite_file(path, &text)?;
    } else {
        io::write_new_file(path, &text)?;
    }
    let render_command = format!("{} {}", session.caller.program, starter.render());
    session.print_hint_message_if_terminal(&msg!("Wrote {}. Next, run: {}", path.display(), render_command));
    Ok(())
}

/// Returns the output file; `None` for stdout, which is the default and can also be written as `-`.
fn output_file(matches: &ArgMatches) -> Option<&PathBuf> {
    matches.get_one("file").filter(|path: &&PathBuf| !inputs::is_stdin(path))
}

/// Renders the generated values, so that contradictory answers fail before the file is written.
fn check_values_render(text: &str, starter: &Starter, session: &mut Session) -> Result<(), Diagnostics> {
    let source = session.sources.add(starter.file.as_str(), text);
    let release = RequestedRelease {
        name: Some(starter.name.clone()),
        namespace: Some(starter.namespace.clone()),
        helm_namespace: None,
    };
    session.inputs.push(Input::File(source));
    let report = pipeline::render(&session.sources, &session.inputs, &release, &[]);
    if report.diagnostics.has_errors() { Err(report.diagnostics) } else { Ok(()) }
}

/// Collects the answers from the flags. Prompts for missing answers, or uses their defaults if `prompter` is `None`.
fn collect_answers(
    matches: &ArgMatches,
    mut prompter: Option<&mut dyn Prompter>,
    session: &Session,
) -> Result<Starter, Diagnostics> {
    let arg_or_empty = |name| string_arg(matches, name).unwrap_or_default().to_owned();
    let name = answer::parse_name(&arg_or_empty("name"))?;
    let namespace = string_arg(matches, "namespace").or(session.caller.helm_namespace.as_deref());
    let namespace = answer::parse_name(namespace.unwrap_or("default"))?;
    let mode = match (string_arg(matches, "mode").and_then(Mode::parse), prompter.as_deref_mut()) {
        (None, Some(prompter)) => prompt::ask_mode(prompter)?,
        (given, _) => given.unwrap_or(Mode::Controller),
    };
    let given_nodes = answer::parse_nodes(&string_args(matches, "node"), mode)?;
    let nodes = match prompter.as_deref_mut() {
        Some(prompter) if given_nodes.is_empty() => prompt::ask_nodes(prompter, mode)?,
        _ => given_nodes,
    };
    let registry = match (string_arg(matches, "registry"), prompter.as_deref_mut()) {
        (None, Some(prompter)) => prompt::ask_registry(prompter)?,
        (given, _) => answer::parse_registry(given.unwrap_or_default())?,
    };
    let given_storage = storage_from_flags(matches)?;
    // External clients connect to a node's address, so default to local storage, which pins each broker to its node.
    let storage = match (given_storage, prompter) {
        (Some(Storage::Local(_)), _) if nodes.is_empty() => return Err(answer::missing_nodes_error(mode)),
        (Some(given), _) => given,
        (None, Some(prompter)) => prompt::ask_storage(prompter, !nodes.is_empty())?,
        (None, None) if nodes.is_empty() => Storage::Claim(String::new()),
        (None, None) => answer::parse_local_path("")?,
    };
    let external = if nodes.is_empty() { Exposure::Inside } else { Exposure::NodePort };
    let schema = string_arg(matches, "schema").map(str::to_owned);
    let language = string_arg(matches, "lang").and_then(Language::parse).unwrap_or_else(io::language);
    let file = output_file(matches).map_or("values.yaml".to_owned(), |path| shell_quote(&path.display().to_string()));
    Ok(Starter { language, name, namespace, file, mode, nodes, registry, storage, external, schema })
}

/// Returns the number of zones from `--zones`, or prompts for it.
///
/// There is no prompt for a cluster without replicas. Without a prompt, the production profile has three zones, unless
/// `--node` chooses the nodes.
fn collect_zones(
    matches: &ArgMatches,
    prompter: Option<&mut dyn Prompter>,
    mode: Mode,
) -> Result<Option<u32>, Diagnostics> {
    let is_replicated = mode != Mode::Standalone;
    match (string_arg(matches, "zones"), prompter) {
        (None, Some(prompter)) if is_replicated && has_open_questions(matches)? => prompt::ask_zones(prompter),
        (None, _) if is_replicated && is_production(matches) && string_args(matches, "node").is_empty() => Ok(Some(3)),
        (given, _) => Ok(answer::parse_zones(given.unwrap_or_default())?),
    }
}

/// Returns the profile from `--profile`, or prompts for it.
fn collect_profile(
    matches: &ArgMatches,
    prompter: Option<&mut dyn Prompter>,
    mode: Mode,
) -> Result<Profile, Diagnostics> {
    match (string_arg(matches, "profile"), prompter) {
        (None, Some(prompter)) if mode != Mode::Dledger && has_open_questions(matches)? => {
            prompt::ask_profile(prompter)
        }
        _ => Ok(if is_production(matches) { Profile::Production } else { Profile::Basic }),
    }
}

fn is_production(matches: &ArgMatches) -> bool {
    string_arg(matches, "profile") == Some("production")
}

/// Returns false if flags give the mode, the registry, the nodes and the storage. Such a command never waits for input.
fn has_open_questions(matches: &ArgMatches) -> Result<bool, InvalidAnswer> {
    Ok(string_arg(matches, "mode").is_none()
        || string_arg(matches, "registry").is_none()
        || string_args(matches, "node").is_empty()
        || storage_from_flags(matches)?.is_none())
}

/// Returns the storage that `--storage`, `--storage-class` and `--path` select; `None` if none of them is given.
fn storage_from_flags(matches: &ArgMatches) -> Result<Option<Storage>, InvalidAnswer> {
    match (string_arg(matches, "storage"), string_arg(matches, "storage-class"), string_arg(matches, "path")) {
        (_, _, Some(path)) => answer::parse_local_path(path).map(Some),
        (Some("local"), _, None) => answer::parse_local_path("").map(Some),
        (_, Some(class), None) => answer::parse_storage_class(class).map(Some),
        (Some(_), None, None) => answer::parse_storage_class("").map(Some),
        (None, None, None) => Ok(None),
    }
}

#[cfg(test)]
mod tests;
