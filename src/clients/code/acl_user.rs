//! Chooses the ACL user of a sample client, with its test topic and consumer group.

use crate::cluster::Cluster;
use crate::cluster::acl_users::DeclaredUsers;
use crate::cluster::samples::Sample;
use crate::diagnostic::{Diagnostic, Message, code, msg, nearest};
use crate::values::SyncMode;

/// The ACL users in the values.
#[derive(Clone, Debug)]
pub(crate) struct AclUsers {
    declared: DeclaredUsers,
    /// The users to choose from, in the order of the values.
    candidates: Vec<String>,
}

/// The ACL user of a sample client.
pub(super) struct Choice<'a> {
    pub(super) user: &'a str,
    pub(super) secret: &'a str,
    pub(super) sample: Option<&'a Sample>,
    /// True if the brokers follow changes of the user's rules.
    pub(super) is_synced: bool,
}

impl AclUsers {
    /// Returns `None` without ACL.
    pub(crate) fn new(cluster: &Cluster) -> Option<Self> {
        let candidates = cluster.acl.as_ref()?.users.iter().map(|user| user.name.clone()).collect();
        Some(Self { declared: cluster.declared_users()?, candidates })
    }

    /// Restricts the choice to one user, and warns if the values lack it. `users` is `None` for manifests, and without
    /// ACL.
    #[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only the command line can name a user"))]
    pub(crate) fn select(users: Option<&mut Self>, name: &str) -> Option<Diagnostic> {
        let mut suggestion = None;
        if let Some((declared, candidates)) = users.map(|users| (&users.declared, &mut users.candidates)) {
            candidates.retain(|candidate| candidate == name);
            if !candidates.is_empty() {
                return None;
            }
            suggestion = nearest(name, declared.users.keys().map(String::as_str));
        }
        let help = suggestion.map_or_else(
            || msg!("pass values that enable ACL and list this user"),
            |user| Message::suggestion(name, user),
        );
        let message = msg!("`acl.users` has no user `{}`, so the sample client only connects", name.escape_debug());
        Some(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).help(help))
    }

    /// Returns the first of the users whose sample client can test the most.
    pub(super) fn choose(&self) -> Option<Choice<'_>> {
        let users = self.candidates.iter().filter_map(|name| self.declared.users.get_key_value(name));
        let (name, user) =
            users.rev().max_by_key(|(_, user)| user.sample.as_ref().map(|it| (it.sends, it.receives)))?;
        let is_synced = self.declared.mode != SyncMode::Create;
        Some(Choice { user: name, secret: &user.secret, sample: user.sample.as_ref(), is_synced })
    }
}
