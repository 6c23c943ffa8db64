//! The Deployment for running `mqadmin`.

use minijinja::context;

use super::pod::{ContainerSettings, Env, PodSettings};
use super::{ObjectRenderer, java, joined, tls, workload_object};
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;

const COMPONENT: Component = Component::Part(Role::Toolbox);

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(toolbox) = &cluster.toolbox else { return Ok(()) };
    let settings = PodSettings { grace_period: 1, ..PodSettings::new(toolbox) };
    let env = Env::default()
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list)
        .set("RMQ_TOOLBOX_BROKER_GROUPS", &broker_group_sizes(cluster));
    let container = ContainerSettings {
        working_dir: format!("{}/bin", cluster.image.home),
        command: ["sleep", "infinity"].map(str::to_owned).to_vec(),
        env: joined::with_joined_env(cluster, java::with_tool_options(cluster, tls::with_ca_env(cluster, env))),
        ..ContainerSettings::default()
    };
    if let Some(config_map) = joined::script_config_map(cluster, COMPONENT) {
        renderer.emit(config_map?)?;
    }
    let name = naming::toolbox(&cluster.release.name);
    renderer.emit(workload_object("toolbox-deployment.yaml.j2", cluster, name, settings, container, context! {}))
}

/// Lists each broker group as `NAME=BROKERS`. Name servers forget a stopped broker, so `rmq status` needs this list.
fn broker_group_sizes(cluster: &Cluster) -> String {
    let sizes = cluster.groups.iter().map(|group| format!("{}={}", group.broker_name.as_str(), group.members.len()));
    sizes.collect::<Vec<_>>().join(",")
}
