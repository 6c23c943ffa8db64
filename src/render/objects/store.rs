//! The store volumes of brokers and controllers.

use minijinja::{Value, context};

use super::metadata::Metadata;
use super::{Object, object};
use crate::cluster::{Cluster, naming};
use crate::k8s::Quantity;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::values::PersistenceType;
use crate::yaml;

/// The name of the store's `volumeClaimTemplates` entry and volume mount.
pub(in crate::render) const CLAIM_TEMPLATE_NAME: &str = "store";

/// Returns the template context for Pods without a store.
pub(super) fn no_store_context() -> Value {
    let null = || subtree(yaml::Value::Null);
    context! { claims => false, mounts => null(), volumes => null() }
}

/// Returns the template context for a store that is mounted at `mount_path`.
pub(super) fn store_context(cluster: &Cluster, mount_path: &str, size: &Quantity) -> Value {
    let persistence = &cluster.brokers.persistence;
    let storage_class = match (persistence.r#type, persistence.storage_class.as_str()) {
        // An empty class disables dynamic provisioning, so that the PVC binds to its local PV.
        (PersistenceType::Local, _) => "".into(),
        // Omitting the field selects the default storage class.
        (_, "") => yaml::Value::Null,
        (_, class) => class.into(),
    };
    context! {
        claims => matches!(persistence.r#type, PersistenceType::Claim | PersistenceType::Local),
        size => size.to_string(),
        storage_class => subtree(storage_class),
        mounts => subtree(sequence([mount(persistence.r#type, mount_path)])),
        volumes => subtree(sequence(volume(cluster))),
    }
}

/// Returns the store's volume mount. With `hostPath`, each Pod mounts its own subdirectory.
pub(super) fn mount(persistence_type: PersistenceType, mount_path: &str) -> yaml::Value {
    let sub_path = match persistence_type {
        PersistenceType::HostPath => "$(POD_NAMESPACE)/$(POD_NAME)".into(),
        _ => yaml::Value::Null,
    };
    mapping([("name", CLAIM_TEMPLATE_NAME.into()), ("mountPath", mount_path.into()), ("subPathExpr", sub_path)])
}

/// Returns the store's entry in the Pod's `volumes`, or `None` if `volumeClaimTemplates` provides the volume.
fn volume(cluster: &Cluster) -> Option<yaml::Value> {
    let persistence = &cluster.brokers.persistence;
    let source = match persistence.r#type {
        PersistenceType::Claim | PersistenceType::Local => return None,
        PersistenceType::EmptyDir => ("emptyDir", mapping::<&str>([])),
        PersistenceType::HostPath => {
            ("hostPath", mapping([("path", persistence.path.as_str().into()), ("type", "Directory".into())]))
        }
    };
    Some(mapping([("name", CLAIM_TEMPLATE_NAME.into()), source]))
}

/// A Pod name, and the index of the node that has its volume.
type PodAndNode<'a> = (&'a str, Option<usize>);

/// Returns the local PV of a Pod, if the persistence type is `local`.
pub(super) fn local_volume(
    cluster: &Cluster,
    component: Component,
    (pod, node): PodAndNode<'_>,
    size: &Quantity,
) -> Option<Object> {
    let persistence = &cluster.brokers.persistence;
    if persistence.r#type != PersistenceType::Local {
        return None;
    }
    let node = cluster.nodes.get(node?)?;
    let namespace = &cluster.release.namespace;
    let extra_context = context! {
        size => size.to_string(),
        claim_namespace => namespace,
        claim => naming::claim(CLAIM_TEMPLATE_NAME, pod),
        path => naming::node_directory(&persistence.path, namespace, pod),
        node => &node.name.value,
    };
    let meta = Metadata::for_volume(cluster, component, naming::local_volume(namespace, pod));
    Some(object("local-volume.yaml.j2", meta, extra_context))
}
