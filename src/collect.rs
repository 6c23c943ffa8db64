//! Collects iterators into B-trees with less code than `Iterator::collect`.
//!
//! `collect` sorts the items first. Each monomorphized copy of the sort adds 3 to 6 kB to the WebAssembly modules.

use std::collections::{BTreeMap, BTreeSet};

pub(crate) trait CollectOrdered: Iterator + Sized {
    fn collect_set(self) -> BTreeSet<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut set = BTreeSet::new();
        set.extend(self);
        set
    }

    /// If a key occurs more than once, its last value wins.
    fn collect_map<K: Ord, V>(self) -> BTreeMap<K, V>
    where
        Self: Iterator<Item = (K, V)>,
    {
        let mut map = BTreeMap::new();
        map.extend(self);
        map
    }
}

impl<I: Iterator> CollectOrdered for I {}
