//! Helpers that call the library and format its findings.

use std::fmt::Write;
use std::path::{Path, PathBuf};

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::{Location, Sources};
use rmq::diagnostic::{Diagnostic, Diagnostics};
use rmq::pipeline::{self, Manifests};
use rmq::values::Input;

/// The result of one render.
pub(crate) struct RenderResult {
    pub(crate) sources: Sources,
    pub(crate) manifests: Option<Manifests>,
    pub(crate) diagnostics: Diagnostics,
}

/// Renders one values file, with an optional `--set-json` expression.
///
/// `name` is the file name in findings, and `only` holds the `--only` selectors.
pub(crate) fn render(name: &str, text: &str, set_json: Option<&str>, only: &[&str]) -> RenderResult {
    let mut sources = Sources::new();
    let mut inputs = vec![Input::File(sources.add(name, text))];
    inputs.extend(set_json.map(|expression| Input::SetJson(sources.add("--set-json[0]", expression))));
    let only: Vec<String> = only.iter().map(|selector| (*selector).to_owned()).collect();
    let report = pipeline::render(&sources, &inputs, &RequestedRelease::default(), &only);
    RenderResult { sources, manifests: report.value, diagnostics: report.diagnostics }
}

impl RenderResult {
    /// Formats a location as `file:line:column`.
    fn format_location(&self, location: Location) -> String {
        let source = self.sources.get(location.source).unwrap();
        let position = source.position(location.span.start);
        format!("{}:{}:{}", source.name, position.line, position.column)
    }

    /// Returns the line number of a finding, if it has a location.
    pub(crate) fn line_number(&self, finding: &Diagnostic) -> Option<usize> {
        let location = finding.location?;
        Some(self.sources.get(location.source)?.position(location.span.start).line)
    }

    /// Returns one line: location, severity, code and message.
    pub(crate) fn format_concise(&self, finding: &Diagnostic) -> String {
        let position = finding.location.map_or("rmq".to_owned(), |location| self.format_location(location));
        format!("{position}: {}[{}] {}", finding.severity.as_str(), finding.code, finding.message)
    }

    /// Returns the concise line, followed by one line for each label, note and help.
    pub(crate) fn format_detailed(&self, finding: &Diagnostic) -> String {
        let mut text = self.format_concise(finding) + "\n";
        for label in &finding.labels {
            let _ = writeln!(text, "  {}: {}", self.format_location(label.location), label.text);
        }
        for note in &finding.notes {
            let _ = writeln!(text, "  note: {note}");
        }
        if let Some(help) = &finding.help {
            let _ = writeln!(text, "  help: {help}");
        }
        text
    }
}

/// Returns a path in the project.
pub(crate) fn project_path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

/// Reads a file of the project.
pub(crate) fn read(relative: &str) -> String {
    std::fs::read_to_string(project_path(relative)).unwrap_or_else(|error| panic!("{relative}: {error}"))
}

/// Returns the sorted file names in a directory.
pub(crate) fn list_file_names(relative: &str) -> Vec<String> {
    let entries = std::fs::read_dir(project_path(relative)).unwrap_or_else(|error| panic!("{relative}: {error}"));
    let mut names: Vec<String> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

/// Returns the sorted names of the YAML files in `directory` that start with `prefix`.
pub(crate) fn values_files(directory: &str, prefix: &str) -> Vec<String> {
    let is_match = |name: &String| {
        name.starts_with(prefix) && Path::new(name).extension().is_some_and(|extension| extension == "yaml")
    };
    list_file_names(directory).into_iter().filter(is_match).collect()
}
