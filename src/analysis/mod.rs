//! Read-only analysis of a cluster, from values or from third-party manifests.
//!
//! `load` parses the input files, and [`discovery`] finds the RocketMQ components in them. `lint`, `connectivity`,
//! `plan` and `survival` are the analyses. `status` instead assesses a snapshot of a running cluster.

pub(crate) mod connectivity;
pub mod discovery;
pub mod lint;
pub(crate) mod load;
pub mod plan;
pub mod status;
pub mod survival;
