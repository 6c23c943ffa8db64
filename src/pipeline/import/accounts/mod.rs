//! The accounts in `plain_acl.yml` (ACL 1.0): permissions become values, and passwords become Secrets.
//!
//! Sources: `PlainPermissionManager` of RocketMQ 4.9.7, and `PlainPermissionChecker` of 5.3.2.

mod rights;
mod rules;
mod scalars;
mod secrets;

use std::collections::BTreeMap;

use super::fields::Fields;
use super::item::{Item, Place, Shape};
use super::list_or_null;
use super::reasons::Reason;
use super::remarks::{Remarks, first_word};
use crate::values::schema::format;
use crate::yaml::{Value, mapping};
use rights::Rights;
use rules::Rules;
use secrets::Secrets;
pub(super) use secrets::check_release;

#[derive(Default)]
pub(super) struct Accounts {
    /// True if the input has an ACL file. The new cluster then needs ACL, even if no account can be imported.
    is_enabled: bool,
    /// The definitions of each account, in input order.
    definitions: Vec<Vec<Account>>,
    positions: BTreeMap<String, usize>,
}

/// One entry of `accounts`.
struct Account {
    name: String,
    password: String,
    is_admin: bool,
    rights: Rights,
    place: Place,
}

impl Accounts {
    /// Takes the accounts from the top level of a document.
    pub(super) fn read(&mut self, document: &mut Fields<'_>) {
        for address in self.list(document, "globalWhiteRemoteAddresses").iter().filter(|item| !item.is_empty()) {
            document.remarks.add(Reason::GlobalAllowlist, &scalars::address(address));
        }
        for item in self.list(document, "accounts") {
            let Some(account) = Account::read(item, document.remarks) else { continue };
            let position = *self.positions.entry(account.name.clone()).or_insert(self.definitions.len());
            match self.definitions.get_mut(position) {
                Some(definitions) => definitions.push(account),
                None => self.definitions.push(vec![account]),
            }
        }
    }

    fn list(&mut self, document: &mut Fields<'_>, key: &str) -> Vec<Item> {
        let Some(item) = document.take(key) else { return Vec::new() };
        self.is_enabled = true;
        match item.shape {
            Shape::List(items) => return items,
            Shape::Null => {}
            _ => document.remarks.add_with(Reason::WrongShape, key, &item.place.to_string()),
        }
        Vec::new()
    }

    /// Returns the section `acl` and its Secrets. `imported` has the names of the imported topics and consumer groups.
    pub(super) fn values(self, release: &str, imported: [Vec<&str>; 2], remarks: &mut Remarks) -> (Value, String) {
        if !self.is_enabled {
            return (Value::Null, String::new());
        }
        let (mut secrets, mut rules) = (Secrets::new(release), Rules::new(imported));
        let (mut users, mut has_admin) = (Vec::new(), false);
        for definitions in self.definitions {
            let Some(account) = Account::merge(definitions, remarks) else { continue };
            let name = account.name.as_str();
            let is_superuser = account.is_admin && account.rights.is_everything();
            let is_the_admin = is_superuser && !has_admin;
            if !format::USER_NAME.accepts(name) || !is_the_admin && secrets::is_unmountable(name) {
                remarks.add_with(Reason::AccountName, &first_word(name), &account.place.to_string());
            } else if !secrets::is_password(&account.password) {
                remarks.add(Reason::Password, name);
            } else if is_the_admin {
                has_admin = true;
                secrets.add_admin(name, &account.password);
            } else {
                if account.is_admin {
                    remarks.add(if is_superuser { Reason::FurtherAdmin } else { Reason::RestrictedAdmin }, name);
                }
                let secret = secrets.add_user(name, &account.password);
                let rules = list_or_null(rules.of(name, &account.rights, remarks));
                users.push(mapping([("name", name.into()), ("secret", secret.into()), ("rules", rules)]));
            }
        }
        if !has_admin {
            remarks.add(Reason::NoAdmin, &secrets.admin_name());
        }
        let admin = secrets.admin_name().into();
        (mapping([("enabled", true.into()), ("adminSecret", admin), ("users", list_or_null(users))]), secrets.text())
    }
}

impl Account {
    fn read(item: Item, remarks: &mut Remarks) -> Option<Self> {
        let place = item.place.clone();
        let mut fields = Fields::open(item, "accounts", remarks)?;
        let [name, password] = ["accessKey", "secretKey"].map(|key| fields.take(key));
        let text = |item: Option<&Item>| item.and_then(Item::text).unwrap_or_default().to_owned();
        let (is_name_retyped, is_password_retyped) =
            (name.as_ref().is_some_and(scalars::is_retyped), password.as_ref().is_some_and(scalars::is_retyped));
        let (name, password) = (text(name.as_ref()), text(password.as_ref()));
        if name.is_empty() {
            fields.report(Reason::AccountName, &place.to_string());
        } else {
            fields.owner = first_word(&name);
        }
        for (is_retyped, key) in [(is_name_retyped, "accessKey"), (is_password_retyped, "secretKey")] {
            if is_retyped {
                fields.report(Reason::Retyped, key);
            }
        }
        if let Some(address) = fields.take_filled("whiteRemoteAddress") {
            fields.report(Reason::AccountAllowlist, &scalars::address(&address));
        }
        let admin = fields.take_filled("admin");
        if let Some(item) = admin.as_ref().filter(|item| item.flag().is_none()) {
            fields.report(Reason::UnknownPermission, &format!("admin, {}", item.place));
        }
        let is_admin = admin.and_then(|item| item.flag()) == Some(true);
        let rights = Rights::read(&mut fields, is_admin);
        (!name.is_empty()).then_some(Self { name, password, is_admin, rights, place })
    }

    /// Combines the definitions of one account.
    ///
    /// RocketMQ uses the first definition at startup and the last one after a reload, and the files may come from
    /// different brokers. So the account keeps only the permissions that all definitions grant.
    fn merge(definitions: Vec<Self>, remarks: &mut Remarks) -> Option<Self> {
        let first = definitions.first()?;
        let differs = |other: &&Self| {
            (&other.password, other.is_admin, &other.rights) != (&first.password, first.is_admin, &first.rights)
        };
        for other in definitions.iter().filter(differs) {
            remarks.add_with(Reason::DuplicateAccount, &first_word(&first.name), &other.place.to_string());
        }
        let is_admin = definitions.iter().all(|account| account.is_admin);
        let rights = Rights::common(&definitions.iter().map(|account| &account.rights).collect::<Vec<_>>());
        definitions.into_iter().next().map(|first| Self { is_admin, rights, ..first })
    }
}
