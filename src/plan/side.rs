//! One side of a change: the objects of a cluster, and what there is of RocketMQ in them.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::change::{Change, Chosen, compare};
use crate::cluster::Role;
use crate::cluster::model::Model;
use crate::cluster::survival::{self, Loss, Outcome};
use crate::diagnostic::{Diagnostics, Sentence, say};
use crate::documents::{self, Document, Identity};
use crate::foreign::{Entries, Finder, Found, Part, Place, Workload, entries};
use crate::source::{SourceId, Sources};
use crate::yaml::{FieldPath, Node};

/// Kinds that controllers create, and that users do not apply.
const MADE: [&str; 6] = ["Pod", "ReplicaSet", "ControllerRevision", "Endpoints", "EndpointSlice", "Event"];

/// A cluster, as manifests describe it.
pub struct Side<'a> {
    pub(super) found: Found,
    pub(super) sources: &'a Sources,
    objects: Vec<Object>,
    /// True for what an API server has returned.
    is_live: bool,
}

/// An object of one side.
#[derive(Debug)]
pub(super) struct Object {
    pub(super) identity: Identity,
    pub(super) place: Place,
    chosen: Option<Chosen>,
    /// The instance that it belongs to, where it says so.
    instance: Option<String>,
}

impl Object {
    /// Returns a word that was chosen.
    pub(super) fn chosen_word(&self, path: &str) -> Option<&str> {
        self.chosen.as_ref()?.word(path)
    }
}

impl<'a> Side<'a> {
    /// Reads a stream of manifests.
    ///
    /// # Errors
    /// What of it cannot be read.
    pub fn read(sources: &'a Sources, files: &[SourceId]) -> Result<Self, Diagnostics> {
        let (mut finder, mut objects, mut is_live) = (Finder::default(), Vec::new(), false);
        let mut documents: Vec<Document<'_>> = Vec::new();
        for file in files {
            for document in documents::split(*file, sources.text(*file))? {
                let node = document.read()?;
                let number = documents.len();
                finder.look(number, &document, &node);
                for object in documents::objects(&node) {
                    let metadata = |key: &str| object.node.get("metadata").and_then(|metadata| metadata.get(key));
                    is_live |= metadata("uid").is_some();
                    let is_owned =
                        metadata("ownerReferences").is_some() || MADE.contains(&object.identity.kind.as_str());
                    if is_owned || object.identity.name.is_empty() {
                        continue;
                    }
                    let label = FieldPath::from(["metadata", "labels", "app.kubernetes.io/instance"]);
                    objects.push(Object {
                        place: Place { document: number, path: object.path.clone() },
                        chosen: Chosen::of("", object.node),
                        instance: object.node.at(&label).and_then(Node::as_str).map(str::to_owned),
                        identity: object.identity,
                    });
                }
                documents.push(document);
            }
        }
        let found = finder.finish(&mut |number| documents.get(number)?.read().ok());
        Ok(Self { found, sources, objects, is_live })
    }

    /// Returns true when there is a server of RocketMQ in it.
    pub fn has_servers(&self) -> bool {
        !self.found.parts.is_empty()
    }

    /// Returns true when a server has the same kind and name in both.
    pub fn meets(&self, other: &Self) -> bool {
        let names = |side: &Self| -> BTreeSet<(String, String)> {
            let workloads = side.found.workloads.iter().map(|workload| &workload.identity);
            workloads.map(|identity| (identity.kind.clone(), identity.name.clone())).collect()
        };
        !names(self).is_disjoint(&names(other))
    }

    pub(super) fn workload(&self, place: &Place) -> Option<&Workload> {
        self.found.workload(self.found.parts_at(place).next()?)
    }

    /// Returns the broker among the parts of a workload.
    pub(super) fn broker(&self, workload: &Workload) -> Option<&Part> {
        self.parts(workload).find(|part| part.role == Role::Broker)
    }

    /// Returns what the config files of a part set, if that is known.
    pub(super) fn settings(&self, part: &Part) -> Option<Entries> {
        entries(&self.found, self.sources, part).ok()
    }

    pub(super) fn parts(&self, workload: &Workload) -> impl Iterator<Item = &Part> {
        self.found.parts_of(workload)
    }

    fn instances(&self) -> BTreeSet<&str> {
        self.objects.iter().filter_map(|object| object.instance.as_deref()).collect()
    }
}

/// An object on both sides, with what is changed.
pub(super) struct Pair<'a> {
    pub(super) old: &'a Object,
    pub(super) new: &'a Object,
    pub(super) changes: Vec<Change>,
}

impl Pair<'_> {
    /// Returns true when its Pods are made anew.
    pub(super) fn is_restarted(&self) -> bool {
        self.changes.iter().any(Change::is_in_pods)
    }
}

/// The objects of both sides.
pub(super) struct Comparison<'a> {
    pub(super) old: &'a Side<'a>,
    pub(super) new: &'a Side<'a>,
    pub(super) both: Vec<Pair<'a>>,
    pub(super) gone: Vec<&'a Object>,
    pub(super) added: Vec<&'a Object>,
    pub(super) unknown: Vec<Sentence>,
    /// The numbers of the pairs by the places of their new objects.
    numbers: BTreeMap<&'a Place, usize>,
    during_restart: OnceCell<Option<Outcome>>,
}

impl<'a> Comparison<'a> {
    pub(super) fn of(old: &'a Side<'a>, new: &'a Side<'a>) -> Self {
        let name = |object: &Object| {
            (object.identity.group().to_owned(), object.identity.kind.clone(), object.identity.name.clone())
        };
        let mut by_name: BTreeMap<_, Vec<&Object>> = BTreeMap::new();
        for object in &new.objects {
            by_name.entry(name(object)).or_default().push(object);
        }
        let (mut both, mut gone, mut numbers) = (Vec::new(), Vec::new(), BTreeMap::new());
        let instances = new.instances();
        for object in &old.objects {
            let near = |other: &&&Object| {
                let (one, other) = (&object.identity.namespace, &other.identity.namespace);
                one == other || one.is_none() || other.is_none()
            };
            if let Some(other) = by_name.get(&name(object)).and_then(|others| others.iter().find(near)) {
                let mut changes = Vec::new();
                compare("", object.chosen.as_ref(), other.chosen.as_ref(), &mut changes);
                // The API server has chosen these, and keeps them.
                changes.retain(|change| !(old.is_live && change.new.is_none() && is_given(&change.path)));
                changes.retain(|change| !matches!(change.path.as_str(), "apiVersion" | "metadata.namespace"));
                numbers.insert(&other.place, both.len());
                both.push(Pair { old: object, new: other, changes });
            } else if !old.is_live || object.instance.as_deref().is_some_and(|instance| instances.contains(instance)) {
                // What an API server returns can belong to somebody else.
                gone.push(object);
            }
        }
        let kinds: BTreeSet<&str> = old.objects.iter().map(|object| object.identity.kind.as_str()).collect();
        let is_new = |object: &&Object| !numbers.contains_key(&object.place);
        let (added, unseen): (Vec<&Object>, Vec<&Object>) = new
            .objects
            .iter()
            .filter(is_new)
            .partition(|object| !old.is_live || kinds.contains(object.identity.kind.as_str()));
        let missing: BTreeSet<&str> = unseen.iter().map(|object| object.identity.kind.as_str()).collect();
        let unknown = missing.iter().map(|kind| say!("whether a {} changes: the first file has none", kind)).collect();
        Self { old, new, both, gone, added, unknown, numbers, during_restart: OnceCell::new() }
    }

    /// Returns a workload of the new side with what it was.
    pub(super) fn pair(&self, workload: &Workload) -> Option<&Pair<'a>> {
        self.both.get(*self.numbers.get(&workload.place)?)
    }

    /// Returns what is left while brokers restart: one Pod of each workload is away at the same time.
    pub(super) fn during_restart(&self) -> Option<&Outcome> {
        let outcome = || {
            let restarting =
                self.workloads().filter(|(old, _, pair)| pair.is_restarted() && self.old.broker(old).is_some());
            let pods =
                restarting.map(|(old, ..)| if old.is_stateful() { old.pod_name(0) } else { old.identity.name.clone() });
            survival::outcome(&Model::of_manifests(&self.old.found, self.old.sources), &Loss::Named(pods.collect()))
                .ok()
        };
        self.during_restart.get_or_init(outcome).as_ref()
    }

    /// Returns the workloads with a part of RocketMQ on both sides.
    pub(super) fn workloads(&self) -> impl Iterator<Item = (&'a Workload, &'a Workload, &Pair<'a>)> {
        self.both
            .iter()
            .filter_map(|pair| Some((self.old.workload(&pair.old.place)?, self.new.workload(&pair.new.place)?, pair)))
    }
}

fn is_given(path: &str) -> bool {
    const GIVEN: [&str; 3] = ["nodePort", "storageClassName", "loadBalancerClass"];
    GIVEN.iter().any(|name| path.ends_with(name))
}
