//! Resolves and validates ACL users. A lint rule would lack their source locations.

use std::collections::BTreeSet;

use super::{ResolveInput, drop_limited_default_requests, resolve_resources};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Diagnostics, Message, code, msg};
use crate::values::schema::{decode, defaults};
use crate::values::{ACL_SYNC_WORKLOAD, AccessRule, AclSync, SyncMode, User, Workload};
use crate::yaml::{Node, Value};

/// Returns the settings of the ACL sync; `None` without ACL, or with `acl.sync: create`.
pub(super) fn acl_sync(input: &ResolveInput<'_>) -> Option<AclSync> {
    let acl = &input.values.acl;
    let mode =
        input.yaml_node_at("acl.sync").and_then(Node::as_str).map_or(Some(SyncMode::Managed), SyncMode::parse)?;
    if !acl.enabled || mode == SyncMode::Create {
        return None;
    }
    let mut monitors = BTreeSet::new();
    for (index, user) in acl.users.iter().enumerate() {
        if is_monitor(input, index) {
            monitors.insert(user.name.clone());
        }
    }
    let written = defaults::section_with_defaults(ACL_SYNC_WORKLOAD, input.yaml_node_at("aclSync"));
    let mut workload = super::platform::with_inherited(input, "aclSync", &decode::<Workload>(&written).ok()?);
    super::platform::restore_locations(input, "aclSync", &mut workload);
    let mut resources = resolve_resources(input, "aclSync.resources", &workload.resources);
    drop_limited_default_requests(input, &mut resources);
    Some(AclSync { mode, monitors, workload, resources: resources.into() })
}

fn is_monitor(input: &ResolveInput<'_>, index: usize) -> bool {
    let user = input.yaml_node_at("acl.users").and_then(Node::as_sequence).and_then(|users| users.get(index));
    user.and_then(|user| user.get("monitor")).is_some_and(|monitor| monitor.value == Value::Bool(true))
}

/// If ACL is enabled, reports a missing `acl.adminSecret`, duplicate users and invalid rules.
pub(super) fn check_acl_users(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let acl = &input.values.acl;
    if !acl.enabled {
        return;
    }
    if acl.admin_secret.is_empty() {
        let is_admin = true;
        let create_command = secret_command(&cluster.release.namespace, "rocketmq-admin", is_admin);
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
        if cluster.acl_sync().is_none() {
            check_user_without_sync(input, index, user, diagnostics);
        } else if is_monitor(input, index) && !cluster.loads_acl_provider(Role::Broker) {
            let field = input.field_fact(&format!("acl.users[{index}].monitor"), ());
            let warning = field.warning(code::IGNORED_KEY, "a monitor gets no statistics without `rmq`'s ACL provider");
            diagnostics.push(warning.help("fix the cause of warning RMQ712"));
        }
    }
    check_sync(input, cluster, diagnostics);
}

fn check_sync(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(sync) = cluster.acl_sync() else { return };
    if !cluster.has_agent() {
        let error = input.invalid_value("acl.sync", msg!("`acl.sync: {}` needs the agent", sync.mode.as_str()));
        let error = error.note("`mqadmin` accepts passwords only as arguments, which other processes can read");
        diagnostics.push(
            error.help(
                "remove `agent.enabled: false`, or set `acl.sync: create`, which never changes or deletes a user",
            ),
        );
    }
    if sync.mode == SyncMode::Prune && !input.loaded.is_set("acl.users") {
        let error = input.invalid_value("acl.sync", "`acl.sync: prune` without `acl.users` would delete every user");
        diagnostics.push(error.help("list your users in `acl.users`; to delete all of them, set `acl.users: []`"));
    }
}

/// Reports what the brokers' own import of users cannot express.
fn check_user_without_sync(input: &ResolveInput<'_>, index: usize, user: &User, diagnostics: &mut Diagnostics) {
    let mut report = |field: String, message: Message| {
        let error = input.invalid_value(&format!("acl.users[{index}].{field}"), message);
        diagnostics.push(error.help("remove `acl.sync`; see docs/accounts.md"));
    };
    if is_monitor(input, index) {
        report("monitor".to_owned(), msg!("`acl.sync: create` cannot create a monitor"));
    }
    for (rule_index, rule) in user.rules.iter().enumerate() {
        for (key, name) in [("topic", &rule.topic), ("group", &rule.group)] {
            if name.len() > 1 && name.ends_with('*') {
                let message = msg!("`acl.sync: create` cannot create a rule for the prefix `{}`", name);
                report(format!("rules[{rule_index}].{key}"), message);
            }
        }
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
pub(crate) fn secret_command(namespace: &str, secret: &str, is_admin: bool) -> String {
    let username_flag = if is_admin { " --from-literal=username=admin" } else { "" };
    format!(
        "kubectl -n {namespace} create secret generic {secret}{username_flag} --from-literal=password={}",
        password_command()
    )
}

/// Returns a shell expression that generates a random password.
pub(crate) fn password_command() -> &'static str {
    "$(head -c 99 /dev/urandom | base64 -w 0 | tr -d +/= | head -c 32)"
}
