//! Lints values by rendering them and linting the result, so that values and manifests get the same findings.

use std::collections::BTreeSet;

use crate::cluster::{Cluster, RequestedRelease, Role};
use crate::collect::CollectOrdered;
use crate::diagnostic::source::{Location, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, msg};
use crate::pipeline::rendered::MultiDocumentYaml;
use crate::pipeline::{self, Manifests, patch};
use crate::render::{self, Rendered};
use crate::values::Input;
use crate::yaml::{Node, Value};

/// Lints values and the manifests that they render. Errors in the manifests are lowered to warnings.
///
/// `tree` is the parsed `input`, used to locate findings in the values.
pub(super) fn lint_values(sources: &Sources, input: Input, tree: Option<&Node>) -> Diagnostics {
    let Report { value, diagnostics: mut findings } =
        pipeline::cluster_with_all_findings(sources, &[input], &RequestedRelease::default())
            .and_then(|cluster| pipeline::render_cluster(cluster, &[]));
    let Some(Manifests { objects, cluster }) = value else { return findings };
    let patched = RenderedFindings::new(&objects);
    let unpatched_keys = finding_keys_without_patches(&cluster);
    if let Some(unpatched_keys) = &unpatched_keys {
        drop_findings_fixed_by_patches(&mut findings, unpatched_keys, &patched);
    }
    let reported_codes: BTreeSet<u16> = findings.iter().map(|finding| finding.code.number).collect_set();
    let reported_locations = findings.iter().map(|finding| (finding.code.number, finding.location)).collect_set();
    let origins = OriginFinder { cluster: &cluster, tree };
    let mut added = BTreeSet::new();
    for finding in patched.findings.iter() {
        let object = finding.location.and_then(|location| objects.get(patched.yaml.object_at(location)));
        let text = finding.location.and_then(|location| patched.yaml.sources.slice(location));
        // Attribute the finding to a patch, a config key or another field. Skip it if the values already report it.
        let is_caused_by_patch = unpatched_keys.as_ref().is_some_and(|keys| !keys.contains(&patched.key(finding)));
        let origin = if is_caused_by_patch {
            origins.locate_patch(object)
        } else if let Some((origin, value_location)) = text.and_then(|line| origins.locate_config_key(line)) {
            let is_reported_at =
                |location: Option<Location>| reported_locations.contains(&(finding.code.number, location));
            if is_reported_at(origin.location) || is_reported_at(value_location) {
                continue;
            }
            origin
        } else if reported_codes.contains(&finding.code.number) {
            continue;
        } else {
            origins.locate_field(object.and_then(|object| object.component.role()), text)
        };
        // All broker groups are rendered from the same values, so each finding is reported only once.
        let template = finding.said.first().map(|message| message.template().to_owned());
        if added.insert((finding.code.number, origin.location, template)) {
            findings.push(move_to_origin(finding, origin, object));
        }
    }
    findings
}

/// Lints the cluster as rendered without its patches. Returns `None` if it has no patches or fails to render.
fn finding_keys_without_patches(cluster: &Cluster) -> Option<BTreeSet<FindingKey>> {
    if cluster.patches.is_empty() {
        return None;
    }
    let objects = render::render(cluster, &[]).ok()?;
    Some(RenderedFindings::new(&objects).keys())
}

/// Drops each finding about the values whose code occurs in the unpatched manifests, but not in the patched ones.
fn drop_findings_fixed_by_patches(
    findings: &mut Diagnostics,
    unpatched_keys: &BTreeSet<FindingKey>,
    patched: &RenderedFindings,
) {
    let codes_before: BTreeSet<u16> = unpatched_keys.iter().map(|(code, ..)| *code).collect_set();
    let codes_after: BTreeSet<u16> = patched.findings.iter().map(|finding| finding.code.number).collect_set();
    let is_fixed = |code: u16| codes_before.contains(&code) && !codes_after.contains(&code);
    findings.retain(|finding| !is_fixed(finding.code.number));
}

/// Rendered objects as one YAML file, with the lint findings in that file.
struct RenderedFindings {
    yaml: MultiDocumentYaml,
    findings: Diagnostics,
}

/// Identifies a finding across the patched and unpatched manifests: (code, message, object index).
type FindingKey = (u16, String, Option<usize>);

impl RenderedFindings {
    fn new(objects: &[Rendered]) -> Self {
        let yaml = MultiDocumentYaml::new(objects);
        let findings = super::lint(&yaml.sources, &[yaml.file]).findings;
        Self { yaml, findings }
    }

    fn key(&self, finding: &Diagnostic) -> FindingKey {
        (finding.code.number, finding.message.clone(), finding.location.map(|location| self.yaml.object_at(location)))
    }

    fn keys(&self) -> BTreeSet<FindingKey> {
        self.findings.iter().map(|finding| self.key(finding)).collect()
    }
}

/// The field of the values that causes a finding.
struct Origin {
    location: Option<Location>,
    path: Option<String>,
}

/// Relocates a finding from a rendered manifest to the values field that caused it.
///
/// Errors become warnings, because values that render successfully must also pass lint.
fn move_to_origin(finding: &Diagnostic, Origin { location, path }: Origin, object: Option<&Rendered>) -> Diagnostic {
    let severity = finding.severity.min(Severity::Warning);
    let mut relocated = Diagnostic { severity, location, path: None, labels: Vec::new(), ..finding.clone() };
    if let Some(path) = path {
        relocated = relocated.path(path);
    }
    if let Some(object) = object {
        let name = format!("{}/{}", object.kind, object.name);
        relocated = relocated.note(msg!("found in the rendered {}", name));
    }
    relocated
}

/// Finds the field of the values that causes a finding in a rendered manifest. `tree` is the parsed values.
struct OriginFinder<'a> {
    cluster: &'a Cluster,
    tree: Option<&'a Node>,
}

impl OriginFinder<'_> {
    /// Returns the location of the last patch that targets an object, or of the `patches` section if none does.
    fn locate_patch(&self, object: Option<&Rendered>) -> Origin {
        let mut patches = self.cluster.patches.iter();
        match object.and_then(|object| patches.rfind(|patch| patch::matches_target(object, &patch.target))) {
            Some(patch) => Origin { location: patch.location, path: Some(patch.path.clone()) },
            None => self.locate_section("patches"),
        }
    }

    /// Finds the values entry that sets a line of `broker.conf`. Returns the origin of its key and its value's
    /// location.
    fn locate_config_key(&self, line: &str) -> Option<(Origin, Option<Location>)> {
        let (key, _) = line.split_once('=')?;
        let brokers = &self.cluster.brokers;
        let entry = brokers.config.iter().chain(&brokers.config_unchecked).rfind(|entry| entry.key.value == key)?;
        Some((Origin { location: entry.key.location, path: Some(entry.key.field.clone()) }, entry.value.location))
    }

    /// Finds the field of the values that was rendered as `text`: first in the role's section, then in `image`.
    /// Falls back to the role's section itself, or to the start of the values if there is no role.
    fn locate_field(&self, role: Option<Role>, text: Option<&str>) -> Origin {
        let Some(role) = role else { return Origin { location: self.tree.and_then(|tree| tree.location), path: None } };
        let text = text.map(|text| text.trim_matches(['"', '\'']));
        let find_in = |section: &str| {
            let (tree, text) = self.tree.zip(text)?;
            let section_node = section.split('.').try_fold(tree, |node, key| node.get(key))?;
            let location = find_scalar(section_node, text)?;
            Some(Origin { location: Some(location), path: Some(section.to_owned()) })
        };
        find_in(role.section()).or_else(|| find_in("image")).unwrap_or_else(|| self.locate_section(role.section()))
    }

    /// Returns the location of a section's top-level key. Falls back to the start of the values if the key is absent.
    fn locate_section(&self, path: &str) -> Origin {
        let top_level_key = path.split('.').next().unwrap_or(path);
        let entries = || self.tree.and_then(Node::as_mapping).into_iter().flat_map(crate::yaml::Mapping::iter);
        let section = entries().find(|entry| entry.key == top_level_key);
        let location = section.or_else(|| entries().next()).and_then(|entry| entry.key_location);
        Origin { location: location.or(self.tree.and_then(|tree| tree.location)), path: Some(path.to_owned()) }
    }
}

/// Finds a string in `node` that equals `text`, and returns its location.
/// If `text` is an image reference, a string that equals its tag also matches.
fn find_scalar(node: &Node, text: &str) -> Option<Location> {
    match &node.value {
        Value::Mapping(mapping) => mapping.iter().find_map(|entry| find_scalar(&entry.value, text)),
        Value::Sequence(items) => items.iter().find_map(|item| find_scalar(item, text)),
        _ => {
            let value = node.as_str().filter(|value| !value.is_empty())?;
            let is_image_tag = text.strip_suffix(value).is_some_and(|repository| repository.ends_with(':'));
            if value == text || is_image_tag { node.location } else { None }
        }
    }
}
