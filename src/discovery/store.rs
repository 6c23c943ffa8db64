//! Determines whether the store of a broker or controller survives a Pod restart.
//!
//! If the config file is known, the store directories are known too. Otherwise the store counts as persistent only if a
//! volume is mounted at a default store path, because a volume at another path may hold anything.

use super::Image;
use super::config::is_true;
use super::home::{IMAGE_HOME, ROOT_HOME};
use super::listen::pod_config_file;
use super::volume::{self, Mount, POD_NAME_PLACEHOLDER, Volume, VolumeSource};
use super::workload::NodeConstraint;
use super::{Config, Container, DiscoveredComponent, FileId, Inventory, Role, Workload};
use crate::diagnostic::{Message, msg};
use crate::rocketmq::Version;
use crate::values::PersistenceType;

/// The default store directories of a controller, relative to the home directory.
const CONTROLLER_STORE_DIRECTORIES: [&str; 2] = ["DLedgerController", "jRaftController"];

/// Directory names that mark a mount as unrelated to the message store.
const NON_STORE_DIRECTORIES: [&str; 7] = ["conf", "config", "etc", "log", "logs", "rocketmqlogs", "zoneinfo"];

/// Substrings in the names of provisioners that create block volumes, as opposed to directories on a file share.
pub(crate) const BLOCK_PROVISIONERS: [&str; 8] =
    ["ebs", "pd.csi", "disk", "cbs", "rbd", "cinder", "vsphere", "longhorn"];

/// Resolves the store directories of a broker or controller, and the volumes that back them.
#[derive(Clone, Copy)]
struct StoreResolver<'a> {
    container: &'a Container,
    workload: &'a Workload,
    is_controller: bool,
    /// The home directory of the container's user, if known.
    home: Option<&'a str>,
}

impl Inventory {
    /// Explains why a restart loses a broker's messages or a controller's metadata. The message includes the fix.
    ///
    /// Returns `None` if the store is persistent, and for other roles.
    pub(super) fn restart_loss_reason(&self, component: &DiscoveredComponent, workload: &Workload) -> Option<Message> {
        let is_broker = self.runs_broker(component);
        let is_controller = !is_broker && self.runs_controller(component);
        if !is_broker && !is_controller {
            return None;
        }
        let container = component.container.as_ref()?;
        let store = StoreResolver::new(container, workload, is_controller);
        let (files, is_config_known) = match &component.config {
            // A proxy's config file does not configure its embedded broker.
            _ if component.role == Role::Proxy => (&[][..], false),
            Config::Files(files) => (files.as_slice(), true),
            Config::None => (&[][..], true),
            Config::Unknown(_) => (component.templates(), false),
        };
        let directories: Vec<Option<String>> = if files.is_empty() {
            // Without a config file, every key has its default value.
            store.directories(|_key| None)
        } else {
            files.iter().flat_map(|file| store.directories(|key| self.setting(*file, key))).collect()
        };
        let cause = directories.into_iter().find_map(|directory| store.loss_reason(directory, is_config_known))?;
        Some(if is_controller {
            msg!("a restart can lose the controller's metadata, after which no broker can register: {}", cause)
        } else {
            msg!("a restart can lose messages: {}", cause)
        })
    }

    /// Returns the storage type of a broker's messages or a controller's metadata, with the volume if there is one.
    /// Fails with a translatable reason if the manifests do not determine the storage type.
    pub(crate) fn store_volume(
        &self,
        component: &DiscoveredComponent,
    ) -> Result<(PersistenceType, Option<&Volume>), Message> {
        let container = component.container.as_ref().ok_or("the operator creates its Pods")?;
        let workload = self.workload(component).ok_or("no workload creates its Pods")?;
        let (file, unknown_reason) = match &component.config {
            Config::Files(files) => (files.first(), None),
            Config::None => (None, None),
            Config::Unknown(_) if container.lacks_config_file() => (None, None),
            // Use the config template: a startup script rarely moves the store directory to another volume.
            Config::Unknown(reason) => (component.templates().first(), Some(reason)),
        };
        let setting = |key: &str| self.setting(*file?, key);
        let store = StoreResolver::new(container, workload, component.role != Role::Broker);
        let directory = store.directories(setting).into_iter().next().flatten();
        let candidates = directory.clone().map_or_else(|| store.default_directories(), |directory| vec![directory]);
        let mount = candidates.iter().find_map(|directory| volume::mount_of(&container.mounts, directory));
        if let Some(mount) = mount {
            let storage = storage_type(workload, mount);
            // An unknown config file may move the store, so an ephemeral volume at the default path proves nothing.
            let has_config_or_template = unknown_reason.is_none() || file.is_some();
            let is_persistent = storage.as_ref().is_ok_and(|(kind, _)| !is_ephemeral(*kind));
            if has_config_or_template || is_persistent {
                return storage;
            }
        } else if unknown_reason.is_none() && (directory.is_some() || container.has_standard_home()) {
            // The store is at a known path, or under `/home/rocketmq` or `/root`, and no volume is mounted there.
            return Ok((PersistenceType::EmptyDir, None));
        }
        // The store directory is unknown, but that does not matter if every candidate volume is ephemeral.
        if let Some(storage) = store.common_ephemeral_type(workload) {
            return Ok(storage);
        }
        if let Some(reason) = unknown_reason {
            return Err(msg!("the config file that sets the store path is unknown: {}", reason));
        }
        let key = if store.is_controller { "controllerStorePath" } else { "storePathRootDir" };
        Err(msg!("`{}` does not determine the store path, and the user's home directory is unknown", key))
    }

    /// Returns the persistent directories that hold the messages and consumer offsets of the Pod `ordinal`.
    ///
    /// Each directory is identified by its backing storage and its path there, not by volume name or mount path.
    pub(crate) fn persistent_directories(&self, component: &DiscoveredComponent, ordinal: u32) -> Vec<String> {
        let (Some(container), Some(workload)) = (&component.container, self.workload(component)) else {
            return Vec::new();
        };
        let store = StoreResolver::for_broker(container, workload);
        let file = pod_config_file(component, ordinal).or(component.templates().first().copied());
        let setting = |key: &str| file.and_then(|file| self.setting(file, key));
        // If the home directory is unknown, the store can be under either of the usual ones.
        let homes = store.home.map_or_else(|| vec![IMAGE_HOME, ROOT_HOME], |home| vec![home]);
        let mut persistent: Vec<String> = Vec::new();
        for home in homes {
            let store_under_home = StoreResolver { home: Some(home), ..store };
            for directory in store_under_home.directories(setting).into_iter().flatten() {
                persistent.extend(store.backing_path(&directory, ordinal));
            }
        }
        if persistent.is_empty() && matches!(component.config, Config::Unknown(_)) {
            persistent.extend(self.likely_store(component).and_then(|mount| store.backing_path(&mount.path, ordinal)));
        }
        persistent
    }

    /// Detects a persistent volume that is mounted at the wrong path. Returns the mount, and the store directory that
    /// the broker writes to instead.
    pub(crate) fn misplaced_volume<'a>(&self, component: &'a DiscoveredComponent) -> Option<(&'a Mount, String)> {
        let container = component.container.as_ref()?;
        let store = StoreResolver::for_broker(container, self.workload(component)?);
        let file = component.files().first();
        let setting = |key: &str| file.and_then(|file| self.setting(*file, key));
        let uses_default_store = !matches!(component.config, Config::Unknown(_)) && container.has_standard_home();
        let directory = match store.directories(setting).into_iter().next().flatten() {
            Some(commit_log) => commit_log,
            None if uses_default_store => store.default_directories().into_iter().next()?,
            None => return None,
        };
        let root = directory.rsplit_once('/').map_or(directory.as_str(), |(parent, _)| parent).to_owned();
        // A volume cannot be suggested for a path that has a variable, or where it would hide the installation.
        let contains_installation = "/home/rocketmq/rocketmq".starts_with(&format!("{root}/"));
        if root.contains('$') || contains_installation {
            return None;
        }
        let is_persistent = |mount: &&Mount| {
            store.could_be_store(mount) && store.volume_source(mount).is_some_and(VolumeSource::is_persistent)
        };
        let mount = container.mounts.iter().find(is_persistent)?;
        volume::mount_of(&container.mounts, &directory).is_none().then_some((mount, root))
    }

    /// Guesses the store mount if the config file is unknown. Returns `None` unless exactly one volume could hold the
    /// broker's messages.
    pub(crate) fn likely_store<'a>(&self, component: &'a DiscoveredComponent) -> Option<&'a Mount> {
        let (container, workload) = (component.container.as_ref()?, self.workload(component)?);
        let store = StoreResolver::for_broker(container, workload);
        let mut mounts = container.mounts.iter().filter(|mount| store.could_be_store(mount));
        let first = mounts.next()?;
        mounts.all(|other| other.volume == first.volume).then_some(first)
    }

    /// Returns true for a broker, and for a proxy with an embedded broker (local mode).
    pub(super) fn runs_broker(&self, component: &DiscoveredComponent) -> bool {
        let is_local = || {
            let mode = self.common_setting(component, "proxyMode");
            mode.is_some_and(|mode| mode.eq_ignore_ascii_case("local"))
                || component.program().is_some_and(super::Program::is_broker_with_proxy)
        };
        component.role == Role::Broker || (component.role == Role::Proxy && is_local())
    }

    /// Returns true for a broker or a controller, whose data must survive a Pod restart.
    pub(crate) fn needs_persistent_store(&self, component: &DiscoveredComponent) -> bool {
        self.runs_broker(component) || self.runs_controller(component)
    }

    /// Returns true for a controller, and for a name server with an embedded controller.
    fn runs_controller(&self, component: &DiscoveredComponent) -> bool {
        let is_on = |file: &FileId| self.setting(*file, "enableControllerInNamesrv").is_some_and(|flag| is_true(&flag));
        component.role == Role::Controller
            || (component.role == Role::NameServer && component.config_files_or_templates().iter().any(is_on))
    }
}

/// Returns true if a replacement Pod may not see the data.
fn is_ephemeral(kind: PersistenceType) -> bool {
    matches!(kind, PersistenceType::EmptyDir | PersistenceType::HostPath)
}

/// Returns the storage type and the volume of a mount.
fn storage_type<'a>(workload: &'a Workload, mount: &Mount) -> Result<(PersistenceType, Option<&'a Volume>), Message> {
    let volume = workload.volume(mount);
    let kind = match volume.map(|volume| &volume.source) {
        Some(VolumeSource::Claim(_) | VolumeSource::Remote) => PersistenceType::Claim,
        // The Pods are restricted to chosen nodes, so a replacement Pod finds its host directory again.
        Some(VolumeSource::HostPath(_)) if workload.nodes == NodeConstraint::Chosen => PersistenceType::Local,
        Some(VolumeSource::HostPath(_)) => PersistenceType::HostPath,
        Some(VolumeSource::EmptyDir) => PersistenceType::EmptyDir,
        _ => return Err(msg!("volume `{}` is not writable", mount.volume)),
    };
    Ok((kind, volume))
}

impl<'a> StoreResolver<'a> {
    fn new(container: &'a Container, workload: &'a Workload, is_controller: bool) -> Self {
        Self { container, workload, is_controller, home: container.home.as_deref() }
    }

    fn for_broker(container: &'a Container, workload: &'a Workload) -> Self {
        Self::new(container, workload, false)
    }

    /// Translates a container directory to its backing storage and the path in that storage. Returns `None` if the
    /// directory is deleted with the Pod.
    fn backing_path(&self, directory: &str, ordinal: u32) -> Option<String> {
        let mount = volume::mount_of(&self.container.mounts, directory)?;
        let volume = self.workload.volume(mount)?;
        let storage_id = match &volume.source {
            VolumeSource::Claim(Some(name)) => format!("claim/{name}"),
            VolumeSource::Claim(None) => format!("claim/{}-{}", volume.name, self.workload.pod_name(ordinal)),
            VolumeSource::HostPath(path) => format!("node/{path}"),
            VolumeSource::Remote => format!("remote/{}", volume.address),
            VolumeSource::ConfigMaps(_) | VolumeSource::EmptyDir | VolumeSource::Other => return None,
        };
        let sub_path = mount.sub_path.as_deref().unwrap_or(".");
        let path_in_mount = volume::relative_to(&mount.path, directory)?;
        volume::absolute(&format!("/{storage_id}/{sub_path}/{path_in_mount}"), None)
    }

    /// Returns the default store directories under `/home/rocketmq` and under `/root`.
    fn default_directories(&self) -> Vec<String> {
        let names: &[&str] = if self.is_controller { &CONTROLLER_STORE_DIRECTORIES } else { &["store"] };
        let below = |home| names.iter().map(move |name| format!("{home}/{name}"));
        [IMAGE_HOME, ROOT_HOME].into_iter().flat_map(below).collect()
    }

    /// Returns a broker's message and consumer offset directories, or a controller's metadata directory. An entry is
    /// `None` if that directory is unknown. `setting` looks up a config key.
    fn directories(&self, setting: impl Fn(&str) -> Option<String>) -> Vec<Option<String>> {
        let non_empty = |key| setting(key).map(|value| value.trim().to_owned()).filter(|value| !value.is_empty());
        if self.is_controller {
            let kind = non_empty("controllerType").unwrap_or_else(|| "DLedger".to_owned());
            let default_directory = || self.home.map(|home| format!("{home}/{kind}Controller"));
            return vec![non_empty("controllerStorePath").or_else(default_directory)];
        }
        let join = |parent: &Option<String>, name: &str| parent.as_ref().map(|parent| format!("{parent}/{name}"));
        let default_root = self.home.map(|home| format!("{home}/store"));
        let root = non_empty("storePathRootDir").or_else(|| default_root.clone());
        let version = self.container.image.as_deref().and_then(Image::version);
        let commit_log = if setting("enableDLegerCommitLog").is_some_and(|flag| is_true(&flag)) {
            let name = format!("dledger-{}", non_empty("dLegerSelfId").unwrap_or_default());
            non_empty("storePathDLedgerCommitLog").or_else(|| join(&root, &name))
        } else {
            // Older versions ignore `storePathRootDir` for the commit log.
            let parent = if version.is_none_or(Version::keeps_messages_below_root) { &root } else { &default_root };
            non_empty("storePathCommitLog").or_else(|| join(parent, "commitlog"))
        };
        let mut directories: Vec<Option<String>> = match commit_log {
            // The commit log can span a comma-separated list of directories.
            Some(list) => list.split(',').map(|path| Some(path.trim().to_owned())).collect(),
            None => vec![None],
        };
        let consumer_offsets = join(&root, "config");
        directories.push(consumer_offsets);
        directories
    }

    /// Returns why a directory does not survive a Pod restart, or `None` if it survives. If `directory` is `None`,
    /// checks the default directories.
    fn loss_reason(&self, directory: Option<String>, is_config_known: bool) -> Option<Message> {
        let is_directory_certain = is_config_known && directory.is_some();
        let candidates = match directory {
            Some(directory) => vec![directory],
            None => self.default_directories(),
        };
        let first_mounted = candidates
            .iter()
            .find_map(|directory| volume::mount_of(&self.container.mounts, directory).map(|mount| (directory, mount)));
        match first_mounted {
            Some((directory, mount)) => self.mount_loss_reason(mount, directory),
            None if is_directory_certain => {
                let directory = candidates.first().map_or_default(String::as_str);
                Some(msg!(
                    "{} is not on a volume and is deleted with the Pod; move the store to a persistent volume first",
                    directory
                ))
            }
            None => self.loss_reason_without_default_mount(),
        }
    }

    /// Returns why the store may not survive a restart. Used if no volume is mounted at a default store path.
    fn loss_reason_without_default_mount(&self) -> Option<Message> {
        let mut candidates = self.container.mounts.iter().filter(|mount| self.could_be_store(mount)).peekable();
        let Some(first) = candidates.peek().copied() else {
            return Some(
                "no volume can hold the store, so it is deleted with the Pod; move it to a persistent volume first"
                    .into(),
            );
        };
        let has_persistent_mount = candidates.any(|mount| self.mount_loss_reason(mount, "").is_none());
        if has_persistent_mount {
            let key = if self.is_controller { "controllerStorePath" } else { "storePathRootDir" };
            return Some(msg!("the store may not be on a volume; first set `{}` to a directory on the volume", key));
        }
        self.mount_loss_reason(first, &first.path)
    }

    /// Returns the ephemeral storage type that all candidate store volumes share, if any. Used when the store directory
    /// is unknown.
    fn common_ephemeral_type<'w>(&self, workload: &'w Workload) -> Option<(PersistenceType, Option<&'w Volume>)> {
        let mounts = self.container.mounts.iter().filter(|mount| self.could_be_store(mount));
        let mut kinds = mounts.filter_map(|mount| storage_type(workload, mount).ok());
        // Without any such volume, the store is in the container's file system, which behaves like an `emptyDir`.
        let Some((first_kind, volume)) = kinds.next() else { return Some((PersistenceType::EmptyDir, None)) };
        (is_ephemeral(first_kind) && kinds.all(|(kind, _)| kind == first_kind)).then_some((first_kind, volume))
    }

    /// Returns why the files of a mount do not survive a restart. The message names `directory` as the store directory.
    fn mount_loss_reason(&self, mount: &Mount, directory: &str) -> Option<Message> {
        let name = &mount.volume;
        let changes_with_pod = mount.sub_path.as_ref().is_some_and(|path| path.contains(POD_NAME_PLACEHOLDER))
            && !self.workload.is_stateful();
        match self.volume_source(mount)? {
            VolumeSource::EmptyDir => Some(msg!(
                "{} is on volume `{}`, which is deleted with the Pod; move the store to a persistent volume first",
                directory,
                name
            )),
            VolumeSource::HostPath(_) if self.workload.nodes == NodeConstraint::Any => Some(msg!(
                "{} is on a hostPath volume, and a new Pod may run on another node; pin the Pods to their nodes first",
                directory
            )),
            _ if changes_with_pod => Some(msg!(
                "{} is in a subPath of volume `{}` that changes with the Pod name; use a fixed subPath first",
                directory,
                name
            )),
            _ => None,
        }
    }

    fn volume_source(&self, mount: &Mount) -> Option<&VolumeSource> {
        self.workload.volume(mount).map(|volume| &volume.source)
    }

    /// Returns true for a writable mount that could hold messages.
    fn could_be_store(&self, mount: &Mount) -> bool {
        let is_data_volume =
            self.volume_source(mount).is_some_and(|source| source.is_persistent() || *source == VolumeSource::EmptyDir);
        let has_other_purpose =
            mount.path == "/tmp" || mount.path.split('/').any(|segment| NON_STORE_DIRECTORIES.contains(&segment));
        is_data_volume && !has_other_purpose && !mount.is_read_only
    }
}
