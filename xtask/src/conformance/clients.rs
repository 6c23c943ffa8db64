//! `cargo xtask test clients`: checks that every program that `rmq client` prints compiles without edits.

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
    ("accounts", "-f examples/accounts.yaml", &["java", "java-grpc", "python"]),
    ("acl", "-f tests/e2e/values/acl.yaml", &["java", "spring", "go", "java-grpc", "go-grpc", "python", "node"]),
    ("host-network", "-f examples/host-network.yaml --set broker.groups=2", &["java"]),
    (
        "three-nodes-controller",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=controller",
        REMOTING_LANGUAGES,
    ),
    (
        "three-nodes-replicated",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=replicated",
        REMOTING_LANGUAGES,
    ),
    (
        "three-nodes-standalone",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=standalone",
        REMOTING_LANGUAGES,
    ),
];

/// Compiles every client program for `CLIENT_TEST_CLUSTERS`. Unchanged programs come from the cache.
pub fn run() -> Result<()> {
    let rmq = build::native_binary("rmq", Profile::Dev)?;
    let mut count = 0;
    for (_, arguments, languages) in CLIENT_TEST_CLUSTERS {
        for language in languages {
            for location in CLIENT_LOCATIONS {
                build_client(&rmq, arguments, location, language)?;
                count += 1;
            }
        }
    }
    println!("    {count} programs compile with their own build files");
    Ok(())
}
