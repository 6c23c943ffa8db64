//! `advertise`: makes brokers advertise a stable DNS name if their config sets no address.
//!
//! Without `brokerIP1`, a broker advertises one of its Pod's IPs, sometimes the wrong one. That address changes when
//! the Pod is replaced.

use super::{Context, Effect, Pass, Steps, Trigger};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::{Config, DiscoveredComponent, FileId, Inventory, ObjectPath, Workload};
use crate::k8s::documents::Object;
use crate::rocketmq::properties;
use crate::yaml::{FieldPath, Node, Value};

pub(super) const PASS: Pass = Pass { name: "advertise", trigger: Trigger::Hardening, run: add_broker_addresses };

const BROKER_ADDRESS_KEYS: [&str; 2] = ["brokerIP1", "brokerIP2"];

/// Adds the missing `brokerIP1` and `brokerIP2` to each broker config file in a ConfigMap. Ignores other objects.
fn add_broker_addresses(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let object_path = ObjectPath { document: context.document, path: object.path.clone() };
    let inventory = context.inventory;
    let Some((map_index, config_map)) = inventory.config_map_at(&object_path) else { return };
    let is_immutable = object.node.get("immutable").is_some_and(|flag| flag.value == Value::Bool(true));
    let effect = if is_immutable { Effect::Immutable } else { Effect::RollingRestart };
    for file in (0..config_map.entries.len()).map(|entry| FileId { map: map_index, entry }) {
        let Some(key) = inventory.file(file).map(|file| file.key.clone()) else { continue };
        let path = FieldPath::from(["data"]).key(key.as_str());
        let Some(text) = object.node.at(&path).and_then(Node::as_str) else { continue };
        let missing = missing_keys(text);
        let Some(broker) = inventory.readers(file).find(|component| component.role == Role::Broker) else { continue };
        if missing.is_empty() {
            continue;
        }
        match pod_dns_name(context, file, broker) {
            Ok(address) => {
                let reason = msg!("the broker advertises {} instead of its Pod IP", address);
                steps.set_because(path, append_keys(text, &missing, &address), effect, reason);
            }
            Err(reason) => {
                let keys = missing.iter().copied().map(Message::from).reduce(|all, next| msg!("{} and {}", all, next));
                steps.skip(msg!("`{}` is left without {}: {}", key, keys.unwrap_or_default(), reason));
            }
        }
    }
}

/// Returns the address keys (`brokerIP1`, `brokerIP2`) that the text of a config file does not set.
fn missing_keys(text: &str) -> Vec<&'static str> {
    let entries = properties::read(text);
    BROKER_ADDRESS_KEYS.into_iter().filter(|key| !entries.iter().any(|entry| entry.key == *key)).collect()
}

/// Appends a `key=address` line for each key to the text of a config file. If the text lacks a final newline, so does
/// the result.
fn append_keys(text: &str, keys: &[&str], address: &str) -> String {
    let lines = properties::write(keys.iter().map(|key| (*key, address)));
    if text.is_empty() || text.ends_with('\n') {
        return text.to_owned() + &lines;
    }
    format!("{text}\n{}", lines.trim_end())
}

/// Returns the DNS name of the only Pod that reads `file`, or the reason why the broker cannot advertise such a name.
///
/// The name ends in `.svc`, so the DNS search path completes it, whatever the cluster domain is.
fn pod_dns_name(context: &Context<'_>, file: FileId, component: &DiscoveredComponent) -> Result<String, Message> {
    let inventory = context.inventory;
    let workload = inventory.workload(component).ok_or("no workload creates its Pods")?;
    if inventory.readers(file).count() > 1 {
        return Err("several workloads read the file".into());
    }
    let ordinal = sole_reader_ordinal(component, workload, file)?;
    if workload.is_on_host_network {
        return Err("the Pods use the host network".into());
    }
    if !workload.has_cluster_dns {
        return Err("the Pods do not use the default cluster DNS settings".into());
    }
    if let Some(service) = inventory.external_service(workload, ordinal) {
        return Err(msg!("external clients connect through {} and cannot resolve Pod DNS names", service.identity));
    }
    let service = headless_service(inventory, workload)?;
    let namespace = workload.identity.namespace.as_deref().or(context.namespace);
    let namespace = namespace.ok_or("the namespace is unknown; pass it with -n")?;
    Ok(format!("{}.{service}.{namespace}.svc", workload.pod_name(ordinal)))
}

/// Returns the StatefulSet ordinal of the only Pod that reads `file`, or why there is no such Pod.
fn sole_reader_ordinal(component: &DiscoveredComponent, workload: &Workload, file: FileId) -> Result<u32, Message> {
    if !workload.is_stateful() {
        return Err(msg!("Pods of a {} have no stable names", workload.identity.kind));
    }
    let Config::Files(files) = &component.config else { return Err("no Pod is known to read the file".into()) };
    // `files` holds one config file per ordinal, or a single file that all Pods share.
    let is_shared = files.len() == 1 && workload.count() > 1;
    let mut ordinals = files.iter().enumerate().filter(|(_, id)| **id == file);
    match (ordinals.next(), ordinals.next()) {
        (Some((ordinal, _)), None) if !is_shared => u32::try_from(ordinal).map_err(|error| error.to_string().into()),
        _ => Err("several Pods read the file, and each needs its own address".into()),
    }
}

/// Returns the name of the StatefulSet's headless Service, or the reason why it is unusable.
/// The Service must publish unready Pods, because a broker resolves its own name at startup.
fn headless_service<'a>(inventory: &'a Inventory, workload: &'a Workload) -> Result<&'a str, Message> {
    let name = workload.service_name.as_ref().ok_or("the StatefulSet has no `serviceName`")?;
    let missing = || msg!("the StatefulSet's Service {} is not in the input", name.value);
    let service = inventory.service_of(workload, &name.value).ok_or_else(missing)?;
    if !service.is_headless {
        return Err(msg!("{} is not headless, so the Pods have no DNS names", service.identity));
    }
    if !service.publishes_unready {
        return Err(msg!("{} publishes DNS names only for ready Pods; set publishNotReadyAddresses", service.identity));
    }
    Ok(&service.identity.name)
}
