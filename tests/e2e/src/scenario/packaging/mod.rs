//! Helm, Argo CD and Flux install and upgrade a cluster, and a hardened chart keeps its messages.

pub mod gitops;
pub mod hardened;
pub mod helm;

use super::{Entry, core, full};

pub const SCENARIOS: &[Entry] = &[
    core(&helm::SCENARIO),
    full(&helm::boot::SCENARIO),
    core(&hardened::SCENARIO),
    full(&hardened::OMIT_EACH_PASS),
    full(&hardened::in_place::SCENARIO),
    full(&gitops::defaults::ARGO_CD),
    core(&gitops::defaults::FLUX),
    core(&gitops::lifecycle::ARGO_CD),
    full(&gitops::label_tracking::SCENARIO),
    full(&gitops::unpinned::SCENARIO),
    full(&gitops::lifecycle::HELM_RELEASE),
    full(&gitops::lifecycle::KUSTOMIZATION),
];
