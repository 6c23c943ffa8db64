//! Applies the assignments of a `--set` expression to the merged tree.

use super::{Assignment, Segment, ValueSyntax, parse, value::set_locations};
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::values::schema::merge::merge;
use crate::yaml::{Entry, Mapping, Node, Step, Value};

/// Parses an expression and applies its assignments to the tree.
///
/// # Errors
///
/// Fails like [`parse`], and with `INVALID_SET` if a path passes through a value of the wrong type.
pub(crate) fn apply(tree: &mut Mapping, text: &str, source: SourceId, syntax: &ValueSyntax) -> Result<(), Diagnostics> {
    if matches!(syntax, ValueSyntax::Json) && text.trim_start().starts_with('{') {
        return merge_json_object(tree, text, source);
    }
    let assignments = parse(text, Some(source), syntax)?;
    // `assign` needs a `Node`, so move the mapping into one. It is moved back even if an assignment fails.
    let mut root = Node::generated(std::mem::take(tree));
    let result = assignments.into_iter().try_for_each(|assignment| assign(&mut root, assignment));
    if let Value::Mapping(changed) = root.value {
        *tree = changed;
    }
    result
}

/// Merges the JSON object of `--set-json '{…}'` into the tree.
fn merge_json_object(tree: &mut Mapping, text: &str, source: SourceId) -> Result<(), Diagnostics> {
    let location = Location { source, span: Span::new(0, text.len()) };
    let Ok(mut node) = serde_json::from_str::<Node>(text) else {
        return Err(Diagnostic::error(code::INVALID_SET, "the values are not valid JSON")
            .at(location)
            .help("use a JSON object, or `key=JSON`")
            .into());
    };
    set_locations(&mut node, Some(location));
    if let Value::Mapping(overlay) = node.value {
        merge(tree, overlay);
    }
    Ok(())
}

/// Stores an assignment's value at its path under `node`, and creates missing mappings and lists on the way.
fn assign(mut node: &mut Node, Assignment { path, value }: Assignment) -> Result<(), Diagnostics> {
    let null = Node { value: Value::Null, location: value.location };
    let mut previous: Option<&Segment> = None;
    for (position, segment) in path.iter().enumerate() {
        let (step, step_location) = segment;
        // Errors point at the key of the parent collection, or at this step if the parent has no key.
        let location = match previous {
            Some((Step::Key(_), key_location)) => *key_location,
            _ => *step_location,
        };
        let is_list_item = matches!(previous, Some((Step::Index(_), _)));
        previous = Some(segment);
        let (empty_collection, expected) = match step {
            Step::Key(_) => (Value::Mapping(Mapping::new()), "a mapping"),
            Step::Index(_) => (Value::Sequence(Vec::new()), "a list"),
        };
        // As in Helm, `a[0].b=1` replaces the item `a[0]` with a mapping if the item has another type.
        let replaces_item = is_list_item && matches!(step, Step::Key(_)) && node.as_mapping().is_none();
        if node.value == Value::Null || replaces_item {
            *node = Node { value: empty_collection, location };
        }
        let actual = node.value.type_name();
        let is_last_step = position + 1 == path.len();
        let Some(child) = child_to_assign(node, segment, is_last_step, &null) else {
            let message = msg!("the path expects {} here, but the existing value is {}", expected, actual);
            let help = "replace the whole value with `--set-json`, or edit the file that sets it";
            return Err(Diagnostic::error(code::INVALID_SET, message).at(location).help(help).into());
        };
        node = child;
    }
    *node = value;
    Ok(())
}

/// Returns the child of `parent` at `segment`. A missing child, and any list item skipped before it, is set to `null`.
/// Returns `None` if `parent` is not the kind of collection that `segment` needs.
fn child_to_assign<'a>(
    parent: &'a mut Node,
    segment: &Segment,
    is_last_step: bool,
    null: &Node,
) -> Option<&'a mut Node> {
    let (step, step_location) = segment;
    match (step, &mut parent.value) {
        (Step::Key(key), Value::Mapping(mapping)) => {
            let is_unset = mapping.get(key).is_none_or(|entry| entry.value.value == Value::Null);
            // Replace the whole entry if this expression supplies its value, so that the key's location is updated too.
            if is_last_step || is_unset {
                mapping.insert(Entry { key: key.clone(), key_location: *step_location, value: null.clone() });
            }
            mapping.get_mut(key).map(|entry| &mut entry.value)
        }
        (Step::Index(index), Value::Sequence(items)) => {
            items.resize(items.len().max(index + 1), null.clone());
            items.get_mut(*index)
        }
        _ => None,
    }
}
