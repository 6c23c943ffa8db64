//! The container beside a broker that keeps its group working. What it does is in templates/coordinator.sh.

use super::java::CONFIG_DIR;
use super::pod::{Env, Helper, folder, helper, writable};
use super::{credentials, store, tls};
use crate::cluster::{BrokerGroup, Cluster, Role};
use crate::render::subtree::mapping;
use crate::yaml;

const SCRIPT: &str = include_str!("../../../templates/coordinator.sh");
const POSITIONS: &str = include_str!("../../../templates/positions.sh");

/// The liveness probe of its broker: it prints why the broker must start anew, so that `kubectl describe` shows it.
pub(super) const LIVES: &[&str] = &["sh", "-c", "! cat /tmp/must-restart 2> /dev/null"];

/// Returns its scripts. Brokers that an older `rmq` has rendered call them too, until they are replaced.
pub(super) fn scripts(cluster: &Cluster) -> impl Iterator<Item = (&'static str, &'static str)> {
    let positions = cluster.version.replicas_miss_positions().then_some(("positions.sh", POSITIONS));
    [("coordinator.sh", SCRIPT)].into_iter().chain(positions)
}

pub(super) fn container(cluster: &Cluster, group: &BrokerGroup) -> Option<yaml::Value> {
    if !cluster.has_coordinator() {
        return None;
    }
    let chosen = cluster.brokers.coordinator;
    let works = [
        (chosen.election, "election"),
        (chosen.copying, "copying"),
        (chosen.masters, "masters"),
        (chosen.epochs, "epochs"),
    ];
    let without: Vec<&str> = works.iter().filter(|(is_wanted, _)| !is_wanted).map(|(_, name)| *name).collect();

    // The config that the broker started with, as its own probes see it.
    let own_config = mapping([
        ("name", "config".into()),
        ("mountPath", "/run/broker.conf".into()),
        ("subPathExpr", "$(POD_NAME).conf".into()),
        ("readOnly", true.into()),
    ]);
    let mounts = [folder("config", CONFIG_DIR)]
        .into_iter()
        .chain(cluster.keeps_own_config().then_some(own_config))
        .chain([store::mount(cluster.brokers.persistence.r#type, &group.store_path), writable("tmp", "/tmp")])
        .chain(credentials::mount(cluster, Role::Broker));
    let env = Env::default().set("TZ", &cluster.timezone).field("POD_NAME", "metadata.name");
    let env = env.field("POD_NAMESPACE", "metadata.namespace").field("POD_IP", "status.podIP");
    // Values of the first release may have a container of this name, and must still work.
    let own = &cluster.brokers.process.workload;
    let mut names = own.init_containers.iter().chain(&own.sidecars).filter_map(|other| other.get("name")?.as_str());
    let parts = Helper {
        name: if names.any(|name| name == "coordinator") { "rmq-coordinator" } else { "coordinator" },
        command: ["bash", "/etc/rocketmq/coordinator.sh"],
        args: vec!["watch".to_owned(), without.join(" ")],
        env: tls::for_scripts(cluster, env),
        cpu: "20m",
        memory: ["32Mi", "128Mi"],
        mounts: mounts.collect(),
    };
    Some(helper(cluster, parts))
}
