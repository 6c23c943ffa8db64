//! Assesses changes to the objects of the ACL sync. The `access` module reports the effect on the users.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::agent::containers;
use super::collector::EffectCollector;
use super::comparison::{ObjectPair, ObjectVersion};
use super::diff::Change;
use super::json::{ABSENT, Lookup, to_u32};
use super::side::Side;
use super::verdict::{NOT_ASSESSED, Verdict, reported_elsewhere_if, unknown};
use super::{Effect, Severity};
use crate::cluster::acl_users::{ADMIN_DIR, DeclaredUsers, METRICS_PORT_VARIABLE, SYNC_COMPONENT, SYNC_FILE};
use crate::cluster::{Role, naming};
use crate::diagnostic::msg;

/// Returns true for the ConfigMap and the Deployment of the ACL sync.
pub(super) fn is_sync_object(object: &ObjectVersion<'_>) -> bool {
    object.component_label() == Some(SYNC_COMPONENT) && matches!(object.kind(), "ConfigMap" | "Deployment")
}

/// Returns true if the manifests contain an ACL sync.
pub(super) fn is_declared(side: &Side<'_>) -> bool {
    let mut candidates = side.objects.iter().filter(|object| object.identity.name.ends_with(SYNC_COMPONENT));
    candidates.any(|object| side.component_label(&object.value()) == Some(SYNC_COMPONENT))
}

/// Assesses an object of the sync that only the new manifests have.
pub(super) fn assess_added(object: &ObjectVersion<'_>) -> Verdict {
    reported_elsewhere_if(object.kind() != "ConfigMap" || declared(object.value.at("data").field(SYNC_FILE)).is_some())
}

/// Assesses an object of the sync that only the old manifests have.
pub(super) fn assess_removed() -> Verdict {
    let message = msg!("The ACL sync enforces the old users until you delete its Deployment");
    let help = msg!("Helm deletes removed objects, as do Argo CD and Flux with pruning; `kubectl apply` does not");
    Effect::new(Severity::Orphaned, message).help(help).into()
}

/// Records a verdict on each changed field. A change of the Pod is harmless only if it follows from the brokers or from
/// the declared users, because any other change can stop revocations.
pub(super) fn record_changes(pair: &ObjectPair<'_>, changes: &[Change<'_>], collector: &mut EffectCollector) {
    let (old_brokers, new_brokers) = (brokers(&pair.old), brokers(&pair.new));
    let lists_brokers = lists_every_broker(&pair.new, &new_brokers);
    let mounts_passwords = mounts_every_password(&pair.new);
    let (label, pod_spec) = (pair.new.object.label(), pair.new.value.pod_spec());
    for change in changes {
        let verdict = match change.path().as_slice() {
            ["data", SYNC_FILE] => reported_elsewhere_if(declared(change.old).and(declared(change.new)).is_some()),
            ["metadata", ..] | ["spec", "template", "metadata", ..] => restart_verdict(true),
            ["spec", "template", "spec", path @ ..] => restart_verdict(match path {
                ["containers", _, "env", "BROKERS", ..] => lists_brokers,
                // The sync continues if it cannot open its metrics port.
                ["containers", _, "env", METRICS_PORT_VARIABLE, ..] => true,
                ["containers", _, "ports", ..] => {
                    let mut ports = containers(pod_spec).flat_map(|container| container.items("ports"));
                    ports.all(|port| port.at("hostPort").is_null())
                }
                ["volumes", "passwords", ..] => mounts_passwords,
                // In a mode without replicas, the brokers of earlier builds did not mount the agent.
                ["volumes", naming::AGENT_VOLUME, ..] if !mounts_agent(&old_brokers) => {
                    is_as_in_brokers(&new_brokers, path, change.new)
                }
                // The sync connects to the brokers' Service names.
                ["hostAliases", ..] => {
                    let names = pod_spec.items("hostAliases").iter().flat_map(|alias| alias.items("hostnames"));
                    names.filter_map(Value::as_str).all(|name| !name.contains(".svc"))
                }
                _ => {
                    is_as_in_brokers(&old_brokers, path, change.old) && is_as_in_brokers(&new_brokers, path, change.new)
                }
            }),
            ["spec", ..] => restart_verdict(false),
            _ => NOT_ASSESSED,
        };
        collector.record(&label, change.text(), verdict);
    }
}

fn restart_verdict(keeps_working: bool) -> Verdict {
    if keeps_working {
        return Verdict::Harmless("users keep working while the ACL sync restarts");
    }
    unknown(msg!("changes to ACL users take effect only while the ACL sync runs"))
}

fn declared(file: &Value) -> Option<DeclaredUsers> {
    DeclaredUsers::from_sync_file(file.as_str()?)
}

/// Returns the broker StatefulSets of the sync's release.
fn brokers(sync: &ObjectVersion<'_>) -> Vec<Value> {
    let mut brokers = Vec::new();
    for (workload, _) in sync.side.workloads_with_role(Role::Broker) {
        let value = sync.side.find_matching_object(&workload.identity).map(super::side::Object::value);
        brokers.extend(value.filter(|broker| release(broker) == release(&sync.value)));
    }
    brokers
}

fn release(object: &Value) -> &Value {
    object.at("metadata.labels").field("app.kubernetes.io/instance")
}

/// Returns true if the brokers' Pods have `value` at this path of the Pod spec.
fn is_as_in_brokers(brokers: &[Value], path: &[&str], value: &Value) -> bool {
    let Some(broker) = brokers.first() else { return false };
    let mut found = broker.pod_spec();
    for key in path {
        let key = if *key == SYNC_COMPONENT { Role::Broker.label() } else { key };
        found = match found.as_array() {
            Some(items) => {
                let named = items.iter().find(|item| {
                    let file = item.items("secret.items").first().unwrap_or(&ABSENT).field("path");
                    [item.field("name"), item.field("mountPath"), file].iter().any(|name| *name == key)
                });
                named.or_else(|| items.get(key.parse::<usize>().ok()?)).unwrap_or(&ABSENT)
            }
            None => found.field(key),
        };
    }
    found == value
}

fn mounts_agent(brokers: &[Value]) -> bool {
    brokers.iter().any(|broker| !item_named(broker.pod_spec().items("volumes"), naming::AGENT_VOLUME).is_null())
}

fn item_named<'a>(items: &'a [Value], name: &str) -> &'a Value {
    items.iter().find(|item| item.field("name") == name).unwrap_or(&ABSENT)
}

fn lists_every_broker(sync: &ObjectVersion<'_>, brokers: &[Value]) -> bool {
    let container = item_named(sync.value.pod_spec().items("containers"), SYNC_COMPONENT);
    let addresses = item_named(container.items("env"), "BROKERS").text("value").unwrap_or_default();
    let mut listed = BTreeSet::new();
    listed.extend(addresses.split(' ').filter_map(|address| address.split('.').next()));
    brokers.iter().all(|broker| {
        let name = broker.text("metadata.name").unwrap_or_default();
        let replicas = to_u32(broker.at("spec.replicas")).unwrap_or(1);
        (0..replicas).all(|ordinal| listed.contains(naming::pod(name, ordinal).as_str()))
    })
}

/// Returns true if the volume `passwords` holds exactly the Secrets of the declared users, besides the administrator's.
fn mounts_every_password(sync: &ObjectVersion<'_>) -> bool {
    let config_map = sync.side.objects_named("ConfigMap", &sync.object.identity.name).next();
    let Some(users) = config_map.and_then(|object| declared(object.value().at("data").field(SYNC_FILE))) else {
        return false;
    };
    let mut sources = Vec::new();
    for name in users.secrets() {
        let item = json!({"key": "password", "path": format!("{name}/password")});
        sources.push(json!({"secret": {"name": name, "optional": true, "items": [item]}}));
    }
    let is_admins = |source: &&Value| {
        source.items("secret.items").iter().all(|item| item.text("path").is_some_and(|it| it.starts_with(ADMIN_DIR)))
    };
    let mounted = item_named(sync.value.pod_spec().items("volumes"), "passwords").items("projected.sources");
    mounted.iter().filter(|source| !is_admins(source)).eq(&sources)
}
