//! The three-node Kubernetes cluster on which scenarios run, with its network and DNS.

use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};

use crate::control_plane::client::Client;
use crate::control_plane::nodes::{Heartbeats, Node};
use crate::control_plane::storage::Provisioner;
use crate::control_plane::{ControlPlane, ControlPlaneSettings};
use crate::kubelet::Kubelet;
use crate::network::dns::{ClusterDns, CorefileAdditions};
use crate::network::{GATEWAY_IP, LoadBalancerController, Network, ProxyHandle, ServiceProxy};
use crate::node::{NodeLauncher, NodeMode, RealNodes};
use crate::process::wait_for;
use crate::sandbox::ScratchDir;
use crate::tools::Tools;

/// The names and addresses of the test nodes. They match the values files in examples/.
pub const NODES: [(&str, &str); 3] =
    [("node1", "192.168.1.176"), ("node2", "192.168.1.177"), ("node3", "192.168.1.178")];

/// The number of brokers in a replicated broker group of a test cluster.
pub const BROKERS_PER_GROUP: usize = 3;

/// The name and address of a spare machine, which a scenario can join to the cluster to replace a node.
pub const SPARE_NODE: (&str, &str) = ("node4", "192.168.1.179");

/// The label that holds a node's zone.
pub const ZONE_LABEL: &str = "topology.kubernetes.io/zone";

/// The label on the namespaces that scenarios create.
const TEST_NAMESPACE_LABEL: &str = "rmq.dev/e2e";

/// The API server's node port range. It covers every example, including the ports below 30000 in three-nodes.yaml.
pub const NODE_PORT_RANGE: &str = "28000-32767";

/// A running Kubernetes cluster. Dropping it stops all components.
#[derive(Debug)]
pub struct Testbed {
    pub tools: Tools,
    pub scratch: ScratchDir,
    pub network: Arc<Network>,
    pub control_plane: ControlPlane,
    /// Runs the Pods on simulated nodes, or observes them on real nodes.
    pub kubelet: Arc<Kubelet>,
    node_backend: NodeBackend,
    /// The cluster DNS.
    pub dns: Mutex<ClusterDns>,
    _provisioner: Provisioner,
}

/// The implementation of nodes and Service routing.
#[derive(Debug)]
enum NodeBackend {
    Simulated { proxy: ProxyHandle, _heartbeats: Heartbeats, _balancers: LoadBalancerController },
    Real(RealNodes),
}

impl Testbed {
    /// Starts the control plane, the nodes and DNS. The nodes are real if `tools.nodes` is set, else simulated.
    pub fn start(tools: &Tools, scratch: &ScratchDir, logs: PathBuf) -> Result<Self> {
        let simulated_nodes =
            if tools.node_mode() == NodeMode::Real { Vec::new() } else { [NODES.as_slice(), &[SPARE_NODE]].concat() };
        let network = Arc::new(Network::new(&simulated_nodes)?);
        let settings = ControlPlaneSettings { name: "plane", port: 6443, node_port_range: NODE_PORT_RANGE };
        let mut control_plane = ControlPlane::start(&tools.kubernetes, scratch, settings)?;
        control_plane.start_controllers(&tools.kubernetes, tools.node_mode())?;
        control_plane.install_crds(&tools.kubernetes, &tools.types)?;
        let kubelet = Arc::new(Kubelet::start(&control_plane.client, tools, scratch, &network, logs)?);
        let mut additions = CorefileAdditions::default();
        let node_backend = if let Some(node_tools) = &tools.nodes {
            // Also listen on the gateway address, which is the endpoint of the `kube-dns` Service.
            additions.server_lines = format!("    bind {GATEWAY_IP}\n");
            let log_dir = kubelet.log_dir();
            let launcher = NodeLauncher { tools: node_tools, scratch, control_plane: &control_plane, logs: &log_dir };
            NodeBackend::Real(RealNodes::start(&launcher, &NODES)?)
        } else {
            for (name, address) in &simulated_nodes {
                kubelet.add_node(name, address);
            }
            NODES.into_iter().try_for_each(|node_entry| Node::from(node_entry).create(&control_plane.client))?;
            let nodes = simulated_nodes.into_iter().map(Node::from).collect();
            let heartbeat_kubelet = Arc::clone(&kubelet);
            NodeBackend::Simulated {
                _heartbeats: Heartbeats::start(&control_plane.client, nodes, move |node| {
                    heartbeat_kubelet.is_unreachable(node)
                }),
                proxy: ServiceProxy::default().start(&control_plane.client),
                _balancers: LoadBalancerController::start(&control_plane.client, &network),
            }
        };
        let dns = ClusterDns::start(&tools.kubernetes, &scratch.dir("dns")?, &control_plane.kubeconfig, &additions)?;
        Ok(Self {
            _provisioner: Provisioner::start(&control_plane.client, scratch)?,
            node_backend,
            dns: Mutex::new(dns),
            tools: tools.clone(),
            scratch: scratch.clone(),
            network,
            control_plane,
            kubelet,
        })
    }

    /// Returns whether the nodes are real or simulated.
    pub fn node_mode(&self) -> NodeMode {
        self.tools.node_mode()
    }

    /// Gives every real node the images in an OCI archive.
    pub fn import_image(&self, archive: &std::path::Path) -> Result<()> {
        match (&self.node_backend, &self.tools.nodes) {
            (NodeBackend::Real(nodes), Some(tools)) => nodes.import_image(tools, archive),
            _ => anyhow::bail!("simulated nodes cannot import an image"),
        }
    }

    pub fn client(&self) -> &Client {
        &self.control_plane.client
    }

    /// Fails if a component of the testbed has failed.
    pub fn ensure_healthy(&self) -> Result<()> {
        self.control_plane.ensure_running()?;
        match &self.node_backend {
            NodeBackend::Simulated { proxy, .. } => proxy.ensure_running()?,
            NodeBackend::Real(nodes) => nodes.ensure_running()?,
        }
        self.dns.lock().unwrap_or_else(PoisonError::into_inner).ensure_running()?;
        self.kubelet.ensure_no_failures()
    }

    /// Creates a namespace that enforces the `restricted` Pod Security Standard.
    pub fn create_namespace(&self, name: &str) -> Result<()> {
        self.create_labelled_namespace(
            name,
            &json!({
                TEST_NAMESPACE_LABEL: "true",
                "pod-security.kubernetes.io/enforce": "restricted",
                "pod-security.kubernetes.io/warn": "restricted",
            }),
        )
    }

    /// Creates a namespace with the strictest Pod Security Standard that admits these objects.
    ///
    /// Only the `privileged` Pod Security Standard admits Pods with `hostNetwork`.
    pub fn create_namespace_for(&self, objects: &[Value], name: &str) -> Result<()> {
        let uses_host_network = objects.iter().any(|object| object["spec"]["template"]["spec"]["hostNetwork"] == true);
        if uses_host_network { self.create_privileged_namespace(name) } else { self.create_namespace(name) }
    }

    /// Creates a namespace without Pod Security labels, which admits every Pod.
    pub fn create_privileged_namespace(&self, name: &str) -> Result<()> {
        self.create_labelled_namespace(name, &json!({TEST_NAMESPACE_LABEL: "true"}))
    }

    fn create_labelled_namespace(&self, name: &str, labels: &Value) -> Result<()> {
        // The previous scenario may have only drained a namespace of this name.
        wait_for("end of the namespace", Duration::from_secs(90), || {
            let namespace = self.client().find(&format!("/api/v1/namespaces/{name}"))?;
            Ok(namespace.is_none_or(|it| it["metadata"]["deletionTimestamp"].is_null()).then_some(()))
        })?;
        let metadata = json!({"name": name, "labels": labels});
        self.client().create(&json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})).map(drop)
    }

    /// Deletes every namespace that scenarios have created.
    pub fn delete_namespaces(&self) -> Result<()> {
        for namespace in self.client().list("v1", "Namespace", None)? {
            let metadata = &namespace["metadata"];
            let name = metadata["name"].as_str().unwrap_or_default();
            if metadata["labels"][TEST_NAMESPACE_LABEL] == "true" && metadata["deletionTimestamp"].is_null() {
                self.delete_namespace(name)?;
            }
        }
        Ok(())
    }

    /// Deletes a namespace and the `PersistentVolumes` of its PVCs, and waits until the namespace is gone.
    pub fn delete_namespace(&self, name: &str) -> Result<()> {
        self.drain_namespace(name)?;
        wait_for("end of the namespace", Duration::from_secs(90), || {
            let namespace = self.client().find(&format!("/api/v1/namespaces/{name}"))?;
            Ok(namespace.is_none().then_some(()))
        })
    }

    /// Deletes a namespace and the `PersistentVolumes` of its PVCs. Waits only until the Pods and node ports are gone.
    ///
    /// The Namespace object remains for about 10 s, because the namespace controller starts late and checks twice.
    pub fn drain_namespace(&self, name: &str) -> Result<()> {
        let object = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}});
        self.client().delete(&object, &json!({}))?;
        for pod in self.kubelet.pods(name) {
            self.client().delete(&pod.object_reference(), &json!({"gracePeriodSeconds": 1}))?;
            // On a simulated node, a preStop hook that is already running would keep the earlier grace period.
            if self.node_mode() == NodeMode::Simulated {
                pod.kill();
            }
        }
        for service in self.client().list("v1", "Service", Some(name))? {
            let metadata = json!({"name": service["metadata"]["name"], "namespace": name});
            let object = json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata});
            self.client().delete(&object, &json!({}))?;
        }
        wait_for("end of the namespace's Pods", Duration::from_mins(1), || {
            Ok(self.kubelet.pods(name).is_empty().then_some(()))
        })?;
        for volume in self.client().list("v1", "PersistentVolume", None)? {
            if volume["spec"]["claimRef"]["namespace"] == name {
                let volume_name = &volume["metadata"]["name"];
                let object = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": volume_name}});
                self.client().delete(&object, &json!({}))?;
            }
        }
        Ok(())
    }

    /// Resolves a Pod name, a Service name or an IP literal as a Pod in this namespace would.
    pub fn resolve_host(&self, namespace: &str, name: &str) -> Option<IpAddr> {
        if let Ok(address) = name.parse() {
            return Some(address);
        }
        let short_name = name.split('.').next()?;
        if let Some(address) = self.kubelet.pod(namespace, short_name).and_then(|pod| pod.snapshot().address) {
            return Some(address.into());
        }
        let path = format!("/api/v1/namespaces/{namespace}/services/{short_name}");
        let Ok(Some(service)) = self.client().find(&path) else { return None };
        service["spec"]["clusterIP"].as_str()?.parse().ok()
    }

    /// Deletes a namespace whose Pods may ignore SIGTERM, and waits until its Pods and node ports are gone.
    ///
    /// Deletes the workloads first, so that they create no replacement Pods with a full grace period.
    pub fn force_drain_namespace(&self, name: &str) -> Result<()> {
        for kind in ["StatefulSet", "Deployment"] {
            for workload in self.client().list("apps/v1", kind, Some(name))? {
                let metadata = json!({"name": workload["metadata"]["name"], "namespace": name});
                let object = json!({"apiVersion": "apps/v1", "kind": kind, "metadata": metadata});
                self.client().delete(&object, &json!({"propagationPolicy": "Orphan"}))?;
            }
        }
        self.drain_namespace(name)
    }

    /// Cordons or uncordons a node.
    pub fn cordon(&self, node: &str, unschedulable: bool) -> Result<()> {
        let object = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node}});
        self.client().patch(&object, "", &json!({"spec": {"unschedulable": unschedulable}})).map(drop)
    }

    /// Sets or removes a node's zone label.
    pub fn set_zone(&self, node: &str, zone: Option<&str>) -> Result<()> {
        let object = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node}});
        self.client().patch(&object, "", &json!({"metadata": {"labels": {ZONE_LABEL: zone}}})).map(drop)
    }

    /// Disconnects a node and its Pods from the network. Their processes keep running.
    /// Pods that have no network host yet are skipped.
    pub fn disconnect_node(&self, node: &str) -> Result<()> {
        self.network.remove_node_address(node)?;
        self.kubelet.set_unreachable(node, true);
        for pod in self.kubelet.pods_on(node) {
            if let Ok(host) = pod.host() {
                host.disconnect()?;
            }
        }
        Ok(())
    }

    /// Reconnects a disconnected node and its Pods. Pods that have no network host yet are skipped.
    pub fn reconnect_node(&self, node: &str) -> Result<()> {
        self.network.restore_node_address(node)?;
        self.kubelet.set_unreachable(node, false);
        for pod in self.kubelet.pods_on(node) {
            if let Ok(host) = pod.host() {
                host.reconnect()?;
            }
        }
        Ok(())
    }

    /// Simulates a power failure: the node's processes stop and its address disappears, without any notification.
    pub fn power_off_node(&self, node: &str) -> Result<()> {
        // Disconnect first: killing a process closes its connections, but a power failure leaves them open.
        self.disconnect_node(node)?;
        self.kubelet.power_off(node);
        Ok(())
    }

    /// Powers a node on again. Its Pods get new addresses.
    pub fn power_on_node(&self, node: &str) -> Result<()> {
        self.kubelet.power_on(node);
        self.reconnect_node(node)
    }

    /// Registers a machine as a node, unless the node already exists. `node_entry` is its name and address.
    pub fn join_node(&self, node_entry: (&str, &str)) -> Result<()> {
        let (name, _) = node_entry;
        let is_registered = self.client().find(&format!("/api/v1/nodes/{name}"))?.is_some();
        if is_registered { Ok(()) } else { Node::from(node_entry).create(self.client()) }
    }

    /// Resets the cluster to its three initial nodes, all powered on, connected, uncordoned and without zones.
    pub fn restore_nodes(&self) -> Result<()> {
        for node in self.client().list("v1", "Node", None)? {
            let name = &node["metadata"]["name"];
            let is_initial_node = NODES.iter().any(|(initial_name, _)| name == initial_name);
            if !is_initial_node {
                let object = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}});
                self.client().delete(&object, &json!({}))?;
            }
        }
        for (node, address) in NODES {
            self.join_node((node, address))?;
            self.kubelet.power_on(node);
            if self.kubelet.is_unreachable(node) {
                self.reconnect_node(node)?;
            }
            self.cordon(node, false)?;
            self.set_zone(node, None)?;
        }
        Ok(())
    }

    /// Returns a `kubectl` command for this cluster.
    pub fn kubectl(&self) -> std::process::Command {
        self.control_plane.kubectl(&self.tools.kubernetes)
    }
}
