//! What passes make of one document.

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::k8s::documents::{self, CannotWrite, Document, Identity, Object, Origin, Written};
use crate::post_render::{self, Added, Context, Left, Pass, Plan, Planned};
use crate::yaml::edit::{CannotEdit, Change};
use crate::yaml::{FieldPath, Node, write};

/// An object that passes looked at.
#[derive(Clone, Debug)]
pub struct Changed {
    /// The object.
    pub identity: Identity,
    /// Where its document came from.
    pub origin: Origin,
    /// What was changed.
    pub changes: Vec<Planned>,
    /// What was put beside it.
    pub added: Vec<Added>,
    /// What was left alone.
    pub left: Vec<Left>,
    /// Why its document was written anew instead of in place, if it was.
    pub anew: Option<CannotEdit>,
}

impl Changed {
    /// Returns what a plan has made of an object; nothing when it did not look at it.
    pub(super) fn of(identity: Identity, origin: Origin, plan: Plan, anew: Option<CannotEdit>) -> Option<Self> {
        let (is_empty, anew) = (plan.is_empty(), anew.filter(|_| !plan.planned.is_empty()));
        let Plan { planned: changes, added, left, .. } = plan;
        (!is_empty).then_some(Self { identity, origin, changes, added, left, anew })
    }
}

/// What becomes of a document.
pub(super) struct Outcome<'a> {
    /// Its changes; nothing when there is none.
    pub(super) written: Option<Written<'a>>,
    /// The documents that follow it, each with the separator line before it.
    pub(super) added: String,
    /// What the report tells.
    pub(super) objects: Vec<Changed>,
}

/// Plans and writes the changes of a document.
///
/// # Errors
///
/// Nothing is returned that would not be read back as planned.
pub(super) fn change<'a>(
    passes: &[&'static Pass],
    context: &Context<'_>,
    document: &Document<'a>,
    node: &Node,
) -> Result<Outcome<'a>, Diagnostics> {
    let objects = documents::objects(node);
    let plans: Vec<Plan> = objects.iter().map(|object| post_render::plan(passes, context, object)).collect();
    let origin = Origin::of(document, node);
    let mut changes: Vec<Change> = Vec::new();
    let mut added = String::new();
    let mut appended = BTreeMap::new();
    for (object, plan) in objects.iter().zip(&plans) {
        changes.extend(plan.in_document(&object.path));
        if object.path.steps().is_empty() {
            added.extend(plan.new_objects().iter().map(|new| behind(document, &origin, new)));
        } else {
            changes.extend(in_list(node, object, plan.new_objects(), &mut appended));
        }
    }
    let written = written(document, node, &changes)?;
    let anew = written.as_ref().and_then(|written| written.anew);
    let report = |(object, plan): (&Object<'_>, Plan)| Changed::of(object.identity.clone(), origin.clone(), plan, anew);
    let objects = objects.iter().zip(plans).filter_map(report).collect();
    Ok(Outcome { written, added, objects })
}

/// Writes the changes of a document; nothing when there is none.
///
/// # Errors
///
/// As of [`change`].
pub(super) fn written<'a>(
    document: &Document<'a>,
    node: &Node,
    changes: &[Change],
) -> Result<Option<Written<'a>>, Diagnostics> {
    if changes.is_empty() {
        return Ok(None);
    }
    documents::rewrite(document, node, changes).map(Some).map_err(|error| not_read_back(document, error))
}

/// Appends new objects to the list in which their neighbour stands: what was one document stays one.
///
/// `appended` holds the length that each list has by now.
fn in_list(document: &Node, object: &Object<'_>, new: &[Node], appended: &mut BTreeMap<String, usize>) -> Vec<Change> {
    let mut list = object.path.clone();
    list.pop();
    let before = document.at(&list).and_then(Node::as_sequence).map_or(0, <[Node]>::len);
    let end = appended.entry(list.to_string()).or_insert(before);
    let append = |node: &Node| {
        *end += 1;
        Change::Set(list.clone().index(*end - 1), node.clone())
    };
    new.iter().map(append).collect()
}

/// Returns a new document that Helm takes for one of the same template.
fn behind(document: &Document<'_>, origin: &Origin, new: &Node) -> String {
    let mut new = new.clone();
    if let Some(filename) = &origin.filename {
        let path = FieldPath::from(["metadata", "annotations", Origin::FILENAME]);
        // The object is a mapping with metadata, so there is a way.
        let _ = Change::Set(path, Node::generated(filename.as_str())).apply(&mut new);
    }
    let source = origin.source.as_ref().map(|source| format!("# Source: {source}\n")).unwrap_or_default();
    write::with_line_ends_of(document.content(), format!("---\n{source}{}", write::document(&new)))
}

fn not_read_back(document: &Document<'_>, error: CannotWrite) -> Diagnostics {
    let (code, help) = match error {
        CannotWrite::NotReadBack => (
            code::NOT_READ_BACK,
            "report this as a defect of `rmq`, with the document; leave the passes off until then",
        ),
        CannotWrite::Tab => (
            code::INVALID_YAML,
            "write blanks in place of tabs, or take anchors and merges out of the place that changes",
        ),
    };
    Diagnostic::error(code, error.to_string()).at(document.location()).secret().help(help).into()
}
