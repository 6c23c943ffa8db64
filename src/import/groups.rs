//! Imports consumer groups.
//!
//! Sources: `SubscriptionGroupConfig` and `SubscriptionGroupManager` of RocketMQ 5.3.3.

use std::collections::{BTreeMap, BTreeSet};

use super::fields::MappingReader;
use super::item::{Content, Item};
use super::reasons::Reason;
use super::system;
use super::warnings::Warnings;
use crate::values::schema::format;
use crate::yaml::{Value, mapping};

/// The settings that the values cannot express, with RocketMQ's defaults.
const UNSUPPORTED_SETTING_DEFAULTS: [(&str, &str); 6] = [
    ("brokerId", "0"),
    ("consumeBroadcastEnable", "true"),
    ("consumeFromMinEnable", "true"),
    ("consumeTimeoutMinute", "15"),
    ("notifyConsumerIdsChangedEnable", "true"),
    ("whichBrokerWhenConsumeSlowly", "1"),
];

/// The bits of `groupSysFlag` with which the agent marks declared settings (`GroupUpdate.java`).
const AGENT_FLAGS: i64 = 3 << 16;
const DEFAULT_RETRIES: i64 = 16;
const MAX_RETRIES: i64 = 1000;

/// The consumer groups that were read from all input files so far.
#[derive(Default)]
pub(super) struct Groups {
    /// Each group's `consumeMessageOrderly` and `retryMaxTimes`, as read from the first broker that has the group.
    settings_by_group: BTreeMap<String, (bool, i64)>,
    /// The groups whose consumption is disabled on at least one broker.
    /// They are not imported, because importing them would re-enable consumption.
    pub(super) blocked_groups: BTreeSet<String>,
}

impl Groups {
    /// Reads and removes the consumer groups from the top level of a document.
    ///
    /// `is_export` is true for the output of `mqadmin exportMetadata`.
    pub(super) fn read(&mut self, document: &mut MappingReader<'_>, is_export: bool) {
        for (name, item) in document.take_mapping("subscriptionGroupTable") {
            if !system::is_system_group(&name) {
                self.add(&name, item, is_export, document.warnings);
            }
        }
        // `forbiddenTable` maps a group to topics, each with a bit mask. A non-zero mask forbids access.
        for (name, item) in document.take_mapping("forbiddenTable") {
            if item.is_empty() {
                continue;
            }
            let forbidden_topics = match &item.content {
                Content::Map(masks) => {
                    let forbidden = masks.iter().filter(|(_, mask)| mask.as_non_negative_int() != Some(0));
                    forbidden.map(|(topic, _)| topic.as_str()).collect()
                }
                _ => vec![item.display_value()],
            };
            for topic in forbidden_topics {
                document.warnings.add_with_detail(Reason::GroupBlocked, &name, &format!("forbiddenTable: {topic}"));
                self.blocked_groups.insert(name.clone());
            }
        }
    }

    /// Records one broker's config of a consumer group, and warns about each setting that the values cannot express.
    /// `is_export` is true for `mqadmin exportMetadata` output, which sums `retryQueueNums` over all masters.
    fn add(&mut self, name: &str, item: Item, is_export: bool, warnings: &mut Warnings) {
        let Some(mut fields) = MappingReader::open(item, name, warnings) else { return };
        for (key, default) in UNSUPPORTED_SETTING_DEFAULTS.into_iter().chain([("groupName", name)]) {
            fields.report_unless_default(key, default, Reason::GroupSetting);
        }
        fields.report_unless_default(
            "retryQueueNums",
            "1",
            if is_export { Reason::RetryQueues } else { Reason::GroupSetting },
        );
        if let Some(item) = fields.take("consumeEnable").filter(|item| item.as_bool() != Some(true)) {
            fields.report(Reason::GroupBlocked, &format!("consumeEnable: {}", item.display_value()));
            self.blocked_groups.insert(name.to_owned());
        }
        for (key, item) in fields.take_mapping("groupRetryPolicy") {
            let is_default = item.is_null() || (key == "type" && item.text() == Some("CUSTOMIZED"));
            if !is_default {
                fields.report(Reason::GroupSetting, &format!("groupRetryPolicy.{key}: {}", item.display_value()));
            }
        }
        for (key, item) in fields.take_mapping("attributes") {
            fields.report(Reason::GroupSetting, &format!("{key}={}", item.display_value()));
        }
        if fields.take_non_empty("subscriptionDataSet").is_some() {
            fields.report(Reason::GroupSetting, "subscriptionDataSet");
        }
        let is_ordered = fields.take_bool("consumeMessageOrderly", Reason::GroupSetting);
        take_number(&mut fields, "groupSysFlag", |flags| flags & !AGENT_FLAGS == 0);
        let retries =
            take_number(&mut fields, "retryMaxTimes", |limit| limit <= MAX_RETRIES).unwrap_or(DEFAULT_RETRIES);
        let on_first_broker = *self.settings_by_group.entry(name.to_owned()).or_insert((is_ordered, retries));
        if is_ordered != on_first_broker.0 {
            fields.report(Reason::BrokersDiffer, "consumeMessageOrderly");
        }
        if retries != on_first_broker.1 {
            fields.report(Reason::BrokersDiffer, "retryMaxTimes");
        }
    }

    /// Returns the `groups` list of the values. Omits groups that are blocked or have an invalid name.
    pub(super) fn to_values(&self, warnings: &mut Warnings) -> Vec<Value> {
        let mut items = Vec::new();
        for (name, &(is_ordered, retries)) in &self.settings_by_group {
            if self.blocked_groups.contains(name) {
                continue;
            }
            if format::CONSUMER_GROUP.accepts(name) {
                let ordered = if is_ordered { true.into() } else { Value::Null };
                let retries = if retries == DEFAULT_RETRIES { Value::Null } else { retries.into() };
                items.push(mapping([("name", name.as_str().into()), ("ordered", ordered), ("retryMaxTimes", retries)]));
            } else {
                warnings.add(Reason::InvalidGroupName, name);
            }
        }
        items
    }
}

/// Removes and returns a number. A value that the values cannot express is reported instead.
fn take_number(fields: &mut MappingReader<'_>, key: &str, is_supported: fn(i64) -> bool) -> Option<i64> {
    let item = fields.take(key)?;
    let number = item.as_non_negative_int().filter(|number| is_supported(*number));
    if number.is_none() {
        fields.report(Reason::GroupSetting, &format!("{key}: {}", item.display_value()));
    }
    number
}
