//! A lookup table from keys to indexes, scoped by namespace, so that a query need not scan all objects.

use std::collections::BTreeMap;

/// Maps a key, such as an object name or a label, to the sorted indexes of matching objects, per namespace.
///
/// Most keys occur once, or in one namespace only. Those cases allocate no list and no second map.
#[derive(Clone, Debug, Default)]
pub(super) struct ByNamespace(BTreeMap<Box<str>, KeyIndexes>);

/// The indexes that are stored under one key.
#[derive(Clone, Debug)]
struct KeyIndexes {
    all: IndexList,
    namespaces: NamespaceScope,
}

/// The namespaces of the objects that are indexed under one key.
#[derive(Clone, Debug)]
enum NamespaceScope {
    /// All indexes under the key have the same namespace, or none of them has a namespace.
    Same(Option<Box<str>>),
    Mixed(Box<IndexesByNamespace>),
}

#[derive(Clone, Debug, Default)]
struct IndexesByNamespace {
    /// The indexes without a namespace, which match every namespace.
    unscoped: Vec<usize>,
    scoped: BTreeMap<String, Vec<usize>>,
}

impl IndexesByNamespace {
    fn indexes_mut(&mut self, namespace: Option<&str>) -> &mut Vec<usize> {
        match namespace {
            Some(namespace) => self.scoped.entry(namespace.to_owned()).or_default(),
            None => &mut self.unscoped,
        }
    }
}

/// A non-empty list of indexes, which stores a single index without allocating.
#[derive(Clone, Debug)]
enum IndexList {
    One(usize),
    Many(Vec<usize>),
}

impl IndexList {
    fn as_slice(&self) -> &[usize] {
        match self {
            Self::One(index) => std::slice::from_ref(index),
            Self::Many(indexes) => indexes,
        }
    }

    /// Appends an index, unless it is already the last one.
    fn push(&mut self, index: usize) {
        match self {
            Self::One(first) if *first != index => *self = Self::Many(vec![*first, index]),
            Self::One(_) => {}
            Self::Many(indexes) => push_unless_last(indexes, index),
        }
    }
}

fn push_unless_last(indexes: &mut Vec<usize>, index: usize) {
    if indexes.last() != Some(&index) {
        indexes.push(index);
    }
}

impl ByNamespace {
    /// Adds an index under a key. Indexes must be added in ascending order.
    pub(super) fn add(&mut self, namespace: Option<&str>, key: &str, index: usize) {
        let Some(KeyIndexes { all, namespaces }) = self.0.get_mut(key) else {
            let namespaces = NamespaceScope::Same(namespace.map(Box::from));
            self.0.insert(key.into(), KeyIndexes { all: IndexList::One(index), namespaces });
            return;
        };
        // On the first index from a different namespace, start to store the indexes by namespace.
        if let NamespaceScope::Same(common) = namespaces
            && common.as_deref() != namespace
        {
            let mut mixed = IndexesByNamespace::default();
            mixed.indexes_mut(common.as_deref()).extend(all.as_slice());
            *namespaces = NamespaceScope::Mixed(Box::new(mixed));
        }
        if let NamespaceScope::Mixed(mixed) = namespaces {
            push_unless_last(mixed.indexes_mut(namespace), index);
        }
        all.push(index);
    }

    /// Returns the number of indexes under a key, across all namespaces.
    pub(super) fn count(&self, key: &str) -> usize {
        self.0.get(key).map_or(0, |indexes| indexes.all.as_slice().len())
    }

    /// Returns the indexes under these keys in ascending order. Omits objects in a different namespace, unless
    /// `namespace` is `None`.
    pub(super) fn get(&self, namespace: Option<&str>, keys: impl IntoIterator<Item = String>) -> MergedIndexes<'_> {
        let mut lists = Vec::new();
        for indexes in keys.into_iter().filter_map(|key| self.0.get(key.as_str())) {
            match (namespace, &indexes.namespaces) {
                (Some(namespace), NamespaceScope::Mixed(mixed)) => {
                    lists.push(mixed.unscoped.as_slice());
                    lists.extend(mixed.scoped.get(namespace).map(Vec::as_slice));
                }
                // Every object under this key is in another namespace.
                (Some(namespace), NamespaceScope::Same(Some(common))) if namespace != &**common => {}
                _ => lists.push(indexes.all.as_slice()),
            }
        }
        MergedIndexes(lists)
    }
}

/// An iterator that merges sorted lists and removes duplicates.
pub(super) struct MergedIndexes<'a>(Vec<&'a [usize]>);

impl MergedIndexes<'_> {
    /// Returns the largest index without iterating.
    pub(super) fn max_index(self) -> Option<usize> {
        self.0.iter().filter_map(|list| list.last()).max().copied()
    }
}

impl Iterator for MergedIndexes<'_> {
    type Item = usize;

    fn next(&mut self) -> Option<usize> {
        let next = self.0.iter().filter_map(|list| list.first()).min().copied()?;
        // Remove the smallest index from every list that starts with it, which also drops duplicates.
        for list in &mut self.0 {
            *list = list.strip_prefix(&[next]).unwrap_or(list);
        }
        Some(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_without_a_namespace_matches_every_namespace() {
        let mut table = ByNamespace::default();
        for (index, (namespace, key)) in
            [(Some("a"), "x"), (None, "x"), (Some("b"), "x"), (Some("a"), "y")].into_iter().enumerate()
        {
            table.add(namespace, key, index);
            // Adding an index again has no effect.
            table.add(namespace, key, index);
        }
        let get = |namespace, keys: &[&str]| -> Vec<usize> {
            table.get(namespace, keys.iter().map(|key| (*key).to_owned())).collect()
        };
        // The results are positions in the list above. Entry 1 has no namespace.
        assert_eq!(get(Some("a"), &["x", "y"]), [0, 1, 3]);
        assert_eq!(get(Some("b"), &["x", "y"]), [1, 2]);
        assert_eq!(get(Some("c"), &["x", "z"]), [1]);
        assert_eq!(get(None, &["x", "y", "x"]), [0, 1, 2, 3]);
        assert_eq!(table.get(Some("a"), ["x".to_owned()]).max_index(), Some(1));
    }
}
