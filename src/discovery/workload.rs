//! Workloads: the objects that create Pods.

use super::by_namespace::ByNamespace;
use super::fact::fact;
use super::labels::{Labels, Selector};
use super::volume::{Mount, Volume};
use super::{ObjectPath, OperatorManaged, operator, pinned};
use crate::cluster::{Fact, Role};
use crate::diagnostic::Message;
use crate::diagnostic::source::Location;
use crate::k8s::documents::{Identity, Object};
use crate::k8s::topology::{REGION_LABEL, ZONE_LABEL};
use crate::k8s::view::{PodSpec, WorkloadKind};
use crate::yaml::{FieldPath, Mapping, Node, Value, string_map};

/// A workload or a bare Pod, as its manifest describes it.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The document and path at which the input defines the workload.
    pub(crate) place: ObjectPath,
    /// The workload's kind, namespace and name.
    pub identity: Identity,
    /// The location of the workload's `metadata.name`.
    pub(crate) location: Option<Location>,
    /// The kind and name of the workload's controlling owner, for a live object.
    pub(crate) owner: Option<(String, String)>,
    /// The Helm template that rendered the workload, if known.
    pub(crate) template: Option<String>,
    /// The number of Pods; `None` if the manifest does not specify it.
    pub(crate) replicas: Option<Fact<u32>>,
    /// The labels of the workload's Pods.
    pub(crate) labels: Labels,
    /// The workload's `spec.selector`.
    pub(crate) selector: Option<Selector>,
    /// The `serviceName` of a StatefulSet, which gives its Pods their DNS names.
    pub service_name: Option<Fact<String>>,
    /// True if the workload's Pods use the host network.
    pub(crate) is_on_host_network: bool,
    /// True if the workload's Pods use the cluster DNS with the default `dnsPolicy` and no `dnsConfig`.
    pub(crate) has_cluster_dns: bool,
    /// The volumes of the workload's Pods.
    pub(crate) volumes: Vec<Volume>,
    /// The names of the `ConfigMaps` from which the workload's containers read environment variables.
    pub(crate) variables: Vec<String>,
    /// Whether the workload's Pods are restricted to certain nodes.
    pub(crate) nodes: NodeConstraint,
    /// The node that all Pods of the workload are pinned to, if any.
    pub(crate) node: Option<String>,
    /// The label selectors of required Pod anti-affinity: the workload's Pods never share a node with matching Pods.
    pub(crate) apart: Vec<Selector>,
    /// The label selectors of preferred Pod anti-affinity: the scheduler tries to avoid nodes with matching Pods.
    pub(crate) avoided: Vec<Selector>,
    /// The location of the Pod spec's `affinity`, if it has one.
    pub(crate) affinity: Option<Location>,
    /// True if Stakater Reloader restarts the workload's Pods when a `ConfigMap` changes.
    pub(crate) is_reloaded: bool,
    /// The location of the `HorizontalPodAutoscaler` that targets the workload, if any.
    pub(crate) scaler: Option<Location>,
    /// The Pods that the RocketMQ operator generates, if the workload is one of the operator's custom resources.
    pub(crate) operated: Option<OperatorManaged>,
    /// Why a restart can lose stored data, followed by the fix; `None` if a restart is safe.
    pub(crate) loss: Option<Message>,
}

/// The nodes on which Pods may run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeConstraint {
    /// Any node with enough capacity.
    Any,
    /// Only nodes that match `nodeName`, `nodeSelector` or required node affinity. Also used for a `DaemonSet`.
    Chosen,
}

/// At most this many Pods of one workload are analysed individually.
pub(crate) const MAX_PODS: u32 = 1000;

/// The path to the Pod spec in a `Console` of the RocketMQ operator.
const CONSOLE_POD_SPEC_PATH: [&str; 5] = ["spec", "consoleDeployment", "spec", "template", "spec"];

/// Returns the kind and name of the controlling owner of an object.
pub(super) fn controlling_owner(object: &Node) -> Option<(String, String)> {
    let owners = object.get("metadata")?.items("ownerReferences");
    let owner = owners.iter().find(|owner| owner.get("controller").is_some_and(|flag| flag.value == true.into()))?;
    Some((owner.get("kind")?.as_str()?.to_owned(), owner.get("name")?.as_str()?.to_owned()))
}

/// Indexes workloads by the names of the `ConfigMaps` that they mount.
pub(super) fn index_by_mounted_map<'a>(workloads: impl Iterator<Item = &'a Workload>) -> ByNamespace {
    let mut table = ByNamespace::default();
    for (index, workload) in workloads.enumerate() {
        for source in workload.volumes.iter().flat_map(Volume::config_maps) {
            table.add(workload.identity.namespace.as_deref(), &source.name, index);
        }
    }
    table
}

impl Workload {
    /// Returns the field path and the YAML node of a workload's Pod template. For a bare Pod, the template is the
    /// object itself.
    ///
    /// Jobs are excluded, because their Pods run to completion and so are not servers.
    pub(super) fn pod_template<'a>(object: &Object<'a>) -> Option<(FieldPath, &'a Node)> {
        use WorkloadKind::{CronJob, Deployment, Job, Pod};
        if matches!(WorkloadKind::from_name(&object.identity.kind), Some(Job | CronJob)) {
            return None;
        }
        let paths = [Deployment.pod_spec_keys(), Pod.pod_spec_keys(), &CONSOLE_POD_SPEC_PATH];
        let (mut path, _) = PodSpec::find_at(object.node, &paths)?;
        // The template is the parent of the Pod spec.
        path.pop();
        let template = object.node.at(&path)?;
        Some((path, template))
    }

    /// Reads a workload from its manifest and its Pod template. `managed` is set for a custom resource of the RocketMQ
    /// operator. The caller fills in `template`, `variables`, the autoscaler (`scaler`) and the data `loss` reason.
    pub(super) fn new(
        object: &Object<'_>,
        object_path: ObjectPath,
        pod_template: &Node,
        volumes: Vec<Volume>,
        managed: Option<OperatorManaged>,
    ) -> Self {
        let (kind, spec) = (WorkloadKind::from_name(&object.identity.kind), object.node.get("spec"));
        let field = |key: &str| spec.and_then(|spec| spec.get(key));
        // The operator's `Broker` resource uses `size` for the number of broker groups, not of Pods.
        let has_size = managed.as_ref().is_some_and(|managed| managed.role != Role::Broker);
        let count_field = if has_size { "size" } else { "replicas" };
        let replicas = field(count_field)
            .and_then(|node| Some(fact(operator::parse_count(node)?, &FieldPath::from(["spec", count_field]), node)));
        let service_name = field("serviceName").and_then(|node| {
            let name = node.as_str().filter(|name| !name.is_empty())?;
            Some(fact(name.to_owned(), &FieldPath::from(["spec", "serviceName"]), node))
        });
        let pod_spec = pod_template.get("spec").map(PodSpec::new);
        Self {
            place: object_path,
            identity: object.identity.clone(),
            location: object.node.get_path(&["metadata", "name"]).and_then(|name| name.location),
            owner: controlling_owner(object.node),
            template: None,
            replicas,
            labels: string_map(pod_template.get_path(&["metadata", "labels"])),
            selector: field("selector").filter(|_| kind != Some(WorkloadKind::Pod)).and_then(Selector::from_node),
            service_name,
            is_on_host_network: pod_spec.and_then(PodSpec::host_network).is_some(),
            has_cluster_dns: has_cluster_dns(pod_template),
            volumes,
            variables: Vec::new(),
            node: pod_spec.and_then(pinned::required_node),
            nodes: if kind == Some(WorkloadKind::DaemonSet) {
                NodeConstraint::Chosen
            } else {
                node_constraint(pod_template)
            },
            apart: required_anti_affinity(pod_spec.map(PodSpec::node))
                .iter()
                .filter_map(anti_affinity_selector)
                .collect(),
            avoided: preferred_anti_affinity(pod_template)
                .iter()
                .filter_map(|term| anti_affinity_selector(term.get("podAffinityTerm")?))
                .collect(),
            affinity: pod_template.get_path(&["spec", "affinity"]).and_then(|affinity| affinity.location),
            is_reloaded: has_reloader_annotation(object.node) || has_reloader_annotation(pod_template),
            scaler: None,
            operated: managed,
            loss: None,
        }
    }

    /// Returns the workload's kind; `None` for a kind that is not built into Kubernetes.
    pub(crate) fn kind(&self) -> Option<WorkloadKind> {
        WorkloadKind::from_name(&self.identity.kind)
    }

    /// Returns `NAMESPACE/NAME`, or the name alone if the manifest has no namespace.
    pub(crate) fn qualified_name(&self) -> String {
        let Identity { namespace, name, .. } = &self.identity;
        namespace.as_ref().map_or_else(|| name.clone(), |namespace| format!("{namespace}/{name}"))
    }

    /// Returns the volume that a volume mount refers to.
    pub(crate) fn volume(&self, mount: &Mount) -> Option<&Volume> {
        self.volumes.iter().find(|volume| volume.name == mount.volume)
    }

    /// Returns true for a StatefulSet. Its Pods have the stable names `NAME-0`, `NAME-1` and so on.
    pub(crate) fn is_stateful(&self) -> bool {
        self.kind() == Some(WorkloadKind::StatefulSet)
    }

    /// Returns true if this workload's Pods never share a node with the Pods of `other`, because of required
    /// anti-affinity or because this workload is a `DaemonSet`.
    pub(crate) fn has_anti_affinity(&self, other: &Self) -> bool {
        let required_selectors = &self.apart;
        self.kind() == Some(WorkloadKind::DaemonSet)
            || required_selectors.iter().any(|selector| selector.matches(&other.labels))
    }

    /// Like [`Self::has_anti_affinity`], but also returns true for preferred anti-affinity.
    pub(crate) fn has_any_anti_affinity(&self, other: &Self) -> bool {
        let preferred_selectors = &self.avoided;
        self.has_anti_affinity(other) || preferred_selectors.iter().any(|selector| selector.matches(&other.labels))
    }

    /// Returns the replica count, which defaults to 1.
    pub fn count(&self) -> u32 {
        self.replicas.as_ref().map_or(1, |replicas| replicas.value)
    }

    /// Returns the replica count, capped at [`MAX_PODS`], for analyses that iterate over Pods.
    pub(crate) fn pods(&self) -> u32 {
        self.count().min(MAX_PODS)
    }

    /// Returns the name of a Pod of a StatefulSet.
    pub(crate) fn pod_name(&self, ordinal: u32) -> String {
        crate::cluster::naming::pod(&self.identity.name, ordinal)
    }

    /// Returns the ordinal of a Pod of this StatefulSet.
    pub fn ordinal(&self, pod_name: &str) -> Option<u32> {
        let ordinal = pod_name.strip_prefix(&self.identity.name)?.strip_prefix('-')?;
        // Kubernetes writes ordinals without a leading zero or sign, which `parse` would accept.
        let is_canonical = self.is_stateful() && (ordinal == "0" || !ordinal.starts_with(['0', '+']));
        if is_canonical { ordinal.parse().ok() } else { None }
    }
}

/// The topology keys for which Pod anti-affinity puts Pods on different nodes.
const NODE_TOPOLOGY_KEYS: [&str; 3] = [pinned::HOSTNAME_LABEL, ZONE_LABEL, REGION_LABEL];

/// Returns the required Pod anti-affinity terms of a Pod spec.
pub(crate) fn required_anti_affinity(spec: Option<&Node>) -> &[Node] {
    let field = FieldPath::from(["affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]);
    spec.and_then(|spec| spec.at(&field)).and_then(Node::as_sequence).unwrap_or_default()
}

fn preferred_anti_affinity(pod_template: &Node) -> &[Node] {
    let field =
        FieldPath::from(["spec", "affinity", "podAntiAffinity", "preferredDuringSchedulingIgnoredDuringExecution"]);
    pod_template.at(&field).and_then(Node::as_sequence).unwrap_or_default()
}

/// Returns the `labelSelector` of an anti-affinity term. Returns `None` if its `topologyKey` may not separate nodes, or
/// if a field such as `namespaces` narrows the term.
pub(super) fn anti_affinity_selector(term: &Node) -> Option<Selector> {
    let separates_nodes =
        term.get("topologyKey").and_then(Node::as_str).is_some_and(|key| NODE_TOPOLOGY_KEYS.contains(&key));
    let is_narrowed = ["namespaces", "namespaceSelector", "matchLabelKeys", "mismatchLabelKeys"]
        .iter()
        .any(|field| term.get(field).is_some_and(|value| value.value != Value::Null));
    if separates_nodes && !is_narrowed { term.get("labelSelector").and_then(Selector::from_node) } else { None }
}

/// Returns true if the Pod uses `dnsPolicy: ClusterFirst` (the default) and has no `dnsConfig`.
fn has_cluster_dns(pod_template: &Node) -> bool {
    let field = |name: &str| pod_template.get_path(&["spec", name]).filter(|field| field.value != Value::Null);
    let policy = field("dnsPolicy").and_then(Node::as_str);
    policy.is_none_or(|policy| policy == "ClusterFirst") && field("dnsConfig").is_none()
}

/// The annotation prefix of Stakater Reloader, which restarts Pods when their configuration changes.
const RELOADER_ANNOTATION_PREFIX: &str = "reloader.stakater.com/";

fn has_reloader_annotation(node: &Node) -> bool {
    let annotations = node.get_path(&["metadata", "annotations"]).and_then(Node::as_mapping);
    annotations.into_iter().flat_map(Mapping::iter).any(|entry| entry.key.contains(RELOADER_ANNOTATION_PREFIX))
}

/// Labels that every node has, so selecting by them does not pin a Pod.
const UNIVERSAL_NODE_LABELS: [&str; 2] = ["kubernetes.io/os", "kubernetes.io/arch"];

/// Returns `Chosen` if `nodeName`, `nodeSelector` or required node affinity restricts the Pods to certain nodes.
fn node_constraint(pod_template: &Node) -> NodeConstraint {
    let spec_field =
        |path: &[&str]| pod_template.at(&path.iter().fold(FieldPath::from(["spec"]), |path, name| path.key(*name)));
    let mut labels = spec_field(&["nodeSelector"]).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
    let restricting_paths: [&[&str]; 2] =
        [&["nodeName"], &["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]];
    let is_restricted = labels.any(|label| !UNIVERSAL_NODE_LABELS.contains(&label.key.as_str()))
        || restricting_paths.iter().any(|path| spec_field(path).is_some_and(|field| field.value != Value::Null));
    if is_restricted { NodeConstraint::Chosen } else { NodeConstraint::Any }
}
