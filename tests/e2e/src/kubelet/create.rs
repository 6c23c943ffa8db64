//! Translates a container spec into a [`ContainerConfig`].

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

use anyhow::{Context, Result, bail};

use super::container::Container;
use super::environment::{self, RuntimeFields};
use super::image::Image;
use super::pod_sandbox::PodSandbox;
use super::probe::ProbeTarget;
use super::runtime::{ContainerConfig, Identity, Mount};
use super::spec::{self, Pod, PodSecurityContext, VolumeMount};
use super::volumes::KeySource;
use crate::tools::Tools;

/// The UID of the RocketMQ images, used if the manifest sets no `runAsUser`.
const IMAGE_UID: u32 = 3000;

/// Returns the runtime configuration of a container. `root_dir_name` is the directory name of its root file system.
/// `volumes` maps each volume name to its host directory.
pub fn container_config(
    container: &spec::Container,
    pod: &Pod,
    sandbox: &PodSandbox,
    volumes: &BTreeMap<String, PathBuf>,
    key_source: &dyn KeySource,
    tools: &Tools,
    root_dir_name: &str,
) -> Result<ContainerConfig> {
    let Image::RocketMq(image) = Image::find(&container.image, tools)? else {
        bail!("no artifact can be had for {}", container.image);
    };
    let runtime_fields =
        RuntimeFields { pod_address: sandbox.address().to_string(), node_address: sandbox.node_address().to_owned() };
    let variables = environment::resolve_variables(image.environment(), container, pod, &runtime_fields, key_source)?;
    let variables_by_name = variables.iter().cloned().collect();
    let mounts = container.volume_mounts.iter().map(|mount| resolve_mount(mount, volumes, &variables_by_name));
    let mounts = mounts.chain([mount_termination_log(container, sandbox)]).collect::<Result<_>>()?;
    Ok(ContainerConfig {
        folder: sandbox.dir().join(root_dir_name),
        hostname: sandbox.hostname().to_owned(),
        mounts,
        network_files: sandbox.dir().to_owned(),
        read_only: container.security_context.read_only_root_filesystem,
        identity: resolve_identity(&pod.spec.security_context, &container.security_context)?,
        command_line: environment::command_line(container, &variables)?,
        working_dir: container.working_dir.clone().map_or_else(|| image.home.join("bin"), PathBuf::from),
        variables,
        image,
    })
}

/// Returns the host file that is mounted at a container's `terminationMessagePath`.
pub fn termination_log_path(container: &spec::Container, sandbox: &PodSandbox) -> PathBuf {
    sandbox.dir().join(format!("{}.termination-log", container.name))
}

/// Creates an empty, world-writable termination log, and returns its mount at the container's `terminationMessagePath`.
fn mount_termination_log(container: &spec::Container, sandbox: &PodSandbox) -> Result<Mount> {
    let source = termination_log_path(container, sandbox);
    fs::write(&source, "")?;
    fs::set_permissions(&source, fs::Permissions::from_mode(0o666))?;
    Ok(Mount { source, target: PathBuf::from(&container.termination_message_path), read_only: false })
}

/// Converts a volume mount to a bind mount. `volumes` maps volume names to host directories, and `variables` is the
/// environment for `subPathExpr`.
fn resolve_mount(
    mount: &VolumeMount,
    volumes: &BTreeMap<String, PathBuf>,
    variables: &BTreeMap<String, String>,
) -> Result<Mount> {
    let volume = volumes.get(&mount.name).with_context(|| format!("no volume {}", mount.name))?;
    // At most one of `subPath` and `subPathExpr` is set. The other is empty.
    let sub_path = mount.sub_path.clone() + &environment::expand_variables(&mount.sub_path_expr, variables);
    let source = volume.join(&sub_path);
    if !source.exists() {
        // Like the real kubelet, create a missing `subPath`. This fails in a read-only volume.
        fs::create_dir_all(&source).with_context(|| format!("no subPath {sub_path} in {}", mount.name))?;
    }
    Ok(Mount { source, target: PathBuf::from(&mount.mount_path), read_only: mount.read_only })
}

/// Returns the user, groups and privileges of a container. Its own security context overrides the Pod's.
fn resolve_identity(pod: &PodSecurityContext, container: &spec::SecurityContext) -> Result<Identity> {
    let user = container.run_as_user.or(pod.run_as_user).unwrap_or(IMAGE_UID);
    if user == 0 && container.run_as_non_root.or(pod.run_as_non_root) == Some(true) {
        bail!("container's runAsUser breaks non-root policy");
    }
    let drops_all = container.capabilities.drop.iter().any(|name| name == "ALL");
    Ok(Identity {
        user,
        group: container.run_as_group.or(pod.run_as_group).unwrap_or(user),
        groups: pod.fs_group.into_iter().collect(),
        no_capabilities: drops_all,
        no_new_privileges: container.allow_privilege_escalation == Some(false),
    })
}

/// Returns the network namespace, address and exec handle that a container's probes use.
pub fn probe_target(container: &Container, sandbox: &PodSandbox) -> ProbeTarget {
    ProbeTarget {
        netns_path: sandbox.netns_path(),
        address: sandbox.address().into(),
        exec_handle: container.exec_handle().clone(),
    }
}
