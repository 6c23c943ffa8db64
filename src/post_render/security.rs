//! `security`: runs servers from the official image as the image's user, with least privilege.
//!
//! A server that already runs as another user keeps that user, because that user owns the existing files.

use super::target::TargetWorkload;
use super::{Context, Pass, Steps, Trigger};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::volume::{self, Mount, VolumeSource};
use crate::discovery::{Config, Container, DiscoveredComponent, Image, Inventory};
use crate::k8s::documents::Object;
use crate::k8s::view;
use crate::yaml::{FieldPath, Node, Value, list, mapping};

pub(super) const PASS: Pass = Pass { name: "security", trigger: Trigger::Hardening, run: harden_containers };

/// The UID and GID of the official image's user.
const IMAGE_UID: i64 = 3000;
const IMAGE_HOME_DIR: &str = "/home/rocketmq";

/// Hardens the `securityContext` of each RocketMQ container in a workload, and sets `fsGroup` if needed.
fn harden_containers(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(target) = TargetWorkload::new(context, object) else { return };
    let mut seen_paths: Vec<&FieldPath> = Vec::new();
    let mut runs_as_image_user = false;
    for (component, container, container_spec) in target.containers(object) {
        if seen_paths.contains(&&container.path) {
            continue;
        }
        seen_paths.push(&container.path);
        let target_container = TargetContainer { target: &target, container, container_spec };
        target_container.set_seccomp_profile(steps);
        match target_container.user() {
            Ok(user) => {
                target_container.set_user(user, steps);
                target_container.drop_privileges(steps);
                if matches!(user, ContainerUser::ImageDefault | ContainerUser::ExplicitImageUid) {
                    runs_as_image_user = true;
                    target_container.set_read_only_root(context.inventory, component, steps);
                }
            }
            Err(why) => {
                steps.skip(msg!("the user and privileges of container {} are unchanged: {}", container.name, why));
            }
        }
    }
    if runs_as_image_user {
        set_fs_group(&target, object, steps);
    }
}

/// The user that a container runs as.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ContainerUser {
    /// The image's user, because `runAsUser` is not set.
    ImageDefault,
    /// The image's user, set explicitly with `runAsUser`.
    ExplicitImageUid,
    /// Another non-root user.
    Other,
}

/// The container that is being hardened.
struct TargetContainer<'a> {
    target: &'a TargetWorkload<'a>,
    container: &'a Container,
    container_spec: view::Container<'a>,
}

impl TargetContainer<'_> {
    /// Returns a field of the container's `securityContext`. Falls back to the Pod's `securityContext`.
    fn effective_security_field(&self, field: &str) -> Option<&Value> {
        let node = self.container_spec.security_context(field).or_else(|| self.target.spec.security_context(field));
        node.map(|node| &node.value).filter(|value| **value != Value::Null)
    }

    fn set_security_field(&self, field_path: &[&str], value: impl Into<Value>, steps: &mut Steps) {
        let path =
            field_path.iter().fold(self.container.path.clone().key("securityContext"), |path, name| path.key(*name));
        steps.set(path, value, self.target.effect);
    }

    /// Returns the user that the container runs as, or the reason to leave its user and privileges unchanged.
    fn user(&self) -> Result<ContainerUser, Message> {
        if self.container_spec.security_context("privileged").is_some_and(|flag| flag.value == Value::Bool(true)) {
            return Err("it is privileged".into());
        }
        match self.effective_security_field("runAsUser") {
            Some(Value::Int(IMAGE_UID)) => Ok(ContainerUser::ExplicitImageUid),
            Some(Value::Int(0)) => {
                let why = "it runs as root, and another user could not open the files that root wrote";
                match self.persistent_mount_path() {
                    Some(path) => Err(msg!("{}: {}", Message::from(why), path)),
                    None => Err(why.into()),
                }
            }
            Some(_) => Ok(ContainerUser::Other),
            None => match self.container.image.as_deref() {
                Some(image) if image.is_official() => Ok(ContainerUser::ImageDefault),
                Some(image) => Err(msg!("the user of image `{}` is unknown", image.reference)),
                None => Err("it has no image".into()),
            },
        }
    }

    /// Returns the path of a mount whose files outlive the Pod.
    fn persistent_mount_path(&self) -> Option<&str> {
        let is_persistent =
            |mount: &&Mount| self.target.workload.volume(mount).is_some_and(|volume| volume.source.is_persistent());
        self.container.mounts.iter().find(is_persistent).map(|mount| mount.path.as_str())
    }

    fn set_user(&self, user: ContainerUser, steps: &mut Steps) {
        if user == ContainerUser::ImageDefault {
            self.set_security_field(&["runAsUser"], IMAGE_UID, steps);
            if self.effective_security_field("runAsGroup").is_none() {
                self.set_security_field(&["runAsGroup"], IMAGE_UID, steps);
            }
        }
        if self.effective_security_field("runAsNonRoot") != Some(&Value::Bool(true)) {
            self.set_security_field(&["runAsNonRoot"], true, steps);
        }
    }

    /// Disables privilege escalation, unless the container sets that field. Drops all capabilities, unless the
    /// container adds some.
    fn drop_privileges(&self, steps: &mut Steps) {
        if self.container_spec.security_context("allowPrivilegeEscalation").is_none() {
            self.set_security_field(&["allowPrivilegeEscalation"], false, steps);
        }
        let capabilities = self.container_spec.security_context("capabilities");
        let names_in = |field: &str| {
            let items = capabilities.and_then(|lists| lists.get(field)).and_then(Node::as_sequence);
            items.unwrap_or_default().iter().filter_map(Node::as_str)
        };
        if names_in("add").next().is_some() {
            return steps
                .skip(msg!("container {} keeps its capabilities: it sets `capabilities.add`", self.container.name));
        }
        if !names_in("drop").any(|name| name.eq_ignore_ascii_case("ALL")) {
            self.set_security_field(&["capabilities", "drop"], list(["ALL".into()]), steps);
        }
    }

    fn set_seccomp_profile(&self, steps: &mut Steps) {
        if self.effective_security_field("seccompProfile").is_none() {
            self.set_security_field(&["seccompProfile"], mapping([("type", "RuntimeDefault".into())]), steps);
        }
    }

    fn set_read_only_root(&self, inventory: &Inventory, component: &DiscoveredComponent, steps: &mut Steps) {
        if self.container_spec.security_context("readOnlyRootFilesystem").is_some() {
            return;
        }
        match self.writable_root_reason(inventory, component) {
            None => self.set_security_field(&["readOnlyRootFilesystem"], true, steps),
            Some(why) => {
                let name = &self.container.name;
                steps.skip(msg!("the root filesystem of container {} remains writable: {}", name, why));
            }
        }
    }

    /// Returns the reason why the root file system must stay writable, or `None` if it can be read-only.
    /// It must stay writable if one of the server's write paths is unknown or has no volume.
    fn writable_root_reason(&self, inventory: &Inventory, component: &DiscoveredComponent) -> Option<Message> {
        let mut directories = vec!["/tmp".to_owned(), format!("{IMAGE_HOME_DIR}/logs")];
        match (component.role, &component.config) {
            (_, Config::Unknown(why)) => {
                return Some(msg!("its write paths depend on an unknown config file: {}", why));
            }
            (Role::NameServer, _) => directories.push(format!("{IMAGE_HOME_DIR}/namesrv")),
            (Role::Broker, Config::Files(files)) => {
                directories
                    .extend(files.iter().flat_map(|file| store_directories(|key| inventory.setting(*file, key))));
            }
            (Role::Broker, Config::None) => directories.extend(store_directories(|_| None)),
            _ => return Some(msg!("the paths that {} writes to are unknown", component.role.noun_phrase())),
        }
        let moves_logs = |entry: view::EnvVar<'_>| {
            let text = entry.value().and_then(Node::as_str).unwrap_or_default();
            text.contains("user.home") || text.contains("logback")
        };
        let has_unknown_version = self.container.image.as_deref().and_then(Image::version).is_none();
        if self.container_spec.env().any(moves_logs) || has_unknown_version {
            return Some("its log directory is unknown".into());
        }
        let missing = directories.into_iter().find(|directory| !self.is_writable(directory));
        missing.map(|directory| msg!("no writable volume is mounted at {}", directory))
    }

    /// Returns true if `path` is on a writable persistent or `emptyDir` volume.
    fn is_writable(&self, path: &str) -> bool {
        let Some(mount) = volume::mount_of(&self.container.mounts, path) else { return false };
        let volume = self.target.workload.volume(mount);
        let is_storage = |source: &VolumeSource| source.is_persistent() || *source == VolumeSource::EmptyDir;
        !mount.is_read_only && volume.is_some_and(|volume| is_storage(&volume.source))
    }
}

/// Returns the directories of a broker's message store. `config_value` looks up a key in the broker's config file.
fn store_directories(config_value: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let root = config_value("storePathRootDir").unwrap_or_else(|| format!("{IMAGE_HOME_DIR}/store"));
    let path_keys =
        ["storePathCommitLog", "storePathDLedgerCommitLog", "storePathEpochFile", "storePathBrokerIdentity"];
    [root]
        .into_iter()
        .chain(path_keys.into_iter().filter_map(config_value))
        .map(|path| path.trim().to_owned())
        .collect()
}

/// Sets `fsGroup` to the image's group, unless another container uses the same PVCs.
fn set_fs_group(target: &TargetWorkload<'_>, object: &Object<'_>, steps: &mut Steps) {
    if target.spec.security_context("fsGroup").is_some() {
        return;
    }
    let pvc_volumes = target.workload.volumes.iter().filter(|volume| matches!(volume.source, VolumeSource::Claim(_)));
    let pvc_volumes: Vec<&str> = pvc_volumes.map(|volume| volume.name.as_str()).collect();
    if pvc_volumes.is_empty() {
        return;
    }
    let rocketmq_containers: Vec<&Node> =
        target.containers(object).into_iter().map(|(_, _, node)| node.node()).collect();
    let runs_rocketmq = |container: view::Container<'_>| {
        rocketmq_containers.iter().any(|rocketmq| std::ptr::eq(*rocketmq, container.node()))
    };
    let mounts_pvc = |container: view::Container<'_>| {
        let mounts = container.volume_mounts();
        let mut names = mounts.iter().filter_map(|mount| mount.get("name").and_then(Node::as_str));
        names.any(|name| pvc_volumes.contains(&name))
    };
    let containers = target.spec.containers_with_paths(&target.path);
    if containers.iter().any(|(_, container)| !runs_rocketmq(*container) && mounts_pvc(*container)) {
        return steps.skip("fsGroup is not set: another container mounts one of the PVCs");
    }
    let path = target.path.clone().key("securityContext");
    steps.set(path.clone().key("fsGroup"), IMAGE_UID, target.effect);
    if target.spec.security_context("fsGroupChangePolicy").is_none() {
        steps.set(path.key("fsGroupChangePolicy"), "OnRootMismatch", target.effect);
    }
}
