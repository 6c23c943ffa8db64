//! Tells the agent whom to admit to the ports that have no ACL (`dev.rmq.ports` in `agent/server`).

use minijinja::context;

use super::metadata::{Metadata, release_selector, string_map_subtree};
use super::{ObjectRenderer, network, pod};
use crate::cluster::access_control::{
    ADMINISTRATOR_DIR, ADMINISTRATOR_VOLUME, CLUSTER_OPTION, FIRST_BROKERS_OPTION, GUESTS_OPTION, MEMBERS_OPTION,
    NAME_SERVERS_OPTION,
};
use crate::cluster::{BrokerGroup, Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::mapping;
use crate::values::ServiceType;
use crate::yaml;

/// Renders a Service whose name resolves to all Pods of the release, so that a new broker group restarts no name
/// server. A cluster that joins another one needs it for that cluster's `namesrv.guests`.
pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    // After a return to `acl.enforce: false`, the old Pods still need it.
    if !(cluster.acl.is_some() && cluster.has_agent()) && cluster.name_servers.joined.is_empty() {
        return Ok(());
    }
    let meta = Metadata::new(cluster, Component::Shared, naming::members(&cluster.release.name));
    let context = context! { selector => string_map_subtree(release_selector(cluster)), ports => () };
    renderer.emit(network::service(cluster, "headless-service.yaml.j2", meta, ServiceType::ClusterIp, context))
}

/// Returns the JVM option of the controllers.
pub(super) fn controller_option(cluster: &Cluster) -> Option<String> {
    service_option(cluster, MEMBERS_OPTION, &naming::members(&cluster.release.name))
}

/// Returns the JVM option of a group's brokers, which replicate only among themselves.
pub(super) fn broker_option(cluster: &Cluster, group: &BrokerGroup) -> Option<String> {
    let is_open = cluster.values.acl.open_replication;
    service_option(cluster, MEMBERS_OPTION, &naming::headless(&group.stateful_set)).filter(|_| !is_open)
}

/// Returns the JVM options of the name servers.
pub(super) fn name_server_options(cluster: &Cluster) -> Vec<String> {
    let Some(members) = controller_option(cluster) else { return Vec::new() };
    let peers = naming::headless(&naming::name_servers(&cluster.release.name));
    let guests = &cluster.values.namesrv.guests;
    let mut options = vec![members];
    options.extend(service_option(cluster, NAME_SERVERS_OPTION, &peers));
    options.push(format!("{CLUSTER_OPTION}={}", cluster.cluster_name.as_str()));
    options.extend((!guests.is_empty()).then(|| format!("{GUESTS_OPTION}={}", guests.join(","))));
    options
}

/// Returns the JVM option that keeps a server from enforcing ACL while the cluster is still open.
///
/// Controllers and a sole name server start anyway. They reject no client, and the old brokers would fail without them.
pub(super) fn lockout_option(cluster: &Cluster, role: Role) -> Option<String> {
    let is_guarded = match role {
        Role::NameServer => *cluster.name_servers.replicas > 1 && !cluster.has_embedded_controllers(),
        role => role != Role::Controller,
    };
    // The second broker responds while the first one restarts.
    let brokers = cluster.groups.first()?.members.iter().take(2);
    let addresses: Vec<String> = brokers.map(|broker| format!("{}:{}", broker.fqdn, broker.port)).collect();
    (is_guarded && cluster.has_agent() && cluster.is_enforcing(role))
        .then(|| format!("{FIRST_BROKERS_OPTION}={}", addresses.join(",")))
}

fn service_option(cluster: &Cluster, option: &str, service: &str) -> Option<String> {
    let name = naming::service_fqdn(service, &cluster.release.namespace, &cluster.cluster_domain);
    cluster.closes_internal_ports().then(|| format!("{option}={name}"))
}

/// Returns the volume with the administrator's Secret. It is optional, so that a deleted Secret stops no server.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let acl = cluster.acl.as_ref()?;
    let secret = mapping([("secretName", acl.admin_secret.as_str().into()), ("optional", true.into())]);
    Some(mapping([("name", cluster.unused_volume_name(role, ADMINISTRATOR_VOLUME).into()), ("secret", secret)]))
}

pub(super) fn mount(cluster: &Cluster, role: Role) -> yaml::Value {
    pod::read_only_mount(&cluster.unused_volume_name(role, ADMINISTRATOR_VOLUME), ADMINISTRATOR_DIR)
}

pub(super) fn checks_signatures(cluster: &Cluster, role: Role) -> bool {
    cluster.closes_internal_ports() && matches!(role, Role::NameServer | Role::Controller)
}
