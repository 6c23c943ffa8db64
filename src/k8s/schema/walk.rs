//! Walks a node along with its type, reporting unknown fields and values of the wrong type.

use super::scalar;
use super::types::{self, Field};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::yaml::comma;
use crate::yaml::{Entry, Node, Value, parse_bool, parse_int};

/// The maximum number of list items to check. The limit bounds the output: an item of two bytes can cause a diagnostic
/// of several hundred bytes.
const MAX_ITEMS: usize = 10_000;

/// Checks `node` against the type `type_name`. In messages, `root_path` is the path of `node`, and `object_name` is its
/// name.
pub(super) fn check(node: &Node, type_name: &str, root_path: &str, object_name: String) -> Diagnostics {
    let mut validator =
        Validator { object_name, root_path, steps: Vec::new(), item_count: 0, diagnostics: Diagnostics::new() };
    validator.check_node(node, type_name);
    validator.diagnostics
}

/// The state of one schema check: the current field path, and the diagnostics so far.
struct Validator<'a> {
    object_name: String,
    root_path: &'a str,
    /// The path from the root. It is formatted only when a diagnostic needs it.
    steps: Vec<Step<'a>>,
    /// The number of list items visited so far.
    item_count: usize,
    diagnostics: Diagnostics,
}

/// One segment of a field path.
enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

impl<'a> Validator<'a> {
    /// Checks a node recursively. In `type_name`, the prefix `[]` means a list, and `{}` means a map. The type `any`
    /// accepts every node.
    fn check_node(&mut self, node: &'a Node, type_name: &str) {
        if node.value == Value::Null {
            // Null is the zero value of every type.
        } else if let Some(item_type) = type_name.strip_prefix("[]") {
            self.check_items(node, item_type);
        } else if let Some(value_type) = type_name.strip_prefix("{}") {
            self.check_entries(node, |validator, entry| validator.check_node(&entry.value, value_type));
        } else if let Some(is_accepted) = scalar::type_accepts_value(type_name, &node.value) {
            if !is_accepted {
                self.report_type_mismatch(node, type_name);
            }
        } else if let Some(fields) = types::fields(type_name) {
            self.check_entries(node, |validator, entry| match field_type(fields, &entry.key) {
                Some(type_name) => validator.check_node(&entry.value, type_name),
                None if comma::is_cut_off(node, entry) => {
                    validator.diagnostics.push(comma::error(code::UNKNOWN_FIELD, entry));
                }
                None => validator.report_unknown_field(entry, fields),
            });
        }
    }

    /// Checks each item of a list against the item type `type_name`. Warns once and stops after `MAX_ITEMS` items in
    /// the whole object.
    fn check_items(&mut self, node: &'a Node, type_name: &str) {
        let Some(items) = node.as_sequence() else { return self.report_type_mismatch(node, "[]") };
        for (index, item) in items.iter().enumerate() {
            self.item_count += 1;
            if self.item_count == MAX_ITEMS + 1 {
                let message =
                    msg!("{} has more than {} list items: the rest are not checked", self.object_name, MAX_ITEMS);
                self.report(Diagnostic::warning(code::UNCHECKED_OBJECT, message).at(node.location), None);
            }
            if self.item_count > MAX_ITEMS {
                return;
            }
            self.steps.push(Step::Index(index));
            self.check_node(item, type_name);
            self.steps.pop();
        }
    }

    /// Calls `visit` for each entry of a mapping, with the entry's key added to the path. Reports a type error for
    /// other nodes.
    fn check_entries(&mut self, node: &'a Node, visit: impl Fn(&mut Self, &'a Entry)) {
        let Some(mapping) = node.as_mapping() else { return self.report_type_mismatch(node, "{}") };
        for entry in mapping {
            self.steps.push(Step::Key(&entry.key));
            visit(self, entry);
            self.steps.pop();
        }
    }

    fn report_unknown_field(&mut self, entry: &Entry, fields: &[Field]) {
        let message = msg!("unknown field `{}` in {}", entry.key, self.object_name);
        let suggestion = nearest(&entry.key, fields.iter().map(|(name, _)| *name));
        let finding = Diagnostic::error(code::UNKNOWN_FIELD, message).at(entry.key_location);
        self.report(finding, suggestion.map(|name| Message::suggestion(&entry.key, name)));
    }

    /// Reports a type error. The message omits the value, which may be a secret.
    fn report_type_mismatch(&mut self, node: &Node, type_name: &str) {
        let (path, expected) = (self.path(), describe_type(type_name));
        let message = match (&node.value, type_name) {
            // The YAML type is right, but the content is invalid or out of range.
            (Value::String(_), "bytes" | "time")
            | (Value::Int(_) | Value::Uint(_), "int32" | "int64" | "int-or-string") => {
                msg!("`{}` is not {}", path, expected)
            }
            (actual, _) => msg!("`{}` is {}, but {} is expected", path, actual.type_name(), expected),
        };
        let finding = Diagnostic::error(code::WRONG_FIELD_TYPE, message).at(node.location);
        // Only a Secret has base64 values under `data`.
        let is_in_data = matches!(self.steps.first(), Some(Step::Key("data")));
        self.report(finding, type_error_help(&node.value, type_name, is_in_data).map(Message::from));
    }

    /// Records a finding at the current field path.
    fn report(&mut self, finding: Diagnostic, help: Option<Message>) {
        let finding = finding.path(self.path());
        self.diagnostics.push(match help {
            Some(help) => finding.help(help),
            None => finding,
        });
    }

    /// Returns the path as the API server prints it: `spec.containers[0].image`, `metadata.labels[a.b/c]`.
    fn path(&self) -> String {
        let is_identifier_char = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        self.steps.iter().fold(self.root_path.to_owned(), |path, step| match step {
            Step::Index(index) => format!("{path}[{index}]"),
            Step::Key(key) if key.is_empty() || !key.bytes().all(is_identifier_char) => format!("{path}[{key}]"),
            Step::Key(key) if path.is_empty() => (*key).to_owned(),
            Step::Key(key) => format!("{path}.{key}"),
        })
    }
}

fn describe_type(type_name: &str) -> &'static str {
    match type_name {
        "boolean" => "a boolean",
        "bytes" => "valid base64",
        "int32" => "a 32-bit integer",
        "int64" => "a 64-bit integer",
        "int-or-string" => "a 32-bit integer or a string",
        "quantity" => "a quantity",
        "string" => "a string",
        "time" => "an RFC 3339 timestamp",
        "[]" => "a list",
        _ => "a mapping",
    }
}

/// Returns help for a value of the wrong type. `is_in_data` is true under the top-level `data` field, as in a Secret.
fn type_error_help(value: &Value, type_name: &str, is_in_data: bool) -> Option<&'static str> {
    Some(match (value, type_name) {
        (Value::Bool(_) | Value::Int(_) | Value::Uint(_) | Value::Float(_), "string" | "time") => "quote the value",
        (Value::String(text), "int32" | "int64") if text.parse::<i64>().is_ok() => {
            "remove the quotes around the number"
        }
        (Value::String(text), "boolean") if text == "true" || text == "false" => "remove the quotes",
        (Value::Mapping(_), "[]") => "start each item with `- `",
        (Value::String(_), "bytes") if is_in_data => "encode the value as base64, or move it to `stringData`",
        (Value::String(_), "bytes") => "encode the value as base64",
        _ => return None,
    })
}

/// Converts quoted numbers and booleans to the types that the schema expects, recursively.
pub(crate) fn unquote(node: &mut Node, type_name: &str) {
    let converted = match (&mut node.value, type_name) {
        (Value::String(text), "boolean") => parse_bool(text).map(Value::Bool),
        (Value::String(text), "int32" | "int64") => parse_int(text).map(Value::Int),
        (Value::Sequence(items), _) => {
            let item_type = type_name.strip_prefix("[]").unwrap_or_default();
            for item in items {
                unquote(item, item_type);
            }
            return;
        }
        (Value::Mapping(mapping), _) => {
            // `{}T` is a map with values of type `T`. Other types list their fields. An unknown type is `""`.
            let map_value_type = type_name.strip_prefix("{}");
            let fields = types::fields(type_name).unwrap_or_default();
            for entry in mapping {
                let entry_type = map_value_type.or_else(|| field_type(fields, &entry.key)).unwrap_or_default();
                unquote(&mut entry.value, entry_type);
            }
            return;
        }
        _ => None,
    };
    if let Some(value) = converted {
        node.value = value;
    }
}

fn field_type(fields: &[Field], key: &str) -> Option<&'static str> {
    fields.iter().find(|(name, _)| *name == key).map(|(_, type_name)| *type_name)
}
