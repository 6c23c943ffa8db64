//! Brokers of different clusters that register with the same name servers.

use std::collections::BTreeMap;

use super::{Check, LintContext, Rule};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::server::has_placeholder;
use crate::k8s::dns;
use crate::rocketmq::lists;

pub(crate) const CODE: Code = Code { number: 316, name: "clusters-mixed" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Global(check_cluster_names)],
    suppresses: &[],
};

/// Reports brokers that use the same name servers but a different `brokerClusterName`. Skips a broker that has a name
/// server in its own Pod.
fn check_cluster_names(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut first_cluster_by_list = BTreeMap::new();
    for server in
        context.servers_with_role(Role::Broker).filter(|server| !context.pod_has_role(server, Role::NameServer))
    {
        let (Some(cluster), Some((name_servers, location))) =
            (server.config.get("brokerClusterName"), server.located_name_server_list())
        else {
            continue;
        };
        // A short DNS name resolves differently in each namespace.
        let namespace =
            if lists::addresses(name_servers).any(dns::is_cluster_name) { None } else { server.namespace() };
        let list_key = format!("{:?} {}", namespace, name_servers.trim());
        let name = cluster.value.trim();
        let first = *first_cluster_by_list.entry(list_key).or_insert(name);
        if first != name && !has_placeholder(name) && !has_placeholder(first) {
            let message = msg!(
                "clusters `{}` and `{}` share name servers: clients of either get routes to the brokers of both",
                name,
                first
            );
            let location = cluster.value.location.or(location);
            findings.push(
                Diagnostic::warning(CODE, message).at(location).help("run separate name servers for each cluster"),
            );
        }
    }
}
