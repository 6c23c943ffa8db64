//! What is mounted where in a container.

use crate::cluster::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::Quantity;
use crate::yaml::{Mapping, Node};

/// Stands for the name of the Pod in a text that each Pod of a workload completes for itself.
pub const POD: char = '\u{e000}';

/// A volume of a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Volume {
    /// Its name in the Pod.
    pub name: String,
    /// Where its files come from.
    pub source: VolumeSource,
    /// The limit of an `emptyDir`, in bytes.
    pub size_limit: Option<Fact<u64>>,
    /// What its claim asks for, in bytes.
    pub claim_size: Option<Fact<u64>>,
    /// What names a disk or a share outside of Kubernetes: its server and path, or its id.
    pub address: String,
    /// Where it stands.
    pub location: Option<Location>,
}

/// Where the files of a volume come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeSource {
    /// `ConfigMaps`: several in a projected volume.
    ConfigMaps(Vec<ConfigMapSource>),
    /// A claim that outlives the Pod; without a name the StatefulSet makes one for each Pod.
    Claim(Option<String>),
    /// A folder that goes with the Pod: an `emptyDir`, a generic ephemeral volume, an inline one of a CSI driver.
    EmptyDir,
    /// A folder of the node.
    HostPath(String),
    /// A disk or a share by its address: NFS, iSCSI.
    Remote,
    /// Files that Kubernetes makes: a Secret, the downward API.
    Other,
}

/// A `ConfigMap` as a volume holds it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigMapSource {
    /// Its name.
    pub name: String,
    /// The keys with the files that they become; without any, each key is a file of its name.
    pub items: Vec<(String, String)>,
}

/// A volume in a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// The volume.
    pub volume: String,
    /// The folder or file in the container.
    pub path: String,
    /// The only part of the volume that is mounted; [`POD`] stands in it for the name of the Pod.
    pub sub_path: Option<String>,
    /// True when nobody may write to it here.
    pub is_read_only: bool,
    /// Where it stands.
    pub location: Option<Location>,
}

/// The file behind a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mounted<'a> {
    /// A file of one of these `ConfigMaps`, by its path in the volume.
    ConfigMaps(&'a [ConfigMapSource], String),
    /// A file of a volume with other contents.
    Volume(&'a Volume),
    /// A file of the image.
    Image,
}

impl VolumeSource {
    /// Returns true when the files outlive the Pod.
    pub fn lasts(&self) -> bool {
        matches!(self, Self::Claim(_) | Self::HostPath(_) | Self::Remote)
    }
}

impl Volume {
    /// Returns the `ConfigMaps` that it holds.
    pub fn config_maps(&self) -> &[ConfigMapSource] {
        match &self.source {
            VolumeSource::ConfigMaps(sources) => sources,
            _ => &[],
        }
    }
}

impl ConfigMapSource {
    fn of(node: &Node) -> Option<Self> {
        let items = node.items("items");
        let item = |item: &Node| {
            let text = |key| item.get(key).and_then(Node::as_str).map(str::to_owned);
            Some((text("key")?, text("path")?))
        };
        let name = node.get("name").and_then(Node::as_str)?.to_owned();
        Some(Self { name, items: items.iter().filter_map(item).collect() })
    }

    /// Returns the key whose file has this path in the volume.
    pub fn key<'a>(&'a self, path: &'a str) -> Option<&'a str> {
        let item = self.items.iter().find(|(_, file)| file == path).map(|(key, _)| key.as_str());
        if self.items.is_empty() { Some(path) } else { item }
    }

    /// Returns the keys whose files a mount shows; nothing when it can be each of them.
    pub fn shown<'a>(&'a self, mount: &'a Mount) -> Option<Vec<&'a str>> {
        // Which part a variable names is another for each Pod, or not known.
        let part = mount.sub_path.as_deref().filter(|part| !part.contains([POD, '$'])).unwrap_or_default();
        if self.items.is_empty() {
            return (!part.is_empty()).then(|| vec![part]);
        }
        let items = self.items.iter().filter(|(_, file)| part.is_empty() || below(part, file).is_some());
        Some(items.map(|(key, _)| key.as_str()).collect())
    }
}

/// Returns the volumes of a Pod, with those for which a StatefulSet makes claims.
pub(super) fn volumes(object: &Node, pod: &Node) -> Vec<Volume> {
    let templates = object.get("spec").map_or(&[][..], |spec| spec.items("volumeClaimTemplates"));
    let claims = templates.iter().filter_map(|claim| {
        let name = claim.get("metadata")?.get("name")?.as_str()?.to_owned();
        let (source, claim_size) = (VolumeSource::Claim(None), claim.get("spec").and_then(claimed));
        Some(Volume { name, source, size_limit: None, claim_size, address: String::new(), location: claim.location })
    });
    let own = pod.items("volumes").iter().filter_map(|volume| {
        let name = volume.get("name")?.as_str()?.to_owned();
        let (source, size_limit) = (source(volume), size(volume, &["emptyDir", "sizeLimit"]));
        let address = if source == VolumeSource::Remote { address(volume) } else { String::new() };
        Some(Volume { name, source, size_limit, claim_size: None, address, location: volume.location })
    });
    // The API server lets a claim template win over a volume of the same name.
    claims.chain(own).collect()
}

/// Returns what a claim asks for.
pub(super) fn claimed(spec: &Node) -> Option<Fact<u64>> {
    size(spec, &["resources", "requests", "storage"])
}

fn size(node: &Node, path: &[&str]) -> Option<Fact<u64>> {
    let size = path.iter().try_fold(node, |node, key| node.get(key))?;
    let bytes = Quantity::parse(size.as_str()?)?.units();
    Some(Fact { value: bytes, field: path.join("."), location: size.location, section: None })
}

fn source(volume: &Node) -> VolumeSource {
    let text = |node: &Node, key: &str| node.get(key).and_then(Node::as_str).map(str::to_owned);
    if let Some(map) = volume.get("configMap") {
        return VolumeSource::ConfigMaps(ConfigMapSource::of(map).into_iter().collect());
    }
    if let Some(projected) = volume.get("projected") {
        let sources = projected.items("sources");
        let maps = sources.iter().filter_map(|source| ConfigMapSource::of(source.get("configMap")?));
        return VolumeSource::ConfigMaps(maps.collect());
    }
    if let Some(claim) = volume.get("persistentVolumeClaim") {
        return VolumeSource::Claim(text(claim, "claimName"));
    }
    if let Some(path) = volume.get("hostPath") {
        return VolumeSource::HostPath(text(path, "path").unwrap_or_default());
    }
    let is = |names: &[&str]| names.iter().any(|name| volume.get(name).is_some());
    if is(&["secret", "downwardAPI", "image"]) {
        return VolumeSource::Other;
    }
    // A volume that names no source is an emptyDir.
    let is_bare = volume.as_mapping().is_some_and(|fields| fields.iter().count() == 1);
    if is_bare || is(&["emptyDir", "ephemeral", "csi", "gitRepo"]) {
        VolumeSource::EmptyDir
    } else {
        VolumeSource::Remote
    }
}

/// Other fields do not count: the API server fills some in.
fn address(volume: &Node) -> String {
    const FIELDS: [&str; 10] =
        ["server", "endpoints", "shareName", "iqn", "lun", "image", "volumeID", "pdName", "diskURI", "path"];
    let sources = volume.as_mapping().into_iter().flat_map(Mapping::iter);
    let words = sources.flat_map(|source| FIELDS.iter().filter_map(|field| source.value.get(field)?.as_word()));
    words.map(|word| word + "/").collect()
}

/// Returns what is mounted in a container.
pub fn mounts(container: &Node, expanded: impl Fn(&str) -> String) -> Vec<Mount> {
    let mounts = container.items("volumeMounts");
    let mount = |mount: &Node| {
        let text = |key: &str| mount.get(key).and_then(Node::as_str);
        let sub_path = text("subPath").map(str::to_owned).or_else(|| text("subPathExpr").map(&expanded));
        Some(Mount {
            volume: text("name")?.to_owned(),
            // The kubelet takes a relative path from the root.
            path: absolute(text("mountPath")?, Some(""))?,
            sub_path: sub_path.map(|path| trimmed(&path).to_owned()).filter(|path| !path.is_empty()),
            is_read_only: mount.get("readOnly").is_some_and(|flag| flag.value == true.into()),
            location: mount.location,
        })
    };
    mounts.iter().filter_map(mount).collect()
}

fn trimmed(path: &str) -> &str {
    if path == "/" { path } else { path.trim_end_matches('/') }
}

/// Returns the mount that holds a path: the one with the longest path above it.
pub fn mount_of<'a>(mounts: &'a [Mount], path: &str) -> Option<&'a Mount> {
    let holds = |mount: &&Mount| below(&mount.path, path).is_some();
    mounts.iter().filter(holds).max_by_key(|mount| mount.path.len())
}

/// Returns the rest of a path below a folder; empty for the folder itself.
pub(super) fn below<'a>(folder: &str, path: &'a str) -> Option<&'a str> {
    let rest = path.strip_prefix(folder.trim_end_matches('/'))?;
    if rest.is_empty() { Some(rest) } else { rest.strip_prefix('/') }
}

/// Returns the file behind an absolute path in a container.
pub fn file_at<'a>(volumes: &'a [Volume], mounts: &[Mount], path: &str) -> Mounted<'a> {
    let Some(mount) = mount_of(mounts, path) else { return Mounted::Image };
    let Some(volume) = volumes.iter().find(|volume| volume.name == mount.volume) else { return Mounted::Image };
    let rest = below(&mount.path, path).unwrap_or_default();
    let parts = [mount.sub_path.as_deref().unwrap_or_default(), rest];
    let in_volume: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    match &volume.source {
        VolumeSource::ConfigMaps(maps) => Mounted::ConfigMaps(maps, in_volume.join("/")),
        _ => Mounted::Volume(volume),
    }
}

/// Returns a path from the root, without `.` and `..`; a relative one begins in the folder.
pub fn absolute(path: &str, folder: Option<&str>) -> Option<String> {
    let whole = if path.starts_with('/') { path.to_owned() } else { format!("{}/{path}", folder?) };
    let mut parts: Vec<&str> = Vec::new();
    for part in whole.split('/').filter(|part| !part.is_empty() && *part != ".") {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    Some(format!("/{}", parts.join("/")))
}

/// Returns the folder after a command, which can be a `cd`.
pub fn entered(folder: Option<String>, command: &[String]) -> Option<String> {
    match command {
        [first, to, ..] if first == "cd" => absolute(to, folder.as_deref()).filter(|folder| is_plain(folder)),
        _ => folder,
    }
}

/// Returns true for a path in which nothing has to be filled in.
pub fn is_plain(path: &str) -> bool {
    path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mounts_show_the_keys_of_their_part() {
        let items = |items: &[(&str, &str)]| {
            let items = items.iter().map(|(key, file)| ((*key).to_owned(), (*file).to_owned())).collect();
            ConfigMapSource { name: "a".to_owned(), items }
        };
        let (all, some) = (items(&[]), items(&[("k", "dir/k.conf"), ("l", "l.conf")]));
        for (source, part, want) in [
            (&all, None, None),
            (&all, Some("a.conf"), Some(vec!["a.conf"])),
            (&all, Some("\u{e000}.conf"), None),
            (&all, Some("$(X).conf"), None),
            (&some, None, Some(vec!["k", "l"])),
            (&some, Some("dir"), Some(vec!["k"])),
            (&some, Some("l.conf"), Some(vec!["l"])),
            (&some, Some("l"), Some(vec![])),
        ] {
            let sub_path = part.map(str::to_owned);
            let mount =
                Mount { volume: String::new(), path: "/x".to_owned(), sub_path, is_read_only: false, location: None };
            assert_eq!(source.shown(&mount), want, "{part:?}");
        }
    }

    #[test]
    fn paths_lead_to_the_file_of_a_config_map() {
        let pod: Node = serde_json::from_str(
            r#"{"volumes": [
                {"name": "all", "configMap": {"name": "a"}},
                {"name": "items", "configMap": {"name": "b", "items": [{"key": "k", "path": "dir/broker.conf"}]}},
                {"name": "several", "projected": {"sources": [{"secret": {"name": "s"}}, {"configMap": {"name": "c"}}]}},
                {"name": "work", "emptyDir": {}}]}"#,
        )
        .unwrap();
        let container: Node = serde_json::from_str(
            r#"{"volumeMounts": [
                {"name": "all", "mountPath": "/etc/all/"},
                {"name": "all", "mountPath": "/opt/conf/broker.conf", "subPath": "one.conf"},
                {"name": "items", "mountPath": "/etc/items"},
                {"name": "several", "mountPath": "/etc/several"},
                {"name": "work", "mountPath": "/etc/all/work"}]}"#,
        )
        .unwrap();
        let (volumes, mounts) = (volumes(&pod, &pod), mounts(&container, str::to_owned));
        for (path, want) in [
            ("/etc/all/x.conf", "a x.conf"),
            ("/opt/conf/broker.conf", "a one.conf"),
            ("/etc/items/dir/broker.conf", "b k"),
            ("/etc/items/k", "b nothing"),
            ("/etc/several/y", "c y"),
            ("/etc/all/work/z", "volume work"),
            ("/etc/allother/x", "image"),
        ] {
            let found = match file_at(&volumes, &mounts, path) {
                Mounted::ConfigMaps(maps, file) => {
                    let map = maps.first().unwrap();
                    format!("{} {}", map.name, map.key(&file).unwrap_or("nothing"))
                }
                Mounted::Volume(volume) => format!("volume {}", volume.name),
                Mounted::Image => "image".to_owned(),
            };
            assert_eq!(found, want, "{path}");
        }
    }

    #[test]
    fn paths_are_walked_from_the_root() {
        for (path, folder, want) in [
            ("/etc//mq/./a.conf", None, Some("/etc/mq/a.conf")),
            (
                "../conf/broker.conf",
                Some("/home/rocketmq/rocketmq-4.9.7/bin"),
                Some("/home/rocketmq/rocketmq-4.9.7/conf/broker.conf"),
            ),
            ("a.conf", None, None),
            ("/../a", None, Some("/a")),
        ] {
            assert_eq!(absolute(path, folder).as_deref(), want, "{path}");
        }
    }
}
