//! The Job that creates missing topics and consumer groups.

use minijinja::context;

use super::pod::{ContainerSettings, Env, PodSettings};
use super::{ObjectRenderer, agent, java, workload_object};
use crate::cluster::agent::{JVM_OVERHEAD_MIB, MIN_HEAP_MIB};
use crate::cluster::{Cluster, Process, Role, Topics, naming, scripts};
use crate::diagnostic::Diagnostics;
use crate::values::{ConsumerGroup, Topic, TopicAccess};

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(topics) = &cluster.topics else { return Ok(()) };
    renderer.emit_job(|content_hash| {
        let settings = PodSettings { grace_period: 1, is_job: true, ..PodSettings::new(&topics.process) };
        let name = naming::topics(&cluster.release.name, content_hash);
        workload_object("topics-job.yaml.j2", cluster, name, settings, container(cluster, topics), context! {})
    })
}

/// Returns RocketMQ's numeric `perm` value, or an empty string if the topic keeps its permission.
fn permission(access: TopicAccess) -> &'static str {
    match access {
        TopicAccess::Unchanged => "",
        TopicAccess::Publish => "2",
        TopicAccess::Subscribe => "4",
        TopicAccess::Both => "6",
    }
}

/// Sizes the Java agent's heap to fit the container's memory limit, unless the user sets `RMQ_AGENT_HEAP`.
pub(super) fn with_agent_heap(process: &Process, env: Env) -> Env {
    let limit_mib = process.memory.resources.limits.get("memory").map_or(u64::MAX, |limit| limit.units() >> 20);
    let heap = limit_mib.saturating_sub(JVM_OVERHEAD_MIB).clamp(MIN_HEAP_MIB, agent::LARGE_HEAP_MIB);
    env.set_default("RMQ_AGENT_HEAP", &format!("{heap}m"), &process.workload.extra_env)
}

/// Returns the Job's container. It gets one argument per topic or consumer group:
/// `topic NAME QUEUES [TYPE [PERM]]` or `group NAME [ordered]`. RocketMQ 4 has no message types, so `TYPE` is `-`.
fn container(cluster: &Cluster, topics: &Topics) -> ContainerSettings {
    let members = cluster.groups.iter().flat_map(|group| &group.members);
    let brokers: Vec<String> = members.map(|member| format!("{}:{}", member.fqdn, member.port)).collect();
    let has_types = cluster.version.is_v5();
    let topic_argument = |topic: &Topic| {
        let kind = if has_types { topic.type_name().to_ascii_uppercase() } else { "-".to_owned() };
        let line = format!("topic {} {} {kind} {}", topic.name, topic.queues, permission(topic.allow));
        // Omit the trailing fields that are empty or `-`.
        line.trim_end_matches([' ', '-']).to_owned()
    };
    let group_argument = |group: &ConsumerGroup| {
        let order = if has_types && group.ordered { " ordered" } else { "" };
        format!("group {}{order}", group.name)
    };
    let lines = topics.topics.iter().map(topic_argument).chain(topics.groups.iter().map(group_argument));
    let env =
        Env::pod_identity().set("BROKERS", &brokers.join(" ")).set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    if !cluster.has_agent() {
        let env = env.set("ROCKETMQ_HOME", &cluster.image.home).set("CLASS_PATH", &java::class_path(cluster));
        return ContainerSettings {
            command: ["bash", "-c"].map(str::to_owned).to_vec(),
            args: [scripts::TOPICS, "topics"].map(str::to_owned).into_iter().chain(lines).collect(),
            env: java::with_tool_options(cluster, env),
            ..ContainerSettings::default()
        };
    }
    ContainerSettings {
        command: agent::command(cluster, Role::Topics),
        args: ["topics".to_owned()].into_iter().chain(lines).collect(),
        env: with_agent_heap(&topics.process, agent::with_env(cluster, env)),
        ..ContainerSettings::default()
    }
}
