//! Reads the ACL users that `rmq`'s manifests declare, and the Secrets with their passwords.

use std::collections::{BTreeMap, BTreeSet};

use super::acl_file::{AclFile, read_account};
use crate::cluster::acl_users::{DeclaredUsers, SYNC_COMPONENT, SYNC_FILE};
use crate::cluster::{Role, samples};
use crate::k8s::documents::{self, Object};
use crate::values::SyncMode;
use crate::yaml::Node;

/// The brokers' file of users, from which they create the missing ones at startup.
pub(crate) const BROKER_FILE: &str = "users.yml";

/// The path of the administrator's name in the brokers' volume of Secrets.
pub(super) const ADMINISTRATOR_FILE: &str = "admin/username";

/// The ACL users of one cluster.
pub(crate) struct Users {
    /// The name of the ConfigMap that declares them.
    pub(crate) config_map: String,
    pub(crate) declared: DeclaredUsers,
    /// The administrator's Secret. Empty if it is unknown.
    pub(crate) admin_secret: String,
}

impl Users {
    /// Returns the names of the users by their Secret. Read access to a Secret allows a login as each of its users.
    pub(crate) fn by_secret(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut by_secret: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, user) in self.declared.users.iter().filter(|(_, user)| !user.secret.is_empty()) {
            by_secret.entry(&user.secret).or_default().push(name);
        }
        by_secret
    }

    /// Returns true if these users include everything that a broker's file declares.
    pub(crate) fn account_for(&self, file: &DeclaredUsers) -> bool {
        if self.declared.mode != SyncMode::Create {
            return file.users.is_empty();
        }
        let [own, other] =
            [&self.declared, file].map(|declared| declared.users.iter().map(|(name, user)| (name, &user.permissions)));
        own.eq(other)
    }
}

/// Parses a `users.yml` as `rmq` writes it. Returns `None` if a patch has added anything else.
pub(crate) fn read_broker_file(text: &str) -> Option<DeclaredUsers> {
    let file = AclFile::parse(text)?;
    let users = file.accounts.iter().map(|(name, account)| Some((name.clone(), read_account(account)?)));
    let users = users.collect::<Option<_>>()?;
    file.other_fields
        .as_object()?
        .is_empty()
        .then(|| without_samples(DeclaredUsers { mode: SyncMode::Create, users, keeps_default: false }))
}

/// A user's own test topic and group follow from its rules, and lead to no other user, so the model omits them.
fn without_samples(mut declared: DeclaredUsers) -> DeclaredUsers {
    for (name, user) in &mut declared.users {
        samples::remove_permissions(name, user);
    }
    declared
}

/// Returns the users by release name. The sync's file takes precedence over the brokers' file, even if it is invalid.
pub(super) fn read(documents: &[Node]) -> BTreeMap<String, Users> {
    let mut files: BTreeMap<&str, (String, Option<DeclaredUsers>)> = BTreeMap::new();
    let mut secrets: BTreeMap<&str, BTreeMap<&str, &str>> = BTreeMap::new();
    let mut rendered = BTreeSet::new();
    for Object { identity, node, .. } in documents.iter().flat_map(documents::objects) {
        let label = |key| node.get_path(&["metadata", "labels", key]).and_then(Node::as_str);
        if label("app.kubernetes.io/name") != Some("rocketmq") {
            continue;
        }
        let release = label("app.kubernetes.io/instance").unwrap_or_default();
        rendered.extend(label("rmq.dev/group").map(|_| release));
        let component = label("app.kubernetes.io/component").unwrap_or_default();
        let is_broker = component == Role::Broker.label();
        let text = |name| node.get_path(&["data", name]).and_then(Node::as_str);

        match identity.kind.as_str() {
            "ConfigMap" if component == SYNC_COMPONENT => {
                let declared = text(SYNC_FILE).and_then(DeclaredUsers::from_sync_file);
                files.insert(release, (identity.name, declared.map(without_samples)));
            }
            "ConfigMap" if is_broker => {
                if let Some(text) = text(BROKER_FILE) {
                    files.entry(release).or_insert_with(|| (identity.name, read_broker_file(text)));
                }
            }
            "StatefulSet" if is_broker => {
                secrets.entry(release).or_insert_with(|| projected_secrets(node));
            }
            _ => {}
        }
    }

    let mut by_release = BTreeMap::new();
    for (release, (config_map, declared)) in files {
        let Some(mut declared) = declared.filter(|_| rendered.contains(release)) else { continue };
        let secret_at = |path: &str| secrets.get(release)?.get(path).copied().map(str::to_owned);
        for (name, user) in declared.users.iter_mut().filter(|(_, user)| user.secret.is_empty()) {
            user.secret = secret_at(&format!("{name}/password")).unwrap_or_default();
        }
        let admin_secret = secret_at(ADMINISTRATOR_FILE).unwrap_or_default();
        by_release.insert(release.to_owned(), Users { config_map, declared, admin_secret });
    }
    by_release
}

/// Returns the Secret behind each file in the projected volumes of a workload.
fn projected_secrets(workload: &Node) -> BTreeMap<&str, &str> {
    let volumes = workload.get_path(&["spec", "template", "spec"]).map_or_default(|pod| pod.items("volumes"));
    let sources = volumes.iter().filter_map(|volume| volume.get("projected")).flat_map(|it| it.items("sources"));
    let mut secrets = BTreeMap::new();
    for secret in sources.filter_map(|source| source.get("secret")) {
        let name = secret.get("name").and_then(Node::as_str).unwrap_or_default();
        secrets.extend(secret.items("items").iter().filter_map(|item| Some((item.get("path")?.as_str()?, name))));
    }
    secrets
}
