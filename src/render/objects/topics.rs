//! The Job and the Deployment that apply the topics and consumer groups.
//!
//! The Job's name is a hash of its content, and kubectl keeps finished Jobs, so a revert runs no Job. The Deployment,
//! called the topic sync, has a fixed name: each change of its arguments, a revert too, replaces its only Pod.

use minijinja::context;

use super::acl_sync::labels;
use super::metadata::{Metadata, pod_labels, string_map_subtree};
use super::pod::{self, ContainerSettings, Env, PodSettings};
use super::{ObjectRenderer, agent, java, object, workload_object};
use crate::cluster::agent::{JVM_OVERHEAD_MIB, MIN_HEAP_MIB};
use crate::cluster::{Cluster, Process, Role, Topics, naming, samples, scripts};
use crate::diagnostic::Diagnostics;
use crate::values::{ConsumerGroup, Topic, TopicAccess};

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(topics) = &cluster.topics else { return Ok(()) };
    renderer.emit_job(|content_hash| {
        let name = naming::topics(&cluster.release.name, content_hash);
        let settings = PodSettings { grace_period: 1, is_job: true, ..PodSettings::new(&topics.process) };
        let (labels, job_selector) = pod::job_labels(pod_labels(cluster, settings.component), &name);
        let settings = PodSettings { selector: Some(labels), ..settings };
        workload_object(
            "topics-job.yaml.j2",
            cluster,
            name,
            settings,
            container(cluster, topics, "topics"),
            context! { job_selector },
        )
    })?;
    if !cluster.has_agent() {
        return Ok(());
    }

    let selector = labels(cluster, naming::TOPIC_SYNC);
    let settings =
        PodSettings { grace_period: 1, selector: Some(selector.clone()), ..PodSettings::new(&topics.process) };
    let meta = Metadata::new(cluster, settings.component, naming::topic_sync(&cluster.release.name));
    let context = context! {
        selector => string_map_subtree(&selector),
        container => pod::container_context(cluster, &topics.process, container(cluster, topics, naming::TOPIC_SYNC)),
        pod => pod::pod_context(cluster, settings),
    };
    renderer.emit(object("topic-sync-deployment.yaml.j2", meta.with_labels(&selector), context))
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

/// Returns one argument per topic or consumer group: `topic NAME QUEUES [TYPE [PERM]] [pinned]`,
/// `group NAME [ordered] [retries=N]` or `absent topic|group NAME`. RocketMQ 4 has no message types, so `TYPE` is `-`.
fn declarations(cluster: &Cluster, topics: &Topics) -> Vec<String> {
    let is_v5 = cluster.version.is_v5();
    let topic_argument = |topic: &Topic| {
        let kind = if is_v5 { topic.type_name().to_ascii_uppercase() } else { "-".to_owned() };
        let line = format!("topic {} {} {kind} {}", topic.name, topic.queues, permission(topic.allow));
        // Omit the trailing fields that are empty or `-`.
        line.trim_end_matches([' ', '-']).to_owned() + if cluster.pins(topic) { " pinned" } else { "" }
    };
    let group_argument = |group: &ConsumerGroup| {
        let order = if is_v5 && group.ordered { " ordered" } else { "" };
        let retries = group.retry_max_times.filter(|_| is_v5).map_or_default(|limit| format!(" retries={limit}"));
        format!("group {}{order}{retries}", group.name)
    };
    let mut lines: Vec<String> = topics.topics.iter().map(topic_argument).collect();
    lines.extend(topics.samples.iter().map(|sample| samples::topic_argument(&sample.name)));
    lines.extend(topics.groups.iter().map(group_argument));
    // The cleaner creates these groups on first use, and removes them again.
    let test_groups = topics.samples.iter().filter(|sample| sample.receives && !cluster.keeps_unconsumed());
    lines.extend(test_groups.map(|sample| format!("group {}", sample.name)));
    lines.extend(topics.absent_topics.iter().map(|name| format!("absent topic {name}")));
    lines.extend(topics.absent_groups.iter().map(|name| format!("absent group {name}")));
    // The Job's name ignores the order, but its arguments are immutable. Without the agent, an existing Job can have
    // this name and the order of the values.
    if cluster.has_agent() {
        let is_group = |line: &str| line.trim_start_matches("absent ").starts_with("group ");
        lines.sort_by_cached_key(|line| (line.starts_with("absent "), is_group(line), line.clone()));
    }
    lines
}

/// Returns the container that runs this command of the agent, or else the script.
fn container(cluster: &Cluster, topics: &Topics, command: &str) -> ContainerSettings {
    let members = cluster.groups.iter().flat_map(|group| &group.members);
    let brokers: Vec<String> = members.map(|member| format!("{}:{}", member.fqdn, member.port)).collect();
    let lines = declarations(cluster, topics);
    let env =
        Env::pod_identity().set("BROKERS", &brokers.join(" ")).set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    if !cluster.has_agent() {
        let env = env.set("ROCKETMQ_HOME", &cluster.image.home).set("CLASS_PATH", &java::class_path(cluster));
        return ContainerSettings {
            command: ["bash", "-c"].map(str::to_owned).to_vec(),
            args: [scripts::TOPICS, command].map(str::to_owned).into_iter().chain(lines).collect(),
            env: java::with_tool_options(cluster, env),
            ..ContainerSettings::default()
        };
    }
    ContainerSettings {
        command: agent::command(cluster, Role::Topics),
        args: [command.to_owned()].into_iter().chain(lines).collect(),
        env: with_agent_heap(&topics.process, agent::with_env(cluster, env)),
        ..ContainerSettings::default()
    }
}
