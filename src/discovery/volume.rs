//! Volumes and mounts, and the resolution of container paths to them.

use crate::cluster::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::Quantity;
use crate::k8s::view::{self, Container, PodSpec};
use crate::yaml::{Mapping, Node};

/// A placeholder for the Pod name, in strings that differ for each Pod of a workload.
pub(crate) const POD_NAME_PLACEHOLDER: char = '\u{e000}';

/// A volume of a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Volume {
    /// The name of the volume in the Pod spec.
    pub(crate) name: String,
    /// Where the volume's files come from.
    pub(crate) source: VolumeSource,
    /// The limit of an `emptyDir`, in bytes.
    pub(crate) size_limit: Option<Fact<u64>>,
    /// The storage request of the volume's PVC, in bytes.
    pub(crate) claim_size: Option<Fact<u64>>,
    /// The ID of `Remote` storage: its server and path, or its volume ID. Empty for other sources.
    pub(crate) address: String,
    /// The location of the volume's definition.
    pub(crate) location: Option<Location>,
}

/// Where the files of a volume come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum VolumeSource {
    /// One `ConfigMap`, or several in a projected volume.
    ConfigMaps(Vec<ConfigMapSource>),
    /// A PVC, by name; `None` for a `volumeClaimTemplates` entry, which gives each Pod its own PVC.
    Claim(Option<String>),
    /// Storage that is deleted with the Pod: an `emptyDir`, a generic ephemeral volume or an inline CSI volume.
    EmptyDir,
    /// A directory on the node.
    HostPath(String),
    /// External storage that the Pod spec addresses directly, such as NFS or iSCSI.
    Remote,
    /// Read-only files from Kubernetes: a Secret, the downward API or an image.
    Other,
}

/// A volume's reference to a `ConfigMap`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConfigMapSource {
    /// The name of the `ConfigMap`.
    pub(crate) name: String,
    /// Pairs of key and file path. If empty, every key becomes a file of the same name.
    pub(crate) items: Vec<(String, String)>,
}

/// A volume mount of a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mount {
    /// The name of the volume.
    pub(crate) volume: String,
    /// The absolute `mountPath`.
    pub(crate) path: String,
    /// The `subPath`, or the expanded `subPathExpr`, in which [`POD_NAME_PLACEHOLDER`] represents the Pod name.
    pub(crate) sub_path: Option<String>,
    /// True for a `readOnly` mount.
    pub(crate) is_read_only: bool,
    /// The location of the `volumeMounts` entry.
    pub(crate) location: Option<Location>,
}

/// The source of the file at a container path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FileSource<'a> {
    /// A file from one of these `ConfigMaps`. The string is the path of the file in the volume.
    ConfigMaps(&'a [ConfigMapSource], String),
    /// A file in a volume that is not backed by `ConfigMaps`.
    Volume(&'a Volume),
    /// A file of the image.
    Image,
}

impl VolumeSource {
    /// Returns true when the files outlive the Pod.
    pub(crate) fn is_persistent(&self) -> bool {
        matches!(self, Self::Claim(_) | Self::HostPath(_) | Self::Remote)
    }
}

impl Volume {
    /// Returns the `ConfigMaps` that the volume holds.
    pub(crate) fn config_maps(&self) -> &[ConfigMapSource] {
        match &self.source {
            VolumeSource::ConfigMaps(sources) => sources,
            _ => &[],
        }
    }
}

impl ConfigMapSource {
    fn from_node(node: &Node) -> Option<Self> {
        let items = node.items("items");
        let key_and_path = |item: &Node| {
            let text = |key| item.get(key).and_then(Node::as_str).map(str::to_owned);
            Some((text("key")?, text("path")?))
        };
        let name = node.get("name").and_then(Node::as_str)?.to_owned();
        Some(Self { name, items: items.iter().filter_map(key_and_path).collect() })
    }

    /// Returns the `ConfigMap` key that is projected to this path in the volume.
    pub(crate) fn key<'a>(&'a self, path: &'a str) -> Option<&'a str> {
        // Without `items`, every key becomes a file of the same name.
        if self.items.is_empty() {
            return Some(path);
        }
        self.items.iter().find(|(_, file)| file == path).map(|(key, _)| key.as_str())
    }

    /// Returns the keys that a mount exposes; `None` if it may expose all of them.
    pub(crate) fn exposed_keys<'a>(&'a self, mount: &'a Mount) -> Option<Vec<&'a str>> {
        // A subpath with a variable differs for each Pod, or is unknown.
        let sub_path = mount
            .sub_path
            .as_deref()
            .filter(|sub_path| !sub_path.contains([POD_NAME_PLACEHOLDER, '$']))
            .unwrap_or_default();
        if self.items.is_empty() {
            return (!sub_path.is_empty()).then(|| vec![sub_path]);
        }
        let items = self.items.iter().filter(|(_, file)| sub_path.is_empty() || relative_to(sub_path, file).is_some());
        Some(items.map(|(key, _)| key.as_str()).collect())
    }
}

/// Returns the volumes of a Pod, including those from the `volumeClaimTemplates` of a StatefulSet.
pub(super) fn volumes(object: &Node, pod: PodSpec<'_>) -> Vec<Volume> {
    let templates = object.get("spec").map_or(&[][..], |spec| spec.items("volumeClaimTemplates"));
    let from_templates = templates.iter().filter_map(|template| {
        let name = template.get_path(&["metadata", "name"])?.as_str()?.to_owned();
        let (source, claim_size) = (VolumeSource::Claim(None), template.get("spec").and_then(requested_size));
        Some(Volume { name, source, size_limit: None, claim_size, address: String::new(), location: template.location })
    });
    let in_spec = pod.volumes().filter_map(|volume| {
        let name = volume.name()?.to_owned();
        let (source, size_limit) = (parse_volume_source(volume), parse_size_at(&volume, &["emptyDir", "sizeLimit"]));
        let address = if source == VolumeSource::Remote { remote_storage_id(&volume) } else { String::new() };
        Some(Volume { name, source, size_limit, claim_size: None, address, location: volume.location })
    });
    // A `volumeClaimTemplates` entry overrides a volume of the same name, so it comes first.
    from_templates.chain(in_spec).collect()
}

/// Returns the storage request in a PVC spec.
pub(super) fn requested_size(spec: &Node) -> Option<Fact<u64>> {
    parse_size_at(spec, &["resources", "requests", "storage"])
}

/// Parses the Kubernetes quantity at `path` below `node` as a size in bytes.
fn parse_size_at(node: &Node, path: &[&str]) -> Option<Fact<u64>> {
    let size = node.get_path(path)?;
    let bytes = Quantity::parse(size.as_str()?)?.units();
    Some(Fact { value: bytes, field: path.join("."), location: size.location, section: None })
}

/// Classifies an entry of a Pod's `volumes`. A source that is not listed here, such as `nfs`, counts as `Remote`.
fn parse_volume_source(volume: view::Volume<'_>) -> VolumeSource {
    let text = |node: &Node, key: &str| node.get(key).and_then(Node::as_str).map(str::to_owned);
    if let Some(map) = volume.config_map() {
        return VolumeSource::ConfigMaps(ConfigMapSource::from_node(map).into_iter().collect());
    }
    if let Some(projected) = volume.get("projected") {
        let sources = projected.items("sources");
        let maps = sources.iter().filter_map(|source| ConfigMapSource::from_node(source.get("configMap")?));
        return VolumeSource::ConfigMaps(maps.collect());
    }
    if let Some(claim) = volume.get("persistentVolumeClaim") {
        return VolumeSource::Claim(text(claim, "claimName"));
    }
    if let Some(path) = volume.host_path() {
        return VolumeSource::HostPath(text(path, "path").unwrap_or_default());
    }
    let has_any = |names: &[&str]| names.iter().any(|name| volume.get(name).is_some());
    if has_any(&["secret", "downwardAPI", "image"]) {
        return VolumeSource::Other;
    }
    // A volume that names no source is an emptyDir.
    let has_only_name = volume.as_mapping().is_some_and(|fields| fields.iter().count() == 1);
    if has_only_name || has_any(&["emptyDir", "ephemeral", "csi", "gitRepo"]) {
        VolumeSource::EmptyDir
    } else {
        VolumeSource::Remote
    }
}

/// Builds an ID from the fields that identify external storage. Other fields are ignored, because the API server fills
/// in defaults for some of them.
fn remote_storage_id(volume: &Node) -> String {
    // The fields that locate the storage in volume sources such as `nfs`, `iscsi`, `rbd` and cloud disks.
    const ID_FIELDS: [&str; 10] =
        ["server", "endpoints", "shareName", "iqn", "lun", "image", "volumeID", "pdName", "diskURI", "path"];
    let sources = volume.as_mapping().into_iter().flat_map(Mapping::iter);
    let values =
        sources.flat_map(|source| ID_FIELDS.iter().filter_map(|field| source.value.get(field)?.scalar_to_string()));
    values.map(|value| value + "/").collect()
}

/// Returns the mounts of a container. `expand` substitutes the variable references in a `subPathExpr`.
pub(crate) fn mounts(container: &Node, expand: impl Fn(&str) -> String) -> Vec<Mount> {
    let mounts = Container::new(container).volume_mounts();
    let parse_mount = |mount: &Node| {
        let text = |key: &str| mount.get(key).and_then(Node::as_str);
        let sub_path = text("subPath").map(str::to_owned).or_else(|| text("subPathExpr").map(&expand));
        Some(Mount {
            volume: text("name")?.to_owned(),
            // The kubelet resolves a relative path against the root.
            path: absolute(text("mountPath")?, Some(""))?,
            sub_path: sub_path.map(|path| trim_trailing_slashes(&path).to_owned()).filter(|path| !path.is_empty()),
            is_read_only: mount.get("readOnly").is_some_and(|flag| flag.value == true.into()),
            location: mount.location,
        })
    };
    mounts.iter().filter_map(parse_mount).collect()
}

fn trim_trailing_slashes(path: &str) -> &str {
    if path == "/" { path } else { path.trim_end_matches('/') }
}

/// Returns the mount that contains a path: the one with the longest matching prefix.
pub(crate) fn mount_of<'a>(mounts: &'a [Mount], path: &str) -> Option<&'a Mount> {
    let contains_path = |mount: &&Mount| relative_to(&mount.path, path).is_some();
    mounts.iter().filter(contains_path).max_by_key(|mount| mount.path.len())
}

/// Returns `path` relative to `directory`. The result is empty if they are equal, and `None` if `path` is outside.
pub(super) fn relative_to<'a>(directory: &str, path: &'a str) -> Option<&'a str> {
    let rest = path.strip_prefix(directory.trim_end_matches('/'))?;
    if rest.is_empty() { Some(rest) } else { rest.strip_prefix('/') }
}

/// Returns the source of the file at an absolute container path.
pub(crate) fn file_at<'a>(volumes: &'a [Volume], mounts: &[Mount], path: &str) -> FileSource<'a> {
    let Some(mount) = mount_of(mounts, path) else { return FileSource::Image };
    let Some(volume) = volumes.iter().find(|volume| volume.name == mount.volume) else { return FileSource::Image };
    let rest = relative_to(&mount.path, path).unwrap_or_default();
    let segments = [mount.sub_path.as_deref().unwrap_or_default(), rest];
    let in_volume: Vec<&str> = segments.into_iter().filter(|segment| !segment.is_empty()).collect();
    match &volume.source {
        VolumeSource::ConfigMaps(maps) => FileSource::ConfigMaps(maps, in_volume.join("/")),
        _ => FileSource::Volume(volume),
    }
}

/// Returns a normalized absolute path. Resolves a relative path against `directory`, and returns `None` if `directory`
/// is `None`.
pub(crate) fn absolute(path: &str, directory: Option<&str>) -> Option<String> {
    let joined = if path.starts_with('/') { path.to_owned() } else { format!("{}/{path}", directory?) };
    let mut segments: Vec<&str> = Vec::new();
    for segment in joined.split('/').filter(|segment| !segment.is_empty() && *segment != ".") {
        if segment == ".." {
            segments.pop();
        } else {
            segments.push(segment);
        }
    }
    Some(format!("/{}", segments.join("/")))
}

/// Returns the working directory after `command` runs in `directory`. Only `cd` changes it. `None` means unknown.
pub(crate) fn directory_after(directory: Option<String>, command: &[String]) -> Option<String> {
    match command {
        [first, target, ..] if first == "cd" => {
            absolute(target, directory.as_deref()).filter(|directory| is_literal_path(directory))
        }
        _ => directory,
    }
}

/// Returns true for a literal path, without variables or shell syntax.
pub(crate) fn is_literal_path(path: &str) -> bool {
    path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mounts_expose_the_keys_under_their_sub_path() {
        let source_with = |items: &[(&str, &str)]| {
            let items = items.iter().map(|(key, file)| ((*key).to_owned(), (*file).to_owned())).collect();
            ConfigMapSource { name: "a".to_owned(), items }
        };
        let (all_keys, listed_keys) = (source_with(&[]), source_with(&[("k", "dir/k.conf"), ("l", "l.conf")]));
        // U+E000 is `POD_NAME_PLACEHOLDER`. An expected `None` means that the mount may expose every key.
        for (source, sub_path, want) in [
            (&all_keys, None, None),
            (&all_keys, Some("a.conf"), Some(vec!["a.conf"])),
            (&all_keys, Some("\u{e000}.conf"), None),
            (&all_keys, Some("$(X).conf"), None),
            (&listed_keys, None, Some(vec!["k", "l"])),
            (&listed_keys, Some("dir"), Some(vec!["k"])),
            (&listed_keys, Some("l.conf"), Some(vec!["l"])),
            (&listed_keys, Some("l"), Some(vec![])),
        ] {
            let mount = Mount {
                volume: String::new(),
                path: "/x".to_owned(),
                sub_path: sub_path.map(str::to_owned),
                is_read_only: false,
                location: None,
            };
            assert_eq!(source.exposed_keys(&mount), want, "{sub_path:?}");
        }
    }

    #[test]
    fn paths_resolve_to_config_map_files() {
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
        let (volumes, mounts) = (volumes(&pod, PodSpec::new(&pod)), mounts(&container, str::to_owned));
        // Each expected source is `CONFIG_MAP KEY` (`nothing` if no key is at that path), `volume NAME` or `image`.
        for (path, want) in [
            ("/etc/all/x.conf", "a x.conf"),
            ("/opt/conf/broker.conf", "a one.conf"),
            ("/etc/items/dir/broker.conf", "b k"),
            ("/etc/items/k", "b nothing"),
            ("/etc/several/y", "c y"),
            ("/etc/all/work/z", "volume work"),
            ("/etc/allother/x", "image"),
        ] {
            let actual = match file_at(&volumes, &mounts, path) {
                FileSource::ConfigMaps(maps, file) => {
                    let map = maps.first().unwrap();
                    format!("{} {}", map.name, map.key(&file).unwrap_or("nothing"))
                }
                FileSource::Volume(volume) => format!("volume {}", volume.name),
                FileSource::Image => "image".to_owned(),
            };
            assert_eq!(actual, want, "{path}");
        }
    }

    #[test]
    fn paths_are_normalized() {
        for (path, directory, want) in [
            ("/etc//mq/./a.conf", None, Some("/etc/mq/a.conf")),
            (
                "../conf/broker.conf",
                Some("/home/rocketmq/rocketmq-4.9.7/bin"),
                Some("/home/rocketmq/rocketmq-4.9.7/conf/broker.conf"),
            ),
            ("a.conf", None, None),
            ("/../a", None, Some("/a")),
        ] {
            assert_eq!(absolute(path, directory).as_deref(), want, "{path}");
        }
    }
}
