//! Sorts slices and builds B-trees with less generated code than the standard library.
//!
//! Each monomorphized copy of the sort adds 3 to 6 kB to the WebAssembly modules. `collect` into a B-tree sorts too.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// An `Iterator` extension that builds B-trees by insertion.
pub(crate) trait CollectOrdered: Iterator + Sized {
    fn collect_set(self) -> BTreeSet<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut set = BTreeSet::new();
        set.extend(self);
        set
    }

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

/// Sorts like `slice::sort_by`, but with one copy of the sort for all types.
pub(crate) fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let mut sources = sorted_positions(items.len(), &|left, right| compare(&items[left], &items[right]));
    // Rotate each cycle of the permutation. A position that holds its final item becomes its own source.
    for start in 0..sources.len() {
        let mut position = start;
        loop {
            let source = std::mem::replace(&mut sources[position], position);
            if source == start {
                break;
            }
            items.swap(position, source);
            position = source;
        }
    }
}

/// Sorts like `slice::sort_by_key`. See [`sort_by`].
pub(crate) fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |left, right| key(left).cmp(&key(right)));
}

/// Returns the positions below `length` in the order of `compare`. The sort is stable.
pub(crate) fn sorted_positions(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut positions: Vec<usize> = (0..length).collect();
    positions.sort_by(|left, right| compare(*left, *right));
    positions
}

#[cfg(test)]
mod tests {
    proptest::proptest! {
        #[test]
        fn sorts_like_the_standard_library(mut items: Vec<u8>) {
            let mut expected = items.clone();
            expected.sort_by_key(|item| item % 8);
            super::sort_by_key(&mut items, |item| item % 8);
            assert_eq!(items, expected);
        }
    }
}
