//! The paths of the external programs that a run uses.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

use crate::node::Nodes;

/// The environment variable in which `cargo xtask e2e` passes the paths as JSON.
pub const VARIABLE: &str = "RMQ_E2E_TOOLS";

/// The absolute paths of all tools.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Tools {
    /// The repository root.
    pub project: PathBuf,
    /// The `rmq` executable under test.
    pub rmq: PathBuf,
    /// The directory of `kube-apiserver`, `kube-scheduler`, `kube-controller-manager`, `kubectl`, `etcd` and `coredns`.
    pub kubernetes: PathBuf,
    /// The programs of real nodes, if the run has any.
    pub nodes: Option<NodeTools>,
    /// The directory with the manifests of third-party CRDs.
    pub types: PathBuf,
    /// The directory of `prometheus` and `promtool`, if a scenario needs them.
    pub prometheus: Option<PathBuf>,
    /// Helm 3 and Helm 4, if a scenario needs them.
    pub helm: Option<HelmTools>,
    /// The JDK directory, which contains `bin/java`.
    pub java_home: PathBuf,
    /// The server jars by RocketMQ version: the equivalent of the image's `lib` directory.
    pub rocketmq: BTreeMap<String, PathBuf>,
    /// The compiled classes of the Java test client, by RocketMQ version.
    pub driver: BTreeMap<String, PathBuf>,
    /// The sample clients of `rmq client`, built unmodified, by `EXAMPLE/LOCATION/LANGUAGE`.
    pub clients: BTreeMap<String, SampleClient>,
}

/// A prerequisite that only some scenarios have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// Helm 3 and 4, and the package of the post-renderer.
    Helm,
    /// The sample clients that `rmq client` prints.
    Clients,
    /// The producers of tests/e2e/go.
    GoProducers,
    Prometheus,
    /// Real nodes instead of simulated ones.
    RealNodes,
    /// An additional RocketMQ version.
    RocketMq(&'static str),
}

impl fmt::Display for Tool {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Helm => out.write_str("helm"),
            Self::Clients => out.write_str("clients"),
            Self::GoProducers => out.write_str("go-producers"),
            Self::Prometheus => out.write_str("prometheus"),
            Self::RealNodes => out.write_str("real-nodes"),
            Self::RocketMq(version) => write!(out, "rocketmq {version}"),
        }
    }
}

/// The programs and images of a real node.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct NodeTools {
    /// The directories of `kubelet`, `kube-proxy`, `containerd`, `ctr` and `runc`.
    pub programs: Vec<PathBuf>,
    /// The directory of the CNI plugins.
    pub cni_plugins: PathBuf,
    /// An OCI archive with every image that Pods can run.
    pub images: PathBuf,
    /// The name of the Pod sandbox (pause) image.
    pub sandbox_image: String,
}

/// The Helm executables and their post-renderer.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct HelmTools {
    pub three: PathBuf,
    pub four: PathBuf,
    /// The directory of the unpacked `rmq-post-renderer` package.
    pub post_renderer: PathBuf,
}

/// A built sample client.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SampleClient {
    pub command_line: Vec<String>,
    /// The directories to mount into its container.
    pub folders: Vec<PathBuf>,
}

impl Tools {
    /// Returns whether these tools are for real or simulated nodes.
    pub fn nodes(&self) -> Nodes {
        if self.nodes.is_some() { Nodes::Real } else { Nodes::Simulated }
    }

    /// Returns the Helm tools. Fails unless the scenario declares [`Tool::Helm`].
    pub fn helm(&self) -> Result<&HelmTools> {
        self.helm.as_ref().context("the scenario does not say that it needs Helm")
    }

    /// Reads the paths from [`VARIABLE`].
    pub fn from_environment() -> Result<Self> {
        let text = std::env::var(VARIABLE).with_context(|| format!("{VARIABLE} is not set: run `cargo xtask e2e`"))?;
        serde_json::from_str(&text).with_context(|| format!("{VARIABLE} is no list of tools"))
    }
}
