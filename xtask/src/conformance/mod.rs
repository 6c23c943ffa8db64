//! Test steps that check `rmq` against real programs: Helm, kubectl, kustomize, RocketMQ and its client libraries.
//!
//! `parity` checks the builds of `rmq` against each other.

pub mod clients;
pub mod config_reader;
pub mod helm_chart;
pub mod helm_plugins;
pub mod helm_values;
pub mod import_acl;
pub mod kubectl_plugin;
pub mod kustomize;
pub mod parity;
pub mod patches;
