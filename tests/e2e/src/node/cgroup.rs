//! The cgroups of real nodes, for cgroup v1 and v2.
//!
//! Every kubelet uses `/kubepods`, so each node gets its own cgroup as the root of a cgroup namespace. With v1 it is a
//! child of the caller's cgroup, whose limits then apply. With v2, a cgroup that has processes cannot delegate
//! controllers, so the parent is the nearest ancestor that delegates them.
//!
//! Cgroups outlive their processes, so the `e2e` process outside the sandbox removes them.
//! That process also removes the cgroups that interrupted runs have left.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use nix::mount::{MsFlags, mount};
use nix::sched::{CloneFlags, unshare};
use nix::unistd::Pid;
use serde::{Deserialize, Serialize};

use crate::sandbox::mount_tmpfs;

const CGROUP_ROOT: &str = "/sys/fs/cgroup";

/// The prefix of a run's cgroup name. The PID of the run's outermost process follows it.
const RUN_CGROUP_PREFIX: &str = "rmq-e2e-";

/// The environment variable that holds the PID of the run's outermost process.
pub const RUN_PID_ENV_VAR: &str = "RMQ_E2E_RUN";

/// The v2 controllers that the kubelet requires.
const REQUIRED_CONTROLLERS: [&str; 4] = ["cpu", "cpuset", "memory", "pids"];

/// A cgroup in one hierarchy.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq, Serialize)]
pub struct Cgroup {
    /// The controllers of a v1 hierarchy, as listed in /proc/self/cgroup. Empty for v2.
    controllers: String,
    path: PathBuf,
}

/// Returns the parent cgroup for a test run in each hierarchy under `cgroup_root`.
/// `proc_self_cgroup` is the content of /proc/self/cgroup.
fn parent_cgroups(proc_self_cgroup: &str, cgroup_root: &Path) -> Result<Vec<Cgroup>> {
    let entries = parse_proc_cgroup(proc_self_cgroup);
    let is_v2 = cgroup_root.join("cgroup.controllers").is_file();
    if is_v2 {
        let (_, path) = entries.iter().find(|(controllers, _)| controllers.is_empty()).context("no v2 cgroup")?;
        let own_cgroup = cgroup_root.join(path.trim_start_matches('/'));
        let mut ancestors = own_cgroup.ancestors().take_while(|group| group.starts_with(cgroup_root));
        let parent = ancestors
            .find(|group| delegates_required_controllers(group))
            .with_context(|| format!("no cgroup above this process delegates {}", REQUIRED_CONTROLLERS.join(", ")))?;
        return Ok(vec![Cgroup { controllers: String::new(), path: parent.to_owned() }]);
    }
    let mut cgroups = Vec::new();
    for (controllers, own_path) in entries.into_iter().filter(|(controllers, _)| !controllers.is_empty()) {
        let hierarchy = cgroup_root.join(controllers.trim_start_matches("name="));
        let path = hierarchy.join(own_path.trim_start_matches('/'));
        if path.is_dir() {
            cgroups.push(Cgroup { controllers: controllers.to_owned(), path });
        }
    }
    ensure!(!cgroups.is_empty(), "no cgroup hierarchy is mounted at {}", cgroup_root.display());
    Ok(cgroups)
}

/// Returns `(controllers, path)` for each `ID:CONTROLLERS:PATH` line. The v2 hierarchy lists no controllers.
fn parse_proc_cgroup(text: &str) -> Vec<(&str, &str)> {
    let without_ids = text.lines().filter_map(|line| line.split_once(':')).map(|(_id, rest)| rest);
    without_ids.filter_map(|rest| rest.split_once(':')).collect()
}

fn delegates_required_controllers(group: &Path) -> bool {
    let enabled = fs::read_to_string(group.join("cgroup.subtree_control")).unwrap_or_default();
    REQUIRED_CONTROLLERS.iter().all(|required| enabled.split_whitespace().any(|controller| controller == *required))
}

fn current_parent_cgroups() -> Result<Vec<Cgroup>> {
    parent_cgroups(&fs::read_to_string("/proc/self/cgroup")?, Path::new(CGROUP_ROOT))
}

/// Creates the cgroups of a node.
pub fn create(node: &str) -> Result<Vec<Cgroup>> {
    let run_pid = std::env::var(RUN_PID_ENV_VAR).context(RUN_PID_ENV_VAR)?;
    let mut node_cgroups = Vec::new();
    for parent in current_parent_cgroups()? {
        let run_cgroup = parent.create_child(&format!("{RUN_CGROUP_PREFIX}{run_pid}"))?;
        node_cgroups.push(run_cgroup.delegate_controllers()?.create_child(node)?);
    }
    Ok(node_cgroups)
}

impl Cgroup {
    fn create_child(&self, name: &str) -> Result<Self> {
        let path = self.path.join(name);
        if !path.is_dir() {
            fs::create_dir(&path).with_context(|| format!("cannot create the cgroup {}", path.display()))?;
            // A new v1 cpuset has no CPUs and accepts no process, so copy the parent's CPUs and memory nodes.
            if self.controllers.contains("cpuset") {
                for file in ["cpuset.cpus", "cpuset.mems"] {
                    fs::write(path.join(file), fs::read(self.path.join(file))?)?;
                }
            }
        }
        Ok(Self { controllers: self.controllers.clone(), path })
    }

    /// With cgroup v2, enables every available controller for this cgroup's children.
    fn delegate_controllers(self) -> Result<Self> {
        let is_v2 = self.controllers.is_empty();
        if is_v2 {
            let available = fs::read_to_string(self.path.join("cgroup.controllers"))?;
            let enabled: Vec<String> =
                available.split_whitespace().map(|controller| format!("+{controller}")).collect();
            fs::write(self.path.join("cgroup.subtree_control"), enabled.join(" "))?;
        }
        Ok(self)
    }

    /// Moves this process into the cgroup.
    fn join(&self) -> Result<()> {
        // PID 0 stands for the writing process.
        fs::write(self.path.join("cgroup.procs"), "0").with_context(|| format!("cannot join {}", self.path.display()))
    }
}

/// Moves this process into the cgroups of a node. Then mounts each cgroup as the root of its hierarchy, in a
/// read-only `/sys`.
pub fn enter(cgroups: &[Cgroup]) -> Result<()> {
    cgroups.iter().try_for_each(Cgroup::join)?;
    unshare(CloneFlags::CLONE_NEWCGROUP).context("cannot create a cgroup namespace")?;
    let mount_fs = |kind: &str, target: &Path, flags: MsFlags, options: &str| {
        mount(Some(kind), target, Some(kind), flags, Some(options))
            .with_context(|| format!("cannot mount {kind} at {}", target.display()))
    };
    mount_fs("sysfs", Path::new("/sys"), MsFlags::MS_RDONLY, "")?;
    let cgroup_root = Path::new(CGROUP_ROOT);
    let is_v2 = cgroups.iter().all(|group| group.controllers.is_empty());
    if is_v2 {
        mount_fs("cgroup2", cgroup_root, MsFlags::empty(), "")?;
        let root = Cgroup { controllers: String::new(), path: cgroup_root.to_owned() };
        // With v2, a cgroup that has processes cannot delegate controllers, so move this process into a child.
        root.create_child("init")?.join()?;
        return root.delegate_controllers().map(drop);
    }
    mount_tmpfs(cgroup_root, "mode=755")?;
    for Cgroup { controllers, .. } in cgroups {
        let name = controllers.trim_start_matches("name=");
        fs::create_dir(cgroup_root.join(name))?;
        // A named hierarchy, such as `name=systemd`, has no controller and is mounted with `none`.
        let options = if controllers.starts_with("name=") { format!("none,{controllers}") } else { name.to_owned() };
        mount_fs("cgroup", &cgroup_root.join(name), MsFlags::empty(), &options)?;
        // A combined hierarchy, such as `cpu,cpuacct`, also gets a symlink for each of its controllers.
        for alias in name.split(',').filter(|alias| *alias != name) {
            std::os::unix::fs::symlink(name, cgroup_root.join(alias))?;
        }
    }
    Ok(())
}

/// The cgroup directory that holds the CPU controller files of one container on a real node.
pub struct CpuCgroup(PathBuf);

impl CpuCgroup {
    /// Returns the CPU cgroup of a process. Fails unless the process runs on a real node of a test run.
    pub fn from_process(process: Pid) -> Result<Self> {
        let cgroups = fs::read_to_string(format!("/proc/{process}/cgroup"))?;
        let entries = parse_proc_cgroup(&cgroups);
        let v1 = entries.iter().find(|(controllers, _)| controllers.split(',').any(|controller| controller == "cpu"));
        let v2 = entries.iter().find(|(controllers, _)| controllers.is_empty());
        let &(hierarchy, path) = v1.or(v2).context("no cgroup")?;
        ensure!(path.contains(RUN_CGROUP_PREFIX), "process {process} is in the foreign cgroup {path}");
        Ok(Self(Path::new(CGROUP_ROOT).join(hierarchy).join(path.trim_start_matches('/'))))
    }

    /// Limits the container to this many millicores, enforced once a second; `None` removes the limit.
    pub fn set_limit(&self, millicores: Option<u32>) -> Result<()> {
        // The period is 1,000,000 microseconds, so one millicore is a quota of 1,000. `cpu.max` exists only in v2.
        let quota = millicores.map(|limit| (limit * 1000).to_string());
        let written = if self.0.join("cpu.max").exists() {
            fs::write(self.0.join("cpu.max"), format!("{} 1000000", quota.as_deref().unwrap_or("max")))
        } else {
            fs::write(self.0.join("cpu.cfs_period_us"), "1000000")
                .and_then(|()| fs::write(self.0.join("cpu.cfs_quota_us"), quota.as_deref().unwrap_or("-1")))
        };
        written.with_context(|| format!("cannot set the CPU quota of {}", self.0.display()))
    }

    /// Returns the number of periods in which the container was throttled.
    pub fn throttled_periods(&self) -> Result<u64> {
        let stat = fs::read_to_string(self.0.join("cpu.stat"))?;
        Ok(stat.lines().find_map(|line| line.strip_prefix("nr_throttled ")).context("no nr_throttled")?.parse()?)
    }
}

/// Removes the cgroups of this test run and of interrupted runs. A cgroup that still has a process cannot be removed.
pub fn clean_up() {
    // A run's cgroup is named after the PID of its outermost process.
    let own_pid = std::process::id().to_string();
    let has_exited = |pid: &str| !Path::new("/proc").join(pid).exists();
    for parent in current_parent_cgroups().unwrap_or_default() {
        let Ok(entries) = fs::read_dir(parent.path) else { continue };
        for entry in entries.flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            let Some(pid) = name.strip_prefix(RUN_CGROUP_PREFIX) else { continue };
            if pid == own_pid || has_exited(pid) {
                remove_recursively(&entry.path());
            }
        }
    }
}

fn remove_recursively(group: &Path) {
    if let Ok(entries) = fs::read_dir(group) {
        for child in entries.flatten().map(|entry| entry.path()).filter(|path| path.is_dir()) {
            remove_recursively(&child);
        }
    }
    // Ignore errors: the next test run tries to remove the cgroup again.
    let _ = fs::remove_dir(group);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates a mock /sys/fs/cgroup from `files`. Returns each parent cgroup found there as `controllers:path`.
    fn parents_in_mock_root(name: &str, proc_self_cgroup: &str, files: &[(&str, &str)]) -> Result<Vec<String>> {
        let cgroup_root = std::env::temp_dir().join(format!("rmq-cgroup-{}-{name}", std::process::id()));
        for (file, text) in files {
            fs::create_dir_all(cgroup_root.join(file).parent().unwrap()).unwrap();
            fs::write(cgroup_root.join(file), text).unwrap();
        }
        let cgroups = parent_cgroups(proc_self_cgroup, &cgroup_root);
        fs::remove_dir_all(&cgroup_root).unwrap();
        let text = |group: &Cgroup| {
            format!("{}:{}", group.controllers, group.path.strip_prefix(&cgroup_root).unwrap().display())
        };
        Ok(cgroups?.iter().map(text).collect())
    }

    #[test]
    fn v1_uses_the_current_cgroup_in_each_mounted_hierarchy() {
        // The `rdma` hierarchy is not mounted in the mock, and the last line is the v2 hierarchy. Both are skipped.
        let proc_self_cgroup = "4:name=systemd:/\n3:rdma:/\n2:cpu,cpuacct:/a\n0::/\n";
        let files = [("systemd/tasks", ""), ("cpu,cpuacct/a/tasks", "")];
        assert_eq!(
            parents_in_mock_root("v1", proc_self_cgroup, &files).unwrap(),
            ["name=systemd:systemd", "cpu,cpuacct:cpu,cpuacct/a"]
        );
    }

    #[test]
    fn v2_uses_the_nearest_cgroup_that_delegates_every_controller() {
        // The process is in `a/b/c`. Its parent `a/b` does not delegate `cpuset`.
        let mut files = vec![("cgroup.controllers", ""), ("a/b/cgroup.subtree_control", "cpu memory pids\n")];
        let error = parents_in_mock_root("none", "0::/a/b/c\n", &files).unwrap_err();
        assert!(error.to_string().contains("delegates cpu, cpuset"));
        files.push(("a/cgroup.subtree_control", "cpuset cpu io memory pids\n"));
        // The result is `controllers:path`, and a v2 cgroup lists no controllers.
        assert_eq!(parents_in_mock_root("v2", "0::/a/b/c\n", &files).unwrap(), [":a"]);
    }
}
