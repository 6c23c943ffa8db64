//! Two broker groups with the same `brokerName`, or two Pods with one config file: they overwrite each other's routes.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`, line 143.
//! - RocketMQ 5.3.3, `namesrv/.../routeinfo/RouteInfoManager.java`, lines 275-292.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Check, LintContext, ModelCheck, Rule, Server, Suppression, broker_address, broker_in_deployment, shared_node,
    version_unfit,
};
use crate::cluster::Role;
use crate::cluster::model::{Group, Model};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::discovery::FileId;
use crate::discovery::server::has_placeholder;
use crate::k8s::view::WorkloadKind;
use crate::lint::settings::Completeness;
use crate::lint::shared::BROKER_ROLES;

pub(crate) const CODE: Code = Code { number: 311, name: "broker-name-clash" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[
        Check::Server(BROKER_ROLES, check_daemon_set),
        Check::Server(BROKER_ROLES, check_image_or_script_configs),
        Check::Global(check_unmounted_files),
    ],
    suppresses: &[
        Suppression::InFile(shared_node::CODE),
        Suppression::InFile(broker_in_deployment::CODE),
        Suppression::InFile(version_unfit::CODE),
        Suppression::InFile(broker_address::CODE),
    ],
};

/// Reports brokers that register the same name and ID with the same name servers, within a group or across groups.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    model.groups.iter().filter_map(check_shared_config).for_each(|finding| diagnostics.push(finding));
    let mut group_by_registration: BTreeMap<String, &Group> = BTreeMap::new();
    for group in &model.groups {
        // `registry` identifies the name servers that the group registers with.
        let registration_key = |id: &str| format!("{} {} {id}", group.registry, group.name.value);
        let other =
            group.members.iter().find_map(|member| group_by_registration.get(&registration_key(&member.id)).copied());
        group_by_registration.extend(group.members.iter().map(|member| (registration_key(&member.id), group)));
        let Some(other) = other else { continue };
        // Report at a name that has a source location.
        let (primary, secondary) = if group.name.location.is_some() { (group, other) } else { (other, group) };
        let message = msg!("{} and {} have the same broker name `{}`", other.label, group.label, group.name.value);
        diagnostics.push(
            primary
                .name
                .error(CODE, message)
                .label(secondary.name.location, "also used here")
                .note(
                    "name servers store one address per broker name and ID, so the groups overwrite each other's \
                     routes",
                )
                .help(model.source.select_message(
                    "use a unique `brokerName` for each group, or remove the override",
                    "use a unique `brokerName` for each group, or a unique `brokerId` for each broker",
                )),
        );
    }
}

/// Reports Pods that read the same config file, and therefore have the same broker name and ID. This occurs only in
/// manifests, never with values.
fn check_shared_config(group: &Group) -> Option<Diagnostic> {
    // `repeated` is the number of Pods with the same identity, if there are several.
    let pods = group.repeated.as_ref()?;
    let message =
        msg!("{} runs {} brokers with the same name `{}` and the same ID", group.label, **pods, group.name.value);
    let finding = group
        .name
        .error(CODE, message)
        .label(pods.location, "all these Pods read the same file")
        .note("name servers store one address per broker name and ID, so the Pods overwrite each other's routes")
        .help(
            "use one config file per broker with a unique `brokerName`, or omit the key in a StatefulSet to use the \
             Pod name",
        );
    Some(finding)
}

/// Reports a fixed `brokerName` in a `DaemonSet`: the brokers on all nodes read the same file, and get the same name.
fn check_daemon_set(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !server.is_kind(WorkloadKind::DaemonSet) {
        return None;
    }
    let name = server.config.get("brokerName").filter(|name| !has_placeholder(&name.value))?;
    let is_single_node = server.pod.get_path(&["nodeSelector", "kubernetes.io/hostname"]).is_some();
    let message =
        msg!("every node runs a broker named `{}`: these brokers overwrite each other's routes", name.value.trim());
    let help = "remove `brokerName`, so that it defaults to the Pod or node name";
    let location = name.value.location.or_else(|| server.command_location());
    (server.config.is_complete() && !server.config.has_master_election() && !is_single_node)
        .then(|| Diagnostic::error(CODE, message).at(location).help(help))
}

/// Reports a duplicate broker name and ID in configs that come from the image or from a script. `check_model` covers
/// brokers that read a mounted file directly.
fn check_image_or_script_configs<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let registration = image_or_script_registration(context, server)?;
    let multiple_replicas = server.workload.replicas.as_ref().filter(|count| count.value > 1);
    let brokers = context.servers_in_namespace(server.namespace(), Role::Broker);
    let mut earlier_brokers = brokers.iter().take_while(|other| !std::ptr::eq(**other, server));
    let is_duplicate = multiple_replicas.is_some()
        || earlier_brokers.any(|other| image_or_script_registration(context, other).as_ref() == Some(&registration));
    if !is_duplicate {
        return None;
    }
    let Registration { name, id, .. } = registration;
    let message =
        msg!("several brokers have the name `{}` and the ID {}: they overwrite each other's routes", name, id);
    let name_entry = server.config.get("brokerName")?;
    let location = name_entry.value.location.or(multiple_replicas.and_then(|count| count.location));
    let help = "use one config file per broker with a unique `brokerName`, or omit the key in a StatefulSet to use \
         the Pod name";
    Some(Diagnostic::error(CODE, message).at(location.or_else(|| server.command_location())).help(help))
}

/// The name and ID under which a broker registers, and the name servers that it registers with.
#[derive(PartialEq, Eq)]
struct Registration {
    name: String,
    id: String,
    name_servers: String,
}

/// Returns the registration of a broker whose config comes from the image or from a script. Returns `None` for other
/// brokers, for a broker with a name server in its own Pod, and if a part of the registration is unknown.
fn image_or_script_registration<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Registration> {
    let config = &server.config;
    let uses_image_config = server.component.files().contains(&FileId::SHIPPED);
    let is_scripted = matches!(config.completeness, Completeness::Scripted(Some(_))) && config.has_fixed_role();
    if !uses_image_config && !is_scripted {
        return None;
    }
    let id = config.value_or("brokerId", "0")?;
    if context.pod_has_role(server, Role::NameServer) {
        return None;
    }
    let name = config.value("brokerName")?;
    let (name_servers, _) = server.located_name_server_list()?;
    Some(Registration { name: name.to_owned(), id: id.to_owned(), name_servers: name_servers.to_owned() })
}

/// Detects two files in one `ConfigMap` with the same broker name and ID.
fn check_unmounted_files(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    for map in &context.unmounted {
        let mut seen = BTreeSet::new();
        for file in map.files.iter().filter(|file| file.role == Role::Broker && !file.has_master_election()) {
            let (Some(name), Some(id)) = (file.get("brokerName"), file.value("brokerId")) else { continue };
            if !seen.insert((file.value("brokerClusterName"), name.value.trim(), id)) {
                let message =
                    msg!("another file in this ConfigMap also defines broker `{}` with ID {}", name.value.trim(), id);
                let help = "give each slave its master's `brokerName` and a unique `brokerId`";
                findings.push(name.value.error(CODE, message).help(help));
            }
        }
    }
}
