//! Resolves and validates `networkPolicy.clients`.

use super::ResolveInput;
use crate::cluster::Fact;
use crate::diagnostic::{Diagnostics, Edit, code, msg};
use crate::k8s::cidr::Cidr;
use crate::values::AllowedClient;

const FIELD: &str = "networkPolicy.clients";

/// Every broker group's policy repeats the list, and one object must stay below Kubernetes' size limit.
const MAX_CLIENTS: usize = 256;

/// Returns `networkPolicy.enabled`, which a client list implies.
pub(super) fn stated_policies(input: &ResolveInput<'_>) -> Option<bool> {
    let policy = &input.values.network_policy;
    policy.enabled.or((!policy.clients.is_empty()).then_some(true))
}

/// Returns the client list; `None` if the NetworkPolicies allow every source, or are disabled.
pub(super) fn allowed_clients(input: &ResolveInput<'_>) -> Option<Fact<Vec<AllowedClient>>> {
    let policy = &input.values.network_policy;
    (policy.enabled != Some(false) && !policy.clients.is_empty())
        .then(|| input.multiline_fact(FIELD, policy.clients.clone()))
}

/// Reports entries that Kubernetes would reject, or that would not select what they appear to.
pub(super) fn check_clients(input: &ResolveInput<'_>, diagnostics: &mut Diagnostics) {
    let policy = &input.values.network_policy;
    let list = input.multiline_fact(FIELD, ());
    if policy.clients.len() > MAX_CLIENTS {
        let message = msg!("`{}` has more than {} entries", FIELD, MAX_CLIENTS);
        let help = "select several namespaces in one entry with `namespaceLabels`";
        return diagnostics.push(list.error(code::INVALID_VALUE, message).help(help));
    }
    if policy.enabled == Some(false) {
        if !policy.clients.is_empty() {
            let message = "`networkPolicy.clients` is ignored: every source can connect";
            diagnostics.push(
                list.warning(code::IGNORED_KEY, message)
                    .help(msg!("set `{}`", Edit::set("networkPolicy.enabled", true))),
            );
        }
        return;
    }
    for (index, client) in policy.clients.iter().enumerate() {
        check_client(input, &format!("{FIELD}[{index}]"), client, diagnostics);
    }
}

fn check_client(input: &ResolveInput<'_>, field: &str, client: &AllowedClient, diagnostics: &mut Diagnostics) {
    let selects_pods =
        !client.namespace.is_empty() || !client.namespace_labels.is_empty() || !client.pod_labels.is_empty();
    if !selects_pods && client.cidr.is_empty() {
        let error = input.invalid_value(field, msg!("`{}` selects no client", field));
        diagnostics.push(error.help("set `namespace`, `namespaceLabels`, `podLabels` or `cidr`"));
    } else if selects_pods && !client.cidr.is_empty() {
        let message = msg!("`{}` selects both Pods and an address block", field);
        diagnostics.push(input.invalid_value(&format!("{field}.cidr"), message).help("use two entries"));
    } else if !client.namespace.is_empty() && !client.namespace_labels.is_empty() {
        let message = msg!("`{}` sets both `namespace` and `namespaceLabels`", field);
        diagnostics.push(input.invalid_value(&format!("{field}.namespace"), message).help("use two entries"));
    }
    for (index, excluded) in client.except.iter().enumerate() {
        let blocks = Cidr::parse(&client.cidr).zip(Cidr::parse(excluded));
        if !blocks.is_some_and(|(block, part)| block != part && block.contains(part)) {
            let message = msg!("`{}` is not a part of this entry's `cidr`", excluded);
            let error = input.invalid_value(&format!("{field}.except[{index}]"), message);
            diagnostics.push(error.help("use a smaller address block inside `cidr`"));
        }
    }
    if client.proxies_only && !input.values.proxy.enabled {
        let message = "these clients may use only the proxies, but the cluster has none";
        let error = input.invalid_value(&format!("{field}.proxiesOnly"), message);
        diagnostics.push(error.help(msg!("set `{}`, or remove `proxiesOnly`", Edit::set("proxy.enabled", true))));
    }
}
