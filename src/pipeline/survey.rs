//! Manifests of anyone, as whoever draws them wants them: what runs, who comes in, and what is wrong where.

use super::lint::{Seen, judged};
use crate::analysis::connectivity;
use crate::analysis::discovery::{ConfigText, FileId, Found, Place};
use crate::cluster::Role;
use crate::cluster::model::{Fault, Model};
use crate::cluster::reach::Access;
use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::diagnostic::{Diagnostic, Report, code};
use crate::k8s::documents;
use crate::yaml::Node;

/// What manifests tell of a cluster.
#[derive(Clone, Debug)]
pub struct Survey {
    /// What runs.
    pub model: Model,
    /// How clients come in, where the manifests tell.
    pub access: Option<Access>,
    /// What is wrong, each with the workloads that it hurts.
    pub faults: Vec<Fault>,
}

/// Looks at manifests as [`lint`](super::lint()) does, and says what they describe.
///
/// # Diagnostics
/// `NOT_THERE` without any RocketMQ.
pub fn survey(sources: &Sources, files: &[SourceId]) -> Report<Survey> {
    let seen = judged(sources, files);
    if seen.found.parts.is_empty() {
        let message = "these manifests have no RocketMQ";
        return Report::failed(Diagnostic::error(code::NOT_THERE, message));
    }
    let model = Model::of_manifests(&seen.found, sources);
    let access = entrances(&seen.found, &model, &seen.texts.trees);
    let faults = seen.done.findings.iter().map(|finding| Fault {
        line: finding.location.map_or(1, |place| line(sources, place)),
        workloads: finding.location.map(|place| owners(&seen, place)).unwrap_or_default(),
        finding: finding.clone(),
    });
    let faults = faults.collect();
    Report::done(Survey { model, access, faults })
}

fn line(sources: &Sources, place: Location) -> usize {
    sources.get(place.source).map_or(1, |source| source.position(place.span.start).line)
}

/// Who comes in is told by what brokers tell clients, and by the Services before them.
fn entrances(found: &Found, model: &Model, trees: &[Node]) -> Option<Access> {
    let is_told = model.brokers.iter().all(|brokers| brokers.config.is_ok()) && !found.services.is_empty();
    if !is_told {
        return None;
    }
    let access = connectivity::access(found, trees, None)?;
    access.endpoints.iter().any(|end| end.role == Role::Broker).then_some(access)
}

/// Returns the workloads that the object at a place belongs to.
fn owners(Seen { found, texts, .. }: &Seen<'_>, place: Location) -> Vec<String> {
    let start = place.span.range().start;
    let is_around = |document: &documents::Document<'_>| {
        document.source == place.source && document.span().range().contains(&start)
    };
    let Some(number) = texts.documents.iter().position(is_around) else { return Vec::new() };
    let objects = texts.trees.get(number).map(documents::objects).unwrap_or_default();
    let is_in =
        |object: &&documents::Object<'_>| object.node.location.is_some_and(|whole| whole.span.range().contains(&start));
    let path = match objects.as_slice() {
        [only] => Some(&only.path),
        several => several.iter().find(is_in).map(|object| &object.path),
    };
    path.map(|path| workloads(found, &Place { document: number, path: path.clone() }, place)).unwrap_or_default()
}

/// Returns the workloads that an object makes, configures or leads to; of a config file at `at`, those that read it.
fn workloads(found: &Found, place: &Place, at: Location) -> Vec<String> {
    let name = |workload: &crate::analysis::discovery::Workload| workload.identity.name.clone();
    if let Some(part) = found.parts_at(place).next() {
        return found.workload(part).map(name).into_iter().collect();
    }
    if let Some((number, map)) = found.config_map_at(place) {
        let has_it = |file: &ConfigText| {
            file.text.location.is_some_and(|text| text.span.range().contains(&at.span.range().start))
        };
        let file = map.entries.iter().position(has_it).map(|entry| FileId { map: number, entry });
        let readers = file.into_iter().flat_map(|file| found.readers(file));
        let readers: Vec<String> = readers.filter_map(|part| found.workload(part)).map(name).collect();
        return if readers.is_empty() { found.mounting(&map.identity).map(name).collect() } else { readers };
    }
    let behind = |service| {
        found.workloads.iter().filter(move |workload| crate::analysis::discovery::Service::selects(service, workload))
    };
    found.service_at(place).map(|service| behind(service).map(name).collect()).unwrap_or_default()
}
