//! The code that scenarios of several claims share.

pub mod aging;
pub mod applications;
pub mod authority;
pub mod diagnostics;
pub mod faults;
pub mod figures;
pub mod guide;
pub mod harness;
pub mod java_client;
pub mod kubectl_wrapper;
pub mod live;
pub mod preload;
pub mod processes;
pub mod repairs;
pub mod services;
pub mod shell;
pub mod throughput;
pub mod traffic;
pub mod workload;
