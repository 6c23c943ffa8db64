//! The objects of a cluster, their order, and the context of each template.

mod acl_provider;
mod acl_sync;
mod agent;
mod agent_image;
mod brokers;
#[cfg(feature = "cli")]
mod build_context;
mod console;
mod controllers;
mod coordinator;
mod credentials;
mod disruption_budget;
mod java;
mod joined;
mod logback;
mod members;
mod metadata;
mod metrics;
mod monitoring;
mod namespace_check;
mod namesrv;
mod network;
mod placement;
mod pod;
mod policies;
mod probe;
mod proxies;
mod rebuild;
mod resources;
mod routes;
mod secrets_job;
mod smoke_test;
mod spring_boot;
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
use crate::k8s::size;
use crate::yaml;
pub(in crate::render) use acl_provider::TEMPLATE as ACL_PROVIDER_TEMPLATE;
pub(in crate::render) use agent::TEMPLATE as AGENT_TEMPLATE;
pub(crate) use agent_image::agent_version;
#[cfg(feature = "cli")]
pub(crate) use build_context::BuildContext;
use metadata::{Metadata, pod_labels, string_map_subtree};
pub(crate) use pod::UID;
use pod::{ContainerSettings, PodSettings};
pub(crate) use smoke_test::deadline;
pub(in crate::render) use smoke_test::smoke_test;
pub(crate) use spring_boot::generated_heap_mib;
pub(in crate::render) use store::CLAIM_TEMPLATE_NAME;

/// The workloads that the `aclSync` section configures.
pub(in crate::render) const ACL_POD_TEMPLATES: [&str; 2] = [acl_sync::TEMPLATE, secrets_job::TEMPLATE];

/// An object that is about to be rendered.
pub(in crate::render) struct Object {
    /// The object's kind, name and other identifying fields. Its `text` is empty until it is rendered.
    pub(super) header: Rendered,
    /// The variables that the object's template receives.
    pub(super) context: Value,
}

/// Renders every object of the cluster except the smoke test.
pub(super) fn render_all(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let account = Metadata::new(cluster, Component::Shared, cluster.release.name.clone());
    renderer.emit(object("service-account.yaml.j2", account, context! {}))?;
    tls::render(cluster, renderer)?;
    members::render(cluster, renderer)?;
    namesrv::render(cluster, renderer)?;
    controllers::render(cluster, renderer)?;
    // `kubectl apply` keeps this order, so the agent exists before any Pod that mounts it.
    agent::render(cluster, renderer)?;
    acl_provider::render(cluster, renderer)?;
    secrets_job::render(cluster, renderer)?;
    brokers::render(cluster, renderer)?;
    proxies::render(cluster, renderer)?;
    console::render(cluster, renderer)?;
    metrics::render(cluster, renderer)?;
    monitoring::render(cluster, renderer)?;
    toolbox::render(cluster, renderer)?;
    topics::render(cluster, renderer)?;
    acl_sync::render(cluster, renderer)?;
    policies::render(cluster, renderer)
}

/// Returns a workload. Its template receives the Pod and the main container in addition to `extra_context`.
fn workload_object(
    template: &'static str,
    cluster: &Cluster,
    name: String,
    pod: PodSettings,
    main_container: ContainerSettings,
    extra_context: Value,
) -> Object {
    let meta = Metadata::for_workload(cluster, pod.component, name);
    let context = context! {
        selector => string_map_subtree(pod_labels(cluster, pod.component)),
        container => pod::container_context(cluster, pod.process, main_container),
        pod => pod::pod_context(cluster, pod),
        logs_limit => size::format_exact(*cluster.log_size_limit),
        ..extra_context
    };
    object(template, meta, context)
}

/// Returns an object. Its template receives the metadata in addition to `extra_context`.
fn object(template: &'static str, meta: Metadata, extra_context: Value) -> Object {
    let Metadata { component, name, namespace, labels, annotations } = meta;
    let meta = context! {
        name => &name,
        namespace => subtree(namespace.as_deref().map_or(yaml::Value::Null, Into::into)),
        labels => string_map_subtree(labels),
        annotations => string_map_subtree(annotations),
    };
    let [api_version, kind] = api_version_and_kind(template);
    let header = Rendered { template, component, api_version, kind, name, namespace, text: String::new() };
    Object { header, context: context! { meta, ..extra_context } }
}
