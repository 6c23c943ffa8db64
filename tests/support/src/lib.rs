//! Helpers that several test suites and the fuzz targets share.
//!
//! The `casebook` crate is separate, because `e2e` uses it and does not depend on `rmq`.

#![allow(clippy::disallowed_methods, reason = "tests do I/O")]
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, reason = "tests fail by panicking")]
#![allow(clippy::missing_panics_doc, reason = "tests fail by panicking")]

pub mod chinese;
pub mod corefile;
mod invocation;
mod normalize;
pub mod post_render;
pub mod render;
pub mod sweep;
mod temp_dir;
pub mod yaml_oracle;

pub use invocation::{CommandOutput, Invocation};
pub use normalize::mask_agent_build;
pub use temp_dir::TempDir;
