//! Several brokers that write to the same store.

use std::collections::BTreeMap;

use super::{Check, LintContext, Rule, Server, Suppression, broker_in_deployment};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::volume::{Mount, POD_NAME_PLACEHOLDER, Volume, VolumeSource};
use crate::k8s::view::WorkloadKind;
use crate::lint::shared::BROKER_ROLES;

pub(crate) const CODE: Code = Code { number: 605, name: "store-shared" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_within_workload), Check::Global(check_across_workloads)],
    suppresses: &[Suppression::InFile(broker_in_deployment::CODE)],
};

/// Reports Pods of one workload that write to the same store: several replicas, or the old and the new Pod during a
/// Deployment's rolling update.
fn check_within_workload(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let workload = server.workload;
    let (volume, _mount) = shared_store(context, server)?;
    let is_host_path = matches!(volume.source, VolumeSource::HostPath(_));
    let is_shared = server.is_kind(WorkloadKind::Deployment)
        || (workload.is_stateful() && !is_host_path && server.config.is_complete());
    // With anti-affinity, each Pod has its own node, and therefore its own `hostPath` directory.
    let has_directory_per_pod = is_host_path && workload.has_anti_affinity(workload);
    if !is_shared || has_directory_per_pod {
        return None;
    }
    let (message, location) = match workload.replicas.as_ref().filter(|count| count.value > 1) {
        Some(count) => (
            msg!("{} brokers share one store: all but the first exit, or they corrupt the store", count.value),
            count.location,
        ),
        None if server.has_overlapping_rollout() => (
            "old and new Pods share one volume during a rolling update: the new broker blocks, or the store is \
             corrupted"
                .into(),
            workload.location,
        ),
        None => return None,
    };
    let help = if workload.is_stateful() {
        "use `volumeClaimTemplates` to create one PVC per Pod"
    } else {
        "use a StatefulSet with `volumeClaimTemplates`, or set `strategy: {type: Recreate}` and `replicas: 1`"
    };
    Some(Diagnostic::error(CODE, message).at(location).help(help))
}

/// Reports a broker that uses the same store as a broker in another workload.
fn check_across_workloads(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut workload_by_store = BTreeMap::new();
    for server in context.servers_with_role(Role::Broker).filter(|server| server.config.is_complete()) {
        let Some((volume, mount)) = shared_store(context, server) else { continue };
        let volume_key = match (&volume.source, &server.workload.node) {
            (VolumeSource::Claim(Some(name)), _) => format!("{:?} {name}", server.namespace()),
            (VolumeSource::HostPath(path), Some(node)) => format!("{node} {path}"),
            _ => continue,
        };
        let root = server.config.value("storePathRootDir").and_then(|root| root.strip_prefix(&mount.path));
        // Two brokers share a store if they use the same volume, `subPath` and directory below the mount.
        let store_key = format!("{volume_key} {:?} {}", mount.sub_path, root.unwrap_or_default().trim_matches('/'));
        if let Some(other_workload) = workload_by_store.insert(store_key, &server.workload.identity) {
            let message =
                msg!("this broker exits with `Lock failed`: the broker in {} uses the same store", other_workload);
            let help = "use a separate volume or `subPath` for each broker";
            findings.push(Diagnostic::error(CODE, message).at(volume.location).help(help));
        }
    }
}

/// Returns the store volume and its mount, if the volume is persistent and all Pods of the workload share it.
fn shared_store<'a>(context: &'a LintContext<'_>, server: &Server<'a>) -> Option<(&'a Volume, &'a Mount)> {
    let (_storage_type, volume) = context.inventory.store_volume(server.component).ok()?;
    let volume = volume?;
    let mut mounts = server.container.mounts.iter().filter(|mount| mount.volume == volume.name);
    let is_per_pod = mounts
        .clone()
        .any(|mount| mount.sub_path.as_ref().is_some_and(|sub_path| sub_path.contains([POD_NAME_PLACEHOLDER, '$'])));
    // `Claim(None)` is a `volumeClaimTemplates` entry, which gives each Pod its own PVC.
    let is_shared = volume.source.is_persistent() && volume.source != VolumeSource::Claim(None) && !is_per_pod;
    // If the volume is mounted several times, prefer a mount that is not for logs.
    let mount = mounts.clone().find(|mount| !mount.path.contains("log")).or_else(|| mounts.next())?;
    // A script can give each Pod its own directory.
    (is_shared && !server.scripts.mention(&["storePath", "user.home"])).then_some((volume, mount))
}
