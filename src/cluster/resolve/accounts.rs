//! Validates ACL users. This is not a lint rule, because source locations of users are available only while resolving.

use std::collections::BTreeSet;

use super::ResolveInput;
use crate::diagnostic::{Diagnostics, code, msg};
use crate::values::{AccessRule, User};

pub(super) fn check_acl_users(input: &ResolveInput<'_>, namespace: &str, diagnostics: &mut Diagnostics) {
    let acl = &input.values.acl;
    if !acl.enabled {
        return;
    }
    if acl.admin_secret.is_empty() {
        let create = secret_command(namespace, "rocketmq-admin", true);
        let error =
            input.invalid_value("acl.enabled", "`acl.adminSecret` is empty, and there is no account without one");
        let error = error.note("brokers, proxies and tools sign in with it");
        diagnostics.push(error.help(msg!("set it to the name of a Secret, and make that: {}", create)));
    }
    let mut names = BTreeSet::new();
    for (index, user) in acl.users.iter().enumerate() {
        if !names.insert(&user.name) {
            let error = input
                .invalid_value(&format!("acl.users[{index}].name"), msg!("there are two accounts `{}`", user.name));
            diagnostics.push(error.help("write all rules of an account under its name"));
        }
        check_acl_rules(input, index, user, diagnostics);
    }
}

fn check_acl_rules(input: &ResolveInput<'_>, user_index: usize, user: &User, diagnostics: &mut Diagnostics) {
    let is_ambiguous = |rule: &AccessRule| rule.topic.is_empty() == rule.group.is_empty();
    for (rule_index, _) in user.rules.iter().enumerate().filter(|(_, rule)| is_ambiguous(rule)) {
        let field = format!("acl.users[{user_index}].rules[{rule_index}]");
        let message = msg!("`{}` names not one of `topic` and `group`", field);
        let help = "write a rule for a topic, and another one for a group of consumers";
        diagnostics.push(input.multiline_fact(&field, ()).error(code::INVALID_VALUE, message).help(help));
    }
}

/// Returns the command that creates an ACL user's Secret with a random password.
pub fn secret_command(namespace: &str, secret: &str, is_admin: bool) -> String {
    let name = if is_admin { " --from-literal=username=admin" } else { "" };
    format!(
        "kubectl -n {namespace} create secret generic {secret}{name} --from-literal=password={}",
        password_command()
    )
}

/// Returns a shell expression that generates a random password.
pub fn password_command() -> &'static str {
    "$(head -c 99 /dev/urandom | base64 -w 0 | tr -d +/= | head -c 32)"
}
