//! Checks that the host can run a real kubelet and containerd.
//! Besides namespaces, they need package managers and writable cgroups.

use std::path::Path;
use std::process::{Command, Stdio};

use super::UnmetPrerequisite;
use super::apt::PackageManager;
use crate::process;

/// Mounts an overlay on a tmpfs, as containerd does at startup. The probe runs in a new cgroup namespace.
const OVERLAY_PROBE_SCRIPT: &str = "mount -t tmpfs tmpfs /run && cd /run && mkdir l u w m && \
                     mount -t overlay -o lowerdir=l,upperdir=u,workdir=w overlay m";

/// Checks that the host can download and run a real kubelet and containerd.
pub fn check_host_support(packages: &PackageManager) -> Result<(), UnmetPrerequisite> {
    let unmet =
        |reason: &str, remedy: &str| Err(UnmetPrerequisite { reason: reason.to_owned(), remedy: remedy.to_owned() });
    if !process::is_available("micromamba") {
        return unmet(
            "no micromamba, which downloads the kubelet and JDK 8",
            "install micromamba and put it on the PATH",
        );
    }
    if !packages.may_install() || packages.candidate_version("containerd").is_none() {
        return unmet("no Debian package of containerd", "run it as root on Debian or Ubuntu");
    }
    let privileged = "run it on Linux outside a container, or in one with `--privileged`";
    if !can_create_cgroups(Path::new("/sys/fs/cgroup")) {
        return unmet("no cgroups with the cpu, cpuset, memory and pids controllers can be created", privileged);
    }
    let mut probe = Command::new("unshare");
    probe.args(["--mount", "--cgroup", "sh", "-c", OVERLAY_PROBE_SCRIPT]).stdin(Stdio::null()).stderr(Stdio::null());
    if probe.status().is_ok_and(|status| status.success()) {
        return Ok(());
    }
    unmet("the kernel allows no cgroup namespace or overlay mount", privileged)
}

/// Returns whether this process can create cgroups with the controllers that the kubelet needs.
/// cgroup v2 lists the controllers in `cgroup.subtree_control`. cgroup v1 has a directory for each controller.
fn can_create_cgroups(cgroup_root: &Path) -> bool {
    let is_writable = |path: &Path| nix::unistd::access(path, nix::unistd::AccessFlags::W_OK).is_ok();
    let needed = ["cpu", "cpuset", "memory", "pids"];
    if let Ok(v2_controllers) = std::fs::read_to_string(cgroup_root.join("cgroup.subtree_control")) {
        let is_enabled = |controller: &str| v2_controllers.split_whitespace().any(|enabled| enabled == controller);
        return needed.into_iter().all(is_enabled) && is_writable(cgroup_root);
    }
    needed.into_iter().all(|controller| is_writable(&cgroup_root.join(controller)))
}
