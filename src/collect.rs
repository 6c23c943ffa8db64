//! Collects iterators into a `BTreeSet` with less code than `Iterator::collect`.
//!
//! `collect` sorts the items first. Each monomorphized copy of the sort adds 3 to 6 kB to the WebAssembly modules.

use std::collections::BTreeSet;

/// An `Iterator` extension that builds a `BTreeSet` by insertion. `collect` would add a copy of the sort code to the
/// WebAssembly modules.
pub(crate) trait CollectOrdered: Iterator + Sized {
    fn collect_set(self) -> BTreeSet<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut set = BTreeSet::new();
        set.extend(self);
        set
    }
}

impl<I: Iterator> CollectOrdered for I {}
