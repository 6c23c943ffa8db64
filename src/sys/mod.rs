//! Operating system helpers that `rmq` shares with the launcher, which runs it in a sandbox.

pub mod atomic_write;
pub mod closed;
#[cfg(feature = "cli")]
pub mod live;
