//! The arguments that specify values (`-f`, `--set`, the name and the namespace), and the code that reads them.

use std::path::{Path, PathBuf};

use crate::clients::connectivity::Connectivity;
use crate::cluster::RequestedRelease;
use crate::cluster::reach::Access;
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code};
use crate::k8s::documents;
use crate::load::input_kind::InputKind;
use crate::pipeline;
use crate::render::shell_quote;
use crate::values::Input;
use crate::values::schema::set;
use clap::{Arg, ArgMatches, Command};

use super::flags::{option, repeatable_option};
use super::{paths, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::io;
pub(super) use crate::cli::io::is_stdin;

/// The `--set` family of flags, in the order in which their values are loaded.
const SET_FLAGS: [&str; 4] = ["set-json", "set", "set-string", "set-file"];

/// The kinds of file that describe a cluster. A command that reads only values has its own error for manifests.
pub(super) const CLUSTER_KINDS: &[InputKind] = &[InputKind::Values, InputKind::Manifests];

/// Adds the arguments that specify a cluster: NAME, `-f`, the `--set` flags and `-n`.
pub(super) fn define(command: Command) -> Command {
    let name = "Name of the cluster, used as the prefix of all object names. Default: metadata.name in the values, or \
         rocketmq";
    let namespace = option("namespace", "NAMESPACE", "Namespace of the cluster").short('n');
    command.arg(Arg::new("name").value_name("NAME").help(name)).args(values_args()).arg(namespace)
}

/// Returns `-f` and the `--set` flags.
pub(super) fn values_args() -> [Arg; 5] {
    let values =
        "Values file, directory of values files, or - for stdin; can be repeated, and later files take precedence";
    let json = "Set a value as JSON, e.g. 'broker.config={\"fileReservedTime\":48}'";
    let file = "Set a value to the content of a file, e.g. broker.jvm.options[0]=option.txt";
    [
        paths::mark_search_path(repeatable_option("values", "FILE", values)).short('f'),
        repeatable_option("set", "PATH=VALUE", "Set one or more values, e.g. broker.groups=2,version=5.5.0"),
        repeatable_option(
            "set-string",
            "PATH=TEXT",
            "Set a value as a string, even if it looks like a number, e.g. clusterName=1",
        ),
        repeatable_option("set-json", "PATH=JSON", json),
        paths::mark_file_expression(repeatable_option("set-file", "PATH=FILE", file)),
    ]
}

/// Returns true if the arguments give several inputs to merge: a `--set` flag, several `-f`, or a directory.
pub(super) fn has_layers(matches: &ArgMatches) -> bool {
    let mut paths = matches.get_many::<PathBuf>("values").into_iter().flatten();
    SET_FLAGS.iter().any(|flag| matches.contains_id(flag))
        || paths.next().is_some_and(|path| is_directory(path))
        || paths.next().is_some()
}

fn is_directory(path: &Path) -> bool {
    !is_stdin(path) && io::is_directory(path)
}

/// Reads the `-f` and `--set` inputs, and returns the endpoints of the cluster that they describe.
pub(super) fn load_access(matches: &ArgMatches, session: &mut Session) -> Result<Report<Access>, Diagnostics> {
    load_values_or_manifests(matches, session)?;
    Ok(pipeline::access(&session.sources, &session.inputs, &requested_release(matches, session)))
}

/// Reads the `-f` and `--set` inputs, and determines the network positions from which clients can reach the cluster.
pub(super) fn load_connectivity(
    matches: &ArgMatches,
    session: &mut Session,
) -> Result<Report<Connectivity>, Diagnostics> {
    load_values_or_manifests(matches, session)?;
    Ok(pipeline::connectivity(&session.sources, &session.inputs, &requested_release(matches, session)))
}

/// Returns the release name and namespace that the user or Helm specified.
pub(super) fn requested_release(matches: &ArgMatches, session: &Session) -> RequestedRelease {
    let owned = |name| string_arg(matches, name).map(str::to_owned);
    let helm_namespace = session.caller.helm_namespace.clone();
    RequestedRelease { name: owned("name"), namespace: owned("namespace"), helm_namespace }
}

/// Formats NAME, `-n` and `-f` for use in a suggested command line. Each argument is preceded by a space.
///
/// Returns ` …` if the inputs include stdin, which cannot be read again, or `--set` values, which may be passwords.
pub(super) fn format_input_args(matches: &ArgMatches) -> String {
    let has_set_flag = SET_FLAGS.iter().any(|flag| matches.contains_id(flag));
    let files: Vec<&PathBuf> = matches.get_many("values").into_iter().flatten().collect();
    if has_set_flag || files.iter().any(|path| is_stdin(path)) {
        return " …".to_owned();
    }
    let name_arg = string_arg(matches, "name").map(|name| ("", name.to_owned()));
    let namespace_arg = string_arg(matches, "namespace").map(|namespace| ("-n ", namespace.to_owned()));
    let file_args = files.iter().map(|path| ("-f ", path.display().to_string()));
    let args = name_arg.into_iter().chain(namespace_arg).chain(file_args);
    args.flat_map(|(flag, arg)| [" ".to_owned(), flag.to_owned(), shell_quote(&arg)]).collect()
}

/// Reads all inputs into the session. The library merges them later, in the same order as Helm.
pub(super) fn load_values(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    load_with_limits(matches, session, &io::TEXT_LIMITS)?;
    emit_warnings(session, pipeline::blank_file_warnings(&session.sources, &session.inputs));
    Ok(())
}

fn emit_warnings(session: &Session, warnings: Diagnostics) {
    if !warnings.is_empty() {
        session.emit(warnings);
    }
}

/// Like [`load_values`], but also accepts manifests, and warns if all inputs are empty.
pub(super) fn load_values_or_manifests(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    load_with_limits(matches, session, &io::CLUSTER_INPUT_LIMITS)?;
    warn_if_all_empty(session, &session.inputs);
    Ok(())
}

/// Warns if all inputs are empty files, because the command then describes the default cluster.
pub(super) fn warn_if_all_empty(session: &Session, inputs: &[Input]) {
    emit_warnings(session, pipeline::empty_input_warnings(&session.sources, inputs));
}

/// Replaces each directory with the values files under it. Also returns the errors of unusable directories.
pub(super) fn expand_directories<'a>(paths: impl Iterator<Item = &'a PathBuf>) -> (Vec<PathBuf>, Diagnostics) {
    let (mut files, mut diagnostics) = (Vec::new(), Diagnostics::new());
    for path in paths {
        match is_directory(path).then(|| io::values_files(path)) {
            None => files.push(path.clone()),
            Some(Ok(found)) => files.extend(found),
            Some(Err(error)) => diagnostics.extend(error),
        }
    }
    (files, diagnostics)
}

/// Reads the `-f` and `--set` inputs into the session. `limits` applies to the `-f` files.
fn load_with_limits(matches: &ArgMatches, session: &mut Session, limits: &io::InputLimits) -> Result<(), Diagnostics> {
    let mut results = Vec::new();
    let (paths, mut diagnostics) = expand_directories(matches.get_many::<PathBuf>("values").into_iter().flatten());
    if paths.iter().filter(|path| is_stdin(path)).count() > 1 {
        let error = Diagnostic::error(
            code::CONTRADICTION,
            "`-f -` is specified more than once, but stdin can be read only once",
        );
        diagnostics.push(error.help("remove one of them"));
    } else {
        results.extend(paths.iter().map(|path| {
            read_text(session, path, limits, CLUSTER_KINDS)
                .and_then(|read| emit_notices(session, read))
                .map(Input::File)
        }));
    }
    for flag in SET_FLAGS {
        for (index, expression) in string_args(matches, flag).iter().enumerate() {
            let source = session.sources.add(format!("--{flag}[{index}]"), expression);
            results.push(match flag {
                "set-json" => Ok(Input::SetJson(source)),
                "set" => Ok(Input::Set(source)),
                "set-string" => Ok(Input::SetString(source)),
                // The remaining flag is `--set-file`.
                _ => read_set_file_contents(source, expression).map(|contents| Input::SetFile { source, contents }),
            });
        }
    }
    for input in results {
        match input {
            Ok(input) => session.inputs.push(input),
            Err(errors) => diagnostics.extend(errors),
        }
    }
    if diagnostics.is_empty() { Ok(()) } else { Err(diagnostics) }
}

/// The ID of a loaded file, and the diagnostics about text that was removed from it. The removed text is pasted
/// terminal output, such as a shell prompt.
type LoadedSource = (SourceId, Diagnostics);

/// Reads values or manifests into the session.
///
/// Empty stdin is an error: it usually means that the previous command failed, and it would select all defaults.
fn read_text(
    session: &mut Session,
    path: &Path,
    limits: &io::InputLimits,
    kinds: &'static [InputKind],
) -> Result<LoadedSource, Diagnostics> {
    let (name, bytes) = io::read(path, limits)?;
    let text = io::text::decode_input(&name, bytes)?;
    if is_stdin(path) && text.is_empty() {
        let error = Diagnostic::error(code::EMPTY_STREAM, "no input received on stdin");
        return Err(error
            .help("the previous command in the pipeline probably failed; run it on its own to check")
            .into());
    }
    let (source, mut notices) = documents::add_pasted(&mut session.sources, name, text);
    session.expect(source, kinds);
    let is_pasted = notices.iter().any(|notice| notice.code == code::PASTED_TEXT);
    if is_pasted && documents::is_empty(session.sources.text(source).as_bytes()) {
        notices.extend(no_objects_error(Location { source, span: Span::new(0, 0) }, kinds));
        return Err(notices);
    }
    Ok((source, notices))
}

/// Prints the diagnostics from loading a file, and returns the file's ID.
fn emit_notices(session: &Session, (source, diagnostics): LoadedSource) -> Result<SourceId, Diagnostics> {
    session.report_to_result(Report { value: Some(source), diagnostics })
}

/// Reads a file that may contain manifests. Fails if the file has no objects, for example because all templates of a
/// chart are disabled. Returns the file's ID, and the diagnostics about pasted terminal output that was removed.
pub(super) fn read_manifests(
    session: &mut Session,
    path: &Path,
    kinds: &'static [InputKind],
) -> Result<LoadedSource, Diagnostics> {
    let (source, notices) = read_text(session, path, &io::MANIFEST_LIMITS, kinds)?;
    let text = session.sources.text(source);
    let error_range = if text.is_empty() { Some(0..0) } else { documents::disabled_template_comment(text) };
    match error_range {
        Some(range) => Err(no_objects_error(Location { source, span: Span::new(range.start, range.end) }, kinds)),
        None => Ok((source, notices)),
    }
}

/// Reads a file of manifests like [`read_manifests`], and also prints the resulting diagnostics.
pub(super) fn read_manifests_and_warn(
    session: &mut Session,
    path: &Path,
    kinds: &'static [InputKind],
) -> Result<SourceId, Diagnostics> {
    read_manifests(session, path, kinds).and_then(|read| emit_notices(session, read))
}

/// If `report` has an error in `input`, also reports any pasted terminal output in `input` as the likely cause.
///
/// This is for commands that copy their input to stdout, and therefore cannot strip terminal output while reading.
pub(super) fn with_pasted_text_hint<T>(session: &Session, input: SourceId, report: Report<T>) -> Report<T> {
    let is_failure = report.diagnostics.iter().any(|diagnostic| {
        diagnostic.severity == Severity::Error
            && diagnostic.code != code::EMPTY_STREAM
            && diagnostic.location.is_none_or(|at| at.source == input)
    });
    if is_failure { report.prepend(documents::terminal_output_errors(&session.sources, input)) } else { report }
}

fn no_objects_error(location: Location, kinds: &[InputKind]) -> Diagnostics {
    let error = Diagnostic::error(code::EMPTY_STREAM, "this file contains no objects").at(location);
    let error = error.note("the command that generated this input failed or produced no output");
    if !kinds.contains(&InputKind::Values) {
        return error.help("regenerate the file").into();
    }
    error.help("regenerate the file; if it is meant to set no values, put `{}` in it").into()
}

/// Reads a file that the command edits and prints again, so no byte may be lost. Returns its name and its text.
pub(super) fn read_edited_file(path: &Path) -> Result<(String, String), Diagnostics> {
    let (name, bytes) = io::read(path, &io::TEXT_LIMITS)?;
    let text = io::text::decode(&name, bytes, |_| false)?;
    Ok((name, text))
}

/// Returns the path and content of each file that a `--set-file` expression names.
fn read_set_file_contents(source: SourceId, expression: &str) -> Result<Vec<(String, String)>, Diagnostics> {
    let full_span = Location { source, span: Span::new(0, expression.len()) };
    let located = |error: &Diagnostic| error.clone().at(error.location.unwrap_or(full_span));
    let paths = set::file_paths(expression).map_err(|errors| errors.iter().map(located).collect::<Diagnostics>())?;
    let mut contents = Vec::new();
    for path in paths {
        let text = io::read_file(Path::new(&path))?;
        contents.push((path, text));
    }
    Ok(contents)
}
