//! A proxy whose `rocketMQClusterName` matches no broker.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};

pub(crate) const CODE: Code = Code { number: 335, name: "proxy-without-cluster" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(&[Role::Proxy], check_cluster_name)],
    suppresses: &[],
};

/// Reports a proxy whose cluster name differs from the `brokerClusterName` of every broker in its namespace.
fn check_cluster_name<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let configured = ["rocketMQClusterName", "rocketmqClusterName"].iter().find_map(|key| server.config.get(key));
    let uses_image_config = server.uses_official_start_scripts()
        && server.container.mounts.is_empty()
        && server.program().is_some_and(|program| !program.is_broker_with_proxy());
    let proxy_cluster = match configured {
        Some(entry) => entry.value.trim(),
        None if uses_image_config => "DefaultCluster",
        None => return None,
    };
    let brokers = context.servers_in_namespace(server.namespace(), Role::Broker);
    // A broker whose cluster name is unknown may be the one that matches.
    let clusters: Vec<&str> = brokers
        .iter()
        .map(|broker| broker.config.value_or("brokerClusterName", "DefaultCluster"))
        .collect::<Option<_>>()?;
    if clusters.contains(&proxy_cluster) {
        return None;
    }
    let broker_cluster = clusters.first()?;
    let message = msg!("the proxy finds no brokers: no broker belongs to cluster `{}`", proxy_cluster);
    let (location, help) = match configured {
        Some(configured) => {
            (configured.value.location, msg!("set it to the brokers' `brokerClusterName`: `{}`", broker_cluster))
        }
        None => (
            server.command_location(),
            msg!("add a config file with `\"rocketMQClusterName\": \"{}\"`, and pass it with `-pc`", broker_cluster),
        ),
    };
    Some(Diagnostic::error(CODE, message).at(location).help(help))
}
