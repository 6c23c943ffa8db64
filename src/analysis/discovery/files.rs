//! The config files that the `ConfigMaps` of a stream hold, and which of them a container sees.

use std::cell::RefCell;
use std::collections::BTreeSet;

use super::by_namespace::ByNamespace;
use super::config::{Config, ConfigMap, ConfigText, FileId};
use super::container::{Container, ToldConfig};
use super::volume::{POD, Volume};
use super::{Role, Workload};
use crate::diagnostic::say;

/// A config file, with the part whose file it is and the keys that tell it.
pub(super) type TellingFile = (Role, FileId, Vec<String>);

/// The `ConfigMaps` by their names, with the config files in them.
pub(super) struct Files<'a> {
    pub(super) maps: &'a [ConfigMap],
    pub(super) names: ByNamespace,
    /// The entries by the numbers of their maps and their keys.
    keys: ByNamespace,
    telling: Vec<Vec<TellingFile>>,
    /// What the last container mounts, with the files in it: many workloads can mount one large `ConfigMap`.
    last: RefCell<Seen>,
}

/// Namespace and name of a `ConfigMap`, with the keys that a mount shows of it.
type Shown = (Option<String>, String, Option<Vec<String>>);

/// What is shown to a container, with the places of its config files in [`Files::telling`].
type Seen = (Vec<Shown>, Vec<(usize, usize)>);

impl<'a> Files<'a> {
    pub(super) fn of(maps: &'a [ConfigMap]) -> Self {
        let (mut names, mut keys) = (ByNamespace::default(), ByNamespace::default());
        for (number, map) in maps.iter().enumerate() {
            names.add(map.identity.namespace.as_deref(), &map.identity.name, number);
            for (entry, text) in map.entries.iter().enumerate() {
                keys.add(None, &format!("{number}/{}", text.key), entry);
            }
        }
        let telling = |(map, of): (usize, &ConfigMap)| {
            let entries = of.entries.iter().enumerate();
            let file = |(entry, text): (usize, &ConfigText)| {
                text.telling_keys().map(|(role, keys)| (role, FileId { map, entry }, keys))
            };
            entries.filter_map(file).collect()
        };
        Self { maps, names, keys, telling: maps.iter().enumerate().map(telling).collect(), last: RefCell::default() }
    }

    /// Returns the config files that are mounted in a container.
    pub(super) fn mounted(&self, container: &Container, workload: &Workload) -> Vec<&TellingFile> {
        let mut shown: Vec<Shown> = Vec::new();
        for mount in container.mounts.iter().chain(&container.prepared) {
            for source in workload.volume(mount).into_iter().flat_map(Volume::config_maps) {
                let keys = source.shown(mount).map(|keys| keys.into_iter().map(str::to_owned).collect());
                shown.push((workload.identity.namespace.clone(), source.name.clone(), keys));
            }
        }
        let mut last = self.last.borrow_mut();
        if last.0 != shown {
            let files = self.telling(&shown);
            *last = (shown, files);
        }
        last.1.iter().filter_map(|(map, file)| self.telling.get(*map)?.get(*file)).collect()
    }

    /// Returns the config files among what is shown of `ConfigMaps`, in order, as places in `telling`.
    fn telling(&self, shown: &[Shown]) -> Vec<(usize, usize)> {
        let mut files = BTreeSet::new();
        for (namespace, name, keys) in shown {
            if let Some(map) = self.names.of(namespace.as_deref(), [name.clone()]).greatest() {
                let is_shown = |entry: usize| {
                    let key = self.maps.get(map).and_then(|map| map.entries.get(entry)).map(|text| &text.key);
                    keys.as_ref().is_none_or(|keys| key.is_some_and(|key| keys.contains(key)))
                };
                let telling = self.telling.get(map).into_iter().flatten().enumerate();
                files.extend(telling.filter(|(_, (_, file, _))| is_shown(file.entry)).map(|(number, _)| (map, number)));
            }
        }
        files.into_iter().collect()
    }

    /// Returns the `ConfigMap` of this name that Pods of the workload get.
    pub(super) fn map(&self, workload: &Workload, name: &str) -> Option<&'a ConfigMap> {
        self.maps.get(self.names.of(workload.identity.namespace.as_deref(), [name.to_owned()]).greatest()?)
    }

    pub(super) fn file(&self, workload: &Workload, name: &str, key: &str) -> Option<FileId> {
        // Of two objects of one name the API server keeps the last.
        let map = self.names.of(workload.identity.namespace.as_deref(), [name.to_owned()]).greatest()?;
        let entry = self.keys.of(None, [format!("{map}/{key}")]).next()?;
        Some(FileId { map, entry })
    }

    /// Returns what a program reads that is told to read this.
    pub(super) fn read(&self, target: &ToldConfig, workload: &Workload) -> Config {
        let keys = match target {
            ToldConfig::None => return Config::None,
            ToldConfig::Shipped => return Config::Files(vec![FileId::SHIPPED]),
            ToldConfig::Unknown(why) | ToldConfig::Elsewhere(why) | ToldConfig::Missing(why) => {
                return Config::Unknown((*why).into());
            }
            ToldConfig::Keys(keys) => keys,
        };
        let is_per_pod = keys.iter().any(|(_, key)| key.contains(POD));
        if is_per_pod && !workload.is_stateful() {
            return Config::Unknown("it is named like the Pod, and these Pods have no names that stay".into());
        }
        let pods = if is_per_pod { workload.pods() } else { 1 };
        let file = |ordinal: u32| {
            let own = |key: &str| key.replace(POD, &workload.pod_name(ordinal));
            keys.iter().find_map(|(map, key)| self.file(workload, map, &own(key)))
        };
        let missing = || {
            let is_there = |(name, _): &&(String, String)| self.names.count(name) > 0;
            let names: Vec<&str> = keys.iter().map(|(map, _)| map.as_str()).collect();
            Config::Unknown(match keys.iter().find(is_there) {
                Some((map, key)) => say!("ConfigMap {} has no `{}`", map, key.replace(POD, &workload.pod_name(0))),
                None => say!("ConfigMap {} is not in the stream", names.join(", ")),
            })
        };
        (0..pods).map(file).collect::<Option<Vec<FileId>>>().map_or_else(missing, Config::Files)
    }
}
