//! The init container of `broker.rebuild`, which runs the agent's `rebuild` command.

use super::pod::{self, Env, HelperContainer};
use super::store::{CLAIM_TEMPLATE_NAME, Store};
use super::{agent, coordinator, resources};
use crate::cluster::{BrokerGroup, Cluster, Role, naming};
use crate::render::Component;
use crate::values::PersistenceType;
use crate::yaml;

const VOLUME_VARIABLE: &str = "RMQ_VOLUME";

/// Returns the init container for the Pods of a broker group that `broker.rebuild` names.
pub(super) fn init_container(cluster: &Cluster, component: Component) -> Option<yaml::Value> {
    let Component::Broker(index) = component else { return None };
    let rebuild = cluster.brokers.rebuilds.get(&index)?;
    let group = cluster.groups.iter().find(|group| group.index == index)?;

    let env = Env::pod_identity().set("RMQ_REBUILD_FROM", &rebuild.from).set("RMQ_REBUILD_ID", &rebuild.id);
    let container = HelperContainer {
        name: naming::REBUILD_CONTAINER,
        command: agent::command(cluster, Role::Broker),
        args: vec!["rebuild".to_owned()],
        env: agent::with_env(cluster, with_volume_name(cluster, group, env)),
        resources: resources::init_resources(cluster, [64, 128]),
        mounts: coordinator::mounts(cluster, group),
    };
    Some(pod::helper_container(cluster, container))
}

/// Tells the agent how to name the Pod's volume in its errors.
fn with_volume_name(cluster: &Cluster, group: &BrokerGroup, env: Env) -> Env {
    let settings = Store::of_brokers(cluster, group).settings;
    if settings.r#type == PersistenceType::HostPath {
        let parent = naming::node_directory(&settings.path, &cluster.release.namespace, "");
        env.set_before_pod_name(VOLUME_VARIABLE, &format!("This node's directory {parent}"))
    } else if settings.r#type == PersistenceType::Claim && !settings.existing_claim.is_empty() {
        env.set(VOLUME_VARIABLE, &format!("PVC {}", settings.existing_claim))
    } else {
        env.set_before_pod_name(VOLUME_VARIABLE, &format!("PVC {}", naming::claim(CLAIM_TEMPLATE_NAME, "")))
    }
}
