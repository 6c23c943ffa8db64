//! Finds `ConfigMaps` that Pods mount but the input does not define. For example, kustomize may generate them.

use super::{CandidateWorkload, Finder};
use crate::discovery::ObjectPath;
use crate::discovery::volume::Volume;
use crate::k8s::documents::Identity;
use crate::yaml::FieldPath;

impl Finder {
    /// Returns the `ConfigMaps` that Pods mount and that no document has defined so far.
    pub(crate) fn missing_maps(&self) -> Vec<Identity> {
        let mut missing: Vec<Identity> = Vec::new();
        for CandidateWorkload { workload, .. } in &self.candidates {
            for source in workload.volumes.iter().flat_map(Volume::config_maps) {
                let has_name = |map: &Identity| map.name == source.name;
                if !self.maps.iter().any(|(_, map)| has_name(map)) && !missing.iter().any(has_name) {
                    let (api_version, kind) = ("v1".to_owned(), "ConfigMap".to_owned());
                    let namespace = workload.identity.namespace.clone();
                    missing.push(Identity { api_version, kind, namespace, name: source.name.clone() });
                }
            }
        }
        missing
    }

    /// Registers a `ConfigMap` that no input document defines. [`Finder::finish`] loads its content by
    /// `document_index`.
    pub(crate) fn add_map(&mut self, document_index: usize, map: Identity) {
        self.maps.push((ObjectPath { document: document_index, path: FieldPath::root() }, map));
    }
}
