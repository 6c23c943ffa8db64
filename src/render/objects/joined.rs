//! Support for migrating from another cluster (`namesrv.join`).
//!
//! An init container rejects a broker name that the other cluster already uses. A toolbox script makes broker groups
//! read-only and reports when they are drained. A cluster with several broker groups also gets this script.

use super::java::CONFIG_DIR;
use super::network::ConfigMapFile;
use super::pod::{self, Env, HelperContainer};
use super::{agent, credentials, toolbox};
use crate::cluster::naming::SCRIPTS_VOLUME;
use crate::cluster::{Cluster, Role};
use crate::render::Component;
use crate::yaml;

/// The name of the script, which is mounted next to `mqadmin`.
const SCRIPT_NAME: &str = "broker-groups";
/// A second name for the `broker-groups` script. The alias is mounted only if the cluster joins another cluster.
const OLD_CLUSTER_ALIAS: &str = "old-cluster";

/// Returns an init container that fails if the other cluster already uses the broker's name.
pub(super) fn init_container(cluster: &Cluster, component: Component) -> Option<yaml::Value> {
    if !matches!(component, Component::Broker(_)) || cluster.name_servers.joined.is_empty() || !cluster.has_agent() {
        return None;
    }
    let env = with_joined_env(cluster, Env::default()).set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    let container = HelperContainer {
        name: "join",
        command: agent::command(cluster, Role::Broker),
        args: vec!["join".to_owned()],
        env: agent::with_log_format(cluster, env.set_from_field("POD_NAME", "metadata.name")),
        resources: super::resources::init_resources(cluster, [64, 128]),
        mounts: [pod::read_only_mount("config", CONFIG_DIR)]
            .into_iter()
            .chain(agent::mount(cluster, Role::Broker))
            .collect(),
    };
    Some(pod::helper_container(cluster, container))
}

/// Tells the agent which brokers are this cluster's. During a migration, `JOINED` lists the other cluster's name
/// servers. Otherwise, other clusters may share the name servers, and only the cluster name identifies the brokers.
pub(super) fn with_joined_env(cluster: &Cluster, env: Env) -> Env {
    if !cluster.is_migrating() {
        return env.set("RMQ_OWN_CLUSTER", &cluster.cluster_name);
    }
    let joined: Vec<&str> = cluster.name_servers.joined.iter().map(|address| address.as_str()).collect();
    env.set("JOINED", &joined.join(" "))
}

/// Returns the toolbox's `broker-groups` script, or `None` if the toolbox does not need it.
pub(super) fn toolbox_script(cluster: &Cluster) -> Option<ConfigMapFile> {
    let run = agent::command(cluster, Role::Toolbox).join(" ");
    // The command needs a large heap, because it reads the metadata of all topics and consumer groups.
    let text =
        format!("RMQ_AGENT_HEAP=${{RMQ_AGENT_HEAP:-{}m}} exec {run} broker-groups \"$@\"\n", agent::LARGE_HEAP_MIB);
    has_broker_groups_script(cluster, Role::Toolbox).then(|| ConfigMapFile { name: SCRIPT_NAME.to_owned(), text })
}

/// Returns the volume with the toolbox's scripts, if `broker-groups` is one of them.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    has_broker_groups_script(cluster, role).then(|| toolbox::scripts_volume(cluster))
}

/// Returns the toolbox's mounts for the script and for its credentials.
pub(super) fn mounts(cluster: &Cluster, role: Role) -> Vec<yaml::Value> {
    if !has_broker_groups_script(cluster, role) {
        return Vec::new();
    }
    let script_as =
        |name: &str| pod::file_mount(SCRIPTS_VOLUME, format!("{}/bin/{name}", cluster.image.home), SCRIPT_NAME);
    let mut mounts = vec![script_as(SCRIPT_NAME)];
    if cluster.is_migrating() {
        mounts.push(script_as(OLD_CLUSTER_ALIAS));
    }
    mounts.extend(credentials::account_mount(cluster));
    mounts
}

/// Returns true if a role's Pods get the `broker-groups` script. Only a toolbox with the Java agent can run it.
fn has_broker_groups_script(cluster: &Cluster, role: Role) -> bool {
    role == Role::Toolbox && cluster.mounts_agent(role)
}
