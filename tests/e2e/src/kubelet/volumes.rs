//! Implements Pod volumes as host directories.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, chown};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde_json::Value;

use super::pods::PodHandle;
use super::projection::{Files, replace_files};
use super::spec::{EmptyDir, Pod, Volume, VolumeSource};
use crate::control_plane::client::Client;
use crate::sandbox::{ScratchDir, mount_tmpfs};

/// The content of a ConfigMap or a Secret, by key.
pub type DataByKey = BTreeMap<String, Vec<u8>>;

/// Reads ConfigMaps and Secrets. Both methods return `None` if the object does not exist.
pub trait KeySource {
    /// Returns the `data` and the decoded `binaryData` of a ConfigMap.
    fn config_map(&self, name: &str) -> Result<Option<DataByKey>>;
    /// Returns the decoded data of a Secret.
    fn secret(&self, name: &str) -> Result<Option<DataByKey>>;
}

/// Prepares the volumes of one Pod.
#[derive(Debug)]
pub struct VolumeBuilder {
    pub client: Client,
    pub namespace: String,
    node: String,
    scratch: ScratchDir,
    /// The parent of the volumes that exist only for this Pod.
    dir: PathBuf,
    /// The files of each mounted ConfigMap, Secret and projected volume.
    mounted: BTreeMap<String, Files>,
    /// The Pod's service account token, once it is requested.
    pub(super) token: Option<String>,
}

/// Maps a path on a node's disk to its host path.
pub fn node_disk_path(scratch: &ScratchDir, node: &str, path: &str) -> PathBuf {
    scratch.path("nodes").join(node).join(path.trim_start_matches('/'))
}

/// Maps a path on the simulated network storage to its host path.
pub fn shared_storage_path(scratch: &ScratchDir, path: &str) -> PathBuf {
    scratch.path("shared").join(path.trim_start_matches('/'))
}

impl KeySource for VolumeBuilder {
    fn config_map(&self, name: &str) -> Result<Option<DataByKey>> {
        let object = self.client.find(&format!("/api/v1/namespaces/{}/configmaps/{name}", self.namespace))?;
        object.as_ref().map(config_map_data).transpose()
    }

    fn secret(&self, name: &str) -> Result<Option<DataByKey>> {
        let object = self.client.find(&format!("/api/v1/namespaces/{}/secrets/{name}", self.namespace))?;
        object.map(|object| decode_base64_values(&object["data"])).transpose()
    }
}

fn config_map_data(object: &Value) -> Result<DataByKey> {
    let mut data = decode_base64_values(&object["binaryData"])?;
    data.extend(string_entries(&object["data"]).map(|(key, text)| (key, text.into())));
    Ok(data)
}

/// Returns the entries of a JSON object. A value that is not a string becomes an empty string.
fn string_entries(map: &Value) -> impl Iterator<Item = (String, &str)> {
    map.as_object().into_iter().flatten().map(|(key, value)| (key.clone(), value.as_str().unwrap_or_default()))
}

fn decode_base64_values(map: &Value) -> Result<DataByKey> {
    let decoded = |(key, text): (String, &str)| {
        let bytes = BASE64_STANDARD.decode(text).with_context(|| format!("key {key} is not valid base64"))?;
        Ok((key, bytes))
    };
    string_entries(map).map(decoded).collect()
}

impl VolumeBuilder {
    pub fn new(client: Client, pod: &PodHandle, scratch: ScratchDir, dir: PathBuf) -> Self {
        let (namespace, node) = (pod.namespace.clone(), pod.node.clone());
        Self { client, namespace, node, scratch, dir, mounted: BTreeMap::new(), token: None }
    }

    /// Mounts the volumes that are not mounted yet, and returns the host directories by volume name.
    /// The inner `Err` is the reason why the Pod must wait for a volume.
    pub fn prepare(&mut self, pod: &Pod) -> Result<Result<BTreeMap<String, PathBuf>, String>> {
        // Like a kubelet, mount the other volumes while one fails. They can be stale when the Pod starts.
        let mut dirs = Vec::new();
        for volume in &pod.spec.volumes {
            let name = &volume.name;
            dirs.push(match self.prepare_volume(pod, volume)? {
                Ok(path) => Ok((name.clone(), path)),
                Err(reason) => Err(format!("MountVolume.SetUp failed for volume \"{name}\" : {reason}")),
            });
        }
        Ok(dirs.into_iter().collect())
    }

    /// Updates the files of the mounted volumes. A volume whose required object is deleted keeps its files.
    pub fn refresh(&mut self, pod: &Pod) -> Result<()> {
        for volume in &pod.spec.volumes {
            if self.mounted.contains_key(&volume.name) {
                let _kept_if_missing = self.write_files(pod, volume)?;
            }
        }
        Ok(())
    }

    /// Returns the host directory of one volume. The inner `Err` is the reason why the Pod must wait.
    fn prepare_volume(&mut self, pod: &Pod, volume: &Volume) -> Result<Result<PathBuf, String>> {
        let (dir, fs_group) = (self.dir.join(&volume.name), pod.spec.security_context.fs_group);
        match &volume.source {
            VolumeSource::EmptyDir(source) => create_empty_dir(&dir, source, fs_group).map(|()| Ok(dir)),
            VolumeSource::PersistentVolumeClaim(source) => self.pvc_directory(&source.claim_name, fs_group),
            VolumeSource::HostPath(source) => {
                let path = node_disk_path(&self.scratch, &self.node, &source.path);
                match source.kind.as_str() {
                    "DirectoryOrCreate" => create_directory(&path).map(Ok),
                    "" | "Directory" => Ok(require_directory(path)),
                    other => bail!("the kubelet of these tests knows no hostPath of type {other}"),
                }
            }
            _ if self.mounted.contains_key(&volume.name) => Ok(Ok(dir)),
            _ => Ok(self.write_files(pod, volume)?.map(|()| dir)),
        }
    }

    /// Writes a ConfigMap, Secret or projected volume. The inner `Err` names the missing object or key.
    fn write_files(&mut self, pod: &Pod, volume: &Volume) -> Result<Result<(), String>> {
        let files = match self.read_files(pod, &volume.source)? {
            Ok(files) => files,
            Err(reason) => return Ok(Err(reason)),
        };
        let mounted = self.mounted.entry(volume.name.clone()).or_default();
        replace_files(&self.dir.join(&volume.name), mounted, &files)?;
        *mounted = files;
        Ok(Ok(()))
    }

    /// Returns the host directory of a PVC's volume, after applying `fs_group` to the directory.
    ///
    /// The outer `Err` fails the test run. The inner `Err` only makes the Pod wait: the directory does not exist yet.
    fn pvc_directory(&self, pvc: &str, fs_group: Option<u32>) -> Result<Result<PathBuf, String>> {
        let api_path = format!("/api/v1/namespaces/{}/persistentvolumeclaims/{pvc}", self.namespace);
        let pvc_object =
            self.client.find(&api_path)?.with_context(|| format!("a scheduled Pod without its claim {pvc}"))?;
        let name = pvc_object["spec"]["volumeName"].as_str().context("a scheduled Pod whose claim is not bound")?;
        let volume = self.client.get("v1", "PersistentVolume", None, name)?;
        let text = |pointer: &str| volume.pointer(pointer).and_then(Value::as_str);
        let path = match (text("/spec/local/path"), text("/spec/nfs/path")) {
            (Some(path), _) => node_disk_path(&self.scratch, &self.node, path),
            (_, Some(path)) => shared_storage_path(&self.scratch, path),
            _ => bail!("the kubelet of these tests knows local and NFS volumes; {name} is neither"),
        };
        if let Err(reason) = require_directory(path.clone()) {
            return Ok(Err(reason));
        }
        if let Some(fs_group) = fs_group {
            apply_fs_group(&path, fs_group)?;
        }
        Ok(Ok(path))
    }
}

fn create_directory(path: &Path) -> Result<PathBuf> {
    fs::create_dir_all(path).with_context(|| format!("cannot make {}", path.display()))?;
    Ok(path.to_owned())
}

/// Returns `path` if it is a directory. The `Err` is the reason why the Pod must wait for its volume.
fn require_directory(path: PathBuf) -> Result<PathBuf, String> {
    if path.is_dir() { Ok(path) } else { Err(format!("path {} does not exist", path.display())) }
}

/// Creates an `emptyDir`. A size limit becomes the size of a tmpfs, so excess writes fail instead of causing an
/// eviction.
fn create_empty_dir(dir: &Path, source: &EmptyDir, fs_group: Option<u32>) -> Result<()> {
    if dir.is_dir() {
        return Ok(());
    }
    create_directory(dir)?;
    if let Some(limit) = &source.size_limit {
        mount_tmpfs(dir, &format!("size={}", parse_quantity(limit)?))?;
    }
    fs::set_permissions(dir, fs::Permissions::from_mode(0o777))?;
    if let Some(fs_group) = fs_group {
        apply_fs_group(dir, fs_group)?;
    }
    Ok(())
}

/// Parses a quantity such as `64Mi` into bytes.
pub fn parse_quantity(quantity: &str) -> Result<u64> {
    let digits = quantity.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit: u64 = match &quantity[digits.len()..] {
        "" => 1,
        "Ki" => 1 << 10,
        "Mi" => 1 << 20,
        "Gi" => 1 << 30,
        "M" => 1_000_000,
        "G" => 1_000_000_000,
        other => bail!("the kubelet of these tests knows no unit {other}"),
    };
    Ok(digits.parse::<u64>().with_context(|| format!("{quantity} is no whole number"))? * unit)
}

/// Applies `fsGroup` recursively: group ownership, group write permission, and the setgid bit on directories.
fn apply_fs_group(path: &Path, fs_group: u32) -> Result<()> {
    let metadata = fs::symlink_metadata(path)?;
    if metadata.is_symlink() {
        return Ok(());
    }
    chown(path, None, Some(fs_group))?;
    // A directory gets setgid and `g+rwx`. A file gets `g+rw`.
    let bits = if metadata.is_dir() { 0o2070 } else { 0o060 };
    fs::set_permissions(path, fs::Permissions::from_mode(metadata.permissions().mode() | bits))?;
    if metadata.is_dir() {
        for entry in fs::read_dir(path)? {
            apply_fs_group(&entry?.path(), fs_group)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_quantities_into_bytes() {
        assert_eq!(parse_quantity("64Mi").unwrap(), 64 << 20);
        assert_eq!(parse_quantity("2Gi").unwrap(), 2 << 30);
        assert!(parse_quantity("2Ti").is_err());
    }

    #[test]
    fn a_config_map_has_text_and_binary_keys() {
        let object = serde_json::json!({"data": {"run.sh": "exec"}, "binaryData": {"a.jar": "UEv/AA=="}});
        let expected = DataByKey::from([("a.jar".into(), b"PK\xff\0".into()), ("run.sh".into(), b"exec".into())]);
        assert_eq!(config_map_data(&object).unwrap(), expected);
        assert!(config_map_data(&serde_json::json!({"binaryData": {"a.jar": "a*b"}})).is_err());
    }
}
