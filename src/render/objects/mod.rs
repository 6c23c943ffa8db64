//! The objects of a cluster, their order, and the context of each template.

mod agent;
mod brokers;
mod console;
mod controllers;
mod coordinator;
mod credentials;
mod disruption_budget;
mod java;
mod joined;
mod logback;
mod metadata;
mod metrics;
mod monitoring;
mod namesrv;
mod network;
mod pod;
mod policies;
mod probe;
mod proxies;
mod smoke_test;
mod store;
mod tls;
mod toolbox;
mod topics;
mod wait_for_dns;

use minijinja::{Value, context};

use super::environment::api_version_and_kind;
use super::subtree::subtree;
use super::{Component, ObjectRenderer, Rendered};
use crate::cluster::Cluster;
use crate::diagnostic::Diagnostics;
use crate::yaml;
pub(in crate::render) use agent::TEMPLATE as AGENT_TEMPLATE;
use metadata::{Metadata, map_value, pod_labels};
pub use pod::UID;
use pod::{ContainerSettings, PodSettings};
pub use smoke_test::deadline;
pub(in crate::render) use smoke_test::smoke_test;
pub(in crate::render) use store::CLAIM_TEMPLATE_NAME;

/// An object that is about to be rendered.
pub(in crate::render) struct Object {
    /// The object without its text.
    pub(super) head: Rendered,
    pub(super) context: Value,
}

/// Renders every object of the cluster except the smoke test.
pub(super) fn render_all(cluster: &Cluster, sink: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let account = Metadata::new(cluster, Component::Shared, cluster.release.name.clone());
    sink.put(object("service-account.yaml.j2", account, context! {}))?;
    tls::render(cluster, sink)?;
    namesrv::render(cluster, sink)?;
    controllers::render(cluster, sink)?;
    // `kubectl apply` keeps this order, so the agent exists before any Pod that mounts it.
    agent::render(cluster, sink)?;
    brokers::render(cluster, sink)?;
    proxies::render(cluster, sink)?;
    console::render(cluster, sink)?;
    metrics::render(cluster, sink)?;
    monitoring::render(cluster, sink)?;
    toolbox::render(cluster, sink)?;
    topics::render(cluster, sink)?;
    policies::render(cluster, sink)
}

/// Returns a workload. Its template receives the Pod and the main container in addition to `extra`.
fn workload_object(
    template: &'static str,
    cluster: &Cluster,
    name: String,
    pod: PodSettings,
    main: ContainerSettings,
    extra: Value,
) -> Object {
    let meta = Metadata::for_workload(cluster, pod.component, name);
    let context = context! {
        selector => map_value(pod_labels(cluster, pod.component)),
        container => pod::container_context(cluster, pod.process, main),
        pod => pod::pod_context(cluster, pod),
        logs_limit => logback::volume_size(cluster),
        ..extra
    };
    object(template, meta, context)
}

/// Returns an object. Its template receives the metadata in addition to `extra`.
fn object(template: &'static str, meta: Metadata, extra: Value) -> Object {
    let Metadata { component, name, namespace, labels, annotations } = meta;
    let meta = context! {
        name => &name,
        namespace => subtree(namespace.as_deref().map_or(yaml::Value::Null, Into::into)),
        labels => map_value(labels),
        annotations => map_value(annotations),
    };
    let [api_version, kind] = api_version_and_kind(template);
    let head = Rendered { template, component, api_version, kind, name, namespace, text: String::new() };
    Object { head, context: context! { meta, ..extra } }
}
