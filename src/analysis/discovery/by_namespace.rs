//! Numbers of things by a word, so that a question about one workload does not look at all the others.

use std::collections::BTreeMap;

/// Numbers of things by a word and by their Kubernetes namespace.
///
/// Most words occur once, or in one namespace only. Those cases allocate no list and no second map.
#[derive(Clone, Debug, Default)]
pub(super) struct ByNamespace(BTreeMap<Box<str>, Numbers>);

#[derive(Clone, Debug)]
struct Numbers {
    all: List,
    namespaces: Namespaces,
}

#[derive(Clone, Debug)]
enum Namespaces {
    /// All numbers are in this namespace, or in none.
    Same(Option<Box<str>>),
    Mixed(Box<Mixed>),
}

#[derive(Clone, Debug, Default)]
struct Mixed {
    /// The numbers without a namespace, which match every namespace.
    unnamed: Vec<usize>,
    named: BTreeMap<String, Vec<usize>>,
}

impl Mixed {
    fn list(&mut self, namespace: Option<&str>) -> &mut Vec<usize> {
        match namespace {
            Some(namespace) => self.named.entry(namespace.to_owned()).or_default(),
            None => &mut self.unnamed,
        }
    }
}

/// A list that is never empty.
#[derive(Clone, Debug)]
enum List {
    One(usize),
    Many(Vec<usize>),
}

impl List {
    fn as_slice(&self) -> &[usize] {
        match self {
            Self::One(number) => std::slice::from_ref(number),
            Self::Many(numbers) => numbers,
        }
    }

    fn push(&mut self, number: usize) {
        match self {
            Self::One(first) if *first != number => *self = Self::Many(vec![*first, number]),
            Self::One(_) => {}
            Self::Many(numbers) => push_once(numbers, number),
        }
    }
}

fn push_once(numbers: &mut Vec<usize>, number: usize) {
    if numbers.last() != Some(&number) {
        numbers.push(number);
    }
}

impl ByNamespace {
    /// Adds a thing under a word; numbers come in order.
    pub(super) fn add(&mut self, namespace: Option<&str>, word: &str, number: usize) {
        let Some(Numbers { all, namespaces }) = self.0.get_mut(word) else {
            let namespaces = Namespaces::Same(namespace.map(Box::from));
            self.0.insert(word.into(), Numbers { all: List::One(number), namespaces });
            return;
        };
        if let Namespaces::Same(same) = namespaces
            && same.as_deref() != namespace
        {
            let mut mixed = Mixed::default();
            mixed.list(same.as_deref()).extend(all.as_slice());
            *namespaces = Namespaces::Mixed(Box::new(mixed));
        }
        if let Namespaces::Mixed(mixed) = namespaces {
            push_once(mixed.list(namespace), number);
        }
        all.push(number);
    }

    /// Returns how many things stand under a word, in whatever namespace.
    pub(super) fn count(&self, word: &str) -> usize {
        self.0.get(word).map_or(0, |numbers| numbers.all.as_slice().len())
    }

    /// Returns what stands under these words, in order, but for things of another namespace.
    pub(super) fn of(&self, namespace: Option<&str>, words: impl IntoIterator<Item = String>) -> InOrder<'_> {
        let mut lists = Vec::new();
        for numbers in words.into_iter().filter_map(|word| self.0.get(word.as_str())) {
            match (namespace, &numbers.namespaces) {
                (Some(namespace), Namespaces::Mixed(mixed)) => {
                    lists.push(mixed.unnamed.as_slice());
                    lists.extend(mixed.named.get(namespace).map(Vec::as_slice));
                }
                (Some(namespace), Namespaces::Same(Some(same))) if namespace != &**same => {}
                _ => lists.push(numbers.all.as_slice()),
            }
        }
        InOrder(lists)
    }
}

/// The numbers of several lists, each of them in order.
pub(super) struct InOrder<'a>(Vec<&'a [usize]>);

impl InOrder<'_> {
    /// Returns the last number without a look at those before.
    pub(super) fn greatest(self) -> Option<usize> {
        self.0.iter().filter_map(|list| list.last()).max().copied()
    }
}

impl Iterator for InOrder<'_> {
    type Item = usize;

    fn next(&mut self) -> Option<usize> {
        let next = self.0.iter().filter_map(|list| list.first()).min().copied()?;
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
    fn what_names_no_namespace_is_near_everything() {
        let mut near = ByNamespace::default();
        for (number, (namespace, word)) in
            [(Some("a"), "x"), (None, "x"), (Some("b"), "x"), (Some("a"), "y")].into_iter().enumerate()
        {
            near.add(namespace, word, number);
            near.add(namespace, word, number);
        }
        let of = |namespace, words: &[&str]| -> Vec<usize> {
            near.of(namespace, words.iter().map(|word| (*word).to_owned())).collect()
        };
        assert_eq!(of(Some("a"), &["x", "y"]), [0, 1, 3]);
        assert_eq!(of(Some("b"), &["x", "y"]), [1, 2]);
        assert_eq!(of(Some("c"), &["x", "z"]), [1]);
        assert_eq!(of(None, &["x", "y", "x"]), [0, 1, 2, 3]);
        assert_eq!(near.of(Some("a"), ["x".to_owned()]).greatest(), Some(1));
    }
}
