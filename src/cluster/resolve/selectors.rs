//! Reports labels and permissions without a value. The values treat them as unset, which widens their effect.

use super::ResolveInput;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::yaml::{Node, Value};

pub(super) fn check_empty_labels(input: &ResolveInput<'_>, diagnostics: &mut Diagnostics) {
    let clients = input.yaml_node_at("networkPolicy.clients").and_then(Node::as_sequence).unwrap_or_default();
    for (index, client) in clients.iter().enumerate() {
        // List items are never merged, so even an explicit `null` has no earlier value to remove.
        for entry in client.as_mapping().into_iter().flatten().filter(|entry| entry.key.ends_with("Labels")) {
            let field = format!("networkPolicy.clients[{index}].{}", entry.key);
            if entry.key == "podLabels" && entry.value.value == Value::Null {
                diagnostics.push(warning(&field).at(entry.key_location));
            }
            report_labels(&field, &entry.value, |value| value.value == Value::Null, diagnostics);
        }
    }
    let sections = Role::ALL.iter().map(|role| role.section()).chain(["aclSync"]);
    let of_components = sections.map(|section| format!("{section}.nodeSelector"));
    for field in of_components.chain(["nodeSelector", "broker.persistence.selector"].map(str::to_owned)) {
        if let Some(selector) = input.yaml_node_if_declared(&field) {
            report_labels(&field, selector, Node::is_omitted, diagnostics);
        }
    }
}

pub(super) fn check_empty_permissions(input: &ResolveInput<'_>, diagnostics: &mut Diagnostics) {
    let users = input.yaml_node_at("acl.users").and_then(Node::as_sequence).unwrap_or_default();
    for (user_index, user) in users.iter().enumerate() {
        for (index, rule) in user.items("rules").iter().enumerate() {
            let Some(entry) = rule.as_mapping().and_then(|fields| fields.get("allow")) else { continue };
            if entry.value.value == Value::Null {
                let field = format!("acl.users[{user_index}].rules[{index}].allow");
                let message = msg!("`{}` has no value, so the rule allows both producing and consuming", &field);
                let warning = Diagnostic::warning(code::CONTRADICTION, message).at(entry.key_location).path(field);
                diagnostics.push(warning.help("set it to `pub`, `sub` or `pubSub`"));
            }
        }
    }
}

fn report_labels(field: &str, selector: &Node, is_empty: fn(&Node) -> bool, diagnostics: &mut Diagnostics) {
    // The first one is enough, because a template variable that is missing usually empties them all.
    if let Some(label) = selector.as_mapping().into_iter().flatten().find(|entry| is_empty(&entry.value)) {
        diagnostics.push(warning(&format!("{field}.{}", label.key)).at(label.key_location));
    }
}

fn warning(field: &str) -> Diagnostic {
    Diagnostic::warning(
        code::CONTRADICTION,
        msg!("`{}` has no value, so the selector matches more than it says", field),
    )
    .path(field)
    .help("set the label's value, or remove the key")
}
