//! Helpers for brokers whose master or slave role is fixed by `brokerRole` instead of elected.

use crate::analysis::lint::context::LintContext;
use crate::analysis::lint::server::Server;
use crate::analysis::lint::settings::Settings;
use crate::cluster::Role;

/// Returns the configs of all brokers in the namespace of `server`, if `server` has the fixed `brokerRole` `role`.
///
/// Returns `None` unless every config is fully known: an unknown broker could be the missing master or slave.
pub(crate) fn broker_configs_in_namespace<'s, 'a>(
    context: &'s LintContext<'a>,
    server: &Server<'a>,
    role: &str,
) -> Option<Vec<&'s Settings>> {
    if server.settings.value("brokerRole") != Some(role) || server.settings.has_master_election() {
        return None;
    }
    let configs: Vec<&Settings> =
        context.in_namespace(server.namespace(), Role::Broker).iter().map(|other| &other.settings).collect();
    (!configs.is_empty() && configs.iter().all(|file| file.is_complete())).then_some(configs)
}

pub(crate) fn is_slave(file: &Settings) -> bool {
    file.value("brokerRole") == Some("SLAVE")
}
