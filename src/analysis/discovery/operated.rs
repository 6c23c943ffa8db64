//! What the RocketMQ operator makes of its resources.
//!
//! Source: apache/rocketmq-operator at 03741c8, `pkg/controller`.

use super::container::fact;
use super::{Environment, Image};
use crate::cluster::{Fact, Memory, Role};
use crate::k8s::documents::Object;
use crate::values::PersistenceType;
use crate::yaml::{FieldPath, Node, Value};

/// The API group of the RocketMQ operator.
pub(super) const OPERATOR: &str = "rocketmq.apache.org";

/// Kinds of the operator, each with its part and the field of its image.
const KINDS: [(&str, Role, &str); 4] = [
    ("NameService", Role::NameServer, "nameServiceImage"),
    ("Broker", Role::Broker, "brokerImage"),
    ("Controller", Role::Controller, "controllerImage"),
    ("Console", Role::Console, ""),
];

/// The Pods of a resource of the operator.
#[derive(Clone, Debug)]
pub struct Operated {
    /// What runs in them.
    pub role: Role,
    /// How many groups of brokers there are.
    pub groups: u32,
    /// How many replicas each master has.
    pub replicas: u32,
    /// True when a master waits for a replica.
    pub is_synchronous: bool,
    /// What their files lie in.
    pub store: Fact<PersistenceType>,
    /// Their image.
    pub image: Option<Fact<Image>>,
    /// Their variables.
    pub environment: Environment,
    /// What they ask for and may have, and the heap in it.
    pub memory: Memory,
}

impl Operated {
    pub(super) fn of(object: &Object<'_>) -> Option<Self> {
        let (_, role, image) = KINDS.into_iter().find(|(kind, ..)| object.identity.is_kind(OPERATOR, kind))?;
        let (path, spec) = (FieldPath::from(["spec"]), object.node.get("spec").unwrap_or(object.node));
        let number = |key| spec.get(key).and_then(count);
        let mode = spec.get("storageMode");
        // Whatever is none of the other two is a folder of the node.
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
            image: spec
                .get(image)
                .and_then(|node| Some(fact(Image::of(node.as_str()?), &path.clone().key(image), node))),
            environment: Environment::of(spec, &path),
            memory: Memory::of(spec, &path),
        })
    }

    /// Returns the names of the Pods of a group, the master first.
    pub fn pods(&self, name: &str, group: u32) -> Vec<String> {
        let replicas = (1..=self.replicas).map(|replica| format!("{name}-{group}-replica-{replica}-0"));
        [format!("{name}-{group}-master-0")].into_iter().chain(replicas).collect()
    }
}

/// Returns a number of Pods; the API server refuses one in quotes, and it is clear all the same.
pub(super) fn count(node: &Node) -> Option<u32> {
    match &node.value {
        Value::Int(number) => u32::try_from(*number).ok(),
        Value::String(text) => text.trim().parse().ok(),
        _ => None,
    }
}
