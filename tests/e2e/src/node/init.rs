//! PID 1 of a real node. It isolates the node from the host, starts the node's programs and reaps orphaned processes.

use std::fs::{self, File};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use nix::mount::{MsFlags, mount};
use nix::sys::wait::wait;
use nix::unistd::sethostname;
use serde::{Deserialize, Serialize};

use super::{cgroup, config};
use crate::process::{capture_stdout, tail, wait_for};
use crate::sandbox::mount_tmpfs;
use crate::tools::NodeTools;

/// The subcommand of this program that runs a node.
pub const SUBCOMMAND: &str = "node";

/// The host-wide sysctl values that the kubelet requires. They are faked by bind-mounting files over /proc/sys.
const KUBELET_SYSCTLS: [(&str, &str); 6] = [
    ("vm/overcommit_memory", "1"),
    ("vm/panic_on_oom", "0"),
    ("kernel/panic", "10"),
    ("kernel/panic_on_oops", "1"),
    ("kernel/keys/root_maxkeys", "1000000"),
    ("kernel/keys/root_maxbytes", "25000000"),
];

/// The configuration of one node.
#[derive(Debug, Deserialize, Serialize)]
pub struct NodeSpec {
    pub(super) name: String,
    pub(super) address: Ipv4Addr,
    pub(super) pod_range: String,
    /// The host directory that serves as the node's disk. Its `var/lib` and `var/log` are mounted over the host's.
    pub(super) root: PathBuf,
    pub(super) logs: PathBuf,
    pub(super) kubeconfig: PathBuf,
    pub(super) cgroups: Vec<cgroup::Cgroup>,
    pub(super) tools: NodeTools,
}

/// Runs the node whose `NodeSpec` is in the JSON `file`, until containerd, the kubelet or kube-proxy exits.
pub fn run(file: &Path) -> Result<()> {
    ensure!(std::process::id() == 1, "`e2e {SUBCOMMAND}` is not for the shell: run `cargo xtask e2e --real`");
    let spec: NodeSpec = serde_json::from_slice(&fs::read(file)?)?;
    isolate_from_host(&spec)?;
    let system_dirs = ["/usr/sbin", "/usr/bin", "/sbin", "/bin"].map(PathBuf::from);
    let path = std::env::join_paths(spec.tools.programs.iter().cloned().chain(system_dirs))?;
    // Keep the caller's proxy settings and credentials out of the node.
    let prepare = |command: &mut Command| {
        command.env_clear().env("PATH", &path).stdin(Stdio::null());
    };
    // Starts a program, and returns its PID and its log file.
    let start = |mut command: Command| -> Result<(u32, PathBuf)> {
        let log = spec.logs.join(format!("{}-{}.log", spec.name, command.get_program().display()));
        let file = File::create(&log)?;
        prepare(&mut command);
        command.stdout(file.try_clone()?).stderr(file);
        let child = command.spawn().with_context(|| format!("{command:?}"))?;
        Ok((child.id(), log))
    };
    let ctr = |args: &[&str]| {
        let mut command = Command::new("ctr");
        prepare(&mut command);
        capture_stdout(command.args(["--namespace", "k8s.io"]).args(args))
    };
    // Check runc early: if it cannot start, the only other symptom is that Pods stay Pending.
    let mut runc = Command::new("runc");
    prepare(&mut runc);
    capture_stdout(runc.arg("--version"))?;
    let containerd = start(config::configure_containerd(&spec)?)?;
    wait_for("answer of containerd", Duration::from_secs(30), || Ok(ctr(&["version"]).ok()))?;
    ctr(&["images", "import", &spec.tools.images.to_string_lossy()])?;
    let kubelet = start(config::configure_kubelet(&spec)?)?;
    let kube_proxy = start(config::kube_proxy_command(&spec))?;
    let programs = [containerd, kubelet, kube_proxy];
    // As PID 1, reap every orphaned process. Fail if one of the node's own programs exits.
    loop {
        let status = wait()?;
        let pid = status.pid().and_then(|pid| u32::try_from(pid.as_raw()).ok());
        if let Some((_, log)) = programs.iter().find(|(child, _)| Some(*child) == pid) {
            bail!("{status:?}: {} ends with\n{}", log.display(), tail(log, 12));
        }
    }
}

/// Gives the node its own host name, cgroups, sysctls and state directories, so that it cannot change the host's.
fn isolate_from_host(spec: &NodeSpec) -> Result<()> {
    sethostname(&spec.name)?;
    cgroup::enter(&spec.cgroups)?;
    for (name, value) in [("ip_forward", "1"), ("conf/all/send_redirects", "0"), ("conf/eth0/send_redirects", "0")] {
        fs::write(Path::new("/proc/sys/net/ipv4").join(name), value)?;
    }
    // Only the sysctls of the node's network namespace stay writable.
    let sysctls = Path::new("/proc/sys");
    bind_mount(&sysctls.join("net"), &sysctls.join("net"))?;
    bind_mount(sysctls, sysctls)?;
    set_mount_flags(sysctls, MsFlags::MS_REMOUNT | MsFlags::MS_BIND | MsFlags::MS_RDONLY)?;
    for (name, value) in KUBELET_SYSCTLS {
        let file = spec.root.join(name.replace('/', "."));
        fs::write(&file, format!("{value}\n"))?;
        bind_mount(&file, &sysctls.join(name))?;
    }
    // All nodes share `/run`, which holds the scratch directory. Only these subdirectories are private to the node.
    for directory in ["/run/containerd", "/run/netns"] {
        fs::create_dir_all(directory)?;
        mount_tmpfs(Path::new(directory), "mode=755")?;
    }
    for directory in ["var/lib", "var/log"] {
        fs::create_dir_all(spec.root.join(directory))?;
        bind_mount(&spec.root.join(directory), &Path::new("/").join(directory))?;
    }
    // The kubelet needs shared mount propagation. `unshare` made all mounts private, so none reaches the host.
    set_mount_flags(Path::new("/"), MsFlags::MS_SHARED | MsFlags::MS_REC)
}

fn bind_mount(source: &Path, target: &Path) -> Result<()> {
    mount(Some(source), target, None::<&str>, MsFlags::MS_BIND | MsFlags::MS_REC, None::<&str>)
        .with_context(|| format!("cannot bind {} to {}", source.display(), target.display()))
}

fn set_mount_flags(target: &Path, flags: MsFlags) -> Result<()> {
    mount(None::<&str>, target, None::<&str>, flags, None::<&str>)
        .with_context(|| format!("cannot set {flags:?} on {}", target.display()))
}
