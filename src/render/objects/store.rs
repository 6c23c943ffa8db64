//! The store volumes of brokers, controllers and name servers.

use minijinja::{Value, context};

use super::metadata::{Metadata, string_map_subtree, string_map_yaml};
use super::{Object, object};
use crate::cluster::{BrokerGroup, Cluster, naming};
use crate::k8s::{Quantity, pruning};
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree, text_or_null};
use crate::values::{Persistence, PersistenceType, StringMap};
use crate::yaml;

/// The name of the store's `volumeClaimTemplates` entry and volume mount.
pub(in crate::render) const CLAIM_TEMPLATE_NAME: &str = "store";

/// Returns the template context for Pods without a store.
pub(super) fn no_store_context() -> Value {
    let null = || subtree(yaml::Value::Null);
    context! { claims => false, mounts => null(), volumes => null() }
}

/// The volume of one StatefulSet.
pub(super) struct Store<'a> {
    pub(super) settings: Persistence,
    mount_path: &'a str,
    is_protected: bool,
}

impl<'a> Store<'a> {
    pub(super) fn of_brokers(cluster: &Cluster, group: &'a BrokerGroup) -> Self {
        let claim = cluster.brokers.existing_claims.get(&group.index);
        let existing_claim = claim.map_or_default(|claim| claim.value.clone());
        Self {
            settings: Persistence { existing_claim, ..cluster.brokers.persistence.value.clone() },
            mount_path: &group.store_path,
            is_protected: cluster.values.protect_claims,
        }
    }

    /// Returns the volume of another server. Without a `class` of its own, it has the brokers' class and access modes.
    pub(super) fn beside_brokers(cluster: &Cluster, size: &Quantity, class: &str) -> Self {
        let mut settings = Persistence {
            size: size.clone(),
            selector: StringMap::new(),
            existing_claim: String::new(),
            sub_path: String::new(),
            ..cluster.brokers.persistence.value.clone()
        };
        if !class.is_empty() {
            class.clone_into(&mut settings.storage_class);
            settings.access_modes.clear();
        }
        Self { settings, mount_path: naming::STORE_DIR, is_protected: cluster.values.protect_claims }
    }

    pub(super) fn context(&self) -> Value {
        let Persistence { r#type, access_modes, selector, .. } = &self.settings;
        let storage_class = match (r#type, self.settings.storage_class.as_str()) {
            // An empty class disables dynamic provisioning, so that the PVC binds to a static PV.
            (PersistenceType::Local, _) | (_, "-") => "".into(),
            // Omitting the field selects the default storage class.
            (_, class) => text_or_null(class),
        };
        let is_claim = *r#type == PersistenceType::Claim;
        let default_modes = ["ReadWriteOnce".to_owned()];
        let modes = if is_claim && !access_modes.is_empty() { access_modes.as_slice() } else { &default_modes };
        let has_selector = is_claim && !selector.is_empty();
        let volume = self.volume();
        let mut annotations = StringMap::new();
        if self.is_protected {
            pruning::protect(&mut annotations);
        }

        context! {
            claims => volume.is_none(),
            annotations => string_map_subtree(annotations),
            size => self.settings.size.to_string(),
            access_modes => subtree(sequence(modes.iter().map(|mode| mode.as_str().into()))),
            selector => subtree(if has_selector { mapping([("matchLabels", string_map_yaml(selector))]) } else { yaml::Value::Null }),
            storage_class => subtree(storage_class),
            mounts => subtree(sequence([self.mount()])),
            volumes => subtree(sequence(volume)),
        }
    }

    /// Returns the volume mount. With `hostPath`, each Pod mounts its own subdirectory.
    pub(super) fn mount(&self) -> yaml::Value {
        let sub_path = match self.settings.r#type {
            PersistenceType::HostPath => ("subPathExpr", "$(POD_NAMESPACE)/$(POD_NAME)".into()),
            PersistenceType::Claim => ("subPath", text_or_null(&self.settings.sub_path)),
            PersistenceType::Local | PersistenceType::EmptyDir => ("subPath", yaml::Value::Null),
        };
        mapping([("name", CLAIM_TEMPLATE_NAME.into()), ("mountPath", self.mount_path.into()), sub_path])
    }

    /// Returns the entry in the Pod's `volumes`, or `None` if `volumeClaimTemplates` provides the volume.
    fn volume(&self) -> Option<yaml::Value> {
        let Persistence { r#type, existing_claim, path, .. } = &self.settings;
        let source = match r#type {
            PersistenceType::Claim if !existing_claim.is_empty() => {
                ("persistentVolumeClaim", mapping([("claimName", existing_claim.as_str().into())]))
            }
            PersistenceType::Claim | PersistenceType::Local => return None,
            PersistenceType::EmptyDir => ("emptyDir", mapping::<&str>([])),
            PersistenceType::HostPath => {
                ("hostPath", mapping([("path", path.as_str().into()), ("type", "Directory".into())]))
            }
        };
        Some(mapping([("name", CLAIM_TEMPLATE_NAME.into()), source]))
    }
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
