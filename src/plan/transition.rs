//! The state that the stages of a plan share: rollouts, rejected workloads, and what is already compared or reported.

use std::collections::{BTreeMap, BTreeSet};

use super::rollout::Rollout;
use crate::discovery::FileId;

/// State that earlier stages of a plan pass to later ones. Each `usize` is an object index in the old or new manifests.
#[derive(Default)]
pub(super) struct Transition<'a> {
    /// The workloads whose Pods are replaced.
    pub(super) rollouts: Vec<Rollout<'a>>,
    /// The new workloads that the API server rejects, whose Pods therefore keep their old template.
    pub(super) rejected_workloads: BTreeSet<usize>,
    /// The new config files that were already compared, key by key, with their old versions.
    pub(super) compared_new_files: BTreeSet<FileId>,
    /// The old config files that need no further report, because they were compared with new files or their Pods are
    /// removed.
    pub(super) handled_old_files: BTreeSet<FileId>,
    /// Maps each new ConfigMap to the old ConfigMap that it replaces in a volume.
    pub(super) renamed_config_maps: BTreeMap<usize, usize>,
    /// The old Services for which the `routing` module has already reported broken connections.
    pub(super) broken_services: BTreeSet<usize>,
}
