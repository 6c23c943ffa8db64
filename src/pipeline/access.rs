//! How clients connect to a cluster that values or manifests describe.

use super::described::{Described, described, one_of_several};
use super::lint;
use super::rendered::Stream;
use crate::analysis::connectivity;
use crate::analysis::discovery::{Finder, Found, Part, Workload};
use crate::clients::connectivity::Connectivity;
use crate::cluster::reach::Access;
use crate::cluster::{Cluster, RequestedRelease, Role};
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code, say};
use crate::k8s::documents::{self, Identity};
use crate::render::{self, Rendered};
use crate::values::Input;
use crate::yaml::Node;

/// Returns the addresses of a cluster. [`connectivity`] also checks whether clients can connect to them.
///
/// # Diagnostics
/// Those of [`connectivity`].
pub fn access(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Access> {
    connectivity(sources, inputs, release).map(|connectivity| connectivity.access)
}

/// Returns the addresses of a cluster and what stops clients from connecting. The inputs are values or any manifests.
///
/// # Diagnostics
/// For values, those of [`super::known`], and those of patches as warnings. For manifests, the lint findings about
/// addresses, and RMQ063 for each broker whose addresses are unknown.
pub fn connectivity(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Connectivity> {
    let of_values = |values: &[Input]| super::known(sources, values, release).and_then(|cluster| from_values(&cluster));
    let files = match described(sources, inputs, release) {
        Ok(Described::Values(values)) => return of_values(&values),
        Ok(Described::Clusters(clusters)) => {
            let Some((identity, first)) = clusters.first() else { return Report::failed(no_broker()) };
            return of_values(std::slice::from_ref(first)).after(one_of_several(&clusters, identity));
        }
        Ok(Described::Manifests(files)) => files,
        Err(error) => return Report::failed(error),
    };
    let (_, findings) = lint::addresses(sources, &files);
    let (mut found, trees) = discover(sources, &files);
    let selection = select_cluster(&mut found, &trees, release);
    let unknown = found.parts.iter().filter(|part| part.role == Role::Broker && found.listens(part, 0).is_none());
    let left_out = unknown.filter_map(|part| left_out(&found, part)).collect();
    let connectivity = connectivity::connectivity(&found, &trees, release.known_namespace()).ok_or_else(no_broker);
    Report::from(connectivity).after(left_out).after(selection).after(findings)
}

/// Keeps one of several independent clusters: the first that has the requested name and namespace.
fn select_cluster(found: &mut Found, trees: &[Node], release: &RequestedRelease) -> Diagnostics {
    let clusters = connectivity::clusters(found, trees);
    let is_requested = |broker: &Workload| {
        let Identity { name, namespace, .. } = &broker.identity;
        let is_named =
            |wanted: &String| name == wanted || broker.labels.get("app.kubernetes.io/instance") == Some(wanted);
        let is_in = |wanted: &String| namespace.as_ref().is_none_or(|own| own == wanted);
        release.name.as_ref().is_none_or(is_named) && release.namespace.as_ref().is_none_or(is_in)
    };
    let requested: Vec<_> = clusters.iter().filter(|one| found.first_broker(one).is_some_and(is_requested)).collect();
    let Some(selected) = requested.first().copied().or(clusters.first()) else { return Diagnostics::new() };
    let warning = found.first_broker(selected).filter(|_| requested.len() != 1).map(|broker| {
        let message = say!(
            "the input has {} independent clusters: showing the one with {}",
            clusters.len(),
            broker.qualified_name()
        );
        let help = "select a cluster with `-n`, or pass its release name or the name of its first broker workload";
        Diagnostic::warning(code::OUTCOME_UNKNOWN, message).at(broker.location).help(help)
    });
    found.retain_workloads(selected);
    warning.into_iter().collect()
}

fn from_values(cluster: &Cluster) -> Report<Connectivity> {
    let namespace = Some(cluster.release.namespace.as_str());
    let Report { value: objects, diagnostics } = super::objects(cluster, &[]);
    let rendered = objects.as_deref().map(discover_rendered);
    let rendered = rendered.and_then(|(found, trees)| connectivity::connectivity(&found, &trees, namespace));
    let unpatched = if cluster.patches.is_empty() { None } else { render::render(cluster, &[]).ok() };
    let unpatched = unpatched.as_deref().map(discover_rendered);
    let unpatched = unpatched.and_then(|(found, trees)| connectivity::access(&found, &trees, namespace));
    Report::done(connectivity::for_values(Access::from(cluster), rendered, unpatched)).after(softened(&diagnostics))
}

fn discover_rendered(objects: &[Rendered]) -> (Found, Vec<Node>) {
    let Stream { sources, file, .. } = Stream::new(objects);
    discover(&sources, &[file])
}

/// Returns the RocketMQ components in files, with the parsed documents. Invalid documents are skipped.
pub(super) fn discover(sources: &Sources, files: &[SourceId]) -> (Found, Vec<Node>) {
    let (mut finder, mut trees) = (Finder::default(), Vec::new());
    for document in files.iter().filter_map(|file| documents::split(*file, sources.text(*file)).ok()).flatten() {
        let Some(tree) = document.read().ok().filter(|tree| !crate::analysis::lint::is_patch(tree)) else { continue };
        finder.look(trees.len(), &document, &tree);
        trees.push(tree);
    }
    (finder.finish(&mut |number| trees.get(number).cloned()), trees)
}

fn left_out(found: &Found, part: &Part) -> Option<Diagnostic> {
    let workload = found.workload(part)?;
    let message = say!("{} is left out: these manifests do not tell its addresses", workload.identity);
    let why = part.why_ports_are_unknown();
    let help = "`mqadmin clusterList` shows the addresses that running brokers tell clients";
    Some(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).at(workload.location).note(why).help(help))
}

fn no_broker() -> Diagnostics {
    let message = "these manifests have no broker whose addresses are known";
    Diagnostic::error(code::NOT_THERE, message).help("give the manifests of the brokers too").into()
}

/// Findings about addresses do not keep anybody from the answer.
pub(super) fn softened(findings: &Diagnostics) -> Diagnostics {
    // With such an address nobody gets through.
    let is_for_all = |found: &Diagnostic| found.code.number == 510;
    let soft = |found: &Diagnostic| {
        let severity = if is_for_all(found) { found.severity } else { found.severity.min(Severity::Warning) };
        Diagnostic { severity, ..found.clone() }
    };
    findings.iter().map(soft).collect()
}
