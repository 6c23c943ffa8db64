//! Several brokers that write to the same store.

use std::collections::BTreeMap;

use super::{Check, LintContext, Rule, Server, Suppression, broker_in_deployment};
use crate::analysis::discovery::volume::{Mount, POD_NAME_PLACEHOLDER, Volume, VolumeSource};
use crate::analysis::lint::shared::BROKER_ROLES;
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::view::WorkloadKind;

pub(crate) const CODE: Code = Code { number: 605, name: "store-shared" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: None,
    manifests: &[Check::Server(BROKER_ROLES, check_within_workload), Check::Global(check_across_workloads)],
    suppresses: &[Suppression::InFile(broker_in_deployment::CODE)],
};

/// Reports Pods of one workload that write to the same store: several replicas, or the old and the new Pod during a
/// Deployment's rolling update.
fn check_within_workload(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let (workload, (volume, _)) = (server.workload, shared_store(context, server)?);
    let is_host_path = matches!(volume.source, VolumeSource::HostPath(_));
    let is_shared = server.is_kind(WorkloadKind::Deployment)
        || (workload.is_stateful() && !is_host_path && server.config.is_complete());
    if !is_shared || (is_host_path && workload.has_anti_affinity(workload)) {
        return None;
    }
    let (message, location) = match workload.replicas.as_ref().filter(|count| count.value > 1) {
        Some(count) => (
            msg!(
                "{} brokers write into one store: all but the first end, or they spoil each other's messages",
                count.value
            ),
            count.location,
        ),
        None if server.has_overlapping_rollout() => (
            "a rollout starts the next broker while the old one still writes: it waits for the store, or both spoil it"
                .into(),
            workload.location,
        ),
        None => return None,
    };
    let help = if workload.is_stateful() {
        "give each Pod a claim of its own, with `volumeClaimTemplates`"
    } else {
        "make it a StatefulSet with `volumeClaimTemplates`, or set `strategy: {type: Recreate}` and `replicas: 1`"
    };
    Some(Diagnostic::error(CODE, message).at(location).help(help))
}

fn check_across_workloads(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut owners = BTreeMap::new();
    for server in context.servers_with_role(Role::Broker).filter(|server| server.config.is_complete()) {
        let Some((volume, mount)) = shared_store(context, server) else { continue };
        let volume_key = match (&volume.source, &server.workload.node) {
            (VolumeSource::Claim(Some(name)), _) => format!("{:?} {name}", server.namespace()),
            (VolumeSource::HostPath(path), Some(node)) => format!("{node} {path}"),
            _ => continue,
        };
        let root = server.config.value("storePathRootDir").and_then(|root| root.strip_prefix(&mount.path));
        let store = format!("{volume_key} {:?} {}", mount.sub_path, root.unwrap_or_default().trim_matches('/'));
        if let Some(first) = owners.insert(store, &server.workload.identity) {
            let message = msg!("this broker ends with `Lock failed`: that of {} writes into the same store", first);
            let help = "give each broker a volume of its own, or its own `subPath`";
            findings.push(Diagnostic::error(CODE, message).at(volume.location).help(help));
        }
    }
}

/// Returns the store volume and its mount, if the volume is persistent and the same for all Pods of the workload.
fn shared_store<'a>(context: &'a LintContext<'_>, server: &Server<'a>) -> Option<(&'a Volume, &'a Mount)> {
    let volume = context.inventory.store_volume(server.component).ok()?.1?;
    let mut mounts = server.container.mounts.iter().filter(|mount| mount.volume == volume.name);
    let is_per_pod = mounts
        .clone()
        .any(|mount| mount.sub_path.as_ref().is_some_and(|sub_path| sub_path.contains([POD_NAME_PLACEHOLDER, '$'])));
    let is_shared = volume.source.is_persistent() && volume.source != VolumeSource::Claim(None) && !is_per_pod;
    let mount = mounts.clone().find(|mount| !mount.path.contains("log")).or_else(|| mounts.next())?;
    // A script can give each Pod its own directory.
    (is_shared && !server.scripts.mention(&["storePath", "user.home"])).then_some((volume, mount))
}
