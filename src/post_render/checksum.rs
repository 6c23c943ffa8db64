//! `checksum`: annotates the Pod template with a hash of its `ConfigMaps`, so that a config change restarts the Pods.

use crate::diagnostic::msg;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::target::TargetWorkload;
use super::{Context, Pass, Steps, Trigger};
use crate::discovery::volume::{self, Mount, Volume};
use crate::discovery::{ConfigMap, ObjectPath, Variables, Workload};
use crate::k8s::digest;
use crate::k8s::documents::{Identity, Object};
use crate::k8s::view::{Container, WorkloadKind};
use crate::yaml::{Entry, FieldPath, Mapping, Node, mapping};

pub(super) const PASS: Pass = Pass { name: "checksum", trigger: Trigger::Hardening, run: add_checksum_annotation };

/// The annotation that carries the hash.
const CHECKSUM_ANNOTATION: &str = "rmq.dev/mounted-config-checksum";

/// Annotates a workload's Pod template with the hash of its mounted ConfigMaps.
/// Ignores a bare Pod, which has no template and is not recreated.
fn add_checksum_annotation(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(target) = TargetWorkload::new(context, object) else { return };
    let workload = target.workload;
    if workload.kind() == Some(WorkloadKind::Pod) {
        return;
    }
    let mounts = mounts(&target);
    let (mut config_maps, mut missing) = (Vec::new(), Vec::new());
    for (name, keys) in mounted_config_maps(workload, &mounts) {
        match context.inventory.config_map(workload, name) {
            Some(map) => config_maps.push((map, keys)),
            None => missing.push(name),
        }
    }
    if !missing.is_empty() {
        steps.skip(msg!("ConfigMap {} is not in the input, so the checksum excludes it", missing.join(", ")));
    }
    if config_maps.is_empty() {
        return;
    }
    let Checksum { hash, is_changed } = checksum(context, config_maps);
    // `target.path` leads to the Pod spec, whose parent is the Pod template.
    let mut template_path = target.path.clone();
    template_path.pop();
    let annotations_path = template_path.key("metadata").key("annotations");
    let has_rmq_checksum = object.node.at(&annotations_path).and_then(|all| all.get(CHECKSUM_ANNOTATION)).is_some();
    let already_restarts_on_change = workload.is_reloaded || has_checksum_annotation(object.node, &annotations_path);
    if has_rmq_checksum || is_changed || !already_restarts_on_change {
        steps.set(annotations_path.key(CHECKSUM_ANNOTATION), hash, target.effect);
    }
}

/// The mounted keys of a `ConfigMap`; `None` for all keys.
type MountedKeySet = Option<BTreeSet<String>>;

/// The checksum of the `ConfigMaps` that a workload mounts.
#[derive(Clone, Debug)]
struct Checksum {
    /// The hash of the mounted files, after the changes of the earlier passes.
    hash: String,
    /// True if an earlier pass changed one of those files.
    is_changed: bool,
}

/// Caches the contents and hashes of `ConfigMaps` for the `checksum` pass, because workloads often share them.
#[derive(Debug, Default)]
pub struct Checksums {
    files: RefCell<BTreeMap<ObjectPath, Rc<ConfigMapFiles>>>,
    hashes: RefCell<BTreeMap<Vec<(ObjectPath, MountedKeySet)>, Checksum>>,
}

/// Returns the checksum of the mounted keys of these ConfigMaps, from the cache if possible.
fn checksum(context: &Context<'_>, config_maps: Vec<(&ConfigMap, MountedKeySet)>) -> Checksum {
    let loaded_maps: Vec<Rc<ConfigMapFiles>> =
        config_maps.iter().map(|(map, _)| ConfigMapFiles::get_or_load(context, map)).collect();
    let cache_key: Vec<(ObjectPath, MountedKeySet)> =
        config_maps.into_iter().map(|(map, keys)| (map.place.clone(), keys)).collect();
    if let Some(cached) = context.checksums.hashes.borrow().get(&cache_key) {
        return cached.clone();
    }
    let mounted_files: Vec<(&str, Vec<&ConfigMapFile>)> = loaded_maps
        .iter()
        .zip(&cache_key)
        .map(|(map, (_, mounted_keys))| (map.name.as_str(), map.files_for_keys(mounted_keys.as_ref())))
        .collect();
    let is_changed = mounted_files.iter().flat_map(|(_, files)| files).any(|file| file.is_changed);
    let checksum = Checksum { hash: hash_files(&mounted_files), is_changed };
    context.checksums.hashes.borrow_mut().insert(cache_key, checksum.clone());
    checksum
}

/// Returns the mounts of all containers in the Pod.
fn mounts(target: &TargetWorkload<'_>) -> Vec<Mount> {
    let mounts_of = |(_, container): (FieldPath, Container<'_>)| {
        let variables = Variables::from_container(&container);
        volume::mounts(&container, |text| variables.expanded(text))
    };
    target.spec.containers_with_paths(&target.path).into_iter().flat_map(mounts_of).collect()
}

/// Maps the name of each `ConfigMap` that the Pods mount to its mounted keys.
fn mounted_config_maps<'a>(workload: &'a Workload, mounts: &[Mount]) -> BTreeMap<&'a str, MountedKeySet> {
    let mut keys_by_name: BTreeMap<&str, MountedKeySet> = BTreeMap::new();
    for mount in mounts {
        for source in workload.volume(mount).into_iter().flat_map(Volume::config_maps) {
            let mounted_keys = keys_by_name.entry(&source.name).or_insert_with(|| Some(BTreeSet::new()));
            match (mounted_keys.as_mut(), source.exposed_keys(mount)) {
                (Some(keys), Some(exposed)) => keys.extend(exposed.into_iter().map(str::to_owned)),
                // `None` stands for all keys. If any mount exposes all keys, the whole ConfigMap counts as mounted.
                _ => *mounted_keys = None,
            }
        }
    }
    keys_by_name
}

/// Returns true if the chart has its own checksum annotation, which already restarts the Pods.
fn has_checksum_annotation(object: &Node, annotations: &FieldPath) -> bool {
    let mut entries = object.at(annotations).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
    entries.any(|entry| entry.key.contains("checksum"))
}

/// The files of a `ConfigMap` after the previous passes.
#[derive(Debug)]
struct ConfigMapFiles {
    name: String,
    /// Sorted by key, so that reordering the manifest causes no restart.
    files: Vec<ConfigMapFile>,
}

#[derive(Debug)]
struct ConfigMapFile {
    key: String,
    text: String,
    /// True when an earlier pass changes the file.
    is_changed: bool,
}

impl ConfigMapFiles {
    fn get_or_load(context: &Context<'_>, map: &ConfigMap) -> Rc<Self> {
        let object_path = &map.place;
        if let Some(cached) = context.checksums.files.borrow().get(object_path) {
            return Rc::clone(cached);
        }
        let files = Rc::new(Self::new(context, map));
        context.checksums.files.borrow_mut().insert(object_path.clone(), Rc::clone(&files));
        files
    }

    /// Reads the files of a `ConfigMap` as the previous passes leave them.
    /// The passes are run here, because the `ConfigMap` may come after the workload in the input.
    fn new(context: &Context<'_>, map: &ConfigMap) -> Self {
        let texts = map.entries.iter().filter(|entry| !entry.is_binary());
        let data = mapping(texts.map(|entry| (&entry.key, entry.text.value.as_str().into())));
        let binary = mapping(map.binary.iter().map(|(key, text)| (key, text.as_str().into())));
        let node = Node::generated(mapping([("data", data), ("binaryData", binary)]));
        let identity: Identity = map.identity.clone();
        let object = Object { identity, path: map.place.path.clone(), node: &node };
        let earlier_passes: Vec<&'static Pass> =
            super::enabled(context.config).into_iter().take_while(|pass| pass.name != PASS.name).collect();
        let map_context = Context { document: map.place.document, ..*context };
        let plan = super::plan(&earlier_passes, &map_context, &object);
        let after = plan.changed().unwrap_or(&node);
        let mut files = Vec::new();
        for field in ["data", "binaryData"] {
            let Some(entries) = after.get(field).and_then(Node::as_mapping) else { continue };
            for Entry { key, value, .. } in entries {
                let text = value.as_str().unwrap_or_default();
                let old_text = node.get(field).and_then(|old_entries| old_entries.get(key)).and_then(Node::as_str);
                let is_changed = old_text != Some(text);
                files.push(ConfigMapFile { key: key.clone(), is_changed, text: text.to_owned() });
            }
        }
        files.sort_by(|left, right| (&left.key, &left.text).cmp(&(&right.key, &right.text)));
        Self { name: map.identity.name.clone(), files }
    }

    /// Returns the files with the given keys, or all files if `keys` is `None`.
    fn files_for_keys(&self, keys: Option<&BTreeSet<String>>) -> Vec<&ConfigMapFile> {
        let Some(keys) = keys else { return self.files.iter().collect() };
        let index_of = |key: &String| self.files.binary_search_by(|file| file.key.cmp(key)).ok();
        keys.iter().filter_map(index_of).filter_map(|index| self.files.get(index)).collect()
    }
}

fn hash_files(files_by_config_map: &[(&str, Vec<&ConfigMapFile>)]) -> String {
    let mut text = String::new();
    for (name, files) in files_by_config_map {
        let files = files.iter().flat_map(|file| [file.key.as_str(), file.text.as_str()]);
        for item in [*name].into_iter().chain(files) {
            // Prefix each item with its length, so that `ab`, `c` and `a`, `bc` have different hashes.
            text.extend([&item.len().to_string(), "\0", item]);
        }
    }
    digest::hex(text.as_bytes())
}
