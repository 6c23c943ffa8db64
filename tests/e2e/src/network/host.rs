//! A network endpoint: a Pod, a real node or the external client.

use std::net::Ipv4Addr;
use std::process::Command;
use std::sync::Arc;
use std::thread;

use anyhow::{Context, Result, anyhow};
use nix::sched::{CloneFlags, setns};

use super::kernel::{run_ip, run_nft};
use super::{EXTERNAL_CLIENT_IP, GATEWAY_IP};

/// A network namespace with an address. Dropping it deletes the namespace.
#[derive(Debug)]
pub struct Host {
    name: String,
    address: Ipv4Addr,
    /// The name of the router's end of this host's veth pair.
    veth_name: String,
}

impl Host {
    /// Creates a Pod's network namespace. Its only link leads to the `ClusterRouter`, which is its default gateway.
    pub(super) fn new_pod(name: &str, address: Ipv4Addr, veth_name: String) -> Result<Self> {
        let host = Self::create(name, address, veth_name)?;
        let veth_name = &host.veth_name;
        run_ip(
            None,
            &[
                format!("addr add {GATEWAY_IP}/32 dev {veth_name}"),
                format!("link set {veth_name} up"),
                format!("route add {address}/32 dev {veth_name} src {GATEWAY_IP}"),
            ],
        )?;
        run_ip(
            Some(name),
            &[
                format!("addr add {address}/32 dev eth0"),
                "link set eth0 up".into(),
                format!("route add {GATEWAY_IP}/32 dev eth0 scope link"),
                format!("route add default via {GATEWAY_IP}"),
            ],
        )?;
        Ok(host)
    }

    /// Creates the external client's network namespace. It is on the node network and has no other route.
    pub(super) fn new_external_client(veth_name: String) -> Result<Self> {
        let host = Self::create("outside", EXTERNAL_CLIENT_IP, veth_name)?;
        run_ip(
            None,
            &[
                format!("link set {0} up", host.veth_name),
                format!("route add {EXTERNAL_CLIENT_IP}/32 dev {}", host.veth_name),
            ],
        )?;
        run_ip(Some("outside"), &[format!("addr add {EXTERNAL_CLIENT_IP}/24 dev eth0"), "link set eth0 up".into()])?;
        Ok(host)
    }

    /// Creates the network namespace and the veth pair.
    fn create(name: &str, address: Ipv4Addr, veth_name: String) -> Result<Self> {
        run_ip(None, &[format!("netns add {name}")])?;
        let host = Self { name: name.to_owned(), address, veth_name };
        run_ip(None, &[format!("link add {} type veth peer name eth0 netns {name}", host.veth_name)])?;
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
        &self.veth_name
    }

    /// Returns a command that runs in this network namespace. Other namespaces are inherited.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new("nsenter");
        command.arg(format!("--net={}", self.netns_path())).args(["--", program]);
        command
    }

    /// Runs `action` in this network namespace. Sockets that `action` opens stay in the namespace afterwards.
    pub fn in_namespace<T: Send>(&self, action: impl FnOnce() -> T + Send) -> Result<T> {
        // `setns` affects one thread, so a new thread leaves the caller's namespace unchanged.
        let enter = || -> Result<T> {
            let path = self.netns_path();
            let file = std::fs::File::open(&path).with_context(|| format!("host {} is removed", self.name))?;
            setns(file, CloneFlags::CLONE_NEWNET).with_context(|| format!("cannot enter {path}"))?;
            Ok(action())
        };
        let joined = thread::scope(|scope| scope.spawn(enter).join());
        joined.unwrap_or_else(|_| Err(anyhow!("a thread in {} panicked", self.name)))
    }

    /// Silently drops all packets to and from this host.
    ///
    /// Setting the link down would instead make connection attempts fail immediately.
    pub fn disconnect(&self) -> Result<()> {
        // The router drops all packets on the interfaces in its nftables set `cut`.
        run_nft(&format!("add element ip fabric cut {{ \"{}\" }}", self.veth_name))
    }

    /// Undoes [`Self::disconnect`]. It has no effect on a connected host.
    pub fn reconnect(&self) -> Result<()> {
        // Add the interface to the set of disconnected interfaces first: `nft` fails to delete a missing element.
        let Self { veth_name, .. } = self;
        run_nft(&format!(
            "add element ip fabric cut {{ \"{veth_name}\" }}\ndelete element ip fabric cut {{ \"{veth_name}\" }}"
        ))
    }

    /// Silently drops all packets between this host and `peers`. Other traffic is unaffected.
    pub fn partition_from(&self, peers: &[Arc<Self>]) -> Result<()> {
        self.update_partition("add", peers)
    }

    /// Undoes [`Self::partition_from`].
    pub fn heal_partition(&self, peers: &[Arc<Self>]) -> Result<()> {
        self.update_partition("delete", peers)
    }

    /// Starts or ends a partition from `peers`. `verb` is the `nft` command: `add` or `delete`.
    fn update_partition(&self, verb: &str, peers: &[Arc<Self>]) -> Result<()> {
        let address = self.address;
        // The router drops packets whose `source . destination` is in its nftables set `apart`. List both directions.
        let pairs = peers.iter().map(|other| format!("{address} . {0}, {0} . {address}", other.address));
        run_nft(&format!("{verb} element ip fabric apart {{ {} }}", pairs.collect::<Vec<_>>().join(", ")))
    }

    /// Runs `action` while this host's packets to a TCP port are silently dropped.
    pub fn with_blocked_port(&self, port: u16, action: impl FnOnce() -> Result<()>) -> Result<()> {
        self.with_output_rule(&format!("tcp dport {port} drop"), action)
    }

    /// Runs `action` while an nftables rule applies to this host's own packets.
    pub fn with_output_rule(&self, rule: &str, action: impl FnOnce() -> Result<()>) -> Result<()> {
        let chain = format!("type filter hook output priority 0; {rule};");
        self.in_namespace(|| run_nft(&format!("table ip blocked {{ chain out {{ {chain} }}; }}")))??;
        let result = action();
        self.in_namespace(|| run_nft("delete table ip blocked"))??;
        result
    }

    /// Returns the path of the network namespace.
    pub fn netns_path(&self) -> String {
        format!("/run/netns/{}", self.name)
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // Delete the veth pair first: a surviving process keeps the namespace alive, and must become unreachable.
        let _ = run_ip(None, &[format!("link del {}", self.veth_name)]);
        let _ = run_ip(None, &[format!("netns del {}", self.name)]);
    }
}
