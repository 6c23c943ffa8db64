//! `rmq render`: renders values into manifests.

use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::output::{chart, files, manifest};
use crate::pipeline::{self, Manifests};
use crate::render::install_notes::{ApplyCommands, helm_upgrade_command};
use crate::render::{selectors, shell_quote};
use crate::values;
use clap::{ArgMatches, Command};
use semver::Version;

use super::{Subcommand, flags, inputs, paths, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::io;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "render",
    about: "Print the manifests of a RocketMQ cluster",
    examples: "\
Examples:
  {program} render                                        with default settings
  {program} render mq -f values.yaml -n mq                with your own values
  {program} render -f base.yaml -f site.yaml --set broker.groups=2
  helm get values mq -o yaml | {program} render -f -      values from stdin
  {program} render -f values.yaml --only broker           only the brokers
  {program} render -f values.yaml --only smoke-test | kubectl replace --force -f -
  {program} render -f values.yaml --output-dir manifests  one file per object
  {program} render -f values.yaml -n mq -o chart --output-dir chart  a Helm chart that needs no plugin
  {program} render -f values.yaml --show-values           show each value and its source",
    define,
    validate,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let output = "Output format: YAML documents, a JSON List, only the names of the objects, or a Helm chart";
    let directory = "Write one file per object, KIND-NAME.yaml, or the chart to this directory instead of stdout";
    let version = "Version of the exported chart; default: the version of rmq, followed by a hash of the chart";
    let components: Vec<&str> = selectors().collect();
    let only = "Print only these objects, such as broker-g1 for one broker group, with the shared jars that they mount. Components";
    let only = format!("{only}: {}", components.join(", "));
    let show = "Print the merged values and the source of each, instead of manifests";
    inputs::define(command).args([
        flags::output_format("FORM", &["yaml", "json", "name", "chart"], output),
        paths::mark_output_directory(flags::option("output-dir", "DIR", directory)),
        flags::option("chart-version", "VERSION", version),
        flags::repeatable_option("only", "KIND/NAME|COMPONENT", "").value_delimiter(',').help(only),
        flags::switch("show-values", show),
    ])
}

/// Returns a usage error if `--output-dir` or `--show-values` is combined with an incompatible output flag.
fn validate(matches: &ArgMatches) -> Option<Message> {
    let format = string_arg(matches, "output").unwrap_or("yaml");
    if format == "chart" {
        return validate_chart_flags(matches);
    }
    if matches.contains_id("chart-version") {
        return Some(msg!("`--chart-version` needs `-o chart`"));
    }
    if matches.contains_id("output-dir") && format != "yaml" {
        return Some(msg!("`--output-dir` writes YAML; it cannot be used with `-o {}`", format));
    }
    if !matches.get_flag("show-values") {
        return None;
    }
    let conflicting_flag = if matches.contains_id("output-dir") {
        "--output-dir"
    } else if matches.contains_id("only") {
        "--only"
    } else if format == "yaml" {
        return None;
    } else {
        "-o"
    };
    Some(msg!("`--show-values` prints no manifests; it cannot be used with `{}`", conflicting_flag))
}

fn validate_chart_flags(matches: &ArgMatches) -> Option<Message> {
    if matches.get_flag("show-values") {
        return Some(msg!("`--show-values` prints no manifests; it cannot be used with `{}`", "-o"));
    }
    if !matches.contains_id("output-dir") {
        return Some(msg!("`-o chart` writes several files; add `--output-dir DIR`"));
    }
    if matches.contains_id("only") {
        return Some(msg!(
            "`-o chart` cannot be used with `--only`: Helm would delete the other objects in an upgrade"
        ));
    }
    let is_invalid = string_arg(matches, "chart-version").is_some_and(|version| Version::parse(version).is_err());
    is_invalid.then(|| msg!("`--chart-version` must be a semantic version, such as 1.2.3 or 1.2.3-rc.1"))
}

fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    inputs::load_values(matches, session)?;
    if matches.get_flag("show-values") {
        let loaded = session.report_to_result(values::load(&session.sources, &session.inputs))?;
        return io::write_stdout(&values::show(&loaded, &session.sources));
    }
    if let (Some("chart"), Some(directory)) = (string_arg(matches, "output"), matches.get_one::<PathBuf>("output-dir"))
    {
        return export_chart(matches, session, directory);
    }
    let (release, only) = (inputs::requested_release(matches, session), string_args(matches, "only"));
    let manifests = session.report_to_result(pipeline::render(&session.sources, &session.inputs, &release, &only))?;
    match matches.get_one::<PathBuf>("output-dir") {
        Some(directory) => {
            let stale = write_manifests(directory, &manifests, session)?;
            if !matches.contains_id("only") && !stale.is_empty() {
                session.emit(stale_files_warning(directory, &stale));
            }
        }
        None => print_manifests(&manifests, string_arg(matches, "output"))?,
    }
    // The "next steps" hints apply to a complete cluster, so they are not printed with `--only`.
    if only.is_empty() {
        let commands = suggested_commands(matches, session);
        session.print_next_steps(|language| manifests.next_steps(&commands, language));
    }
    Ok(())
}

fn export_chart(matches: &ArgMatches, session: &Session, directory: &Path) -> Result<(), Diagnostics> {
    let release = inputs::requested_release(matches, session);
    let manifests = pipeline::helm_release(&session.sources, &session.inputs, &release);
    let chart = session.report_to_result(chart::export(manifests, string_arg(matches, "chart-version")))?;
    session.emit(io::write_chart(directory, &chart.files)?);
    let path = directory.display().to_string();
    session.print_hint_message_if_terminal(&msg!("Wrote chart {} {} to {}", chart.name, chart.version, path));
    let apply = helm_upgrade_command(&chart.manifests.cluster().release, &path);
    let commands = ApplyCommands { apply, ..suggested_commands(matches, session) };
    session.print_next_steps(|language| chart.manifests.next_steps(&commands, language));
    Ok(())
}

/// Returns the shell commands that the "next steps" hints suggest for applying the manifests.
fn suggested_commands(matches: &ArgMatches, session: &Session) -> ApplyCommands {
    let piped =
        ApplyCommands::piped(format!("{} render{}", session.caller.program, inputs::format_input_args(matches)));
    let Some(directory) = matches.get_one::<PathBuf>("output-dir") else { return piped };
    ApplyCommands {
        apply: format!("kubectl apply --server-side -f {}", shell_quote(&directory.display().to_string())),
        ..piped
    }
}

fn print_manifests(manifests: &Manifests, format: Option<&str>) -> Result<(), Diagnostics> {
    match format {
        Some("json") => io::write_stdout(&manifest::json(&manifests.objects)?),
        Some("name") => io::write_stdout(&manifest::names(&manifests.objects)),
        _ => io::write_stdout_chunks(manifest::pieces(&manifests.objects)),
    }
}

/// Writes the manifests into `directory`, and returns the names of stale manifests from earlier runs.
fn write_manifests(directory: &Path, manifests: &Manifests, session: &Session) -> Result<Vec<String>, Diagnostics> {
    let files = files::files(&manifests.objects);
    let stale = io::write_directory(directory, &files)?;
    session.print_hint_message_if_terminal(&msg!("Wrote {} files to {}", files.len(), directory.display()));
    Ok(stale)
}

fn stale_files_warning(directory: &Path, stale: &[String]) -> Diagnostics {
    let names = stale.join(", ");
    let message =
        msg!("`{}` contains stale manifests that are not part of this cluster: {}", directory.display(), names);
    let warning = Diagnostic::warning(code::STALE_FILE, message);
    warning
        .help("delete them if you no longer need them: `kubectl apply -f` on the directory would apply them too")
        .into()
}
