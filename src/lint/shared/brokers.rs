//! Helpers for brokers whose master or slave role is fixed by `brokerRole` instead of elected.

use crate::cluster::Role;
use crate::lint::context::LintContext;
use crate::lint::server::Server;
use crate::lint::settings::ServerConfig;

/// Returns the configs of all brokers in the namespace of `server`, provided that `server` has the fixed role
/// `broker_role`.
///
/// Returns `None` unless every config is fully known: an unknown broker could be the missing master or slave.
pub(crate) fn broker_configs_in_namespace<'s, 'a>(
    context: &'s LintContext<'a>,
    server: &Server<'a>,
    broker_role: &str,
) -> Option<Vec<&'s ServerConfig>> {
    if server.config.value("brokerRole") != Some(broker_role) || server.config.has_master_election() {
        return None;
    }
    let configs: Vec<&ServerConfig> =
        context.servers_in_namespace(server.namespace(), Role::Broker).iter().map(|other| &other.config).collect();
    (!configs.is_empty() && configs.iter().all(|file| file.is_complete())).then_some(configs)
}

pub(crate) fn is_slave(config: &ServerConfig) -> bool {
    config.value("brokerRole") == Some("SLAVE")
}
