//! `ConfigMaps` that Pods mount and no manifest holds: kustomize makes them of files.

use super::{Candidate, Finder};
use crate::analysis::discovery::Place;
use crate::analysis::discovery::volume::Volume;
use crate::k8s::documents::Identity;
use crate::yaml::FieldPath;

impl Finder {
    /// Returns the `ConfigMaps` that Pods mount and nobody has shown.
    pub fn missing_maps(&self) -> Vec<Identity> {
        let mut missing: Vec<Identity> = Vec::new();
        for Candidate { workload, .. } in &self.candidates {
            for source in workload.volumes.iter().flat_map(Volume::config_maps) {
                let is_it = |map: &Identity| map.name == source.name;
                if !self.maps.iter().any(|(_, map)| is_it(map)) && !missing.iter().any(is_it) {
                    let (api_version, kind) = ("v1".to_owned(), "ConfigMap".to_owned());
                    let namespace = workload.identity.namespace.clone();
                    missing.push(Identity { api_version, kind, namespace, name: source.name.clone() });
                }
            }
        }
        missing
    }

    /// Adds a `ConfigMap` that stands in no document; `number` is that by which it is asked for.
    pub fn add_map(&mut self, number: usize, map: Identity) {
        self.maps.push((Place { document: number, path: FieldPath::root() }, map));
    }
}
