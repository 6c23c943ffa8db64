//! `checksum`: a changed config file restarts the Pods that mount it.

use crate::diagnostic::say;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::subject::Subject;
use super::{Context, Extent, Pass, Steps, pod};
use crate::analysis::discovery::volume::{self, Mount, Volume};
use crate::analysis::discovery::{ConfigMap, Place, Variables, Workload};
use crate::k8s::digest;
use crate::k8s::documents::{Identity, Object};
use crate::yaml::{Entry, FieldPath, Mapping, Node, mapping};

pub(super) const PASS: Pass = Pass {
    name: "checksum",
    about: "Restarts Pods when a ConfigMap that they mount changes",
    extent: Extent::Hardening,
    run,
};

/// The annotation that carries the hash.
const ANNOTATION: &str = "rmq.dev/mounted-config-checksum";

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(subject) = Subject::of(context, object) else { return };
    let workload = subject.workload;
    if workload.identity.kind == "Pod" {
        return;
    }
    let mounts = mounts(&subject);
    let (mut maps, mut missing) = (Vec::new(), Vec::new());
    for (name, keys) in mounted(workload, &mounts) {
        match context.found.config_map(workload, name) {
            Some(map) => maps.push((map, keys)),
            None => missing.push(name),
        }
    }
    if !missing.is_empty() {
        steps.leave(say!("ConfigMap {} is not in the stream, so it does not count", missing.join(", ")));
    }
    if maps.is_empty() {
        return;
    }
    let Checksum { hash, is_changed } = checksum(context, maps);
    let mut path = subject.path.clone();
    path.pop();
    let annotations = path.key("metadata").key("annotations");
    let own = object.node.at(&annotations).and_then(|all| all.get(ANNOTATION));
    let is_restarted = workload.is_reloaded || has_hash(object.node, &annotations);
    if own.is_none() && !is_changed && is_restarted {
        return;
    }
    steps.set(annotations.key(ANNOTATION), hash, subject.effect);
}

/// The keys of a `ConfigMap` that Pods mount; nothing for all of them.
type Keys = Option<BTreeSet<String>>;

/// What the passes before this one make of some `ConfigMaps`.
#[derive(Clone, Debug)]
struct Checksum {
    hash: String,
    is_changed: bool,
}

/// What was worked out before, by the places of the `ConfigMaps`: many workloads can mount the same.
#[derive(Debug, Default)]
pub struct Checksums {
    files: RefCell<BTreeMap<Place, Rc<Files>>>,
    hashes: RefCell<BTreeMap<Vec<(Place, Keys)>, Checksum>>,
}

fn checksum(context: &Context<'_>, maps: Vec<(&ConfigMap, Keys)>) -> Checksum {
    let files: Vec<Rc<Files>> = maps.iter().map(|(map, _)| Files::known(context, map)).collect();
    let mounted: Vec<(Place, Keys)> = maps.into_iter().map(|(map, keys)| (map.place.clone(), keys)).collect();
    if let Some(known) = context.checksums.hashes.borrow().get(&mounted) {
        return known.clone();
    }
    let chosen =
        files.iter().zip(&mounted).map(|(files, (_, keys))| (files.name.as_str(), files.chosen(keys.as_ref())));
    let chosen: Vec<(&str, Vec<&File>)> = chosen.collect();
    let is_changed = chosen.iter().flat_map(|(_, files)| files).any(|file| file.is_changed);
    let checksum = Checksum { hash: hash(&chosen), is_changed };
    context.checksums.hashes.borrow_mut().insert(mounted, checksum.clone());
    checksum
}

/// Returns what every container of the Pods mounts.
fn mounts(subject: &Subject<'_>) -> Vec<Mount> {
    let of = |(_, container): (FieldPath, &Node)| {
        let variables = Variables::of(container);
        volume::mounts(container, |text| variables.expanded(text))
    };
    pod::containers(&subject.path, subject.spec).into_iter().flat_map(of).collect()
}

/// Returns the `ConfigMaps` that the Pods mount, by name, with their keys.
fn mounted<'a>(workload: &'a Workload, mounts: &[Mount]) -> BTreeMap<&'a str, Keys> {
    let mut names: BTreeMap<&str, Keys> = BTreeMap::new();
    for mount in mounts {
        for source in workload.volume(mount).into_iter().flat_map(Volume::config_maps) {
            let keys = names.entry(&source.name).or_insert_with(|| Some(BTreeSet::new()));
            match (keys.as_mut(), source.shown(mount)) {
                (Some(keys), Some(more)) => keys.extend(more.into_iter().map(str::to_owned)),
                _ => *keys = None,
            }
        }
    }
    names
}

/// Returns true when the chart has a hash of its own, which restarts the Pods as well.
fn has_hash(object: &Node, annotations: &FieldPath) -> bool {
    let entries = object.at(annotations).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
    entries.into_iter().any(|entry| entry.key.contains("checksum"))
}

/// The files of a `ConfigMap` as they leave.
#[derive(Debug)]
struct Files {
    name: String,
    /// In the order of keys: their order in the text restarts nothing.
    files: Vec<File>,
}

#[derive(Debug)]
struct File {
    key: String,
    text: String,
    /// True when a pass changes it.
    is_changed: bool,
}

impl Files {
    fn known(context: &Context<'_>, map: &ConfigMap) -> Rc<Self> {
        if let Some(known) = context.checksums.files.borrow().get(&map.place) {
            return Rc::clone(known);
        }
        let files = Rc::new(Self::of(context, map));
        context.checksums.files.borrow_mut().insert(map.place.clone(), Rc::clone(&files));
        files
    }

    /// Reads what the passes before this one make of a `ConfigMap`, wherever in the stream it stands.
    fn of(context: &Context<'_>, map: &ConfigMap) -> Self {
        let texts = map.entries.iter().filter(|entry| !entry.is_binary());
        let data = mapping(texts.map(|entry| (&entry.key, entry.text.value.as_str().into())));
        let binary = mapping(map.binary.iter().map(|(key, text)| (key, text.as_str().into())));
        let node = Node::generated(mapping([("data", data), ("binaryData", binary)]));
        let identity: Identity = map.identity.clone();
        let object = Object { identity, path: map.place.path.clone(), node: &node };
        let before: Vec<&'static Pass> =
            super::wanted(context.config).into_iter().take_while(|pass| pass.name != PASS.name).collect();
        let there = Context { document: map.place.document, ..*context };
        let plan = super::plan(&before, &there, &object);
        let after = plan.changed().unwrap_or(&node);
        let file = |field: &str, entry: &Entry| {
            let text = entry.value.as_str().unwrap_or_default().to_owned();
            let old = node.get(field).and_then(|field| field.get(&entry.key)).and_then(Node::as_str);
            File { key: entry.key.clone(), is_changed: old != Some(&text), text }
        };
        let of_field = |field: &'static str| {
            let entries = after.get(field).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
            entries.map(move |entry| file(field, entry))
        };
        let mut files: Vec<File> = ["data", "binaryData"].into_iter().flat_map(of_field).collect();
        files.sort_by(|one, other| (&one.key, &one.text).cmp(&(&other.key, &other.text)));
        Self { name: map.identity.name.clone(), files }
    }

    /// Returns the files of these keys.
    fn chosen(&self, keys: Option<&BTreeSet<String>>) -> Vec<&File> {
        let Some(keys) = keys else { return self.files.iter().collect() };
        let file = |key: &String| self.files.get(self.files.binary_search_by(|file| file.key.cmp(key)).ok()?);
        keys.iter().filter_map(file).collect()
    }
}

fn hash(all: &[(&str, Vec<&File>)]) -> String {
    let mut text = String::new();
    for (name, files) in all {
        let files = files.iter().flat_map(|file| [file.key.as_str(), file.text.as_str()]);
        for part in [*name].into_iter().chain(files) {
            // A length before each text keeps two texts apart that another cut would make equal.
            text.extend([&part.len().to_string(), "\0", part]);
        }
    }
    digest::hex(text.as_bytes())
}
