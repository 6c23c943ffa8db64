//! The CLI, run as a process: exit code, stdout and stderr.
//!
//! Other suites test the content of the manifests.

#![allow(clippy::disallowed_methods, reason = "tests do I/O")]
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, reason = "tests fail by panicking")]

mod acl_sync;
mod addresses;
mod agent;
mod chart;
mod client;
mod completion;
mod consumer_groups;
mod coredns;
mod coredns_custom;
mod coredns_merge;
mod corrections;
mod default_acl;
mod deployments;
mod encoding;
mod escaping;
mod explain;
mod harden;
mod helm;
mod help_examples;
mod hosts;
mod images;
mod init;
mod inputs;
mod io_failures;
mod layers;
mod lint;
mod lint_directory;
mod lint_production;
mod lint_report;
mod lint_scripts;
mod live;
mod markers;
mod mirror;
mod newer_version;
mod no_object;
mod operations;
mod output_dir;
mod pasted;
mod patches;
mod platform;
mod post_render;
mod production_gate;
mod render;
mod resource_list;
mod retention;
mod samples;
mod secret;
mod several_clusters;
mod survives;
mod survives_live;
mod survives_zones;
mod teams;
mod unusable_files;
mod usage;
mod wrong_kind;

use std::ffi::OsStr;

use support::Invocation;

/// Returns an invocation of the binary under test.
fn rmq<S: AsRef<OsStr>>(args: impl IntoIterator<Item = S>) -> Invocation {
    Invocation::new(env!("CARGO_BIN_EXE_rmq"), args)
}
