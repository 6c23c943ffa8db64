//! The coordinator: a sidecar of each broker that runs the agent's `watch` command.

use super::java::CONFIG_DIR;
use super::pod::{Env, HelperContainer, helper_container, read_only_mount, writable_mount};
use super::{agent, credentials, probe, resources, store, tls};
use crate::cluster::{BrokerGroup, Cluster, Role};
use crate::render::subtree::{ListMerge, mapping, merge};
use crate::yaml;

/// Returns the coordinator sidecar for a group's broker Pods, or `None` if the cluster has no coordinator.
pub(super) fn container(cluster: &Cluster, group: &BrokerGroup) -> Option<yaml::Value> {
    if !cluster.has_coordinator() {
        return None;
    }
    let config = &cluster.values.broker.coordinator;
    let tasks = [
        (config.election, "election"),
        (config.copying, "copying"),
        (config.masters, "masters"),
        (config.epochs, "epochs"),
    ];
    let enabled_tasks: Vec<&str> = tasks.iter().filter(|(is_enabled, _)| *is_enabled).map(|(_, name)| *name).collect();

    let copy_offsets = cluster.version.replicas_miss_consumer_offsets().then(|| "--copy-offsets".to_owned());
    let env = Env::default().set("TZ", &cluster.values.timezone).set_from_field("POD_NAME", "metadata.name");
    let env = env.set_from_field("POD_NAMESPACE", "metadata.namespace").set_from_field("POD_IP", "status.podIP");
    // If the values define their own container named `coordinator`, this sidecar uses a different name.
    let workload = &cluster.brokers.process.workload;
    let user_containers = workload.init_containers.iter().chain(&workload.sidecars);
    let is_name_taken =
        user_containers.filter_map(|other| other.get("name")?.as_str()).any(|name| name == "coordinator");
    let container = HelperContainer {
        name: if is_name_taken { "rmq-coordinator" } else { "coordinator" },
        command: agent::command(cluster, Role::Broker),
        args: ["watch".to_owned(), format!("--tasks={}", enabled_tasks.join(","))]
            .into_iter()
            .chain(copy_offsets)
            .collect(),
        env: agent::with_env(cluster, env),
        resources: resources::resources([
            &cluster.brokers.coordinator_resources.requests,
            &cluster.brokers.coordinator_resources.limits,
        ]),
        mounts: mounts(cluster, group),
    };
    let startup_probe = mapping([("startupProbe", probe::placeholder())]);
    Some(merge(helper_container(cluster, container), &startup_probe, ListMerge::Replace))
}

/// Returns the mounts of an agent command that runs beside a broker, and uses its config and its store.
pub(super) fn mounts(cluster: &Cluster, group: &BrokerGroup) -> Vec<yaml::Value> {
    // Mount the config file that the broker started with. The agent in the broker's JVM reads the same file.
    let startup_config = mapping([
        ("name", "config".into()),
        ("mountPath", "/run/broker.conf".into()),
        ("subPathExpr", "$(POD_NAME).conf".into()),
        ("readOnly", true.into()),
    ]);
    [read_only_mount("config", CONFIG_DIR)]
        .into_iter()
        .chain(cluster.mounts_startup_config().then_some(startup_config))
        .chain([store::Store::of_brokers(cluster, group).mount(), writable_mount("tmp", "/tmp")])
        .chain(credentials::mount(cluster, Role::Broker))
        .chain(agent::mount(cluster, Role::Broker))
        .chain(tls::ca_mount(cluster))
        .collect()
}
