//! Implements Pod volumes as host directories.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, chown};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde_json::Value;

use super::spec::{ConfigMapVolume, EmptyDir, KeyToPath, Pod, ProjectedVolume, Volume, VolumeSource};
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

/// Prepares volumes from the objects of one namespace and the disk of one node.
#[derive(Clone, Debug)]
pub struct VolumeBuilder {
    pub client: Client,
    pub namespace: String,
    pub node: String,
    pub scratch: ScratchDir,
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
    /// Creates the host directories of a Pod's volumes, and returns them by volume name.
    /// The inner `Err` is the reason why the Pod must wait for a volume.
    pub fn prepare(&self, pod: &Pod, dir: &Path) -> Result<Result<BTreeMap<String, PathBuf>, String>> {
        let mut dirs = BTreeMap::new();
        for volume in &pod.spec.volumes {
            match self.prepare_volume(volume, &dir.join(&volume.name), pod.spec.security_context.fs_group)? {
                Ok(path) => dirs.insert(volume.name.clone(), path),
                Err(reason) => return Ok(Err(reason)),
            };
        }
        Ok(Ok(dirs))
    }

    /// Returns the host directory of one volume. The inner `Err` is the reason why the Pod must wait.
    /// That directory is `dir`, except for a PVC or `hostPath` volume, which has its own directory.
    fn prepare_volume(&self, volume: &Volume, dir: &Path, fs_group: Option<u32>) -> Result<Result<PathBuf, String>> {
        let written = match &volume.source {
            VolumeSource::EmptyDir(source) => create_empty_dir(dir, source, fs_group).map(Ok),
            VolumeSource::Projected(source) => self.write_projected(source, dir),
            VolumeSource::ConfigMap(source) => self.write_config_map(source, dir),
            VolumeSource::Secret(source) => {
                match self.write_secret(&source.secret_name, &source.items, source.default_mode, dir)? {
                    Err(_) if source.optional => create_directory(dir).map(|_| Ok(())),
                    written => Ok(written),
                }
            }
            VolumeSource::PersistentVolumeClaim(source) => return self.pvc_directory(&source.claim_name, fs_group),
            VolumeSource::HostPath(source) => {
                let path = node_disk_path(&self.scratch, &self.node, &source.path);
                return match source.kind.as_str() {
                    "DirectoryOrCreate" => create_directory(&path).map(Ok),
                    "" | "Directory" => Ok(require_directory(path)),
                    other => bail!("the kubelet of these tests knows no hostPath of type {other}"),
                };
            }
        };
        let written_or_wait_reason = written?;
        Ok(written_or_wait_reason.map(|()| dir.to_owned()))
    }

    /// Writes a ConfigMap's keys as files. The inner `Err` is the reason why the Pod must wait.
    fn write_config_map(&self, source: &ConfigMapVolume, dir: &Path) -> Result<Result<(), String>> {
        let Some(data) = self.config_map(&source.name)? else {
            // A kubelet keeps a mounted volume's files after its ConfigMap is deleted, also across container restarts.
            let is_already_mounted = dir.is_dir();
            if is_already_mounted {
                return Ok(Ok(()));
            }
            let wait_reason = format!("configmap \"{}\" not found", source.name);
            return Ok(Err(wait_reason));
        };
        write_keys_as_files(dir, &data, &source.items, source.default_mode)
    }

    /// Writes a Secret's keys as files. The inner `Err` is the reason why the Pod must wait.
    fn write_secret(&self, name: &str, items: &[KeyToPath], mode: u32, dir: &Path) -> Result<Result<(), String>> {
        let Some(data) = self.secret(name)? else { return Ok(Err(format!("secret \"{name}\" not found"))) };
        write_keys_as_files(dir, &data, items, mode)
    }

    /// Writes the Secrets of a projected volume as files. The inner `Err` is the reason why the Pod must wait.
    fn write_projected(&self, source: &ProjectedVolume, dir: &Path) -> Result<Result<(), String>> {
        create_directory(dir)?;
        for secret in source.sources.iter().filter_map(|source| source.secret.as_ref()) {
            if let Err(reason) = self.write_secret(&secret.name, &secret.items, source.default_mode, dir)?
                && !secret.optional
            {
                return Ok(Err(reason));
            }
        }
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

/// Writes the keys in `items` as files, or all keys if `items` is empty. The inner `Err` names a missing key.
fn write_keys_as_files(
    dir: &Path,
    data: &DataByKey,
    items: &[KeyToPath],
    default_mode: u32,
) -> Result<Result<(), String>> {
    create_directory(dir)?;
    let files: Vec<(&str, &str, u32)> = match items {
        [] => data.keys().map(|key| (key.as_str(), key.as_str(), default_mode)).collect(),
        items => items
            .iter()
            .map(|item| (item.key.as_str(), item.path.as_str(), item.mode.unwrap_or(default_mode)))
            .collect(),
    };
    for (key, path, mode) in files {
        let Some(content) = data.get(key) else { return Ok(Err(format!("references non-existent config key: {key}"))) };
        let file = dir.join(path);
        if let Some(parent) = file.parent() {
            create_directory(parent)?;
        }
        // Rewriting an unchanged file would briefly truncate a jar that another container has open.
        let is_unchanged = fs::read(&file).is_ok_and(|old| old == *content);
        if !is_unchanged {
            fs::write(&file, content)?;
        }
        fs::set_permissions(&file, fs::Permissions::from_mode(mode))?;
    }
    Ok(Ok(()))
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
