//! Chooses the ACL user of a sample client, with a topic and a consumer group that its rules allow.

use std::collections::BTreeSet;

use super::{DEFAULT_CONSUMER_GROUP, DEFAULT_TOPIC};
use crate::cluster::Cluster;
use crate::cluster::acl_users::{DeclaredUser, DeclaredUsers, PUB, SUB};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::values::MessageType;

/// The ACL users and topics in the values.
#[derive(Clone, Debug)]
pub(crate) struct AclUsers {
    declared: DeclaredUsers,
    /// The users to choose from, in the order of the values.
    candidates: Vec<String>,
    first_normal_topic: Option<String>,
    normal_topics: BTreeSet<String>,
    /// The sample client cannot use these, because it sends normal messages.
    other_topics: BTreeSet<String>,
}

/// What a sample client uses.
pub(super) struct Choice {
    pub(super) user: String,
    pub(super) secret: String,
    pub(super) topic: String,
    pub(super) is_topic_declared: bool,
    pub(super) group: String,
}

impl AclUsers {
    /// Returns `None` without ACL.
    pub(crate) fn new(cluster: &Cluster) -> Option<Self> {
        let mut users = Self {
            declared: cluster.declared_users()?,
            candidates: cluster.acl.as_ref()?.users.iter().map(|user| user.name.clone()).collect(),
            first_normal_topic: None,
            normal_topics: BTreeSet::new(),
            other_topics: BTreeSet::new(),
        };
        for topic in cluster.topics.iter().flat_map(|topics| &topics.topics) {
            if topic.r#type == MessageType::Normal {
                users.first_normal_topic.get_or_insert_with(|| topic.name.clone());
                users.normal_topics.insert(topic.name.clone());
            } else {
                users.other_topics.insert(topic.name.clone());
            }
        }
        Some(users)
    }

    /// Restricts the choice to one user. `users` is `None` for manifests, and without ACL.
    #[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only the command line can name a user"))]
    pub(crate) fn select(users: Option<&mut Self>, name: &str) -> Result<(), Diagnostics> {
        let candidates = users.map(|users| &mut users.candidates);
        let suggestion = candidates.as_ref().and_then(|names| nearest(name, names.iter().map(String::as_str)));
        let help = suggestion.map_or_else(
            || msg!("pass values that enable ACL and list this user"),
            |user| Message::suggestion(name, user),
        );
        if let Some(names) = candidates.filter(|names| names.iter().any(|other| other == name)) {
            *names = vec![name.to_owned()];
            return Ok(());
        }
        let message = msg!("`acl.users` has no user `{}`", name.escape_debug());
        Err(Diagnostic::error(code::NOT_THERE, message).help(help).into())
    }

    /// Returns the first user that can run a sample client, or a warning if there are users and none of them can.
    pub(super) fn choose(&self) -> Result<Choice, Diagnostics> {
        if let Some(choice) = self.candidates.iter().find_map(|name| self.choice_for(name)) {
            return Ok(choice);
        }
        if self.candidates.is_empty() {
            return Err(Diagnostics::new());
        }
        let warning = Diagnostic::warning(code::OUTCOME_UNKNOWN, "the ACL rules do not allow this sample client");
        Err(warning.help("its user needs `pubSub` on a topic of type `normal`, and `sub` on a consumer group").into())
    }

    fn choice_for(&self, name: &str) -> Option<Choice> {
        let user = self.declared.users.get(name)?;
        let mut topics: Vec<String> = self.first_normal_topic.iter().cloned().collect();
        topics.extend(names(user, "Topic:", &self.normal_topics, DEFAULT_TOPIC));
        topics.retain(|topic| {
            let resource = format!("Topic:{topic}");
            user.may(PUB, &resource) && user.may(SUB, &resource) && !self.other_topics.contains(topic)
        });
        let declared_topic = topics.iter().find(|topic| self.normal_topics.contains(*topic));
        let groups = names(user, "Group:", &BTreeSet::new(), DEFAULT_CONSUMER_GROUP);
        Some(Choice {
            user: name.to_owned(),
            secret: user.secret.clone(),
            topic: declared_topic.or(topics.first())?.clone(),
            is_topic_declared: declared_topic.is_some(),
            group: groups.into_iter().find(|group| user.may(SUB, &format!("Group:{group}")))?,
        })
    }
}

/// Returns one name for each of a user's resources of a `kind`. For a prefix, that is a `declared` name if one matches.
fn names(user: &DeclaredUser, kind: &str, declared: &BTreeSet<String>, default: &str) -> Vec<String> {
    let mut names = Vec::new();
    for name in user.permissions.keys().filter_map(|resource| resource.strip_prefix(kind)) {
        let Some(prefix) = name.strip_suffix('*') else {
            names.push(name.to_owned());
            continue;
        };
        let matching = declared.range(prefix.to_owned()..).next().filter(|name| name.starts_with(prefix));
        names.push(matching.cloned().unwrap_or_else(|| format!("{prefix}{default}")));
    }
    names
}
