//! The Pods that the RocketMQ operator generates from its custom resources.
//!
//! Source: apache/rocketmq-operator at 03741c8, `pkg/controller`.

use super::fact::fact;
use super::{Environment, Image};
use crate::cluster::{Fact, Memory, Role};
use crate::k8s::documents::Object;
use crate::k8s::view;
use crate::values::PersistenceType;
use crate::yaml::{FieldPath, Node, Value};

/// The API group of the RocketMQ operator.
pub(super) const OPERATOR_API_GROUP: &str = "rocketmq.apache.org";

/// The operator's resource kinds, each with its role and the name of the field that holds its image.
/// A `Console` has no such field, because it embeds a whole Pod template.
const RESOURCE_KINDS: [(&str, Role, &str); 4] = [
    ("NameService", Role::NameServer, "nameServiceImage"),
    ("Broker", Role::Broker, "brokerImage"),
    ("Controller", Role::Controller, "controllerImage"),
    ("Console", Role::Console, ""),
];

/// The Pods that the RocketMQ operator generates from one custom resource.
#[derive(Clone, Debug)]
pub(crate) struct OperatorManaged {
    /// The Pods' role.
    pub(crate) role: Role,
    /// The number of broker groups.
    pub(crate) groups: u32,
    /// The number of slaves per master.
    pub(crate) replicas: u32,
    /// True for synchronous replication.
    pub(crate) is_synchronous: bool,
    /// The Pods' storage type.
    pub(crate) store: Fact<PersistenceType>,
    /// The Pods' image.
    pub(crate) image: Option<Fact<Image>>,
    /// The Pods' environment variables.
    pub(crate) environment: Environment,
    /// The Pods' resource requests and limits, and their JVM heap.
    pub(crate) memory: Memory,
}

impl OperatorManaged {
    /// Reads a custom resource of the RocketMQ operator. Returns `None` for any other object.
    pub(super) fn from_object(object: &Object<'_>) -> Option<Self> {
        let (_, role, image_field) =
            RESOURCE_KINDS.into_iter().find(|(kind, ..)| object.identity.is_kind(OPERATOR_API_GROUP, kind))?;
        let (path, spec) = (FieldPath::from(["spec"]), object.node.get("spec").unwrap_or(object.node));
        let number = |key| spec.get(key).and_then(parse_count);
        let mode = spec.get("storageMode");
        // The operator treats any other mode as `HostPath`.
        let store = match mode.and_then(Node::as_str) {
            Some("EmptyDir") => PersistenceType::EmptyDir,
            Some("StorageClass") => PersistenceType::Claim,
            _ => PersistenceType::HostPath,
        };
        Some(Self {
            role,
            groups: number("size").unwrap_or(1),
            replicas: number("replicaPerGroup").unwrap_or(0),
            is_synchronous: spec.get("replicationMode").and_then(Node::as_str) == Some("SYNC"),
            store: fact(store, &path.clone().key("storageMode"), mode.unwrap_or(spec)),
            image: spec.get(image_field).and_then(|node| {
                Some(fact(Image::from_reference(node.as_str()?), &path.clone().key(image_field), node))
            }),
            environment: Environment::new(view::Container::new(spec), &path),
            memory: Memory::from_resources(spec, &path),
        })
    }

    /// Returns the Pod names of a broker group, starting with the master. `name` is the name of the custom resource.
    pub(crate) fn pods(&self, name: &str, group: u32) -> Vec<String> {
        let replicas = (1..=self.replicas).map(|replica| format!("{name}-{group}-replica-{replica}-0"));
        [format!("{name}-{group}-master-0")].into_iter().chain(replicas).collect()
    }
}

/// Parses a replica count. A quoted number is accepted too, although the API server rejects it.
pub(super) fn parse_count(node: &Node) -> Option<u32> {
    match &node.value {
        Value::Int(number) => u32::try_from(*number).ok(),
        Value::String(text) => text.trim().parse().ok(),
        _ => None,
    }
}
