//! The configuration of containerd, the kubelet and kube-proxy. Comments explain each non-default setting.

use std::process::Command;

use anyhow::Result;
use nix::sys::resource::{Resource, getrlimit};
use serde_json::json;

use super::init::NodeSpec;
use crate::network::CLUSTER_DNS_IP;
use crate::network::dns::CLUSTER_DOMAIN;

/// The Pod CIDR of all real nodes. Test clients are outside this CIDR, so kube-proxy masquerades their connections.
const CLUSTER_CIDR: &str = "10.244.128.0/17";

/// Returns the Pod CIDR of one real node, which is a /24 within `CLUSTER_CIDR`.
pub(super) fn pod_range(node_index: u8) -> String {
    format!("10.244.{}.0/24", 128 + node_index)
}

/// Writes the configuration of containerd and of its CNI plugin. Returns the command that starts containerd.
pub(super) fn configure_containerd(spec: &NodeSpec) -> Result<Command> {
    let (networks, file) = (spec.root.join("cni"), spec.root.join("containerd.toml"));
    let ipam = json!({"type": "host-local", "subnet": spec.pod_range});
    let bridge =
        json!({"type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "hairpinMode": true, "ipam": ipam});
    std::fs::create_dir_all(&networks)?;
    let network = json!({"cniVersion": "1.0.0", "name": "pods", "plugins": [bridge]});
    std::fs::write(networks.join("10-pods.conflist"), network.to_string())?;
    let text = format!(
        r#"version = 2
[plugins."io.containerd.internal.v1.opt"]
path = "/var/lib/containerd-opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{}"
# A negative OOM score needs CAP_SYS_RESOURCE.
restrict_oom_score_adj = true
# Loading a profile would change the machine.
disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "{}"
conf_dir = "{}"
"#,
        spec.tools.sandbox_image,
        spec.tools.cni_plugins.display(),
        networks.display()
    );
    std::fs::write(&file, text)?;
    let mut command = Command::new("containerd");
    command.arg("--config").arg(file);
    Ok(command)
}

/// Writes the configuration of the kubelet, and returns the command that starts it.
pub(super) fn configure_kubelet(spec: &NodeSpec) -> Result<Command> {
    let (_, hard_open_files_limit) = getrlimit(Resource::RLIMIT_NOFILE)?;
    let eviction_signals =
        ["memory.available", "nodefs.available", "nodefs.inodesFree", "imagefs.available", "imagefs.inodesFree"];
    let config = json!({
        "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
        "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
        "clusterDNS": [CLUSTER_DNS_IP], "clusterDomain": CLUSTER_DOMAIN, "resolvConf": "",
        // Anonymous access is safe here: the kubelet's port is reachable only from within the sandbox.
        "authentication": {"anonymous": {"enabled": true}, "webhook": {"enabled": false}},
        "authorization": {"mode": "AlwaysAllow"},
        "cgroupDriver": "cgroupfs", "failCgroupV1": false, "failSwapOn": false,
        // The kubelet must not change the host's sysctls, or raise the resource limits that it inherits.
        "protectKernelDefaults": true, "oomScoreAdj": 0, "makeIPTablesUtilChains": false,
        "maxOpenFiles": hard_open_files_limit,
        "volumePluginDir": "/var/lib/kubelet/flex",
        // No image GC or node-pressure eviction: images cannot be pulled again, and the free disk space is the host's.
        // `emptyDir` size limits still apply.
        "imageGCHighThresholdPercent": 100,
        "evictionHard": eviction_signals.into_iter().map(|signal| (signal.to_owned(), json!("0%")))
            .collect::<serde_json::Map<_, _>>(),
    });
    let file = spec.root.join("kubelet.json");
    std::fs::write(&file, config.to_string())?;
    let mut command = Command::new("kubelet");
    command.arg("--config").arg(file).arg("--kubeconfig").arg(&spec.kubeconfig);
    command.arg(format!("--node-ip={}", spec.address)).arg("--v=2");
    Ok(command)
}

pub(super) fn kube_proxy_command(spec: &NodeSpec) -> Command {
    let mut command = Command::new("kube-proxy");
    command.arg("--kubeconfig").arg(&spec.kubeconfig).arg("--proxy-mode=nftables");
    command.arg(format!("--cluster-cidr={CLUSTER_CIDR}")).arg("--oom-score-adj=0");
    // The conntrack settings are global to the host, so leave them unchanged.
    command.args([
        "--conntrack-max-per-core=0",
        "--conntrack-tcp-timeout-established=0",
        "--conntrack-tcp-timeout-close-wait=0",
    ]);
    command
}
