//! Converts ACL 1.0 permissions to the `rules` of the values, which are additive and cannot deny access.
//!
//! The rule for `*` therefore gets only the actions that the old cluster allows on every resource. If the default
//! permission was wider, each imported topic or consumer group gets a rule of its own.

use std::collections::BTreeSet;

use super::permissions::{Actions, PUB, PUB_SUB, Permissions, ResourcePermissions, SUB};
use crate::import::reasons::Reason;
use crate::import::warnings::{Warnings, first_word};
use crate::values::Permission;
use crate::values::schema::format;
use crate::yaml::{Value, mapping};

/// The total size limit for the per-resource rules that replace a default permission.
///
/// The rules are stored in the brokers' ConfigMap, which is limited to 1 MiB.
/// Without this limit, the output would grow with the number of accounts times the number of topics.
const MAX_ADDED_RULE_BYTES: usize = 128 * 1024;
/// The size of one rule in the brokers' ConfigMap, in bytes, without the resource name.
const RULE_OVERHEAD_BYTES: usize = 16;

/// The resource type that a rule applies to: topics or consumer groups.
struct ResourceKind<'a> {
    /// The key of a rule in the values: `topic` or `group`.
    values_key: &'static str,
    /// The key in `plain_acl.yml`: `topicPerms` or `groupPerms`.
    acl_v1_key: &'static str,
    /// The actions that RocketMQ checks for this kind.
    checked_actions: Actions,
    imported_names: Vec<&'a str>,
    /// The consumer groups that must not be created, and that no rule may therefore name.
    blocked_groups: &'a BTreeSet<String>,
    /// The bytes needed to add one rule for every imported resource of this kind.
    total_rule_bytes: usize,
}

/// Converts the permissions of all accounts to rules. The accounts share one `MAX_ADDED_RULE_BYTES` limit.
pub(in crate::import) struct RuleConverter<'a> {
    kinds: [ResourceKind<'a>; 2],
    /// The unused part of `MAX_ADDED_RULE_BYTES`.
    bytes_left: usize,
}

impl<'a> RuleConverter<'a> {
    /// Creates a converter from the names of the imported topics and the names of the imported consumer groups.
    pub(in crate::import) fn new(
        topics: Vec<&'a str>,
        groups: Vec<&'a str>,
        blocked_groups: &'a BTreeSet<String>,
    ) -> Self {
        let kind = |values_key, acl_v1_key, checked_actions, imported_names: Vec<&'a str>| {
            let total_rule_bytes = imported_names.iter().map(|name| name.len() + RULE_OVERHEAD_BYTES).sum();
            ResourceKind { values_key, acl_v1_key, checked_actions, imported_names, blocked_groups, total_rule_bytes }
        };
        let kinds = [kind("topic", "topicPerms", PUB_SUB, topics), kind("group", "groupPerms", SUB, groups)];
        Self { kinds, bytes_left: MAX_ADDED_RULE_BYTES }
    }

    /// Returns the `rules` of an account for the values.
    ///
    /// A restriction is a named rule that allows less than the default permission. The values cannot express one, so
    /// the rule for `*` is narrowed, with a warning. If `bytes_left` allows, each imported resource without a rule then
    /// gets its own rule with the default permission.
    pub(super) fn convert(&mut self, account: &str, permissions: &Permissions, warnings: &mut Warnings) -> Vec<Value> {
        let kinds_with_permissions = || self.kinds.iter().zip([&permissions.topics, &permissions.groups]);
        let mut rules: Vec<Value> = kinds_with_permissions()
            .filter_map(|(kind, resources)| kind.build_rule("*", resources.allowed_everywhere()))
            .collect();
        for (kind, resources) in kinds_with_permissions() {
            rules.extend(kind.convert_named_rules(account, resources, warnings));
            let is_restriction =
                |(_, actions): &(&String, &Actions)| kind.grants_more_than(resources.default, **actions);
            let mut restrictions = resources.by_name.iter().filter(is_restriction).peekable();
            if restrictions.peek().is_none() {
                continue;
            }
            let can_expand_default = kind.total_rule_bytes > 0 && kind.total_rule_bytes <= self.bytes_left;
            if can_expand_default {
                self.bytes_left -= kind.total_rule_bytes;
                let names_without_rule =
                    kind.imported_names.iter().filter(|name| !resources.by_name.contains_key(**name));
                rules.extend(names_without_rule.filter_map(|name| kind.build_rule(name, resources.default)));
            }
            let reason =
                if can_expand_default { Reason::DefaultPermissionExpanded } else { Reason::DefaultPermissionReduced };
            for (name, actions) in restrictions {
                warnings.add_with_detail(reason, account, &kind.format_old_rule(name, *actions));
            }
        }
        rules
    }
}

impl ResourceKind<'_> {
    /// Converts an account's rules for named resources. A rule with an invalid name is skipped, and reported if the
    /// account loses access as a result.
    fn convert_named_rules(
        &self,
        account: &str,
        resources: &ResourcePermissions,
        warnings: &mut Warnings,
    ) -> Vec<Value> {
        let (everywhere, mut rules) = (resources.allowed_everywhere(), Vec::new());
        let is_topic = self.values_key == "topic";
        let name_format = if is_topic { &format::TOPIC_RESOURCE } else { &format::RESOURCE };
        for (name, actions) in &resources.by_name {
            let group = if is_topic { name.strip_prefix(format::DEAD_LETTER_PREFIX) } else { Some(name.as_str()) };
            if group.is_some_and(|group| self.blocked_groups.contains(group)) {
                warnings.add_with_detail(Reason::BlockedGroupRule, account, &self.format_old_rule(name, *actions));
            } else if !name.is_empty() && name_format.accepts(name) {
                rules.extend(self.build_rule(name, *actions));
            } else if self.grants_more_than(*actions, everywhere) {
                warnings.add_with_detail(Reason::InvalidRuleName, account, &self.format_old_rule(name, *actions));
            }
        }
        rules
    }

    /// Returns true if `actions` allows an action that `other` does not. Only `checked_actions` are compared.
    fn grants_more_than(&self, actions: Actions, other: Actions) -> bool {
        actions & !other & self.checked_actions != 0
    }

    /// Returns the values rule that allows `actions` on the resource `name`, or `None` if no action is allowed.
    fn build_rule(&self, name: &str, actions: Actions) -> Option<Value> {
        let allow = match actions {
            PUB_SUB => Permission::Both,
            PUB => Permission::Publish,
            SUB => Permission::Subscribe,
            _ => return None,
        };
        Some(mapping([(self.values_key, name.into()), ("allow", allow.as_str().into())]))
    }

    /// Formats a rule in ACL 1.0 syntax for a warning, such as `topicPerms: orders=SUB`.
    fn format_old_rule(&self, name: &str, actions: Actions) -> String {
        let permission = match actions {
            PUB_SUB => "PUB|SUB",
            PUB => "PUB",
            SUB => "SUB",
            _ => "DENY",
        };
        format!("{}: {}={permission}", self.acl_v1_key, first_word(name))
    }
}
