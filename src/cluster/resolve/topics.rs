//! Resolves topics and consumer groups, and reports those that brokers would reject.

use std::collections::BTreeSet;

use super::{ResolveInput, resolve_process};
use crate::cluster::{Cluster, Image, Role, Topics};
use crate::diagnostic::{Diagnostics, Message, code, msg, nearest};
use crate::values::Topic;
use crate::values::schema::format;

/// Resolves the Job that creates topics and consumer groups; `None` if the values declare neither.
pub(super) fn topics(input: &ResolveInput<'_>, image: &Image) -> Option<Topics> {
    let (topics, groups) = (&input.values.topics, &input.values.groups);
    let is_needed = !topics.is_empty() || !groups.is_empty();
    is_needed.then(|| Topics {
        process: resolve_process(
            input,
            Role::Topics,
            image.mirrored_and_original(),
            &input.values.topics_job.workload,
            None,
        ),
        topics: topics.clone(),
        groups: groups.clone(),
    })
}

/// Reports duplicate topics and consumer groups, reserved topic names, and ACL rules for undeclared topics.
pub(super) fn check_topics_and_groups(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(declared) = &cluster.topics else { return };
    let mut names = BTreeSet::new();
    for (index, Topic { name, .. }) in declared.topics.iter().enumerate() {
        let field = format!("topics[{index}].name");
        if !names.insert(name) {
            let error = input.invalid_value(&field, msg!("duplicate topic `{}` in `topics`", name));
            diagnostics.push(error.help("remove one of them"));
        }
        if let Some(note) = reserved_topic_note(cluster, name) {
            let error = input.invalid_value(&field, msg!("topic name `{}` is reserved by RocketMQ", name));
            diagnostics.push(error.note(note).help("use a different topic name"));
        }
    }
    check_acl_topics(input, cluster, &declared.topics, diagnostics);
    let mut group_names = BTreeSet::new();
    for (index, group) in declared.groups.iter().enumerate() {
        let is_first_use = group_names.insert(&group.name);
        if is_first_use {
            continue;
        }
        let message = msg!("duplicate consumer group `{}` in `groups`", group.name);
        diagnostics.push(input.invalid_value(&format!("groups[{index}].name"), message).help("remove one of them"));
    }
}

/// Warns about ACL rules for undeclared topics. Otherwise a typo in a rule would only show up as a client error.
///
/// If the values declare no topics, topics are managed elsewhere and nothing is reported.
fn check_acl_topics(input: &ResolveInput<'_>, cluster: &Cluster, topics: &[Topic], diagnostics: &mut Diagnostics) {
    if topics.is_empty() {
        return;
    }
    let users = cluster.acl.iter().flat_map(|acl| acl.users.iter().enumerate());
    // The topic is empty in a rule for a consumer group, and a prefix can be meant for future topics.
    let has_traces = cluster.brokers.config_switch("traceTopicEnable") == Some(true);
    let trace_topic = cluster.broker_setting("msgTraceTopicName").filter(|_| has_traces);
    let is_known = |name: &str| {
        name.is_empty()
            || name.ends_with('*')
            || name.starts_with(format::DEAD_LETTER_PREFIX)
            || trace_topic == Some(name)
            || topics.iter().any(|topic| topic.name == name)
    };
    for (user_index, user) in users {
        for (rule_index, rule) in user.rules.iter().enumerate() {
            if is_known(&rule.topic) {
                continue;
            }
            let suggestion = nearest(&rule.topic, topics.iter().map(|topic| topic.name.as_str()));
            let help = match suggestion {
                Some(suggestion) => Message::suggestion(&rule.topic, suggestion),
                None => "add the topic to `topics`, or ignore this warning if it is created elsewhere".into(),
            };
            let field = input.field_fact(&format!("acl.users[{user_index}].rules[{rule_index}].topic"), ());
            let message = msg!("an ACL rule refers to topic `{}`, which is not in `topics`", rule.topic);
            diagnostics.push(field.warning(code::CONTRADICTION, message).help(help));
        }
    }
}

/// Returns a note that explains why `topic` is reserved; `None` if it is not. RocketMQ creates topics that are named
/// after the cluster and after each broker group.
fn reserved_topic_note(cluster: &Cluster, topic: &str) -> Option<Message> {
    // RocketMQ reserves both `CLUSTER` and `CLUSTER_REPLY_TOPIC`.
    if topic.strip_suffix("_REPLY_TOPIC").unwrap_or(topic) == cluster.cluster_name {
        return Some(msg!("RocketMQ creates a system topic named after each cluster"));
    }
    let is_group_name = cluster.groups.iter().any(|group| *group.broker_name == topic);
    is_group_name.then(|| msg!("RocketMQ creates a system topic named after each broker group"))
}
