//! The ConfigMaps with the Java agent (`agent/`), and how containers mount and run it.

use std::sync::LazyLock;

use minijinja::context;

use super::metadata::Metadata;
use super::network::ConfigMapFile;
use super::pod::Env;
use super::{ObjectRenderer, object, pod, tls};
use crate::cluster::acl_users::USER_SOURCE_OPTION;
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::k8s::{digest, pruning};
use crate::render::Component;
use crate::render::subtree::{mapping, sequence};
use crate::values::Mode;
use crate::yaml;

pub(in crate::render) const TEMPLATE: &str = "agent.yaml.j2";

pub(super) static JAR: &[u8] = include_bytes!("../../../agent/rmq-agent.jar");
pub(super) const JAR_SHA256: &str = env!("AGENT_JAR_SHA256");
pub(super) static SECOND_JAR: &[u8] = include_bytes!("../../../agent/rmq-agent-2.jar");
pub(super) const SECOND_JAR_SHA256: &str = env!("AGENT_2_JAR_SHA256");
pub(super) static RUN_SCRIPT: &str = include_str!("../../../agent/scripts/run.sh");
pub(super) static PROBE_SCRIPT: &str = include_str!("../../../agent/scripts/probe.sh");

/// The maximum heap of agent commands that read the metadata of all topics. The JVM commits only the memory it uses.
pub(super) const LARGE_HEAP_MIB: u64 = 256;

/// The hash of the jars and the scripts.
pub(super) static CONTENT_HASH: LazyLock<String> =
    LazyLock::new(|| digest::hex([JAR_SHA256, SECOND_JAR_SHA256, RUN_SCRIPT, PROBE_SCRIPT].join("\0").as_bytes()));

/// Renders the ConfigMaps with the Java agent's jars and scripts, if any Pod mounts them.
///
/// A single ConfigMap would not fit into the annotation of `kubectl apply`, which holds 256 KiB.
pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    if cluster.has_jars_in_image() || !Role::ALL.iter().any(|role| cluster.mounts_agent(*role)) {
        return Ok(());
    }
    let [first, second] = config_map_names(cluster);
    let meta = jar_metadata(cluster, first, JAR_SHA256);
    let context = context! { run => RUN_SCRIPT, probe => PROBE_SCRIPT, sha256 => JAR_SHA256 };
    renderer.emit_with_jar(object(TEMPLATE, meta, context), naming::AGENT_JAR, JAR)?;

    let meta = jar_metadata(cluster, second, SECOND_JAR_SHA256);
    let context = context! { run => (), sha256 => SECOND_JAR_SHA256 };
    renderer.emit_with_jar(object(TEMPLATE, meta, context), naming::SECOND_AGENT_JAR, SECOND_JAR)
}

/// Returns the metadata of a ConfigMap with a jar from `agent/`. The annotations say how to verify the jar.
pub(super) fn jar_metadata(cluster: &Cluster, name: String, sha256: &str) -> Metadata {
    let mut meta = Metadata::new(cluster, Component::Shared, name).outlasting_rollout();
    let provenance = [("source", "agent/"), ("build", "cargo xtask agent"), ("sha256", sha256)];
    meta.annotations.extend(provenance.map(|(key, value)| (format!("rmq.dev/agent-{key}"), value.to_owned())));
    if !cluster.embeds_jars() {
        meta.annotations.remove(pruning::FLUX_KEEP.0);
        meta.annotations.insert(naming::SEPARATE_JAR_ANNOTATION.to_owned(), "true".to_owned());
    }
    meta
}

/// Returns the names of the agent's ConfigMaps, which include a hash of the jars and the scripts.
fn config_map_names(cluster: &Cluster) -> [String; 2] {
    let first = naming::agent_config_map(&cluster.release.name, &CONTENT_HASH);
    let second = naming::second_agent_config_map(&first);
    [first, second]
}

/// Returns the agent's volume, if the Pods of a role need it.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    (cluster.mounts_agent(role) && !cluster.has_jars_in_image()).then(|| {
        let sources = config_map_names(cluster).map(|name| mapping([("configMap", mapping([("name", name.into())]))]));
        mapping([("name", cluster.agent_volume(role).into()), ("projected", mapping([("sources", sequence(sources))]))])
    })
}

pub(super) fn mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    (!cluster.has_jars_in_image()).then(|| pod::read_only_mount(&cluster.agent_volume(role), &cluster.agent_dir(role)))
}

/// Returns the agent's mount if the main container runs the agent.
pub(super) fn main_container_mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    mount(cluster, role).filter(|_| cluster.mounts_agent(role))
}

/// Returns the `-javaagent` option for the server of a role, or `None` if that server does not load the agent.
pub(super) fn jvm_option(cluster: &Cluster, role: Role) -> Option<String> {
    let runs_election =
        *cluster.mode == Mode::Controller && cluster.has_coordinator() && cluster.values.broker.coordinator.election;
    let arguments = match role {
        _ if !cluster.mounts_agent(role) => return None,
        Role::Broker if runs_election => "broker,election",
        Role::Broker if cluster.has_broker_agent() => "broker",
        Role::Proxy => "proxy",
        Role::NameServer if cluster.has_embedded_controllers() => "controller",
        Role::Controller => "controller",
        Role::Broker | Role::NameServer => "classes",
        _ => return None,
    };
    let forward = if role == Role::Broker && cluster.forwards() { ",forward" } else { "" };
    Some(format!("-javaagent:{}/{}={arguments}{forward}", cluster.agent_dir(role), naming::AGENT_JAR))
}

/// Returns the JVM option that makes a broker without ACL users copy them from its own group, or else from the first.
pub(super) fn user_source_option(cluster: &Cluster) -> Option<String> {
    cluster.acl_sync()?;
    Some(format!("{USER_SOURCE_OPTION}={}", cluster.groups.first()?.broker_name.as_str()))
}

/// Adds the variables that tell the agent how to connect and how to log.
pub(super) fn with_env(cluster: &Cluster, env: Env) -> Env {
    with_log_format(cluster, tls::with_tls_env(cluster, env))
}

pub(super) fn with_log_format(cluster: &Cluster, env: Env) -> Env {
    if cluster.values.logs.is_json() && cluster.has_agent() { env.set("RMQ_LOG_FORMAT", "json") } else { env }
}

/// Returns the command that starts the agent in its own JVM.
pub(super) fn command(cluster: &Cluster, role: Role) -> Vec<String> {
    vec!["bash".to_owned(), format!("{}/run.sh", cluster.agent_dir(role))]
}

/// Returns the command of a probe or of the preStop hook.
pub(super) fn probe_command(cluster: &Cluster, role: Role, probe_name: &str) -> Vec<String> {
    vec!["bash".to_owned(), format!("{}/probe.sh", cluster.agent_dir(role)), probe_name.to_owned()]
}

/// Returns a script called `name` that forwards its arguments to `probe.sh`. User-defined probes and hooks may call it.
pub(super) fn probe_wrapper_script(cluster: &Cluster, role: Role, name: &str) -> ConfigMapFile {
    ConfigMapFile {
        name: name.to_owned(),
        text: format!("exec {}\n", probe_command(cluster, role, "\"$@\"").join(" ")),
    }
}
