//! What an account may do in the old cluster, where a named rule replaces the default permission.
//!
//! Sources: `Permission` and `PlainPermissionManager.checkPerm` of RocketMQ 4.9.7.

use std::collections::BTreeMap;

use crate::pipeline::import::fields::Fields;
use crate::pipeline::import::item::{Item, Shape};
use crate::pipeline::import::reasons::Reason;
use crate::pipeline::import::remarks::first_word;
use crate::pipeline::import::system::RETRY_PREFIX;

/// A set of `PUB` and `SUB`.
pub(super) type Actions = u8;
pub(super) const DENY: Actions = 0;
pub(super) const PUB: Actions = 1;
pub(super) const SUB: Actions = 2;
pub(super) const BOTH: Actions = PUB | SUB;

/// The permissions for topics, or those for consumer groups.
#[derive(Default, PartialEq)]
pub(super) struct Access {
    pub(super) default: Actions,
    pub(super) named: BTreeMap<String, Actions>,
}

#[derive(Default, PartialEq)]
pub(super) struct Rights {
    pub(super) topics: Access,
    pub(super) groups: Access,
}

impl Rights {
    pub(super) fn read(fields: &mut Fields<'_>, is_admin: bool) -> Self {
        let mut rights = Self::default();
        rights.topics.default = default(fields, "defaultTopicPerm");
        rights.groups.default = default(fields, "defaultGroupPerm");
        let mut has_rules = false;
        // RocketMQ puts both lists into one map in this order, so the last rule for a resource wins.
        for key in ["groupPerms", "topicPerms"] {
            let Some(list) = fields.take_filled(key) else { continue };
            has_rules = true;
            match &list.shape {
                Shape::List(rules) => rules.iter().for_each(|rule| rights.add(key, rule, fields)),
                _ => rights.unreadable(key, &list, fields),
            }
        }
        // RocketMQ 4 applies the permissions of an administrator only if it has named rules.
        if is_admin && !has_rules {
            (rights.topics.default, rights.groups.default) = (BOTH, BOTH);
        }
        rights
    }

    fn of(&mut self, key: &str) -> &mut Access {
        if key == "groupPerms" { &mut self.groups } else { &mut self.topics }
    }

    fn add(&mut self, key: &str, rule: &Item, fields: &mut Fields<'_>) {
        let parts: Vec<&str> = rule.text().unwrap_or_default().split('=').filter(|part| !part.is_empty()).collect();
        let [name, word] = parts[..] else { return self.unreadable(key, rule, fields) };
        let name = trim(name);
        let detail = || format!("{key}: {}, {}", first_word(name), rule.place);
        let actions = parse(word).unwrap_or_else(|| {
            fields.report(Reason::UnknownPermission, &detail());
            DENY
        });
        if name.contains('*') {
            return fields.report(Reason::WildcardRule, &detail());
        }
        // ACL 1.0 stores the rule for a group as a rule for its retry topic.
        let (access, resource) = match name.strip_prefix(RETRY_PREFIX) {
            Some(group) if key == "topicPerms" => (&mut self.groups, group),
            _ => (self.of(key), name),
        };
        if access.named.insert(resource.to_owned(), actions).is_some_and(|earlier| earlier != actions) {
            fields.report(Reason::DuplicateRule, &detail());
        }
    }

    /// Reports a malformed rule. It may be a restriction, so the default permission no longer applies.
    fn unreadable(&mut self, key: &str, rule: &Item, fields: &mut Fields<'_>) {
        let start = match &rule.shape {
            Shape::Map(entries) => entries.first().map(|(name, _)| name.as_str()),
            _ => rule.text(),
        };
        let start = start.map_or_else(|| "…".to_owned(), first_word);
        fields.report(Reason::MalformedRule, &format!("{key}: {start}, {}", rule.place));
        self.of(key).default = DENY;
    }

    /// Returns true if the account may use every topic and every consumer group.
    pub(super) fn is_everything(&self) -> bool {
        self.topics.everywhere() == BOTH && self.groups.everywhere() & SUB != 0
    }

    /// Returns the intersection of the given permissions.
    pub(super) fn common(all: &[&Self]) -> Self {
        Self {
            topics: Access::common(all.iter().map(|rights| &rights.topics)),
            groups: Access::common(all.iter().map(|rights| &rights.groups)),
        }
    }
}

impl Access {
    /// Returns the actions that are allowed on every resource.
    pub(super) fn everywhere(&self) -> Actions {
        self.named.values().fold(self.default, |actions, named| actions & named)
    }

    fn common<'a>(all: impl ExactSizeIterator<Item = &'a Self>) -> Self {
        let (total, mut default) = (all.len(), BOTH);
        let mut named: BTreeMap<&str, (Actions, usize)> = BTreeMap::new();
        for access in all {
            default &= access.default;
            for (name, actions) in &access.named {
                let (common, count) = named.entry(name).or_insert((BOTH, 0));
                *common &= actions;
                *count += 1;
            }
        }
        // Where a definition has no rule for a resource, its default applies.
        let limited = |(actions, count)| if count == total { actions } else { actions & default };
        Self { default, named: named.into_iter().map(|(name, found)| (name.to_owned(), limited(found))).collect() }
    }
}

fn default(fields: &mut Fields<'_>, key: &str) -> Actions {
    let Some(item) = fields.take_filled(key) else { return DENY };
    item.text().and_then(parse).unwrap_or_else(|| {
        fields.report(Reason::UnknownPermission, &format!("{key}, {}", item.place));
        DENY
    })
}

/// Parses a permission. RocketMQ treats every other word as `DENY`, including `ANY` and `pub`.
fn parse(word: &str) -> Option<Actions> {
    match trim(word) {
        "DENY" => Some(DENY),
        "PUB" => Some(PUB),
        "SUB" => Some(SUB),
        "PUB|SUB" | "SUB|PUB" => Some(BOTH),
        _ => None,
    }
}

/// Trims as Java does, which keeps a no-break space.
fn trim(text: &str) -> &str {
    text.trim_matches(|letter| letter <= ' ')
}
