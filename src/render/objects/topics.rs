//! A Job that makes the topics and groups of consumers which brokers lack.

use minijinja::context;

use super::pod::{ContainerFacts, Env, PodFacts};
use super::{Sink, tls, workload};
use crate::cluster::{Cluster, Topics, naming};
use crate::diagnostic::Diagnostics;

use crate::values::{ConsumerGroup, Topic, TopicAccess};

pub(crate) const SCRIPT: &str = concat!(
    include_str!("../../../templates/remoting.sh"),
    include_str!("../../../templates/request.sh"),
    include_str!("../../../templates/topics.sh")
);

pub(super) fn each(cluster: &Cluster, sink: &mut Sink) -> Result<(), Diagnostics> {
    let Some(topics) = &cluster.topics else { return Ok(()) };
    sink.put_job(|content_hash| {
        let facts = PodFacts { grace_period: 1, ..PodFacts::of(&topics.process) };
        let name = naming::topics(&cluster.release.name, content_hash);
        workload("topics-job.yaml.j2", cluster, name, facts, container(cluster, topics), context! {})
    })
}

/// Returns the number by which RocketMQ says it.
fn permission(access: TopicAccess) -> &'static str {
    match access {
        TopicAccess::Unchanged => "",
        TopicAccess::Publish => "2",
        TopicAccess::Subscribe => "4",
        TopicAccess::Both => "6",
    }
}

fn container(cluster: &Cluster, topics: &Topics) -> ContainerFacts {
    let members = cluster.groups.iter().flat_map(|group| &group.members);
    let brokers: Vec<String> = members.map(|member| format!("{}:{}", member.fqdn, member.port)).collect();
    let has_types = cluster.version.is_v5();
    let topic = |topic: &Topic| {
        let kind = if has_types { topic.r#type.word().to_ascii_uppercase() } else { "-".to_owned() };
        let line = format!("topic {} {} {kind} {}", topic.name, topic.queues, permission(topic.allow));
        line.trim_end_matches([' ', '-']).to_owned()
    };
    let group = |group: &ConsumerGroup| {
        let order = if has_types && group.ordered { " ordered" } else { "" };
        format!("group {}{order}", group.name)
    };
    let lines = topics.topics.iter().map(topic).chain(topics.groups.iter().map(group));
    let env = Env::of_pod().set("BROKERS", &brokers.join(" ")).set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    ContainerFacts {
        command: ["bash", "-c"].map(str::to_owned).to_vec(),
        args: [SCRIPT, "topics"].map(str::to_owned).into_iter().chain(lines).collect(),
        env: tls::for_scripts(cluster, env),
        ..ContainerFacts::default()
    }
}
