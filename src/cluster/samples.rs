//! The private test topic and consumer group of each ACL user, which the sample clients use instead of real ones.
//!
//! They give a user no way to another user that its own rules do not already give:
//!
//! - The user may send there only if it may send to some topic, and receive only if it may consume some topic.
//! - A prefix such as `r*` would match them by accident, so the ACL sync denies that. `*` matches real names too.

use std::collections::BTreeSet;

use super::Cluster;
use super::acl_users::{DeclaredUser, PUB, SUB};
use crate::k8s::digest;

/// The start of each test topic and group. The agent treats such groups as transient.
pub(crate) const PREFIX: &str = "rmq-sample-";

/// The resources that cover all test topics and groups, and the dead letters of those groups.
pub(super) const RESOURCES: [&str; 3] = ["Group:rmq-sample-*", "Topic:%DLQ%rmq-sample-*", "Topic:rmq-sample-*"];

/// The POP retry topic `%RETRY%NAME+NAME` may have 127 characters, which leaves 48 for the user and the cluster.
const MAX_USER_LENGTH: usize = 48 - 1 - CLUSTER_DIGITS;
const USER_DIGITS: usize = 16;
const CLUSTER_DIGITS: usize = 8;

/// A user's test topic and consumer group, and what the user may do with them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sample {
    /// The name of both the topic and the group.
    pub(crate) name: String,
    pub(crate) sends: bool,
    pub(crate) receives: bool,
}

impl Cluster {
    /// Returns the names that the values declare themselves, and that are therefore no test topic or group.
    pub(super) fn declared_sample_names(&self) -> BTreeSet<&str> {
        let topics = self.values.topics.iter().map(|topic| topic.name.as_str());
        let groups = self.values.groups.iter().map(|group| group.name.as_str());
        topics.chain(groups).filter(|name| name.starts_with(PREFIX)).collect()
    }

    /// Gives a user its test topic and group. Without the ACL sync, an existing user gets no new rule, so it has them
    /// only as far as its own rules match them.
    pub(super) fn add_sample(&self, user_name: &str, user: &mut DeclaredUser, taken: &BTreeSet<&str>) {
        let mut name = base_name(user_name);
        if !self.name_servers.joined.is_empty() {
            // Producers would otherwise also send to the other cluster's user of this name.
            name = with_digest(&name, &self.cluster_name, CLUSTER_DIGITS);
        }
        let is_free = !taken.contains(name.as_str());
        if self.acl_sync().is_some() {
            user.denied = RESOURCES.into_iter().filter(|resource| matches_by_accident(user, resource)).collect();
            for (resource, action) in permissions(user, &name).into_iter().filter(|_| is_free) {
                user.allow(resource, action);
            }
        }
        let (topic, group) = (format!("Topic:{name}"), format!("Group:{name}"));
        let (sends, receives) = (user.may(PUB, &topic), user.may(SUB, &topic) && user.may(SUB, &group));
        user.sample = (is_free && (sends || receives)).then_some(Sample { name, sends, receives });
    }

    /// Returns the test topics and groups of all users.
    pub(super) fn samples(&self) -> Vec<Sample> {
        self.declared_users().into_iter().flat_map(|all| all.users.into_values()).filter_map(|it| it.sample).collect()
    }
}

/// Returns the argument with which the topics Job creates a test topic. ACL needs RocketMQ 5, so it has a type.
pub(crate) fn topic_argument(name: &str) -> String {
    format!("topic {name} 1 NORMAL")
}

/// Returns true if this argument of the topics Job only creates a test topic or group.
pub(crate) fn is_argument(argument: &str) -> bool {
    let name = argument.split(' ').nth(1).unwrap_or_default();
    name.starts_with(PREFIX) && (argument == topic_argument(name) || argument.strip_prefix("group ") == Some(name))
}

/// Removes the permissions that [`Cluster::add_sample`] gives this user. Any other rule for a test topic remains.
pub(crate) fn remove_permissions(user_name: &str, user: &mut DeclaredUser) {
    let base = base_name(user_name);
    let is_own = |name: &str| name == base || without_digest(name, CLUSTER_DIGITS) == Some(&base);
    let own = user.permissions.extract_if(.., |resource, _| is_own(name_of(resource))).collect::<Vec<_>>();
    let directions = permissions(user, "");
    for (resource, actions) in own {
        let is_implied = |action| directions.iter().any(|it| resource.starts_with(&it.0) && it.1 == action);
        for action in actions.iter().filter(|action| !is_implied(action.as_str())) {
            user.allow(resource.clone(), action);
        }
    }
}

/// Returns the resources and actions for the directions that the user's rules allow. A consumer needs two rules.
fn permissions(user: &DeclaredUser, name: &str) -> Vec<(String, &'static str)> {
    let has = |kind: &str, action: &str| {
        user.permissions.iter().any(|(resource, actions)| resource.starts_with(kind) && actions.contains(action))
    };
    let mut permissions = Vec::new();
    if has("Topic:", PUB) {
        permissions.push((format!("Topic:{name}"), PUB));
    }
    if has("Topic:", SUB) && has("Group:", SUB) {
        permissions.extend([(format!("Topic:{name}"), SUB), (format!("Group:{name}"), SUB)]);
    }
    permissions
}

/// Returns true if the user has a prefix that covers one of the [`RESOURCES`], but is neither it nor `*`.
fn matches_by_accident(user: &DeclaredUser, resource: &str) -> bool {
    let kind = resource.trim_end_matches('*').trim_end_matches(PREFIX);
    let has_prefix =
        |length| PREFIX.get(..length).is_some_and(|start| user.permissions.contains_key(&format!("{kind}{start}*")));
    !has_prefix(PREFIX.len()) && (1..PREFIX.len()).any(has_prefix)
}

fn name_of(resource: &str) -> &str {
    resource.split_once(':').map_or(resource, |(_, name)| name)
}

/// Returns `rmq-sample-USER`. A digest is appended if the user's name must be changed, or if it ends like a digest.
fn base_name(user: &str) -> String {
    let has_digest = [USER_DIGITS, CLUSTER_DIGITS].into_iter().any(|digits| without_digest(user, digits).is_some());
    if user.len() <= MAX_USER_LENGTH && !user.contains('.') && !has_digest {
        return format!("{PREFIX}{user}");
    }
    let start: String = user.replace('.', "-").chars().take(MAX_USER_LENGTH - 1 - USER_DIGITS).collect();
    with_digest(&format!("{PREFIX}{start}"), user, USER_DIGITS)
}

fn with_digest(name: &str, text: &str, digits: usize) -> String {
    format!("{name}-{:.digits$}", digest::hex(text.as_bytes()))
}

fn without_digest(name: &str, digits: usize) -> Option<&str> {
    let (start, end) = name.rsplit_once('-')?;
    (end.len() == digits && end.bytes().all(|byte| byte.is_ascii_hexdigit())).then_some(start)
}
