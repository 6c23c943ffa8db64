//! The name servers.

use minijinja::context;

use super::java::{self, CONFIG_DIR, POD_CONFIG_FILE};
use super::logback;
use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::network::{ConfigMapFile, Port, ServicePort};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandlers, ProbeTiming, ProbeTimings};
use super::{Object, ObjectRenderer, agent, controllers, disruption_budget, members, network, store, workload_object};
use crate::cluster::{Cluster, Controllers, Process, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::rocketmq::keys::ConfigFile;
use crate::values::{AntiAffinity, Exposure, Mode, PersistenceType, ServiceType};

const COMPONENT: Component = Component::Part(Role::NameServer);
const CONFIG_FILE: &str = "namesrv.conf";

const PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 5, timeout: 5, failure_threshold: 60 },
    liveness: ProbeTiming { period: 20, timeout: 5, failure_threshold: 6 },
    readiness: ProbeTiming { period: 10, timeout: 5, failure_threshold: 3 },
};

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    if cluster.shares_name_servers() {
        return Ok(());
    }
    let name = naming::name_servers(&cluster.release.name);
    let files = config_files(cluster, renderer)?;
    let checksum = network::checksum_annotation(&files);
    renderer.emit(network::config_map(
        Metadata::new(cluster, COMPONENT, naming::config(&name, config_suffix(cluster))),
        files,
    )?)?;
    renderer.emit(network::headless_service(cluster, COMPONENT, naming::headless(&name), ports(cluster)))?;
    // Each name server gets its own NodePort Service, with consecutive node ports.
    if let Some(first_node_port) = &cluster.name_servers.first_node_port {
        for ordinal in 0..*cluster.name_servers.replicas {
            let node_port = Some(u32::from(**first_node_port) + ordinal);
            let ports = vec![ServicePort { name: "namesrv", port: u32::from(*cluster.name_servers.port), node_port }];
            renderer.emit(network::pod_service(
                cluster,
                COMPONENT,
                &naming::pod(&name, ordinal),
                ServiceType::NodePort,
                ports,
            ))?;
        }
    }
    if *cluster.external.exposure == Exposure::LoadBalancer {
        let extra_context = context! { selector => string_map_subtree(selector(cluster, COMPONENT)), port => *cluster.name_servers.port };
        let meta = Metadata::in_last_sync_wave(cluster, COMPONENT, name.clone());
        renderer.emit(network::service(
            cluster,
            "namesrv-service.yaml.j2",
            meta,
            ServiceType::LoadBalancer,
            extra_context,
        ))?;
    }
    if let Some(controllers) = embedded_controllers(cluster) {
        for volume in controllers::local_volumes(cluster, COMPONENT, controllers) {
            renderer.emit(volume)?;
        }
    }
    renderer.emit(stateful_set(cluster, name.clone(), checksum))?;
    renderer.emit(disruption_budget::build(cluster, COMPONENT, name))
}

fn ports(cluster: &Cluster) -> Vec<Port> {
    let main = ("namesrv".to_owned(), u32::from(*cluster.name_servers.port));
    [main].into_iter().chain(embedded_controllers(cluster).map(|_| controllers::port())).collect()
}

/// Returns the controllers if they are embedded in the name servers.
fn embedded_controllers(cluster: &Cluster) -> Option<&Controllers> {
    cluster.controllers.as_ref().filter(|controllers| controllers.process.is_none())
}

/// Returns the ConfigMap's name suffix. Name servers with embedded controllers use a different ConfigMap.
///
/// Embedding controllers in a running cluster fails, because the StatefulSet has no PVC. The failed attempt must not
/// overwrite the config of the running name servers.
fn config_suffix(cluster: &Cluster) -> &'static str {
    if cluster.has_embedded_controllers() { Role::Controller.label() } else { "" }
}

/// The settings that make a new name server reject route queries until all brokers have registered. Brokers register
/// every ten seconds. An earlier route could lack its master, which makes sends fail. During the delay, clients keep
/// their cached routes.
const STARTUP_DELAY_SETTINGS: [(&str, &str); 2] = [("needWaitForService", "true"), ("waitSecondsForService", "12")];

/// Returns the config files. Name servers share one file, unless they embed controllers.
fn config_files(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<Vec<ConfigMapFile>, Diagnostics> {
    let listen_port = cluster.name_servers.port.to_string();
    let kv_path = format!("{}/namesrv/kvConfig.json", naming::STORE_DIR);
    let overrides = cluster.config_entries(ConfigFile::NameServer);
    let mut settings = vec![("listenPort", listen_port.as_str())];
    if *cluster.mode == Mode::Controller && cluster.version.supports_wait_for_service() {
        settings.extend(STARTUP_DELAY_SETTINGS);
    }
    if cluster.values.namesrv.persistence.enabled {
        settings.push(("kvConfigPath", &kv_path));
    }
    let mut files = match embedded_controllers(cluster) {
        None => vec![ConfigMapFile { name: CONFIG_FILE.to_owned(), text: java::config_text(settings, &overrides) }],
        Some(controllers) => {
            settings.push(("enableControllerInNamesrv", "true"));
            controllers::config_files(cluster, controllers, &settings)
        }
    };
    files.push(logback::render_config_file(cluster, Role::NameServer, renderer)?);
    Ok(files)
}

/// Returns the name servers' StatefulSet. `checksum` is the Pod annotation that restarts them on a config change.
fn stateful_set(cluster: &Cluster, name: String, checksum: StringMap) -> Object {
    let process = &cluster.name_servers.process;
    let settings = PodSettings {
        anti_affinity: match embedded_controllers(cluster) {
            None => AntiAffinity::Preferred,
            Some(_) => *cluster.brokers.anti_affinity,
        },
        annotations: checksum,
        ..PodSettings::new(process)
    };
    let extra_context = context! {
        headless => naming::headless(&name),
        config => naming::config(&name, config_suffix(cluster)),
        replicas => *cluster.name_servers.replicas,
        logback_mount => logback::mount(cluster, Role::NameServer),
        has_controllers => cluster.has_embedded_controllers(),
        store => store_context(cluster),
    };
    workload_object("namesrv-statefulset.yaml.j2", cluster, name, settings, container(cluster, process), extra_context)
}

fn store_context(cluster: &Cluster) -> minijinja::Value {
    if let Some(controllers) = embedded_controllers(cluster) {
        return controllers::store_context(cluster, controllers);
    }
    let persistence = &cluster.values.namesrv.persistence;
    if !persistence.enabled {
        return store::no_store_context();
    }
    let mut store = store::Store::beside_brokers(cluster, &persistence.size, &persistence.storage_class);
    store.settings.r#type = PersistenceType::Claim;
    store.context()
}

fn container(cluster: &Cluster, process: &Process) -> ContainerSettings {
    let mut args = java::arguments(
        cluster,
        process,
        members::name_server_options(cluster),
        "org.apache.rocketmq.namesrv.NamesrvStartup",
    );
    if cluster.has_agent() {
        java::start_through_agent(&mut args);
    }
    let has_controller = embedded_controllers(cluster).is_some();
    let (file, env) =
        if has_controller { (POD_CONFIG_FILE, Env::pod_identity()) } else { (CONFIG_FILE, Env::default()) };
    let env = agent::with_log_format(cluster, env);
    let config = format!("{CONFIG_DIR}/{file}");
    let port = u32::from(*cluster.name_servers.port);
    let metrics_port = if has_controller { BuiltinMetrics::for_controllers(cluster).port() } else { None };
    let probes = if has_controller {
        (controllers::probe_handlers(port), &controllers::PROBE_TIMINGS)
    } else {
        (ProbeHandlers::tcp(port), &PROBE_TIMINGS)
    };
    ContainerSettings {
        ports: ports(cluster).into_iter().chain(metrics_port).collect(),
        probes: Some(probes),
        ..java::server_container(cluster, args, config, env)
    }
}
