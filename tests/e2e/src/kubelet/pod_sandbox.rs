//! The resources that the containers of a Pod share: the network namespace, /etc/hosts and /etc/resolv.conf.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::Result;

use super::SharedState;
use super::pods::PodHandle;
use super::spec::Pod;
use crate::network::Host;
use crate::network::dns::{CLUSTER_DOMAIN, resolv_conf};

/// The sandbox of a running Pod. Dropping it removes the Pod's network.
#[derive(Debug)]
pub struct PodSandbox {
    /// The Pod's network namespace.
    host: Arc<Host>,
    address: Ipv4Addr,
    dir: PathBuf,
    hostname: String,
    node_address: String,
}

impl PodSandbox {
    /// Creates a Pod's network namespace, `hosts` and `resolv.conf`.
    pub fn new(shared: &SharedState, handle: &PodHandle, pod: &Pod, dir: &Path) -> Result<Self> {
        let node_address = shared.node_address(&handle.node)?;
        let (host, address) = if pod.spec.host_network {
            (shared.network.host_network(&handle.node)?, node_address.parse()?)
        } else {
            let host = shared.network.add_pod(&unique_netns_name(&handle.uid))?;
            let address = host.address();
            (Arc::new(host), address)
        };
        handle.set_host(&host);
        let hostname = pod.spec.hostname.clone().unwrap_or_else(|| handle.name.clone());
        std::fs::write(dir.join("hosts"), hosts_file(pod, &hostname, address))?;
        std::fs::write(dir.join("resolv.conf"), resolv_conf(&handle.namespace))?;
        Ok(Self { host, address, dir: dir.to_owned(), hostname, node_address })
    }

    pub fn address(&self) -> Ipv4Addr {
        self.address
    }

    pub fn node_address(&self) -> &str {
        &self.node_address
    }

    /// Returns the path of the Pod's network namespace.
    pub fn netns_path(&self) -> PathBuf {
        self.host.netns_path().into()
    }

    /// Returns the directory of the Pod's files.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    pub fn hostname(&self) -> &str {
        &self.hostname
    }
}

/// Returns a unique name, so that a Pod gets a new network namespace when its node restarts.
fn unique_netns_name(uid: &str) -> String {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    format!("{uid}-{}", NEXT.fetch_add(1, Ordering::Relaxed))
}

/// Returns the /etc/hosts that a kubelet writes.
fn hosts_file(pod: &Pod, hostname: &str, address: Ipv4Addr) -> String {
    let namespace = &pod.metadata.namespace;
    let to_fqdn = |subdomain: &String| format!("{hostname}.{subdomain}.{namespace}.svc.{CLUSTER_DOMAIN}\t");
    let fqdn_column = pod.spec.subdomain.as_ref().map_or_default(to_fqdn);
    let mut lines = vec![
        "127.0.0.1\tlocalhost".to_owned(),
        "::1\tlocalhost ip6-localhost ip6-loopback".to_owned(),
        format!("{address}\t{fqdn_column}{hostname}"),
    ];
    lines.extend(pod.spec.host_aliases.iter().map(|alias| format!("{}\t{}", alias.ip, alias.hostnames.join("\t"))));
    lines.join("\n") + "\n"
}
