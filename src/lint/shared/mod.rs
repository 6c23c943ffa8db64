//! Helpers that several lint rules share.

pub(super) mod acl;
pub(super) mod brokers;
pub(super) mod config_keys;
pub(super) mod dashboards;
pub(super) mod exposure;
pub(super) mod harmful_setting;
pub(super) mod hosts;
pub(super) mod ports;
pub(super) mod programs;
pub(super) mod raft;

use super::context::LintContext;
use super::server::Server;
use super::settings::{Completeness, ServerConfig};
use crate::cluster::Role;
use crate::cluster::model::Model;
use crate::diagnostic::Severity;

pub(super) const BROKER_ROLES: &[Role] = &[Role::Broker];

/// The roles that RocketMQ's start scripts launch.
pub(super) const SERVER_ROLES: &[Role] = &[Role::NameServer, Role::Broker, Role::Controller, Role::Proxy];

/// Returns the severity of a finding about message loss: an error, unless `acceptKnownDataLoss` is set.
pub(super) fn data_loss_severity(model: &Model) -> Severity {
    if model.accepts_data_loss { Severity::Warning } else { Severity::Error }
}

/// Returns the config of each Pod, if each Pod of `server` has its own file.
pub(super) fn per_pod_configs<'s>(
    context: &'s LintContext<'_>,
    server: &'s Server<'_>,
) -> impl Iterator<Item = ServerConfig> {
    let files = if server.config.completeness == Completeness::PerPod { server.component.files() } else { &[] };
    files.iter().filter_map(|id| context.inventory.file(*id)).map(|text| ServerConfig {
        version: server.config.version,
        is_checked_by_model: server.config.is_checked_by_model,
        ..ServerConfig::from_file(context.sources, server.role, text)
    })
}
