//! `cargo xtask test clients`: every program that `rmq client` prints compiles, unchanged.

use anyhow::Result;

use crate::support::build::{self, Profile};
use crate::tools::clients::{LOCATIONS, REMOTING, VIA_PROXY, build_client};

/// Clusters with external access: a name, the `rmq` arguments, and the client languages to test. They cover advertised
/// host names in each mode, advertised IP addresses, and proxies.
pub const CLUSTERS: [(&str, &str, &[&str]); 9] = [
    ("three-nodes", "-f examples/three-nodes.yaml", REMOTING),
    ("by-address", "-f examples/by-address.yaml", REMOTING),
    ("proxies", "-f examples/proxies.yaml", VIA_PROXY),
    ("load-balancers", "-f examples/load-balancers.yaml", &["java", "java-grpc"]),
    ("accounts", "-f examples/accounts.yaml", &["java", "java-grpc", "python"]),
    ("host-network", "-f examples/host-network.yaml --set broker.groups=2", &["java"]),
    (
        "three-nodes-controller",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=controller",
        REMOTING,
    ),
    (
        "three-nodes-replicated",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=replicated",
        REMOTING,
    ),
    (
        "three-nodes-standalone",
        "-f examples/three-nodes.yaml --set version=5.5.0,metrics.exporter=null,mode=standalone",
        REMOTING,
    ),
];

/// Compiles every client program for these clusters. Unchanged programs come from the cache.
pub fn run() -> Result<()> {
    let rmq = build::native("rmq", Profile::Dev)?;
    let mut count = 0;
    for (_, arguments, languages) in CLUSTERS {
        for language in languages {
            for location in LOCATIONS {
                build_client(&rmq, arguments, location, language)?;
                count += 1;
            }
        }
    }
    println!("    {count} programs compile with their own build files");
    Ok(())
}
