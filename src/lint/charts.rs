//! Traces findings in `helm template` output back to the chart, because users edit its templates and values.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, msg};
use crate::k8s::documents::{self, Origin};
use crate::yaml::{Node, Value};

/// Adds a note to each finding. The note names the Helm template that rendered the finding's object.
///
/// If that template is among `templates`, the note also names the Helm values that produce the line.
#[doc(hidden)]
pub fn add_chart_origins(sources: &Sources, findings: &Diagnostics, templates: &[SourceId]) -> Diagnostics {
    let origins = templates_by_offset(sources, findings);
    let note = |location: Location| {
        // The finding is in the last document that starts at or before its location.
        let finding_start = (location.source, location.span.range().start);
        let ((document_source, _), template) = origins.range(..=finding_start).next_back()?;
        if *document_source != location.source {
            return None;
        }
        let template = template.as_deref()?;
        let name = template.escape_debug();
        Some(match templates.iter().find_map(|file| find_source_values(sources, *file, template, location)) {
            Some(values) => msg!("this line is rendered from {} in {}", values, name),
            None => msg!("{} comes from {}", msg!("the object"), name),
        })
    };
    let with_note = |finding: &Diagnostic| match finding.location.and_then(note) {
        Some(text) => finding.clone().note(text),
        None => finding.clone(),
    };
    findings.iter().map(with_note).collect()
}

/// Maps each document in the files with findings to the Helm template that produced it.
/// The key is the document's file and start offset.
fn templates_by_offset(sources: &Sources, findings: &Diagnostics) -> BTreeMap<(SourceId, usize), Option<String>> {
    let files: BTreeSet<SourceId> = findings.iter().filter_map(|finding| Some(finding.location?.source)).collect();
    let mut origins = BTreeMap::new();
    for file in files.into_iter().filter(|file| sources.text(*file).contains("# Source: ")) {
        for document in documents::split(file, sources.text(file)).iter().flatten() {
            // Only the `# Source:` comment is needed, so a null node replaces the parsed document.
            let template = Origin::from_document(document, &Node::generated(Value::Null)).source;
            origins.insert((file, document.span().range().start), template);
        }
    }
    origins
}

/// Returns the Helm values that produce the rendered line at `location`.
///
/// Returns `None` unless `file` holds the Helm template named `template`, and the match is unambiguous.
fn find_source_values(sources: &Sources, file: SourceId, template: &str, location: Location) -> Option<String> {
    let source = sources.get(file)?;
    let (_, relative_path) = template.rsplit_once("/templates/")?;
    let file_path = source.name.replace('\\', "/");
    let holds_template = file_path.strip_suffix(relative_path).is_some_and(|parent| parent.ends_with("templates/"));
    if !holds_template {
        return None;
    }
    let rendered = sources.text(location.source);
    let line_start = rendered.get(..location.span.range().start)?.rfind('\n').map_or(0, |end| end + 1);
    let rendered_line = rendered.get(line_start..)?.lines().next()?.trim();
    let key = rendered_line.split_inclusive([':', '=']).next()?;
    let template_lines: Vec<&str> = source.text.lines().map(str::trim).collect();
    let matching = template_lines.iter().enumerate().filter_map(|(index, candidate)| match key {
        // For an env var, inspect the `value:` on the next line. Skip other `name:` lines, which rarely cause findings.
        "- name:" if *candidate == rendered_line => template_lines.get(index + 1),
        "- name:" | "name:" => None,
        _ => candidate.starts_with(key).then_some(candidate),
    });
    let referenced: BTreeSet<String> = matching.map(|line| referenced_values(line)).collect();
    if referenced.len() > 1 {
        return None;
    }
    referenced.first().filter(|values| !values.is_empty()).cloned()
}

/// Returns the values that a template line refers to, as `--set` paths.
fn referenced_values(line: &str) -> String {
    let is_path_char = |ch: char| ch.is_ascii_alphanumeric() || matches!(ch, '.' | '_');
    let paths = line.split(".Values.").skip(1).filter_map(|rest| rest.split(|ch| !is_path_char(ch)).next());
    paths.map(|path| format!("`{path}`")).collect::<Vec<_>>().join(", ")
}
