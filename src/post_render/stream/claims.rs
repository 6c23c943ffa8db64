//! Detects clusters in one input that use the same object name or the same node port.

use std::collections::BTreeMap;

use super::expand::ExpandedCluster;
use super::findings::with_template_note;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::documents::{Identity, Origin};
use crate::render::Rendered;
use crate::yaml::Node;

/// The object names and node ports of the clusters seen so far.
#[derive(Default)]
pub(super) struct UsedNamesAndPorts {
    /// Maps each object name and node port to the index in `clusters` of the first cluster that uses it.
    owners: BTreeMap<String, usize>,
    clusters: Vec<ClusterDocument>,
}

/// The `RocketMQCluster` document that uses a name or port.
struct ClusterDocument {
    identity: Identity,
    origin: Origin,
    location: Option<Location>,
}

impl UsedNamesAndPorts {
    /// Registers the object names and node ports of a cluster.
    ///
    /// # Diagnostics
    ///
    /// Reports `CONTRADICTION` if another cluster already uses one of them. Only the first conflict is reported, and
    /// names are checked before node ports.
    pub(super) fn register(&mut self, node: &Node, origin: &Origin, expanded: &ExpandedCluster) -> Diagnostics {
        let current = ClusterDocument {
            identity: Identity::from_object(node),
            origin: origin.clone(),
            location: node.get_path(&["metadata", "name"]).or(node.get("kind")).and_then(|field| field.location),
        };
        let index = self.clusters.len();
        let mut error = None;
        for object in &expanded.objects {
            let key = [object.kind, object.namespace.as_deref().unwrap_or_default(), &object.name].join("/");
            let owner = *self.owners.entry(key).or_insert(index);
            if owner != index && error.is_none() {
                error = self.clusters.get(owner).map(|other| duplicate_name_error(&current, other, object));
            }
        }
        for (port, field) in &expanded.node_ports {
            let owner = *self.owners.entry(port.to_string()).or_insert(index);
            if owner != index && error.is_none() {
                error = self.clusters.get(owner).map(|other| duplicate_node_port_error(&current, other, *port, field));
            }
        }
        self.clusters.push(current);
        error.into_iter().collect()
    }
}

fn duplicate_name_error(current: &ClusterDocument, other: &ClusterDocument, object: &Rendered) -> Diagnostic {
    let Rendered { kind, name, .. } = object;
    cluster_conflict_error(
        current,
        other,
        msg!("`{}` renders {} `{}`, which another cluster in the input also renders", current.identity, kind, name),
    )
    .help("change `metadata.name` of one cluster, or remove one of the two documents")
}

fn duplicate_node_port_error(current: &ClusterDocument, other: &ClusterDocument, port: u16, field: &str) -> Diagnostic {
    cluster_conflict_error(
        current,
        other,
        msg!("`{}` uses node port {}, which another cluster in the input also uses", current.identity, port),
    )
    .note(
        "a node port can belong to only one Service in a Kubernetes cluster: the API server rejects the second Service",
    )
    .help(msg!("change `{}` in one of the clusters so that their port ranges do not overlap", field))
}

/// Returns an error that points at both `RocketMQCluster` documents, and names their Helm templates.
fn cluster_conflict_error(current: &ClusterDocument, other: &ClusterDocument, message: Message) -> Diagnostic {
    let error = Diagnostic::error(code::CONTRADICTION, message).at(current.location);
    let error = error.label(other.location, "the other cluster");
    let error = with_template_note(error, "the document", &current.origin);
    with_template_note(error, "the conflicting value", &other.origin)
}
