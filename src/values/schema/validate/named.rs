//! Validates a field that is written as a map by name.

use super::{FieldValue, Validator};
use crate::diagnostic::{Diagnostic, code, msg};
use crate::values::schema::display::clip;
use crate::values::schema::format::Format;
use crate::values::schema::named::NAME_FIELD;
use crate::values::schema::path::join;
use crate::values::schema::{Fields, Kind, find};
use crate::yaml::{Entry, Node, Value};

impl Validator<'_> {
    pub(super) fn check_named_entries(&mut self, target: FieldValue, key_format: &Format, fields: Fields) {
        for entry in target.node.as_mapping().into_iter().flatten() {
            let path = join(target.path, &entry.key);
            self.check_map_key(key_format, entry, target.path);
            match &entry.value.value {
                Value::Null if entry.value.is_omitted() => self.report(ambiguous_entry_error(entry, &path)),
                Value::Null => {}
                Value::Mapping(_) => self.check_named_entry(fields, entry, &path),
                _ => {
                    let target = FieldValue { node: &entry.value, path: &path, ..target };
                    self.report_type_mismatch(target, &Kind::Section(fields));
                }
            }
        }
    }

    /// Validates a map whose entries have nothing but their keys.
    pub(super) fn check_name_keys(&mut self, target: FieldValue, format: &Format) {
        for entry in target.node.as_mapping().into_iter().flatten() {
            let path = join(target.path, &entry.key);
            self.check_map_key(format, entry, target.path);
            match &entry.value.value {
                Value::Null if entry.value.is_omitted() => self.report(ambiguous_entry_error(entry, &path)),
                Value::Null => {}
                Value::Mapping(settings) if settings.is_empty() => {}
                _ => {
                    let error = ambiguous_entry_error(entry, &path);
                    self.report(Diagnostic { message: msg!("`{}` takes no settings", path), ..error });
                }
            }
        }
    }

    /// Validates a name in a list. The lists next to it have items of the form `name: NAME`.
    pub(super) fn check_name_item(&mut self, item: FieldValue, format: &'static Format) {
        let Some(name) = item.node.get(NAME_FIELD).and_then(Node::as_str).filter(|name| format.accepts(name)) else {
            return self.check_string_element(item, format);
        };
        let message = msg!("`{}` is {}, but {} is expected", item.path, item.node.value.type_name(), "a string");
        let help = msg!("write only the name: `{}`", format!("- \"{name}\""));
        self.report(item.attach_location(Diagnostic::error(code::WRONG_TYPE, message)).help(help));
    }

    fn check_named_entry(&mut self, fields: Fields, entry: &Entry, path: &str) {
        self.check_keys(fields, &entry.value, path);
        let name = find(fields, NAME_FIELD).and(entry.value.get(NAME_FIELD));
        if let Some(name) = name.filter(|name| name.as_str().is_some_and(|name| name != entry.key)) {
            let message = msg!("`{}` has another name than its key", path);
            let error = Diagnostic::error(code::CONTRADICTION, message).at(name.location).path(path);
            self.report(error.help("remove `name`: in a map, the key is the name"));
        }
    }
}

/// Helm reads an entry without a value as `null`, which removes it. The user probably wants its defaults.
fn ambiguous_entry_error(entry: &Entry, path: &str) -> Diagnostic {
    let [declared, removed] = ["{}", "null"].map(|value| format!("{}: {value}", clip(&entry.key)));
    Diagnostic::error(code::WRONG_TYPE, msg!("`{}` has no value, which would remove the entry", path))
        .at(entry.key_location)
        .path(path)
        .help(msg!("write `{}` for an entry with the defaults, or `{}` to remove it", declared, removed))
}
