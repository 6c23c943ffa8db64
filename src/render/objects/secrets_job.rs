//! The Job that creates the Secrets which the values do not name, and its access to the Kubernetes API.

use minijinja::context;

use super::acl_sync::{labels, metadata};
use super::credentials::optional_projection;
use super::metadata::Metadata;
use super::pod::{self, ContainerSettings, Env, PodSettings};
use super::{ObjectRenderer, agent, object, topics};
use crate::cluster::secrets::SECRETS_COMPONENT;
use crate::cluster::{Cluster, Process, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::yaml;

pub(in crate::render) const TEMPLATE: &str = "secrets-job.yaml.j2";

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(shared) = cluster.acl_process.as_ref().filter(|_| !cluster.generated_secrets.is_empty()) else {
        return Ok(());
    };
    let account = naming::secrets_account(&cluster.release.name);
    let labels = labels(cluster, SECRETS_COMPONENT);
    let meta = |name| metadata(Metadata::new(cluster, Component::Shared, name), shared, &labels);
    for template in ["service-account.yaml.j2", "secrets-role.yaml.j2", "secrets-role-binding.yaml.j2"] {
        renderer.emit(object(template, meta(account.clone()), context! {}))?;
    }

    let mut process = shared.clone();
    process.workload.service_account = account;
    renderer.emit_job(|content_hash| {
        let name = naming::secrets_job(&cluster.release.name, content_hash);
        let (pod_labels, job_selector) = pod::job_labels(labels.clone(), &name);
        let settings = PodSettings {
            grace_period: 1,
            selector: Some(pod_labels),
            is_job: true,
            creates_secrets: true,
            ..PodSettings::new(&process)
        };
        let context = context! {
                   container => pod::container_context(cluster, &process, container(cluster, &process)),
                   pod => pod::pod_context(cluster, settings),
        job_selector,
        existing => subtree(sequence([existing_secrets(cluster)])),
        };
        object(TEMPLATE, meta(name), context)
    })
}

/// Returns a volume with the user name of each generated Secret that exists. A full quota rejects even a dry run.
fn existing_secrets(cluster: &Cluster) -> yaml::Value {
    let sources = cluster.generated_secrets.iter().map(|it| optional_projection(&it.name, &it.name, &["username"]));
    mapping([("name", "rmq-secrets".into()), ("projected", mapping([("sources", sequence(sources))]))])
}

/// Returns the labels and annotations of the Secrets, as JSON. Argo CD could prune a Secret with the instance label.
fn secret_metadata(cluster: &Cluster) -> String {
    let mut labels = cluster.values.common_labels.clone();
    labels.insert("rmq.dev/generated-for".to_owned(), cluster.release.name.clone());
    serde_json::json!({"labels": labels, "annotations": cluster.values.common_annotations}).to_string()
}

/// The Job asks the first broker group which passwords are in use. Every other group has the same users.
fn container(cluster: &Cluster, process: &Process) -> ContainerSettings {
    let members = cluster.groups.iter().take(1).flat_map(|group| &group.members);
    let brokers: Vec<String> = members.map(|member| format!("{}:{}", member.fqdn, member.port)).collect();
    let env = Env::default()
        .set("METADATA", &secret_metadata(cluster))
        .set("CLUSTER_DOMAIN", &cluster.cluster_domain)
        .set("BROKERS", &brokers.join(" "));
    let mut args = vec![SECRETS_COMPONENT.to_owned()];
    for secret in &cluster.generated_secrets {
        let kind = if secret.is_administrators { "administrator" } else { "user" };
        args.push(format!("{kind} {} {}", secret.user, secret.name));
    }
    ContainerSettings {
        command: agent::command(cluster, process.role),
        args,
        env: topics::with_agent_heap(process, agent::with_env(cluster, env)),
        creates_secrets: true,
        ..ContainerSettings::default()
    }
}
