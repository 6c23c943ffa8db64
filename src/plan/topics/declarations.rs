//! Reads the topics and consumer groups from the arguments of the topics Job and the topic sync.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::runs_agent;
use crate::cluster::naming::TOPIC_SYNC;
use crate::cluster::samples;
use crate::plan::json::{ABSENT, Lookup};
use crate::plan::side::{Object, Side};

/// A topic or consumer group. Its settings are as the values write them, and empty if they are unset.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Declaration {
    pub(super) is_absent: bool,
    pub(super) queues: String,
    pub(super) kind: String,
    pub(super) allow: &'static str,
    /// True if the topic is not added to further broker groups.
    pub(super) is_pinned: bool,
    pub(super) is_ordered: bool,
    pub(super) retries: String,
}

/// What one release declares.
#[derive(Default)]
pub(super) struct Declarations {
    /// The entries by subject, which is `topic NAME` or `group NAME`. The users' test topics and groups are omitted.
    pub(super) entries: BTreeMap<String, Declaration>,
    /// The Job or the Deployment that the entries were read from.
    pub(super) source: Value,
    pub(super) has_sync: bool,
    pub(super) broker_groups: usize,
}

/// Returns the declarations of each release. Live objects can include the Jobs of earlier values, so the topic sync is
/// read if there is one, and otherwise the newest Job.
pub(super) fn read(side: &Side<'_>) -> BTreeMap<String, Declarations> {
    let mut sources: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    let is_candidate = |object: &&Object| matches!(object.identity.kind.as_str(), "Job" | "Deployment");
    for value in side.objects.iter().filter(is_candidate).map(Object::value) {
        if matches!(side.component_label(&value), Some("topics" | TOPIC_SYNC)) {
            sources.entry(release(&value).to_owned()).or_default().push(value);
        }
    }
    let is_sync = |value: &Value| value.text("kind") == Some("Deployment");
    let mut releases = BTreeMap::new();
    for (name, candidates) in sources {
        let has_sync = candidates.iter().any(is_sync);
        let rank = |it: &Value| (is_sync(it) == side.is_live, it.text("metadata.creationTimestamp").map(str::to_owned));
        let source = candidates.into_iter().max_by_key(rank).unwrap_or_default();
        let arguments = lines(&source).iter().filter_map(Value::as_str);
        let entries = arguments.filter(|line| !samples::is_argument(line)).filter_map(parse).collect();
        releases.insert(name, Declarations { entries, has_sync, broker_groups: count_broker_groups(&source), source });
    }
    releases
}

pub(super) fn release(object: &Value) -> &str {
    object.at("metadata.labels").field("app.kubernetes.io/instance").as_str().unwrap_or_default()
}

pub(super) fn container(workload: &Value) -> &Value {
    workload.pod_spec().items("containers").first().unwrap_or(&ABSENT)
}

/// Returns the arguments after the agent's command, or after the script and its name.
pub(super) fn lines(workload: &Value) -> &[Value] {
    let container = container(workload);
    let skipped = if runs_agent(container, "topics") || runs_agent(container, TOPIC_SYNC) { 1 } else { 2 };
    container.items("args").get(skipped..).unwrap_or_default()
}

fn count_broker_groups(workload: &Value) -> usize {
    let variable = container(workload).items("env").iter().find(|variable| variable.field("name") == "BROKERS");
    let addresses = variable.and_then(|variable| variable.text("value")).unwrap_or_default().split(' ');
    let stateful_sets = addresses.filter_map(|address| Some(address.split('.').next()?.rsplit_once('-')?.0));
    stateful_sets.collect::<BTreeSet<_>>().len()
}

/// Parses an argument as `render::objects::topics` writes it.
fn parse(line: &str) -> Option<(String, Declaration)> {
    if let Some(subject) = line.strip_prefix("absent ") {
        return Some((subject.to_owned(), Declaration { is_absent: true, ..Declaration::default() }));
    }
    let mut words = line.split(' ');
    let subject = format!("{} {}", words.next()?, words.next()?);
    let mut declaration = Declaration::default();
    if subject.starts_with("topic ") {
        words.next()?.clone_into(&mut declaration.queues);
    }
    for word in words {
        match word {
            "-" => {}
            "2" => declaration.allow = "pub",
            "4" => declaration.allow = "sub",
            "6" => declaration.allow = "pubSub",
            "pinned" => declaration.is_pinned = true,
            "ordered" => declaration.is_ordered = true,
            _ => match word.strip_prefix("retries=") {
                Some(limit) => limit.clone_into(&mut declaration.retries),
                None => declaration.kind = word.to_ascii_lowercase(),
            },
        }
    }
    Some((subject, declaration))
}
