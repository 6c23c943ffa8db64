//! `rmq post-render`: reads manifests, expands `RocketMQCluster` objects, modifies workloads, and prints the result.

use std::path::{Path, PathBuf};

use crate::cli::io::text::{Decoded, decode};
use crate::cluster::RequestedRelease;
use crate::diagnostic::source::SourceId;
use crate::diagnostic::{Diagnostics, Report};
use crate::k8s::documents;
use crate::load::input_kind::InputKind;
use crate::output::{report, results};
use crate::pipeline::{self, PostRendered};
use crate::post_render::{self, Config};
use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::{io, language};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "post-render",
    about: "Expand RocketMQCluster objects in manifests, and optionally harden RocketMQ workloads",
    examples: "\
Examples:
  helm template mq ./chart | {program} post-render              expand the chart's RocketMQCluster
  {program} post-render manifests.yaml --harden                 harden RocketMQ manifests from any source
  {program} post-render manifests.yaml --config post-render.yaml --report -    use a registry mirror, and print a report
  helm install mq ./chart --post-renderer {file} --post-renderer-args post-render  with Helm 3
  helm install mq ./chart --post-renderer rmq-post-renderer     with Helm 4 and the rmq-post-renderer plugin",
    define,
    run,
    ..Subcommand::EMPTY
};

type PostRenderReport = Report<PostRendered>;

fn define(command: Command) -> Command {
    let file = Arg::new("file").value_name("FILE").help("Manifests to read; default: stdin");
    let config = "Config file that selects the post-render passes and their settings";
    let harden = "Harden all RocketMQ workloads in the input, from any chart";
    let allow_empty = "Accept input that contains no objects, instead of failing";
    let namespace = "Namespace for a RocketMQCluster that has no metadata.namespace";
    let report = "Write a report of all changes and findings to this file, or - for stderr; default: $RMQ_REPORT";
    let format = "Format of the report";
    command.args([
        paths::mark_input_file(file),
        paths::mark_input_file(flags::option("config", "FILE", config)),
        flags::switch("harden", harden),
        flags::switch("allow-empty", allow_empty),
        flags::option("namespace", "NAMESPACE", namespace).short('n'),
        paths::mark_output_file(flags::option("report", "FILE", report)),
        flags::choice("report-format", "FORM", &["text", "json"], format).default_value("text"),
    ])
}

/// Post-renders the input and prints the manifests. Input that needs no change is copied to stdout byte for byte.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let (name, bytes, config_file) = match read_input_and_config(matches, session) {
        Ok(read) => read,
        Err(diagnostics) => return write_report_and_fail(matches, session, diagnostics),
    };
    let decoded = Decoded::new(&bytes);
    // A text search would miss the objects in UTF-16 without a byte order mark.
    if decoded.find_nul().is_none()
        && let Some((result, is_hardening)) = try_pass_through(matches, session, config_file, &decoded.text)
    {
        write_report(matches, session, &result)?;
        let result = session.report_to_result(result)?;
        io::write_stdout_bytes(&bytes)?;
        if is_hardening {
            print_summary(matches, session, &result);
        }
        return Ok(());
    }
    // Input without Kubernetes objects is probably another tool's error message. Decode such input leniently, so that
    // it can be shown.
    let has_no_objects = documents::is_without_objects(decoded.text.as_bytes());
    drop(decoded);
    // With `--allow-empty`, such input is printed again.
    let text = match decode(&name, bytes, |_| has_no_objects && !allows_empty(matches, session, config_file)) {
        Ok(read) => read,
        Err(diagnostics) => return write_report_and_fail(matches, session, diagnostics),
    };
    let manifests = session.sources.add(name, text);
    if has_no_objects {
        session.expect(manifests, &[InputKind::Manifests, InputKind::Values, InputKind::ToolError]);
    }
    let (result, is_hardening) = post_render(matches, session, manifests, config_file);
    let result = inputs::with_pasted_text_hint(session, manifests, result);
    write_report(matches, session, &result)?;
    if !result.diagnostics.is_empty() {
        session.inputs = pipeline::cluster_documents(&session.sources, manifests);
    }
    // If the input is a KRM function `ResourceList`, the output is one too. It is printed even on failure, because it
    // carries the findings.
    let resource_list = results::resource_list(&session.sources, manifests, &result);
    let outcome = session.report_to_result(result);
    if let Some(resource_list) = &resource_list {
        io::write_stdout(resource_list)?;
    }
    let rendered = outcome?;
    if resource_list.is_none() {
        io::write_stdout_chunks(rendered.texts(session.sources.text(manifests)))?;
    }
    if is_hardening {
        print_summary(matches, session, &rendered);
    }
    Ok(())
}

/// Prints how many workloads were hardened, unless the report itself goes to stderr.
fn print_summary(matches: &ArgMatches, session: &Session, result: &PostRendered) {
    let path = report_path(matches);
    // `is_stdin` tests for the path `-`, which means stderr for the report.
    if path.as_deref().is_some_and(inputs::is_stdin) {
        return;
    }
    let report_file = path.as_deref().map(Path::to_string_lossy);
    session.print_summary(&report::summary::hardening_summary(result, report_file.as_deref()));
}

/// Returns the path of the report file, from `--report` or else from the variable that `REPORT_ENV_VAR` names.
fn report_path(matches: &ArgMatches) -> Option<PathBuf> {
    matches.get_one::<PathBuf>("report").cloned().or_else(|| io::env_var(io::REPORT_ENV_VAR).map(PathBuf::from))
}

/// Returns the name of the input, its bytes, and the source ID of the `--config` file if that flag is given.
fn read_input_and_config(
    matches: &ArgMatches,
    session: &mut Session,
) -> Result<(String, Vec<u8>, Option<SourceId>), Diagnostics> {
    let config = match matches.get_one::<PathBuf>("config") {
        Some(path) => Some(session.sources.add(path.display().to_string(), io::read_file(path)?)),
        None => None,
    };
    let file = matches.get_one::<PathBuf>("file").map_or(Path::new("-"), PathBuf::as_path);
    let (name, bytes) = io::read(file, &io::MANIFEST_LIMITS)?;
    Ok((name, bytes, config))
}

/// Writes the errors to the `--report` file, and returns them as `Err`.
fn write_report_and_fail(matches: &ArgMatches, session: &Session, diagnostics: Diagnostics) -> Result<(), Diagnostics> {
    write_report(matches, session, &Report::failed(diagnostics.clone()))?;
    Err(diagnostics)
}

/// Tries the fast path for input that needs no change. Returns the post-render result and whether hardening is enabled,
/// or `None` if the fast path does not apply.
fn try_pass_through(
    matches: &ArgMatches,
    session: &Session,
    config_file: Option<SourceId>,
    text: &str,
) -> Option<(PostRenderReport, bool)> {
    let config = load_quietly(matches, session, config_file)?;
    let result = pipeline::try_pass_through(text.as_bytes(), &config)?;
    Some((result, config.harden))
}

fn allows_empty(matches: &ArgMatches, session: &Session, config_file: Option<SourceId>) -> bool {
    load_quietly(matches, session, config_file).is_some_and(|config| config.allow_empty)
}

/// Returns the settings, or `None` if the config file has errors. The slow path reports them.
fn load_quietly(matches: &ArgMatches, session: &Session, config_file: Option<SourceId>) -> Option<Config> {
    let config = match config_file {
        Some(config_file) => post_render::config::load(&session.sources, config_file).value?,
        None => Config::default(),
    };
    Some(apply_flags(config, matches))
}

/// Enables the settings that `--harden` and `--allow-empty` request, in addition to those of the config file.
fn apply_flags(config: Config, matches: &ArgMatches) -> Config {
    Config {
        harden: config.harden || matches.get_flag("harden"),
        allow_empty: config.allow_empty || matches.get_flag("allow-empty"),
        ..config
    }
}

/// Post-renders `manifests`. Returns the result, and whether hardening is enabled.
fn post_render(
    matches: &ArgMatches,
    session: &Session,
    manifests: SourceId,
    config_file: Option<SourceId>,
) -> (PostRenderReport, bool) {
    let release = RequestedRelease {
        name: None,
        namespace: string_arg(matches, "namespace").map(str::to_owned),
        helm_namespace: session.caller.helm_namespace.clone(),
    };
    let config = pipeline::post_render_config(&session.sources, manifests, config_file)
        .map(|config| apply_flags(config, matches));
    let is_hardening = config.value.as_ref().is_some_and(|config| config.harden);
    let needs_report = is_hardening || report_path(matches).is_some();
    let run = if needs_report { pipeline::post_render } else { pipeline::post_render_without_report };
    (config.and_then(|config| run(&session.sources, manifests, &config, &release)), is_hardening)
}

/// Writes the `--report` file, if requested. Call this before printing manifests, so a failed write prints nothing.
fn write_report(matches: &ArgMatches, session: &Session, result: &PostRenderReport) -> Result<(), Diagnostics> {
    let Some(path) = report_path(matches) else { return Ok(()) };
    let report = match string_arg(matches, "report-format") {
        Some("json") => report::json(&session.sources, result),
        _ => report::text(&session.sources, result, language::translator()),
    };
    // `is_stdin` tests for the path `-`, which means stderr for the report.
    if inputs::is_stdin(&path) {
        io::write_stderr(&report);
        return Ok(());
    }
    io::overwrite_file(&path, &report)
}
