//! The part of the report that lists the discovered RocketMQ components, with the evidence for each.

use serde::Serialize;

use super::{ObjectEntry, Text, Tongue, label_of};
use crate::analysis::discovery::{Evidence, Found, Image, Part, Sign, Unsure, Workload};
use crate::cluster::Role;
use crate::diagnostic::source::{Lines, Position, SourceId, Sources};
use crate::output::one_line;

/// Appends one line per discovered component, and one per unclassified container.
pub(super) fn push(out: &mut Text, sources: &Sources, found: &Found) {
    let positions = Positions::of(sources, found);
    for (part, workload) in parts(found) {
        let label = label_of(&workload.identity, workload.template.as_deref());
        let container = part.container.as_ref();
        let container =
            container.map(|container| out.translator.format(", container {}", &[&one_line(&container.name)]));
        let why = reasons(out.translator, &positions, &part.evidence);
        let container = container.unwrap_or_default();
        match role_template(part.role) {
            Some(template) => out.push(template, &[&label, &container, &why]),
            None => out.push("found {}: {}{}, because {}", &[part.role.word(), &label, &container, &why]),
        }
    }
    for unsure in &found.unsure {
        let label = label_of(&unsure.identity, unsure.template.as_deref());
        let (container, why) = (one_line(&unsure.container), reasons(out.translator, &positions, &unsure.evidence));
        out.push("unsure: {}, container {}: {}, but nothing tells which part it runs", &[&label, &container, &why]);
    }
}

/// Returns the template for a role that has a Chinese name. Other roles are printed as they are.
fn role_template(role: Role) -> Option<&'static str> {
    match role {
        Role::NameServer => Some("found name server: {}{}, because {}"),
        Role::Controller => Some("found controller: {}{}, because {}"),
        Role::Broker => Some("found broker: {}{}, because {}"),
        Role::Proxy => Some("found proxy: {}{}, because {}"),
        _ => None,
    }
}

pub(super) fn parts(found: &Found) -> impl Iterator<Item = (&Part, &Workload)> {
    found.parts.iter().filter_map(|part| Some((part, found.workload(part)?)))
}

/// The line index for the locations of evidence, which are all in the same source.
pub(super) struct Positions<'a>(Option<(SourceId, Lines<'a>)>);

impl<'a> Positions<'a> {
    pub(super) fn of(sources: &'a Sources, found: &Found) -> Self {
        let signs = found.parts.iter().flat_map(|part| &part.evidence);
        let mut signs = signs.chain(found.unsure.iter().flat_map(|unsure| &unsure.evidence));
        let stream = signs.find_map(|sign| sign.location).map(|location| location.source);
        Self(stream.and_then(|stream| Some((stream, Lines::of(sources.get(stream)?)))))
    }

    fn get(&self, sign: &Evidence) -> Option<Position> {
        let (location, (stream, lines)) = (sign.location?, self.0.as_ref()?);
        (location.source == *stream).then(|| lines.position(location.span.start))
    }
}

pub(super) fn reasons(translator: Tongue, positions: &Positions<'_>, evidence: &[Evidence]) -> String {
    let reason = |sign: &Evidence| {
        let line = positions.get(sign).map(|position| translator.format(" (line {})", &[&position.line.to_string()]));
        translator.message(&sign.text) + &line.unwrap_or_default()
    };
    evidence.iter().map(reason).collect::<Vec<_>>().join(&translator.format(", {}", &[]))
}

/// A discovered component, or a RocketMQ container whose role is unknown.
#[derive(Serialize)]
pub(super) struct PartEntry<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<&'static str>,
    object: ObjectEntry<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    container: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<String>,
    because: Vec<Reason<'a>>,
}

#[derive(Serialize)]
struct Reason<'a> {
    sign: Sign,
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<usize>,
}

/// Returns the JSON entries of the discovered components, and those of the unclassified containers.
pub(super) fn entries<'a>(sources: &Sources, found: &'a Found) -> (Vec<PartEntry<'a>>, Vec<PartEntry<'a>>) {
    let positions = Positions::of(sources, found);
    let sure = |(part, workload): (&'a Part, &'a Workload)| PartEntry {
        role: Some(part.role.word()),
        object: ObjectEntry { identity: &workload.identity, template: workload.template.as_deref() },
        container: part.container.as_ref().map(|container| container.name.as_str()),
        version: part.image().and_then(Image::version).map(|version| version.to_string()),
        because: because(&positions, &part.evidence),
    };
    let unsure = |unsure: &'a Unsure| PartEntry {
        role: None,
        object: ObjectEntry { identity: &unsure.identity, template: unsure.template.as_deref() },
        container: Some(&unsure.container),
        version: None,
        because: because(&positions, &unsure.evidence),
    };
    (parts(found).map(sure).collect(), found.unsure.iter().map(unsure).collect())
}

fn because<'a>(positions: &Positions<'_>, evidence: &'a [Evidence]) -> Vec<Reason<'a>> {
    let reason = |sign: &'a Evidence| {
        let position = positions.get(sign);
        let (line, column) = (position.map(|position| position.line), position.map(|position| position.column));
        Reason { sign: sign.sign, text: &sign.text, line, column }
    };
    evidence.iter().map(reason).collect()
}
