//! Converts ACL 1.0 permissions to the `rules` of the values, which are additive and cannot deny access.
//!
//! The rule for `*` therefore gets only the actions that the old cluster allows on every resource. If the default
//! permission was wider, each imported topic or consumer group gets a rule of its own.

use super::permissions::{Actions, PUB, PUB_SUB, Permissions, ResourcePermissions, SUB};
use crate::pipeline::import::reasons::Reason;
use crate::pipeline::import::warnings::{Warnings, first_word};
use crate::values::Permission;
use crate::values::schema::format;
use crate::yaml::{Value, mapping};

/// How many bytes the added rules may take in the brokers' ConfigMap, which is limited to 1 MiB. This also keeps the
/// output from growing with accounts times topics.
const MAX_ADDED_RULE_BYTES: usize = 128 << 10;
/// The size of one rule in the brokers' ConfigMap, in bytes, without the resource name.
const RULE_OVERHEAD_BYTES: usize = 16;

/// The resource type that a rule applies to: topics or consumer groups.
struct ResourceKind<'a> {
    field: &'static str,
    old_field: &'static str,
    /// The actions that RocketMQ checks for this kind.
    checked: Actions,
    imported: Vec<&'a str>,
    /// The size of one rule for each imported resource.
    bytes: usize,
}

pub(super) struct RuleConverter<'a> {
    kinds: [ResourceKind<'a>; 2],
    bytes_left: usize,
}

impl<'a> RuleConverter<'a> {
    pub(super) fn new([topics, groups]: [Vec<&'a str>; 2]) -> Self {
        let kind = |field, old_field, checked, imported: Vec<&'a str>| {
            let bytes = imported.iter().map(|name| name.len() + RULE_OVERHEAD_BYTES).sum();
            ResourceKind { field, old_field, checked, imported, bytes }
        };
        let kinds = [kind("topic", "topicPerms", PUB_SUB, topics), kind("group", "groupPerms", SUB, groups)];
        Self { kinds, bytes_left: MAX_ADDED_RULE_BYTES }
    }

    /// Returns the rules of an account.
    pub(super) fn convert(&mut self, account: &str, permissions: &Permissions, warnings: &mut Warnings) -> Vec<Value> {
        let both = || self.kinds.iter().zip([&permissions.topics, &permissions.groups]);
        let mut rules: Vec<Value> =
            both().filter_map(|(kind, access)| kind.build_rule("*", access.allowed_everywhere())).collect();
        for (kind, access) in both() {
            rules.extend(kind.convert_named_rules(account, access, warnings));
            let is_restriction = |(_, actions): &(&String, &Actions)| kind.grants_more_than(access.default, **actions);
            let mut restrictions = access.named.iter().filter(is_restriction).peekable();
            let mut reason = Reason::DefaultReduced;
            if restrictions.peek().is_some() && (1..=self.bytes_left).contains(&kind.bytes) {
                self.bytes_left -= kind.bytes;
                reason = Reason::DefaultListed;
                let unnamed = kind.imported.iter().filter(|name| !access.named.contains_key(**name));
                rules.extend(unnamed.filter_map(|name| kind.build_rule(name, access.default)));
            }
            for (name, actions) in restrictions {
                warnings.add_with_detail(reason, account, &kind.format_old_rule(name, *actions));
            }
        }
        rules
    }
}

impl ResourceKind<'_> {
    fn convert_named_rules(&self, account: &str, access: &ResourcePermissions, warnings: &mut Warnings) -> Vec<Value> {
        let (everywhere, mut rules) = (access.allowed_everywhere(), Vec::new());
        for (name, actions) in &access.named {
            if !name.is_empty() && format::RESOURCE.accepts(name) {
                rules.extend(self.build_rule(name, *actions));
            } else if self.grants_more_than(*actions, everywhere) {
                warnings.add_with_detail(Reason::RuleName, account, &self.format_old_rule(name, *actions));
            }
        }
        rules
    }

    fn grants_more_than(&self, actions: Actions, other: Actions) -> bool {
        actions & !other & self.checked != 0
    }

    fn build_rule(&self, name: &str, actions: Actions) -> Option<Value> {
        let allow = match actions {
            PUB_SUB => Permission::Both,
            PUB => Permission::Publish,
            SUB => Permission::Subscribe,
            _ => return None,
        };
        Some(mapping([(self.field, name.into()), ("allow", allow.as_str().into())]))
    }

    fn format_old_rule(&self, name: &str, actions: Actions) -> String {
        let permission = match actions {
            PUB_SUB => "PUB|SUB",
            PUB => "PUB",
            SUB => "SUB",
            _ => "DENY",
        };
        format!("{}: {}={permission}", self.old_field, first_word(name))
    }
}
