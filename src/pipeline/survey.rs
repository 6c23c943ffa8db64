//! The data for a diagram of third-party manifests: the components, the endpoints, and the findings of each workload.

use crate::cluster::Role;
use crate::cluster::model::{Model, WorkloadFinding};
use crate::cluster::reach::Access;
use crate::connectivity;
use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Report, code};
use crate::discovery::{ConfigText, FileId, Inventory, ObjectPath, Workload};
use crate::k8s::documents::{self, Document, Object};
use crate::lint::files::lint_loaded;
use crate::load::{LoadedInput, load};

/// An overview of the RocketMQ cluster that manifests describe.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Survey {
    /// The components of the cluster.
    pub model: Model,
    /// The endpoints for clients, if the manifests determine them.
    pub access: Option<Access>,
    /// The lint findings, each with the workloads that it affects.
    pub faults: Vec<WorkloadFinding>,
}

/// Checks manifests as [`lint`](super::lint()) does, and returns an overview of their cluster.
///
/// # Diagnostics
/// `NOT_THERE` if the manifests contain no RocketMQ component.
#[doc(hidden)]
pub fn survey(sources: &Sources, files: &[SourceId]) -> Report<Survey> {
    let mut loaded = load(sources, files);
    let findings = lint_loaded(sources, &mut loaded).findings;
    let components = &loaded.inventory.parts;
    if components.is_empty() {
        let message = "these manifests contain no RocketMQ components";
        return Report::failed(Diagnostic::error(code::NOT_THERE, message));
    }
    let model = Model::from_manifests(&loaded.inventory, sources);
    let access = client_access(&loaded, &model);
    let workload_findings = findings.iter().map(|finding| WorkloadFinding {
        line: finding.location.map_or(1, |location| line_number(sources, location)),
        workloads: finding.location.map_or_default(|location| affected_workloads(&loaded, location)),
        finding: finding.clone(),
    });
    Report::ok(Survey { model, access, faults: workload_findings.collect() })
}

fn line_number(sources: &Sources, location: Location) -> usize {
    sources.get(location.source).map_or(1, |source| source.position(location.span.start).line)
}

/// Returns the endpoints for clients. Returns `None` if the input has no Service, or if a broker's config is unknown.
fn client_access(LoadedInput { inventory, trees, .. }: &LoadedInput<'_>, model: &Model) -> Option<Access> {
    let has_unknown_config = model.brokers.iter().any(|brokers| brokers.config.is_err());
    if has_unknown_config || inventory.services.is_empty() {
        return None;
    }
    let access = connectivity::access(inventory, trees, None)?;
    access.endpoints.iter().any(|endpoint| endpoint.role == Role::Broker).then_some(access)
}

/// Returns the names of the workloads that a finding at this location affects.
fn affected_workloads(loaded: &LoadedInput<'_>, location: Location) -> Vec<String> {
    let offset = location.span.range().start;
    let in_document =
        |document: &Document<'_>| document.source == location.source && document.span().range().contains(&offset);
    let Some(document) = loaded.documents.iter().position(in_document) else { return Vec::new() };
    let objects = loaded.trees.get(document).map_or_default(documents::objects);
    let in_object = |object: &&Object<'_>| object.node.location.is_some_and(|at| at.span.range().contains(&offset));
    let object = match objects.as_slice() {
        [only] => Some(only),
        several => several.iter().find(in_object),
    };
    let Some(object) = object else { return Vec::new() };
    related_workloads(&loaded.inventory, &ObjectPath { document, path: object.path.clone() }, offset)
}

/// Returns the names of the workloads related to `object`.
///
/// For a workload, this is its own name. For a Service, these are the workloads that it selects.
/// For a ConfigMap, these are the workloads that read the file at `offset`, or else all that mount the ConfigMap.
fn related_workloads(inventory: &Inventory, object: &ObjectPath, offset: usize) -> Vec<String> {
    let name = |workload: &Workload| workload.identity.name.clone();
    if let Some(component) = inventory.components_at(object).next() {
        return inventory.workload(component).map(name).into_iter().collect();
    }
    if let Some((index, map)) = inventory.config_map_at(object) {
        let contains_offset =
            |file: &ConfigText| file.text.location.is_some_and(|location| location.span.range().contains(&offset));
        if let Some(entry) = map.entries.iter().position(contains_offset) {
            let readers = inventory.readers(FileId { map: index, entry });
            let names: Vec<String> = readers.filter_map(|component| inventory.workload(component)).map(name).collect();
            if !names.is_empty() {
                return names;
            }
        }
        return inventory.mounting(&map.identity).map(name).collect();
    }
    let Some(service) = inventory.service_at(object) else { return Vec::new() };
    inventory.workloads.iter().filter(|workload| service.selects(workload)).map(name).collect()
}
