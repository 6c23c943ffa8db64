//! Read-only analysis of a cluster, from values or from third-party manifests.
//!
//! [`discovery`] finds the RocketMQ components in manifests. The other modules answer one question each.

pub(crate) mod connectivity;
pub mod discovery;
pub mod lint;
pub mod plan;
pub mod survival;
