//! A network endpoint: a Pod, a real node or the external client.

use std::net::Ipv4Addr;
use std::process::Command;
use std::sync::Arc;
use std::thread;

use anyhow::{Context, Result, anyhow};
use nix::sched::{CloneFlags, setns};

use super::kernel::{run_ip, run_nft};
use super::{EXTERNAL_CLIENT_IP, GATEWAY};

/// A network namespace with an address. Dropping it deletes the namespace.
#[derive(Debug)]
pub struct Host {
    name: String,
    address: Ipv4Addr,
    /// The name of the router's end of this host's veth pair.
    link: String,
}

impl Host {
    /// Creates a Pod's network namespace. Its only link leads to the `ClusterRouter`, which is its default gateway.
    pub(super) fn new_pod(name: &str, address: Ipv4Addr, link: String) -> Result<Self> {
        let host = Self::create(name, address, link)?;
        let link = &host.link;
        run_ip(
            None,
            &[
                format!("addr add {GATEWAY}/32 dev {link}"),
                format!("link set {link} up"),
                format!("route add {address}/32 dev {link} src {GATEWAY}"),
            ],
        )?;
        run_ip(
            Some(name),
            &[
                format!("addr add {address}/32 dev eth0"),
                "link set eth0 up".into(),
                format!("route add {GATEWAY}/32 dev eth0 scope link"),
                format!("route add default via {GATEWAY}"),
            ],
        )?;
        Ok(host)
    }

    /// Creates the external client's network namespace. It is on the node network and has no other route.
    pub(super) fn new_external_client(link: String) -> Result<Self> {
        let host = Self::create("outside", EXTERNAL_CLIENT_IP, link)?;
        run_ip(
            None,
            &[format!("link set {0} up", host.link), format!("route add {EXTERNAL_CLIENT_IP}/32 dev {}", host.link)],
        )?;
        run_ip(Some("outside"), &[format!("addr add {EXTERNAL_CLIENT_IP}/24 dev eth0"), "link set eth0 up".into()])?;
        Ok(host)
    }

    /// Creates the network namespace and the veth pair.
    fn create(name: &str, address: Ipv4Addr, link: String) -> Result<Self> {
        run_ip(None, &[format!("netns add {name}")])?;
        let host = Self { name: name.to_owned(), address, link };
        run_ip(None, &[format!("link add {} type veth peer name eth0 netns {name}", host.link)])?;
        run_ip(Some(name), &["link set lo up".into()])?;
        Ok(host)
    }

    /// Returns the name of the network namespace.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn address(&self) -> Ipv4Addr {
        self.address
    }

    /// Returns the name of the router's end of this host's veth pair.
    pub(super) fn veth_name(&self) -> &str {
        &self.link
    }

    /// Returns a command that runs in this network namespace. Other namespaces are inherited.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new("nsenter");
        command.arg(format!("--net={}", self.netns_path())).args(["--", program]);
        command
    }

    /// Runs a closure in this network namespace. Sockets that it opens stay in the namespace after it returns.
    pub fn in_namespace<T: Send>(&self, work: impl FnOnce() -> T + Send) -> Result<T> {
        // `setns` affects one thread, so a new thread leaves the caller's namespace unchanged.
        let enter = || -> Result<T> {
            let path = self.netns_path();
            let file = std::fs::File::open(&path).with_context(|| format!("host {} is removed", self.name))?;
            setns(file, CloneFlags::CLONE_NEWNET).with_context(|| format!("cannot enter {path}"))?;
            Ok(work())
        };
        thread::scope(|scope| scope.spawn(enter).join()).map_err(|_| anyhow!("a thread in {} panicked", self.name))?
    }

    /// Silently drops all packets to and from this host.
    ///
    /// Setting the link down would instead make connection attempts fail immediately.
    pub fn disconnect(&self) -> Result<()> {
        run_nft(&format!("add element ip fabric cut {{ \"{}\" }}", self.link))
    }

    /// Undoes [`Self::disconnect`]. It has no effect on a connected host.
    pub fn reconnect(&self) -> Result<()> {
        let Self { link, .. } = self;
        run_nft(&format!("add element ip fabric cut {{ \"{link}\" }}\ndelete element ip fabric cut {{ \"{link}\" }}"))
    }

    /// Silently drops all packets between this host and `others`. Other traffic is unaffected.
    pub fn partition_from(&self, others: &[Arc<Self>]) -> Result<()> {
        self.update_partition("add", others)
    }

    /// Undoes [`Self::partition_from`].
    pub fn heal_partition(&self, others: &[Arc<Self>]) -> Result<()> {
        self.update_partition("delete", others)
    }

    fn update_partition(&self, verb: &str, others: &[Arc<Self>]) -> Result<()> {
        let address = self.address;
        let pairs = others.iter().map(|other| format!("{address} . {0}, {0} . {address}", other.address));
        run_nft(&format!("{verb} element ip fabric apart {{ {} }}", pairs.collect::<Vec<_>>().join(", ")))
    }

    /// Returns the path of the network namespace.
    pub fn netns_path(&self) -> String {
        format!("/run/netns/{}", self.name)
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // Delete the veth pair first: a surviving process keeps the namespace alive, and must become unreachable.
        let _ = run_ip(None, &[format!("link del {}", self.link)]);
        let _ = run_ip(None, &[format!("netns del {}", self.name)]);
    }
}
