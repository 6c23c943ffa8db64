//! The Secrets that hold the imported passwords.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::values::schema::format;
use crate::yaml::{Node, mapping, write};

/// The maximum length of a release name. A Secret name has at most 253 characters, and must also fit `-account-`, an
/// account name and a number.
const MAX_RELEASE_NAME_BYTES: usize = 170;

/// Builds the Secret manifests for imported accounts. Each Secret name is unique, and starts with the release name.
pub(super) struct Secrets<'a> {
    release: &'a str,
    manifests: Vec<String>,
    used_names: BTreeSet<String>,
    /// For each Secret name, the last numeric suffix that was appended to make it unique.
    last_suffixes: BTreeMap<String, usize>,
}

impl<'a> Secrets<'a> {
    pub(super) fn new(release: &'a str) -> Self {
        Self { release, manifests: Vec::new(), used_names: BTreeSet::new(), last_suffixes: BTreeMap::new() }
    }

    /// Returns the name of the Secret that holds the administrator's credentials.
    pub(super) fn admin_name(&self) -> String {
        format!("{}-admin", self.release)
    }

    pub(super) fn add_admin(&mut self, account: &str, password: &str) {
        self.add(&self.admin_name(), &[("username", account), ("password", password)]);
    }

    /// Adds the Secret of an account and returns its name.
    ///
    /// Different account names can normalize to the same Secret name, such as `a_b` and `A.b`. Later ones get a suffix.
    pub(super) fn add_user(&mut self, account: &str, password: &str) -> String {
        let normalized = account.to_ascii_lowercase().replace(['_', '.'], "-");
        let base_name = format!("{}-account-{}", self.release, normalized.trim_matches('-'));
        let base_name = base_name.trim_end_matches('-');
        let mut name = base_name.to_owned();
        while !self.used_names.insert(name.clone()) {
            let number = self.last_suffixes.entry(base_name.to_owned()).or_insert(1);
            *number += 1;
            name = format!("{base_name}-{number}");
        }
        self.add(&name, &[("password", password)]);
        name
    }

    /// Adds the manifest of a Secret. `data` holds the keys and values of its `stringData`.
    fn add(&mut self, name: &str, data: &[(&str, &str)]) {
        let manifest = [
            ("apiVersion", "v1".into()),
            ("kind", "Secret".into()),
            ("metadata", mapping([("name", name.into())])),
            ("stringData", mapping(data.iter().map(|(key, value)| (*key, (*value).into())))),
        ];
        self.manifests.push(write::document(&Node::generated(mapping(manifest))));
    }

    pub(super) fn to_yaml(&self) -> String {
        self.manifests.join("---\n")
    }
}

/// Returns true if the Pods accept this password.
pub(super) fn is_valid_password(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Returns true if the account name cannot be used in the Secret's mount path, `NAME/password`.
///
/// `admin/password` is reserved for the administrator, and Kubernetes rejects paths that start with `..`.
pub(super) fn is_invalid_mount_name(account: &str) -> bool {
    matches!(account, "admin" | ".") || account.starts_with("..")
}

/// Checks that a release name is a valid prefix for Secret names.
pub(in crate::import) fn check_release_name(release: &str) -> Result<(), Diagnostics> {
    if release.len() <= MAX_RELEASE_NAME_BYTES && format::SECRET_NAME.accepts(&Secrets::new(release).admin_name()) {
        return Ok(());
    }
    let error = Diagnostic::error(code::INVALID_NAME, msg!("`{}` is not a valid prefix for Secret names", release));
    Err(error.help(msg!("set `--name` to the name of the new cluster: lower-case letters, digits and `-`")).into())
}
