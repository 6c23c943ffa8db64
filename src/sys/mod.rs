//! Operating system helpers that `rmq` shares with the launcher, which runs it in a sandbox.

pub mod atomic_write;
pub mod closed;
pub mod failed_start;
#[cfg(feature = "cli")]
pub mod live;
