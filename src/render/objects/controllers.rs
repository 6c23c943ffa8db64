//! Renders the controller objects. Name servers with embedded controllers reuse some of these functions.

use minijinja::{Value, context};

use super::java::{self, CONFIG_DIR, POD_CONFIG_FILE};
use super::logback;
use super::metadata::{Metadata, StringMap};
use super::network::{ConfigMapFile, Port};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandler, ProbeHandlers, ProbeTiming, ProbeTimings};

use super::{Object, ObjectRenderer, agent, disruption_budget, members, network, store as storage, workload_object};
use crate::cluster::{Cluster, Controllers, Process, Role, naming, scripts};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::rocketmq::keys::ConfigFile;
use crate::rocketmq::ports;

const COMPONENT: Component = Component::Part(Role::Controller);

pub(super) const PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 5, timeout: 5, failure_threshold: 60 },
    liveness: ProbeTiming { period: 3, timeout: 30, failure_threshold: 2 },
    readiness: ProbeTiming { period: 10, timeout: 5, failure_threshold: 3 },
};

/// Returns the name and number of a controller's port.
pub(super) fn port() -> Port {
    ("controller".to_owned(), ports::CONTROLLER.into())
}

/// Returns the probe handlers for a container that runs a controller.
pub(super) fn probe_handlers(port: u32) -> ProbeHandlers {
    ProbeHandlers { liveness: ProbeHandler::script(scripts::CONTROLLER_LIVENESS), ..ProbeHandlers::tcp(port) }
}

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(controllers) = &cluster.controllers else { return Ok(()) };
    // Controllers without their own process are embedded in the name servers, and are rendered with them.
    let Some(process) = &controllers.process else { return Ok(()) };
    let name = &controllers.stateful_set;
    let mut files = config_files(cluster, controllers, &[]);
    files.push(logback::render_config_file(cluster, Role::Controller, renderer)?);
    let checksum = network::checksum_annotation(&files);
    renderer.emit(network::config_map(Metadata::new(cluster, COMPONENT, naming::config(name, "")), files)?)?;
    renderer.emit(network::headless_service(cluster, COMPONENT, naming::headless(name), vec![port()]))?;
    for volume in local_volumes(cluster, COMPONENT, controllers) {
        renderer.emit(volume)?;
    }
    renderer.emit(stateful_set(cluster, controllers, process, checksum))?;
    renderer.emit(disruption_budget::build(cluster, COMPONENT, name.clone()))
}

/// Returns the config file of each controller, starting with `extra_settings`.
///
/// Controllers scan broker heartbeats every second instead of every five, to detect a failed node sooner.
///
/// A new leader has no heartbeats yet, so it waits 30 s for brokers to reconnect before it looks for inactive masters.
/// Otherwise it would replace a healthy master, and messages that the old master still accepts would be lost (observed
/// on 5.5.0).
///
/// Controllers never close a connection to a peer whose node has lost power, so they would not reach its new address
/// for 15 minutes. Small socket buffers make writes to such a connection block, and it is then closed as idle.
pub(super) fn config_files(
    cluster: &Cluster,
    controllers: &Controllers,
    extra_settings: &[(&str, &str)],
) -> Vec<ConfigMapFile> {
    let metrics: Vec<_> = BuiltinMetrics::for_controllers(cluster).settings().collect();
    let mut overrides = cluster.config_entries(ConfigFile::Controller);
    if cluster.has_embedded_controllers() {
        overrides.extend(cluster.config_entries(ConfigFile::NameServer));
    }
    let file = |ordinal| {
        let id = format!("n{ordinal}");
        let settings = [
            ("controllerDLegerGroup", controllers.stateful_set.as_str()),
            ("controllerDLegerPeers", &controllers.peers),
            ("controllerDLegerSelfId", &id),
            ("controllerStorePath", &format!("{}/controller", naming::STORE_DIR)),
            ("clientChannelMaxIdleTimeSeconds", "10"),
            ("clientSocketSndBufSize", "4096"),
            ("scanInactiveMasterInterval", "30000"),
            ("scanNotActiveBrokerInterval", "1000"),
        ];
        let metrics = metrics.iter().map(|(key, value)| (*key, value.as_str()));
        let text = java::config_text(extra_settings.iter().copied().chain(settings).chain(metrics), &overrides);
        ConfigMapFile { name: format!("{}.conf", naming::pod(&controllers.stateful_set, ordinal)), text }
    };
    (0..*controllers.replicas).map(file).collect()
}

/// Returns the template context for a controller's store.
pub(super) fn store_context(cluster: &Cluster, controllers: &Controllers) -> Value {
    storage::Store::beside_brokers(cluster, &controllers.size, &cluster.values.controller.storage_class).context()
}

/// Returns the controllers' local PVs, if the persistence type is `local`. Controller i is on node i.
pub(super) fn local_volumes(cluster: &Cluster, component: Component, controllers: &Controllers) -> Vec<Object> {
    let volume = |ordinal: u32| {
        let pod = naming::pod(&controllers.stateful_set, ordinal);
        storage::local_volume(cluster, component, (&pod, usize::try_from(ordinal).ok()), &controllers.size)
    };
    (0..*controllers.replicas).filter_map(volume).collect()
}

/// Returns the controllers' StatefulSet. `checksum` is the Pod annotation that restarts them on a config change.
fn stateful_set(cluster: &Cluster, controllers: &Controllers, process: &Process, checksum: StringMap) -> Object {
    let name = &controllers.stateful_set;
    let settings = PodSettings {
        anti_affinity: *cluster.brokers.anti_affinity,
        annotations: checksum,
        ..PodSettings::new(process)
    };
    let extra_context = context! {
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
        extra_context,
    )
}

fn container(cluster: &Cluster, process: &Process) -> ContainerSettings {
    let mut args = java::arguments(
        cluster,
        process,
        members::controller_option(cluster),
        "org.apache.rocketmq.controller.ControllerStartup",
    );
    if cluster.closes_internal_ports() {
        java::start_through_agent(&mut args);
    }
    let metrics = BuiltinMetrics::for_controllers(cluster).port();
    let config = format!("{CONFIG_DIR}/{POD_CONFIG_FILE}");

    ContainerSettings {
        ports: [port()].into_iter().chain(metrics).collect(),
        probes: Some((probe_handlers(ports::CONTROLLER.into()), &PROBE_TIMINGS)),
        ..java::server_container(cluster, args, config, agent::with_log_format(cluster, Env::pod_identity()))
    }
}
