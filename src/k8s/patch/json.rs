//! JSON patches (RFC 6902).

use super::merge::PatchError;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::yaml::{Entry, Node, Value};

/// The `op` of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum OperationKind {
    Add,
    Remove,
    Replace,
    Move,
    Copy,
    Test,
}

/// One operation of a JSON patch.
#[derive(Clone, Debug)]
pub(super) struct Operation {
    kind: OperationKind,
    /// The reference tokens of the JSON pointer to the target.
    path: Vec<String>,
    /// The reference tokens of the JSON pointer to the source of `move` and `copy`.
    from: Vec<String>,
    value: Node,
    location: Option<Location>,
}

/// Parses one JSON patch operation. `path` is its position in the values, for diagnostics.
pub(super) fn read_operation(path: &str, node: &Node, diagnostics: &mut Diagnostics) -> Operation {
    let text = |name| node.get(name).and_then(Node::as_str).unwrap_or_default();
    let kind = match text("op") {
        "remove" => OperationKind::Remove,
        "replace" => OperationKind::Replace,
        "move" => OperationKind::Move,
        "copy" => OperationKind::Copy,
        "test" => OperationKind::Test,
        // The values schema has already rejected unknown operations, so only `add` remains.
        _ => OperationKind::Add,
    };
    let requires_value = matches!(kind, OperationKind::Add | OperationKind::Replace | OperationKind::Test);
    let requires_from = matches!(kind, OperationKind::Move | OperationKind::Copy);
    for (name, is_required) in [("value", requires_value), ("from", requires_from)] {
        let entry = node.as_mapping().and_then(|mapping| mapping.get(name));
        let field = format!("{path}.{name}");
        match entry {
            None if is_required => {
                let message = msg!("`{}` is missing `{}`, which `{}` requires", path, name, text("op"));
                let error = Diagnostic::error(code::INVALID_VALUE, message).at(node.location);
                diagnostics.push(error.path(field).help(msg!("add `{}`", name)));
            }
            Some(entry) if !is_required => {
                let message = msg!("`{}` is ignored: `{}` does not use `{}`", field, text("op"), name);
                let info = Diagnostic::info(code::IGNORED_KEY, message).at(entry.key_location.or(node.location));
                diagnostics.push(info.path(field).help("remove the field"));
            }
            _ => {}
        }
    }
    let value = node.get("value").cloned().unwrap_or_else(|| Node::generated(Value::Null));
    let location = node.get("path").and_then(|path| path.location).or(node.location);
    Operation { kind, path: parse_pointer(text("path")), from: parse_pointer(text("from")), value, location }
}

/// Splits a JSON pointer into its path segments, which RFC 6901 calls reference tokens.
fn parse_pointer(pointer: &str) -> Vec<String> {
    // In a JSON pointer, `~1` stands for `/` and `~0` for `~`.
    pointer.split('/').skip(1).map(|token| token.replace("~1", "/").replace("~0", "~")).collect()
}

/// Joins path segments into a JSON pointer (RFC 6901), which escapes `~` as `~0` and `/` as `~1`.
fn format_pointer(tokens: &[String]) -> String {
    tokens.iter().flat_map(|token| ["/".to_owned(), token.replace('~', "~0").replace('/', "~1")]).collect()
}

impl Operation {
    /// Applies the operation.
    pub(super) fn apply(&self, object: &mut Node) -> Result<(), PatchError> {
        match self.kind {
            OperationKind::Add => self.add(object, self.value.clone()),
            OperationKind::Remove => self.remove(object, &self.path).map(drop),
            OperationKind::Replace => self.resolve_pointer(object, &self.path).map(|old| old.clone_from(&self.value)),
            OperationKind::Move if self.path.starts_with(&self.from) && self.path != self.from => {
                Err(self.error("a value cannot be moved into itself".to_owned(), "use a `path` outside `from`"))
            }
            OperationKind::Move => {
                let value = self.remove(object, &self.from)?;
                self.add(object, value)
            }
            OperationKind::Copy => {
                let value = self.resolve_pointer(object, &self.from)?.clone();
                self.add(object, value)
            }
            OperationKind::Test => {
                let actual = self.resolve_pointer(object, &self.path)?;
                if actual.is_same(&self.value) {
                    return Ok(());
                }
                let reason = msg!("`test` failed: `{}` has a different value", format_pointer(&self.path));
                Err(self.error(reason, "check the output of `rmq render` without the patch"))
            }
        }
    }

    /// Returns the node at `path`, the segments of a JSON pointer. The error names the first prefix that is missing.
    fn resolve_pointer<'a>(&self, object: &'a mut Node, path: &[String]) -> Result<&'a mut Node, PatchError> {
        let mut node = object;
        for (depth, token) in path.iter().enumerate() {
            let child = match &mut node.value {
                Value::Mapping(mapping) => mapping.get_mut(token).map(|entry| &mut entry.value),
                Value::Sequence(items) => parse_array_index(token).and_then(|index| items.get_mut(index)),
                _ => None,
            };
            node = child.ok_or_else(|| self.missing_path_error(path.get(..=depth).unwrap_or(path)))?;
        }
        Ok(node)
    }

    /// Inserts `value` at the operation's `path`. An empty path replaces the whole object, and `-` appends to a list.
    fn add(&self, object: &mut Node, value: Node) -> Result<(), PatchError> {
        let Some((last, parent)) = self.path.split_last() else {
            *object = value;
            return Ok(());
        };
        match &mut self.resolve_pointer(object, parent)?.value {
            Value::Mapping(mapping) => mapping.insert(Entry { key: last.clone(), key_location: self.location, value }),
            Value::Sequence(items) => {
                let position = if last == "-" { Some(items.len()) } else { parse_array_index(last) };
                let position = position
                    .filter(|position| *position <= items.len())
                    .ok_or_else(|| self.missing_path_error(&self.path))?;
                items.insert(position, value);
            }
            _ => return Err(self.missing_path_error(&self.path)),
        }
        Ok(())
    }

    /// Removes the value at `path` from `object`, and returns that value.
    fn remove(&self, object: &mut Node, path: &[String]) -> Result<Node, PatchError> {
        let Some((last, parent)) = path.split_last() else {
            return Err(
                self.error("a patch cannot remove the whole object".to_owned(), "specify a field of the object")
            );
        };
        let removed = match &mut self.resolve_pointer(object, parent)?.value {
            Value::Mapping(mapping) => mapping.remove(last).map(|entry| entry.value),
            Value::Sequence(items) => {
                parse_array_index(last).filter(|index| *index < items.len()).map(|index| items.remove(index))
            }
            _ => None,
        };
        removed.ok_or_else(|| self.missing_path_error(path))
    }

    fn missing_path_error(&self, path: &[String]) -> PatchError {
        self.error(
            msg!("path `{}` does not exist", format_pointer(path)),
            "check the output of `rmq render` without the patch; `add` does not create parent fields",
        )
    }

    fn error(&self, reason: impl Into<Message>, help: &'static str) -> PatchError {
        PatchError { location: self.location, reason: reason.into(), help }
    }
}

/// Parses an array index. RFC 6901 forbids leading zeros.
fn parse_array_index(token: &str) -> Option<usize> {
    let is_number = token == "0" || (!token.starts_with('0') && token.bytes().all(|byte| byte.is_ascii_digit()));
    if is_number { token.parse().ok() } else { None }
}
