//! Facts about RocketMQ: versions, config keys and ports. This module makes no decisions for `rmq`.
//!
//! Other modules get their knowledge of RocketMQ from here. This module does not depend on Kubernetes, values or
//! manifests.
//!
//! **Invariant:** every fact cites its source: a path and version in the RocketMQ source tree, an upstream issue, or a
//! test against the real program.

pub(crate) mod delay_levels;
mod failover;
mod image;
pub(crate) mod jvm;
pub mod keys;
pub(crate) mod lists;
pub(crate) mod ports;
pub(crate) mod properties;
pub(crate) mod timer;
pub mod version;

pub(crate) use failover::FAILOVER_TIMERS;
pub use image::Image;
pub use version::Version;
