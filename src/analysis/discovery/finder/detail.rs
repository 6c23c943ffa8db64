//! How much of a workload a [`Finder`](super::Finder) keeps.
//! `plan` holds two large inputs at once, so it asks for less.

use crate::analysis::discovery::{Container, Workload};
use crate::diagnostic::Message;
use crate::yaml::FieldPath;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Detail {
    #[default]
    Full,
    /// Enough for lint: no evidence, and no spare capacity.
    Analysis,
    /// Enough for comparing objects: also no field paths for diagnostics, and no workload selectors.
    Comparison,
}

impl Detail {
    /// Replaces a value with its clone, which has no spare capacity.
    pub(super) fn trim<T: Clone>(self, value: T) -> T {
        if self == Self::Full { value } else { value.clone() }
    }

    /// Removes what this level does not keep.
    pub(super) fn reduce(self, workload: &mut Workload, containers: &mut [Container]) {
        if self == Self::Full {
            return;
        }
        for evidence in containers.iter_mut().flat_map(|container| &mut container.evidence) {
            evidence.text = Message::default();
        }
        if self == Self::Comparison {
            workload.selector = None;
            workload.replicas.iter_mut().for_each(|replicas| replicas.field.clear());
            workload.service_name.iter_mut().for_each(|name| name.field.clear());
            for container in containers {
                container.path = FieldPath::root();
                container.environment.words.iter_mut().for_each(|word| word.field.clear());
                container.image.iter_mut().for_each(|image| image.field.clear());
            }
        }
    }
}
