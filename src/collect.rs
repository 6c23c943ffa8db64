//! Collects iterators into a `BTreeSet` with less code than `Iterator::collect`.
//!
//! `collect` sorts the items first. Each monomorphized copy of the sort adds 3 to 6 kB to the WebAssembly modules.

use std::collections::BTreeSet;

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
