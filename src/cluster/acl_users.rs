//! The ACL users in the values as permissions, and the file in which the ACL sync receives them.

use std::collections::{BTreeMap, BTreeSet};

use super::Cluster;
use super::samples::{self, Sample};
use crate::values::{AccessRule, Permission, SyncMode};

/// The user of values without `acl.users`.
pub(crate) const DEFAULT_USER: &str = "app";

/// The line of the sync's file that keeps an undeclared [`DEFAULT_USER`].
const KEEP_DEFAULT: &str = "keep app";

/// The key of the file in the sync's ConfigMap.
pub(crate) const SYNC_FILE: &str = "users";

/// The directory of the administrator's Secret in the sync's volume. No Secret can have this name.
pub(crate) const ADMIN_DIR: &str = "ADMIN";

/// The label `app.kubernetes.io/component` of the sync's objects.
pub(crate) const SYNC_COMPONENT: &str = "acl-sync";

/// The variable with the port on which the sync answers Prometheus.
pub(crate) const METRICS_PORT_VARIABLE: &str = "METRICS_PORT";

/// The JVM option that names the first broker group, from which a new group copies its ACL users.
pub(crate) const USER_SOURCE_OPTION: &str = "-Drmq.acl.firstGroup";

/// How long a proxy caches an idle user while the sync runs.
pub(crate) const PROXY_CACHE_SECONDS: u32 = 60;

/// The resources on which a monitor has the action `List`. `rmq`'s ACL provider accepts that action for statistics,
/// because `Get` would also allow reading messages.
const MONITORED_RESOURCES: [&str; 3] = ["Cluster:*", "Group:*", "Topic:*"];
const LIST: &str = "List";
/// Stands in place of the actions, and denies both `Pub` and `Sub`.
const DENY: &str = "Deny";
pub(crate) const PUB: &str = "Pub";
pub(crate) const SUB: &str = "Sub";

/// The ACL users of a cluster, and how far brokers follow them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeclaredUsers {
    pub(crate) mode: SyncMode,
    pub(crate) users: BTreeMap<String, DeclaredUser>,
    /// True if the values do not set `acl.users`, so the default user stays on the brokers that have it.
    pub(crate) keeps_default: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DeclaredUser {
    /// The Secret with the password. Empty if it is unknown.
    pub(crate) secret: String,
    /// The allowed actions on each resource, such as `Pub` on `Topic:pay*`.
    pub(crate) permissions: BTreeMap<String, BTreeSet<String>>,
    pub(crate) is_monitor: bool,
    /// The prefixes of other users' test topics and groups, if a shorter prefix in `permissions` would match them.
    pub(crate) denied: Vec<&'static str>,
    /// The user's own test topic and group. Only the values tell it.
    pub(crate) sample: Option<Sample>,
}

impl DeclaredUser {
    pub(crate) fn allow(&mut self, resource: String, action: &str) {
        self.permissions.entry(resource).or_default().insert(action.to_owned());
    }

    /// Returns true if the user may perform the action on everything that `resource` matches.
    pub(crate) fn may(&self, action: &str, resource: &str) -> bool {
        let allows = |key: &str| self.permissions.get(key).is_some_and(|actions| actions.contains(action));
        let name = resource.trim_end_matches('*');
        let mut prefixes = (0..=name.len()).filter_map(|length| name.get(..length));
        allows(resource) || prefixes.any(|prefix| allows(&format!("{prefix}*")))
    }

    fn add_rule(&mut self, rule: &AccessRule) {
        let resource =
            if rule.topic.is_empty() { format!("Group:{}", rule.group) } else { format!("Topic:{}", rule.topic) };
        if rule.allow != Permission::Subscribe {
            self.allow(resource.clone(), PUB);
        }
        if rule.allow != Permission::Publish {
            self.allow(resource, SUB);
        }
    }
}

impl DeclaredUsers {
    /// Returns the names of the users' Secrets.
    pub(crate) fn secrets(&self) -> BTreeSet<&str> {
        let mut secrets = BTreeSet::new();
        secrets.extend(self.users.values().map(|user| user.secret.as_str()));
        secrets
    }

    /// Returns the sync's file: `sync MODE`, an optional `keep app`, and a line `user NAME SECRET RESOURCE=ACTION,ACTION …` for each user.
    pub(crate) fn to_sync_file(&self) -> String {
        let mut text = format!("sync {}\n", self.mode.as_str());
        if self.keeps_default {
            text.extend([KEEP_DEFAULT, "\n"]);
        }
        for (name, user) in &self.users {
            text.extend(["user ", name, " ", &user.secret]);
            for (resource, actions) in &user.permissions {
                text.extend([" ", resource, "=", &actions.iter().map(String::as_str).collect::<Vec<_>>().join(",")]);
            }
            for resource in MONITORED_RESOURCES.into_iter().filter(|_| user.is_monitor) {
                text.extend([" ", resource, "=", LIST]);
            }
            for resource in &user.denied {
                text.extend([" ", resource, "=", DENY]);
            }
            text.push('\n');
        }
        text
    }

    /// Parses the result of [`Self::to_sync_file`]. Returns `None` for any other text.
    pub(crate) fn from_sync_file(text: &str) -> Option<Self> {
        let mut lines = text.lines().peekable();
        let mode = SyncMode::parse(lines.next()?.strip_prefix("sync ")?)?;
        let keeps_default = lines.next_if_eq(&KEEP_DEFAULT).is_some();
        let mut users = BTreeMap::new();
        for line in lines {
            let mut words = line.strip_prefix("user ")?.split(' ');
            let (name, secret) = (words.next()?, words.next()?);
            let mut user = DeclaredUser { secret: secret.to_owned(), ..DeclaredUser::default() };
            for word in words {
                let (resource, actions) = word.split_once('=')?;
                for action in actions.split(',') {
                    match action {
                        LIST => user.is_monitor = true,
                        DENY => user.denied.push(samples::RESOURCES.into_iter().find(|it| *it == resource)?),
                        PUB | SUB => user.allow(resource.to_owned(), action),
                        _ => return None,
                    }
                }
            }
            users.insert(name.to_owned(), user);
        }
        let parsed = Self { mode, users, keeps_default };
        (mode != SyncMode::Create && parsed.to_sync_file() == text).then_some(parsed)
    }
}

impl Cluster {
    /// Returns the mode of the ACL sync; `None` without ACL, or with `acl.sync: create`.
    pub(crate) fn acl_sync(&self) -> Option<SyncMode> {
        Some(self.acl.as_ref()?.sync).filter(|mode| *mode != SyncMode::Create)
    }

    /// Returns the ACL users; `None` without ACL.
    pub(crate) fn declared_users(&self) -> Option<DeclaredUsers> {
        let (mut users, taken) = (BTreeMap::new(), self.declared_sample_names());
        for user in &self.acl.as_ref()?.users {
            let is_monitor = user.monitor && self.acl_sync().is_some();
            let mut declared = DeclaredUser { secret: user.secret.clone(), is_monitor, ..DeclaredUser::default() };
            for rule in &user.rules {
                declared.add_rule(rule);
            }
            self.add_sample(&user.name, &mut declared, &taken);
            users.insert(user.name.clone(), declared);
        }
        let mode = self.acl_sync().unwrap_or(SyncMode::Create);
        Some(DeclaredUsers {
            mode,
            keeps_default: users.is_empty() && !self.lists_acl_users && mode == SyncMode::Managed,
            users,
        })
    }
}
