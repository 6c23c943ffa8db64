//! The fabric: a router that connects all Pods and the external client, and holds the simulated nodes' addresses.

use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::Result;

use super::host::Host;
use super::kernel::{run_ip, run_nft, set_sysctl};
use super::{EXTERNAL_CLIENT_IP, GATEWAY_IP, NODE_CIDR, POD_CIDR};
use crate::control_plane::SERVICE_CIDR;

/// The router's end of the veth pair to the external client. This interface holds the node addresses.
const LAN_INTERFACE: &str = "lan";

/// The sysctls to set in the router's network namespace.
const SYSCTLS: [(&str, &str); 8] = [
    ("net.ipv4.ip_forward", "1"),
    // Hairpin traffic leaves by the interface on which it arrived, and must not cause ICMP redirects.
    ("net.ipv4.conf.all.send_redirects", "0"),
    ("net.ipv4.conf.default.send_redirects", "0"),
    ("net.ipv4.conf.all.rp_filter", "0"),
    ("net.ipv4.conf.default.rp_filter", "0"),
    // With ICMP rate limiting, a port without endpoints would reject six connections, then only one per second.
    ("net.ipv4.icmp_ratelimit", "0"),
    // The nftables rules cover only IPv4, so disable IPv6, which would bypass them.
    ("net.ipv6.conf.all.disable_ipv6", "1"),
    ("net.ipv6.conf.default.disable_ipv6", "1"),
];

/// This process's network namespace, configured as the cluster's router.
#[derive(Debug)]
pub struct ClusterRouter {
    external_client: Host,
    /// The number of Pod veth pairs created so far, which makes each interface name unique.
    veth_count: AtomicU32,
}

impl ClusterRouter {
    /// Configures the current network namespace, which must be private to the run.
    pub fn new() -> Result<Self> {
        for (name, value) in SYSCTLS {
            set_sysctl(name, value)?;
        }
        let external_client = Host::new_external_client(LAN_INTERFACE.to_owned())?;
        run_ip(
            None,
            &[
                "link set lo up".into(),
                format!("addr add {GATEWAY_IP}/32 dev lo"),
                // A dummy route for the Service CIDR: without a route, the kernel skips the nftables rules. The route
                // must not use `lo`, or packets that nftables rejects would be dropped silently.
                format!("route add {SERVICE_CIDR} dev {LAN_INTERFACE} src {GATEWAY_IP}"),
            ],
        )?;
        run_nft(&router_nft_rules())?;
        Ok(Self { external_client, veth_count: AtomicU32::new(0) })
    }

    /// Returns the network namespace of the client outside the cluster. That client can reach only node addresses.
    pub fn external_client(&self) -> &Host {
        &self.external_client
    }

    /// Creates a Pod's network namespace and connects it to the router. `name` must not have been used before.
    pub fn attach_pod(&self, name: &str, address: Ipv4Addr) -> Result<Host> {
        // Number the interface: its name is limited to 15 characters, but a Pod name can have 63.
        Host::new_pod(name, address, format!("pod{}", self.veth_count.fetch_add(1, Ordering::Relaxed)))
    }

    /// Creates a real node's network namespace, connects it to the router, and routes `pod_range` to the node.
    pub fn attach_real_node(name: &str, address: Ipv4Addr, pod_range: &str) -> Result<Host> {
        // A real node is wired to the router like a Pod. The nftables set `machines` lists the real nodes' interfaces.
        let host = Host::new_pod(name, address, name.to_owned())?;
        run_ip(None, &[format!("route add {pod_range} via {address} dev {name} src {GATEWAY_IP}")])?;
        run_nft(&format!(
            "add element ip fabric nodes {{ {address} }}\nadd element ip fabric machines {{ \"{name}\" }}"
        ))?;
        Ok(host)
    }

    /// Routes the Service CIDR to a real node, so that its kube-proxy handles the test clients' Service traffic.
    pub fn route_services_via(node: &Host) -> Result<()> {
        run_ip(
            None,
            &[format!("route replace {SERVICE_CIDR} via {} dev {} src {GATEWAY_IP}", node.address(), node.veth_name())],
        )
    }

    /// Adds or restores a node's address.
    pub fn add_node_address(&self, address: Ipv4Addr) -> Result<()> {
        run_ip(None, &[format!("addr replace {address}/32 dev {}", self.external_client.veth_name())])?;
        run_nft(&format!("add element ip fabric nodes {{ {address} }}"))
    }

    /// Forwards traffic for a node's address to `host`, unless a Service rule matches it.
    ///
    /// Simulated nodes share the router's network namespace, so their `hostNetwork` Pods run in another namespace.
    /// `host` is the address of that namespace.
    pub fn forward_node_to(node: Ipv4Addr, host: Ipv4Addr) -> Result<()> {
        // The nftables map `behind` drives DNAT from the node to `host`, and `before` drives the reverse SNAT.
        run_nft(&format!(
            "add element ip fabric behind {{ {node} : {host} }}\nadd element ip fabric before {{ {host} : {node} }}"
        ))
    }

    /// Runs `test` while every connection between two Pods appears to come from the router.
    pub fn while_translating(test: impl FnOnce() -> Result<()>) -> Result<()> {
        let rule = format!("ip saddr {POD_CIDR} ip daddr {POD_CIDR} meta l4proto tcp snat to {GATEWAY_IP}");
        run_nft(&format!(
            "table ip translate {{ chain all {{ type nat hook postrouting priority srcnat; {rule}; }}; }}"
        ))?;
        let result = test();
        run_nft("delete table ip translate").and(result)
    }

    /// Removes a node's address, as a power failure does. New and established connections to it get no response.
    pub fn remove_node_address(&self, address: Ipv4Addr) -> Result<()> {
        run_nft(&format!("delete element ip fabric nodes {{ {address} }}"))?;
        run_ip(None, &[format!("addr del {address}/32 dev {}", self.external_client.veth_name())])
    }
}

/// Returns the router's nftables rules, which decide which hosts can reach each other.
///
/// The chains `arriving` and `leaving` see packets as they are on the wire, before and after NAT.
///
/// The sets and maps start empty:
/// - `nodes`: the addresses of the nodes and load balancers that are up.
/// - `machines`: the interfaces of real nodes.
/// - `cut`: the interfaces of disconnected hosts.
/// - `apart`: the pairs of source and destination address that a partition separates.
/// - `behind`: maps a simulated node's address to the address of its `hostNetwork` namespace.
/// - `before`: the reverse of `behind`.
fn router_nft_rules() -> String {
    let drop_unknown_address = |field: &str| {
        format!("ip {field} {NODE_CIDR} ip {field} != @nodes ip {field} != {EXTERNAL_CLIENT_IP} counter drop")
    };
    let (unknown_destination, unknown_source) = (drop_unknown_address("daddr"), drop_unknown_address("saddr"));
    format!(
        r#"table ip fabric {{
    set nodes {{ type ipv4_addr; }}
    set machines {{ type ifname; }}
    set cut {{ type ifname; }}
    set apart {{ type ipv4_addr . ipv4_addr; }}
    map behind {{ type ipv4_addr : ipv4_addr; }}
    map before {{ type ipv4_addr : ipv4_addr; }}
    chain to-node {{
        type nat hook prerouting priority dstnat + 1; policy accept;
        meta l4proto tcp dnat to ip daddr map @behind
    }}
    chain own-to-node {{
        type nat hook output priority -99; policy accept;
        meta l4proto tcp dnat to ip daddr map @behind
    }}
    chain from-node {{
        type nat hook postrouting priority srcnat + 1; policy accept;
        snat to ip saddr map @before
    }}
    chain arriving {{
        type filter hook prerouting priority raw; policy accept;
        iifname @cut counter drop
        ip saddr . ip daddr @apart counter drop
        iifname "{LAN_INTERFACE}" ip daddr != @nodes counter drop
        {unknown_destination}
    }}
    chain passing {{
        type filter hook forward priority filter; policy drop;
        ct status dnat accept
        iifname @machines accept
        oifname @machines accept
        ct state established,related accept
        ip saddr {POD_CIDR} ip daddr {POD_CIDR} accept
        counter
    }}
    chain leaving {{
        type filter hook postrouting priority 300; policy accept;
        oifname @cut counter drop
        oifname "{LAN_INTERFACE}" ip saddr != @nodes counter drop
        {unknown_source}
    }}
}}"#
    )
}
