//! What makes Pods.

use super::container::fact;
use super::labels::{self, Labels, Selector};
use super::volume::{Mount, Volume};
use super::{Operated, Place, operated, pinned};
use crate::cluster::{Fact, Role};
use crate::diagnostic::Sentence;
use crate::diagnostic::source::Location;
use crate::k8s::documents::{Identity, Object};
use crate::yaml::{FieldPath, Mapping, Node, Value};

/// A workload, or a single Pod, as far as its manifest tells.
#[derive(Clone, Debug)]
pub struct Workload {
    /// Where it stands.
    pub place: Place,
    /// What it is.
    pub identity: Identity,
    /// Where its name stands.
    pub location: Option<Location>,
    /// The kind and the name of what has made it, for a live object.
    pub owner: Option<(String, String)>,
    /// The template that it came from, where Helm says.
    pub template: Option<String>,
    /// How many Pods there are; nothing when the manifest leaves that open.
    pub replicas: Option<Fact<u32>>,
    /// The labels of its Pods.
    pub labels: Labels,
    /// By what it knows its Pods.
    pub selector: Option<Selector>,
    /// The Service that gives the Pods of a StatefulSet their names.
    pub service_name: Option<Fact<String>>,
    /// True when its Pods have the addresses of their nodes.
    pub is_on_host_network: bool,
    /// True when its Pods ask the DNS of the Kubernetes cluster, and nothing says otherwise.
    pub has_cluster_dns: bool,
    /// The volumes of its Pods.
    pub volumes: Vec<Volume>,
    /// The `ConfigMaps` whose keys are variables of its containers.
    pub variables: Vec<String>,
    /// Where its Pods may run.
    pub nodes: Nodes,
    /// The only node for all of them, where one is named.
    pub node: Option<String>,
    /// The Pods that may not run on a node with one of its own.
    pub apart: Vec<Selector>,
    /// The Pods that share a node with one of its own only where there is no other.
    pub avoided: Vec<Selector>,
    /// Where its affinities stand, if it has any.
    pub affinity: Option<Location>,
    /// True when Reloader restarts its Pods as soon as a `ConfigMap` changes.
    pub is_reloaded: bool,
    /// Where the autoscaler stands that decides how many Pods it has.
    pub scaler: Option<Location>,
    /// What the RocketMQ operator makes of it.
    pub operated: Option<Operated>,
    /// Why a restart can cost messages of its brokers, as a clause with the way out; nothing where it does not.
    pub loss: Option<Sentence>,
}

/// The nodes on which Pods may run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nodes {
    /// Any that has room.
    Any,
    /// Those that the manifest names, by whatever means.
    Chosen,
}

/// So many Pods of one workload are looked at one by one.
pub const MOST_PODS: u32 = 1000;

/// The ways to a Pod: in a workload, a Pod itself, and in the `Console` of the RocketMQ operator.
const PODS: [&[&str]; 3] = [&["spec", "template"], &[], &["spec", "consoleDeployment", "spec", "template"]];

/// Returns what has made an object and keeps it as it is.
pub(super) fn owner(object: &Node) -> Option<(String, String)> {
    let owners = object.get("metadata")?.items("ownerReferences");
    let owner = owners.iter().find(|owner| owner.get("controller").is_some_and(|flag| flag.value == true.into()))?;
    Some((owner.get("kind")?.as_str()?.to_owned(), owner.get("name")?.as_str()?.to_owned()))
}

/// Kinds whose Pods end by themselves: no server runs in them.
const PASSING: [&str; 2] = ["Job", "CronJob"];

impl Workload {
    /// Returns where an object describes Pods that stay: the Pod template, or the Pod itself.
    pub(super) fn pod<'a>(object: &Object<'a>) -> Option<(FieldPath, &'a Node)> {
        if PASSING.contains(&object.identity.kind.as_str()) {
            return None;
        }
        PODS.iter().find_map(|names| {
            let path = names.iter().fold(FieldPath::root(), |path, name| path.key(*name));
            let pod = object.node.at(&path)?;
            let containers = pod.get("spec").and_then(|spec| spec.get("containers")).and_then(Node::as_sequence);
            containers.map(|_| (path, pod))
        })
    }

    /// Reads a workload, given its Pod.
    pub(super) fn of(
        object: &Object<'_>,
        place: Place,
        pod: &Node,
        volumes: Vec<Volume>,
        operated: Option<Operated>,
    ) -> Self {
        let spec = object.node.get("spec");
        let field = |key: &str| spec.and_then(|spec| spec.get(key));
        // The `size` of a `Broker` counts groups.
        let is_sized = operated.as_ref().is_some_and(|operated| operated.role != Role::Broker);
        let count = if is_sized { "size" } else { "replicas" };
        let replicas =
            field(count).and_then(|node| Some(fact(operated::count(node)?, &FieldPath::from(["spec", count]), node)));
        let service_name = field("serviceName").and_then(|node| {
            let name = node.as_str().filter(|name| !name.is_empty())?;
            Some(fact(name.to_owned(), &FieldPath::from(["spec", "serviceName"]), node))
        });
        let host = pod.get("spec").and_then(|spec| spec.get("hostNetwork"));
        Self {
            place,
            identity: object.identity.clone(),
            location: object.node.at(&FieldPath::from(["metadata", "name"])).and_then(|name| name.location),
            owner: owner(object.node),
            template: None,
            replicas,
            labels: labels::labels(pod.get("metadata").and_then(|metadata| metadata.get("labels"))),
            selector: field("selector").filter(|_| object.identity.kind != "Pod").and_then(Selector::of),
            service_name,
            is_on_host_network: host.is_some_and(|flag| flag.value == Value::Bool(true)),
            has_cluster_dns: has_cluster_dns(pod),
            volumes,
            variables: Vec::new(),
            node: pod.get("spec").and_then(pinned::node),
            nodes: if object.identity.kind == "DaemonSet" { Nodes::Chosen } else { nodes(pod) },
            apart: required(pod.get("spec")).iter().filter_map(apart).collect(),
            avoided: preferred(pod).iter().filter_map(|term| apart(term.get("podAffinityTerm")?)).collect(),
            affinity: pod.at(&FieldPath::from(["spec", "affinity"])).and_then(|affinity| affinity.location),
            is_reloaded: is_reloaded(object.node) || is_reloaded(pod),
            scaler: None,
            operated,
            loss: None,
        }
    }

    /// Returns `NAMESPACE/NAME`, or the name alone if the manifest has no namespace.
    pub(crate) fn qualified_name(&self) -> String {
        let Identity { namespace, name, .. } = &self.identity;
        namespace.as_ref().map_or_else(|| name.clone(), |namespace| format!("{namespace}/{name}"))
    }

    /// Returns the volume that a container of its Pods mounts.
    pub(crate) fn volume(&self, mount: &Mount) -> Option<&Volume> {
        self.volumes.iter().find(|volume| volume.name == mount.volume)
    }

    /// Returns true when its Pods have names that stay, from `NAME-0` on.
    pub fn is_stateful(&self) -> bool {
        self.identity.kind == "StatefulSet"
    }

    /// Returns true when no Pod of the other workload runs on a node with one of its own.
    pub fn keeps_apart(&self, other: &Self) -> bool {
        self.identity.kind == "DaemonSet" || self.apart.iter().any(|selector| selector.matches(&other.labels))
    }

    /// Returns true when Kubernetes at least tries to keep the Pods of both apart.
    pub fn avoids(&self, other: &Self) -> bool {
        self.keeps_apart(other) || self.avoided.iter().any(|selector| selector.matches(&other.labels))
    }

    /// Returns how many Pods there are: one, where the manifest says nothing.
    pub fn count(&self) -> u32 {
        self.replicas.as_ref().map_or(1, |replicas| replicas.value)
    }

    /// Returns how many Pods are looked at one by one.
    pub fn pods(&self) -> u32 {
        self.count().min(MOST_PODS)
    }

    /// Returns the name of a Pod of a StatefulSet.
    pub fn pod_name(&self, ordinal: u32) -> String {
        crate::cluster::naming::pod(&self.identity.name, ordinal)
    }

    /// Returns the ordinal of a Pod of this StatefulSet.
    pub fn ordinal(&self, pod: &str) -> Option<u32> {
        let ordinal = pod.strip_prefix(&self.identity.name)?.strip_prefix('-')?;
        let is_plain = self.is_stateful() && (ordinal == "0" || !ordinal.starts_with(['0', '+']));
        if is_plain { ordinal.parse().ok() } else { None }
    }
}

/// Apart by one of these means apart by node as well.
const APART: [&str; 3] = ["kubernetes.io/hostname", "topology.kubernetes.io/zone", "topology.kubernetes.io/region"];

/// Returns the rules by which Pods never share a place with others, of the specification of a Pod.
pub fn required(spec: Option<&Node>) -> &[Node] {
    let field = FieldPath::from(["affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]);
    spec.and_then(|spec| spec.at(&field)).and_then(Node::as_sequence).unwrap_or_default()
}

fn preferred(pod: &Node) -> &[Node] {
    let field =
        FieldPath::from(["spec", "affinity", "podAntiAffinity", "preferredDuringSchedulingIgnoredDuringExecution"]);
    pod.at(&field).and_then(Node::as_sequence).unwrap_or_default()
}

/// Returns the Pods that a rule keeps away, wherever they may be.
fn apart(term: &Node) -> Option<Selector> {
    let is_apart = term.get("topologyKey").and_then(Node::as_str).is_some_and(|key| APART.contains(&key));
    let is_narrowed = ["namespaces", "namespaceSelector", "matchLabelKeys", "mismatchLabelKeys"]
        .iter()
        .any(|field| term.get(field).is_some_and(|value| value.value != Value::Null));
    if is_apart && !is_narrowed { term.get("labelSelector").and_then(Selector::of) } else { None }
}

fn has_cluster_dns(pod: &Node) -> bool {
    let field = |name: &str| pod.get("spec").and_then(|spec| spec.get(name)).filter(|it| it.value != Value::Null);
    let policy = field("dnsPolicy").and_then(Node::as_str);
    policy.is_none_or(|policy| policy == "ClusterFirst") && field("dnsConfig").is_none()
}

/// Annotations of a controller that restarts Pods by itself.
const RELOADER: &str = "reloader.stakater.com/";

fn is_reloaded(node: &Node) -> bool {
    let annotations = node.at(&FieldPath::from(["metadata", "annotations"])).and_then(Node::as_mapping);
    annotations.into_iter().flat_map(Mapping::iter).any(|entry| entry.key.contains(RELOADER))
}

/// Labels that every node has, whichever it is.
const ON_EVERY_NODE: [&str; 2] = ["kubernetes.io/os", "kubernetes.io/arch"];

fn nodes(pod: &Node) -> Nodes {
    let at = |path: &[&str]| pod.at(&path.iter().fold(FieldPath::from(["spec"]), |path, name| path.key(*name)));
    let mut labels = at(&["nodeSelector"]).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
    let rules: [&[&str]; 2] =
        [&["nodeName"], &["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]];
    let is_chosen = labels.any(|label| !ON_EVERY_NODE.contains(&label.key.as_str()))
        || rules.iter().any(|rule| at(rule).is_some_and(|rule| rule.value != Value::Null));
    if is_chosen { Nodes::Chosen } else { Nodes::Any }
}
