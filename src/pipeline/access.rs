//! How clients connect to a cluster that values or manifests describe.
//!
//! [`Access`] lists the endpoints. Two views are derived from it: [`Reach`](crate::cluster::reach::Reach), which says
//! whether one client can connect, and [`Address`](crate::clients::addresses::Address), a row of the address table.

use super::input_kind::{InputKind, classify_inputs, several_clusters_warning};
use crate::clients::code::AclUsers;
use crate::clients::connectivity::Connectivity;
use crate::cluster::reach::Access;
use crate::cluster::{Cluster, RequestedRelease, Role};
use crate::connectivity;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::discovery::{DiscoveredComponent, Inventory, Workload};
use crate::k8s::documents::Identity;
use crate::lint::files::{address_findings, cap_at_warning};
use crate::load::{discover, load, rendered};
use crate::render;
use crate::values::Input;
use crate::yaml::Node;

/// Returns the addresses of a cluster. [`connectivity`] also checks whether clients can connect to them.
///
/// # Diagnostics
/// Reports the same diagnostics as [`connectivity`].
///
/// # Examples
/// ```
/// use rmq::{Input, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "mode: controller"))];
/// let release = RequestedRelease::default();
/// let access = pipeline::access(&sources, &values, &release).value.unwrap();
/// assert!(rmq::output::addresses::csv(&rmq::addresses(&access)).contains("9876"));
/// ```
pub fn access(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Access> {
    connectivity(sources, inputs, release).map(|connectivity| connectivity.access)
}

/// Returns the addresses of a cluster, and the obstacles that keep clients from connecting.
///
/// The inputs are values, or manifests from any chart.
///
/// # Diagnostics
/// For values, reports the diagnostics of [`super::cluster_without_notes`]. Errors in user patches become warnings.
/// For manifests, reports the lint findings about addresses, and RMQ063 for each broker whose addresses are unknown.
///
/// # Examples
/// ```
/// use rmq::{Input, Position, RequestedRelease, Sources, Verdict, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "mode: controller"))];
/// let release = RequestedRelease::default();
/// let connectivity = pipeline::connectivity(&sources, &values, &release).value.unwrap();
/// assert_eq!(connectivity.answer(Position::Outside).reach.verdict, Verdict::Fails);
/// ```
pub fn connectivity(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Connectivity> {
    let for_values = |values: &[Input]| {
        super::cluster_without_notes(sources, values, release).and_then(|cluster| from_values(&cluster))
    };
    let files = match classify_inputs(sources, inputs, release) {
        Ok(InputKind::Values(values)) => return for_values(&values),
        Ok(InputKind::Clusters(clusters)) => {
            let Some((identity, first)) = clusters.first() else { return Report::failed(no_broker_error()) };
            return for_values(std::slice::from_ref(first)).prepend(several_clusters_warning(&clusters, identity));
        }
        Ok(InputKind::Manifests(files)) => files,
        Err(error) => return Report::failed(error),
    };
    let loaded = load(sources, &files);
    let findings = address_findings(sources, &loaded);
    // `load` skips a whole file if it looks like a Helm template. In that case, rerun discovery to use the file's valid
    // documents.
    let (mut inventory, trees) = loaded.into_discovered().unwrap_or_else(|| discover(sources, &files));
    let selection_warnings = select_cluster(&mut inventory, &trees, release);
    let first_ordinal = 0;
    let brokers = inventory.parts.iter().filter(|component| component.role == Role::Broker);
    let brokers_without_ports = brokers.filter(|broker| inventory.listen_ports(broker, first_ordinal).is_none());
    let omission_warnings =
        brokers_without_ports.filter_map(|component| unknown_address_warning(&inventory, component)).collect();
    let connectivity =
        connectivity::connectivity(&inventory, &trees, release.known_namespace()).ok_or_else(no_broker_error);
    Report::from(connectivity).prepend(omission_warnings).prepend(selection_warnings).prepend(findings)
}

/// Reduces the inventory to one cluster: the first that matches the requested release, or else the first in the input.
/// Returns a warning unless exactly one cluster matches.
fn select_cluster(inventory: &mut Inventory, trees: &[Node], release: &RequestedRelease) -> Diagnostics {
    let clusters = connectivity::clusters(inventory, trees);
    let is_requested = |broker: &Workload| {
        let Identity { name, namespace, .. } = &broker.identity;
        let has_name = |requested: &String| {
            name == requested || broker.labels.get("app.kubernetes.io/instance") == Some(requested)
        };
        let is_in_namespace = |requested: &String| namespace.as_ref().is_none_or(|actual| actual == requested);
        release.name.as_ref().is_none_or(has_name) && release.namespace.as_ref().is_none_or(is_in_namespace)
    };
    let requested: Vec<_> =
        clusters.iter().filter(|cluster| inventory.first_broker(cluster).is_some_and(is_requested)).collect();
    let Some(selected) = requested.first().copied().or(clusters.first()) else { return Diagnostics::new() };
    let is_ambiguous = requested.len() != 1;
    let mut warnings = Diagnostics::new();
    if is_ambiguous && let Some(broker) = inventory.first_broker(selected) {
        let message = msg!(
            "the input contains {} independent clusters; showing the one that includes {}",
            clusters.len(),
            broker.qualified_name()
        );
        let help = "select a cluster with `-n`, or pass its release name or the name of its first broker workload";
        warnings.push(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).at(broker.location).help(help));
    }
    inventory.retain_workloads(selected);
    warnings
}

/// Computes the connectivity of a cluster that values describe, from the manifests that it renders.
/// If the values have patches, the unpatched manifests are analysed too, to show which addresses the patches change.
fn from_values(cluster: &Cluster) -> Report<Connectivity> {
    let namespace = Some(cluster.release.namespace.as_str());
    let Report { value: patched_objects, diagnostics } = render::render_patched(cluster, &[]);
    let patched_connectivity = patched_objects.as_deref().and_then(|objects| {
        let (inventory, trees) = rendered::discover(objects);
        connectivity::connectivity(&inventory, &trees, namespace)
    });
    let unpatched_objects = if cluster.patches.is_empty() { None } else { render::render(cluster, &[]).ok() };
    let unpatched_access = unpatched_objects.as_deref().and_then(|objects| {
        let (inventory, trees) = rendered::discover(objects);
        connectivity::access(&inventory, &trees, namespace)
    });
    let connectivity = connectivity::for_values(Access::from(cluster), patched_connectivity, unpatched_access);
    Report::ok(Connectivity { acl_users: AclUsers::new(cluster), ..connectivity }).prepend(cap_at_warning(&diagnostics))
}

fn unknown_address_warning(inventory: &Inventory, component: &DiscoveredComponent) -> Option<Diagnostic> {
    let workload = inventory.workload(component)?;
    let message = msg!("{} is omitted: its addresses cannot be determined from these manifests", workload.identity);
    let why = component.why_ports_are_unknown();
    let help = "run `mqadmin clusterList` to see the addresses that the running brokers advertise";
    Some(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).at(workload.location).note(why).help(help))
}

fn no_broker_error() -> Diagnostics {
    let message = "cannot determine any broker address from these manifests";
    Diagnostic::error(code::NOT_THERE, message).help("include the broker manifests in the input").into()
}
