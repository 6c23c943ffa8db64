//! A minimal container runtime: it builds the root file system, switches user and runs the command as PID 1.
//!
//! This code runs as a separate process (`e2e container FILE`) in the container's namespaces, and then execs the
//! command. The root is a tmpfs with bind mounts of the host's `/usr` and the image's directories, which hides the rest
//! of the host.

use std::fs;
use std::os::unix::fs::{PermissionsExt, chown, symlink};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use nix::mount::{MntFlags, MsFlags, mount, umount2};
use nix::unistd::{chdir, pivot_root, sethostname, setsid};
use serde::{Deserialize, Serialize};

use super::image::ImageContent;
use super::image_files;
use crate::sandbox::mount_tmpfs;

/// The subcommand that reads a [`ContainerConfig`] and execs its command.
pub const CONTAINER_SUBCOMMAND: &str = "container";

/// The UID and GID of the `rocketmq` user in the RocketMQ images.
const IMAGE_UID: u32 = 3000;

/// The runtime configuration of a container.
#[derive(Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ContainerConfig {
    /// The empty directory in which the root file system is built.
    pub folder: PathBuf,
    pub hostname: String,
    pub image: ImageContent,
    pub mounts: Vec<Mount>,
    /// The directory that contains `hosts` and `resolv.conf`.
    pub network_files: PathBuf,
    /// `readOnlyRootFilesystem`: only volumes are writable.
    pub read_only: bool,
    pub identity: Identity,
    pub command_line: Vec<String>,
    pub variables: Vec<(String, String)>,
    pub working_dir: PathBuf,
}

/// A bind mount of a volume.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Mount {
    /// The path on the host.
    pub source: PathBuf,
    /// The path in the container.
    pub target: PathBuf,
    pub read_only: bool,
}

/// The user, groups and privileges of a process.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Identity {
    pub user: u32,
    pub group: u32,
    /// The supplementary groups.
    pub groups: Vec<u32>,
    /// All capabilities are dropped.
    pub no_capabilities: bool,
    /// `allowPrivilegeEscalation: false`.
    pub no_new_privileges: bool,
}

impl Identity {
    /// Wraps a command line in `setpriv`, so that it runs with this identity.
    pub fn command(&self, command_line: &[String]) -> Command {
        let mut command = Command::new("/usr/bin/setpriv");
        // A change of the user would clear the signal by which `unshare --kill-child` ends the container.
        command.arg("--pdeathsig=keep");
        command.arg(format!("--reuid={}", self.user)).arg(format!("--regid={}", self.group));
        let groups: Vec<String> = self.groups.iter().map(u32::to_string).collect();
        match groups[..] {
            [] => command.arg("--clear-groups"),
            _ => command.arg(format!("--groups={}", groups.join(","))),
        };
        if self.no_capabilities {
            command.args(["--inh-caps=-all", "--bounding-set=-all"]);
        }
        if self.no_new_privileges {
            command.arg("--no-new-privs");
        }
        command.arg("--").args(command_line);
        command
    }
}

/// Reads a [`ContainerConfig`], builds the container, and execs its command with additional arguments.
pub fn exec_container(file: &Path, extra_args: &[String]) -> Result<()> {
    let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    let mut config: ContainerConfig = serde_json::from_str(&text).context("no description of a container")?;
    config.command_line.extend_from_slice(extra_args);
    // With the kernel's `autogroup` scheduling, a session has its own share of the CPU, as a container's cgroup has.
    setsid().context("cannot start a session")?;
    sethostname(&config.hostname)?;
    build_root_filesystem(&config)?;
    pivot_to_root(&config)?;
    let mut command = config.identity.command(&config.command_line);
    chdir(&config.working_dir).with_context(|| format!("no folder {}", config.working_dir.display()))?;
    let error = command.env_clear().envs(config.variables).exec();
    bail!("cannot become the command of the container: {error}")
}

fn build_root_filesystem(config: &ContainerConfig) -> Result<()> {
    let root = &config.folder;
    mount_tmpfs(root, "mode=755")?;
    for name in ["bin", "lib", "lib64", "sbin"] {
        share_system_directory(root, name)?;
    }
    bind_read_only(Path::new("/usr"), &root.join("usr"))?;
    if !config.image.java_home.starts_with("/usr") {
        bind_read_only(&config.image.java_home, &host_path(root, &config.image.java_home))?;
    }
    build_etc(root, &config.network_files)?;
    build_dev(&root.join("dev"))?;
    let proc = create_directory(&root.join("proc"))?;
    mount(Some("proc"), &proc, Some("proc"), MsFlags::empty(), None::<&str>).context("cannot mount /proc")?;
    let tmp = create_directory(&root.join("tmp"))?;
    fs::set_permissions(&tmp, fs::Permissions::from_mode(0o1777))?;
    install_image_content(root, &config.image)?;
    for volume in &config.mounts {
        let bind = if volume.read_only { bind_read_only } else { bind_writable };
        bind(&volume.source, &host_path(root, &volume.target))?;
    }
    Ok(())
}

/// Maps an absolute path in the container to its host path while the root is being built.
fn host_path(root: &Path, path: &Path) -> PathBuf {
    root.join(path.strip_prefix("/").unwrap_or(path))
}

/// Adds a host directory such as `/bin` or `/lib` to the container. On most systems it is a symlink into `/usr`.
fn share_system_directory(root: &Path, name: &str) -> Result<()> {
    let host_directory = Path::new("/").join(name);
    if let Ok(target) = fs::read_link(&host_directory) {
        return symlink(target, root.join(name)).context("cannot link");
    }
    if host_directory.is_dir() { bind_read_only(&host_directory, &root.join(name)) } else { Ok(()) }
}

/// Creates the container's /etc. `network_files` is the host directory that contains `hosts` and `resolv.conf`.
fn build_etc(root: &Path, network_files: &Path) -> Result<()> {
    let etc = create_directory(&root.join("etc"))?;
    fs::write(etc.join("passwd"), "root:x:0:0:root:/root:/bin/sh\nrocketmq:x:3000:3000::/home/rocketmq:/bin/sh\n")?;
    fs::write(etc.join("group"), "root:x:0:\nrocketmq:x:3000:\n")?;
    fs::write(etc.join("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n")?;
    for name in ["hosts", "resolv.conf"] {
        bind_read_only(&network_files.join(name), &etc.join(name))?;
    }
    // Debian's JDK has symlinks into /etc, and programs such as `awk` resolve through /etc/alternatives.
    let entries = fs::read_dir("/etc").context("cannot list /etc")?;
    for entry in entries {
        let name = entry?.file_name();
        let text = name.to_string_lossy();
        if text == "alternatives" || text.starts_with("java-") {
            bind_read_only(&Path::new("/etc").join(&name), &etc.join(&name))?;
        }
    }
    Ok(())
}

fn build_dev(dev: &Path) -> Result<()> {
    create_directory(dev)?;
    for name in ["null", "zero", "full", "random", "urandom"] {
        bind_writable(&Path::new("/dev").join(name), &dev.join(name))?;
    }
    for (name, target) in [("fd", "/proc/self/fd"), ("stdin", "fd/0"), ("stdout", "fd/1"), ("stderr", "fd/2")] {
        symlink(target, dev.join(name))?;
    }
    let shared = create_directory(&dev.join("shm"))?;
    mount_tmpfs(&shared, "mode=1777,size=64m")
}

/// Adds the image's content: the RocketMQ jars, the start scripts and the logging configuration.
fn install_image_content(root: &Path, image: &ImageContent) -> Result<()> {
    let home = host_path(root, &image.home);
    // `lib` holds links, so that a Pod can mount another jar into it.
    bind_read_only(&image.jars, &home.join(".jars"))?;
    let lib = create_directory(&home.join("lib"))?;
    for jar in fs::read_dir(&image.jars)? {
        let name = jar?.file_name();
        symlink(Path::new("../.jars").join(&name), lib.join(name))?;
    }
    image_files::write(&home)?;
    let user_home = root.join("home/rocketmq");
    chown(&user_home, Some(IMAGE_UID), Some(IMAGE_UID)).context("cannot give /home/rocketmq to its user")
}

/// Makes the container's file system the root with `pivot_root`, and unmounts the host's root.
fn pivot_to_root(config: &ContainerConfig) -> Result<()> {
    let new_root = &config.folder;
    let old_root = create_directory(&new_root.join(".machine"))?;
    chdir(new_root)?;
    pivot_root(".", &old_root).context("cannot change the root")?;
    chdir("/")?;
    umount2("/.machine", MntFlags::MNT_DETACH).context("cannot drop the machine's root")?;
    fs::remove_dir("/.machine")?;
    if config.read_only {
        let flags = MsFlags::MS_REMOUNT | MsFlags::MS_RDONLY;
        mount(None::<&str>, "/", None::<&str>, flags, None::<&str>).context("cannot make the root read-only")?;
    }
    Ok(())
}

fn create_directory(path: &Path) -> Result<PathBuf> {
    fs::create_dir_all(path).with_context(|| format!("cannot make {}", path.display()))?;
    Ok(path.to_owned())
}

/// Bind-mounts a file or directory read-only, and creates the mount point.
fn bind_read_only(source: &Path, target: &Path) -> Result<()> {
    bind_writable(source, target)?;
    let flags = MsFlags::MS_REMOUNT | MsFlags::MS_BIND | MsFlags::MS_RDONLY;
    mount(None::<&str>, target, None::<&str>, flags, None::<&str>)
        .with_context(|| format!("cannot make {} read-only", target.display()))
}

/// Bind-mounts a file or directory, and creates the mount point.
fn bind_writable(source: &Path, target: &Path) -> Result<()> {
    if source.is_dir() {
        create_directory(target)?;
    } else if !target.exists() {
        if let Some(parent) = target.parent() {
            create_directory(parent)?;
        }
        fs::write(target, "")?;
    }
    mount(Some(source), target, None::<&str>, MsFlags::MS_BIND, None::<&str>)
        .with_context(|| format!("cannot bind {} to {}", source.display(), target.display()))
}
