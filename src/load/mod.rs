//! Loads input files for analysis: classifies each file, parses it once, and runs discovery on the manifests.
//!
//! Lint, connectivity, survival and the diagram all start from [`load`]. `plan` and `post-render` use a [`Finder`]
//! directly, to avoid keeping every parsed document in memory.

pub(crate) mod input_kind;
pub(crate) mod kind;
#[cfg(feature = "cli")]
pub(crate) mod relevance;
pub(crate) mod rendered;

use std::collections::BTreeSet;

use self::input_kind::InputKind;
use self::kind::SkippedFile;
use crate::cluster::{Fact, Role};
use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::discovery::{ConfigText, DetailLevel, Finder, Inventory, Workload};
use crate::k8s::documents::{self, Document, is_manifest};
use crate::yaml::{Entry, Mapping, Node, mapping};

/// Parsed input files, and the RocketMQ components in them.
#[derive(Default)]
pub(crate) struct LoadedInput<'a> {
    /// The classified documents and files, in input order.
    pub(crate) items: Vec<InputItem>,
    /// The valid documents of all manifest files, indexed by `ObjectPath::document`.
    pub(crate) documents: Vec<Document<'a>>,
    /// The parsed YAML of each document, optionally followed by a ConfigMap generated from `config_files`.
    pub(crate) trees: Vec<Node>,
    /// Standalone config files such as `broker.conf`, each with the role that reads it.
    pub(crate) config_files: Vec<(Role, ConfigText)>,
    pub(crate) inventory: Inventory,
}

/// One document of a manifest file, or a whole file of another type.
pub(crate) enum InputItem {
    /// A manifest, by its index in [`LoadedInput::documents`].
    Manifest(usize),
    /// A kustomize patch. Discovery skips it, because it is an incomplete workload.
    Patch,
    /// A file or document that is not valid YAML, or a file for another command.
    Invalid(Diagnostics),
    /// A YAML file without Kubernetes objects, with its parsed documents: Helm values of `rmq` or of another chart.
    Values(SourceId, Vec<Node>),
    /// A file in [`LoadedInput::config_files`].
    ConfigFile,
    /// An ACL file such as `plain_acl.yml`.
    AclFile(Box<ConfigText>),
    /// A file that has to be rendered first, such as a Helm template.
    Skipped(SourceId, SkippedFile),
}

/// Loads files of any type. Their manifests are analysed together.
pub(crate) fn load<'a>(sources: &'a Sources, files: &[SourceId]) -> LoadedInput<'a> {
    let mut loaded = LoadedInput::default();
    for file in files {
        loaded.add_file(sources, *file);
    }
    loaded.run_discovery();
    loaded
}

/// Treats every file as manifests, and returns the inventory with the parsed documents.
///
/// Unlike [`load`], this does not classify files, and it drops invalid documents and patches silently.
pub(crate) fn discover(sources: &Sources, files: &[SourceId]) -> (Inventory, Vec<Node>) {
    let (mut finder, mut trees) = (Finder::default(), Vec::new());
    for document in files.iter().filter_map(|file| documents::split(*file, sources.text(*file)).ok()).flatten() {
        let Some(tree) = document.read().ok().filter(|tree| !kind::is_patch(tree)) else { continue };
        finder.add_document(trees.len(), &document, &tree);
        trees.push(tree);
    }
    (finder.finish(&mut |index| trees.get(index).cloned()), trees)
}

impl<'a> LoadedInput<'a> {
    /// Returns the inventory and the parsed documents, so that the caller need not run [`discover`] on the same files.
    /// Returns `None` if the input has items other than manifests and invalid YAML, because [`discover`] would then
    /// give a different result.
    pub(crate) fn into_discovered(self) -> Option<(Inventory, Vec<Node>)> {
        let equals_discover_result =
            self.items.iter().all(|item| matches!(item, InputItem::Manifest(_) | InputItem::Invalid(_)));
        equals_discover_result.then_some((self.inventory, self.trees))
    }

    /// Removes each workload that a later document of the same file redefines. Returns them in reverse input order.
    ///
    /// `kubectl apply` keeps the last definition too. Items of a `List` are not removed.
    pub(crate) fn remove_redefined_workloads(&mut self) -> Vec<Workload> {
        let mut defined_later = BTreeSet::new();
        let mut overridden: Vec<Workload> = Vec::new();
        for workload in self.inventory.workloads.iter().rev() {
            let is_whole_document = workload.place.path.steps().is_empty();
            let file = workload.location.map(|location| location.source);
            if is_whole_document && !defined_later.insert((&workload.identity, file)) {
                overridden.push(workload.clone());
            }
        }
        if !overridden.is_empty() {
            let indexes: BTreeSet<_> = overridden.iter().map(|workload| workload.place.document).collect();
            self.items.retain(|item| !matches!(item, InputItem::Manifest(index) if indexes.contains(index)));
            self.run_discovery();
        }
        overridden
    }

    /// Classifies one input file, and appends an item for the whole file or for each of its documents.
    fn add_file(&mut self, sources: &'a Sources, file: SourceId) {
        let (name, text) = (sources.get(file).map_or("", |source| &source.name), sources.text(file));
        if let Some(kind) = InputKind::detect_non_deployment(text) {
            return self.items.push(InputItem::Invalid(kind.misplaced_error(name, text).into()));
        }
        if sources.get(file).is_some() && self.try_add_config_file(file, name, text) {
            return;
        }
        let documents = match documents::split(file, text) {
            Ok(documents) => documents,
            Err(errors) => return self.items.push(InputItem::Invalid(errors)),
        };
        let parsed: Vec<Result<Node, Diagnostics>> = documents.iter().map(Document::read).collect();
        let only_tree = if let [Ok(tree)] = parsed.as_slice() { Some(tree) } else { None };
        let has_errors = parsed.iter().any(Result::is_err);
        let is_object = |tree: &Node| is_manifest(tree) || kind::is_config_map_without_kind(tree);
        let is_values = !has_errors && !parsed.iter().flatten().any(is_object);
        // Some Helm templates are valid YAML before they are rendered.
        let may_be_template = name.split(['/', '\\']).any(|segment| segment == "templates") && text.contains("{{");
        if (is_values || has_errors || may_be_template)
            && let Some(reason) = SkippedFile::classify(text, only_tree)
        {
            return self.items.push(InputItem::Skipped(file, reason));
        }
        if is_values {
            return self.items.push(InputItem::Values(file, parsed.into_iter().flatten().collect()));
        }
        for (document, tree) in documents.into_iter().zip(parsed) {
            match tree {
                Ok(tree) => {
                    self.items.push(if kind::is_patch(&tree) {
                        InputItem::Patch
                    } else {
                        InputItem::Manifest(self.trees.len())
                    });
                    self.documents.push(document);
                    self.trees.push(tree);
                }
                // Secrets in an unparsable document cannot be redacted, so its errors show no source excerpt.
                Err(errors) => {
                    self.items.push(InputItem::Invalid(errors.iter().map(|error| error.clone().secret()).collect()));
                }
            }
        }
    }

    /// Adds a RocketMQ config file or ACL file. Returns false for any other file.
    fn try_add_config_file(&mut self, file: SourceId, name: &str, text: &str) -> bool {
        let location = Some(Location { source: file, span: Span::new(0, text.len()) });
        let config =
            ConfigText::new(name, Fact { value: text.to_owned(), field: name.to_owned(), location, section: None });
        if kind::is_acl_file(text) {
            self.items.push(InputItem::AclFile(Box::new(config)));
            return true;
        }
        let Some(role) = kind::standalone_config_role(&config) else { return false };
        self.items.push(InputItem::ConfigFile);
        self.config_files.push((role, config));
        true
    }

    /// Rebuilds `inventory` from the manifests in `items`.
    fn run_discovery(&mut self) {
        // Discard the result of an earlier run, including its generated ConfigMap.
        self.inventory = Inventory::default();
        self.trees.truncate(self.documents.len());
        let mut finder = Finder::with_detail(DetailLevel::Analysis);
        for item in &self.items {
            if let InputItem::Manifest(index) = *item
                && let Some((document, tree)) = self.documents.get(index).zip(self.trees.get(index))
            {
                finder.add_document(index, document, tree);
            }
        }
        // If exactly one mounted ConfigMap is missing, assume that kustomize generates it from the config files.
        if !self.config_files.is_empty()
            && let [missing] = finder.missing_maps().as_slice()
        {
            finder.add_map(self.trees.len(), missing.clone());
            self.trees.push(generate_config_map(&self.config_files));
        }
        self.inventory = finder.finish(&mut |index| self.trees.get(index).cloned());
    }
}

/// Builds the `data` of a ConfigMap as kustomize does: each key is a file name without its directory.
fn generate_config_map(files: &[(Role, ConfigText)]) -> Node {
    let mut data = Mapping::new();
    for (_, file) in files {
        let key = file.key.rsplit(['/', '\\']).next().unwrap_or_default().to_owned();
        let value = Node { value: file.text.value.as_str().into(), location: file.text.location };
        data.insert(Entry { key, key_location: value.location, value });
    }
    Node::generated(mapping([("data", data.into())]))
}
