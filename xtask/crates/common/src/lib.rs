//! Code that the tasks share: child processes, build directories, the tool cache and Maven.
//!
//! **Invariant:** this crate does not depend on `rmq`, because `cargo xtask agent` builds a file that `rmq` embeds.

pub mod cache;
pub mod directories;
pub mod helm;
pub mod maven;
pub mod process;
