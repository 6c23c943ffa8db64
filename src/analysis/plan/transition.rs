//! What one stage of the assessment has established for the later ones.

use std::collections::{BTreeMap, BTreeSet};

use super::rollout::Rollout;
use crate::analysis::discovery::FileId;

/// Objects are identified by their index in their side.
#[derive(Default)]
pub(super) struct Transition<'a> {
    /// The workloads whose Pods are replaced.
    pub(super) rollouts: Vec<Rollout<'a>>,
    /// The new workloads that the API server rejects, whose Pods therefore keep their old template.
    pub(super) rejected: BTreeSet<usize>,
    /// The new config files whose keys were compared with those of the file that the same Pod read before.
    pub(super) compared: BTreeSet<FileId>,
    /// The old config files of the same Pods, and of the Pods that are removed from their workloads.
    pub(super) retired: BTreeSet<FileId>,
    /// For a new ConfigMap, the old one that it replaces in a volume.
    pub(super) renamed: BTreeMap<usize, usize>,
    /// The old Services for which `routing` has reported an effect.
    pub(super) rerouted: BTreeSet<usize>,
}
