//! Post-renders a `ResourceList`, the input that kustomize and kpt pass to a KRM function.
//!
//! Each item is processed like a YAML document. A `RocketMQCluster` that is marked as local config stays in the list,
//! followed by its objects. If it were removed, kustomize or kpt would delete its source file.

use std::collections::BTreeMap;

use super::change::{self, ChangedObject};
use super::expand;
use super::findings::nested_in_list_error;
use super::outcome::Expansion;
use super::walk::PostRenderer;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::k8s::documents::{self, Document, Identity, Object, Origin, ResourceList};
use crate::post_render::{Config, ObjectPlan, config};
use crate::render::patch;
use crate::values::resource::{self, RmqResource};
use crate::values::{self, Input};
use crate::yaml::edit::Change;
use crate::yaml::{self, Entry, FieldPath, Mapping, Node, Value};

/// Reads the post-render configuration from an optional file and from the `functionConfig` of a `ResourceList`.
///
/// # Diagnostics
///
/// Reports the diagnostics of [`config::load`], `CONTRADICTION` if the file and the `functionConfig` differ, and
/// `WRONG_KIND` for a `functionConfig` that is not for `rmq`.
#[doc(hidden)]
pub fn post_render_config(sources: &Sources, input: SourceId, file: Option<SourceId>) -> Report<Config> {
    let mut diagnostics = Diagnostics::new();
    let file_config = file.and_then(|file| config::load(sources, file).take(&mut diagnostics));
    let (location, function_report) = read_function_config(sources, input);
    let Some(function_report) = function_report else {
        return Report::ok(file_config.unwrap_or_default()).prepend(diagnostics).fail_on_errors();
    };
    let function_config = function_report.take(&mut diagnostics);
    let are_conflicting = file_config.is_some() && function_config.is_some() && file_config != function_config;
    if are_conflicting && let Some(file) = file {
        let message = "the functionConfig conflicts with the `--config` file";
        let at_file = Location { source: file, span: Span::new(0, 0) };
        let error = Diagnostic::error(code::CONTRADICTION, message).at(location).label(at_file, "the file");
        diagnostics.push(error.help("use only one of them, or make them identical"));
    }
    Report::ok(function_config.unwrap_or_default()).prepend(diagnostics).fail_on_errors()
}

/// Returns the location of the `functionConfig` and the configuration in it, if any.
fn read_function_config(sources: &Sources, input: SourceId) -> (Option<Location>, Option<Report<Config>>) {
    let text = sources.text(input);
    let list = documents::resource_list(input, text);
    let node = list.as_ref().and_then(ResourceList::function_config);
    let Some(node) = node else { return (None, None) };
    let identity = Identity::from_object(node);
    let report = match (identity.api_version.as_str(), identity.kind.as_str()) {
        (config::API_VERSION, config::KIND) => Some(config::read(node, sources)),
        // A `RocketMQCluster` is a cluster to render, and holds no post-render configuration.
        (values::API_VERSION, values::KIND) => None,
        // kustomize passes an empty ConfigMap if a function has no configuration.
        ("v1", "ConfigMap") if has_no_data(node.get("data")) => None,
        _ => Some(Report::failed(wrong_config_kind_error(node, &identity))),
    };
    (node.location, report)
}

/// Returns true if a ConfigMap's `data` is missing, null or an empty mapping.
fn has_no_data(data: Option<&Node>) -> bool {
    data.is_none_or(|data| match &data.value {
        Value::Null => true,
        Value::Mapping(mapping) => mapping.is_empty(),
        _ => false,
    })
}

fn wrong_config_kind_error(node: &Node, identity: &Identity) -> Diagnostic {
    let message = msg!("`rmq` does not support this functionConfig: {}", identity.to_message());
    let location = node.get("kind").and_then(|kind| kind.location).or(node.location);
    Diagnostic::error(code::WRONG_KIND, message).at(location).path("functionConfig").help(msg!(
        "use kind `{}` or `{}` with apiVersion `{}`",
        config::KIND,
        values::KIND,
        values::API_VERSION
    ))
}

/// Returns the `RocketMQCluster` objects of a `ResourceList` as values inputs.
pub(super) fn cluster_inputs(list: &ResourceList<'_>) -> Vec<Input> {
    let all = list.items().iter().chain(list.function_config());
    all.filter(|node| is_cluster(node)).map(|node| to_values_input(list, node)).collect()
}

fn is_cluster(node: &Node) -> bool {
    let identity = Identity::from_object(node);
    identity.api_version == values::API_VERSION && identity.kind == values::KIND
}

fn to_values_input(list: &ResourceList<'_>, node: &Node) -> Input {
    Input::Item { source: list.document.source, node: node.clone() }
}

/// Returns the `functionConfig` if it is a `RocketMQCluster`, as it is for a kustomize generator.
/// Returns `None` if the same cluster is also one of the items.
fn function_config_cluster<'a>(list: &'a ResourceList<'_>) -> Option<&'a Node> {
    let node = list.function_config().filter(|node| is_cluster(node))?;
    let identity = Identity::from_object(node);
    let is_also_an_item = list.items().iter().any(|item| Identity::from_object(item) == identity);
    if is_also_an_item { None } else { Some(node) }
}

/// The planned changes to the items of a `ResourceList`.
#[derive(Default)]
struct ItemChanges {
    /// The whole-item changes by item index: a removal, a replacement or an expansion. `None` keeps the item as it is.
    /// The passes skip all of these items.
    replaced: BTreeMap<usize, Option<Change>>,
    /// The objects to append to the list.
    appended: Vec<Node>,
    /// The passes' plans, by item.
    plans: Vec<(FieldPath, Identity, ObjectPlan)>,
}

impl PostRenderer<'_> {
    /// Post-renders the items of a `ResourceList`.
    pub(super) fn process_resource_list(&mut self, documents: &[Document<'_>], list: &ResourceList<'_>) {
        for document in documents {
            if let Ok(node) = document.read() {
                self.finder.add_document(document.index, document, &node);
            }
        }
        self.finish_discovery(documents);
        let mut items = ItemChanges::default();
        for (index, item) in list.items().iter().enumerate() {
            match self.classify_item(item) {
                None => {}
                Some(RmqResource::Sentinel) => {
                    items.replaced.insert(index, Some(Change::Remove(ResourceList::item_path(index))));
                }
                Some(RmqResource::Cluster) => self.expand_item(list, Some(index), item, &mut items),
            }
        }
        if let Some(node) = function_config_cluster(list) {
            self.expand_item(list, None, node, &mut items);
        }
        for (index, item) in list.items().iter().enumerate() {
            if !items.replaced.contains_key(&index) {
                self.plan_item_changes(index, item, &mut items);
            }
        }
        self.write_list(list, items);
    }

    /// Returns which `rmq` resource an item is; `None` for any other item.
    fn classify_item(&mut self, item: &Node) -> Option<RmqResource> {
        // The post-render configuration is in the API group of `rmq`, but must not be reported as an unknown kind.
        if Identity::from_object(item).kind == config::KIND && documents::is_local_config(item) {
            return None;
        }
        for object in documents::objects(item) {
            match resource::classify(&object) {
                Err(error) => self.diagnostics.extend(error),
                Ok(None) => {}
                // A non-empty path means that the object is nested in a `List`.
                Ok(Some(_)) if !object.path.steps().is_empty() => self.diagnostics.push(nested_in_list_error(&object)),
                Ok(Some(resource)) => return Some(resource),
            }
        }
        None
    }

    /// Renders a `RocketMQCluster`, and plans where its objects go.
    ///
    /// `index` is the cluster's position among the items, or `None` if the cluster is the `functionConfig`.
    /// The rendered objects normally replace the cluster's item. An item that is marked as local config is kept, and
    /// the objects are inserted after that item. The objects of a `functionConfig` go at the end of the list.
    fn expand_item(&mut self, list: &ResourceList<'_>, index: Option<usize>, node: &Node, items: &mut ItemChanges) {
        let add_test_hook = false;
        let expanded =
            expand::expand(self.sources, to_values_input(list, node), self.release, self.config, add_test_hook);
        let expanded = expanded.take(&mut self.diagnostics).unwrap_or_default();
        let (identity, origin) = (Identity::from_object(node), Origin::default());
        self.diagnostics.extend(self.used_names_and_ports.register(node, &origin, &expanded));
        self.result.expanded.push(Expansion {
            identity,
            origin,
            objects: expand::qualified_names(&expanded.objects),
            anew: None,
        });
        let trees = expanded.objects.iter().filter_map(|object| patch::parse_without_locations(&object.text));
        let mut objects: Vec<Node> = self
            .without_hardening(|renderer| trees.flat_map(|object| renderer.apply_passes_to_object(object)).collect());
        let keeps_cluster_item = index.is_none() || documents::is_local_config(node);
        if keeps_cluster_item {
            // If the list already has an object from an earlier run, update that item instead of adding a duplicate.
            objects.retain(|object| !update_existing_item(list, object, items));
        }
        let Some(index) = index else { return items.appended.append(&mut objects) };
        let path = ResourceList::item_path(index);
        let change = if keeps_cluster_item {
            (!objects.is_empty()).then_some(Change::Follow(path, objects))
        } else {
            Some(Change::Replace(path, objects))
        };
        items.replaced.insert(index, change);
    }

    /// Runs the passes on a rendered object. Returns the changed object, followed by the objects that the passes add.
    fn apply_passes_to_object(&mut self, object: Node) -> Vec<Node> {
        let (identity, path) = (Identity::from_object(&object), FieldPath::root());
        let plan = self.plan(&Object { identity: identity.clone(), path: path.clone(), node: &object });
        let mut changed = object.clone();
        let is_applied = plan.in_document(&path).try_for_each(|change| change.apply(&mut changed)).is_ok();
        let mut objects = vec![if is_applied { changed } else { object }];
        objects.extend_from_slice(plan.new_objects());
        self.record_changed_object(identity, plan, None);
        objects
    }

    /// Plans the changes to a third-party item.
    fn plan_item_changes(&self, index: usize, item: &Node, items: &mut ItemChanges) {
        for object in documents::objects(item) {
            // Use the object's path within the `ResourceList`, because the inventory is keyed by that path.
            let object = Object { path: ResourceList::item_path(index).join(&object.path), ..object };
            let plan = self.plan(&object);
            items.appended.extend_from_slice(plan.new_objects());
            items.plans.push((object.path, object.identity, plan));
        }
    }

    /// Applies the planned changes to the list, and appends the result to the output.
    fn write_list(&mut self, list: &ResourceList<'_>, items: ItemChanges) {
        let ItemChanges { replaced, appended, plans } = items;
        let mut changes: Vec<Change> = plans.iter().flat_map(|(path, _, plan)| plan.in_document(path)).collect();
        // Apply changes in descending index order, so that the remaining indices stay valid.
        let count = list.items().len();
        if !appended.is_empty() {
            let is_replaced = |index: usize| replaced.get(&index).is_some_and(Option::is_some);
            match count.checked_sub(1) {
                None => changes.push(Change::Set(FieldPath::root().key("items"), Node::generated(appended))),
                // The last item is itself changed or removed, so insert at the end of the list, not after that item.
                Some(last_index) if is_replaced(last_index) => {
                    let insert_at_end = |object| Change::Insert(ResourceList::item_path(count), object);
                    changes.extend(appended.into_iter().rev().map(insert_at_end));
                }
                Some(last_index) => changes.push(Change::Follow(ResourceList::item_path(last_index), appended)),
            }
        }
        changes.extend(replaced.into_values().rev().flatten());
        let edited = match change::write_changes(&list.document, &list.node, &changes) {
            Ok(edited) => edited,
            Err(errors) => {
                self.diagnostics.extend(errors);
                None
            }
        };
        let reserialize_reason = edited.as_ref().and_then(|edited| edited.anew);
        self.result.expanded.iter_mut().for_each(|expansion| expansion.anew = reserialize_reason);
        for (_, identity, plan) in plans {
            self.record_changed_object(identity, plan, reserialize_reason);
        }
        self.copy_input(Span { start: 0, end: list.document.span().start });
        self.append_edited(&list.document, edited);
        let text = self.sources.text(list.document.source);
        self.copy_input(Span::new(list.document.span().range().end, text.len()));
    }

    fn record_changed_object(
        &mut self,
        identity: Identity,
        plan: ObjectPlan,
        reserialize_reason: Option<yaml::edit::CannotEdit>,
    ) {
        self.result.objects.extend(ChangedObject::from_plan(identity, Origin::default(), plan, reserialize_reason));
    }
}

/// Updates the item that an earlier run of `rmq` rendered for this object. Returns false if there is no such item.
fn update_existing_item(list: &ResourceList<'_>, object: &Node, items: &mut ItemChanges) -> bool {
    let expected = Identity::from_object(object);
    let is_same_object = |item: &Node| {
        let actual = Identity::from_object(item);
        actual.is_kind(expected.group(), &expected.kind)
            && actual.name == expected.name
            && actual.namespace == expected.namespace
    };
    let Some(index) = list.items().iter().position(is_same_object) else { return false };
    let Some(item) = list.items().get(index) else { return false };
    let new = with_tool_annotations(object, item);
    let change = (!new.is_same(item)).then(|| Change::Set(ResourceList::item_path(index), new));
    items.replaced.insert(index, change);
    true
}

/// Returns a copy of `object` with the tracking annotations of `item`.
/// kustomize and kpt use these annotations to record an item's file, index and ID.
fn with_tool_annotations(object: &Node, item: &Node) -> Node {
    let mut new = object.clone();
    let path = FieldPath::from(["metadata", "annotations"]);
    let existing = item.at(&path).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
    for Entry { key, value, .. } in existing.filter(|entry| documents::is_internal_annotation(&entry.key)) {
        // Metadata of an object that `rmq` rendered is a mapping, so this cannot fail.
        let _ = Change::Set(path.clone().key(key), value.clone()).apply(&mut new);
    }
    new
}
