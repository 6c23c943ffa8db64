//! Assesses changes to the Pod template of a RocketMQ server. "Harmless" here means no effect beyond the restart.

use serde_json::Value;

use super::storage::StoreChange;
use super::{Context, container, jvm, path_in_pod_template, placement};
use crate::cluster::naming::NAMESPACE_CHECK_CONTAINER;
use crate::cluster::scripts;
use crate::diagnostic::msg;
use crate::discovery::Image;
use crate::discovery::agent::disabled_tasks;
use crate::plan::comparison::{ObjectPair, ObjectVersion};
use crate::plan::diff::Change;
use crate::plan::forwarding;
use crate::plan::json::Lookup;
use crate::plan::objects::metadata;
use crate::plan::side::label;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if, reported_elsewhere_if, unknown};
use crate::plan::{Effect, Severity, access, agent, members, rebuild, security};

/// The possible container names of `rmq`'s coordinator sidecar. `rmq` uses the second name if a user's container is
/// already named `coordinator`.
const COORDINATOR_NAMES: [&str; 2] = ["coordinator", "rmq-coordinator"];

/// Assesses a changed field in the Pod template of a RocketMQ server, apart from the restart that it causes.
pub(super) fn assess_change(context: &Context<'_>, change: &Change<'_>) -> Verdict {
    let path = change.path();
    let in_template = path_in_pod_template(context.pair, &path);
    if let Some(verdict) = in_template.and_then(|path| super::agent_switch::assess_change(context, path, change)) {
        return verdict;
    }
    match in_template {
        Some(["metadata", rest @ ..]) => metadata::pod_verdict(context.pair, rest),
        Some(["spec", rest @ ..]) => agent::assess_pod_field(context.pair, rest, change)
            .or_else(|| rebuild::assess_pod_field(context.pair, rest))
            .or_else(|| members::assess_pod_field(context.pair, rest, change))
            .or_else(|| security::assess_pod_field(context.pair, rest, change))
            .unwrap_or_else(|| assess_spec_field(context, rest, change)),
        _ => NOT_ASSESSED,
    }
}

/// Assesses a changed field in the Pod spec of a RocketMQ server. `path` is relative to the Pod spec.
fn assess_spec_field(context: &Context<'_>, path: &[&str], change: &Change<'_>) -> Verdict {
    let is_rendered = context.pair.is_rendered_by_rmq();
    match path {
        ["volumes" | "tolerations" | "imagePullSecrets"] if change.is_reordered => {
            Verdict::Harmless("the order does not matter")
        }
        // The coordinator sidecar is added or removed, or its list of tasks changes.
        ["containers", name, rest @ ..]
            if is_rendered && COORDINATOR_NAMES.contains(name) && matches!(rest, [] | ["args", "1" | "--tasks"]) =>
        {
            assess_coordinator(context, name)
        }
        ["initContainers", "credentials"] if is_rendered => reported_elsewhere_if(context.pair.is_acl_switched()),
        ["initContainers", NAMESPACE_CHECK_CONTAINER] if is_rendered && change.is_addition() => {
            let runs_check = change
                .new
                .items("args")
                .first()
                .and_then(Value::as_str)
                .is_some_and(|script| script.replace("$$", "$") == scripts::NAMESPACE_CHECK);
            harmless_if(runs_check, "it only stops a copy of the Pod in another namespace")
        }
        // The only effect of the `join` init container is to block a broker whose name is already in use. The effect of
        // this change is reported for `namesrvAddr`.
        ["initContainers", "join"] | ["initContainers", "join", "env", "JOINED", "value"] if is_rendered => {
            Verdict::Covered
        }
        [list @ ("containers" | "initContainers"), name, rest @ ..] if !rest.is_empty() => {
            container::assess_change(context, [list, name], rest, change)
        }
        ["volumes", name, rest @ ..] => assess_volume(context, name, rest, change),
        ["nodeSelector" | "nodeName" | "affinity" | "topologySpreadConstraints" | "tolerations", ..] => {
            placement::assess_change(context, path, change)
        }
        ["securityContext", rest @ ..] => assess_security_context(context, rest, change),
        ["terminationGracePeriodSeconds"]
            if change.new == 120
                && forwarding::is_effective(&context.pair.old)
                && !forwarding::is_effective(&context.pair.new) =>
        {
            Verdict::Covered
        }
        ["terminationGracePeriodSeconds"] => harmless_if(change.is_increased(), "servers get more time to shut down"),
        ["imagePullSecrets", _] => harmless_if(change.is_addition(), "the existing pull secrets still apply"),
        ["automountServiceAccountToken" | "enableServiceLinks"] => {
            harmless_if(is_rendered, "RocketMQ does not use the Kubernetes API")
        }
        ["hostNetwork"] => harmful(
            Severity::Clients,
            msg!("`hostNetwork` changes, so different firewall rules and NetworkPolicies apply to the Pods"),
        ),
        ["dnsPolicy"] => harmless_if(
            (context.new.has_cluster_dns && !context.new.is_on_host_network) || change.new == "ClusterFirstWithHostNet",
            "the Pods use the cluster DNS",
        ),
        ["priorityClassName"] if exists(context, "PriorityClass", change) => {
            Verdict::Harmless("the PriorityClass exists")
        }
        ["serviceAccountName" | "serviceAccount"] if is_rendered && exists(context, "ServiceAccount", change) => {
            Verdict::Harmless("RocketMQ does not use the Kubernetes API")
        }
        ["priorityClassName" | "runtimeClassName" | "serviceAccountName" | "serviceAccount"] => {
            unknown(msg!("new Pods cannot be created unless the referenced object exists"))
        }
        _ => NOT_ASSESSED,
    }
}

/// Returns true if the object that a changed field now names is in the input, or is built into Kubernetes.
fn exists(context: &Context<'_>, kind: &str, change: &Change<'_>) -> bool {
    let name = change.new.as_str().unwrap_or_default();
    (kind == "PriorityClass" && matches!(name, "system-cluster-critical" | "system-node-critical"))
        || [context.pair.old.side, context.pair.new.side]
            .iter()
            .any(|side| side.status.referable.contains(&label(kind, name)))
}

/// Returns true if `rmq` adds or removes the coordinator sidecar, which also changes the broker's probes.
pub(super) fn is_coordinator_switched(pair: &ObjectPair<'_>) -> bool {
    let has_coordinator = |resource: &ObjectVersion<'_>| {
        let containers = resource.value.pod_spec().items("containers");
        containers.iter().filter_map(|container| container.text("name")).any(|name| COORDINATOR_NAMES.contains(&name))
    };
    pair.is_rendered_by_rmq() && has_coordinator(&pair.old) != has_coordinator(&pair.new)
}

/// Assesses a change that enables or disables the coordinator sidecar, or some of its features.
fn assess_coordinator(context: &Context<'_>, name: &str) -> Verdict {
    let [old, new] = [&context.pair.old, &context.pair.new].map(|resource| {
        let sidecar =
            resource.value.pod_spec().items("containers").iter().find(|container| container.at("name") == name);
        Some(agent::command_line(sidecar?).flat_map(disabled_tasks).collect::<Vec<_>>())
    });
    if old.is_none() || old == new || new.as_ref().is_some_and(Vec::is_empty) {
        return Verdict::Harmless("the coordinator only shortens failovers and repairs replication");
    }
    let [_, new_version] = context.pair.versions();
    let group = context.pair.new.side.analysis.group_of_pod(context.new, &context.new.pod_name(0));
    let may_fail_over = group.is_none_or(|(_, group)| group.has_failover());
    let replicates_offsets = new_version.is_some_and(|version| !version.replicas_miss_consumer_offsets());
    if replicates_offsets && !may_fail_over {
        return Verdict::Harmless("this RocketMQ version replicates consumer offsets itself");
    }
    harmful(
        Severity::Restart,
        msg!("The coordinator is fully or partly disabled: failovers take longer, and some faults need manual repair"),
    )
}

/// Assesses a change of the Pod volume `name`. `path` is relative to the volume, and is empty if the whole volume is
/// added or removed.
fn assess_volume(context: &Context<'_>, name: &str, path: &[&str], change: &Change<'_>) -> Verdict {
    let pair = context.pair;
    let is_rendered = pair.is_rendered_by_rmq();
    let has_secret = |volume: &Value| !volume.at("secret").is_null() || !volume.at("projected").is_null();
    match (name, path) {
        ("certificate", []) if is_rendered => reported_elsewhere_if(jvm::is_tls_switched(pair)),
        ("secrets" | "credentials", []) if is_rendered && pair.is_acl_switched() => Verdict::Covered,
        ("secrets", ["projected", "sources", file, "secret", "optional"])
            if is_rendered && file.ends_with("/password") && *change.new == true =>
        {
            Verdict::Harmless("a broker starts without a user whose Secret is missing")
        }
        ("secrets", ["projected", "sources", file, rest @ ..]) if is_rendered => {
            assess_credentials(pair, file, rest, change)
        }
        // The `objects` module compares the files of a renamed ConfigMap with those of the old ConfigMap.
        (_, ["configMap", "name"]) => {
            let [Some(old_name), Some(new_name)] = change.values() else { return NOT_ASSESSED };
            let is_renamed = pair.old.side.has_object("ConfigMap", &old_name)
                && pair.new.side.has_object("ConfigMap", &new_name)
                && !pair.old.side.has_object("ConfigMap", &new_name);
            reported_elsewhere_if(context.has_known_config && is_renamed)
        }
        // `rmq` derives the log rotation limits from the size of the `logs` volume, so that volume may also shrink.
        (_, ["emptyDir", "sizeLimit"]) => {
            let has_both_limits = matches!(change.milli_quantities(), [Some(_), Some(_)]);
            let is_resized_log_volume = is_rendered && name == "logs" && has_both_limits;
            let gains_space = change.is_increased() || change.is_removal();
            harmless_if(gains_space || is_resized_log_volume, "the volume stays large enough")
        }
        (_, ["secret" | "projected", ..]) => unknown_secret_verdict(),
        (_, []) if has_secret(change.old) || has_secret(change.new) => unknown_secret_verdict(),
        (_, ["persistentVolumeClaim" | "hostPath" | "nfs" | "emptyDir", ..]) => {
            reported_elsewhere_if(matches!(context.store, StoreChange::Moved(_)))
        }
        _ => NOT_ASSESSED,
    }
}

fn unknown_secret_verdict() -> Verdict {
    unknown(msg!("the contents of the Secret are not compared"))
}

/// Assesses a changed Secret in `rmq`'s credentials volume. `file` is the projected file: `USER/password` for an ACL
/// user, or `admin/username` for the admin's name and password.
fn assess_credentials(pair: &ObjectPair<'_>, file: &str, path: &[&str], change: &Change<'_>) -> Verdict {
    let [old_annotations, new_annotations] =
        [&pair.old, &pair.new].map(|resource| resource.value.at("spec.template.metadata.annotations"));
    match (path, file.strip_suffix("/password")) {
        (["secret", "name"], None) if file == "admin/username" => {
            let message = msg!(
                "Components can no longer authenticate if the new Secret has different credentials: running brokers \
                 know only the existing administrator"
            );
            Effect::new(Severity::Outage, message).with_guide("renew.md").named("acl/adminSecret").into()
        }
        (["secret", "name"], Some(user)) if access::users::covers_secret(pair, user, change) => Verdict::Covered,
        // An ACL user is added or removed. The checksum annotation changed too, so the ACL file's assessment reports
        // the effect.
        ([], Some(_)) if old_annotations != new_annotations => Verdict::Covered,
        _ => unknown_secret_verdict(),
    }
}

/// Assesses a changed field in the `securityContext` of a Pod or container.
pub(super) fn assess_security_context(context: &Context<'_>, path: &[&str], change: &Change<'_>) -> Verdict {
    let pod = context.pair.new.value.pod_spec();
    let security_contexts = || pod.items("containers").iter().chain([pod]).map(|owner| owner.at("securityContext"));
    let requires_non_root = security_contexts().any(|security| security.at("runAsNonRoot") == true);
    let lacks_uid = security_contexts().all(|security| security.at("runAsUser").is_null());
    match path {
        ["runAsUser" | "runAsNonRoot"] if requires_non_root && lacks_uid => {
            let is_official =
                context.pair.new.components().all(|component| component.image().is_some_and(Image::is_official));
            if !is_official {
                return unknown(msg!("`runAsNonRoot` requires a numeric UID, which must now come from the image"));
            }
            harmful(
                Severity::Outage,
                msg!(
                    "The new Pods cannot start unless the platform assigns a UID, as OpenShift does: `runAsNonRoot` \
                     cannot verify the image's non-numeric user"
                ),
            )
        }
        ["runAsUser" | "runAsGroup" | "fsGroup"] => {
            unknown(msg!("existing files keep their owner, so the server may be unable to write them"))
        }
        ["allowPrivilegeEscalation"] => Verdict::Harmless("RocketMQ does not depend on it"),
        ["fsGroupChangePolicy"] => {
            harmless_if(change.is_unset_or_in(&["OnRootMismatch"]) && !change.is_removal(), "volumes mount faster")
        }
        ["seccompProfile", "type"] => {
            harmless_if(change.new == "RuntimeDefault", "RocketMQ runs under the default seccomp profile")
        }
        _ => NOT_ASSESSED,
    }
}
