//! The config files in the `ConfigMaps` of the input, and which of them a container can see.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::by_namespace::ByNamespace;
use super::config::{Config, ConfigMap, FileId};
use super::container::{ConfigArg, Container};
use super::volume::{POD_NAME_PLACEHOLDER, Volume};
use super::{Role, Workload};
use crate::diagnostic::msg;

/// A config file, with its role and the keys that identify the role.
pub(super) type CandidateFile = (Role, FileId, Vec<String>);

/// An index of `ConfigMaps` by name, with the config files in them.
pub(super) struct ConfigFileIndex<'a> {
    pub(super) maps: &'a [ConfigMap],
    pub(super) maps_by_name: ByNamespace,
    /// The index of each `ConfigMap` entry, keyed by `<ConfigMap index>/<entry key>`.
    keys: ByNamespace,
    /// For each `ConfigMap`, the entries that look like RocketMQ config files.
    candidates: Vec<Vec<CandidateFile>>,
    /// The config files found for the previous container, cached because workloads often share a large `ConfigMap`.
    cache: RefCell<MountCache>,
}

/// One `ConfigMap` mount: the namespace, the name, and the exposed keys. The keys are `None` if all are exposed.
type MountedKeys = (Option<String>, String, Option<Vec<String>>);

/// A container's `ConfigMap` mounts, and the config files that they expose. Each file is an outer and an inner index
/// into [`ConfigFileIndex::candidates`].
type MountCache = (Vec<MountedKeys>, Vec<(usize, usize)>);

impl<'a> ConfigFileIndex<'a> {
    pub(super) fn new(maps: &'a [ConfigMap]) -> Self {
        let (mut maps_by_name, mut keys) = (ByNamespace::default(), ByNamespace::default());
        let mut candidates = Vec::with_capacity(maps.len());
        // Every broker group repeats the same file of ACL users, which can be large.
        let mut roles_by_file = BTreeMap::new();
        for (map_index, map) in maps.iter().enumerate() {
            maps_by_name.add(map.identity.namespace.as_deref(), &map.identity.name, map_index);
            let mut config_files = Vec::new();
            for (entry_index, entry) in map.entries.iter().enumerate() {
                keys.add(None, &format!("{map_index}/{}", entry.key), entry_index);
                let file = (entry.key.as_str(), entry.text.value.as_str());
                if let Some((role, identifying)) = roles_by_file.entry(file).or_insert_with(|| entry.identifying_keys())
                {
                    config_files.push((*role, FileId { map: map_index, entry: entry_index }, identifying.clone()));
                }
            }
            candidates.push(config_files);
        }
        Self { maps, maps_by_name, keys, candidates, cache: RefCell::default() }
    }

    /// Returns the config files that are mounted in a container.
    pub(super) fn mounted_config_files(&self, container: &Container, workload: &Workload) -> Vec<&CandidateFile> {
        let mut mounted: Vec<MountedKeys> = Vec::new();
        for mount in container.mounts.iter().chain(&container.init_mounts) {
            for source in workload.volume(mount).into_iter().flat_map(Volume::config_maps) {
                let keys = source.exposed_keys(mount).map(|keys| keys.into_iter().map(str::to_owned).collect());
                mounted.push((workload.identity.namespace.clone(), source.name.clone(), keys));
            }
        }
        let mut cache = self.cache.borrow_mut();
        let (cached_mounts, cached_files) = &mut *cache;
        if *cached_mounts != mounted {
            *cached_files = self.exposed_config_files(&mounted);
            *cached_mounts = mounted;
        }
        cached_files.iter().filter_map(|(map, file)| self.candidates.get(*map)?.get(*file)).collect()
    }

    /// Returns the config files that these mounts expose, as sorted pairs of outer and inner index into `candidates`.
    fn exposed_config_files(&self, mounts: &[MountedKeys]) -> Vec<(usize, usize)> {
        let mut files = BTreeSet::new();
        for (namespace, name, exposed_keys) in mounts {
            // If a `ConfigMap` is duplicated, the last one wins.
            let Some(map_index) = self.maps_by_name.get(namespace.as_deref(), [name.clone()]).max_index() else {
                continue;
            };
            let Some(candidates) = self.candidates.get(map_index) else { continue };
            for (candidate_index, (_, file, _)) in candidates.iter().enumerate() {
                let entry = self.maps.get(map_index).and_then(|map| map.entries.get(file.entry));
                let is_exposed = match exposed_keys {
                    Some(keys) => entry.is_some_and(|entry| keys.contains(&entry.key)),
                    None => true,
                };
                if is_exposed {
                    files.insert((map_index, candidate_index));
                }
            }
        }
        files.into_iter().collect()
    }

    /// Returns the `ConfigMap` with this name in the workload's namespace. If it is duplicated, the last one wins.
    pub(super) fn config_map(&self, workload: &Workload, name: &str) -> Option<&'a ConfigMap> {
        self.maps.get(self.maps_by_name.get(workload.identity.namespace.as_deref(), [name.to_owned()]).max_index()?)
    }

    /// Finds the entry `key` of the `ConfigMap` `name` in the workload's namespace.
    pub(super) fn find_file(&self, workload: &Workload, name: &str, key: &str) -> Option<FileId> {
        // Of two objects with the same name, the API server keeps the last.
        let map = self.maps_by_name.get(workload.identity.namespace.as_deref(), [name.to_owned()]).max_index()?;
        let entry = self.keys.get(None, [format!("{map}/{key}")]).next()?;
        Some(FileId { map, entry })
    }

    /// Resolves a program's config file argument to the files that the Pods of a workload read.
    pub(super) fn resolve(&self, config_arg: &ConfigArg, workload: &Workload) -> Config {
        let keys = match config_arg {
            ConfigArg::None => return Config::None,
            ConfigArg::ImageDefault => return Config::Files(vec![FileId::SHIPPED]),
            ConfigArg::Unknown(reason) | ConfigArg::UnknownUnmounted(reason) | ConfigArg::Missing(reason) => {
                return Config::Unknown((*reason).into());
            }
            ConfigArg::ConfigMapKeys(keys) => keys,
        };
        let is_per_pod = keys.iter().any(|(_, key)| key.contains(POD_NAME_PLACEHOLDER));
        if is_per_pod && !workload.is_stateful() {
            return Config::Unknown("the file name depends on the Pod name, which is not stable".into());
        }
        let pods = if is_per_pod { workload.pods() } else { 1 };
        let file_of_pod = |ordinal: u32| {
            let for_pod = |key: &str| key.replace(POD_NAME_PLACEHOLDER, &workload.pod_name(ordinal));
            keys.iter().find_map(|(map, key)| self.find_file(workload, map, &for_pod(key)))
        };
        if let Some(files) = (0..pods).map(file_of_pod).collect::<Option<Vec<FileId>>>() {
            return Config::Files(files);
        }
        // The file of some Pod is missing: either its key, or the whole `ConfigMap`.
        if let Some((map, key)) = keys.iter().find(|(map, _)| self.maps_by_name.count(map) > 0) {
            let first_pod_key = key.replace(POD_NAME_PLACEHOLDER, &workload.pod_name(0));
            return Config::Unknown(msg!("ConfigMap {} has no key `{}`", map, first_pod_key));
        }
        let names: Vec<&str> = keys.iter().map(|(map, _)| map.as_str()).collect();
        Config::Unknown(msg!("ConfigMap {} is not in the input", names.join(", ")))
    }
}
