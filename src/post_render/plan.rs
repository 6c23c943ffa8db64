//! What passes want to do with one object: changes with what they cost, and what was left alone.

use crate::diagnostic::{Sentence, say};
use serde::Serialize;

use crate::diagnostic::redact::words::{Words, word_texts};
use crate::diagnostic::redact::{MASK, is_name};
use crate::k8s::documents::{Identity, Object};
use crate::macros::words;
use crate::values::schema::without_secrets;
use crate::yaml::edit::Change;
use crate::yaml::{FieldPath, Node, Step, Value, write};

words! {
    /// What a change costs when it is applied to a running cluster.
    Effect {
        /// Nothing restarts.
        None = "none",
        /// The Pods of the workload restart one after another.
        RollingRestart = "rolling-restart",
        /// Pods restart at the same time: all of a workload, or those of several with members of one group.
        FullRestart = "full-restart",
        /// The API server refuses it on an object that is there already.
        Immutable = "immutable",
    }
}

/// One change of an object, as the report tells it: values are on one line, cut, and masked when they may be secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Planned {
    /// The pass that wants it.
    pub pass: &'static str,
    /// The field in the object, as the API server prints paths.
    pub path: Box<str>,
    /// What stood there.
    pub before: Option<Box<str>>,
    /// What stands there now.
    pub after: Option<Box<str>>,
    /// Why, as a clause, where the values do not tell it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<Sentence>,
    /// What it costs.
    pub effect: Effect,
}

/// An object that a pass puts beside one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Added {
    /// The pass that wants it.
    pub pass: &'static str,
    /// The new object.
    pub identity: Identity,
    /// What it costs.
    pub effect: Effect,
}

/// Something that a pass did not touch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Left {
    /// The pass.
    pub pass: &'static str,
    /// Why, as a clause.
    pub why: Sentence,
}

/// Everything that is planned for one object.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// What the report tells of the changes, in order.
    pub planned: Vec<Planned>,
    /// What was left alone.
    pub left: Vec<Left>,
    /// What the report tells of new objects, in order.
    pub added: Vec<Added>,
    new_objects: Vec<Node>,
    changes: Vec<Change>,
    /// The object with all changes made; absent while there is none.
    changed: Option<Node>,
}

/// What one pass does with an object.
#[derive(Debug, Default)]
pub struct Steps {
    changes: Vec<(Change, Effect, Option<Sentence>)>,
    added: Vec<(Node, Effect)>,
    left: Vec<Sentence>,
}

impl Steps {
    /// Gives a field a value.
    pub fn set(&mut self, path: FieldPath, value: impl Into<Value>, effect: Effect) {
        self.changes.push((Change::Set(path, Node::generated(value)), effect, None));
    }

    /// Gives a field a value, and says why, as a clause.
    pub fn set_because(&mut self, path: FieldPath, value: impl Into<Value>, effect: Effect, why: impl Into<Sentence>) {
        self.changes.push((Change::Set(path, Node::generated(value)), effect, Some(why.into())));
    }

    /// Takes a field away.
    pub fn remove(&mut self, path: FieldPath, effect: Effect) {
        self.changes.push((Change::Remove(path), effect, None));
    }

    /// Takes a field away, and says why, as a clause.
    pub fn remove_because(&mut self, path: FieldPath, effect: Effect, why: impl Into<Sentence>) {
        self.changes.push((Change::Remove(path), effect, Some(why.into())));
    }

    /// Puts a new object behind this one; the second time the pass must not want it again.
    pub fn add(&mut self, object: Node, effect: Effect) {
        self.added.push((object, effect));
    }

    /// Lets changes count as a restart that restart nothing by themselves, if something else restarts Pods for them.
    pub(super) fn restart_if(&mut self, is_watched: impl FnOnce() -> bool) {
        if !self.changes.is_empty() && is_watched() {
            self.changes.iter_mut().for_each(|(_, effect, _)| *effect = (*effect).max(Effect::RollingRestart));
        }
    }

    /// Returns true when one of the changes is new for an object, and restarts Pods.
    pub(super) fn restarts(&self, object: &Node) -> bool {
        let is_new = |change: &Change| match change {
            Change::Set(path, value) => !object.at(path).is_some_and(|found| found.is_same(value)),
            _ => true,
        };
        self.changes.iter().any(|(change, effect, _)| *effect > Effect::None && is_new(change))
    }

    /// Leaves all changes out when one of them restarts Pods that must not, for the reason that is returned: whatever
    /// restarts nothing may make sense only together with the others.
    pub(super) fn spare(&mut self, object: &Node, must_not: impl FnOnce() -> Option<Sentence>) {
        if !self.restarts(object) {
            return;
        }
        if let Some(why) = must_not() {
            self.changes.clear();
            self.leave(why);
        }
    }

    /// Leaves the object alone and says why, as a clause: `it has no volume for the store`.
    pub fn leave(&mut self, why: impl Into<Sentence>) {
        self.left.push(why.into());
    }
}

impl Plan {
    /// Lets a pass look at the object as the passes before it left it.
    pub(super) fn run(&mut self, pass: &'static str, object: &Object<'_>, run: impl FnOnce(&Object<'_>, &mut Steps)) {
        let mut steps = Steps::default();
        let current = Object { node: self.changed.as_ref().unwrap_or(object.node), ..object.clone() };
        run(&current, &mut steps);
        self.left.extend(steps.left.into_iter().map(|why| Left { pass, why }));
        for (change, effect, why) in steps.changes {
            self.take(pass, object.node, change, effect, why);
        }
        for (node, effect) in steps.added {
            self.added.push(Added { pass, identity: Identity::of(&node), effect });
            self.new_objects.push(node);
        }
    }

    fn take(&mut self, pass: &'static str, original: &Node, change: Change, effect: Effect, why: Option<Sentence>) {
        let path = change.path().clone();
        let mut next = self.changed.take().unwrap_or_else(|| original.clone());
        let before = next.at(&path).cloned();
        if change.apply(&mut next).is_err() {
            let why = say!("`{}` cannot be set: something on the way to it is no mapping", path);
            self.left.push(Left { pass, why });
            self.changed = self.replay(original);
            return;
        }
        let after = next.at(&path).cloned();
        let is_same = match (&before, &after) {
            (Some(before), Some(after)) => before.is_same(after),
            (before, after) => before.is_none() && after.is_none(),
        };
        if !is_same {
            let shown = |node: Option<&Node>| node.map(|node| shown(&path, node, before.as_ref()).into());
            let (before, after) = (shown(before.as_ref()), shown(after.as_ref()));
            self.planned.push(Planned { pass, path: path.to_string().into(), before, after, why, effect });
            self.changes.push(change);
        }
        self.changed = Some(next);
    }

    /// Makes the changes that are planned so far anew: one that failed may have been made in part.
    fn replay(&self, original: &Node) -> Option<Node> {
        let mut node = original.clone();
        let made = self.changes.iter().try_for_each(|change| change.apply(&mut node));
        made.ok().map(|()| node)
    }

    /// Returns true when nothing is changed and nothing was left alone.
    pub fn is_empty(&self) -> bool {
        self.planned.is_empty() && self.left.is_empty() && self.added.is_empty()
    }

    /// Returns the object with all changes made; nothing while there is none.
    pub fn changed(&self) -> Option<&Node> {
        if self.changes.is_empty() { None } else { self.changed.as_ref() }
    }

    /// Returns the new objects.
    pub fn new_objects(&self) -> &[Node] {
        &self.new_objects
    }

    /// Returns the changes for the document in which the object stands at `place`.
    pub fn in_document(&self, place: &FieldPath) -> impl Iterator<Item = Change> {
        self.changes.iter().map(|change| change.below(place))
    }
}

/// Longer values are cut: a report is read, not applied.
const LONGEST_VALUE: usize = 200;

/// Returns a value on one line, with its secrets masked. `original` is what the user wrote in its place.
fn shown(path: &FieldPath, node: &Node, original: Option<&Node>) -> String {
    let names = || path.steps().iter().filter_map(|step| if let Step::Key(name) = step { Some(&**name) } else { None });
    if names().any(is_name) {
        return MASK.to_owned();
    }
    if let Some(text) = node.as_str().filter(|text| text.contains('\n')) {
        return format!("a text of {} lines", text.lines().count());
    }
    let mut text = write::flow(&without_secrets(names().next_back().unwrap_or_default(), node));
    // In commands and variables, only the words that the pass added are known to be safe.
    if let Some(original) =
        original.filter(|_| names().any(|name| matches!(name, "args" | "command" | "env" | "lifecycle")))
    {
        let original = write::flow(original);
        let public = word_texts(&text).filter(|word| !original.contains(word) && !word.contains(MASK)).collect();
        text = Words { public, is_setting: |_| false }.hide(&text);
    }
    match text.char_indices().nth(LONGEST_VALUE) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text,
    }
}
