//! Records the plan for one object: the changes of each pass, their effects, and the changes that were skipped.

use std::fmt;

use crate::diagnostic::{Message, msg};
use serde::{Serialize, Serializer};

use crate::diagnostic::redact::words::{FreeTextMasker, word_texts};
use crate::diagnostic::redact::{MASK, is_secret_name};
use crate::k8s::documents::{Identity, Object};
use crate::macros::string_enum;
use crate::values::schema::without_secrets;
use crate::yaml::edit::Change;
use crate::yaml::{FieldPath, Node, Step, Value, write};

string_enum! {
    /// The effect of applying a change to a running cluster.
    Effect {
        /// Nothing restarts.
        None = "none",
        /// A rolling restart of the workload's Pods.
        RollingRestart = "rolling-restart",
        /// Pods restart at the same time: all of one workload, or those of several workloads in one broker group.
        FullRestart = "full-restart",
        /// The field is immutable, so the API server rejects the change to an existing object.
        Immutable = "immutable",
    }
}

/// One change, as the report shows it. Values are on one line, truncated, and masked if they may be secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct PlannedChange {
    /// The name of the pass that planned the change.
    pub(crate) pass: &'static str,
    /// The field in the object, as the API server prints paths.
    pub(crate) path: Box<str>,
    /// The old value.
    pub(crate) before: Option<ChangeValue>,
    /// The new value.
    pub(crate) after: Option<ChangeValue>,
    /// The reason for the change, if `before` and `after` do not make it obvious.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) why: Option<Message>,
    /// The effect of the change on a running cluster.
    pub(crate) effect: Effect,
}

/// The old or new value of a [`PlannedChange`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ChangeValue {
    /// The value, in YAML's flow style.
    Text(Box<str>),
    /// The number of lines of a text that is too long to show.
    Lines(usize),
}

impl fmt::Display for ChangeValue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => out.write_str(text),
            Self::Lines(count) => write!(out, "text with {count} lines"),
        }
    }
}

impl Serialize for ChangeValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// An object that a pass adds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AddedObject {
    /// The name of the pass that added the object.
    pub(crate) pass: &'static str,
    /// The new object.
    pub(crate) identity: Identity,
    /// The effect of the new object on a running cluster.
    pub(crate) effect: Effect,
}

/// A change that a pass skipped.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Skipped {
    /// The name of the pass that skipped the change.
    pub(crate) pass: &'static str,
    /// The reason why the change was skipped, as the report prints it.
    pub(crate) why: Message,
}

/// Everything that is planned for one object.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ObjectPlan {
    /// The report entries for the changes, in order.
    pub(crate) planned: Vec<PlannedChange>,
    /// The changes that passes skipped, each with its reason.
    pub(crate) left: Vec<Skipped>,
    /// The report entries for the added objects, in order.
    pub(crate) added: Vec<AddedObject>,
    new_objects: Vec<Node>,
    changes: Vec<Change>,
    /// The object with all changes applied; `None` before the first change.
    changed: Option<Node>,
}

/// Records the field changes, added objects and skip reasons that one pass produces for one object.
#[derive(Debug, Default)]
pub(crate) struct Steps {
    /// Each field change, with its effect and an optional reason for the report.
    changes: Vec<(Change, Effect, Option<Message>)>,
    added: Vec<(Node, Effect)>,
    skip_reasons: Vec<Message>,
}

impl Steps {
    /// Sets a field.
    pub(crate) fn set(&mut self, path: FieldPath, value: impl Into<Value>, effect: Effect) {
        self.changes.push((Change::Set(path, Node::generated(value)), effect, None));
    }

    /// Sets a field, and records the reason for the report.
    pub(crate) fn set_because(
        &mut self,
        path: FieldPath,
        value: impl Into<Value>,
        effect: Effect,
        reason: impl Into<Message>,
    ) {
        self.changes.push((Change::Set(path, Node::generated(value)), effect, Some(reason.into())));
    }

    /// Removes a field.
    pub(crate) fn remove(&mut self, path: FieldPath, effect: Effect) {
        self.changes.push((Change::Remove(path), effect, None));
    }

    /// Removes a field, and records the reason for the report.
    pub(crate) fn remove_because(&mut self, path: FieldPath, effect: Effect, reason: impl Into<Message>) {
        self.changes.push((Change::Remove(path), effect, Some(reason.into())));
    }

    /// Adds an object after the current one. The pass must not add it again when it runs on its own output.
    pub(crate) fn add(&mut self, object: Node, effect: Effect) {
        self.added.push((object, effect));
    }

    /// Raises the effect of every change to at least a rolling restart if `is_watched` returns true.
    /// `is_watched` says whether Reloader watches the object, and so restarts Pods on every change.
    pub(super) fn mark_restart_if(&mut self, is_watched: impl FnOnce() -> bool) {
        if !self.changes.is_empty() && is_watched() {
            self.changes.iter_mut().for_each(|(_, effect, _)| *effect = (*effect).max(Effect::RollingRestart));
        }
    }

    /// Returns true if at least one planned change really alters `object`, and has an effect other than `Effect::None`.
    pub(super) fn restarts_pods(&self, object: &Node) -> bool {
        let is_new = |change: &Change| match change {
            Change::Set(path, value) => !object.at(path).is_some_and(|current| current.is_same(value)),
            _ => true,
        };
        self.changes.iter().any(|(change, effect, _)| *effect > Effect::None && is_new(change))
    }

    /// Drops all changes of the pass if one of them restarts Pods and `restart_risk` reports a risk.
    ///
    /// Changes that cause no restart are dropped too, because they may depend on the changes that do.
    pub(super) fn skip_risky_restart(&mut self, object: &Node, restart_risk: impl FnOnce() -> Option<Message>) {
        if !self.restarts_pods(object) {
            return;
        }
        if let Some(reason) = restart_risk() {
            self.changes.clear();
            self.skip(reason);
        }
    }

    /// Records that a change was skipped, with a reason for the report, such as `it has no volume for the store`.
    pub(crate) fn skip(&mut self, reason: impl Into<Message>) {
        self.skip_reasons.push(reason.into());
    }
}

impl ObjectPlan {
    /// Runs a pass on the result of the previous passes.
    pub(super) fn run(&mut self, pass: &'static str, object: &Object<'_>, run: impl FnOnce(&Object<'_>, &mut Steps)) {
        let mut steps = Steps::default();
        let current = Object { node: self.changed.as_ref().unwrap_or(object.node), ..object.clone() };
        run(&current, &mut steps);
        let skipped_changes = &mut self.left;
        skipped_changes.extend(steps.skip_reasons.into_iter().map(|reason| Skipped { pass, why: reason }));
        for (change, effect, reason) in steps.changes {
            self.apply(pass, object.node, change, effect, reason);
        }
        for (node, effect) in steps.added {
            self.added.push(AddedObject { pass, identity: Identity::from_object(&node), effect });
            self.new_objects.push(node);
        }
    }

    /// Applies and records one change. A no-op change is dropped, and a failed one is recorded as skipped.
    fn apply(&mut self, pass: &'static str, original: &Node, change: Change, effect: Effect, reason: Option<Message>) {
        let path = change.path().clone();
        let mut next = self.changed.take().unwrap_or_else(|| original.clone());
        let before = next.at(&path).cloned();
        if change.apply(&mut next).is_err() {
            let reason = msg!("`{}` cannot be set: a parent field is not a mapping", path);
            self.left.push(Skipped { pass, why: reason });
            self.changed = self.replay(original);
            return;
        }
        let after = next.at(&path).cloned();
        let is_same = match (&before, &after) {
            (Some(before), Some(after)) => before.is_same(after),
            (before, after) => before.is_none() && after.is_none(),
        };
        if !is_same {
            let display = |node: Option<&Node>| node.map(|node| format_masked_value(&path, node, before.as_ref()));
            self.planned.push(PlannedChange {
                pass,
                path: path.to_string().into(),
                before: display(before.as_ref()),
                after: display(after.as_ref()),
                why: reason,
                effect,
            });
            self.changes.push(change);
        }
        self.changed = Some(next);
    }

    /// Rebuilds the changed object from `original` and the recorded changes. This undoes a partly applied, failed
    /// change.
    fn replay(&self, original: &Node) -> Option<Node> {
        let mut node = original.clone();
        for change in &self.changes {
            change.apply(&mut node).ok()?;
        }
        Some(node)
    }

    /// Returns true if nothing was changed, added or skipped.
    pub(crate) fn is_empty(&self) -> bool {
        let Self { planned, left: skipped, added, .. } = self;
        planned.is_empty() && skipped.is_empty() && added.is_empty()
    }

    /// Returns the object with all changes applied; `None` if there are none.
    pub(crate) fn changed(&self) -> Option<&Node> {
        if self.changes.is_empty() { None } else { self.changed.as_ref() }
    }

    /// Returns the new objects.
    pub fn new_objects(&self) -> &[Node] {
        &self.new_objects
    }

    /// Returns the changes with their paths prefixed by `object_path`, the position of the object in its document.
    pub fn in_document(&self, object_path: &FieldPath) -> impl Iterator<Item = Change> {
        self.changes.iter().map(|change| change.with_prefix(object_path))
    }
}

/// The report truncates values after this many characters.
const MAX_VALUE_CHARS: usize = 200;

/// Formats a value on one line, with its secrets masked. `original` is the user's previous value of the field.
fn format_masked_value(path: &FieldPath, node: &Node, original: Option<&Node>) -> ChangeValue {
    let path_keys =
        || path.steps().iter().filter_map(|step| if let Step::Key(name) = step { Some(&**name) } else { None });
    if path_keys().any(is_secret_name) {
        return ChangeValue::Text(MASK.into());
    }
    if let Some(text) = node.as_str().filter(|text| text.contains('\n')) {
        return ChangeValue::Lines(text.lines().count());
    }
    let mut text = write::flow(&without_secrets(path_keys().next_back().unwrap_or_default(), node));
    // Commands and environment variables can hold secrets. Mask everything except the tokens that the pass added.
    let is_free_text = path_keys().any(|name| matches!(name, "args" | "command" | "env" | "lifecycle"));
    if is_free_text && let Some(original) = original {
        let original_text = write::flow(original);
        let is_added_by_pass = |word: &str| !original_text.contains(word) && !word.contains(MASK);
        let public_words = word_texts(&text).filter(|word| is_added_by_pass(word)).collect();
        text = FreeTextMasker { public_words, is_public_config_key: |_| false }.mask_text(&text);
    }
    if let Some((end, _)) = text.char_indices().nth(MAX_VALUE_CHARS) {
        text.replace_range(end.., "…");
    }
    ChangeValue::Text(text.into())
}
