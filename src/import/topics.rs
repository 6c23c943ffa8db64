//! Topics.

use std::collections::BTreeMap;

use super::remarks::Remarks;
use super::{list_or_null, number, text};
use crate::settings::format;
use crate::values::{MessageType, TopicAccess};
use crate::yaml::{Node, Value, mapping};

const MOST_QUEUES: i64 = 1024;
const READ: i64 = 4;
const WRITE: i64 = 2;
/// A topic that others inherit from: RocketMQ makes it for itself.
const INHERITED: i64 = 1;

const BY_HAND: &str = "create them with `mqadmin updateTopic`, or rename them with the programs that use them";

#[derive(Default)]
pub(super) struct Topics(BTreeMap<String, Topic>);

struct Topic {
    queues: Option<i64>,
    permission: i64,
    is_ordered: bool,
    attributes: BTreeMap<String, String>,
}

impl Topics {
    /// Adds the topics of one or more brokers. A topic that is on two of them gets the queues of both.
    pub(super) fn add(&mut self, table: &Node) {
        for entry in table.as_mapping().into_iter().flatten() {
            let topic = Topic::from(&entry.value);
            let known = self.0.get(&entry.key).and_then(|known| known.queues);
            let queues = known.into_iter().chain(topic.queues).reduce(i64::saturating_add);
            self.0.insert(entry.key.clone(), Topic { queues, ..topic });
        }
    }

    pub(super) fn values(self, remarks: &mut Remarks) -> Value {
        list_or_null(self.0.iter().filter_map(|(name, topic)| topic.values(name, remarks)).collect())
    }
}

impl From<&Node> for Topic {
    fn from(node: &Node) -> Self {
        let attributes = node.get("attributes").and_then(Node::as_mapping).into_iter().flatten();
        Self {
            queues: number(node, "writeQueueNums"),
            permission: number(node, "perm").unwrap_or(READ | WRITE),
            is_ordered: text(node, "order") == "true",
            attributes: attributes.filter_map(|one| Some((one.key.clone(), one.value.as_str()?.to_owned()))).collect(),
        }
    }
}

impl Topic {
    fn values(&self, name: &str, remarks: &mut Remarks) -> Option<Value> {
        if let Some(group) = name.strip_prefix("%DLQ%") {
            let sentence = "dead letters stay in the old brokers, those of the consumer groups {}";
            remarks.add(sentence, "read them there before you switch the old brokers off, if you need them", group);
            return None;
        }
        if is_of_rocketmq(name) || self.permission & INHERITED != 0 {
            return None;
        }
        if !format::TOPIC.accepts(name) {
            remarks.add("topics are left out, because `rmq` does not take their names: {}", BY_HAND, name);
            return None;
        }
        if self.permission & (READ | WRITE) == 0 {
            let help = "delete them, or give them a permission first";
            remarks.add("topics are left out that nobody may use: {}", help, name);
            return None;
        }
        self.remark(name, remarks);
        let allow = match self.permission & (READ | WRITE) {
            READ => TopicAccess::Subscribe.word().into(),
            WRITE => TopicAccess::Publish.word().into(),
            _ => Value::Null,
        };
        let kind =
            self.kind().filter(|kind| *kind != MessageType::Normal).map_or(Value::Null, |kind| kind.word().into());
        let queues = self.queues.map_or(Value::Null, |queues| queues.clamp(1, MOST_QUEUES).into());
        Some(mapping([("name", name.into()), ("queues", queues), ("type", kind), ("allow", allow)]))
    }

    fn kind(&self) -> Option<MessageType> {
        let word = self.attributes.get("message.type").map_or("NORMAL", String::as_str);
        MessageType::parse(&word.to_ascii_lowercase())
    }

    fn remark(&self, name: &str, remarks: &mut Remarks) {
        if self.queues.is_some_and(|queues| queues > MOST_QUEUES) {
            let sentence = "topics get {} queues in each broker group, and had more: {}";
            let help = "set `broker.groups`, so that there are more in all";
            remarks.add_with(sentence, vec![MOST_QUEUES.to_string()], help, name);
        }
        if self.is_ordered || self.kind() == Some(MessageType::Fifo) {
            let help = "set `allow: pub` for them, until the old brokers are read to their end";
            remarks.add("messages of these topics can come out of order during the move: {}", help, name);
        }
        if self.kind().is_none() {
            let help = "clients that speak gRPC may send normal messages alone; set `type` if they send others";
            remarks.add("these topics take messages of every type, and get the type `normal`: {}", help, name);
        }
        for (key, value) in self.attributes.iter().filter(|(key, _)| *key != "message.type") {
            let help = "set it with `mqadmin updateTopic` when the topics are there";
            remarks.add_with("`{}` of topics is not kept: {}", vec![format!("{key}={value}")], help, name);
        }
    }
}

/// Returns true for what RocketMQ makes by itself.
fn is_of_rocketmq(topic: &str) -> bool {
    let is_own = ["%RETRY%", "DefaultHeartBeatSyncerTopic"].iter().any(|start| topic.starts_with(start));
    is_own || topic.ends_with("_REPLY_TOPIC") || format::is_system_topic(topic)
}
