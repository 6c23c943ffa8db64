//! Reads a running cluster for `--live`, with the user's own `kubectl`.
//!
//! The native program calls [`fetch`] itself. In the sandbox, the launcher calls it when the guest reads [`GUEST_FD`].
//!
//! **Invariant:** the command line alone determines what kubectl runs: `get` of fixed kinds, which exclude Secrets, and
//! `exec` of the collector.

#[cfg(not(target_family = "wasm"))]
mod kubectl;
#[cfg(not(target_family = "wasm"))]
mod queries;

use serde::{Deserialize, Serialize};

use super::failed_start::FailedStart;
#[cfg(not(target_family = "wasm"))]
pub use queries::{fetch, fetch_claims};

/// The file descriptor from which the launcher's guest reads a [`Response`] as JSON. The result of
/// `fetch_claims` follows it, if there is one.
pub const GUEST_FD: u32 = 1 << 30;

/// The time limit of one kubectl call without `--timeout`.
pub(crate) const DEFAULT_TIMEOUT_SECONDS: u32 = 120;

/// The size limit of kubectl's output, which is also that of a file with manifests or a snapshot.
pub(crate) const MAX_OUTPUT_BYTES: usize = 64 << 20;

/// The kinds of a cluster's own objects. They are named, because `all` also includes custom resources.
pub(crate) const REQUIRED_KINDS: &str = "statefulsets,deployments,replicasets,daemonsets,jobs,cronjobs,pods,services,configmaps,\
    persistentvolumeclaims,poddisruptionbudgets,horizontalpodautoscalers,networkpolicies.networking.k8s.io";

/// What to read from the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Query {
    /// The collector's snapshot, for `status`.
    Snapshot,
    /// The Kubernetes objects, for `plan`.
    Objects,
}

/// A query, and the options that select its cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub(crate) query: Query,
    /// kubectl's own flags, each as `--NAME=VALUE`, so that a value cannot become another argument.
    pub(crate) kubectl_flags: Vec<String>,
    /// The name of the RocketMQ cluster.
    pub(crate) name: Option<String>,
    timeout_seconds: u32,
}

impl Request {
    /// Creates a request. `option` returns the value of a command-line option by its long name.
    pub fn new(query: Query, option: impl Fn(&str) -> Option<String>) -> Self {
        let mut kubectl_flags = Vec::new();
        for flag in ["kubeconfig", "context", "namespace"] {
            if let Some(value) = option(flag) {
                kubectl_flags.push(format!("--{flag}={value}"));
            }
        }
        let timeout_seconds = option("timeout").and_then(|text| text.parse().ok()).unwrap_or(DEFAULT_TIMEOUT_SECONDS);
        Self { query, kubectl_flags, name: option("name"), timeout_seconds }
    }
}

/// The outcome of a request.
pub type Response = Result<Fetched, Failure>;

/// The data that kubectl returned.
#[derive(Debug, Default, Deserialize, Serialize)]
pub struct Fetched {
    /// A snapshot, or multi-document YAML.
    pub text: String,
    /// The kinds that the user may not list.
    pub(crate) denied_kinds: Vec<String>,
    /// The Secrets for which Pods of the cluster wait.
    pub(crate) missing_secrets: Vec<String>,
    pub(crate) failed_starts: Vec<FailedStart>,
}

/// Why a request failed.
#[derive(Debug, Deserialize, Serialize)]
pub enum Failure {
    /// This host cannot start processes.
    NoProcesses,
    /// Helm was given an API server address, which kubectl would not use.
    HelmApiServer,
    /// kubectl is not on the PATH.
    NoKubectl,
    /// The API server rejected the user. Holds kubectl's stderr.
    Denied(String),
    /// kubectl exceeded this number of seconds. Also holds its stderr.
    Timeout(u32, String),
    /// The output exceeds `MAX_OUTPUT_BYTES`.
    TooLarge,
    /// kubectl failed for another reason. Holds its subcommand and its stderr.
    Failed(String, String),
    /// The request does not select exactly one of these RocketMQ clusters.
    NoSingleCluster(Vec<String>),
    /// The named cluster has no toolbox Pod.
    NoToolbox(String),
    /// The named toolbox Pod is not running.
    ToolboxNotRunning(String),
    /// No toolbox runs, and Pods of the cluster wait for these Secrets.
    MissingSecrets(Vec<String>),
    /// No toolbox runs, and these Pods of the cluster cannot start.
    FailedStarts(Vec<FailedStart>),
}
