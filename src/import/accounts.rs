//! The accounts of RocketMQ 4, as `plain_acl.yml` has them: rules become values, passwords become Secrets.

use std::collections::BTreeSet;

use super::remarks::Remarks;
use super::{list_or_null, text};
use crate::settings::format;
use crate::values::Permission;
use crate::yaml::{Node, Value, mapping, write};

const LONGEST_PASSWORD: usize = 64;

#[derive(Default)]
pub(super) struct Accounts {
    accounts: Vec<Node>,
    open: Vec<String>,
}

/// A Secret: its name, and its keys with what they hold.
type Secret = (String, Vec<(&'static str, String)>);

impl Accounts {
    pub(super) fn add(&mut self, list: &Node) {
        self.accounts.extend(list.as_sequence().into_iter().flatten().cloned());
    }

    /// Notes addresses from which clients come without an account.
    pub(super) fn open(&mut self, list: &Node) {
        let addresses = list.as_sequence().into_iter().flatten().filter_map(Node::as_str);
        self.open.extend(addresses.map(str::to_owned));
    }

    /// Returns the section `acl`, and the Secrets that it names.
    pub(super) fn values(self, release: &str, remarks: &mut Remarks) -> (Value, String) {
        for address in &self.open {
            let help = "give these clients an account, before they come to the new brokers";
            remarks.add(
                "clients from some addresses need no account in the old cluster, and will need one: {}",
                help,
                address,
            );
        }
        if self.accounts.is_empty() {
            return (Value::Null, String::new());
        }
        let (mut names, mut secrets, mut users) = (BTreeSet::new(), Vec::new(), Vec::new());
        let admin_secret = format!("{release}-admin");
        let mut has_admin = false;
        for (index, account) in self.accounts.iter().enumerate() {
            let (name, password) = (text(account, "accessKey"), text(account, "secretKey"));
            if !format::USER_NAME.accepts(&name) || !is_password(&password) {
                let help = "make other accounts for their clients: `rmq` takes letters, digits, `-`, `_` and `.`, and no blanks, quotes \
                            or backslashes in a password";
                let name = if name.is_empty() { format!("accounts[{index}]") } else { name };
                remarks.add("accounts are left out, because their name or password cannot be kept: {}", help, &name);
                continue;
            }
            let password = ("password", password);
            let is_admin = text(account, "admin") == "true";
            if is_admin && !has_admin {
                has_admin = true;
                secrets.push((admin_secret.clone(), vec![("username", name), password]));
                continue;
            }
            if is_admin {
                let help = "write `rules` for what their clients do: `rmq` keeps only one administrator";
                remarks.add("accounts lose `admin: true` and keep only their rules: {}", help, &name);
            }
            let secret = free_name(release, &name, &mut names);
            let rules = rules(account, &name, remarks);
            users.push(mapping([("name", name.into()), ("secret", secret.as_str().into()), ("rules", rules)]));
            secrets.push((secret, vec![password]));
        }
        if !has_admin {
            let help = "make a Secret with `username` and `password` of a new one";
            remarks.add("no account may do everything, and the new brokers need such a one: {}", help, &admin_secret);
        }

        let acl = [("enabled", true.into()), ("adminSecret", admin_secret.into()), ("users", list_or_null(users))];
        (mapping(acl), secrets.into_iter().map(manifest).collect::<Vec<_>>().join("---\n"))
    }
}

/// Returns true for a password that brokers can read both in a config file and in JSON.
fn is_password(text: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
    (1..=LONGEST_PASSWORD).contains(&text.len()) && text.bytes().all(is_plain)
}

/// Returns an unused name for the Secret of an account: `a_b` and `A.b` would both become `a-b`.
fn free_name(release: &str, account: &str, taken: &mut BTreeSet<String>) -> String {
    let plain: String = account.to_ascii_lowercase().replace(['_', '.'], "-");
    let wanted = format!("{release}-account-{}", plain.trim_matches('-'));
    let wanted = wanted.trim_end_matches('-');
    let numbered = (2..).map(|number| format!("{wanted}-{number}"));
    let mut names = std::iter::once(wanted.to_owned()).chain(numbered);
    names.find(|name| taken.insert(name.clone())).unwrap_or_default()
}

fn manifest((name, data): Secret) -> String {
    let data = data.into_iter().map(|(key, value)| (key, value.into()));
    let manifest = [
        ("apiVersion", "v1".into()),
        ("kind", "Secret".into()),
        ("metadata", mapping([("name", name.into())])),
        ("stringData", mapping(data)),
    ];
    write::document(&Node::generated(mapping(manifest)))
}

/// Returns what an account may do. What is not allowed is forbidden, as in the old cluster.
fn rules(account: &Node, name: &str, remarks: &mut Remarks) -> Value {
    let of_all = |kind, key| rule(kind, "*", permission(&text(account, key)));
    let mut rules: Vec<Value> =
        [of_all("topic", "defaultTopicPerm"), of_all("group", "defaultGroupPerm")].into_iter().flatten().collect();
    for (kind, key, default) in
        [("topic", "topicPerms", "defaultTopicPerm"), ("group", "groupPerms", "defaultGroupPerm")]
    {
        for line in account.items(key).iter().filter_map(Node::as_str) {
            let Some((resource, word)) = line.split_once('=') else { continue };
            let (resource, word) = (resource.trim(), word.trim());
            let is_known = format::RESOURCE.accepts(resource) && !resource.is_empty();
            match rule(kind, resource, permission(word)) {
                Some(rule) if is_known => rules.push(rule),
                None if permission(&text(account, default)).is_none() => {}
                _ => {
                    let help = "write a rule for it with `mqadmin updateAcl` when the accounts are there";
                    remarks.add_with(
                        "the rule `{}` is not kept, of the accounts {}",
                        vec![line.to_owned()],
                        help,
                        name,
                    );
                }
            }
        }
    }
    list_or_null(rules)
}

fn permission(word: &str) -> Option<Permission> {
    match word {
        "PUB" => Some(Permission::Publish),
        "SUB" => Some(Permission::Subscribe),
        "PUB|SUB" | "SUB|PUB" => Some(Permission::Both),
        _ => None,
    }
}

fn rule(kind: &str, resource: &str, allowed: Option<Permission>) -> Option<Value> {
    allowed.map(|allowed| mapping([(kind, resource.into()), ("allow", allowed.word().into())]))
}
