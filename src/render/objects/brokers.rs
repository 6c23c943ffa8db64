//! The broker groups: one StatefulSet each.

use minijinja::context;

use super::java::{self, POD_CONFIG_FILE};
use super::logback;
use super::metadata::{Metadata, StringMap};
use super::network::{File, Port, ServicePort};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandler, ProbeHandlers, Timing, Timings};

use super::{
    Object, ObjectRenderer, agent, coordinator, credentials, disruption_budget, network, store, tls, workload_object,
};
use crate::cluster::{BrokerGroup, Cluster, Listener, Member, Replication, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::render::subtree::{sequence, subtree};
use crate::render::{Component, broker_config};
use crate::values::{Exposure, Mode, OnConfigChange, ServiceType};

/// Lenient probes: recovering a large store is slow, and a disk stall must not kill a master.
const PROBE_TIMINGS: Timings = Timings {
    startup: Timing { period: 10, timeout: 5, failures: 360 },
    liveness: Timing { period: 30, timeout: 10, failures: 10 },
    readiness: Timing { period: 10, timeout: 5, failures: 3 },
};

/// The probe timings with a coordinator sidecar. Liveness only reads the sidecar's result, so two failures are enough.
const COORDINATOR_PROBE_TIMINGS: Timings = Timings {
    startup: Timing { period: 2, timeout: 5, failures: 1800 },
    liveness: Timing { period: 5, timeout: 60, failures: 2 },
    readiness: Timing { period: 5, timeout: 5, failures: 3 },
};

/// The seconds that a broker gets to close its store. After a SIGKILL, the next start runs crash recovery for minutes.
const GRACE_PERIOD: u32 = 120;

pub(super) fn render(cluster: &Cluster, sink: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let logback = logback::render_config_file(cluster, Role::Broker, sink)?;
    for group in &cluster.groups {
        render_group(cluster, group, &logback, sink)?;
    }
    Ok(())
}

fn render_group(
    cluster: &Cluster,
    group: &BrokerGroup,
    logback: &File,
    sink: &mut ObjectRenderer,
) -> Result<(), Diagnostics> {
    let (component, name) = (Component::Broker(group.index), &group.stateful_set);
    let mut files: Vec<File> = group.members.iter().map(|member| config_file(cluster, group, member)).collect();
    files.push(logback.clone());
    files.extend(cluster.acl.iter().map(|acl| credentials::users_file(acl)));
    let checksum = network::checksum_annotation(&files);
    files.extend(cluster.has_broker_agent().then(|| agent::probe_wrapper_script(cluster, Role::Broker, "broker.sh")));
    sink.put(network::config_map(Metadata::new(cluster, component, config_map_name(cluster, name)), files)?)?;
    sink.put(network::headless_service(cluster, component, naming::headless(name), headless_ports(cluster, group)))?;
    for member in &group.members {
        let kind = match *cluster.external.exposure {
            Exposure::Inside | Exposure::HostNetwork => continue,
            Exposure::NodePort => ServiceType::NodePort,
            Exposure::LoadBalancer => ServiceType::LoadBalancer,
        };
        sink.put(network::pod_service(cluster, component, &member.pod, kind, exposed_ports(group, member, kind)))?;
    }
    let size = &cluster.brokers.persistence.size;
    for member in &group.members {
        store::local_volume(cluster, component, (&member.pod, member.node), size)
            .map_or(Ok(()), |volume| sink.put(volume))?;
    }
    sink.put(stateful_set(cluster, group, checksum))?;
    sink.put(disruption_budget::build(cluster, component, name.clone()))
}

/// Returns the ConfigMap name. Each replication mode has its own ConfigMap, because a broker cannot change its mode.
fn config_map_name(cluster: &Cluster, stateful_set: &str) -> String {
    let kind = if *cluster.mode == Mode::Dledger { "" } else { cluster.mode.as_str() };
    if cluster.has_broker_agent() {
        naming::config_map_v2(stateful_set, kind)
    } else {
        naming::config(stateful_set, kind)
    }
}

fn config_file(cluster: &Cluster, group: &BrokerGroup, member: &Member) -> File {
    File { name: format!("{}.conf", member.pod), text: broker_config::generate(cluster, group, member) }
}

/// Returns the ports to expose at the advertised address: the main port for clients, and the VIP port for the other
/// brokers of the group.
fn exposed_ports(group: &BrokerGroup, member: &Member, kind: ServiceType) -> Vec<ServicePort> {
    let same = |name, port| ServicePort { name, port, node_port: (kind == ServiceType::NodePort).then_some(port) };
    [same("broker", member.port)].into_iter().chain(group.vip_port(member).map(|port| same("vip", port))).collect()
}

/// Returns the ports of the headless Service. If each replica has its own main port, no main port is listed, even for a
/// single replica: scaling up must not remove a port. A standalone broker never gets a second replica.
fn headless_ports(cluster: &Cluster, group: &BrokerGroup) -> Vec<Port> {
    let replication = replication_port(group);
    let has_shared_port = !cluster.external.exposure.has_port_per_replica() || replication.is_none();
    let broker = if has_shared_port { group.members.first() } else { None };
    broker.map(|member| ("broker".to_owned(), member.port)).into_iter().chain(replication).collect()
}

/// Returns the name and number of the replication or Raft port.
fn replication_port(group: &BrokerGroup) -> Option<Port> {
    let (listener, port) = group.copy_port()?;
    Some((if listener == Listener::Raft { "raft" } else { "replication" }.to_owned(), port))
}

fn stateful_set(cluster: &Cluster, group: &BrokerGroup, checksum: StringMap) -> Object {
    let (component, name) = (Component::Broker(group.index), group.stateful_set.clone());
    let process = &cluster.brokers.process;
    let mut annotations = match cluster.brokers.on_config_change {
        OnConfigChange::Restart => checksum,
        OnConfigChange::Manual => StringMap::new(),
    };
    if cluster.has_coordinator() {
        // `kubectl logs` and `kubectl exec` default to the broker container.
        annotations.insert("kubectl.kubernetes.io/default-container".to_owned(), "broker".to_owned());
    }
    let (grace_period, anti_affinity) = (GRACE_PERIOD, *cluster.brokers.anti_affinity);
    let settings = PodSettings { component, process, grace_period, anti_affinity, annotations, uid: group.uid };
    let extra = context! {
        headless => naming::headless(&name),
        config => config_map_name(cluster, &name),
        replicas => *cluster.brokers.replicas,
        keeps_config => cluster.mounts_startup_config(),
        coordinator => subtree(sequence(coordinator::container(cluster, group))),
        is_raft => matches!(group.replication, Replication::Dledger(_)),
        logback_mount => logback::mount(cluster, Role::Broker),
        store => store::store_context(cluster, &group.store_path, &cluster.brokers.persistence.size),
    };
    workload_object("broker-statefulset.yaml.j2", cluster, name, settings, container(cluster, group), extra)
}

fn container(cluster: &Cluster, group: &BrokerGroup) -> ContainerSettings {
    let (process, users) = (&cluster.brokers.process, credentials::acl_file_option(cluster));
    let args = java::arguments(cluster, process, users, "org.apache.rocketmq.broker.BrokerStartup");
    let config = format!("{}/{POD_CONFIG_FILE}", credentials::config_dir(cluster, Role::Broker));
    let server = java::server_container(cluster, args, config, with_rocksdb_directory(cluster, Env::pod_identity()));
    ContainerSettings {
        env: tls::with_tls_env(cluster, server.env),
        ports: container_ports(group).into_iter().chain(BuiltinMetrics::for_group(cluster, group).port()).collect(),
        probes: Some((
            probe_handlers(cluster, group),
            if cluster.has_coordinator() { &COORDINATOR_PROBE_TIMINGS } else { &PROBE_TIMINGS },
        )),
        pre_stop: if matches!(group.replication, Replication::Controller) {
            agent::probe_command(cluster, Role::Broker, "hand-over")
        } else {
            Vec::new()
        },
        ..server
    }
}

/// Makes `RocksDB` extract its 12 MiB native library under a fixed name, which each start overwrites.
///
/// By default the name is random, and a killed JVM leaves the file behind until the kubelet evicts the Pod for a full
/// `/tmp`. No other server loads `RocksDB`, and Netty and JNA delete their libraries after loading them.
fn with_rocksdb_directory(cluster: &Cluster, env: Env) -> Env {
    let extra = &cluster.brokers.process.workload.extra_env;
    if cluster.version.has_rocksdb() { env.set_default("ROCKSDB_SHAREDLIB_DIR", "/tmp", extra) } else { env }
}

/// Returns the container ports of all replicas, because all Pods of a StatefulSet must declare the same ports.
fn container_ports(group: &BrokerGroup) -> Vec<Port> {
    let replication = replication_port(group);
    match group.members.first() {
        Some(member) if group.has_one_port() => {
            let vip = group.vip_port(member).map(|port| ("vip".to_owned(), port));
            [("broker".to_owned(), member.port)].into_iter().chain(vip).chain(replication).collect()
        }
        _ => {
            let broker = |member: &Member| (format!("broker-{}", member.ordinal), member.port);
            let vip = |member: &Member| group.vip_port(member).map(|port| (format!("vip-{}", member.ordinal), port));
            let main = group.members.iter().map(broker);
            main.chain(group.members.iter().filter_map(vip)).chain(replication).collect()
        }
    }
}

/// All Pods of a StatefulSet have the same probes. If their main ports differ, the probes use the Raft port instead.
///
/// A broker opens the Raft port just before its main port, after store recovery. The replication port is unsuitable:
/// RocketMQ treats every connection to it as a slave, and logs an error if the connection sends no data.
fn probe_handlers(cluster: &Cluster, group: &BrokerGroup) -> ProbeHandlers {
    let port = if group.has_one_port() { group.members.first().map(|member| member.port) } else { None };
    if !cluster.has_broker_agent() {
        return ProbeHandlers::tcp(port.unwrap_or(group.copy_port));
    }
    let check = |name| ProbeHandler::Command(agent::probe_command(cluster, Role::Broker, name));
    let startup = port.map_or_else(|| check("alive"), ProbeHandler::Port);
    let liveness = if cluster.has_coordinator() { check("live") } else { startup.clone() };
    ProbeHandlers { startup, liveness, readiness: check("in-sync") }
}
