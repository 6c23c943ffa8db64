//! Validates the merged user values against the field definitions.

mod lookalike;
mod named;
mod scalar;
mod unknown;
mod wrong_type;

use super::field::{Field, Fields, Kind, find, iter_fields};
use super::format::Format;
use super::path::{join, join_index};
use super::quoted::coerce;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::k8s::schema::{Fragment, check_fragment};
use crate::yaml::typo::is_lookalike;
use crate::yaml::{Entry, Node, Value};

/// Returns the diagnostics for the tree, in source order. Only the first 1,000 problems found are reported.
///
/// # Diagnostics
///
/// `UNKNOWN_KEY`, `WRONG_TYPE`, `OUT_OF_RANGE`, `INVALID_VALUE`, and the schema errors of embedded Kubernetes types.
pub(crate) fn validate(root_fields: Fields, tree: &Node, sources: &Sources) -> Diagnostics {
    if let Some(diagnostic) = unknown::other_chart_diagnostic(root_fields, tree) {
        return diagnostic.into();
    }
    let mut validator =
        Validator { root_fields, sources, diagnostics: Diagnostics::new(), remaining_diagnostics: MAX_DIAGNOSTICS };
    validator.check_section(root_fields, tree, "");
    validator.diagnostics.sort();
    validator.diagnostics
}

/// The limit on diagnostics per validation. More would not help the user, and a malicious file could cause millions.
const MAX_DIAGNOSTICS: usize = 1000;

struct Validator<'a> {
    root_fields: Fields,
    sources: &'a Sources,
    diagnostics: Diagnostics,
    /// How many more diagnostics may be reported.
    remaining_diagnostics: usize,
}

/// The value of a field, with its path.
#[derive(Clone, Copy)]
struct FieldValue<'a> {
    node: &'a Node,
    path: &'a str,
    is_secret: bool,
}

impl FieldValue<'_> {
    /// Attaches the value's location and path to a diagnostic.
    fn attach_location(self, diagnostic: Diagnostic) -> Diagnostic {
        diagnostic.at(self.node.location).path(self.path)
    }
}

impl Validator<'_> {
    /// Adds a diagnostic, unless the limit on their number is reached.
    fn report(&mut self, diagnostic: Diagnostic) {
        if self.remaining_diagnostics > 0 {
            self.remaining_diagnostics -= 1;
            self.diagnostics.push(diagnostic);
        }
    }

    fn check_section(&mut self, fields: Fields, node: &Node, path: &str) {
        if node.as_mapping().is_some() {
            self.check_keys(fields, node, path);
            self.check_required_fields(fields, node, path);
        }
    }

    fn check_keys(&mut self, fields: Fields, node: &Node, path: &str) {
        for entry in node.as_mapping().into_iter().flatten() {
            match find(fields, &entry.key) {
                Some(field) => self.check_field(field, entry, path),
                None => self.report_unknown_key(fields, entry, path),
            }
        }
    }

    /// Reports a key that `fields` does not define, or the look-alike character that made it unknown.
    fn report_unknown_key(&mut self, fields: Fields, entry: &Entry, path: &str) {
        let diagnostic = unknown::unknown_key_error(self.root_fields, fields, entry, path);
        // A leading look-alike, such as a typographic dash, is reported whatever follows it.
        let starts_with_lookalike = entry.key.starts_with(is_lookalike);
        let is_explained_by_lookalike = |corrected: &str| {
            // A look-alike dash or colon becomes part of the key, so strip the list and mapping syntax around it.
            let bare_key = corrected.trim_start_matches(['-', ' ']).split(':').next().unwrap_or_default();
            starts_with_lookalike || find(fields, bare_key).is_some()
        };
        self.report_invalid(&entry.key, diagnostic, is_explained_by_lookalike);
    }

    fn check_required_fields(&mut self, fields: Fields, node: &Node, path: &str) {
        let is_missing = |field: &&Field| node.get(field.name).is_none_or(|value| value.value == Value::Null);
        for field in iter_fields(fields).filter(|field| field.kind.is_required()).filter(is_missing) {
            let diagnostic = Diagnostic::error(
                code::INVALID_VALUE,
                msg!("`{}` is missing the required field `{}`", path, field.name),
            );
            let help = msg!("add `{}` to this item", field.name);
            self.report(diagnostic.at(node.location).path(join(path, field.name)).help(help));
        }
    }

    fn check_field(&mut self, field: &Field, entry: &Entry, parent_path: &str) {
        let path = join(parent_path, &entry.key);
        let target = FieldValue { node: &entry.value, path: &path, is_secret: field.secret };
        // `null` means unset, which is valid for every type.
        if target.node.value == Value::Null {
            return;
        }
        if !field.kind.matches_type(&target.node.value) {
            self.report_type_mismatch(target, &field.kind);
            return;
        }
        match &field.kind {
            Kind::Section(fields) => self.check_section(fields, target.node, target.path),
            // These kinds have no constraint other than their type.
            Kind::Switch(_) | Kind::OptionalSwitch | Kind::Tree | Kind::Any => {}
            Kind::Number { min, max, .. } => self.check_number_range(target, *min, *max),
            Kind::Text { default, format } => self.check_string(target, format, *default),
            Kind::Amount { format, .. } => self.check_quantity(target, format),
            Kind::Choice { words: choices, .. } => self.check_choice(target, choices),
            Kind::Texts(format) => {
                self.check_items(target, |validator, target| validator.check_string_list_item(target, format));
            }
            Kind::Names(format) if target.node.as_mapping().is_some() => self.check_name_keys(target, format),
            Kind::Names(format) => self.check_items(target, |validator, item| validator.check_name_item(item, format)),
            Kind::TextMap { key, value } => {
                self.check_entries(target, key, |validator, target| validator.check_string_element(target, value));
            }
            Kind::Amounts { key, value, .. } => {
                self.check_entries(target, key, |validator, target| validator.check_map_quantity(target, value));
            }
            Kind::Settings(key) => self.check_entries(target, key, Self::check_config_value),
            Kind::Named { key, fields } if target.node.as_mapping().is_some() => {
                self.check_named_entries(target, key, fields);
            }
            Kind::Rows(fields) | Kind::Named { fields, .. } => {
                self.check_items(target, |validator, target| validator.check_mapping_item(fields, target));
            }
            Kind::Table { key, fields } => {
                self.check_entries(target, key, |validator, target| validator.check_mapping_item(fields, target));
            }
            Kind::Object(fragment) => self.check_k8s_schema(target, *fragment),
            Kind::Objects(fragment) => self.check_k8s_objects(target, *fragment),
        }
    }

    /// Reports a value of the wrong type, or the look-alike character that made YAML read the value as a string.
    fn report_type_mismatch(&mut self, target: FieldValue, kind: &Kind) {
        let diagnostic = wrong_type::wrong_type_error(self.sources, target, kind);
        let Some(text) = target.node.as_str() else {
            self.report(diagnostic);
            return;
        };
        let is_valid_once_corrected = |corrected: &str| match kind {
            Kind::Number { .. } | Kind::Switch(_) | Kind::OptionalSwitch => coerce(kind, &corrected.into()).is_some(),
            // A collection was parsed as a string. Assume that the look-alike character broke its syntax.
            _ => true,
        };
        self.report_invalid(text, diagnostic, is_valid_once_corrected);
    }

    /// Validates the keys of a map against `key_format`, and its non-null values with `check_value`.
    fn check_entries(&mut self, target: FieldValue, key_format: &Format, check_value: impl Fn(&mut Self, FieldValue)) {
        for entry in target.node.as_mapping().into_iter().flatten() {
            let path = join(target.path, &entry.key);
            self.check_map_key(key_format, entry, target.path);
            if entry.value.value != Value::Null {
                let is_secret = target.is_secret || crate::diagnostic::redact::is_secret_name(&entry.key);
                check_value(self, FieldValue { node: &entry.value, path: &path, is_secret });
            }
        }
    }

    /// Validates a list item or map value that must be a mapping with these fields.
    fn check_mapping_item(&mut self, fields: Fields, target: FieldValue) {
        match target.node.value {
            Value::Mapping(_) => self.check_section(fields, target.node, target.path),
            _ => self.report_type_mismatch(target, &Kind::Section(fields)),
        }
    }

    /// Validates a list of Kubernetes structures. The schema is checked only if every item is a mapping.
    fn check_k8s_objects(&mut self, target: FieldValue, fragment: Fragment) {
        self.check_items(target, |validator, target| {
            if target.node.as_mapping().is_none() {
                validator.report_type_mismatch(target, &Kind::Object(fragment));
            }
        });
        let items = target.node.as_sequence().unwrap_or_default();
        if items.iter().all(|item| item.as_mapping().is_some()) {
            self.check_k8s_schema(target, fragment);
        }
    }

    fn check_k8s_schema(&mut self, target: FieldValue, fragment: Fragment) {
        for mut diagnostic in check_fragment(target.node, fragment, target.path).iter().cloned() {
            diagnostic.help.get_or_insert_with(|| "see the Kubernetes API reference for this field".into());
            self.report(diagnostic);
        }
    }

    /// Validates the items of a list. Only the first null is checked, because `--set a[9]=x` creates nine of them.
    fn check_items(&mut self, target: FieldValue, check_item: impl Fn(&mut Self, FieldValue)) {
        let mut has_seen_null = false;
        for (index, node) in target.node.as_sequence().unwrap_or_default().iter().enumerate() {
            let is_null = node.value == Value::Null;
            if is_null && has_seen_null {
                continue;
            }
            has_seen_null |= is_null;
            check_item(self, FieldValue { node, path: &join_index(target.path, index), is_secret: target.is_secret });
        }
    }
}
