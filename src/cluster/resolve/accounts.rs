//! Validates ACL users. This is not a lint rule, because source locations of users are available only while resolving.

use std::collections::BTreeSet;

use super::ResolveInput;
use crate::diagnostic::{Diagnostics, code, msg};
use crate::values::{AccessRule, User};

/// If ACL is enabled, reports a missing `acl.adminSecret`, duplicate users and invalid rules.
pub(super) fn check_acl_users(input: &ResolveInput<'_>, namespace: &str, diagnostics: &mut Diagnostics) {
    let acl = &input.values.acl;
    if !acl.enabled {
        return;
    }
    if acl.admin_secret.is_empty() {
        let is_admin = true;
        let create_command = secret_command(namespace, "rocketmq-admin", is_admin);
        let error = input.invalid_value("acl.enabled", "`acl.adminSecret` is required when ACL is enabled");
        let error = error.note("brokers, proxies and tools authenticate with the credentials in this Secret");
        diagnostics.push(error.help(msg!("set it to a Secret name, and create that Secret: {}", create_command)));
    }
    let mut names = BTreeSet::new();
    for (index, user) in acl.users.iter().enumerate() {
        if !names.insert(&user.name) {
            let error =
                input.invalid_value(&format!("acl.users[{index}].name"), msg!("duplicate ACL user `{}`", user.name));
            diagnostics.push(error.help("merge all rules of this user into one entry"));
        }
        check_acl_rules(input, index, user, diagnostics);
    }
}

/// Reports each rule of `user` that does not set exactly one of `topic` and `group`.
fn check_acl_rules(input: &ResolveInput<'_>, user_index: usize, user: &User, diagnostics: &mut Diagnostics) {
    let sets_both_or_neither = |rule: &AccessRule| rule.topic.is_empty() == rule.group.is_empty();
    for (rule_index, _) in user.rules.iter().enumerate().filter(|(_, rule)| sets_both_or_neither(rule)) {
        let field = format!("acl.users[{user_index}].rules[{rule_index}]");
        let message = msg!("`{}` must set exactly one of `topic` and `group`", field);
        let help = "use separate rules for topics and consumer groups";
        diagnostics.push(input.multiline_fact(&field, ()).error(code::INVALID_VALUE, message).help(help));
    }
}

/// Returns the command that creates an ACL user's Secret with a random password.
/// With `is_admin`, the Secret also holds `username=admin`.
pub fn secret_command(namespace: &str, secret: &str, is_admin: bool) -> String {
    let username_flag = if is_admin { " --from-literal=username=admin" } else { "" };
    format!(
        "kubectl -n {namespace} create secret generic {secret}{username_flag} --from-literal=password={}",
        password_command()
    )
}

/// Returns a shell expression that generates a random password.
pub fn password_command() -> &'static str {
    "$(head -c 99 /dev/urandom | base64 -w 0 | tr -d +/= | head -c 32)"
}
