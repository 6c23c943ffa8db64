//! The ACL 1.0 permissions of an account. A rule for a named resource overrides the default permission.
//!
//! Sources: `Permission` and `PlainPermissionManager.checkPerm` of RocketMQ 4.9.7.

use std::collections::BTreeMap;

use crate::import::fields::MappingReader;
use crate::import::item::{Content, Item};
use crate::import::reasons::Reason;
use crate::import::system::RETRY_PREFIX;
use crate::import::warnings::first_word;

/// A bit set of the actions `PUB` and `SUB`.
pub(super) type Actions = u8;
/// The empty set of actions: the account may neither publish nor subscribe.
pub(super) const DENY: Actions = 0;
/// The permission to publish messages.
pub(super) const PUB: Actions = 1;
/// The permission to subscribe, that is, to consume messages.
pub(super) const SUB: Actions = 2;
pub(super) const PUB_SUB: Actions = PUB | SUB;

/// An account's permissions for one resource type: topics or consumer groups.
#[derive(Default, PartialEq)]
pub(super) struct ResourcePermissions {
    /// The actions allowed on a resource that has no entry in `by_name`.
    pub(super) default: Actions,
    pub(super) by_name: BTreeMap<String, Actions>,
}

#[derive(Default, PartialEq)]
pub(super) struct Permissions {
    pub(super) topics: ResourcePermissions,
    pub(super) groups: ResourcePermissions,
}

impl Permissions {
    pub(super) fn read(fields: &mut MappingReader<'_>, is_admin: bool) -> Self {
        let mut permissions = Self::default();
        permissions.topics.default = take_default_permission(fields, "defaultTopicPerm");
        permissions.groups.default = take_default_permission(fields, "defaultGroupPerm");
        let mut has_rules = false;
        // RocketMQ puts both lists into one map in this order, so the last rule for a resource wins.
        for key in ["groupPerms", "topicPerms"] {
            let Some(list) = fields.take_non_empty(key) else { continue };
            has_rules = true;
            match &list.content {
                Content::List(rules) => rules.iter().for_each(|rule| permissions.add_rule(key, rule, fields)),
                _ => permissions.report_malformed(key, &list, fields),
            }
        }
        // RocketMQ 4 restricts an administrator only if the account has rules for named resources.
        if is_admin && !has_rules {
            (permissions.topics.default, permissions.groups.default) = (PUB_SUB, PUB_SUB);
        }
        permissions
    }

    /// Returns the permissions that the ACL file key `groupPerms` or `topicPerms` configures.
    fn resource_permissions_mut(&mut self, key: &str) -> &mut ResourcePermissions {
        if key == "groupPerms" { &mut self.groups } else { &mut self.topics }
    }

    /// Adds one `NAME=PERMISSION` rule from the list `key`, which is `groupPerms` or `topicPerms`.
    fn add_rule(&mut self, key: &str, rule: &Item, fields: &mut MappingReader<'_>) {
        let parts: Vec<&str> = rule.text().unwrap_or_default().split('=').filter(|part| !part.is_empty()).collect();
        let [name, permission] = parts[..] else { return self.report_malformed(key, rule, fields) };
        let name = trim_like_java(name);
        let detail = || format!("{key}: {}, {}", first_word(name), rule.location);
        let actions = parse_permission(permission).unwrap_or_else(|| {
            fields.report(Reason::UnknownPermission, &detail());
            DENY
        });
        if name.contains('*') {
            return fields.report(Reason::WildcardRule, &detail());
        }
        // ACL 1.0 stores the rule for a group as a rule for its retry topic.
        let (resources, resource) = match name.strip_prefix(RETRY_PREFIX) {
            Some(group) if key == "topicPerms" => (&mut self.groups, group),
            _ => (self.resource_permissions_mut(key), name),
        };
        if resources.by_name.insert(resource.to_owned(), actions).is_some_and(|earlier| earlier != actions) {
            fields.report(Reason::DuplicateRule, &detail());
        }
    }

    /// Reports a malformed rule, and sets the default permission to `DENY`.
    /// The rule may have been a restriction, so keeping the default could grant too much.
    fn report_malformed(&mut self, key: &str, rule: &Item, fields: &mut MappingReader<'_>) {
        // Show only the first word of the rule, because the rest may be a password.
        let start = match &rule.content {
            Content::Map(entries) => entries.first().map(|(name, _)| name.as_str()),
            _ => rule.text(),
        };
        let start = start.map_or_else(|| "…".to_owned(), first_word);
        fields.report(Reason::MalformedRule, &format!("{key}: {start}, {}", rule.location));
        self.resource_permissions_mut(key).default = DENY;
    }

    /// Returns true if the account may use every topic and every consumer group.
    pub(super) fn is_unrestricted(&self) -> bool {
        // RocketMQ checks only `SUB` for a consumer group.
        self.topics.allowed_everywhere() == PUB_SUB && self.groups.allowed_everywhere() & SUB != 0
    }

    /// Returns the intersection of the given permissions.
    pub(super) fn intersect(definitions: &[&Self]) -> Self {
        Self {
            topics: ResourcePermissions::intersect(definitions.iter().map(|permissions| &permissions.topics)),
            groups: ResourcePermissions::intersect(definitions.iter().map(|permissions| &permissions.groups)),
        }
    }
}

impl ResourcePermissions {
    /// Returns the actions that are allowed on every resource.
    pub(super) fn allowed_everywhere(&self) -> Actions {
        self.by_name.values().fold(self.default, |common, rule_actions| common & rule_actions)
    }

    /// Returns the permissions that every definition of an account grants.
    fn intersect<'a>(definitions: impl ExactSizeIterator<Item = &'a Self>) -> Self {
        let definition_count = definitions.len();
        let mut default = PUB_SUB;
        // For each resource: the actions that all its rules allow, and the number of definitions with a rule for it.
        let mut by_name: BTreeMap<&str, (Actions, usize)> = BTreeMap::new();
        for resources in definitions {
            default &= resources.default;
            for (name, actions) in &resources.by_name {
                let (common, count) = by_name.entry(name).or_insert((PUB_SUB, 0));
                *common &= actions;
                *count += 1;
            }
        }
        // If a definition of the account has no rule for a resource, that definition's default permission applies.
        let with_default_applied = |(name, (actions, rule_count)): (&str, (Actions, usize))| {
            let has_rule_everywhere = rule_count == definition_count;
            (name.to_owned(), if has_rule_everywhere { actions } else { actions & default })
        };
        Self { default, by_name: by_name.into_iter().map(with_default_applied).collect::<BTreeMap<_, _>>() }
    }
}

fn take_default_permission(fields: &mut MappingReader<'_>, key: &str) -> Actions {
    let Some(item) = fields.take_non_empty(key) else { return DENY };
    item.text().and_then(parse_permission).unwrap_or_else(|| {
        fields.report(Reason::UnknownPermission, &format!("{key}, {}", item.location));
        DENY
    })
}

/// Parses a permission. Returns `None` for an unknown word, such as `ANY` or `pub`, which RocketMQ treats as `DENY`.
fn parse_permission(permission: &str) -> Option<Actions> {
    match trim_like_java(permission) {
        "DENY" => Some(DENY),
        "PUB" => Some(PUB),
        "SUB" => Some(SUB),
        "PUB|SUB" | "SUB|PUB" => Some(PUB_SUB),
        _ => None,
    }
}

/// Trims a text as Java's `String.trim` does. Unlike `str::trim`, this keeps no-break spaces.
fn trim_like_java(text: &str) -> &str {
    text.trim_matches(|ch| ch <= ' ')
}
