//! `cargo xtask prove clients`: checks that the programs of `rmq client` compile without edits.

use anyhow::Result;

use crate::support::build::{self, Profile};
use crate::tools::clients::{CLIENT_LOCATIONS, PROXY_LANGUAGES, REMOTING_LANGUAGES, build_client};

/// Clusters with external access. Each has a name, the `rmq` arguments, and the client languages to test.
/// The clusters cover advertised host names in each mode, advertised IP addresses, and proxies.
pub const CLIENT_TEST_CLUSTERS: [(&str, &str, &[&str]); 10] = [
    ("three-nodes", "-f examples/three-nodes.yaml", REMOTING_LANGUAGES),
    ("by-address", "-f examples/by-address.yaml", REMOTING_LANGUAGES),
    ("proxies", "-f examples/proxies.yaml", PROXY_LANGUAGES),
    ("load-balancers", "-f examples/load-balancers.yaml", &["java", "java-grpc"]),
    ("accounts", "-f examples/accounts.yaml --set acl.sync=create", &["java", "java-grpc", "python"]),
    ("acl", "-f tests/e2e/values/acl.yaml", &["java", "spring", "go", "java-grpc", "go-grpc", "python", "node"]),
    ("host-network", "-f examples/host-network.yaml --set broker.groups=2", &["java"]),
    (
        "three-nodes-controller",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,acl=null,mode=controller",
        REMOTING_LANGUAGES,
    ),
    (
        "three-nodes-replicated",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,acl=null,mode=replicated",
        REMOTING_LANGUAGES,
    ),
    (
        "three-nodes-standalone",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,acl=null,mode=standalone",
        REMOTING_LANGUAGES,
    ),
];

/// The clusters that [`run`] uses. They cover each language with and without accounts, and TLS.
const SAMPLE_CLUSTERS: [&str; 4] = ["three-nodes", "proxies", "accounts", "acl"];

/// Compiles the clients of [`SAMPLE_CLUSTERS`] that run outside Kubernetes.
pub fn run() -> Result<()> {
    compile_clients(&SAMPLE_CLUSTERS, &["outside"])
}

/// Compiles the clients of every cluster, for every location.
pub fn run_all() -> Result<()> {
    compile_clients(&CLIENT_TEST_CLUSTERS.map(|(name, ..)| name), &CLIENT_LOCATIONS)
}

/// Compiles the clients of the named clusters. Unchanged programs come from the cache.
fn compile_clients(clusters: &[&str], locations: &[&str]) -> Result<()> {
    let rmq = build::native_binary("rmq", Profile::Dev)?;
    let mut count = 0;
    for (name, arguments, languages) in CLIENT_TEST_CLUSTERS {
        if !clusters.contains(&name) {
            continue;
        }
        for language in languages {
            for location in locations {
                build_client(&rmq, arguments, location, language)?;
                count += 1;
            }
        }
    }
    println!("    {count} programs compile with their own build files");
    Ok(())
}
