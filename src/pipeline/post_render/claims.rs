//! What the clusters of one stream take from each other: a name, or a node port, which the whole of Kubernetes has once.

use std::collections::BTreeMap;

use super::findings::from_template;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};
use crate::k8s::documents::{Identity, Origin};
use crate::pipeline::expand::Made;
use crate::render::Rendered;
use crate::yaml::{FieldPath, Node};

/// What clusters have taken so far.
#[derive(Default)]
pub(super) struct Claims {
    /// The number of a cluster by what it has taken: an object, or a node port.
    taken: BTreeMap<String, usize>,
    clusters: Vec<Claimant>,
}

/// A cluster that takes something.
struct Claimant {
    identity: Identity,
    origin: Origin,
    location: Option<Location>,
}

impl Claims {
    /// Takes what a cluster needs.
    ///
    /// # Diagnostics
    ///
    /// `CONTRADICTION` for the first name, or else the first node port, that another cluster has taken.
    pub(super) fn take(&mut self, node: &Node, origin: &Origin, made: &Made) -> Diagnostics {
        let claimant = Claimant {
            identity: Identity::of(node),
            origin: origin.clone(),
            location: node.at(&FieldPath::from(["metadata", "name"])).or(node.get("kind")).and_then(|it| it.location),
        };
        let number = self.clusters.len();
        let mut found = None;
        for object in &made.objects {
            let key = [object.kind, object.namespace.as_deref().unwrap_or_default(), &object.name].join("/");
            let owner = *self.taken.entry(key).or_insert(number);
            if owner != number && found.is_none() {
                found = self.clusters.get(owner).map(|other| same_name(&claimant, other, object));
            }
        }
        for (port, field) in &made.node_ports {
            let owner = *self.taken.entry(port.to_string()).or_insert(number);
            if owner != number && found.is_none() {
                found = self.clusters.get(owner).map(|other| same_port(&claimant, other, *port, field));
            }
        }
        self.clusters.push(claimant);
        found.into_iter().collect()
    }
}

fn same_name(this: &Claimant, other: &Claimant, object: &Rendered) -> Diagnostic {
    let Rendered { kind, name, .. } = object;
    contradiction(
        this,
        other,
        say!("`{}` makes the {} `{}` that another cluster of the stream makes", this.identity, kind, name),
    )
    .help("give the cluster another `metadata.name`, or take one of the two documents out")
}

fn same_port(this: &Claimant, other: &Claimant, port: u16, field: &str) -> Diagnostic {
    contradiction(
        this,
        other,
        say!("`{}` takes the node port {} of another cluster of the stream", this.identity, port),
    )
    .note("a node port belongs to one Service in all of Kubernetes: the API server refuses the second")
    .help(say!("change `{}` of one of them so that their rows of ports do not meet", field))
}

fn contradiction(this: &Claimant, other: &Claimant, message: Sentence) -> Diagnostic {
    let found = Diagnostic::error(code::CONTRADICTION, message).at(this.location);
    let found = found.label(other.location, "the other cluster");
    from_template(from_template(found, "the document", &this.origin), "the other one", &other.origin)
}
