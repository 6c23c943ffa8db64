//! The controller objects, and the parts that name servers with embedded controllers reuse.

use minijinja::{Value, context};

use super::java::{self, CONFIG_DIR, POD_CONFIG_FILE};
use super::logback;
use super::metadata::{Metadata, StringMap};
use super::network::{File, Port};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandler, ProbeHandlers, Timing, Timings};

use super::{Object, ObjectRenderer, disruption_budget, network, store as storage, workload_object};
use crate::cluster::{Cluster, Controllers, Process, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::rocketmq::{ports, properties};

const COMPONENT: Component = Component::Part(Role::Controller);

/// The mount path of the store volume.
const STORE_PATH: &str = "/home/rocketmq/store";

pub(super) const PROBE_TIMINGS: Timings = Timings {
    startup: Timing { period: 5, timeout: 5, failures: 60 },
    liveness: Timing { period: 3, timeout: 10, failures: 2 },
    readiness: Timing { period: 10, timeout: 5, failures: 3 },
};

/// The liveness probe. It fails if a controller has miscounted master epochs, which the JVM logs to this file.
///
/// Each controller counts the elections in the shared Raft log. If told to apply an entry that it does not have yet, it
/// replays the whole log and counts every election twice (dledger 0.3.2, in RocketMQ 5.5.0). This is common after the
/// controllers restart. When another controller later becomes leader, brokers reject its epochs as outdated: no broker
/// becomes master, and all sends fail. A restart corrects the count.
///
/// Other errors from the same logger do not fail the probe. After 1,000 entries, each start logs an error about a
/// snapshot that RocketMQ never populates, and then reads the log instead.
const EPOCH_LIVENESS_COMMAND: &[&str] = &["bash", "-c", "! grep -qs '^Apply task exception' /tmp/miscounted"];

pub(super) fn port() -> Port {
    ("controller".to_owned(), ports::CONTROLLER.into())
}

/// Returns the probe handlers for a container that runs a controller.
pub(super) fn probe_handlers(port: u32) -> ProbeHandlers {
    ProbeHandlers {
        liveness: ProbeHandler::Command(EPOCH_LIVENESS_COMMAND.iter().map(|arg| (*arg).to_owned()).collect()),
        ..ProbeHandlers::tcp(port)
    }
}

pub(super) fn render(cluster: &Cluster, sink: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(controllers) = &cluster.controllers else { return Ok(()) };
    let Some(process) = &controllers.process else { return Ok(()) };
    let name = &controllers.stateful_set;
    let mut files = config_files(cluster, controllers, &[]);
    files.push(logback::render_config_file(cluster, Role::Controller, sink)?);
    let checksum = network::checksum_annotation(&files);
    sink.put(network::config_map(Metadata::new(cluster, COMPONENT, naming::config(name, "")), files)?)?;
    sink.put(network::headless_service(cluster, COMPONENT, naming::headless(name), vec![port()]))?;
    for volume in local_volumes(cluster, COMPONENT, controllers) {
        sink.put(volume)?;
    }
    sink.put(stateful_set(cluster, controllers, process, checksum))?;
    sink.put(disruption_budget::build(cluster, COMPONENT, name.clone()))
}

/// Returns the config file of each controller, starting with the `extra` settings.
///
/// A silent broker failure is detected by the next heartbeat scan, which runs every second instead of every five. A new
/// leader has no heartbeats yet, so it waits for all brokers to reconnect before it looks for inactive masters.
/// Otherwise it would replace a healthy master, which keeps accepting messages that are then lost (5.5.0).
pub(super) fn config_files(cluster: &Cluster, controllers: &Controllers, extra: &[(&str, &str)]) -> Vec<File> {
    let metrics: Vec<_> = BuiltinMetrics::for_controllers(cluster).settings().collect();
    let file = |ordinal| {
        let id = format!("n{ordinal}");
        let settings = [
            ("controllerDLegerGroup", controllers.stateful_set.as_str()),
            ("controllerDLegerPeers", &controllers.peers),
            ("controllerDLegerSelfId", &id),
            ("controllerStorePath", &format!("{STORE_PATH}/controller")),
            ("scanInactiveMasterInterval", "30000"),
            ("scanNotActiveBrokerInterval", "1000"),
        ];
        let metrics = metrics.iter().map(|(key, value)| (*key, value.as_str()));
        let text = properties::write(extra.iter().copied().chain(settings).chain(metrics));
        File { name: format!("{}.conf", naming::pod(&controllers.stateful_set, ordinal)), text }
    };
    (0..*controllers.replicas).map(file).collect()
}

/// Returns the template context for a controller's store.
pub(super) fn store_context(cluster: &Cluster, controllers: &Controllers) -> Value {
    storage::store_context(cluster, STORE_PATH, &controllers.size)
}

/// Returns the controllers' local PVs, if the persistence type is `local`. Controller i is on node i.
pub(super) fn local_volumes(cluster: &Cluster, component: Component, controllers: &Controllers) -> Vec<Object> {
    let volume = |ordinal: u32| {
        let pod = naming::pod(&controllers.stateful_set, ordinal);
        storage::local_volume(cluster, component, (&pod, usize::try_from(ordinal).ok()), &controllers.size)
    };
    (0..*controllers.replicas).filter_map(volume).collect()
}

fn stateful_set(cluster: &Cluster, controllers: &Controllers, process: &Process, checksum: StringMap) -> Object {
    let name = &controllers.stateful_set;
    let settings = PodSettings {
        anti_affinity: *cluster.brokers.anti_affinity,
        annotations: checksum,
        ..PodSettings::new(process)
    };
    let extra = context! {
        headless => naming::headless(name),
        config => naming::config(name, ""),
        replicas => *controllers.replicas,
        store => store_context(cluster, controllers),
    };
    workload_object(
        "controller-statefulset.yaml.j2",
        cluster,
        name.clone(),
        settings,
        container(cluster, process),
        extra,
    )
}

fn container(cluster: &Cluster, process: &Process) -> ContainerSettings {
    let args = java::arguments(cluster, process, None, "org.apache.rocketmq.controller.ControllerStartup");
    let metrics = BuiltinMetrics::for_controllers(cluster).port();
    let config = format!("{CONFIG_DIR}/{POD_CONFIG_FILE}");

    ContainerSettings {
        ports: [port()].into_iter().chain(metrics).collect(),
        probes: Some((probe_handlers(ports::CONTROLLER.into()), &PROBE_TIMINGS)),
        ..java::server_container(cluster, args, config, Env::pod_identity())
    }
}
