//! Writing the assignments of an expression into the merged tree.

use super::{Assignment, Part, Reading, parse, value::stamp};
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::values::schema::merge::merge;
use crate::yaml::{Entry, Mapping, Node, Step, Value};

/// Reads an expression and writes its values into the tree.
///
/// # Errors
///
/// Those of [`parse`], and `INVALID_SET` for a path through a value of another type.
pub(crate) fn apply(tree: &mut Mapping, text: &str, source: SourceId, reading: &Reading) -> Result<(), Diagnostics> {
    if matches!(reading, Reading::Json) && text.trim_start().starts_with('{') {
        return apply_object(tree, text, source);
    }
    let assignments = parse(text, Some(source), reading)?;
    let mut root = Node::generated(std::mem::take(tree));
    let done = assignments.into_iter().try_for_each(|assignment| assign(&mut root, assignment));
    if let Value::Mapping(changed) = root.value {
        *tree = changed;
    }
    done
}

/// `--set-json '{…}'`: a whole tree.
fn apply_object(tree: &mut Mapping, text: &str, source: SourceId) -> Result<(), Diagnostics> {
    let location = Location { source, span: Span::new(0, text.len()) };
    let Ok(mut node) = serde_json::from_str::<Node>(text) else {
        return Err(Diagnostic::error(code::INVALID_SET, "the values are not JSON")
            .at(location)
            .help("write one JSON object, or `key=JSON`")
            .into());
    };
    stamp(&mut node, Some(location));
    if let Value::Mapping(over) = node.value {
        merge(tree, over);
    }
    Ok(())
}

fn assign(mut node: &mut Node, Assignment { path, value }: Assignment) -> Result<(), Diagnostics> {
    let null = Node { value: Value::Null, location: value.location };
    let mut above: Option<&Part> = None;
    for (number, part @ (step, written)) in path.iter().enumerate() {
        // The place of the collection that this step leads into: its key, or for an item this step.
        let (is_item, location) = match above.replace(part) {
            Some((Step::Key(_), key)) => (false, *key),
            other => (other.is_some(), *written),
        };
        let (empty, wanted) = match step {
            Step::Key(_) => (Value::Mapping(Mapping::new()), "mapping"),
            Step::Index(_) => (Value::Sequence(Vec::new()), "list"),
        };
        // As in Helm, a key also replaces an item that is no mapping.
        if node.value == Value::Null || (is_item && matches!(step, Step::Key(_)) && node.as_mapping().is_none()) {
            *node = Node { value: empty, location };
        }
        let found = node.value.type_name();
        let child = match (step, &mut node.value) {
            (Step::Key(key), Value::Mapping(mapping)) => {
                if number + 1 == path.len() || mapping.get(key).is_none_or(|entry| entry.value.value == Value::Null) {
                    mapping.insert(Entry { key: key.clone(), key_location: *written, value: null.clone() });
                }
                mapping.get_mut(key).map(|entry| &mut entry.value)
            }
            (Step::Index(index), Value::Sequence(items)) => {
                items.resize(items.len().max(index + 1), null.clone());
                items.get_mut(*index)
            }
            _ => None,
        };
        node = child.ok_or_else(|| {
            let message = say!("the path goes through a {}, but the value there is {}", wanted, found);
            let help = "set the whole value with `--set-json`, or change the file that gives it";
            Diagnostic::error(code::INVALID_SET, message).at(location).help(help)
        })?;
    }
    *node = value;
    Ok(())
}
