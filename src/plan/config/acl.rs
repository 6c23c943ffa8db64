//! Assesses an ACL file that is not in the access model: another chart's `plain_acl.yml`, or a patched `users.yml`.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::access::{AclFile, read_account};
use crate::cluster::acl_users::DeclaredUsers;
use crate::diagnostic::msg;
use crate::plan::access::users::{compare_files, ineffective_revocation, removal};
use crate::plan::comparison::ObjectPair;
use crate::plan::json::Lookup;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful};
use crate::plan::{Effect, Severity};
use crate::values::SyncMode;

/// Returns a description and a verdict for each changed user, and for a change of the file's other fields.
pub(super) fn assess_user_changes(pair: &ObjectPair<'_>, old: &AclFile, new: &AclFile) -> Vec<(String, Verdict)> {
    // `rmq` imports this file into ACL 2.0, and the import never updates an existing user. ACL 1.0 reloads the whole
    // file, as `prune` does.
    let is_imported = pair.is_rendered_by_rmq();
    let mode = if is_imported { SyncMode::Create } else { SyncMode::Prune };
    let added = new.accounts.keys().filter(|key| !old.accounts.contains_key(*key));

    let mut verdicts = Vec::new();
    let [mut old_users, mut new_users] = [BTreeMap::new(), BTreeMap::new()];
    for (index, key) in old.accounts.keys().chain(added).enumerate() {
        // In ACL 1.0 an access key is part of the credentials, so the output identifies users by position instead.
        let name = if is_imported { key.clone() } else { format!("no.{}", index + 1) };
        let (before, after) = (old.accounts.get(key), new.accounts.get(key));
        let users = [before, after].map(|account| account.map(read_account));
        if let [None | Some(Some(_)), None | Some(Some(_))] = users {
            let [old_user, new_user] = users.map(Option::flatten);
            old_users.extend(old_user.map(|user| (name.clone(), user)));
            new_users.extend(new_user.map(|user| (name.clone(), user)));
        } else if before.map(without_password) != after.map(without_password) {
            verdicts.push(assess_other_account(&name, [before, after], mode));
        }
        if before.zip(after).is_some_and(|(before, after)| before.at("secretKey") != after.at("secretKey")) {
            verdicts.push((format!("~ user {name}: secretKey"), changed_password(is_imported)));
        }
    }
    verdicts.extend(compare_files([old_users, new_users].map(|users| DeclaredUsers {
        mode,
        users,
        keeps_default: false,
    })));
    if old.other_fields != new.other_fields {
        verdicts.push(("~ globalWhiteRemoteAddresses".to_owned(), NOT_ASSESSED));
    }
    verdicts
}

fn without_password(account: &Value) -> Vec<(&String, &Value)> {
    account.as_object().into_iter().flatten().filter(|(key, _)| *key != "secretKey").collect()
}

/// Assesses an account that is an administrator, or has an IP allowlist or a `DENY` rule.
fn assess_other_account(name: &str, [before, after]: [Option<&Value>; 2], mode: SyncMode) -> (String, Verdict) {
    let is_administrator = |account: Option<&Value>| account.is_some_and(|account| *account.at("admin") == true);
    let verdict = if after.is_none() {
        removal([mode; 2]).0.into()
    } else if is_administrator(after) && !is_administrator(before) {
        Effect::new(Severity::Outage, msg!("These ACL users become administrators")).into()
    } else {
        NOT_ASSESSED
    };
    let sign = before.map_or('+', |_| after.map_or('-', |_| '~'));
    (format!("{sign} user {name}"), verdict)
}

fn changed_password(is_imported: bool) -> Verdict {
    if is_imported {
        let message = msg!("The old password keeps working, and the one in the new Secret does not take effect");
        return ineffective_revocation(message).into();
    }
    harmful(Severity::Clients, msg!("Clients of these ACL users need the new password"))
}
