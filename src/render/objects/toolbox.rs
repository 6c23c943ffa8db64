//! The Deployment for running `mqadmin`.

use minijinja::context;

use super::pod::{ContainerFacts, Env, PodFacts};
use super::{Sink, java, joined, workload};
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;

const COMPONENT: Component = Component::Part(Role::Toolbox);

pub(super) fn each(cluster: &Cluster, sink: &mut Sink) -> Result<(), Diagnostics> {
    let Some(toolbox) = &cluster.toolbox else { return Ok(()) };
    let facts = PodFacts { grace_period: 1, ..PodFacts::of(toolbox) };
    let env = Env::default()
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    let container = ContainerFacts {
        working_dir: format!("{}/bin", cluster.image.home),
        command: ["sleep", "infinity"].map(str::to_owned).to_vec(),
        env: joined::env(cluster, java::for_tools(cluster, env)),
        ..ContainerFacts::default()
    };
    joined::scripts(cluster, COMPONENT).map_or(Ok(()), |config| sink.put(config?))?;
    let name = naming::toolbox(&cluster.release.name);
    sink.put(workload("toolbox-deployment.yaml.j2", cluster, name, facts, container, context! {}))
}
