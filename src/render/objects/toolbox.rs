//! The Deployment for running `mqadmin`, and its scripts.

use minijinja::context;

use super::metadata::Metadata;
use super::network::{self, ConfigMapFile};
use super::pod::{self, ContainerSettings, Env, PodSettings};
use super::{ObjectRenderer, java, joined, smoke_test, tls, workload_object};
use crate::cluster::naming::SCRIPTS_VOLUME;
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::mapping;
use crate::yaml::{self, Node};

const COMPONENT: Component = Component::Part(Role::Toolbox);
const SMOKE_TEST_SCRIPT: &str = "smoke-test";

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(toolbox) = &cluster.toolbox else { return Ok(()) };
    let mut scripts = Vec::from_iter(joined::toolbox_script(cluster));
    scripts.push(ConfigMapFile { name: SMOKE_TEST_SCRIPT.to_owned(), text: smoke_test::toolbox_script(cluster) });
    let annotations = network::checksum_annotation(&scripts);
    let settings = PodSettings { grace_period: 1, annotations, ..PodSettings::new(toolbox) };
    let mut env = Env::default()
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list)
        .set("RMQ_TOOLBOX_BROKER_GROUPS", &broker_group_sizes(cluster));
    if let Some(proxies) = &cluster.proxies {
        let service = naming::proxies(&cluster.release.name);
        env = env.set("RMQ_TOOLBOX_PROXIES", &format!("{service}:{}", *proxies.remoting_port));
    }
    let container = ContainerSettings {
        working_dir: format!("{}/bin", cluster.image.home),
        command: ["sleep", "infinity"].map(str::to_owned).to_vec(),
        env: joined::with_joined_env(cluster, java::with_tool_options(cluster, tls::with_ca_env(cluster, env))),
        ..ContainerSettings::default()
    };
    let name = naming::toolbox(&cluster.release.name);
    renderer.emit(network::config_map(Metadata::new(cluster, COMPONENT, name.clone()), scripts)?)?;
    renderer.emit(workload_object("toolbox-deployment.yaml.j2", cluster, name, settings, container, context! {}))
}

pub(super) fn scripts_volume(cluster: &Cluster) -> yaml::Value {
    let source = mapping([("name", naming::toolbox(&cluster.release.name).into())]);
    mapping([("name", SCRIPTS_VOLUME.into()), ("configMap", source)])
}

/// Returns the volume of the smoke test script, unless the Pod already has it for `broker-groups`.
pub(super) fn smoke_test_volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    (role == Role::Toolbox && joined::volume(cluster, role).is_none()).then(|| scripts_volume(cluster))
}

/// Mounts the smoke test script beside `mqadmin`, unless the user mounts something at or above that path.
pub(super) fn smoke_test_mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let toolbox = cluster.toolbox.as_ref().filter(|_| role == Role::Toolbox)?;
    let path = format!("{}/bin/{SMOKE_TEST_SCRIPT}", cluster.image.home);
    for mount in &toolbox.workload.extra_volume_mounts {
        if let Some(mounted) = mount.get("mountPath").and_then(Node::as_str)
            && format!("{path}/").starts_with(&format!("{}/", mounted.trim_end_matches('/')))
        {
            return None;
        }
    }
    Some(pod::file_mount(SCRIPTS_VOLUME, path, SMOKE_TEST_SCRIPT))
}

/// Lists each broker group as `NAME=BROKERS`. Name servers forget a stopped broker, so `rmq status` needs this list.
fn broker_group_sizes(cluster: &Cluster) -> String {
    let sizes = cluster.groups.iter().map(|group| format!("{}={}", group.broker_name.as_str(), group.members.len()));
    sizes.collect::<Vec<_>>().join(",")
}
