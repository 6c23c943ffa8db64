//! Assesses changed users in an ACL file.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::diagnostic::msg;
use crate::diagnostic::source::Sources;
use crate::k8s::documents;
use crate::plan::Severity;
use crate::plan::access::{ineffective_revocation, removed_verdict};
use crate::plan::comparison::ObjectPair;
use crate::plan::json::{Lookup, scalar_to_string};
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if};
use crate::values::SyncMode;

/// An ACL file in the format of `plain_acl.yml`.
pub(in crate::plan) struct AclFile {
    /// The entries of `accounts`, by access key.
    pub(in crate::plan) users: BTreeMap<String, Value>,
    /// All other fields, such as the global IP allowlist.
    pub(in crate::plan) other_fields: Value,
}

/// Parses an ACL file; `None` for any other text.
pub(in crate::plan) fn parse_acl_file(text: &str) -> Option<AclFile> {
    if !text.contains("accounts") {
        return None;
    }
    let mut sources = Sources::new();
    let file = sources.add("", text);
    let documents = documents::split(file, sources.text(file)).ok()?;
    let [document] = documents.as_slice() else { return None };
    let mut other_fields = serde_json::to_value(document.read().ok()?).ok()?;
    let accounts = other_fields.as_object_mut()?.remove("accounts")?;
    let mut users = BTreeMap::new();
    for user in accounts.as_array().into_iter().flatten() {
        users.insert(scalar_to_string(user.at("accessKey"))?, user.clone());
    }
    Some(AclFile { users, other_fields })
}

/// Returns a description and a verdict for each changed user, and for a change of the file's other fields.
pub(super) fn assess_user_changes(pair: &ObjectPair<'_>, old: &AclFile, new: &AclFile) -> Vec<(String, Verdict)> {
    // `rmq` imports this file into ACL 2.0, and the import never updates an existing user. ACL 1.0 reloads the whole
    // file.
    let is_imported = pair.is_rendered_by_rmq();
    // In ACL 1.0 an access key is part of the credentials, so the output identifies users by position instead.
    let user_label = |index: usize, key: &str| {
        if is_imported { format!("user {key}") } else { format!("user #{}", index + 1) }
    };
    let mut verdicts = Vec::new();
    for (index, (key, user)) in old.users.iter().enumerate() {
        let (diff_marker, verdict) = match new.users.get(key) {
            Some(new_user) if new_user == user => continue,
            Some(_) => ('~', changed_user_verdict(is_imported)),
            None => ('-', removed_user_verdict(is_imported)),
        };
        verdicts.push((format!("{diff_marker} {}", user_label(index, key)), verdict));
    }
    for (index, (key, user)) in new.users.iter().enumerate().filter(|(_, (key, _))| !old.users.contains_key(*key)) {
        // An IP allowlist admits clients without credentials.
        let has_allowlist = user.text("whiteRemoteAddress").is_some_and(|addresses| !addresses.is_empty());
        verdicts.push((
            format!("+ {}", user_label(index, key)),
            harmless_if(!has_allowlist, "existing users are not affected"),
        ));
    }
    if old.other_fields != new.other_fields {
        verdicts.push(("~ globalWhiteRemoteAddresses".to_owned(), NOT_ASSESSED));
    }
    verdicts
}

fn changed_user_verdict(is_imported: bool) -> Verdict {
    if is_imported {
        // `access` assesses the files that `rmq` writes. This one is patched, so the change may be a revocation.
        ineffective_revocation(msg!("Changed ACL rules do not take effect: brokers never update an existing ACL user"))
    } else {
        let message = msg!("The credentials or permissions of an ACL user change, which can lock out its clients");
        harmful(Severity::Clients, message)
    }
}

fn removed_user_verdict(is_imported: bool) -> Verdict {
    if is_imported {
        removed_verdict([SyncMode::Create; 2])
    } else {
        harmful(Severity::Clients, msg!("An ACL user is removed, so its clients are rejected"))
    }
}
