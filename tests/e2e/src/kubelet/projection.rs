//! Writes the volumes whose files come from the API server: ConfigMaps, Secrets and projected volumes.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::spec::{KeyToPath, Pod, Projection, TokenProjection, VolumeSource};
use super::volumes::{DataByKey, KeySource, VolumeBuilder};

/// The content and mode of each file of a volume, by relative path.
pub type Files = BTreeMap<String, (Vec<u8>, u32)>;

impl VolumeBuilder {
    /// Returns the files of a ConfigMap, Secret or projected volume. The inner `Err` is the reason why it cannot be
    /// mounted.
    pub(super) fn read_files(&mut self, pod: &Pod, source: &VolumeSource) -> Result<Result<Files, String>> {
        Ok(match source {
            VolumeSource::ConfigMap(source) => {
                let data = self.config_map(&source.name)?;
                select_keys(&format!("configmap \"{}\"", source.name), data, &source.items, false, source.default_mode)
            }
            VolumeSource::Secret(source) => {
                let (object, data) = (format!("secret \"{}\"", source.secret_name), self.secret(&source.secret_name)?);
                select_keys(&object, data, &source.items, source.optional, source.default_mode)
            }
            VolumeSource::Projected(source) => {
                let mut files = Files::new();
                for projection in &source.sources {
                    match self.read_projection(pod, projection, source.default_mode)? {
                        Ok(projected) => files.extend(projected),
                        Err(reason) => return Ok(Err(reason)),
                    }
                }
                Ok(files)
            }
            _ => Ok(Files::new()),
        })
    }

    fn read_projection(&mut self, pod: &Pod, projection: &Projection, mode: u32) -> Result<Result<Files, String>> {
        Ok(match projection {
            Projection::Secret(source) => {
                let data = self.secret(&source.name)?;
                select_keys(&format!("secret \"{}\"", source.name), data, &source.items, source.optional, mode)
            }
            Projection::ConfigMap(source) => {
                let data = self.config_map(&source.name)?;
                select_keys(&format!("configmap \"{}\"", source.name), data, &source.items, source.optional, mode)
            }
            Projection::ServiceAccountToken(source) => {
                self.token(pod, source).map(|token| Files::from([(source.path.clone(), (token.into_bytes(), mode))]))
            }
            Projection::DownwardApi { items } => {
                let mut files = Files::new();
                for item in items {
                    let field = &item.field_ref.field_path;
                    ensure!(field == "metadata.namespace", "the simulated kubelet cannot project the field {field}");
                    files.insert(item.path.clone(), (pod.metadata.namespace.clone().into_bytes(), mode));
                }
                Ok(files)
            }
        })
    }

    /// Returns a token that is bound to the Pod. It is never renewed: the API server extends it to a year.
    fn token(&mut self, pod: &Pod, source: &TokenProjection) -> Result<String, String> {
        if let Some(token) = &self.token {
            return Ok(token.clone());
        }
        let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
        let spec = json!({
            "expirationSeconds": source.expiration_seconds,
            "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": pod.metadata.name, "uid": pod.metadata.uid},
        });
        let token = self.client.request_token(&self.namespace, account, &spec);
        Ok(self.token.insert(token.map_err(|error| format!("failed to fetch token: {error:#}"))?).clone())
    }
}

/// Maps the keys in `items` to files, or all keys if `items` is empty. The `Err` names the missing object or key.
fn select_keys(
    object: &str,
    data: Option<DataByKey>,
    items: &[KeyToPath],
    is_optional: bool,
    default_mode: u32,
) -> Result<Files, String> {
    let data = match data {
        Some(data) => data,
        None if is_optional => DataByKey::new(),
        None => return Err(format!("{object} not found")),
    };
    if items.is_empty() {
        return Ok(data.into_iter().map(|(key, content)| (key, (content, default_mode))).collect());
    }
    let mut files = Files::new();
    for item in items {
        if let Some(content) = data.get(&item.key) {
            files.insert(item.path.clone(), (content.clone(), item.mode.unwrap_or(default_mode)));
        } else if !is_optional {
            return Err(format!("{object} has no key {}", item.key));
        }
    }
    Ok(files)
}

/// Changes the content of `dir` from `old` to `new`.
///
/// A changed file is replaced by a rename. So a reader never sees half a file, and a `subPath` mount keeps the old one.
pub fn replace_files(dir: &Path, old: &Files, new: &Files) -> Result<()> {
    fs::create_dir_all(dir).with_context(|| format!("cannot make {}", dir.display()))?;
    let staged = dir.join("..staged");
    for (path, (content, mode)) in new.iter().filter(|(path, file)| old.get(*path) != Some(file)) {
        let file = dir.join(path);
        fs::create_dir_all(file.parent().unwrap_or(dir))?;
        fs::write(&staged, content)?;
        fs::set_permissions(&staged, fs::Permissions::from_mode(*mode))?;
        fs::rename(&staged, file)?;
    }
    for path in old.keys().filter(|path| !new.contains_key(*path)) {
        fs::remove_file(dir.join(path))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_optional_source_may_lack_its_object_or_key() {
        let items = [KeyToPath { key: "password".into(), path: "app/password".into(), mode: None }];
        let select = |data, is_optional| select_keys("secret \"a\"", data, &items, is_optional, 0o644);
        assert_eq!(select(None, false).unwrap_err(), "secret \"a\" not found");
        assert_eq!(select(Some(DataByKey::new()), false).unwrap_err(), "secret \"a\" has no key password");
        assert_eq!(select(None, true).unwrap(), Files::new());
        let data = DataByKey::from([("password".into(), b"x".into()), ("username".into(), b"app".into())]);
        assert_eq!(select(Some(data), true).unwrap(), Files::from([("app/password".into(), (b"x".into(), 0o644))]));
    }
}
