//! Lints values by the manifests that they render, so that both get the same findings.

use std::collections::BTreeSet;

use crate::cluster::{Cluster, RequestedRelease, Role};
use crate::diagnostic::source::{Location, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, say};
use crate::pipeline::rendered::Stream;
use crate::pipeline::{self, Manifests, patched};
use crate::render::{self, Rendered};
use crate::values::Input;
use crate::yaml::{Node, Value};

/// Returns the findings of values and, as warnings at most, those of their manifests. `tree` is the parsed input.
pub(super) fn findings(sources: &Sources, input: Input, tree: Option<&Node>) -> Diagnostics {
    let Report { value, diagnostics: mut all } = pipeline::render(sources, &[input], &RequestedRelease::default(), &[]);
    let Some(Manifests { objects, cluster }) = value else { return all };
    let patched = Run::new(&objects);
    let unpatched = (!cluster.patches.is_empty()).then(|| render::render(&cluster, &[]).ok()).flatten();
    let unpatched = unpatched.map(|objects| Run::new(&objects).keys());
    if let Some(before) = &unpatched {
        let before: BTreeSet<u16> = before.iter().map(|(code, ..)| *code).collect();
        let after: BTreeSet<u16> = patched.findings.iter().map(|finding| finding.code.number).collect();
        // A patch can fix what the values leave wrong.
        all.retain(|finding| !before.contains(&finding.code.number) || after.contains(&finding.code.number));
    }
    let codes: BTreeSet<u16> = all.iter().map(|finding| finding.code.number).collect();
    let places: BTreeSet<_> = all.iter().map(|finding| (finding.code.number, finding.location)).collect();
    let (values, mut added) = (Values { cluster: &cluster, tree }, BTreeSet::new());
    for finding in patched.findings.iter() {
        let object = finding.location.and_then(|place| objects.get(patched.stream.object_at(place)));
        let text = finding.location.and_then(|place| patched.stream.sources.slice(place));
        let origin = if unpatched.as_ref().is_some_and(|before| !before.contains(&patched.key(finding))) {
            values.patch(object)
        } else if let Some((origin, value)) = text.and_then(|line| values.config_key(line)) {
            if [origin.location, value].iter().any(|place| places.contains(&(finding.code.number, *place))) {
                continue;
            }
            origin
        } else if codes.contains(&finding.code.number) {
            continue;
        } else {
            values.field(object.and_then(|object| object.component.role()), text)
        };
        // Every broker group repeats the findings of the first.
        let template = finding.said.first().map(|message| message.template().to_owned());
        if added.insert((finding.code.number, origin.location, template)) {
            all.push(moved(finding, origin, object));
        }
    }
    all
}

/// The findings of rendered objects.
struct Run {
    stream: Stream,
    findings: Diagnostics,
}

/// Identifies a finding with and without patches: its code, its message and the index of its object.
type Key = (u16, String, Option<usize>);

impl Run {
    fn new(objects: &[Rendered]) -> Self {
        let stream = Stream::new(objects);
        let findings = super::lint(&stream.sources, &[stream.file]).findings;
        Self { stream, findings }
    }

    fn key(&self, finding: &Diagnostic) -> Key {
        (finding.code.number, finding.message.clone(), finding.location.map(|place| self.stream.object_at(place)))
    }

    fn keys(&self) -> BTreeSet<Key> {
        self.findings.iter().map(|finding| self.key(finding)).collect()
    }
}

/// The field of the values from which a finding comes.
struct Origin {
    location: Option<Location>,
    path: Option<String>,
}

/// Values that render must not start to fail, so an error becomes a warning.
fn moved(finding: &Diagnostic, Origin { location, path }: Origin, object: Option<&Rendered>) -> Diagnostic {
    let severity = finding.severity.min(Severity::Warning);
    let moved = Diagnostic { severity, location, path: None, labels: Vec::new(), ..finding.clone() };
    let moved = path.into_iter().fold(moved, Diagnostic::path);
    let name = object.map(|object| format!("{}/{}", object.kind, object.name));
    name.into_iter().fold(moved, |moved, name| moved.note(say!("found in the rendered {}", name)))
}

struct Values<'a> {
    cluster: &'a Cluster,
    tree: Option<&'a Node>,
}

impl Values<'_> {
    /// Returns the last patch of an object; the list of patches if the finding comes from a patch of another object.
    fn patch(&self, object: Option<&Rendered>) -> Origin {
        let mut patches = self.cluster.patches.iter();
        match object.and_then(|object| patches.rfind(|patch| patched::is_meant(object, &patch.target))) {
            Some(patch) => Origin { location: patch.location, path: Some(patch.path.clone()) },
            None => self.section("patches"),
        }
    }

    /// Returns the key that sets a line of broker.conf, and the location of its value.
    fn config_key(&self, line: &str) -> Option<(Origin, Option<Location>)> {
        let (key, _) = line.split_once('=')?;
        let brokers = &self.cluster.brokers;
        let entry = brokers.config.iter().chain(&brokers.config_unchecked).rfind(|entry| entry.key.value == key)?;
        Some((Origin { location: entry.key.location, path: Some(entry.key.field.clone()) }, entry.value.location))
    }

    /// Returns the value that was rendered as `text`, or else the section of the component.
    fn field(&self, role: Option<Role>, text: Option<&str>) -> Origin {
        let Some(role) = role else { return Origin { location: self.tree.and_then(|it| it.location), path: None } };
        let text = text.map(|text| text.trim_matches(['"', '\'']));
        let find = |section: &str| {
            let node = section.split('.').try_fold(self.tree?, |node, key| node.get(key))?;
            Some(Origin { location: Some(scalar(node, text?)?), path: Some(section.to_owned()) })
        };
        find(role.section()).or_else(|| find("image")).unwrap_or_else(|| self.section(role.section()))
    }

    /// Returns the top-level key of a section, or the start of the values if they lack it.
    fn section(&self, path: &str) -> Origin {
        let mut entries = self.tree.and_then(Node::as_mapping).into_iter().flat_map(crate::yaml::Mapping::iter);
        let first = entries.next();
        let own = first.into_iter().chain(entries).find(|entry| path.split('.').next() == Some(&entry.key));
        let location = own.or(first).and_then(|entry| entry.key_location);
        Origin { location: location.or(self.tree.and_then(|tree| tree.location)), path: Some(path.to_owned()) }
    }
}

/// Returns the location of a string that equals `text`, or is the tag of the image reference `text`.
fn scalar(node: &Node, text: &str) -> Option<Location> {
    match &node.value {
        Value::Mapping(mapping) => mapping.iter().find_map(|entry| scalar(&entry.value, text)),
        Value::Sequence(items) => items.iter().find_map(|item| scalar(item, text)),
        _ => {
            let rest = text.strip_suffix(node.as_str().filter(|own| !own.is_empty())?)?;
            node.location.filter(|_| rest.is_empty() || rest.ends_with(':'))
        }
    }
}
