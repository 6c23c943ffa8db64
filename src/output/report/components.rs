//! The part of the report that lists the discovered RocketMQ components, with the evidence for each.

use serde::Serialize;

use super::{ObjectEntry, ReportWriter, Translator, label_with_template};
use crate::cluster::Role;
use crate::diagnostic::source::{LineIndex, Position, SourceId, Sources};
use crate::discovery::{DiscoveredComponent, Evidence, EvidenceKind, Image, Inventory, Unclassified, Workload};
use crate::output::one_line;

/// Appends one line per discovered component, and one per unclassified container.
pub(super) fn push_components(out: &mut ReportWriter, sources: &Sources, inventory: &Inventory) {
    let positions = EvidencePositions::new(sources, inventory);
    for (component, workload) in components(inventory) {
        let label = label_with_template(&workload.identity, workload.template.as_deref());
        let container = match &component.container {
            Some(container) => out.translator.format(", container {}", &[&one_line(&container.name)]),
            None => String::new(),
        };
        let why = evidence_text(out.translator, &positions, &component.evidence);
        match role_message_template(component.role) {
            Some(template) => out.push(template, &[&label, &container, &why]),
            None => out.push("found {}: {}{}, because {}", &[component.role.as_str(), &label, &container, &why]),
        }
    }
    let unclassified_containers = &inventory.unsure;
    for unclassified in unclassified_containers {
        let label = label_with_template(&unclassified.identity, unclassified.template.as_deref());
        let container = one_line(&unclassified.container);
        let why = evidence_text(out.translator, &positions, &unclassified.evidence);
        out.push("unclassified: {}, container {}: {}, but its RocketMQ role is unknown", &[&label, &container, &why]);
    }
}

/// Returns the template of the report line for a role. Returns `None` if the role's name is printed untranslated.
fn role_message_template(role: Role) -> Option<&'static str> {
    match role {
        Role::NameServer => Some("found name server: {}{}, because {}"),
        Role::Controller => Some("found controller: {}{}, because {}"),
        Role::Broker => Some("found broker: {}{}, because {}"),
        Role::Proxy => Some("found proxy: {}{}, because {}"),
        _ => None,
    }
}

/// Returns each discovered component with the workload that runs it.
pub(super) fn components(inventory: &Inventory) -> impl Iterator<Item = (&DiscoveredComponent, &Workload)> {
    let discovered = &inventory.parts;
    discovered.iter().filter_map(|component| inventory.workload(component).map(|workload| (component, workload)))
}

/// Looks up the line and column of the evidence that identified a component.
///
/// Holds the source that contains all evidence, with its line index. Holds `None` if no evidence has a location.
pub(super) struct EvidencePositions<'a>(Option<(SourceId, LineIndex<'a>)>);

impl<'a> EvidencePositions<'a> {
    /// Indexes the lines of the source that contains the first piece of evidence with a location.
    pub(super) fn new(sources: &'a Sources, inventory: &Inventory) -> Self {
        let (components, unclassified) = (&inventory.parts, &inventory.unsure);
        let evidence = components.iter().flat_map(|component| &component.evidence);
        let mut evidence = evidence.chain(unclassified.iter().flat_map(|container| &container.evidence));
        let Some(location) = evidence.find_map(|item| item.location) else { return Self(None) };
        Self(sources.get(location.source).map(|source| (location.source, LineIndex::new(source))))
    }

    /// Returns the line and column of a piece of evidence, or `None` if it has no location in the indexed source.
    fn get(&self, item: &Evidence) -> Option<Position> {
        let location = item.location?;
        let (source_id, lines) = self.0.as_ref()?;
        (location.source == *source_id).then(|| lines.position(location.span.start))
    }
}

/// Joins the evidence for one component into a translated list. Each item has its line number, if that is known.
pub(super) fn evidence_text(
    translator: Translator,
    positions: &EvidencePositions<'_>,
    evidence: &[Evidence],
) -> String {
    let format_item = |item: &Evidence| {
        let line = positions.get(item).map(|position| translator.format(" (line {})", &[&position.line.to_string()]));
        translator.message(&item.text) + &line.unwrap_or_default()
    };
    let separator = translator.format(", {}", &[""]);
    evidence.iter().map(format_item).collect::<Vec<_>>().join(&separator)
}

/// A discovered component, or a RocketMQ container whose role is unknown.
#[derive(Serialize)]
pub(super) struct ComponentEntry<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<&'static str>,
    object: ObjectEntry<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    container: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<String>,
    /// The evidence that identified the component.
    because: Vec<EvidenceEntry<'a>>,
}

/// One piece of evidence for a component's role, in the JSON report.
#[derive(Serialize)]
struct EvidenceEntry<'a> {
    /// The kind of evidence. The name `sign` is part of the JSON format.
    sign: EvidenceKind,
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<usize>,
}

/// Returns two lists of JSON entries: the discovered components, and the containers whose role is unknown.
pub(super) fn json_entries<'a>(
    sources: &Sources,
    inventory: &'a Inventory,
) -> (Vec<ComponentEntry<'a>>, Vec<ComponentEntry<'a>>) {
    let positions = EvidencePositions::new(sources, inventory);
    let classified = |(component, workload): (&'a DiscoveredComponent, &'a Workload)| ComponentEntry {
        role: Some(component.role.as_str()),
        object: ObjectEntry { identity: &workload.identity, template: workload.template.as_deref() },
        container: component.container.as_ref().map(|container| container.name.as_str()),
        version: component.image().and_then(Image::version).map(|version| version.to_string()),
        because: evidence_entries(&positions, &component.evidence),
    };
    let unclassified_entry = |unclassified: &'a Unclassified| ComponentEntry {
        role: None,
        object: ObjectEntry { identity: &unclassified.identity, template: unclassified.template.as_deref() },
        container: Some(&unclassified.container),
        version: None,
        because: evidence_entries(&positions, &unclassified.evidence),
    };
    (components(inventory).map(classified).collect(), inventory.unsure.iter().map(unclassified_entry).collect())
}

fn evidence_entries<'a>(positions: &EvidencePositions<'_>, evidence: &'a [Evidence]) -> Vec<EvidenceEntry<'a>> {
    let to_entry = |item: &'a Evidence| {
        let position = positions.get(item);
        let (line, column) = (position.map(|position| position.line), position.map(|position| position.column));
        EvidenceEntry { sign: item.sign, text: &item.text, line, column }
    };
    evidence.iter().map(to_entry).collect()
}
