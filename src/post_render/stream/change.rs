//! Applies the passes to one document.

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::k8s::documents::{self, CannotWrite, Document, EditedDocument, Identity, Object, Origin};
use crate::post_render::{self, AddedObject, Context, ObjectPlan, Pass, PlannedChange, Skipped};
use crate::yaml::edit::{CannotEdit, Change};
use crate::yaml::{FieldPath, Node, write};

/// An object that a pass changed or explicitly skipped.
#[derive(Clone, Debug)]
pub(crate) struct ChangedObject {
    /// The object.
    pub(crate) identity: Identity,
    /// The Helm template that the object's document came from.
    pub(crate) origin: Origin,
    /// The changes.
    pub(crate) changes: Vec<PlannedChange>,
    /// The objects that the passes added after this object.
    pub(crate) added: Vec<AddedObject>,
    /// The changes that the passes skipped, each with the reason.
    pub(crate) left: Vec<Skipped>,
    /// The reason why the object's document was reserialized. `None` if it was edited in place or not at all.
    pub(crate) anew: Option<CannotEdit>,
}

impl ChangedObject {
    /// Returns the report entry for a plan; `None` if the plan is empty.
    pub(super) fn from_plan(
        identity: Identity,
        origin: Origin,
        plan: ObjectPlan,
        reserialize_reason: Option<CannotEdit>,
    ) -> Option<Self> {
        if plan.is_empty() {
            return None;
        }
        let ObjectPlan { planned: mut changes, added, left, .. } = plan;
        changes.shrink_to_fit();
        // Only an object that changed reports why its document was reserialized.
        let reserialize_reason = if changes.is_empty() { None } else { reserialize_reason };
        Some(Self { identity, origin, changes, added, left, anew: reserialize_reason })
    }
}

/// The result for one document.
pub(super) struct DocumentResult<'a> {
    /// The edits; `None` if the document is unchanged.
    pub(super) edited: Option<EditedDocument<'a>>,
    /// The added documents, each with a leading separator line.
    pub(super) added: String,
    /// The entries for the report.
    pub(super) objects: Vec<ChangedObject>,
}

/// Plans and writes the changes of a document.
///
/// # Errors
///
/// Fails if the written text would not parse back to the planned YAML.
pub(super) fn apply_passes<'a>(
    passes: &[&'static Pass],
    context: &Context<'_>,
    document: &Document<'a>,
    node: &Node,
) -> Result<DocumentResult<'a>, Diagnostics> {
    let objects = documents::objects(node);
    let plans: Vec<ObjectPlan> = objects.iter().map(|object| post_render::plan(passes, context, object)).collect();
    let origin = Origin::from_document(document, node);
    let mut changes: Vec<Change> = Vec::new();
    let mut added = String::new();
    let mut list_lengths = BTreeMap::new();
    for (object, plan) in objects.iter().zip(&plans) {
        changes.extend(plan.in_document(&object.path));
        let is_whole_document = object.path.steps().is_empty();
        if is_whole_document {
            added.extend(plan.new_objects().iter().map(|new| serialize_added_object(document, &origin, new)));
        } else {
            changes.extend(append_to_list(node, object, plan.new_objects(), &mut list_lengths));
        }
    }
    let edited = write_changes(document, node, &changes)?;
    let reserialize_reason = edited.as_ref().and_then(|edited| edited.anew);
    let report = |(object, plan): (&Object<'_>, ObjectPlan)| {
        ChangedObject::from_plan(object.identity.clone(), origin.clone(), plan, reserialize_reason)
    };
    let changed_objects = objects.iter().zip(plans).filter_map(report).collect();
    Ok(DocumentResult { edited, added, objects: changed_objects })
}

/// Writes the changes to a document. Returns `None` if there are none.
///
/// # Errors
///
/// Fails if the written text would not parse back to the planned YAML.
pub(super) fn write_changes<'a>(
    document: &Document<'a>,
    node: &Node,
    changes: &[Change],
) -> Result<Option<EditedDocument<'a>>, Diagnostics> {
    if changes.is_empty() {
        return Ok(None);
    }
    documents::rewrite(document, node, changes).map(Some).map_err(|error| cannot_write_error(document, error))
}

/// Returns the changes that append `new_objects` to the list that contains `object`. No new document is created.
///
/// `list_lengths` tracks the length of each list, including objects appended by earlier calls.
fn append_to_list(
    document: &Node,
    object: &Object<'_>,
    new_objects: &[Node],
    list_lengths: &mut BTreeMap<String, usize>,
) -> Vec<Change> {
    let mut list_path = object.path.clone();
    list_path.pop();
    let original_length = document.at(&list_path).and_then(Node::as_sequence).map_or(0, <[Node]>::len);
    let length = list_lengths.entry(list_path.to_string()).or_insert(original_length);
    let first_new_index = *length;
    *length += new_objects.len();
    let set_item = |(index, node): (usize, &Node)| Change::Set(list_path.clone().index(index), node.clone());
    (first_new_index..*length).zip(new_objects).map(set_item).collect()
}

/// Serializes a new object so that Helm attributes it to the same template as `document`.
fn serialize_added_object(document: &Document<'_>, origin: &Origin, object: &Node) -> String {
    let mut object = object.clone();
    if let Some(filename) = &origin.filename {
        let path = FieldPath::from(["metadata", "annotations", Origin::FILENAME]);
        // The object is a mapping with metadata, so this cannot fail.
        let _ = Change::Set(path, Node::generated(filename.as_str())).apply(&mut object);
    }
    let source = origin.source.as_ref().map_or_default(|source| format!("# Source: {source}\n"));
    write::with_line_ends_of(document.content(), format!("---\n{source}{}", write::document(&object)))
}

fn cannot_write_error(document: &Document<'_>, error: CannotWrite) -> Diagnostics {
    let (code, help) = match error {
        CannotWrite::NotReadBack => (
            code::NOT_READ_BACK,
            "report this as a bug in `rmq` and attach the document; disable the passes until it is fixed",
        ),
        CannotWrite::Tab => (
            code::INVALID_YAML,
            "replace tabs with spaces, or remove YAML anchors and merge keys from the section that is edited",
        ),
    };
    Diagnostic::error(code, error.to_string()).at(document.location()).secret().help(help).into()
}
