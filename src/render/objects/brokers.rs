//! The broker groups: one StatefulSet each.

use minijinja::context;

use super::java::{self, POD_CONFIG_FILE};
use super::logback;
use super::metadata::{Metadata, StringMap};
use super::network::{ConfigMapFile, Port, ServicePort};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandler, ProbeHandlers, ProbeTiming, ProbeTimings};

use super::{
    Object, ObjectRenderer, agent, coordinator, credentials, disruption_budget, network, store, workload_object,
};
use crate::cluster::consumer_groups::GROUPS_FILE;
use crate::cluster::{BrokerGroup, Cluster, Listener, Member, Replication, Role, naming, scripts};
use crate::diagnostic::Diagnostics;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::render::subtree::{sequence, subtree};
use crate::render::{Component, broker_config};
use crate::values::{Exposure, Mode, OnConfigChange, ServiceType};

/// The probe timings without a coordinator sidecar. They are lenient, because recovering a large store is slow and a
/// disk stall must not restart a master.
const PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 10, timeout: 5, failure_threshold: 360 },
    liveness: ProbeTiming { period: 30, timeout: 10, failure_threshold: 10 },
    readiness: ProbeTiming { period: 10, timeout: 5, failure_threshold: 3 },
};

/// The probe timings with a coordinator sidecar.
/// The liveness probe only reads the sidecar's verdict, so two failures are enough to restart the broker.
const COORDINATOR_PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 2, timeout: 5, failure_threshold: 1800 },
    liveness: ProbeTiming { period: 5, timeout: 60, failure_threshold: 2 },
    readiness: ProbeTiming { period: 5, timeout: 5, failure_threshold: 3 },
};

/// The seconds that a broker gets to close its store. After a SIGKILL, the next start runs crash recovery for minutes.
const GRACE_PERIOD_SECONDS: u32 = 120;

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let logback = logback::render_config_file(cluster, Role::Broker, renderer)?;
    let consumer_groups =
        cluster.transient_groups().map(|groups| ConfigMapFile { name: GROUPS_FILE.to_owned(), text: groups.to_file() });
    for group in &cluster.groups {
        render_group(cluster, group, &logback, consumer_groups.as_ref(), renderer)?;
    }
    Ok(())
}

/// Renders one broker group: its ConfigMap, Services, local PVs, StatefulSet and PodDisruptionBudget.
fn render_group(
    cluster: &Cluster,
    group: &BrokerGroup,
    logback: &ConfigMapFile,
    consumer_groups: Option<&ConfigMapFile>,
    renderer: &mut ObjectRenderer,
) -> Result<(), Diagnostics> {
    let (component, name) = (Component::Broker(group.index), &group.stateful_set);
    let mut files: Vec<ConfigMapFile> =
        group.members.iter().map(|member| config_file(cluster, group, member)).collect();
    files.push(logback.clone());
    files.extend(cluster.acl.iter().map(|_| credentials::users_file(cluster)));
    let checksum = network::checksum_annotation(&files);
    // This file and this line are added after the checksum is computed, so that their changes restart no broker.
    files.extend(consumer_groups.cloned());
    if let Some(line) = broker_config::deletion_batch_line(cluster) {
        let broker_configs = files.iter_mut().take(group.members.len());
        broker_configs.for_each(|file| file.text.push_str(&line));
    }
    files.extend(cluster.has_broker_agent().then(|| agent::probe_wrapper_script(cluster, Role::Broker, "broker.sh")));
    let meta = Metadata::new(cluster, component, config_map_name(cluster, name)).outlasting_rollout();
    renderer.emit(network::config_map(meta, files)?)?;
    renderer.emit(network::headless_service(
        cluster,
        component,
        naming::headless(name),
        headless_ports(cluster, group),
    ))?;
    for member in &group.members {
        let service_type = match *cluster.external.exposure {
            // These exposure types need no Service per broker.
            Exposure::Inside | Exposure::HostNetwork => continue,
            Exposure::NodePort => ServiceType::NodePort,
            Exposure::LoadBalancer => ServiceType::LoadBalancer,
        };
        renderer.emit(network::pod_service(
            cluster,
            component,
            &member.pod,
            service_type,
            exposed_ports(group, member, service_type),
        ))?;
    }
    let size = &cluster.brokers.persistence.size;
    for member in &group.members {
        if let Some(volume) = store::local_volume(cluster, component, (&member.pod, member.node), size) {
            renderer.emit(volume)?;
        }
    }
    renderer.emit(stateful_set(cluster, group, checksum))?;
    renderer.emit(disruption_budget::build(cluster, component, name.clone()))
}

/// Returns the ConfigMap name. Each replication mode has its own ConfigMap, because a broker cannot change its mode.
fn config_map_name(cluster: &Cluster, stateful_set: &str) -> String {
    let suffix = if *cluster.mode == Mode::Dledger { "" } else { cluster.mode.as_str() };
    // In these modes, Pods of earlier `rmq` releases run scripts from the ConfigMap with the old name.
    let name = if cluster.has_master_and_replicas() { naming::config_map_v2 } else { naming::config };
    name(stateful_set, suffix) + credentials::config_map_suffix(cluster)
}

fn config_file(cluster: &Cluster, group: &BrokerGroup, member: &Member) -> ConfigMapFile {
    ConfigMapFile { name: format!("{}.conf", member.pod), text: broker_config::generate(cluster, group, member) }
}

/// Returns the ports to expose at the broker's advertised address.
/// Clients use the main port. The other brokers of the group use RocketMQ's VIP channel port (the main port minus 2).
fn exposed_ports(group: &BrokerGroup, member: &Member, service_type: ServiceType) -> Vec<ServicePort> {
    let service_port =
        |name, port| ServicePort { name, port, node_port: (service_type == ServiceType::NodePort).then_some(port) };
    [service_port("broker", member.port)]
        .into_iter()
        .chain(group.vip_port(member).map(|port| service_port("vip", port)))
        .collect()
}

/// Returns the ports of the headless Service: every port on which a broker is reached, because a service mesh uses
/// mutual TLS only for declared ports.
///
/// If each replica has its own port, the name includes the ordinal, also for a single replica. Scaling up then renames
/// no port. Users' patches address ports by index, so the replication port keeps its position.
fn headless_ports(cluster: &Cluster, group: &BrokerGroup) -> Vec<Port> {
    let replication = replication_port(group);
    let has_one_port = replication.is_none() || !cluster.external.exposure.has_port_per_replica();
    let main_port = group.members.first().filter(|_| has_one_port).map(|member| ("broker".to_owned(), member.port));
    let mut ports: Vec<Port> = main_port.into_iter().chain(replication).collect();
    for member in &group.members {
        let suffix = if has_one_port { String::new() } else { format!("-{}", member.ordinal) };
        let own_replication = group.copy_port().map(|_| group.copy_port_of(member, *cluster.version));
        for (name, port) in [
            (format!("broker{suffix}"), Some(member.port)),
            (format!("vip{suffix}"), group.vip_port(member)),
            (format!("replication-{}", member.ordinal), own_replication),
        ] {
            if let Some(port) = port.filter(|port| ports.iter().all(|(_, declared)| declared != port)) {
                ports.push((name, port));
            }
        }
    }
    ports
}

/// Returns the name and number of the replication or Raft port.
fn replication_port(group: &BrokerGroup) -> Option<Port> {
    let (listener, port) = group.copy_port()?;
    let name = if listener == Listener::Raft { "raft" } else { "replication" };
    Some((name.to_owned(), port))
}

/// Returns a broker group's StatefulSet. `checksum` is the Pod annotation that restarts brokers on a config change.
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
    // With forwarding, the preStop hook takes up to 135 s instead of 45 s.
    let grace_period = GRACE_PERIOD_SECONDS + if cluster.forwards() { 90 } else { 0 };
    let anti_affinity = *cluster.brokers.anti_affinity;
    let settings = PodSettings {
        component,
        grace_period,
        anti_affinity,
        annotations,
        uid: group.uid,
        ..PodSettings::new(process)
    };
    let extra_context = context! {
        headless => naming::headless(&name),
        config => config_map_name(cluster, &name),
        replicas => *cluster.brokers.replicas,
        // Without the agent, a replica is ready before it has caught up.
        min_ready_seconds => if cluster.has_master_and_replicas() && !cluster.has_broker_agent() { 30 } else { 10 },
        keeps_config => cluster.mounts_startup_config(),
        coordinator => subtree(sequence(coordinator::container(cluster, group))),
        is_raft => matches!(group.replication, Replication::Dledger(_)),
        logback_mount => logback::mount(cluster, Role::Broker),
        store => store::Store::of_brokers(cluster, group).context(),
    };
    workload_object("broker-statefulset.yaml.j2", cluster, name, settings, container(cluster, group), extra_context)
}

/// Returns the settings of the broker container.
fn container(cluster: &Cluster, group: &BrokerGroup) -> ContainerSettings {
    let acl_options = credentials::acl_file_option(cluster).into_iter().chain(agent::user_source_option(cluster));
    let acl_options = acl_options.chain(super::members::broker_option(cluster, group));
    let args =
        java::arguments(cluster, &cluster.brokers.process, acl_options, "org.apache.rocketmq.broker.BrokerStartup");
    let config = format!("{}/{POD_CONFIG_FILE}", credentials::config_dir(cluster, Role::Broker));
    let server = java::server_container(cluster, args, config, with_rocksdb_directory(cluster, Env::pod_identity()));
    ContainerSettings {
        env: agent::with_env(cluster, server.env),
        ports: container_ports(group).into_iter().chain(BuiltinMetrics::for_group(cluster, group).port()).collect(),
        probes: Some((
            probe_handlers(cluster, group),
            if cluster.has_coordinator() { &COORDINATOR_PROBE_TIMINGS } else { &PROBE_TIMINGS },
        )),
        // In controller mode, a master hands its role over to a replica before it stops.
        pre_stop: if cluster.has_agent() && matches!(group.replication, Replication::Controller) {
            agent::probe_command(cluster, Role::Broker, "hand-over")
        } else {
            Vec::new()
        },
        ..server
    }
}

/// Makes `RocksDB` extract its 12 MiB native library under a fixed name, which each start overwrites.
///
/// By default the name is random, so each killed JVM leaves a file behind. The files fill `/tmp` until the kubelet
/// evicts the Pod. Only brokers load `RocksDB`. Netty and JNA delete their native libraries after loading them.
fn with_rocksdb_directory(cluster: &Cluster, env: Env) -> Env {
    let extra_env = &cluster.brokers.process.workload.extra_env;
    if cluster.version.has_rocksdb() { env.set_default("ROCKSDB_SHAREDLIB_DIR", "/tmp", extra_env) } else { env }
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

/// Returns a broker's probe handlers, which all Pods of a StatefulSet share. If replicas have different main ports, TCP
/// probes use the Raft port instead.
///
/// A broker opens the Raft port just before its main port, after store recovery. The replication port is unsuitable:
/// RocketMQ treats every connection to it as a slave, and logs an error if the connection sends no data.
fn probe_handlers(cluster: &Cluster, group: &BrokerGroup) -> ProbeHandlers {
    let shared_port = if group.has_one_port() { group.members.first().map(|member| member.port) } else { None };
    if !cluster.has_master_and_replicas() {
        let raft_port = group.copy_port;
        return ProbeHandlers::tcp(shared_port.unwrap_or(raft_port));
    }
    if !cluster.has_broker_agent() {
        let handler = shared_port.map_or_else(|| ProbeHandler::script(scripts::BROKER_PORT_PROBE), ProbeHandler::Port);
        return ProbeHandlers { startup: handler.clone(), liveness: handler.clone(), readiness: handler };
    }
    let agent_probe = |name| ProbeHandler::Command(agent::probe_command(cluster, Role::Broker, name));
    let startup = shared_port.map_or_else(|| agent_probe("alive"), ProbeHandler::Port);
    let liveness = if cluster.has_coordinator() { agent_probe("live") } else { startup.clone() };
    ProbeHandlers { startup, liveness, readiness: agent_probe("in-sync") }
}
