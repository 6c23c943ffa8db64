//! Whether a broker has its messages again when its Pod starts anew, and a controller what it knows of brokers.
//!
//! Where its config file is known, so are its folders. Where it is not, only a volume at a usual place proves that the
//! next Pod finds them: a volume elsewhere may hold anything.

use super::Image;
use super::config::is_true;
use super::listen::own_file;
use super::volume::{self, Mount, POD, Volume, VolumeSource};
use super::workload::Nodes;
use super::{Config, Container, FileId, Found, Part, Role, Workload};
use crate::cluster::Fact;
use crate::diagnostic::{Sentence, say};
use crate::rocketmq::Version;
use crate::values::PersistenceType;
use crate::yaml::{Node, Value};

/// The option by which Java is told another home.
const HOME_OPTION: &str = "-Duser.home=";
/// The home in the official image, and its user.
const IMAGE_HOME: (&str, i64) = ("/home/rocketmq", 3000);
pub(super) const ROOT_HOME: &str = "/root";

/// The folders of a controller in the home of its user.
const CONTROLLER_STORES: [&str; 2] = ["DLedgerController", "jRaftController"];

/// Folders whose volumes hold no messages.
const NO_STORES: [&str; 7] = ["conf", "config", "etc", "log", "logs", "rocketmqlogs", "zoneinfo"];

/// Words in the names of provisioners that make disks, and not folders of a share.
pub(crate) const DISKS: [&str; 8] = ["ebs", "pd.csi", "disk", "cbs", "rbd", "cinder", "vsphere", "longhorn"];

/// How every reason begins why a workload must not restart.
pub const LOSS: &str = "a restart can cost ";

/// Returns the home that options of Java name.
pub(super) fn told_home<'a>(options: impl Iterator<Item = &'a Fact<String>>) -> Option<&'a str> {
    let (_, home) = options.filter_map(|text| text.rsplit_once(HOME_OPTION)).last()?;
    home.split(|c: char| c.is_whitespace() || matches!(c, '"' | '\'')).next()
}

/// Returns the home of the user that runs a container: RocketMQ keeps there whatever has no other path.
pub(super) fn home(container: &Node, image: Option<&Image>, pod_user: Option<i64>) -> Option<String> {
    let is_official = image.is_some_and(Image::is_official);
    match user(container).or(pod_user) {
        Some(0) => Some(ROOT_HOME.to_owned()),
        None if is_official => Some(IMAGE_HOME.0.to_owned()),
        Some(user) if is_official && user == IMAGE_HOME.1 => Some(IMAGE_HOME.0.to_owned()),
        // Java calls the home of a user without a name so, and it is no folder of a volume.
        Some(_) if is_official => Some("?".to_owned()),
        _ => None,
    }
}

/// Returns the user that a container or a Pod asks for.
pub(super) fn user(node: &Node) -> Option<i64> {
    match node.get("securityContext")?.get("runAsUser")?.value {
        Value::Int(user) => Some(user),
        _ => None,
    }
}

/// A broker or a controller that is looked at, with what makes its Pods.
#[derive(Clone, Copy)]
struct Store<'a> {
    container: &'a Container,
    workload: &'a Workload,
    is_controller: bool,
    /// The home of its user, where that is known.
    home: Option<&'a str>,
}

impl Found {
    /// Returns why a broker has lost its messages after a restart, or a controller the brokers, as a clause with the way
    /// out; nothing for any other part, and where it has them again.
    pub(super) fn loss(&self, part: &Part, workload: &Workload) -> Option<Sentence> {
        let is_controller = !self.runs_broker(part);
        if is_controller && !self.runs_controller(part) {
            return None;
        }
        let container = part.container.as_ref()?;
        let store = Store::of(container, workload, is_controller);
        let (files, is_known) = match &part.config {
            _ if part.role == Role::Proxy => (&[][..], false),
            Config::Files(files) => (files.as_slice(), true),
            Config::None => (&[][..], true),
            Config::Unknown(_) => (part.templates(), false),
        };
        let mut folders: Vec<Option<String>> =
            files.iter().flat_map(|file| store.folders(|key| self.setting(*file, key))).collect();
        if files.is_empty() {
            folders = store.folders(|_| None);
        }
        let cause = folders.into_iter().find_map(|folder| store.fate(folder, is_known))?;
        Some(if is_controller {
            say!("a restart can cost what its controller knows, and then no broker could register again: {}", cause)
        } else {
            say!("a restart can cost its messages: {}", cause)
        })
    }

    /// Returns what the messages of a broker lie in, or what a controller knows of brokers, with the volume where it is
    /// one.
    ///
    /// # Errors
    ///
    /// Why the manifests do not tell it, as a clause.
    pub fn store(&self, part: &Part) -> Result<(PersistenceType, Option<&Volume>), String> {
        self.store_of(part).map_err(String::from)
    }

    /// As [`Self::store`], with a clause that is known in Chinese.
    pub(crate) fn store_of(&self, part: &Part) -> Result<(PersistenceType, Option<&Volume>), Sentence> {
        let container = part.container.as_ref().ok_or("the operator makes its Pods")?;
        let workload = self.workload(part).ok_or("nothing makes its Pods")?;
        let (file, unknown) = match &part.config {
            Config::Files(files) => (files.first(), None),
            Config::None => (None, None),
            Config::Unknown(_) if container.misses_file() => (None, None),
            // A script completes it at the start of each Pod, and hardly ever with another folder that is a volume.
            Config::Unknown(why) => (part.templates().first(), Some(why)),
        };
        let setting = |key: &str| self.setting(*file?, key);
        let store = Store::of(container, workload, part.role != Role::Broker);
        let folder = store.folders(setting).into_iter().next().flatten();
        let places = folder.clone().map_or_else(|| store.usual(), |folder| vec![folder]);
        let mount = places.iter().find_map(|place| volume::mount_of(&container.mounts, place));
        let found = mount.map(|mount| kind(workload, mount));
        // A file that is not known can lead away from a volume that goes with the Pod.
        let is_told = unknown.is_none() || file.is_some();
        let lasts = |found: &Result<(PersistenceType, _), _>| found.as_ref().is_ok_and(|(kind, _)| !is_passing(*kind));
        match (found, unknown) {
            (Some(found), _) if is_told || lasts(&found) => found,
            // Without a file the store is in the home, which is one of two in copies of the official image.
            (None, None) if folder.is_some() || container.has_usual_home() => Ok((PersistenceType::EmptyDir, None)),
            (_, why) => store.only_passing_kind(workload).ok_or_else(|| match why {
                Some(why) => say!("the config file with its path is not known: {}", why),
                None => "`storePathRootDir` does not say where its messages lie, and the home of its user is not known"
                    .into(),
            }),
        }
    }

    /// Returns the folders in which a Pod keeps messages and offsets for the next one. Each is named by its disk and its
    /// path there, so the same folder has the same name however a Pod calls and mounts its volume.
    pub(crate) fn kept_folders(&self, part: &Part, ordinal: u32) -> Vec<String> {
        let (Some(container), Some(workload)) = (&part.container, self.workload(part)) else { return Vec::new() };
        let store = Store::of(container, workload, false);
        let file = own_file(part, ordinal).or(part.templates().first().copied());
        let folders = |home| Store { home: Some(home), ..store }.folders(|key| self.setting(file?, key));
        let homes = store.home.map_or_else(|| vec![IMAGE_HOME.0, ROOT_HOME], |home| vec![home]);
        let all = homes.into_iter().flat_map(folders).flatten();
        let mut kept: Vec<String> = all.filter_map(|folder| store.on_disk(&folder, ordinal)).collect();
        if kept.is_empty() && matches!(part.config, Config::Unknown(_)) {
            kept.extend(self.likely_store(part).and_then(|mount| store.on_disk(&mount.path, ordinal)));
        }
        kept
    }

    /// Returns a volume that stays and is mounted where the broker does not write, with the folder in which it does.
    pub fn misplaced<'a>(&self, part: &'a Part) -> Option<(&'a Mount, String)> {
        let (container, workload) = (part.container.as_ref()?, self.workload(part)?);
        let store = Store::of(container, workload, false);
        let file = part.files().first();
        let folder = store.folders(|key| self.setting(*file?, key)).into_iter().next()?;
        let is_known = !matches!(part.config, Config::Unknown(_)) && container.has_usual_home();
        let folder = folder.or_else(|| store.usual().into_iter().next().filter(|_| is_known))?;
        let root = folder.rsplit_once('/').map_or(folder.as_str(), |(root, _)| root).to_owned();
        // A volume there would hide RocketMQ itself.
        if root.contains('$') || "/home/rocketmq/rocketmq".starts_with(&format!("{root}/")) {
            return None;
        }
        let stays =
            |mount: &&Mount| store.could_be_store(mount) && store.source(mount).is_some_and(VolumeSource::lasts);
        let mount = container.mounts.iter().find(stays)?;
        volume::mount_of(&container.mounts, &folder).is_none().then_some((mount, root))
    }

    /// Returns the only volume that can hold the messages of a broker, where its config file is not known.
    pub fn likely_store<'a>(&self, part: &'a Part) -> Option<&'a Mount> {
        let (container, workload) = (part.container.as_ref()?, self.workload(part)?);
        let store = Store::of(container, workload, false);
        let mut mounts = container.mounts.iter().filter(|mount| store.could_be_store(mount));
        let first = mounts.next()?;
        mounts.all(|other| other.volume == first.volume).then_some(first)
    }

    /// Returns true for a broker, and for a proxy with one in its process.
    pub(super) fn runs_broker(&self, part: &Part) -> bool {
        let is_local = || {
            let mode = self.common_setting(part, "proxyMode");
            mode.is_some_and(|mode| mode.eq_ignore_ascii_case("local"))
                || part.program().is_some_and(super::Program::is_broker_with_proxy)
        };
        part.role == Role::Broker || (part.role == Role::Proxy && is_local())
    }

    /// Returns true for a part whose next Pod needs what the one before it has written: a broker, a controller.
    pub fn keeps_files(&self, part: &Part) -> bool {
        self.runs_broker(part) || self.runs_controller(part)
    }

    /// Returns true for a controller, and for a name server with one in its process.
    fn runs_controller(&self, part: &Part) -> bool {
        let is_on = |file: &FileId| self.setting(*file, "enableControllerInNamesrv").is_some_and(|flag| is_true(&flag));
        part.role == Role::Controller || (part.role == Role::NameServer && part.likely_files().iter().any(is_on))
    }
}

/// Returns true where the next Pod may find nothing.
fn is_passing(kind: PersistenceType) -> bool {
    matches!(kind, PersistenceType::EmptyDir | PersistenceType::HostPath)
}

/// Returns what a mount is made of.
fn kind<'a>(workload: &'a Workload, mount: &Mount) -> Result<(PersistenceType, Option<&'a Volume>), Sentence> {
    let volume = workload.volume(mount);
    let kind = match volume.map(|volume| &volume.source) {
        Some(VolumeSource::Claim(_) | VolumeSource::Remote) => PersistenceType::Claim,
        Some(VolumeSource::HostPath(_)) if workload.nodes == Nodes::Chosen => PersistenceType::Local,
        Some(VolumeSource::HostPath(_)) => PersistenceType::HostPath,
        Some(VolumeSource::EmptyDir) => PersistenceType::EmptyDir,
        _ => return Err(say!("nothing can be written to its volume `{}`", mount.volume)),
    };
    Ok((kind, volume))
}

impl<'a> Store<'a> {
    fn of(container: &'a Container, workload: &'a Workload, is_controller: bool) -> Self {
        Self { container, workload, is_controller, home: container.home.as_deref() }
    }

    /// Returns a folder of the container by the disk on which it lies; nothing where it goes with the Pod.
    fn on_disk(&self, folder: &str, ordinal: u32) -> Option<String> {
        let mount = volume::mount_of(&self.container.mounts, folder)?;
        let volume = self.workload.volume(mount)?;
        let disk = match &volume.source {
            VolumeSource::Claim(Some(name)) => format!("claim/{name}"),
            VolumeSource::Claim(None) => format!("claim/{}-{}", volume.name, self.workload.pod_name(ordinal)),
            VolumeSource::HostPath(path) => format!("node/{path}"),
            VolumeSource::Remote => format!("remote/{}", volume.address),
            VolumeSource::ConfigMaps(_) | VolumeSource::EmptyDir | VolumeSource::Other => return None,
        };
        let (part, rest) = (mount.sub_path.as_deref().unwrap_or("."), volume::below(&mount.path, folder)?);
        volume::absolute(&format!("/{disk}/{part}/{rest}"), None)
    }

    /// Returns where the folder lies that nothing names: below the home of the official image, or of root.
    fn usual(&self) -> Vec<String> {
        let names: &[&str] = if self.is_controller { &CONTROLLER_STORES } else { &["store"] };
        let below = |home| names.iter().map(move |name| format!("{home}/{name}"));
        [IMAGE_HOME.0, ROOT_HOME].into_iter().flat_map(below).collect()
    }

    /// Returns the folders of messages and offsets, or of what a controller knows; nothing for one that is not known.
    fn folders(&self, setting: impl Fn(&str) -> Option<String>) -> Vec<Option<String>> {
        let path = |key| setting(key).map(|path| path.trim().to_owned()).filter(|path| !path.is_empty());
        if self.is_controller {
            let kind = path("controllerType").unwrap_or_else(|| "DLedger".to_owned());
            let home = || self.home.map(|home| format!("{home}/{kind}Controller"));
            return vec![path("controllerStorePath").or_else(home)];
        }
        let home = self.home.map(|home| format!("{home}/store"));
        let root = path("storePathRootDir").or_else(|| home.clone());
        let below = |folder: &Option<String>, name: &str| folder.as_ref().map(|folder| format!("{folder}/{name}"));
        let version = self.container.image.as_deref().and_then(Image::version);
        let messages = if setting("enableDLegerCommitLog").is_some_and(|flag| is_true(&flag)) {
            let name = format!("dledger-{}", path("dLegerSelfId").unwrap_or_default());
            path("storePathDLedgerCommitLog").or_else(|| below(&root, &name))
        } else {
            let base = if version.is_none_or(Version::keeps_messages_below_root) { &root } else { &home };
            path("storePathCommitLog").or_else(|| below(base, "commitlog"))
        };
        // Several folders for messages stand in one value.
        let all = messages.iter().flat_map(|paths| paths.split(',')).map(|path| Some(path.trim().to_owned()));
        let all: Vec<Option<String>> = all.collect();
        let messages = if all.is_empty() { vec![None] } else { all };
        messages.into_iter().chain([below(&root, "config")]).collect()
    }

    /// Returns why a folder is gone with its Pod.
    fn fate(&self, folder: Option<String>, is_known: bool) -> Option<Sentence> {
        let is_known = is_known && folder.is_some();
        let places = folder.map_or_else(|| self.usual(), |folder| vec![folder]);
        let found = places.iter().find_map(|place| Some((place, volume::mount_of(&self.container.mounts, place)?)));
        match found {
            Some((place, mount)) => self.end(mount, place),
            None if is_known => {
                let place = places.first().map(String::as_str).unwrap_or_default();
                Some(say!(
                    "{} lies in no volume, so it goes with the Pod; give the store a persistent volume first",
                    place
                ))
            }
            None => self.fate_of_all(),
        }
    }

    /// Returns why the next Pod may find no store, where no volume lies at a usual place.
    fn fate_of_all(&self) -> Option<Sentence> {
        let mut places = self.container.mounts.iter().filter(|mount| self.could_be_store(mount)).peekable();
        let Some(first) = places.peek().copied() else {
            return Some(
                "none of its volumes can hold its store, so it goes with the Pod; give the store a persistent volume first"
                    .into(),
            );
        };
        if places.any(|mount| self.end(mount, "").is_none()) {
            let key = if self.is_controller { "controllerStorePath" } else { "storePathRootDir" };
            return Some(say!(
                "nothing says that its store lies in a volume; name its folder there by `{}` first",
                key
            ));
        }
        self.end(first, &first.path)
    }

    /// Returns what a store lies in whose folder is not known, where no volume can keep it for the next Pod.
    fn only_passing_kind<'w>(&self, workload: &'w Workload) -> Option<(PersistenceType, Option<&'w Volume>)> {
        let mounts = self.container.mounts.iter().filter(|mount| self.could_be_store(mount));
        let mut kinds = mounts.filter_map(|mount| kind(workload, mount).ok());
        let Some(first) = kinds.next() else { return Some((PersistenceType::EmptyDir, None)) };
        (is_passing(first.0) && kinds.all(|(kind, _)| kind == first.0)).then_some(first)
    }

    /// Returns why the files of a mount are not there for the next Pod; `place` is the folder that is looked for.
    fn end(&self, mount: &Mount, place: &str) -> Option<Sentence> {
        let name = &mount.volume;
        let is_new = mount.sub_path.as_ref().is_some_and(|path| path.contains(POD)) && !self.workload.is_stateful();
        match self.source(mount)? {
            VolumeSource::EmptyDir => Some(say!(
                "{} lies in volume `{}`, which goes with the Pod; give the store a persistent volume first",
                place,
                name
            )),
            VolumeSource::HostPath(_) if self.workload.nodes == Nodes::Any => Some(say!(
                "{} lies on its node, and the next Pod may get another; bind the Pods to their nodes first",
                place
            )),
            _ if is_new => Some(say!(
                "{} lies in a folder of volume `{}` that is named like the Pod; give it a fixed name first",
                place,
                name
            )),
            _ => None,
        }
    }

    fn source(&self, mount: &Mount) -> Option<&VolumeSource> {
        self.workload.volume(mount).map(|volume| &volume.source)
    }

    /// Returns true for a mount in which messages can lie.
    fn could_be_store(&self, mount: &Mount) -> bool {
        let is_disk = self.source(mount).is_some_and(|source| source.lasts() || *source == VolumeSource::EmptyDir);
        let is_other = mount.path == "/tmp" || mount.path.split('/').any(|part| NO_STORES.contains(&part));
        is_disk && !is_other && !mount.is_read_only
    }
}
