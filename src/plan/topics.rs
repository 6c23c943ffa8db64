//! Compares the topics and consumer groups that `rmq`'s topics Job declares.
//!
//! The Job creates what is missing, adds queues, sets permissions and makes groups ordered. It
//! changes nothing else, and deletes nothing.

use std::collections::BTreeMap;

use serde_json::Value;

use super::agent::command_line;
use super::collector::EffectCollector;
use super::comparison::Comparison;
use super::json::Lookup;
use super::side::Side;
use super::verdict::{NOT_ASSESSED, Verdict, harmful};
use super::{Effect, Severity};
use crate::cluster::naming::IMAGE_CHECK_CONTAINER;
use crate::cluster::scripts;
use crate::diagnostic::{Message, msg};
use crate::discovery::agent;

/// The settings that the topics Job declares, keyed by `topic NAME` or `group NAME`. A topic's settings are its queue
/// count, type and permission. A consumer group's only setting says whether it is ordered.
type Declarations = BTreeMap<String, Vec<String>>;

/// Returns the topics and consumer groups that the topics Job of `side` declares.
/// If `side` has several such Jobs, prefers one that is also in `other`, and then the newest.
fn read_declarations(side: &Side<'_>, other: &Side<'_>) -> Option<Declarations> {
    let jobs =
        side.objects.iter().filter(|object| object.identity.kind == "Job").map(|object| (object, object.value()));
    let jobs = jobs.filter(|(_, job)| side.component_label(job) == Some("topics"));
    let (_, job) = jobs.max_by_key(|(object, job)| {
        let is_on_both_sides = other.find_matching_object(&object.identity).is_some();
        (is_on_both_sides, job.text("metadata.creationTimestamp").map(str::to_owned))
    })?;
    let container = job.pod_spec().items("containers").first()?;
    let mut declarations = Declarations::new();
    // Skip the leading arguments: `topics` for the agent, or the script text and `topics`.
    let skipped = if runs_agent(container, "topics") { 1 } else { 2 };
    for line in container.items("args").iter().skip(skipped).filter_map(|line| line.as_str()) {
        // Each argument is `topic NAME SETTINGS…` or `group NAME SETTINGS…`.
        let mut fields = line.split(' ').map(str::to_owned);
        let kind = fields.next()?;
        let name = fields.next()?;
        declarations.insert(format!("{kind} {name}"), fields.collect());
    }
    Some(declarations)
}

/// Returns true if the container runs this command of `rmq`'s Java agent.
pub(super) fn runs_agent(container: &Value, command: &str) -> bool {
    agent::arguments(command_line(container)).is_some_and(|mut arguments| arguments.next() == Some(command))
}

/// Returns true if a Job runs only the `topics` command of `rmq`'s agent, or its script.
/// Such a Job may have only the init containers that `rmq` renders.
pub(super) fn runs_known_script(job: &Value) -> bool {
    let pod = job.pod_spec();
    let [container] = pod.items("containers") else { return false };
    let runs_script =
        container.items("command") == ["bash", "-c"] && command_line(container).nth(2) == Some(scripts::TOPICS);
    (runs_agent(container, "topics") || runs_script) && has_only_rendered_init_containers(pod)
}

pub(super) fn has_only_rendered_init_containers(pod: &Value) -> bool {
    let mut names = pod.items("initContainers").iter().map(|container| container.text("name"));
    names.all(|name| matches!(name, Some("credentials" | IMAGE_CHECK_CONTAINER)))
}

/// Records a verdict on each topic and consumer group that is added to, changed in or removed from the topics Job.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let old = read_declarations(comparison.old, comparison.new).unwrap_or_default();
    let new = read_declarations(comparison.new, comparison.old).unwrap_or_default();
    for (name, new_settings) in &new {
        match old.get(name) {
            Some(old_settings) => record_changed_settings(name, old_settings, new_settings, collector),
            None => collector.record(name, format!("+ {name}"), assess_addition(new_settings)),
        }
    }
    for name in old.keys().filter(|name| !new.contains_key(*name)) {
        let message = msg!("These topics and consumer groups remain on the brokers: the topics Job never deletes them");
        collector.record(name, String::new(), harmful(Severity::Orphaned, message));
    }
}

/// Returns true if the cluster has a topic that can hold ordered messages. Live objects may lack the finished Job.
pub(super) fn has_fifo_topic(comparison: &Comparison<'_>) -> bool {
    let declared =
        read_declarations(comparison.old, comparison.new).or_else(|| read_declarations(comparison.new, comparison.old));
    declared.iter().flatten().any(|(_, settings)| settings.get(1).is_some_and(|kind| kind == "FIFO" || kind == "MIXED"))
}

/// Assesses a newly declared topic or consumer group.
fn assess_addition(settings: &[String]) -> Verdict {
    // A topic's third setting is RocketMQ's permission: 2 allows only producers, and 4 allows only consumers.
    if matches!(settings.get(2).map(String::as_str), Some("2" | "4")) {
        harmful(Severity::Clients, restricted_permission_message())
    } else {
        Verdict::Harmless("the Job creates it if it is missing")
    }
}

/// Records a verdict on each changed setting of the declaration `name`, which is `topic NAME` or `group NAME`.
fn record_changed_settings(name: &str, old: &[String], new: &[String], collector: &mut EffectCollector) {
    let fields: &[&str] = if name.starts_with("topic ") { &["queues", "type", "allow"] } else { &["ordered"] };
    // A topic's second setting is its type.
    let is_fifo = old.get(1).is_some_and(|topic_type| topic_type == "FIFO");
    for (index, field) in fields.iter().enumerate() {
        let old_value = old.get(index).map_or("", String::as_str);
        let new_value = new.get(index).map_or("", String::as_str);
        if old_value != new_value {
            let line = format!("{field}: {} → {}", display_value(field, old_value), display_value(field, new_value));
            collector.record(name, line, assess_setting(field, [old_value, new_value], is_fifo));
        }
    }
}

/// Converts a setting from its form in the Job's arguments to its form in the values. For example, RocketMQ's
/// permission `2` becomes `pub`. An empty value or `-` means that the setting is unset.
fn display_value(field: &str, value: &str) -> String {
    match (field, value) {
        ("allow", "2") => "pub",
        ("allow", "4") => "sub",
        ("allow", "6") => "pubSub",
        ("ordered", "") => "false",
        ("ordered", _) => "true",
        (_, "" | "-") => "\"\"",
        _ => return value.to_ascii_lowercase(),
    }
    .to_owned()
}

fn restricted_permission_message() -> Message {
    msg!("The topic permission blocks either producers or consumers")
}

/// Assesses one changed setting of a topic or consumer group. `is_fifo` is true for a FIFO topic. The `allow` setting
/// is RocketMQ's permission: 2 for producers, 4 for consumers, and 6 for both. An empty value or `-` means that the
/// setting is unset.
fn assess_setting(field: &str, [old, new]: [&str; 2], is_fifo: bool) -> Verdict {
    let ignored = || {
        Effect::new(
            Severity::Orphaned,
            msg!(
                "This has no effect: the topics Job does not apply this change to an existing topic or consumer group"
            ),
        )
        .into()
    };
    match (field, old, new) {
        ("queues", ..) => match (old.parse::<u32>(), new.parse::<u32>()) {
            (Ok(old), Ok(new)) if new < old => ignored(),
            (Ok(_), Ok(_)) if is_fifo => harmful(
                Severity::Clients,
                msg!(
                    "Queues are added to a FIFO topic: message groups move to other queues, which temporarily breaks \
                     their order"
                ),
            ),
            (Ok(_), Ok(_)) => harmful(
                Severity::Minor,
                msg!("Queues are added; producers that select a queue by key then select different queues"),
            ),
            _ => NOT_ASSESSED,
        },
        // A type is set or unset (RocketMQ 4 has no topic types), or the topic ends up with both permissions.
        ("type", "" | "-", _) | ("type", _, "" | "-" | "MIXED") | ("allow", "6", "") | ("allow", _, "6") => {
            Verdict::Harmless("no permission is removed")
        }
        ("allow", _, "2" | "4") => harmful(Severity::Outage, restricted_permission_message()),
        ("ordered", "", _) => harmful(
            Severity::Clients,
            msg!(
                "The consumer group becomes ordered: its gRPC consumers receive one message at a time per message \
                 group"
            ),
        ),
        ("type" | "allow" | "ordered", ..) => ignored(),
        _ => NOT_ASSESSED,
    }
}
