//! How much of a workload a [`Finder`](super::Finder) keeps.
//! `plan` holds two large inputs in memory at once, so it keeps less detail.

use crate::diagnostic::Message;
use crate::discovery::{Container, Workload};
use crate::yaml::FieldPath;

/// How much of each workload discovery keeps in memory. `Full` keeps everything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum DetailLevel {
    #[default]
    Full,
    /// Keeps what lint needs. Drops the evidence for each role, and shrinks allocations.
    Analysis,
    /// Keeps what object comparison needs. Like `Analysis`, but also drops field paths and workload selectors.
    Comparison,
}

impl DetailLevel {
    /// Saves memory by returning a clone of `value`, which has no spare capacity. At `Full`, returns `value` itself.
    pub(super) fn shrink<T: Clone>(self, value: T) -> T {
        if self == Self::Full { value } else { value.clone() }
    }

    /// Clears the workload and container fields that this level of detail does not keep.
    pub(super) fn clear_unused_fields(self, workload: &mut Workload, containers: &mut [Container]) {
        if self == Self::Full {
            return;
        }
        for evidence in containers.iter_mut().flat_map(|container| &mut container.evidence) {
            evidence.text = Message::default();
        }
        if self == Self::Comparison {
            workload.selector = None;
            // `field` is the path of a value in its manifest, which only diagnostics need.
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
