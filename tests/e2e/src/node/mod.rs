//! Real nodes: the kubelet, containerd, runc and kube-proxy, each node in its own namespaces and cgroups.
//!
//! The `ClusterRouter` routes each node's Pod CIDR to that node. [`init`] is the PID 1 of each node.
//!
//! **Invariant:** a node changes nothing outside its namespaces, except for the cgroups that it creates ([`cgroup`]).

pub mod cgroup;
mod config;
pub mod init;

use std::path::Path;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::control_plane::ControlPlane;
use crate::control_plane::client::Client;
use crate::kubelet::volumes::node_disk_path;
use crate::network::{CLUSTER_DNS_IP, ClusterRouter, GATEWAY_IP, Host};
use crate::process::{Daemon, capture_stdout, wait_for};
use crate::sandbox::{ScratchDir, self_command_line};
use crate::tools::NodeTools;
use init::NodeSpec;

/// Whether the nodes of a run are real or simulated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeMode {
    /// Nodes simulated by [`crate::kubelet`]. They start in a second, and can lose power or block container restarts.
    #[default]
    Simulated,
    /// Nodes that run the real kubelet, containerd and kube-proxy.
    Real,
}

/// The running nodes. Dropping this kills them.
#[derive(Debug)]
pub struct RealNodes {
    daemons: Mutex<Vec<Daemon>>,
    /// Keeps the nodes' network namespaces alive.
    _hosts: Vec<Host>,
}

/// The settings that all nodes of a run share.
pub struct NodeLauncher<'a> {
    /// The executables and container images that a real node needs.
    pub tools: &'a NodeTools,
    pub scratch: &'a ScratchDir,
    pub control_plane: &'a ControlPlane,
    /// The directory for the logs of the node's programs.
    pub logs: &'a Path,
}

impl RealNodes {
    /// Starts the nodes and waits until the scheduler can use all of them. Each node is (name, address).
    pub fn start(launcher: &NodeLauncher<'_>, node_addresses: &[(&str, &str)]) -> Result<Self> {
        let client = &launcher.control_plane.client;
        create_dns_service(client)?;
        let (mut daemons, mut hosts) = (Vec::new(), Vec::new());
        for (index, (name, address)) in (0..).zip(node_addresses) {
            let pod_range = config::pod_range(index);
            let host = ClusterRouter::attach_real_node(name, address.parse()?, &pod_range)?;
            daemons.push(launcher.start_node(&host, pod_range)?);
            hosts.push(host);
        }
        ClusterRouter::route_services_via(hosts.last().context("no nodes")?)?;
        let nodes = Self { daemons: Mutex::new(daemons), _hosts: hosts };
        wait_for("ready nodes", Duration::from_mins(2), || {
            nodes.ensure_running()?;
            let schedulable = client.list("v1", "Node", None)?.iter().filter(|node| is_schedulable(node)).count();
            Ok((schedulable == node_addresses.len()).then_some(()))
        })?;
        Ok(nodes)
    }

    /// Loads an OCI archive into the containerd of every node.
    pub fn import_image(&self, tools: &NodeTools, archive: &Path) -> Result<()> {
        let ctr = tools.programs.iter().map(|directory| directory.join("ctr")).find(|path| path.exists());
        for daemon in self.daemons.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            let mut command = Command::new("nsenter");
            command.args(["--mount", "--target", &daemon.pid().to_string()]).arg(ctr.as_ref().context("no ctr")?);
            capture_stdout(command.args(["--namespace", "k8s.io", "images", "import"]).arg(archive))?;
        }
        Ok(())
    }

    /// Fails if a program of a node has exited.
    pub fn ensure_running(&self) -> Result<()> {
        self.daemons.lock().unwrap_or_else(PoisonError::into_inner).iter_mut().try_for_each(Daemon::ensure_running)
    }
}

impl NodeLauncher<'_> {
    fn start_node(&self, host: &Host, pod_range: String) -> Result<Daemon> {
        let name = host.name();
        let spec = NodeSpec {
            name: name.to_owned(),
            address: host.address(),
            pod_range,
            root: node_disk_path(self.scratch, name, "/"),
            logs: self.logs.to_owned(),
            kubeconfig: self.control_plane.node_kubeconfig(),
            cgroups: cgroup::create(name)?,
            tools: self.tools.clone(),
        };
        std::fs::create_dir_all(&spec.root)?;
        let file = spec.root.join("node.json");
        std::fs::write(&file, serde_json::to_string(&spec)?)?;
        let mut command: Command = host.command("unshare");
        command.args(["--mount", "--uts", "--ipc", "--pid", "--fork", "--kill-child=KILL", "--mount-proc"]);
        command.args(["--propagation", "private"]).args(self_command_line(init::SUBCOMMAND)).arg(file);
        Daemon::start(name, &mut command, &self.logs.join(format!("{name}.log")))
    }
}

/// Returns true if a node is ready and has no taints. The taints are removed shortly after the node becomes ready.
fn is_schedulable(node: &Value) -> bool {
    let mut conditions = node["status"]["conditions"].as_array().into_iter().flatten();
    conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
        && node["spec"]["taints"].is_null()
}

/// Creates the `kube-dns` Service through which Pods reach CoreDNS, which listens on the gateway address.
fn create_dns_service(client: &Client) -> Result<()> {
    let ports = json!([{"name": "udp", "port": 53, "protocol": "UDP"}, {"name": "tcp", "port": 53, "protocol": "TCP"}]);
    let metadata =
        json!({"name": "kube-dns", "namespace": "kube-system", "labels": {"kubernetes.io/service-name": "kube-dns"}});
    let spec = json!({"clusterIP": CLUSTER_DNS_IP, "ports": ports});
    client.create(&json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}))?;
    let slice = json!({
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": metadata, "addressType": "IPv4",
        "endpoints": [{"addresses": [GATEWAY_IP], "conditions": {"ready": true}}], "ports": ports,
    });
    client.create(&slice).map(drop)
}
