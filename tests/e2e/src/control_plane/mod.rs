//! The control plane: the real etcd, API server, scheduler and controller manager, in the test's network namespace.

pub mod client;
pub mod disk;
mod kind;
pub mod nodes;
pub mod storage;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;

use crate::network::GATEWAY_IP;
use crate::node::NodeMode;
use crate::process::{self, Daemon, wait_for};
use crate::sandbox::ScratchDir;
use client::Client;

/// The Service CIDR.
pub const SERVICE_CIDR: &str = "10.96.0.0/16";

/// The cluster IP of the `kubernetes` Service, which is the first address of [`SERVICE_CIDR`].
pub const API_SERVICE_IP: &str = "10.96.0.1";

/// The file name of the CA certificate that every namespace gets in the ConfigMap `kube-root-ca.crt`.
const ROOT_CA: &str = "root-ca.crt";

/// The bearer token of the cluster administrator.
pub const ADMIN_TOKEN: &str = "e2e";

/// The file name of the kubeconfig for real nodes.
const NODE_KUBECONFIG: &str = "kubeconfig-of-nodes";

/// The controllers to enable in kube-controller-manager. The others are unneeded and would waste CPU.
const ENABLED_CONTROLLERS: [&str; 18] = [
    "deployment-controller",
    "disruption-controller",
    "endpointslice-controller",
    "garbage-collector-controller",
    "job-controller",
    "namespace-controller",
    "node-lifecycle-controller",
    "persistentvolume-binder-controller",
    "persistentvolume-protection-controller",
    "persistentvolumeclaim-protection-controller",
    "pod-garbage-collector-controller",
    "replicaset-controller",
    "resourcequota-controller",
    "root-ca-certificate-publisher-controller",
    "serviceaccount-controller",
    "statefulset-controller",
    "taint-eviction-controller",
    "ttl-after-finished-controller",
];

/// The settings that differ between control planes, when a test run starts more than one.
#[derive(Clone, Copy, Debug)]
pub struct ControlPlaneSettings {
    /// The name of the control plane's subdirectory in the scratch directory.
    pub name: &'static str,
    /// The API server's port. etcd listens on `port + 1` and `port + 2`.
    pub port: u16,
    /// The node ports that the API server allows.
    pub node_port_range: &'static str,
}

impl ControlPlaneSettings {
    /// The API server's default node port range.
    pub const DEFAULT_NODE_PORTS: &str = "30000-32767";
}

/// The rolling update behaviour of the StatefulSet controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RolloutBehaviour {
    /// The behaviour of the current Kubernetes version.
    Current,
    /// The behaviour before Kubernetes 1.37: the controller deletes the next Pod even while another is unavailable.
    Legacy,
}

/// A running control plane.
#[derive(Debug)]
pub struct ControlPlane {
    pub client: Client,
    /// The path of the administrator's kubeconfig, which `kubectl`, CoreDNS and Helm use.
    pub kubeconfig: PathBuf,
    port: u16,
    node_mode: NodeMode,
    daemons: Mutex<Vec<Daemon>>,
}

impl ControlPlane {
    /// Starts etcd and the API server, and waits until the API server is ready.
    pub fn start(bin_dir: &Path, scratch: &ScratchDir, settings: ControlPlaneSettings) -> Result<Self> {
        let dir = scratch.dir(settings.name)?;
        write_credentials(&dir, settings.port)?;
        let etcd = Daemon::start("etcd", &mut etcd_command(bin_dir, &dir, settings.port), &dir.join("etcd.log"))?;
        let mut api_server = api_server_command(bin_dir, &dir, settings);
        let api_server = Daemon::start("kube-apiserver", &mut api_server, &dir.join("apiserver.log"))?;
        let client = Client::new(&format!("https://127.0.0.1:{}", settings.port), ADMIN_TOKEN);
        let mut daemons = vec![etcd, api_server];
        wait_for("ready API server", Duration::from_secs(90), || {
            daemons.iter_mut().try_for_each(Daemon::ensure_running)?;
            Ok(client.is_ready().then_some(()))
        })?;
        Ok(Self {
            client,
            kubeconfig: dir.join("kubeconfig"),
            port: settings.port,
            node_mode: NodeMode::Simulated,
            daemons: Mutex::new(daemons),
        })
    }

    /// Starts the scheduler and the controllers.
    pub fn start_controllers(&mut self, bin_dir: &Path, node_mode: NodeMode) -> Result<()> {
        self.node_mode = node_mode;
        let dir = self.kubeconfig.parent().context("a kubeconfig without a folder")?;
        self.publish_api_server(dir)?;
        let scheduler = start_scheduler(bin_dir, dir, &self.kubeconfig)?;
        let controllers =
            start_controller_manager(bin_dir, dir, &self.kubeconfig, RolloutBehaviour::Current, node_mode)?;
        self.daemons.lock().unwrap_or_else(PoisonError::into_inner).extend([scheduler, controllers]);
        Ok(())
    }

    /// Gives the `kubernetes` Service its endpoint, and saves the CA with which Pods verify the API server.
    fn publish_api_server(&self, dir: &Path) -> Result<()> {
        // The API server's file holds its own certificate, and then that of the CA which it has generated.
        let chain = std::fs::read_to_string(self.certificate_path())?;
        let ca_start = chain.rfind("-----BEGIN CERTIFICATE").context("the API server has no certificate")?;
        std::fs::write(dir.join(ROOT_CA), &chain[ca_start..])?;
        let labels = json!({"kubernetes.io/service-name": "kubernetes"});
        let slice = json!({
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
            "metadata": {"name": "kubernetes", "namespace": "default", "labels": labels},
            "endpoints": [{"addresses": [GATEWAY_IP], "conditions": {"ready": true}}],
            "ports": [{"name": "https", "port": self.port, "protocol": "TCP"}],
        });
        // The API server creates the namespace `default` in the background.
        wait_for("endpoint of the API server", Duration::from_secs(30), || Ok(self.client.apply(&slice).ok().map(drop)))
    }

    /// Restarts the controller manager with this StatefulSet rollout behaviour.
    pub fn set_rollout_behaviour(&self, bin_dir: &Path, behaviour: RolloutBehaviour) -> Result<()> {
        let dir = self.kubeconfig.parent().context("a kubeconfig without a folder")?;
        let mut daemons = self.daemons.lock().unwrap_or_else(PoisonError::into_inner);
        // The controller manager was started last. Stop it first, because two instances would conflict.
        drop(daemons.pop());
        daemons.push(start_controller_manager(bin_dir, dir, &self.kubeconfig, behaviour, self.node_mode)?);
        Ok(())
    }

    /// Installs the CRDs from a directory, and waits until they are established.
    pub fn install_crds(&self, bin_dir: &Path, crd_dir: &Path) -> Result<()> {
        let mut apply = self.kubectl(bin_dir);
        process::capture_stdout(apply.args(["apply", "--server-side", "-f"]).arg(crd_dir))?;
        let mut wait = self.kubectl(bin_dir);
        wait.args(["wait", "--for=condition=Established", "--timeout=30s", "-f"]);
        process::capture_stdout(wait.arg(crd_dir)).map(drop)
    }

    /// Returns the host and port at which Pods reach the API server.
    pub fn address(&self) -> (String, u16) {
        (GATEWAY_IP.to_string(), self.port)
    }

    /// Returns the kubeconfig for real kubelets, which reach the API server at the gateway address, not at localhost.
    pub fn node_kubeconfig(&self) -> PathBuf {
        self.kubeconfig.with_file_name(NODE_KUBECONFIG)
    }

    /// Returns the path of the API server's certificate.
    pub fn certificate_path(&self) -> PathBuf {
        self.kubeconfig.with_file_name("certificates").join("apiserver.crt")
    }

    /// Fails if a control plane process has exited.
    pub fn ensure_running(&self) -> Result<()> {
        self.daemons.lock().unwrap_or_else(PoisonError::into_inner).iter_mut().try_for_each(Daemon::ensure_running)
    }

    /// Returns a `kubectl` command for this control plane.
    pub fn kubectl(&self, bin_dir: &Path) -> Command {
        let mut command = Command::new(bin_dir.join("kubectl"));
        command.env("KUBECONFIG", &self.kubeconfig);
        command
    }
}

/// Writes the service account signing key, the administrator's token file and the kubeconfigs.
fn write_credentials(dir: &Path, port: u16) -> Result<()> {
    let (private, public) = (dir.join("tokens.key"), dir.join("tokens.pub"));
    let mut generate = Command::new("openssl");
    generate.args(["genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048", "-out"]).arg(&private);
    process::capture_stdout(&mut generate)?;
    process::capture_stdout(
        Command::new("openssl").args(["pkey", "-pubout", "-in"]).arg(&private).arg("-out").arg(&public),
    )?;
    std::fs::write(dir.join("users.csv"), format!("{ADMIN_TOKEN},admin,admin,system:masters\n"))?;
    let kubeconfig = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "e2e",
        "clusters": [{"name": "e2e", "cluster": {
            "server": format!("https://127.0.0.1:{port}"), "insecure-skip-tls-verify": true,
        }}],
        "users": [{"name": "admin", "user": {"token": ADMIN_TOKEN}}],
        "contexts": [{"name": "e2e", "context": {"cluster": "e2e", "user": "admin"}}],
    });
    std::fs::write(dir.join(NODE_KUBECONFIG), kubeconfig.to_string().replace("127.0.0.1", &GATEWAY_IP.to_string()))?;
    std::fs::write(dir.join("kubeconfig"), kubeconfig.to_string()).context("cannot write the kubeconfig")
}

/// Returns the command that starts etcd. Its client and peer ports are the two ports after the API server's.
fn etcd_command(bin_dir: &Path, dir: &Path, api_server_port: u16) -> Command {
    let (clients, peers) = (etcd_address(api_server_port), format!("http://127.0.0.1:{}", api_server_port + 2));
    let mut command = Command::new(bin_dir.join("etcd"));
    command.arg("--data-dir").arg(dir.join("etcd"));
    command.arg(format!("--listen-client-urls={clients}")).arg(format!("--advertise-client-urls={clients}"));
    command.arg(format!("--listen-peer-urls={peers}")).arg(format!("--initial-advertise-peer-urls={peers}"));
    command.arg(format!("--initial-cluster=default={peers}")).args(["--unsafe-no-fsync", "--log-level=warn"]);
    command
}

/// Returns the client URL of the etcd that belongs to the API server on `api_server_port`.
fn etcd_address(api_server_port: u16) -> String {
    format!("http://127.0.0.1:{}", api_server_port + 1)
}

fn api_server_command(bin_dir: &Path, dir: &Path, settings: ControlPlaneSettings) -> Command {
    let mut command = Command::new(bin_dir.join("kube-apiserver"));
    let in_dir = |flag: &str, name: &str| format!("{flag}={}", dir.join(name).display());
    command.args([
        // Listen on all addresses, because Pods connect to the gateway address. The certificate names that address.
        "--bind-address=0.0.0.0",
        "--authorization-mode=RBAC",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--endpoint-reconciler-type=none",
        "--kubelet-preferred-address-types=InternalIP",
        // Kubernetes installers set this flag too. Without it, the API server rejects all privileged containers.
        "--allow-privileged=true",
    ]);
    command.arg(format!("--advertise-address={GATEWAY_IP}"));
    command.arg(format!("--etcd-servers={}", etcd_address(settings.port)));
    command.arg(format!("--secure-port={}", settings.port));
    command.arg(format!("--service-cluster-ip-range={SERVICE_CIDR}"));
    command.arg(format!("--service-node-port-range={}", settings.node_port_range));
    command.arg(in_dir("--cert-dir", "certificates"));
    command.arg(in_dir("--token-auth-file", "users.csv"));
    command.arg(in_dir("--service-account-key-file", "tokens.pub"));
    command.arg(in_dir("--service-account-signing-key-file", "tokens.key"));
    command
}

fn start_scheduler(bin_dir: &Path, dir: &Path, kubeconfig: &Path) -> Result<Daemon> {
    let mut command = Command::new(bin_dir.join("kube-scheduler"));
    command.arg("--kubeconfig").arg(kubeconfig).args(["--leader-elect=false", "--secure-port=0"]);
    Daemon::start("kube-scheduler", &mut command, &dir.join("scheduler.log"))
}

fn start_controller_manager(
    bin_dir: &Path,
    dir: &Path,
    kubeconfig: &Path,
    behaviour: RolloutBehaviour,
    node_mode: NodeMode,
) -> Result<Daemon> {
    let mut command = Command::new(bin_dir.join("kube-controller-manager"));
    command.arg("--kubeconfig").arg(kubeconfig).args(["--leader-elect=false", "--secure-port=0"]);
    command.arg(format!("--controllers={}", ENABLED_CONTROLLERS.join(",")));
    command.arg("--root-ca-file").arg(dir.join(ROOT_CA));
    // The scenario `admission` rolls out many workloads at once.
    command.args(["--kube-api-qps=100", "--kube-api-burst=100"]);
    // With real nodes, the controller manager keeps its default timing.
    if node_mode == NodeMode::Simulated {
        // Mark a node unreachable after 12 s instead of the default 50 s, so that the tests run faster.
        command.args(["--node-monitor-period=1s", "--node-monitor-grace-period=12s"]);
        // With this gate off, the StatefulSet controller rolls out as it did before Kubernetes 1.37.
        command.arg(format!("--feature-gates=MaxUnavailableStatefulSet={}", behaviour == RolloutBehaviour::Current));
    }
    Daemon::start("kube-controller-manager", &mut command, &dir.join("controllers.log"))
}
