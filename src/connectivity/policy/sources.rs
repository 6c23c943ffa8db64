//! Compares sets of sources: the Pods and the addresses that NetworkPolicies admit.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use serde_json::json;

use super::evaluate::{NAMESPACE_NAME_LABEL, selector_text};
use crate::discovery::{Labels, Selector};
use crate::k8s::cidr::Cidr;

/// The number of steps after which a comparison of Pod selectors is unknown. The exact problem is exponential.
const MAX_STEPS: usize = 2_000_000;

/// The number of pairs of entries above which the difference of two sets is unknown.
const MAX_PAIRS: usize = 500_000;

/// The sources that may connect to one port.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Sources<'a> {
    pub(super) is_everyone: bool,
    /// Each entry is a `namespaceSelector` and a `podSelector`.
    pub(super) pods: BTreeSet<(Option<&'a Selector>, Option<&'a Selector>)>,
    /// Each entry is a `cidr` and its `except`.
    pub(super) blocks: BTreeSet<(&'a str, &'a [String])>,
}

/// One entry of [`Sources`].
#[derive(Clone, Copy)]
pub(crate) enum Source<'a> {
    Any,
    /// A `namespaceSelector` and a `podSelector`.
    Pods(Option<&'a Selector>, Option<&'a Selector>),
    /// A `cidr` and its `except`.
    Block(&'a str, &'a [String]),
}

/// The difference of two sets of sources. An entry is listed if at least a part of it is gained or lost.
#[derive(Default)]
pub(crate) struct SourceChange<'a> {
    pub(crate) gained: Vec<Source<'a>>,
    pub(crate) lost: Vec<Source<'a>>,
    pub(crate) gains_all_pods: bool,
    /// True if all Pods, most addresses, or more Pods in arbitrary namespaces are newly admitted.
    pub(crate) is_opened: bool,
}

/// The values that one label may have. `None` stands for an absent label.
#[derive(Clone)]
struct Values<'a> {
    listed: BTreeSet<Option<&'a str>>,
    /// True for all values except the listed ones.
    is_complement: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Label<'a> {
    Namespace(&'a str),
    Pod(&'a str),
}

/// The Pods that meet one condition for each of some labels.
#[derive(Clone, Default)]
struct Region<'a>(BTreeMap<Label<'a>, Values<'a>>);

impl<'a> Source<'a> {
    /// Returns the source as the plan prints it, such as `namespace shop, Pods app=web`.
    pub(crate) fn describe(&self) -> String {
        let (namespaces, pods) = match *self {
            Self::Any => return "any source".to_owned(),
            Self::Block(cidr, []) => return cidr.to_owned(),
            Self::Block(cidr, except) => return format!("{cidr} except {}", except.join(", ")),
            Self::Pods(namespaces, pods) => (namespaces.map(namespace_text), pods.map_or_default(selector_text)),
        };
        let namespaces = match namespaces.as_deref() {
            None => "own namespace".to_owned(),
            Some("") => "any namespace".to_owned(),
            Some(text) => format!("namespace {text}"),
        };
        if pods.is_empty() { namespaces } else { format!("{namespaces}, Pods {pods}") }
    }

    /// Returns the source as an entry of `networkPolicy.clients`; `None` if no entry means the same.
    pub(crate) fn to_client_entry(self, own_namespace: &str) -> Option<String> {
        let labels = |selector: &Selector| selector.expressions.is_empty().then(|| json!(selector.labels));
        let entry = match self {
            Self::Any => return None,
            Self::Block(cidr, []) => json!({"cidr": cidr}),
            Self::Block(cidr, except) => json!({"cidr": cidr, "except": except}),
            Self::Pods(namespaces, pods) => {
                let mut entry = match namespaces {
                    None => json!({"namespace": own_namespace}),
                    Some(selector) if selector.labels.is_empty() => return None,
                    Some(selector) => json!({"namespaceLabels": labels(selector)?}),
                };
                if let Some(pods) = pods.filter(|pods| !pods.labels.is_empty() || !pods.expressions.is_empty()) {
                    entry.as_object_mut()?.insert("podLabels".to_owned(), labels(pods)?);
                }
                entry
            }
        };
        Some(entry.to_string())
    }

    /// Returns a short identifier, such as `shop:app=web`; `None` for any source.
    pub(crate) fn key(&self) -> Option<String> {
        let (namespaces, pods) = match *self {
            Self::Any => return None,
            Self::Block(cidr, _) => return Some(cidr.to_owned()),
            Self::Pods(namespaces, pods) => (namespaces.map(namespace_text), pods.map_or_default(selector_text)),
        };
        let namespaces = namespaces.as_deref().map_or("@own", |text| if text.is_empty() { "@any" } else { text });
        Some(if pods.is_empty() { namespaces.to_owned() } else { format!("{namespaces}:{pods}") })
    }

    /// Returns false for Pods in listed or labelled namespaces, and for a block that is smaller than a private network.
    pub(crate) fn is_wide(&self) -> bool {
        self.to_set().is_broad() != Some(false)
    }

    fn to_set(self) -> Sources<'a> {
        match self {
            Self::Any => Sources { is_everyone: true, ..Sources::NONE },
            Self::Pods(namespaces, pods) => Sources { pods: BTreeSet::from([(namespaces, pods)]), ..Sources::NONE },
            Self::Block(cidr, except) => Sources { blocks: BTreeSet::from([(cidr, except)]), ..Sources::NONE },
        }
    }
}

/// Formats a `namespaceSelector`, as the bare name if it selects one namespace by name.
fn namespace_text(selector: &Selector) -> String {
    match selector.labels.get(NAMESPACE_NAME_LABEL) {
        Some(name) if selector.labels.len() == 1 && selector.expressions.is_empty() => name.clone(),
        _ => selector_text(selector),
    }
}

fn selects_new_namespaces(selector: &Selector) -> bool {
    selector.matches(&Labels::from([(NAMESPACE_NAME_LABEL.to_owned(), "?".to_owned())]))
}

impl<'a> Sources<'a> {
    pub(crate) const NONE: Self = Self { is_everyone: false, pods: BTreeSet::new(), blocks: BTreeSet::new() };

    /// Returns the sources of a load balancer, which admits every address if it has no ranges.
    pub(in crate::connectivity) fn from_ranges(ranges: &[&'a str]) -> Self {
        if ranges.is_empty() || ranges.contains(&"0.0.0.0/0") {
            return Source::Any.to_set();
        }
        Self { blocks: ranges.iter().map(|cidr| (*cidr, &[][..])).collect(), ..Self::NONE }
    }

    pub(crate) fn entries(&self) -> Vec<Source<'a>> {
        if self.is_everyone {
            return vec![Source::Any];
        }
        let pods = self.pods.iter().map(|(namespaces, pods)| Source::Pods(*namespaces, *pods));
        pods.chain(self.blocks.iter().map(|(cidr, except)| Source::Block(cidr, except))).collect()
    }

    /// Returns what changes from these sources to `new`; `None` if that is unknown.
    pub(crate) fn change_to(&self, new: &Self, namespace: &'a str) -> Option<SourceChange<'a>> {
        if self == new {
            return Some(SourceChange::default());
        }
        let gains_all_pods = new.has_all_pods(namespace)? && !self.has_all_pods(namespace)?;
        let mut is_opened = gains_all_pods || !self.in_new_namespace().covers(&new.in_new_namespace(), namespace)?;
        for is_ipv4 in [true, false] {
            is_opened |= new.has_most_addresses(is_ipv4)? && !self.has_most_addresses(is_ipv4)?;
        }
        let (gained, lost) = (new.outside(self, namespace)?, self.outside(new, namespace)?);
        Some(SourceChange { gained, lost, gains_all_pods, is_opened })
    }

    /// Returns the entries that `other` does not cover.
    fn outside(&self, other: &Self, namespace: &'a str) -> Option<Vec<Source<'a>>> {
        let unlisted = Self {
            is_everyone: self.is_everyone,
            pods: &self.pods - &other.pods,
            blocks: &self.blocks - &other.blocks,
        };
        let (entries, mut outside) = (unlisted.entries(), Vec::new());
        (entries.len().saturating_mul(other.pods.len() + other.blocks.len()) <= MAX_PAIRS).then_some(())?;
        for entry in entries {
            if !other.covers(&entry.to_set(), namespace)? {
                outside.push(entry);
            }
        }
        Some(outside)
    }

    /// Returns the Pods that are admitted from a new namespace without labels, as if that were the policies' own.
    fn in_new_namespace(&self) -> Self {
        let selected = self.pods.iter().filter(|(namespaces, _)| namespaces.is_some_and(selects_new_namespaces));
        let any_pod = self.is_everyone.then_some((None, None));
        Self { pods: selected.map(|(_, pods)| (None, *pods)).chain(any_pod).collect(), ..Self::NONE }
    }

    /// Returns whether every source of `other` is one of these; `None` if that is unknown. `namespace` is that of the
    /// policies.
    pub(crate) fn covers(&self, other: &Self, namespace: &'a str) -> Option<bool> {
        if self.is_everyone || other.is_everyone {
            return Some(self.is_everyone);
        }
        for is_ipv4 in [true, false] {
            if !subtract(other.addresses(is_ipv4)?, &self.addresses(is_ipv4)?).is_empty() {
                return Some(false);
            }
        }
        let additional = other.pods.difference(&self.pods).map(|peer| Region::new(*peer, namespace));
        self.covers_pods(additional.collect::<Option<_>>()?, namespace)
    }

    pub(crate) fn has_all_pods(&self, namespace: &'a str) -> Option<bool> {
        if self.is_everyone { Some(true) } else { self.covers_pods(vec![Region::everything()], namespace) }
    }

    /// Returns true if at least half of the addresses of one IP family are admitted.
    pub(crate) fn has_most_addresses(&self, is_ipv4: bool) -> Option<bool> {
        Some(self.is_everyone || self.count_addresses(is_ipv4)? >= 1 << if is_ipv4 { 31 } else { 127 })
    }

    /// Returns true if Pods in any new namespace are admitted, or as many addresses as a whole private network has.
    pub(crate) fn is_broad(&self) -> Option<bool> {
        let mut selectors = self.pods.iter().filter_map(|(namespaces, _)| *namespaces);
        Some(
            self.is_everyone
                || selectors.any(selects_new_namespaces)
                || self.count_addresses(true)? >= 1 << 24
                || self.count_addresses(false)? >= 1 << 120,
        )
    }

    fn count_addresses(&self, is_ipv4: bool) -> Option<u128> {
        let sizes = self.addresses(is_ipv4)?.into_iter().map(|range| (range.end() - range.start()).saturating_add(1));
        Some(sizes.fold(0, u128::saturating_add))
    }

    /// Removes the admitted Pods from `regions` piece by piece, and returns true if nothing remains.
    fn covers_pods(&self, regions: Vec<Region<'a>>, namespace: &'a str) -> Option<bool> {
        let admitted: Vec<Region<'a>> =
            self.pods.iter().map(|peer| Region::new(*peer, namespace)).collect::<Option<_>>()?;
        // Each piece is paired with the first admitted region that has not been removed from it.
        let mut pieces: Vec<(Region<'a>, usize)> = regions.into_iter().map(|region| (region, 0)).collect();
        let mut steps = 0;
        while let Some((mut piece, next)) = pieces.pop() {
            if piece.is_empty() {
                continue;
            }
            let Some((index, overlap)) =
                admitted.iter().enumerate().skip(next).find(|(_, other)| piece.overlaps(other))
            else {
                return Some(false);
            };
            steps += index - next + piece.size() * overlap.0.len();
            if steps > MAX_STEPS {
                return None;
            }
            for (label, values) in &overlap.0 {
                let mut outside = piece.clone();
                outside
                    .restrict(*label, Values { listed: values.listed.clone(), is_complement: !values.is_complement });
                pieces.push((outside, index + 1));
                piece.restrict(*label, values.clone());
            }
        }
        Some(true)
    }

    /// Returns the admitted addresses of one IP family as sorted, disjoint ranges; `None` if a block is invalid.
    fn addresses(&self, is_ipv4: bool) -> Option<Vec<RangeInclusive<u128>>> {
        let mut ranges = Vec::new();
        for (cidr, except) in &self.blocks {
            let block = Cidr::parse(cidr)?;
            let except: Vec<_> = except.iter().map(|text| Some(Cidr::parse(text)?.range())).collect::<Option<_>>()?;
            if block.is_ipv4() == is_ipv4 {
                ranges.extend(subtract(vec![block.range()], &merge(except)));
            }
        }
        Some(merge(ranges))
    }
}

/// Sorts ranges, and joins those that overlap.
fn merge(ranges: Vec<RangeInclusive<u128>>) -> Vec<RangeInclusive<u128>> {
    let mut merged: Vec<RangeInclusive<u128>> = Vec::new();
    for (start, end) in ranges.into_iter().map(RangeInclusive::into_inner).collect::<BTreeSet<_>>() {
        match merged.last_mut() {
            Some(last) if start <= *last.end() => *last = *last.start()..=end.max(*last.end()),
            _ => merged.push(start..=end),
        }
    }
    merged
}

/// Returns the parts of `ranges` outside `removed`, which is sorted and disjoint.
fn subtract(ranges: Vec<RangeInclusive<u128>>, removed: &[RangeInclusive<u128>]) -> Vec<RangeInclusive<u128>> {
    let mut remaining = Vec::new();
    for range in ranges {
        let mut start = Some(*range.start());
        let first = removed.partition_point(|gap| gap.end() < range.start());
        for gap in removed.iter().skip(first).take_while(|gap| gap.start() <= range.end()) {
            remaining.extend(start.filter(|start| start < gap.start()).map(|start| start..=gap.start() - 1));
            start = gap.end().checked_add(1);
        }
        remaining.extend(start.filter(|start| start <= range.end()).map(|start| start..=*range.end()));
    }
    remaining
}

impl<'a> Values<'a> {
    fn only(value: Option<&'a str>) -> Self {
        Self { listed: BTreeSet::from([value]), is_complement: false }
    }

    fn contains(&self, value: Option<&'a str>) -> bool {
        self.listed.contains(&value) != self.is_complement
    }

    fn overlaps(&self, other: &Self) -> bool {
        let (list, rest) = if self.is_complement { (other, self) } else { (self, other) };
        list.is_complement || list.listed.iter().any(|value| rest.contains(*value))
    }

    fn intersect(&mut self, mut other: Self) {
        if self.is_complement && other.is_complement {
            return self.listed.extend(other.listed);
        }
        if self.is_complement {
            std::mem::swap(self, &mut other);
        }
        self.listed.retain(|value| other.contains(*value));
    }
}

impl<'a> Region<'a> {
    fn everything() -> Self {
        let mut region = Self::default();
        region.restrict(Label::Namespace(NAMESPACE_NAME_LABEL), Values { is_complement: true, ..Values::only(None) });
        region
    }

    /// Returns `None` for an unknown operator.
    fn new((namespaces, pods): (Option<&'a Selector>, Option<&'a Selector>), own_namespace: &'a str) -> Option<Self> {
        let mut region = Self::everything();
        match namespaces {
            Some(selector) => region.restrict_to(selector, Label::Namespace)?,
            None => region.restrict(Label::Namespace(NAMESPACE_NAME_LABEL), Values::only(Some(own_namespace))),
        }
        if let Some(selector) = pods {
            region.restrict_to(selector, Label::Pod)?;
        }
        Some(region)
    }

    fn restrict_to(&mut self, selector: &'a Selector, label: fn(&'a str) -> Label<'a>) -> Option<()> {
        for (key, value) in &selector.labels {
            self.restrict(label(key), Values::only(Some(value)));
        }
        for expression in &selector.expressions {
            let operator = expression.operator.as_str();
            let listed = match operator {
                "In" | "NotIn" => expression.values.iter().map(|value| Some(value.as_str())).collect(),
                "Exists" | "DoesNotExist" => Values::only(None).listed,
                _ => return None,
            };
            self.restrict(
                label(&expression.key),
                Values { listed, is_complement: matches!(operator, "NotIn" | "Exists") },
            );
        }
        Some(())
    }

    fn restrict(&mut self, label: Label<'a>, values: Values<'a>) {
        self.0.entry(label).or_insert(Values { listed: BTreeSet::new(), is_complement: true }).intersect(values);
    }

    fn is_empty(&self) -> bool {
        self.0.values().any(|values| !values.is_complement && values.listed.is_empty())
    }

    fn overlaps(&self, other: &Self) -> bool {
        !other.is_empty()
            && other.0.iter().all(|(label, values)| self.0.get(label).is_none_or(|own| own.overlaps(values)))
    }

    fn size(&self) -> usize {
        self.0.values().map(|values| 1 + values.listed.len()).sum()
    }
}
