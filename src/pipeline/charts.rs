//! Findings in what Helm has rendered lead back to the chart: people edit its templates and values, not the stream.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, say};
use crate::k8s::documents::{self, Origin};
use crate::yaml::{Node, Value};

/// Names the template behind each finding, and the values behind its line if the template is one of `templates`.
pub fn in_charts(sources: &Sources, findings: &Diagnostics, templates: &[SourceId]) -> Diagnostics {
    let origins = origins(sources, findings);
    let note = |place: Location| {
        let ((source, _), template) = origins.range(..=(place.source, place.span.range().start)).next_back()?;
        let template = template.as_deref().filter(|_| *source == place.source)?;
        let name = template.escape_debug();
        Some(match templates.iter().find_map(|file| values(sources, *file, template, place)) {
            Some(values) => say!("the line comes from {} in {}", values, name),
            None => say!("{} comes from {}", say!("the object"), name),
        })
    };
    findings
        .iter()
        .map(|finding| finding.location.and_then(note).into_iter().fold(finding.clone(), Diagnostic::note))
        .collect()
}

/// Returns the template of each document, by where that begins, in the files with findings.
fn origins(sources: &Sources, findings: &Diagnostics) -> BTreeMap<(SourceId, usize), Option<String>> {
    let files: BTreeSet<SourceId> = findings.iter().filter_map(|finding| Some(finding.location?.source)).collect();
    let mut origins = BTreeMap::new();
    for file in files.into_iter().filter(|file| sources.text(*file).contains("# Source: ")) {
        for document in documents::split(file, sources.text(file)).iter().flatten() {
            origins.insert(
                (file, document.span().range().start),
                Origin::of(document, &Node::generated(Value::Null)).source,
            );
        }
    }
    origins
}

/// Returns the values from which a file makes the line at a place, if it is that template and only one of its lines fits.
fn values(sources: &Sources, file: SourceId, template: &str, place: Location) -> Option<String> {
    let (source, (_, below_chart)) = (sources.get(file)?, template.rsplit_once("/templates/")?);
    source.name.replace('\\', "/").strip_suffix(below_chart)?.strip_suffix("templates/")?;
    let stream = sources.text(place.source);
    let start = stream.get(..place.span.range().start)?.rfind('\n').map_or(0, |end| end + 1);
    let line = stream.get(start..)?.lines().next()?.trim();
    let key = line.split_inclusive([':', '=']).next()?;
    let lines: Vec<&str> = source.text.lines().map(str::trim).collect();
    let fitting = lines.iter().enumerate().filter_map(|(number, own)| match key {
        // A variable has its value in the next line, and the name of an object is hardly ever what is wrong with it.
        "- name:" if *own == line => lines.get(number + 1),
        "- name:" | "name:" => None,
        _ => own.starts_with(key).then_some(own),
    });
    let named: BTreeSet<String> = fitting.map(|line| named_values(line)).collect();
    named.first().filter(|only| named.len() == 1 && !only.is_empty()).cloned()
}

/// Returns the values that a line of a template names, as `--set` takes them.
fn named_values(line: &str) -> String {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '.' | '_');
    let paths = line.split(".Values.").skip(1).filter_map(|rest| rest.split(|letter| !is_part(letter)).next());
    paths.map(|path| format!("`{path}`")).collect::<Vec<_>>().join(", ")
}
