//! `lint`: what is wrong with values and with manifests of anyone.

mod policies;
mod port_claims;
mod port_clashes;
mod values;

use std::collections::BTreeSet;

use super::expand::{self, OwnObject};
use crate::analysis::connectivity;
use crate::analysis::discovery::{ConfigText, Finder, Found};
use crate::analysis::lint::checks;
use crate::analysis::lint::{self, Left};
use crate::analysis::survival::Setup;
use crate::cluster::model::Model;
use crate::cluster::{Fact, Role};
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Sentence, code, say};
use crate::k8s::documents::{self, Document, Identity};
use crate::values::Input;
use crate::yaml::{Entry, FieldPath, Mapping, Node, mapping};

pub(super) use crate::k8s::documents::is_manifest;

/// What was found in files.
#[derive(Clone, Debug, Default)]
pub struct Linted {
    /// The findings, in the order of their places.
    pub findings: Diagnostics,
    /// How many descriptions of a cluster and parts of one there were; without any, silence means nothing.
    pub seen: usize,
    /// Whose config keys could not be checked, each with the reason.
    pub unseen: Vec<String>,
    /// The same as sentences that can be said in Chinese.
    pub unseen_said: Vec<Sentence>,
    /// The files that have to become manifests first.
    pub left: Vec<(SourceId, Left)>,
    /// True when two of the files describe the same workload, so that they are not meant to run together.
    pub has_twins: bool,
}

/// Checks values, `RocketMQCluster` documents and manifests; those of several files are looked at together.
///
/// # Diagnostics
///
/// Those of [`checks::judge`] for manifests, and `INVALID_YAML`. For values, those of [`render()`](super::render()), and
/// those of the rendered manifests as warnings.
pub fn lint(sources: &Sources, files: &[SourceId]) -> Linted {
    judged(sources, files).done
}

/// As [`lint`], but returns `None` as soon as two files define the same workload.
#[cfg(feature = "cli")]
pub(crate) fn lint_unless_twins(sources: &Sources, files: &[SourceId]) -> Option<Linted> {
    let mut known = BTreeSet::new();
    let is_new = |file: &SourceId| {
        let (found, _) = super::access::discover(sources, &[*file]);
        let own: BTreeSet<String> = found.workloads.iter().map(|workload| workload.identity.key()).collect();
        own.into_iter().all(|key| known.insert(key))
    };
    (files.len() == 1 || files.iter().all(is_new)).then(|| lint(sources, files)).filter(|linted| !linted.has_twins)
}

/// As [`lint`], with what it was found in.
pub(super) fn judged<'a>(sources: &'a Sources, files: &[SourceId]) -> Seen<'a> {
    let (Seen { mut done, found, texts }, twice) = last_of_each(sources, files);
    done.findings.extend(twice);
    let model = Model::of_manifests(&found, sources);
    let places = found.workloads.iter().filter_map(|one| Some((one.identity.key(), one.location?.source)));
    let files: BTreeSet<(String, SourceId)> = places.collect();
    let names: BTreeSet<&String> = files.iter().map(|(name, _)| name).collect();
    done.has_twins = names.len() < files.len();
    let unsure = if done.seen == 0 { found.unsure.iter() } else { [].iter() };
    done.unseen_said
        .extend(unsure.map(|one| say!("{}: {}", one.identity, say!("nothing tells what `{}` runs", one.container))));
    done.findings.extend(checks::judge(&model));
    let judged = lint::judge(&found, sources, &texts.trees, &texts.loose);
    done.findings.extend(judged.findings);
    done.findings.extend(policies::findings(&found, &texts.trees));
    let claims = port_claims::all(sources, &found, &texts.documents, &texts.trees);
    done.findings.extend(port_clashes::findings(&found, &claims, &done.findings));
    done.seen += judged.unmounted;
    done.unseen_said.extend(judged.unseen);
    done.unseen = done.unseen_said.iter().map(Sentence::to_string).collect();
    done.findings = lint::causes(&done.findings);
    done.findings.sort();
    Seen { done, found, texts }
}

/// Returns what there is of RocketMQ in manifests, and what is wrong with its addresses.
pub(super) fn addresses(sources: &Sources, files: &[SourceId]) -> (Found, Diagnostics) {
    let Seen { mut done, found, texts } = look(sources, files, &BTreeSet::new());
    let mut wrong = lint::causes(&lint::judge(&found, sources, &texts.trees, &[]).findings);
    wrong.retain(lint::is_about_address);
    done.findings.extend(super::access::softened(&wrong));
    (found, done.findings)
}

/// Returns the cluster that manifests describe, with its live status and the lint findings that affect a failure.
///
/// # Diagnostics
/// `INVALID_YAML`.
pub(super) fn setup(sources: &Sources, files: &[SourceId]) -> Report<Setup> {
    let Seen { done, found, texts } = look(sources, files, &BTreeSet::new());
    let mut setup = Setup::of_manifests(&found, sources, &connectivity::clusters(&found, &texts.trees));
    let mut findings = checks::judge(setup.model());
    findings.extend(lint::judge(&found, sources, &texts.trees, &texts.loose).findings);
    setup.consider(&lint::causes(&findings), &lint::MESSAGE_LOSS);
    Report::done(setup).after(done.findings).sound()
}

/// Looks at the last of several objects with one name in one file: the others come to nothing.
fn last_of_each<'a>(sources: &'a Sources, files: &[SourceId]) -> (Seen<'a>, Diagnostics) {
    let seen = look(sources, files, &BTreeSet::new());
    let (mut later, mut twice, mut hidden) = (BTreeSet::new(), Diagnostics::new(), BTreeSet::new());
    for workload in seen.found.workloads.iter().rev().filter(|workload| workload.place.path == FieldPath::default()) {
        if !later.insert((workload.identity.key(), workload.location.map(|place| place.source))) {
            twice.push(lint::stands_twice(workload));
            hidden.insert(workload.place.document);
        }
    }
    if hidden.is_empty() {
        return (seen, twice);
    }
    drop(seen);
    (look(sources, files, &hidden), twice)
}

/// What was found in files, and their texts.
pub(super) struct Seen<'a> {
    pub(super) done: Linted,
    pub(super) found: Found,
    pub(super) texts: Texts<'a>,
}

/// The documents of the files, and the config files beside them.
#[derive(Default)]
pub(super) struct Texts<'a> {
    pub(super) documents: Vec<Document<'a>>,
    /// What stands in each of them. Behind them can stand a `ConfigMap` that is made of the config files, as kustomize
    /// makes it.
    pub(super) trees: Vec<Node>,
    loose: Vec<(Role, ConfigText)>,
}

impl Texts<'_> {
    /// Makes the only `ConfigMap` that is missing, and returns what it is.
    fn make(&mut self, missing: &[Identity]) -> Option<Identity> {
        let [missing] = missing else { return None };
        let entry = |(_, file): &(Role, ConfigText)| {
            let name = file.key.rsplit(['/', '\\']).next().unwrap_or_default().to_owned();
            (name, Node { value: file.text.value.as_str().into(), location: file.text.location })
        };
        let mut data = Mapping::new();
        for (key, value) in self.loose.iter().map(entry) {
            data.insert(Entry { key, key_location: value.location, value });
        }
        self.trees.push(Node::generated(mapping([("data", data.into())])));
        Some(missing.clone())
    }
}

fn look<'a>(sources: &'a Sources, files: &[SourceId], hidden: &BTreeSet<usize>) -> Seen<'a> {
    let mut lint = Lint {
        sources,
        hidden,
        done: Linted::default(),
        finder: Finder::default(),
        texts: Texts::default(),
        nameless: Diagnostics::new(),
    };
    for file in files {
        lint.file(*file);
    }
    let Lint { mut done, mut finder, mut texts, nameless, .. } = lint;
    if !texts.loose.is_empty()
        && let Some(map) = texts.make(&finder.missing_maps())
    {
        finder.add_map(texts.documents.len(), map);
    }
    let found = finder.finish(&mut |number| texts.trees.get(number).cloned());
    done.seen += found.parts.len();
    if !found.parts.is_empty() {
        done.findings.extend(nameless);
    }
    Seen { done, found, texts }
}

/// The API group of `KubeBlocks`, which runs RocketMQ in its own way.
const KUBEBLOCKS: &str = "apps.kubeblocks.io";

/// With so many keys that are not even misspelt, values are those of another chart.
const MOST_STRANGE: usize = 3;

fn is_strange(found: &Diagnostic) -> bool {
    found.code == code::UNKNOWN_KEY && !found.said.iter().any(Sentence::is_suggestion)
}

struct Lint<'a, 'h> {
    sources: &'a Sources,
    /// The numbers of the documents that are passed over.
    hidden: &'h BTreeSet<usize>,
    done: Linted,
    finder: Finder,
    texts: Texts<'a>,
    /// What stands in a file of others is none of our business.
    nameless: Diagnostics,
}

impl<'a> Lint<'a, '_> {
    fn file(&mut self, file: SourceId) {
        let text = self.sources.text(file);
        if self.is_config(file, text) {
            self.done.seen += 1;
            return;
        }
        let documents = match documents::split(file, text) {
            Ok(documents) => documents,
            Err(error) => return self.done.findings.extend(error),
        };
        let read: Vec<Result<Node, Diagnostics>> = documents.iter().map(Document::read).collect();
        let only = if let [Ok(node)] = read.as_slice() { Some(node) } else { None };
        let is_object = |node: &Node| is_manifest(node) || lint::is_config_map_without_kind(node);
        let is_values = !read.iter().flatten().any(is_object) && read.iter().all(Result::is_ok);
        // Some templates are YAML as they stand.
        let is_in_chart =
            self.sources.get(file).is_some_and(|source| source.name.split(['/', '\\']).any(|part| part == "templates"));
        let is_open = is_values || read.iter().any(Result::is_err) || (is_in_chart && text.contains("{{"));
        if is_open && let Some(left) = Left::of(text, only) {
            return self.done.left.push((file, left));
        }
        if is_values {
            let found = values::findings(self.sources, Input::File(file), only);
            let is_ours = read.iter().flatten().filter_map(Node::as_mapping).any(lint::has_signature);
            if !is_ours && found.iter().filter(|found| is_strange(found)).count() >= MOST_STRANGE {
                return self.done.left.push((file, Left::ChartValues));
            }
            self.done.seen += 1;
            return self.done.findings.extend(found);
        }
        for (document, node) in documents.into_iter().zip(read) {
            match node {
                Ok(node) => {
                    self.document(&document, &node);
                    self.texts.documents.push(document);
                    self.texts.trees.push(node);
                }
                Err(error) => self.done.findings.extend(error.iter().map(|found| found.clone().secret()).collect()),
            }
        }
    }

    /// Keeps a config file that stands alone, and looks at one with accounts.
    fn is_config(&mut self, file: SourceId, text: &str) -> bool {
        let location = Location { source: file, span: Span::new(0, text.len()) };
        let Some(name) = self.sources.get(file).map(|source| source.name.clone()) else { return false };
        let whole = Fact { value: text.to_owned(), field: name.clone(), location: Some(location), section: None };
        let config = ConfigText::new(&name, whole);
        if lint::is_accounts_file(text) {
            self.done.findings.extend(lint::accounts_file(self.sources, &config));
            return true;
        }
        let role = lint::config_alone(&config);
        self.texts.loose.extend(role.map(|role| (role, config)));
        role.is_some()
    }

    fn document(&mut self, document: &Document<'a>, node: &Node) {
        if self.hidden.contains(&self.texts.documents.len()) || lint::is_patch(node) {
            return;
        }
        self.finder.look(self.texts.documents.len(), document, node);
        for object in documents::objects(node) {
            self.nameless.extend(lint::without_version(&object).into_iter().collect());
            if object.identity.group() == KUBEBLOCKS && document.content().contains("rocketmq") {
                self.done.unseen_said.push(say!("{}: {}", object.identity, say!("KubeBlocks makes its Pods")));
            }
            match expand::own(&object) {
                Ok(Some(OwnObject::Cluster)) => {
                    self.done.seen += 1;
                    let input = Input::Document { source: document.source, span: document.location().span };
                    self.done.findings.extend(values::findings(self.sources, input, object.node.get("spec")));
                }
                Ok(_) => {}
                Err(error) => self.done.findings.extend(error),
            }
        }
    }
}
