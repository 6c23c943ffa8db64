//! The Service that Prometheus scrapes, and the exporter for versions without built-in metrics.

use minijinja::context;

use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::pod::{self, ContainerSettings, Env, HelperContainer, PodSettings};
use super::probe::{ProbeHandlers, SPRING_BOOT_PROBE_TIMINGS};
use super::spring_boot::{self, ConfigFiles, field_values};
use super::{Object, ObjectRenderer, java, network, workload_object};
use crate::cluster::agent::unique_name;
use crate::cluster::{Cluster, Exporter, Metrics, Process, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{sequence, subtree};
use crate::values::ServiceType;
use crate::yaml;

/// The component of the exporter and of the metrics Service. The Service has it even if it selects brokers.
const COMPONENT: Component = Component::Part(Role::Exporter);

const WAIT_SCRIPT: &str = include_str!("../../../templates/wait-for-broker.sh");

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    match &cluster.metrics {
        Metrics::None => Ok(()),
        // The brokers serve their built-in metrics, so the Service selects them.
        Metrics::Brokers(port) => {
            renderer.emit(service(cluster, *port, &selector(cluster, Component::Part(Role::Broker))))
        }
        Metrics::Exporter(exporter) => {
            renderer.emit(service(cluster, exporter.port, &selector(cluster, COMPONENT)))?;
            let files =
                ConfigFiles::new(cluster, &exporter.process, &naming::exporter(&cluster.release.name), renderer)?;
            let deployment = deployment(cluster, exporter, &files);
            renderer.emit(files.into_config_map(cluster)?)?;
            renderer.emit(deployment)
        }
    }
}

fn service(cluster: &Cluster, port: u16, selector: &StringMap) -> Object {
    let meta = Metadata::new(cluster, COMPONENT, naming::metrics(&cluster.release.name));
    let extra_context = context! { selector => string_map_subtree(selector), port };
    network::service(cluster, "metrics-service.yaml.j2", meta, ServiceType::ClusterIp, extra_context)
}

fn deployment(cluster: &Cluster, exporter: &Exporter, files: &ConfigFiles<'_>) -> Object {
    let settings = PodSettings { annotations: files.checksum_annotation(), ..PodSettings::new(&exporter.process) };
    let extra_context = context! {
        config_mounts => subtree(sequence([files.mount()])),
        config_volume => subtree(sequence([files.volume()])),
    };
    let container = container(cluster, exporter, files);
    let name = naming::exporter(&cluster.release.name);
    workload_object("exporter-deployment.yaml.j2", cluster, name, settings, container, extra_context)
}

/// Returns the init container that delays the exporter until a broker has registered.
pub(super) fn init_container(cluster: &Cluster, process: &Process) -> Option<yaml::Value> {
    let is_stock_proxy = process.role == Role::Proxy && !cluster.has_agent();
    if process.role != Role::Exporter && !is_stock_proxy {
        return None;
    }
    let mut user_containers = field_values(&process.workload.init_containers, "name");
    user_containers.extend(field_values(&process.workload.sidecars, "name"));
    let env = Env::default()
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("CLASS_PATH", &java::class_path(cluster))
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    let mut container = HelperContainer {
        name: &unique_name("wait-for-broker", &user_containers),
        command: vec!["bash".to_owned(), "-c".to_owned()],
        args: vec![WAIT_SCRIPT.to_owned()],
        env,
        resources: super::resources::init_resources(cluster, [128, 256]),
        mounts: vec![pod::writable_mount("tmp", "/tmp")],
    };
    if is_stock_proxy {
        container.env = java::with_tool_options(cluster, container.env);
        container.mounts.extend(super::tls::ca_mount(cluster));
    }
    Some(pod::helper_container(cluster, container))
}

/// Returns the exporter's container. Spring Boot reads its settings from environment variables, which work with any
/// image entrypoint.
fn container(cluster: &Cluster, exporter: &Exporter, files: &ConfigFiles<'_>) -> ContainerSettings {
    let port = u32::from(exporter.port);
    let env = Env::default()
        .set("JAVA_TOOL_OPTIONS", &spring_boot::jvm_options(cluster, files))
        .set("SERVER_PORT", &exporter.port.to_string())
        .set("ROCKETMQ_CONFIG_NAMESRVADDR", &cluster.name_servers.address_list);
    let env = spring_boot::with_logging_env(cluster, files, env);
    let ports = vec![("metrics".to_owned(), port)];
    ContainerSettings {
        env,
        ports,
        probes: Some((ProbeHandlers::tcp(port), &SPRING_BOOT_PROBE_TIMINGS)),
        ..ContainerSettings::default()
    }
}
