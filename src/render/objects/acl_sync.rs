//! The Deployment that keeps the brokers' ACL users equal to the values, and the ConfigMap with those users.

use minijinja::context;

use super::credentials::optional_projection;
use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::network::{self, ConfigMapFile};
use super::pod::{self, ContainerSettings, Env, PodSettings};
use super::probe::exec_action;
use super::{ObjectRenderer, agent, object, topics};
use crate::cluster::acl_users::{ADMIN_DIR, DeclaredUsers, METRICS_PORT_VARIABLE, SYNC_COMPONENT, SYNC_FILE};
use crate::cluster::{Cluster, Process, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::yaml;

pub(in crate::render) const TEMPLATE: &str = "acl-sync-deployment.yaml.j2";

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let (Some(acl), Some(process)) = (&cluster.acl, &cluster.acl_process) else { return Ok(()) };
    let Some(declared) = cluster.acl_sync().and_then(|_| cluster.declared_users()) else { return Ok(()) };
    let files = vec![ConfigMapFile { name: SYNC_FILE.to_owned(), text: declared.to_sync_file() }];
    let labels = labels(cluster, SYNC_COMPONENT);
    let settings = PodSettings {
        grace_period: 1,
        annotations: network::checksum_annotation(&files),
        selector: Some(labels.clone()),
        ..PodSettings::new(process)
    };
    let context = context! {
        selector => string_map_subtree(&labels),
        container => pod::container_context(cluster, process, container(cluster, process)),
        pod => pod::pod_context(cluster, settings),
        readiness => subtree(exec_action(&agent::probe_command(cluster, process.role, SYNC_COMPONENT))),
        passwords => subtree(sequence([passwords_volume(&declared, &acl.admin_secret)])),
    };
    // The running Pod rereads the ConfigMap, so a revocation need not wait for the brokers' sync wave. The Pod is ready
    // only when the brokers run.
    let name = naming::acl_sync(&cluster.release.name);
    let first_wave = Metadata::new(cluster, Component::Shared, name.clone());
    let last_wave = Metadata::in_last_sync_wave(cluster, Component::Shared, name);
    renderer.emit(network::config_map(metadata(first_wave, process, &labels), files)?)?;
    renderer.emit(object(TEMPLATE, metadata(last_wave, process, &labels), context))
}

pub(super) fn labels(cluster: &Cluster, component: &str) -> StringMap {
    let mut labels = selector(cluster, Component::Shared);
    labels.insert("app.kubernetes.io/component".to_owned(), component.to_owned());
    labels
}

pub(super) fn metadata(mut meta: Metadata, process: &Process, selector: &StringMap) -> Metadata {
    meta.annotations.extend(process.workload.annotations.clone());
    let mut labels = process.workload.labels.clone();
    labels.extend(std::mem::take(&mut meta.labels));
    Metadata { labels, ..meta }.with_labels(selector)
}

fn container(cluster: &Cluster, process: &Process) -> ContainerSettings {
    let mut brokers = Vec::new();
    for group in &cluster.groups {
        let name = group.broker_name.as_str();
        brokers.extend(group.members.iter().map(|member| format!("{}:{}={name}", member.fqdn, member.port)));
    }
    let mut env = agent::with_env(cluster, Env::default().set("BROKERS", &brokers.join(" ")));

    let metrics = BuiltinMetrics::new(cluster).port().filter(|_| cluster.monitoring.pod_monitor.enabled);
    if let Some((_, port)) = &metrics {
        env = env.set(METRICS_PORT_VARIABLE, &port.to_string());
    }
    ContainerSettings {
        command: agent::command(cluster, process.role),
        args: vec![SYNC_COMPONENT.to_owned()],
        env: topics::with_agent_heap(process, env),
        ports: metrics.into_iter().collect(),
        ..ContainerSettings::default()
    }
}

/// The sync also watches the administrator's Secret.
fn passwords_volume(declared: &DeclaredUsers, admin_secret: &str) -> yaml::Value {
    let users = declared.secrets().into_iter().map(|name| optional_projection(name, name, &["password"]));
    let sources = users.chain([optional_projection(admin_secret, ADMIN_DIR, &["username", "password"])]);
    mapping([("name", "passwords".into()), ("projected", mapping([("sources", sequence(sources))]))])
}
