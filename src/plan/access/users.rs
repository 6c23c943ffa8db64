//! Compares the ACL users before and after a change, and decides whether the brokers follow it.

use std::collections::BTreeMap;
use std::ops::Bound;

use serde_json::Value;

use super::{AccessChange, Differences, Direction};
use crate::access::{BROKER_FILE, Users, read_broker_file};
use crate::cluster::acl_users::{DEFAULT_USER, DeclaredUser, DeclaredUsers, SUB};
use crate::diagnostic::{Message, msg};
use crate::plan::comparison::{Comparison, ObjectPair};
use crate::plan::diff::Change;
use crate::plan::json::Lookup;
use crate::plan::side::label;
use crate::plan::verdict::Verdict;
use crate::plan::{Effect, Severity, accept};
use crate::values::SyncMode;

const GROUP: &str = "Group:";
const DEAD_LETTERS: &str = "Topic:%DLQ%";

/// The actions of the rights that are not permissions of RocketMQ.
const LOG_IN: &str = "log in with";
const MONITOR: &str = "monitor";

/// An action, and a resource such as `Topic:pay*`.
type Right = (&'static str, String);

/// Compares the users of every cluster that has ACL after the change.
pub(super) fn compare_clusters(
    comparison: &Comparison<'_>,
    old_users: &BTreeMap<String, Users>,
    new_users: &BTreeMap<String, Users>,
    differences: &mut Differences,
) {
    for (release, new) in new_users {
        let object = label("ConfigMap", &new.config_map);
        let prefix = if new_users.len() > 1 { format!("{release}/") } else { String::new() };
        let old = old_users.get(release);
        let (old_mode, new_mode) = (old.map_or(SyncMode::Create, |old| old.declared.mode), new.declared.mode);
        // Brokers keep their users while ACL is off. `managed` leaves their passwords alone, and is the default of
        // every open cluster that is upgraded.
        if old.is_some() || new_mode != SyncMode::Managed || comparison.old.stores_acl_users() {
            let change = old.map_or_default(|_| format!("~ acl.sync: {} -> {}", old_mode.as_str(), new_mode.as_str()));
            for effect in mode_effects(old_mode, &new.declared) {
                differences.note(&object, change.clone(), effect.named("acl/sync").into());
            }
        }

        match old {
            Some(old) => UserComparer::new(old, new, &object, &prefix).compare(differences),
            // Without ACL, every client had all rights.
            None if !comparison.old.stores_acl_users() && !comparison.live_objects_omit_kind("ConfigMap") => {
                let comparer = UserComparer::new(new, new, &object, &prefix);
                for (name, user) in &new.declared.users {
                    for right in all_rights(user) {
                        comparer.add(differences, name, Direction::Gained, &right, (gain(), true));
                    }
                }
            }
            // The users' file is not assessed.
            None => {}
        }
    }
}

/// Returns the verdicts on two versions of an ACL file that the model does not hold.
pub(in crate::plan) fn compare_files([old, new]: [DeclaredUsers; 2]) -> Vec<(String, Verdict)> {
    let [old, new] =
        [old, new].map(|declared| Users { config_map: String::new(), declared, admin_secret: String::new() });
    let mut differences = Differences::default();
    UserComparer::new(&old, &new, "", "").compare(&mut differences);
    differences.listings.iter().map(|listing| (String::new(), listing.to_effect().into())).collect()
}

struct UserComparer<'a> {
    old: &'a Users,
    new: &'a Users,
    object: &'a str,
    /// The start of a user's name for `--accept`, which is empty unless there are several clusters.
    prefix: &'a str,
    /// The old users that have a rule for each resource. A rule for `*` does not make a user an owner.
    owners: BTreeMap<&'a str, Vec<&'a str>>,
    /// The old and the new users of each Secret.
    by_secret: [BTreeMap<&'a str, Vec<&'a str>>; 2],
}

impl<'a> UserComparer<'a> {
    fn new(old: &'a Users, new: &'a Users, object: &'a str, prefix: &'a str) -> Self {
        let mut owners: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, user) in &old.declared.users {
            for (resource, actions) in user.permissions.iter().filter(|(resource, _)| !resource.ends_with(":*")) {
                if actions.iter().any(|action| has_effect(action, resource)) {
                    owners.entry(resource).or_default().push(name);
                }
            }
        }
        Self { old, new, object, prefix, owners, by_secret: [old.by_secret(), new.by_secret()] }
    }

    fn compare(&self, differences: &mut Differences) {
        let modes = [self.old.declared.mode, self.new.declared.mode];
        let (old_users, new_users) = (&self.old.declared.users, &self.new.declared.users);
        for (name, user) in old_users.iter().filter(|(name, _)| !new_users.contains_key(*name)) {
            let verdict = if self.new.declared.keeps_default && name == DEFAULT_USER {
                (kept_default(), false)
            } else {
                removal(modes)
            };
            for right in all_rights(user) {
                self.add(differences, name, Direction::Lost, &right, verdict.clone());
            }
        }

        let stops_keeping = self.old.declared.keeps_default && !self.new.declared.keeps_default;
        if stops_keeping && modes[1] >= SyncMode::Managed && !new_users.contains_key(DEFAULT_USER) {
            let message = msg!("If the brokers still have the default user `app`, it is deleted");
            differences.note(
                self.object,
                String::new(),
                Effect::new(Severity::Clients, message).named("user/app").into(),
            );
        }

        let no_rights = DeclaredUser::default();
        for (name, after) in new_users {
            let before = old_users.get(name);
            let is_followed = before.is_none() || self.new.declared.mode != SyncMode::Create;
            for right in missing_rights(before.unwrap_or(&no_rights), after) {
                self.add(differences, name, Direction::Lost, &right, (loss(is_followed), is_followed));
            }
            for right in missing_rights(after, before.unwrap_or(&no_rights)) {
                // A broker on an empty volume follows the values in every mode.
                let effect = self.risk(name, before.unwrap_or(&no_rights), &right.1);
                let effect = effect.unwrap_or_else(|| if is_followed { gain() } else { ineffective_gain() });
                self.add(differences, name, Direction::Gained, &right, (effect, is_followed));
            }
            self.compare_secrets(name, before, after, differences);
        }
    }

    /// `verdict` is the effect, and whether the brokers follow the change.
    fn add(
        &self,
        differences: &mut Differences,
        user: &str,
        direction: Direction,
        right: &Right,
        verdict: (Effect, bool),
    ) {
        let (action, resource) = right;
        let target = resource.split_once(':').map_or_default(|(kind, name)| format!("{}/{name}", kind.to_lowercase()));
        let change = AccessChange::new(direction, &format!("user {user}"), action, target);
        let name = format!("user/{}", accept::part(&format!("{}{user}", self.prefix)));
        match verdict {
            (effect, true) => differences.add(effect, &name, self.object, change),
            (effect, false) => differences.add_without_effect(effect, &name, self.object, &change),
        }
    }

    /// Returns the effect of a new right that needs a review.
    fn risk(&self, name: &str, before: &DeclaredUser, resource: &str) -> Option<Effect> {
        let dead_letters_of = resource.strip_prefix(DEAD_LETTERS).map(|group| format!("{GROUP}{group}"));
        let group = dead_letters_of.as_deref().unwrap_or(resource);
        let matches_all = group == "Group:*" || resource == "Topic:*";
        let message = if matches_all {
            msg!("These ACL users gain a wildcard, which matches all topics or all consumer groups")
        } else if group.starts_with(GROUP) {
            (!before.may(SUB, group) && self.overlaps_other_user(name, group)).then(|| {
                msg!("These ACL users gain access to another user's consumer group, and can take its messages")
            })?
        } else {
            (resource.ends_with('*') && self.overlaps_other_user(name, resource))
                .then(|| msg!("These ACL users gain a prefix that matches another user's topics"))?
        };
        Some(Effect::new(Severity::Outage, message))
    }

    /// Returns true if another user had a rule that matches a name which `resource` matches too.
    fn overlaps_other_user(&self, name: &str, resource: &str) -> bool {
        let has_other = |owners: &Vec<&str>| owners.iter().any(|owner| *owner != name);
        let start = resource.trim_end_matches('*');
        let prefixes = (0..=start.len()).filter_map(|length| start.get(..length)).map(|prefix| format!("{prefix}*"));
        if prefixes.chain([start.to_owned()]).any(|key| self.owners.get(key.as_str()).is_some_and(has_other)) {
            return true;
        }
        let later = self.owners.range::<str, _>((Bound::Included(start), Bound::Unbounded));
        start != resource && later.take_while(|(key, _)| key.starts_with(start)).any(|(_, owners)| has_other(owners))
    }

    fn compare_secrets(
        &self,
        name: &str,
        before: Option<&DeclaredUser>,
        after: &DeclaredUser,
        differences: &mut Differences,
    ) {
        let (old, new) = (before.map(|user| user.secret.as_str()), after.secret.as_str());
        let is_changed = old != Some(new) && (old.is_none() || (old != Some("") && !new.is_empty()));
        let was_administrators = old == Some(self.old.admin_secret.as_str());
        let is_administrators =
            !new.is_empty() && [&self.old.admin_secret, &self.new.admin_secret].contains(&&after.secret);
        let mut holders = self.by_secret.iter().filter_map(|by_secret| by_secret.get(new)).flatten();
        // `managed` keeps a password that has never matched its Secret.
        let modes = [self.old.declared.mode, self.new.declared.mode];
        let is_followed =
            old.is_none() || !matches!(modes, [_, SyncMode::Create] | [SyncMode::Create, SyncMode::Managed]);

        let sharing = if is_administrators && (is_changed || !was_administrators) {
            Some(msg!(
                "These ACL users get the administrator's Secret, so their clients can log in as the administrator"
            ))
        } else if is_changed && holders.any(|holder| *holder != name) {
            Some(msg!("These ACL users get another user's Secret, so the clients of each can log in as the other"))
        } else {
            None
        };
        if let Some(message) = sharing {
            let verdict = (Effect::new(Severity::Outage, message), is_changed && is_followed);
            self.add(differences, name, Direction::Gained, &login(after), verdict);
        } else if is_changed {
            let effect = if old.is_none() { gain() } else { new_password(is_followed) };
            self.add(differences, name, Direction::Gained, &login(after), (effect, is_followed));
        }
        if let Some(before) = before.filter(|_| is_changed) {
            self.add(differences, name, Direction::Lost, &login(before), (new_password(is_followed), is_followed));
        }
    }
}

fn login(user: &DeclaredUser) -> Right {
    (LOG_IN, format!("Secret:{}", if user.secret.is_empty() { "?" } else { &user.secret }))
}

fn all_rights(user: &DeclaredUser) -> impl Iterator<Item = Right> {
    missing_rights(user, &DeclaredUser::default()).into_iter().chain([login(user)])
}

/// No request asks to publish to a consumer group.
fn has_effect(action: &str, resource: &str) -> bool {
    action == SUB || !resource.starts_with(GROUP)
}

/// Returns what `user` may do, but `other` may not.
fn missing_rights(user: &DeclaredUser, other: &DeclaredUser) -> Vec<Right> {
    let mut missing = Vec::new();
    for (resource, actions) in &user.permissions {
        for action in actions.iter().filter(|action| has_effect(action, resource) && !other.may(action, resource)) {
            missing.push((if action == SUB { "sub" } else { "pub" }, resource.clone()));
        }
    }
    if user.is_monitor && !other.is_monitor {
        missing.push((MONITOR, "Cluster:statistics".to_owned()));
    }
    missing
}

fn mode_effects(old: SyncMode, declared: &DeclaredUsers) -> Vec<Effect> {
    let (mut effects, new) = (Vec::new(), declared.mode);
    let adopts_users = old == SyncMode::Create && new > old && !declared.users.is_empty();
    if adopts_users && new == SyncMode::Managed {
        let message = msg!("ACL users in the values lose the rules that were added by hand");
        let help = msg!("A password that differs from its Secret stays, and the ACL sync is unready until you decide");
        effects.push(Effect::new(Severity::Clients, message).help(help));
    } else if adopts_users {
        let message =
            msg!("Passwords and rules that were set by hand are overwritten with those in the values and Secrets");
        effects.push(Effect::new(Severity::Clients, message));
    }
    if new == SyncMode::Prune && new > old {
        let message = msg!("ACL users that are not in the values are deleted, including those created by hand");
        let help = msg!("Compare `mqadmin listUser` with `acl.users` first");
        effects.push(Effect::new(Severity::Clients, message).help(help));
    }
    if new < old.min(SyncMode::Managed) {
        let message = msg!("From now on, some revocations in the values do not take effect");
        effects.push(Effect::new(Severity::Orphaned, message));
    }
    effects
}

pub(in crate::plan) fn ineffective_revocation(message: Message) -> Effect {
    Effect::new(Severity::Outage, message).help(msg!("Remove `acl.sync`, or make the same change with `mqadmin`"))
}

/// Returns the effect of removing a user, and whether the user is certain to be deleted. `managed` deletes only the
/// users that it has marked, which an earlier sync may not have done.
pub(in crate::plan) fn removal(modes: [SyncMode; 2]) -> (Effect, bool) {
    match modes {
        [_, SyncMode::Prune] | [SyncMode::Managed, SyncMode::Managed] => {
            (Effect::new(Severity::Outage, msg!("These ACL users are deleted, so their clients are rejected")), true)
        }
        [_, SyncMode::Managed] => {
            let message = msg!("ACL users can keep their access if you remove them while `acl.sync` changes");
            let help = msg!("Remove them in a later change, or delete them with `mqadmin`");
            (Effect::new(Severity::Outage, message).help(help), false)
        }
        _ => {
            let message = msg!("Removed ACL users keep their access: this `acl.sync` deletes no user");
            (ineffective_revocation(message), false)
        }
    }
}

fn kept_default() -> Effect {
    let message = msg!("The user `app` keeps its access, although the values no longer declare it");
    Effect::new(Severity::Outage, message).help(msg!("List it in `acl.users`. To delete it, set `acl.users: []`"))
}

fn loss(is_followed: bool) -> Effect {
    if is_followed {
        return Effect::new(Severity::Outage, msg!("These ACL users lose access"));
    }
    ineffective_revocation(msg!("ACL users keep the access that you remove: `acl.sync: create` updates no user"))
}

fn gain() -> Effect {
    Effect::new(Severity::Minor, msg!("These ACL users gain access"))
}

fn ineffective_gain() -> Effect {
    let message = msg!("Added ACL rules do not take effect: `acl.sync: create` updates no user");
    Effect::new(Severity::Orphaned, message).help(msg!("Remove `acl.sync`, or make the same change with `mqadmin`"))
}

fn new_password(is_followed: bool) -> Effect {
    if is_followed {
        return Effect::new(Severity::Clients, msg!("Clients of these ACL users need the password in the new Secret"));
    }
    let message = msg!("The old password keeps working, and the one in the new Secret does not take effect");
    Effect::new(Severity::Outage, message).with_guide("renew.md")
}

/// Returns true if `check` holds for the users of the pair's cluster and the changed value, on both sides.
fn holds_on_both_sides(pair: &ObjectPair<'_>, change: &Change<'_>, check: impl Fn(&Users, &Value) -> bool) -> bool {
    let release = pair.new.value.at("metadata.labels").field("app.kubernetes.io/instance").as_str().unwrap_or_default();
    let mut sides = pair.comparison.access().users.iter().zip([change.old, change.new]);
    sides.all(|(users, value)| users.get(release).is_some_and(|users| check(users, value)))
}

/// Returns true if the model holds both versions of this file in a broker's ConfigMap.
pub(in crate::plan) fn covers_file(pair: &ObjectPair<'_>, name: &str, change: &Change<'_>) -> bool {
    let is_modelled =
        |users: &Users, text: &Value| text.as_str().and_then(read_broker_file).is_some_and(|it| users.account_for(&it));
    name == BROKER_FILE && holds_on_both_sides(pair, change, is_modelled)
}

/// Returns true if the model holds both names of this user's Secret in a broker's volume.
pub(in crate::plan) fn covers_secret(pair: &ObjectPair<'_>, user: &str, change: &Change<'_>) -> bool {
    holds_on_both_sides(pair, change, |users, name| users.declared.users.get(user).is_some_and(|it| *name == it.secret))
}
