//! Imports the accounts in `plain_acl.yml` (ACL 1.0). Permissions become values, and passwords become Secrets.
//!
//! Sources: `PlainPermissionManager` of RocketMQ 4.9.7, and `PlainPermissionChecker` of 5.3.2.

mod permissions;
mod rules;
mod scalars;
mod secrets;

use std::collections::BTreeMap;

use super::fields::MappingReader;
use super::item::{Content, FileLine, Item};
use super::list_or_null;
use super::reasons::Reason;
use super::warnings::{Warnings, first_word};
use crate::values::schema::format;
use crate::yaml::{Value, mapping};
use permissions::Permissions;
pub(super) use rules::RuleConverter;
use secrets::Secrets;
pub(super) use secrets::check_release_name;

/// The ACL 1.0 accounts that were read from all input files so far.
#[derive(Default)]
pub(super) struct Accounts {
    /// True if the input has an ACL file. The new cluster then needs ACL, even if no account can be imported.
    is_enabled: bool,
    /// One list per account, in input order. A list has several entries if the account is defined more than once.
    definitions: Vec<Vec<Account>>,
    /// Maps an account name to its index in `definitions`.
    index_by_name: BTreeMap<String, usize>,
}

/// One entry of `accounts`.
struct Account {
    name: String,
    password: String,
    is_admin: bool,
    permissions: Permissions,
    location: FileLine,
}

impl Accounts {
    /// Reads and removes the ACL entries from the top level of a document.
    pub(super) fn read(&mut self, document: &mut MappingReader<'_>) {
        let allowed_addresses = self.take_list_field(document, "globalWhiteRemoteAddresses");
        for address in allowed_addresses.iter().filter(|item| !item.is_empty()) {
            document.warnings.add(Reason::GlobalAllowlist, &scalars::ip_pattern_or_location(address));
        }
        for item in self.take_list_field(document, "accounts") {
            let Some(account) = Account::read(item, document.warnings) else { continue };
            let position = *self.index_by_name.entry(account.name.clone()).or_insert(self.definitions.len());
            match self.definitions.get_mut(position) {
                Some(definitions) => definitions.push(account),
                None => self.definitions.push(vec![account]),
            }
        }
    }

    /// Removes the list `key` from the document and returns its items. If the key is present, ACL counts as enabled.
    fn take_list_field(&mut self, document: &mut MappingReader<'_>, key: &str) -> Vec<Item> {
        let Some(item) = document.take(key) else { return Vec::new() };
        self.is_enabled = true;
        match item.content {
            Content::List(items) => return items,
            Content::Null => {}
            _ => document.warnings.add_with_detail(Reason::WrongType, key, &item.location.to_string()),
        }
        Vec::new()
    }

    /// Returns the `acl` section of the values, and the Secrets as YAML.
    pub(super) fn into_values_and_secrets(
        self,
        release: &str,
        mut converter: RuleConverter<'_>,
        warnings: &mut Warnings,
    ) -> (Value, String) {
        if !self.is_enabled {
            return (Value::Null, String::new());
        }
        let mut secrets = Secrets::new(release);
        let (mut users, mut has_admin) = (Vec::new(), false);
        for definitions in self.definitions {
            let Some(account) = Account::merge(definitions, warnings) else { continue };
            let name = account.name.as_str();
            let is_superuser = account.is_admin && account.permissions.is_unrestricted();
            let is_primary_admin = is_superuser && !has_admin;
            let has_invalid_name =
                !format::USER_NAME.accepts(name) || (!is_primary_admin && secrets::is_invalid_mount_name(name));
            if has_invalid_name {
                warnings.add_with_detail(Reason::InvalidAccountName, &first_word(name), &account.location.to_string());
            } else if !secrets::is_valid_password(&account.password) {
                warnings.add(Reason::InvalidPassword, name);
            } else if is_primary_admin {
                has_admin = true;
                secrets.add_admin(name, &account.password);
            } else {
                if account.is_admin {
                    warnings.add(if is_superuser { Reason::AdditionalAdmin } else { Reason::RestrictedAdmin }, name);
                }
                let secret = secrets.add_user(name, &account.password);
                let rules = list_or_null(converter.convert(name, &account.permissions, warnings));
                users.push(mapping([("name", name.into()), ("secret", secret.into()), ("rules", rules)]));
            }
        }
        if !has_admin {
            warnings.add(Reason::NoAdmin, &secrets.admin_name());
        }
        let admin = secrets.admin_name().into();
        let acl = mapping([("enabled", true.into()), ("adminSecret", admin), ("users", list_or_null(users))]);
        (acl, secrets.to_yaml())
    }
}

impl Account {
    /// Reads one entry of `accounts`, and warns about what cannot be imported. Returns `None` if the entry is not a
    /// mapping or has no `accessKey`.
    fn read(item: Item, warnings: &mut Warnings) -> Option<Self> {
        let location = item.location.clone();
        let mut fields = MappingReader::open(item, "accounts", warnings)?;
        let name_item = fields.take("accessKey");
        let password_item = fields.take("secretKey");
        let text = |item: Option<&Item>| item.and_then(Item::text).unwrap_or_default().to_owned();
        let (name, password) = (text(name_item.as_ref()), text(password_item.as_ref()));
        if name.is_empty() {
            fields.report(Reason::InvalidAccountName, &location.to_string());
        } else {
            fields.label = first_word(&name);
        }
        // RocketMQ may read an unquoted credential as a number, a boolean or a date, which changes its text.
        for (key, credential) in [("accessKey", &name_item), ("secretKey", &password_item)] {
            if credential.as_ref().is_some_and(scalars::is_implicitly_typed) {
                fields.report(Reason::ImplicitlyTyped, key);
            }
        }
        if let Some(address) = fields.take_non_empty("whiteRemoteAddress") {
            fields.report(Reason::AccountAllowlist, &scalars::ip_pattern_or_location(&address));
        }
        let admin = fields.take_non_empty("admin");
        if let Some(item) = admin.as_ref().filter(|item| item.as_bool().is_none()) {
            fields.report(Reason::UnknownPermission, &format!("admin, {}", item.location));
        }
        let is_admin = admin.and_then(|item| item.as_bool()) == Some(true);
        let permissions = Permissions::read(&mut fields, is_admin);
        (!name.is_empty()).then_some(Self { name, password, is_admin, permissions, location })
    }

    /// Combines the definitions of one account.
    ///
    /// RocketMQ uses the first definition at startup and the last one after a reload, and the files may come from
    /// different brokers. So the account keeps only the permissions that all definitions grant.
    fn merge(definitions: Vec<Self>, warnings: &mut Warnings) -> Option<Self> {
        let first = definitions.first()?;
        let differs = |other: &&Self| {
            (&other.password, other.is_admin, &other.permissions)
                != (&first.password, first.is_admin, &first.permissions)
        };
        for other in definitions.iter().filter(differs) {
            warnings.add_with_detail(Reason::DuplicateAccount, &first_word(&first.name), &other.location.to_string());
        }
        let is_admin = definitions.iter().all(|account| account.is_admin);
        let permissions =
            Permissions::intersect(&definitions.iter().map(|account| &account.permissions).collect::<Vec<_>>());
        definitions.into_iter().next().map(|first| Self { is_admin, permissions, ..first })
    }
}
