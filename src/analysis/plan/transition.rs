//! The state that the stages of a plan share: rollouts, rejected workloads, and what is already compared or reported.

use std::collections::{BTreeMap, BTreeSet};

use super::rollout::Rollout;
use crate::analysis::discovery::FileId;

/// What earlier stages of a plan pass to later ones. Each `usize` is an object's index in the old or new manifests.
#[derive(Default)]
pub(super) struct Transition<'a> {
    /// The workloads whose Pods are replaced.
    pub(super) rollouts: Vec<Rollout<'a>>,
    /// The new workloads that the API server rejects, whose Pods therefore keep their old template.
    pub(super) rejected: BTreeSet<usize>,
    /// The new config files whose keys were compared with those of the file that the same Pod read before.
    pub(super) compared: BTreeSet<FileId>,
    /// The old config files that were compared with new ones, or whose Pods are removed from their workloads.
    pub(super) retired: BTreeSet<FileId>,
    /// For a new ConfigMap, the old one that it replaces in a volume.
    pub(super) renamed: BTreeMap<usize, usize>,
    /// The old Services for which the `routing` module has already reported broken connections.
    pub(super) rerouted: BTreeSet<usize>,
}
