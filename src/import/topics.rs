//! Imports topics.
//!
//! Sources: `TopicConfig`, `PermName` and `TopicAttributes` of RocketMQ 5.3.3.

use std::collections::BTreeMap;

use super::fields::MappingReader;
use super::item::Item;
use super::reasons::Reason;
use super::system::{self, DEFAULT_CLUSTER, REPLY_TOPIC_SUFFIX, RETRY_PREFIX};
use super::warnings::Warnings;
use crate::cluster::naming;
use crate::values::schema::format;
use crate::values::{MessageType, TopicAccess};
use crate::yaml::{Value, mapping};

/// The highest value that an imported topic's `queues` can have.
const MAX_QUEUES: i64 = 1024;
/// The bit of a topic's `perm` that allows consuming.
const PERM_READ: i64 = 4;
/// The bit of a topic's `perm` that allows producing.
const PERM_WRITE: i64 = 2;
const PERM_READ_WRITE: i64 = PERM_READ | PERM_WRITE;

/// The topic attributes that need no warning, each with RocketMQ's default value.
const DEFAULT_ATTRIBUTES: [(&str, &str); 3] =
    [("cleanup.policy", "DELETE"), ("queue.type", "SimpleCQ"), ("reserve.time", "-1")];

/// Each topic, with its configuration on every broker that has it.
#[derive(Default)]
pub(super) struct Topics(BTreeMap<String, Vec<Topic>>);

/// A topic on one broker.
struct Topic {
    read_queues: Option<i64>,
    write_queues: Option<i64>,
    /// The `PERM_READ` and `PERM_WRITE` bits of the topic's `perm` field.
    permission: i64,
    message_type: &'static str,
}

impl Topics {
    /// Reads and removes the topics from the top level of a document.
    pub(super) fn read(&mut self, document: &mut MappingReader<'_>) {
        let table = document.take_mapping("topicConfigTable");
        let system = system::find_system_topics(&table);
        for (name, item) in table.into_iter().filter(|(name, _)| !system.contains(name)) {
            if let Some(group) = name.strip_prefix("%DLQ%") {
                document.warnings.add(Reason::DeadLetters, group);
            } else if name == "RMQ_SYS_TRACE_TOPIC" {
                document.warnings.add(Reason::Tracing, &name);
            } else if let Some(topic) = Topic::read(&name, item, document.warnings) {
                self.0.entry(name).or_default().push(topic);
            }
        }
        for key in ["topicQueueMappingDetailMap", "topicQueueMappingInfoMap"] {
            for name in document.take_mapping(key).keys() {
                document.warnings.add(Reason::StaticTopic, name);
            }
        }
    }

    /// Returns the `topics` list of the values. Omits retry topics, and topics whose name is invalid or is reserved in
    /// the new cluster, which is named `release`.
    pub(super) fn into_values(self, release: &str, warnings: &mut Warnings) -> Vec<Value> {
        let reply = format!("{DEFAULT_CLUSTER}{REPLY_TOPIC_SUFFIX}");
        let reserved = [DEFAULT_CLUSTER, &reply, &naming::broker_group(release, 0)];
        let mut items = Vec::new();
        for (name, per_broker) in &self.0 {
            if name.starts_with(RETRY_PREFIX) {
                // The broker creates a retry topic, with both permissions, when the consumer group connects.
                if let Some(topic) = per_broker.iter().find(|topic| topic.permission != PERM_READ_WRITE) {
                    warnings.add_with_detail(Reason::TopicSetting, name, &format!("perm: {}", topic.permission));
                }
            } else if !format::TOPIC.accepts(name) || reserved.contains(&name.as_str()) {
                warnings.add(Reason::InvalidTopicName, name);
            } else {
                items.extend(to_value(name, per_broker, warnings));
            }
        }
        items
    }
}

impl Topic {
    fn read(name: &str, item: Item, warnings: &mut Warnings) -> Option<Self> {
        let mut fields = MappingReader::open(item, name, warnings)?;
        for (key, default) in [("topicName", name), ("topicFilterType", "SINGLE_TAG"), ("topicSysFlag", "0")] {
            fields.report_unless_default(key, default, Reason::TopicSetting);
        }
        if fields.take_bool("order", Reason::TopicSetting) {
            fields.report(Reason::TopicSetting, "order: true");
            fields.warnings.add(Reason::MessageOrder, name);
        }
        Some(Self {
            read_queues: take_queue_count(&mut fields, "readQueueNums"),
            write_queues: take_queue_count(&mut fields, "writeQueueNums"),
            permission: take_permission_bits(&mut fields),
            message_type: take_message_type(&mut fields),
        })
    }
}

/// Removes the queue count `key` and returns it. Returns `None` if it is missing, or invalid, which is reported.
fn take_queue_count(fields: &mut MappingReader<'_>, key: &str) -> Option<i64> {
    let item = fields.take(key)?;
    if item.as_non_negative_int().is_none() {
        fields.report(Reason::TopicSetting, &format!("{key}: {}", item.display_value()));
    }
    item.as_non_negative_int()
}

/// Removes `perm`, and returns its read and write bits. An invalid value is reported, and permits nothing.
fn take_permission_bits(fields: &mut MappingReader<'_>) -> i64 {
    let Some(item) = fields.take("perm") else { return PERM_READ_WRITE };
    let detail = format!("perm: {}", item.display_value());
    // RocketMQ defines four `perm` bits: inherit, write, read and priority.
    let Some(bits) = item.as_non_negative_int().filter(|bits| *bits < 16) else {
        fields.report(Reason::TopicSetting, &detail);
        return 0;
    };
    if bits & !PERM_READ_WRITE != 0 {
        fields.report(Reason::PermissionBits, &detail);
    }
    bits & PERM_READ_WRITE
}

/// Returns the message type, and reports every other attribute that is not at its default.
fn take_message_type(fields: &mut MappingReader<'_>) -> &'static str {
    let mut message_type = MessageType::Normal.as_str();
    for (key, item) in fields.take_mapping("attributes") {
        let detail = format!("{key}={}", item.display_value());
        if key == "message.type" {
            match MessageType::parse(&item.display_value().to_ascii_lowercase()) {
                Some(known) => message_type = known.as_str(),
                None if item.display_value() == "MIXED" => message_type = crate::values::Topic::MIXED,
                None => fields.report(Reason::MessageType, &detail),
            }
        } else if !DEFAULT_ATTRIBUTES.contains(&(&key, item.display_value())) {
            fields.report(Reason::TopicSetting, &detail);
        }
    }
    message_type
}

/// Returns the entry in `topics` for one topic, or `None` if the topic allows neither producing nor consuming.
/// `configs` holds the topic's config on each broker. Queue counts are summed, and permissions are intersected.
fn to_value(name: &str, configs: &[Topic], warnings: &mut Warnings) -> Option<Value> {
    let first = configs.first()?;
    for other in configs {
        if other.permission != first.permission {
            warnings.add_with_detail(Reason::BrokersDiffer, name, "perm");
        }
        if other.message_type != first.message_type {
            warnings.add_with_detail(Reason::BrokersDiffer, name, "message.type");
        }
    }
    let total = |count: fn(&Topic) -> Option<i64>| configs.iter().filter_map(count).reduce(i64::saturating_add);
    let read_queues = total(|topic| topic.read_queues.or(topic.write_queues));
    let write_queues = total(|topic| topic.write_queues);
    let mut permission = configs.iter().fold(PERM_READ_WRITE, |bits, topic| bits & topic.permission);
    // Regardless of `perm`, consuming needs a read queue, and producing needs a write queue.
    if read_queues == Some(0) {
        permission &= !PERM_READ;
    }
    if write_queues == Some(0) {
        permission &= !PERM_WRITE;
    }
    let allow = match permission {
        PERM_READ_WRITE => Value::Null,
        PERM_READ => TopicAccess::Subscribe.as_str().into(),
        PERM_WRITE => TopicAccess::Publish.as_str().into(),
        _ => {
            warnings.add(Reason::TopicInaccessible, name);
            return None;
        }
    };
    let queues = queues_value(name, configs, read_queues, write_queues, warnings);
    if configs.iter().any(|topic| topic.message_type == MessageType::Fifo.as_str()) {
        warnings.add(Reason::MessageOrder, name);
    }
    let message_type =
        if first.message_type == MessageType::Normal.as_str() { Value::Null } else { first.message_type.into() };
    Some(mapping([("name", name.into()), ("queues", queues), ("type", message_type), ("allow", allow)]))
}

/// Returns a topic's `queues`: the total of its write queues, or of its read queues if it has no write queue.
/// Warns if the count is unknown or too high, or if the two totals differ.
fn queues_value(
    name: &str,
    configs: &[Topic],
    read_queues: Option<i64>,
    write_queues: Option<i64>,
    warnings: &mut Warnings,
) -> Value {
    if configs.iter().any(|topic| topic.write_queues.is_none()) {
        warnings.add(Reason::QueuesUnknown, name);
    } else if let (Some(read), Some(write)) = (read_queues, write_queues)
        && read != write
    {
        let detail = format!("readQueueNums: {read}, writeQueueNums: {write}");
        warnings.add_with_detail(Reason::QueuesDiffer, name, &detail);
    }
    let Some(queues) = write_queues.filter(|count| *count > 0).or(read_queues) else { return Value::Null };
    if queues > MAX_QUEUES {
        warnings.add_with_detail(Reason::TooManyQueues, name, &queues.to_string());
    }
    queues.clamp(1, MAX_QUEUES).into()
}
