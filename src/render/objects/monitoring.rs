//! The PodMonitor, the PrometheusRule and the ConfigMap with the Grafana dashboard.

use minijinja::context;

use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::network::{ConfigMapFile, config_map};
use super::{Object, ObjectRenderer, object};
use crate::cluster::{Cluster, Release, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::{Component, monitoring};

/// The monitoring objects belong to the metrics component (`Role::Exporter`), even if no exporter Pod runs.
const COMPONENT: Component = Component::Part(Role::Exporter);

/// The default label by which Grafana's sidecar discovers dashboards.
const DASHBOARD_LABEL: (&str, &str) = ("grafana_dashboard", "1");

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let monitoring = &cluster.monitoring;
    if monitoring.pod_monitor.enabled {
        renderer.emit(pod_monitor(cluster))?;
    }
    // Older RocketMQ versions use other metric names, so they get no alerts or dashboard. A check tells the user.
    if !cluster.version.names_units_in_metrics() {
        return Ok(());
    }
    if monitoring.alerts.enabled {
        renderer.emit(prometheus_rule(cluster))?;
    }
    if monitoring.dashboard.enabled {
        renderer.emit(dashboard(cluster)?)?;
    }
    Ok(())
}

fn monitoring_metadata(cluster: &Cluster, labels: &StringMap) -> Metadata {
    Metadata::new(cluster, COMPONENT, naming::monitoring(&cluster.release.name)).with_labels(labels)
}

fn pod_monitor(cluster: &Cluster) -> Object {
    let pod_monitor = &cluster.monitoring.pod_monitor;
    let mut selector = selector(cluster, COMPONENT);
    // Without the component label, the selector matches the Pods of every component.
    selector.remove("app.kubernetes.io/component");
    let extra_context = context! { selector => string_map_subtree(selector), interval => &pod_monitor.interval };
    object("pod-monitor.yaml.j2", monitoring_metadata(cluster, &pod_monitor.labels), extra_context)
}

fn prometheus_rule(cluster: &Cluster) -> Object {
    let Release { name, namespace } = &cluster.release;
    let extra_context =
        context! { release => name, release_namespace => namespace, alerts => monitoring::alerts(cluster) };
    object("prometheus-rule.yaml.j2", monitoring_metadata(cluster, &cluster.monitoring.alerts.labels), extra_context)
}

fn dashboard(cluster: &Cluster) -> Result<Object, Diagnostics> {
    let (label_key, label_value) = DASHBOARD_LABEL;
    let mut labels = StringMap::from([(label_key.to_owned(), label_value.to_owned())]);
    labels.extend(cluster.monitoring.dashboard.labels.clone());
    let name = naming::dashboard(&cluster.release.name);
    let file = ConfigMapFile {
        name: format!("{}-{name}.json", cluster.release.namespace),
        text: monitoring::dashboard(cluster),
    };
    config_map(Metadata::new(cluster, COMPONENT, name).with_labels(&labels), vec![file])
}
