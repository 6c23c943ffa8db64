//! Resolves topics and consumer groups, and reports those that brokers would reject.

use std::collections::BTreeSet;

use super::{ResolveInput, resolve_process};
use crate::cluster::consumer_groups::AUTO_CREATE_KEY;
use crate::cluster::{Cluster, Role, Topics, naming, samples};
use crate::diagnostic::{Diagnostics, Edit, Message, code, msg, nearest};
use crate::values::schema::format;
use crate::values::{AccessRule, ConsumerGroup, MessageType, Topic, Values};

/// The prefix of the consumer groups that RocketMQ and the agent use themselves.
const SYSTEM_GROUP_PREFIX: &str = "CID_RMQ_SYS_";

/// A suggestion compares a name with every topic, so only the first findings get one.
const MAX_SUGGESTIONS: usize = 50;

/// Resolves the Job that creates topics and consumer groups; `None` if there are none to create or delete.
pub(super) fn topics(input: &ResolveInput<'_>, cluster: &Cluster) -> Option<Topics> {
    let (image, samples) = (&cluster.image, cluster.samples());
    let (topics, groups) = (&input.values.topics, &input.values.groups);
    let from_rules = groups_from_rules(input.values);
    let is_needed = !topics.is_empty() || !groups.is_empty() || !from_rules.is_empty() || !samples.is_empty();
    is_needed.then(|| Topics {
        process: resolve_process(
            input,
            Role::Topics,
            image.mirrored_and_original(),
            &input.values.topics_job.workload,
            None,
        ),
        topics: topics.iter().filter(|topic| !topic.absent).cloned().collect(),
        groups: groups.iter().filter(|group| !group.absent).cloned().chain(from_rules).collect(),
        samples,
        absent_topics: topics.iter().filter(|topic| topic.absent).map(|topic| topic.name.clone()).collect(),
        absent_groups: groups.iter().filter(|group| group.absent).map(|group| group.name.clone()).collect(),
    })
}

/// Returns the consumer groups that only an ACL rule declares, by naming the group or its dead letters.
///
/// Without the agent there are none: such a group would be unordered, and would reorder a `fifo` topic.
fn groups_from_rules(values: &Values) -> Vec<ConsumerGroup> {
    let users = values.acl.users.iter().filter(|_| values.acl.enabled && values.agent.enabled);
    let mut names: BTreeSet<&str> = users.flat_map(|user| &user.rules).map(group_of_rule).collect();
    let transient = values.transient_groups.iter().filter(|_| !values.broker.delete_unconsumed);
    for name in values.groups.iter().map(|group| &group.name).chain(transient) {
        names.remove(name.as_str());
    }
    // The format excludes wildcards.
    let is_built_in = |name: &str| name.starts_with(SYSTEM_GROUP_PREFIX) || name.starts_with(samples::PREFIX);
    names.retain(|name| format::CONSUMER_GROUP.accepts(name) && !is_built_in(name));
    let group =
        |name: &str| ConsumerGroup { name: name.to_owned(), ordered: false, retry_max_times: None, absent: false };
    names.into_iter().map(group).collect()
}

/// Returns the consumer group or prefix that a rule refers to. It is empty for an ordinary topic.
fn group_of_rule(rule: &AccessRule) -> &str {
    rule.topic.strip_prefix(format::DEAD_LETTER_PREFIX).unwrap_or(&rule.group)
}

/// Reports duplicate and reserved names, ACL rules for missing topics and groups, and what needs the agent.
pub(super) fn check_topics_and_groups(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check_transient_groups(input, diagnostics);
    let Some(declared) = &cluster.topics else { return };
    let mut names = BTreeSet::new();
    for (index, Topic { name, .. }) in input.values.topics.iter().enumerate() {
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
    check_acl_rules(input, cluster, declared, diagnostics);
    let mut group_names = BTreeSet::new();
    for (index, group) in input.values.groups.iter().enumerate() {
        let field = format!("groups[{index}].name");
        if !group_names.insert(&group.name) {
            let message = msg!("duplicate consumer group `{}` in `groups`", group.name);
            diagnostics.push(input.invalid_value(&field, message).help("remove one of them"));
        }
        if group.name == naming::TOPIC_SYNC_GROUP || (group.absent && group.name.starts_with(SYSTEM_GROUP_PREFIX)) {
            let message = msg!("the brokers need the consumer group `{}` themselves", group.name);
            diagnostics.push(input.invalid_value(&field, message).help("remove it from `groups`"));
        }
    }
    if !cluster.has_agent() {
        check_deletions_without_agent(input, diagnostics);
        check_order_without_agent(input, cluster, diagnostics);
    }
}

/// Reports the entries of `transientGroups` that are reserved, or also in `groups`.
fn check_transient_groups(input: &ResolveInput<'_>, diagnostics: &mut Diagnostics) {
    let groups = input.values.groups.iter().filter(|group| !group.absent);
    let declared: BTreeSet<&String> = groups.map(|group| &group.name).collect();
    for (index, name) in input.values.transient_groups.iter().enumerate() {
        let field = format!("transientGroups[{index}]");
        if name.starts_with(SYSTEM_GROUP_PREFIX) {
            let message = msg!("the brokers need the consumer group `{}` themselves", name);
            diagnostics.push(input.invalid_value(&field, message).help("remove it from `transientGroups`"));
        } else if declared.contains(name) {
            let message = msg!("consumer group `{}` is in both `groups` and `transientGroups`", name);
            let help = "remove it from `transientGroups` to keep its unread messages, or from `groups` if it needs no \
                        backlog";
            diagnostics.push(input.field_fact(&field, ()).error(code::CONTRADICTION, message).help(help));
        }
    }
}

/// The Job of earlier values can still be running, so only the topic sync may delete.
fn check_deletions_without_agent(input: &ResolveInput<'_>, diagnostics: &mut Diagnostics) {
    let topics = input.values.topics.iter().map(|topic| topic.absent).enumerate();
    let groups = input.values.groups.iter().map(|group| group.absent).enumerate();
    let topics = topics.map(|entry| ("topics", "deleteTopic", entry));
    for (list, command, (index, is_absent)) in topics.chain(groups.map(|entry| ("groups", "deleteSubGroup", entry))) {
        if is_absent {
            let field = input.field_fact(&format!("{list}[{index}].absent"), ());
            let help = msg!("remove `agent.enabled: false`, or remove this entry and run `mqadmin {}`", command);
            diagnostics.push(field.error(code::CONTRADICTION, "`absent: true` needs the agent").help(help));
        }
    }
}

/// Without the agent, a proxy keeps the order only for ordered groups, and brokers create others on first use.
fn check_order_without_agent(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let is_fifo = |topic: &Topic| topic.r#type == MessageType::Fifo && !topic.absent;
    let Some(index) = input.values.topics.iter().position(is_fifo).filter(|_| cluster.proxies.is_some()) else {
        return;
    };
    if cluster.brokers.config_switch(AUTO_CREATE_KEY) == Some(false) {
        return;
    }
    let message = "without the agent, an undeclared gRPC consumer group receives a `fifo` topic out of order";
    let help = msg!(
        "set `{}`, and declare its groups with `ordered: true`; to accept reordering, set `type: mixed`",
        Edit::set("broker.config.autoCreateSubscriptionGroup", false)
    );
    let field = input.field_fact(&format!("topics[{index}].type"), ());
    diagnostics.push(field.error(code::CONTRADICTION, message).help(help));
}

/// Warns about ACL rules for absent or undeclared topics, and for absent consumer groups. Otherwise a typo in a rule
/// would only show up as a client error.
///
/// If the values declare no topics, topics are managed elsewhere and only absent ones are reported.
fn check_acl_rules(input: &ResolveInput<'_>, cluster: &Cluster, declared: &Topics, diagnostics: &mut Diagnostics) {
    let topics: BTreeSet<&str> = declared.topics.iter().map(|topic| topic.name.as_str()).collect();
    let absent_topics: BTreeSet<&str> = declared.absent_topics.iter().map(String::as_str).collect();
    let absent_groups: BTreeSet<&str> = declared.absent_groups.iter().map(String::as_str).collect();
    let has_traces = cluster.brokers.config_switch("traceTopicEnable") == Some(true);
    let trace_topic = cluster.broker_setting("msgTraceTopicName").filter(|_| has_traces);
    // The topic is empty in a rule for a consumer group, and a prefix can be meant for future topics.
    let is_known = |name: &str| {
        topics.is_empty()
            || name.is_empty()
            || name.ends_with('*')
            || name.starts_with(format::DEAD_LETTER_PREFIX)
            || trace_topic == Some(name)
            || topics.contains(name)
    };
    let mut suggestions = 0..MAX_SUGGESTIONS;
    let mut check = |rule: &AccessRule| {
        let (topic, group) = (&rule.topic, group_of_rule(rule));
        let remove = || msg!("remove the rule, or remove `absent: true`");
        if absent_groups.contains(group) {
            return Some((msg!("an ACL rule refers to consumer group `{}`, which is absent", group), remove()));
        }
        if absent_topics.contains(topic.as_str()) {
            return Some((msg!("an ACL rule refers to topic `{}`, which is absent", topic), remove()));
        }
        if is_known(topic) {
            return None;
        }
        let names = declared.topics.iter().map(|topic| topic.name.as_str());
        let help = match suggestions.next().and_then(|_| nearest(topic, names)) {
            Some(suggestion) => Message::suggestion(topic, suggestion),
            None => "add the topic to `topics`, or ignore this warning if it is created elsewhere".into(),
        };
        Some((msg!("an ACL rule refers to topic `{}`, which is not in `topics`", topic), help))
    };
    for (user_index, user) in cluster.acl.iter().flat_map(|acl| acl.users.iter().enumerate()) {
        for (rule_index, rule) in user.rules.iter().enumerate() {
            let Some((message, help)) = check(rule) else { continue };
            let key = if rule.topic.is_empty() { "group" } else { "topic" };
            let field = input.field_fact(&format!("acl.users[{user_index}].rules[{rule_index}].{key}"), ());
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
