//! Compares the ACL users that `rmq` declares before and after a change, and whether brokers follow the change.

use std::collections::BTreeMap;

use serde_json::Value;

use super::collector::EffectCollector;
use super::comparison::{Comparison, ObjectPair};
use super::config::acl::parse_acl_file;
use super::diff::Change;
use super::json::Lookup;
use super::side::Side;
use super::verdict::{Verdict, harmful};
use super::{Effect, Severity};
use crate::cluster::acl_users::{DeclaredUser, DeclaredUsers, PUB, SUB, SYNC_COMPONENT, SYNC_FILE};
use crate::diagnostic::{Message, msg};
use crate::values::SyncMode;

/// The brokers' file of users, from which they create the missing ones at startup.
const BROKER_FILE: &str = "users.yml";

/// The users of one cluster, with the label of the ConfigMap that declares them.
struct Declaration {
    object: String,
    declared: DeclaredUsers,
}

/// Records the effect on each ACL user, for every cluster that has ACL before and after the change.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let old_declarations = declarations(comparison.old);
    for (release, new) in declarations(comparison.new) {
        let Some(old) = old_declarations.get(&release) else {
            // The old users are unknown, or ACL was off. Brokers keep their users while it is off.
            // `managed` leaves their passwords alone, and is the default of every open cluster that is upgraded.
            let may_have_users = new.declared.mode != SyncMode::Managed || comparison.old.stores_acl_users();
            for verdict in mode_verdicts(SyncMode::Create, &new.declared) {
                if comparison.old.has_servers() && may_have_users {
                    collector.record(&new.object, String::new(), verdict);
                }
            }
            continue;
        };
        for (change, verdict) in compare(&old.declared, &new.declared) {
            collector.record(&new.object, change, verdict);
        }
    }
}

/// Returns the declared users by cluster name. The sync's file takes precedence over the brokers' file.
fn declarations(side: &Side<'_>) -> BTreeMap<String, Declaration> {
    let mut by_release: BTreeMap<String, Declaration> = BTreeMap::new();
    for object in side.objects.iter().filter(|object| object.identity.kind == "ConfigMap") {
        if !object.mentions("\"users") {
            continue;
        }
        let value = object.value();
        let release = value.at("metadata.labels").field("app.kubernetes.io/instance").as_str().unwrap_or_default();
        let text = |name: &str| value.at("data").field(name).as_str();
        let declared = match side.component_label(&value) {
            Some(SYNC_COMPONENT) => text(SYNC_FILE).and_then(DeclaredUsers::from_sync_file),
            Some("broker") if !by_release.contains_key(release) => text(BROKER_FILE).and_then(from_broker_file),
            _ => None,
        };
        if let Some(declared) = declared {
            by_release.insert(release.to_owned(), Declaration { object: object.label(), declared });
        }
    }
    by_release
}

/// Parses a `users.yml` as `rmq` writes it. Returns `None` if a patch has added anything else.
fn from_broker_file(text: &str) -> Option<DeclaredUsers> {
    let file = parse_acl_file(text)?;
    let mut users = BTreeMap::new();
    for (name, fields) in &file.users {
        let mut user = DeclaredUser::default();
        for (key, value) in fields.as_object()? {
            match key.as_str() {
                "accessKey" | "secretKey" => {}
                "admin" if *value == false => {}
                "defaultTopicPerm" => add_permission(&mut user, "Topic:*", value.as_str()?)?,
                "defaultGroupPerm" => add_permission(&mut user, "Group:*", value.as_str()?)?,
                "topicPerms" => add_rules(&mut user, "Topic", value)?,
                "groupPerms" => add_rules(&mut user, "Group", value)?,
                _ => return None,
            }
        }
        users.insert(name.clone(), user);
    }
    file.other_fields.as_object()?.is_empty().then_some(DeclaredUsers { mode: SyncMode::Create, users })
}

fn add_rules(user: &mut DeclaredUser, kind: &str, rules: &Value) -> Option<()> {
    for rule in rules.as_array()? {
        let (name, permission) = rule.as_str()?.split_once('=').filter(|(_, permission)| *permission != "DENY")?;
        add_permission(user, &format!("{kind}:{name}"), permission)?;
    }
    Some(())
}

fn add_permission(user: &mut DeclaredUser, resource: &str, permission: &str) -> Option<()> {
    for action in permission.split('|') {
        match action {
            "PUB" => user.allow(resource.to_owned(), PUB),
            "SUB" => user.allow(resource.to_owned(), SUB),
            "DENY" => {}
            _ => return None,
        }
    }
    Some(())
}

/// Returns a description and a verdict for the changed mode, and for each changed user.
fn compare(old: &DeclaredUsers, new: &DeclaredUsers) -> Vec<(String, Verdict)> {
    let mode_change = format!("~ acl.sync: {} -> {}", old.mode.as_str(), new.mode.as_str());
    let mut verdicts: Vec<(String, Verdict)> =
        mode_verdicts(old.mode, new).into_iter().map(|verdict| (mode_change.clone(), verdict)).collect();
    let is_followed = new.mode != SyncMode::Create;
    for (name, before) in &old.users {
        let Some(after) = new.users.get(name) else {
            verdicts.push((format!("- user {name}"), removed_verdict([old.mode, new.mode])));
            continue;
        };
        let (lost, gained) = (missing_permissions(before, after), missing_permissions(after, before));
        if !lost.is_empty() {
            verdicts.push((format!("~ user {name}: - {}", lost.join(", - ")), narrowed_verdict(is_followed)));
        }
        if !gained.is_empty() {
            verdicts.push((format!("~ user {name}: + {}", gained.join(", + ")), widened_verdict(is_followed)));
        }
        // With `create`, the brokers' Pod template names the Secret.
        if before.secret != after.secret && is_followed && !before.secret.is_empty() {
            let message = msg!("Clients of these ACL users need the password in the new Secret");
            verdicts.push((format!("~ user {name}: secret"), harmful(Severity::Clients, message)));
        }
    }
    for name in new.users.keys().filter(|name| !old.users.contains_key(*name)) {
        verdicts.push((format!("+ user {name}"), Verdict::Harmless("existing users are not affected")));
    }
    verdicts
}

/// Returns what `user` may do, but `other` may not.
fn missing_permissions(user: &DeclaredUser, other: &DeclaredUser) -> Vec<String> {
    let mut missing = Vec::new();
    for (resource, actions) in &user.permissions {
        // No request asks to publish to a consumer group.
        let effective = actions.iter().filter(|action| *action == SUB || !resource.starts_with("Group:"));
        for action in effective.filter(|action| !other.may(action, resource)) {
            missing.push(format!("{action} on {resource}"));
        }
    }
    if user.is_monitor && !other.is_monitor {
        missing.push("monitor".to_owned());
    }
    missing
}

fn mode_verdicts(old: SyncMode, declared: &DeclaredUsers) -> Vec<Verdict> {
    let (mut verdicts, new) = (Vec::new(), declared.mode);
    let adopts_users = old == SyncMode::Create && new > old && !declared.users.is_empty();
    if adopts_users && new == SyncMode::Managed {
        let message = msg!("ACL users in the values lose the rules that were added by hand");
        let help = msg!("A password that differs from its Secret stays, and the ACL sync is unready until you decide");
        verdicts.push(Effect::new(Severity::Clients, message).help(help).into());
    } else if adopts_users {
        let message =
            msg!("Passwords and rules that were set by hand are overwritten with those in the values and Secrets");
        verdicts.push(harmful(Severity::Clients, message));
    }
    if new == SyncMode::Prune && new > old {
        let message = msg!("ACL users that are not in the values are deleted, including those created by hand");
        let help = msg!("Compare `mqadmin listUser` with `acl.users` first");
        verdicts.push(Effect::new(Severity::Clients, message).help(help).into());
    }
    if new < old.min(SyncMode::Managed) {
        let message = msg!("From now on, some revocations in the values do not take effect");
        verdicts.push(harmful(Severity::Orphaned, message));
    }
    verdicts
}

/// A revocation without effect ranks with removed access control, so that it fails the documented CI gate.
pub(super) fn ineffective_revocation(message: Message) -> Verdict {
    let help = msg!("Remove `acl.sync`, or make the same change with `mqadmin`");
    Effect::new(Severity::Outage, message).help(help).into()
}

/// `managed` deletes only the users that it has marked, which an earlier sync may not have done.
pub(super) fn removed_verdict(modes: [SyncMode; 2]) -> Verdict {
    match modes {
        [_, SyncMode::Prune] | [SyncMode::Managed, SyncMode::Managed] => {
            harmful(Severity::Clients, msg!("These ACL users are deleted, so their clients are rejected"))
        }
        [_, SyncMode::Managed] => {
            let message = msg!("ACL users can keep their access if you remove them while `acl.sync` changes");
            let help = msg!("Remove them in a later change, or delete them with `mqadmin`");
            Effect::new(Severity::Outage, message).help(help).into()
        }
        _ => ineffective_revocation(msg!("Removed ACL users keep their access: this `acl.sync` deletes no user")),
    }
}

fn narrowed_verdict(is_followed: bool) -> Verdict {
    if is_followed {
        return harmful(Severity::Clients, msg!("These ACL users lose access"));
    }
    ineffective_revocation(msg!("ACL users keep the access that you remove: `acl.sync: create` updates no user"))
}

fn widened_verdict(is_followed: bool) -> Verdict {
    if is_followed {
        return harmful(Severity::Minor, msg!("These ACL users gain access"));
    }
    let message = msg!("Added ACL rules do not take effect: `acl.sync: create` updates no user");
    Effect::new(Severity::Orphaned, message)
        .help(msg!("Remove `acl.sync`, or make the same change with `mqadmin`"))
        .into()
}

/// Returns true if [`assess`] reports the effect of this changed file in a broker's ConfigMap.
pub(super) fn covers_file(pair: &ObjectPair<'_>, name: &str, change: &Change<'_>) -> bool {
    let is_readable = |text: &Value| text.as_str().and_then(from_broker_file).is_some();
    pair.is_rendered_by_rmq() && name == BROKER_FILE && is_readable(change.old) && is_readable(change.new)
}
