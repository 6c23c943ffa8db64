//! The Service that Prometheus scrapes, and the exporter for versions without built-in metrics.

use minijinja::context;

use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandlers, SPRING_BOOT_PROBE_TIMINGS};
use super::{Object, ObjectRenderer, object, workload_object};
use crate::cluster::{Cluster, Exporter, Metrics, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;

/// The component of the exporter and of the metrics Service. The Service has it even if it selects brokers.
const COMPONENT: Component = Component::Part(Role::Exporter);

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    match &cluster.metrics {
        Metrics::None => Ok(()),
        // The brokers serve their built-in metrics, so the Service selects them.
        Metrics::Brokers(port) => {
            renderer.emit(service(cluster, *port, &selector(cluster, Component::Part(Role::Broker))))
        }
        Metrics::Exporter(exporter) => {
            renderer.emit(service(cluster, exporter.port, &selector(cluster, COMPONENT)))?;
            renderer.emit(deployment(cluster, exporter))
        }
    }
}

fn service(cluster: &Cluster, port: u16, selector: &StringMap) -> Object {
    let meta = Metadata::new(cluster, COMPONENT, naming::metrics(&cluster.release.name));
    object("metrics-service.yaml.j2", meta, context! { selector => string_map_subtree(selector), port })
}

fn deployment(cluster: &Cluster, exporter: &Exporter) -> Object {
    let settings = PodSettings::new(&exporter.process);
    let name = naming::exporter(&cluster.release.name);
    workload_object("exporter-deployment.yaml.j2", cluster, name, settings, container(cluster, exporter), context! {})
}

/// Returns the exporter's container. Spring Boot reads its settings from environment variables, which work with any
/// image entrypoint.
fn container(cluster: &Cluster, exporter: &Exporter) -> ContainerSettings {
    let port = u32::from(exporter.port);
    let env = Env::default()
        .set("JAVA_TOOL_OPTIONS", &format!("-Duser.home=/tmp -Duser.timezone={}", cluster.timezone))
        .set("SERVER_PORT", &exporter.port.to_string())
        .set("ROCKETMQ_CONFIG_NAMESRVADDR", &cluster.name_servers.address_list)
        .set("ROCKETMQ_CONFIG_ROCKETMQVERSION", &cluster.version.to_string().replace('.', "_"));
    let ports = vec![("metrics".to_owned(), port)];
    ContainerSettings {
        env,
        ports,
        probes: Some((ProbeHandlers::tcp(port), &SPRING_BOOT_PROBE_TIMINGS)),
        ..ContainerSettings::default()
    }
}
