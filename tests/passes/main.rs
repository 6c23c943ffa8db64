//! Hardening passes on third-party manifests: what each pass changes, what it skips and why, and golden streams.

#![cfg(feature = "cli")]
#![allow(clippy::disallowed_methods, reason = "tests do I/O")]
#![allow(clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]

mod advertise;
mod checksum;
mod config_keys;
mod disruption_budget;
mod docs;
mod graceful_stop;
mod placement;
mod ports;
mod restarts;
mod run;
mod security;
mod store_location;
mod streams;
