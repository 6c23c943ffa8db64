//! The types that define the fields of the values. All definitions together (`values::ROOT`) are the field table.
//!
//! The table is the single source of truth for values. Validation, defaults, the JSON Schema, the reference pages,
//! `rmq init` and secret masking all read it.

use super::format::Format;
use crate::i18n::Language;
use crate::k8s::schema::Fragment;

impl Language {
    /// Returns a field's description in this language.
    pub fn doc(self, field: &Field) -> &'static str {
        self.pick(field.doc, field.doc_zh)
    }
}

/// The definition of one key of the values.
#[derive(Debug)]
pub struct Field {
    /// The field's key in the values file.
    pub name: &'static str,
    /// The type, constraints and default of the value.
    pub kind: Kind,
    /// The description, in English.
    pub(crate) doc: &'static str,
    /// The description, in Chinese.
    pub(crate) doc_zh: &'static str,
    /// Whether the value is a secret and must be masked.
    pub(crate) secret: bool,
}

/// The fields of a mapping, as a concatenation of slices so that components can share fields.
pub type Fields = &'static [&'static [Field]];

/// The type of a field, with its constraints and default.
#[derive(Debug)]
pub enum Kind {
    /// A mapping of nested fields.
    Section(Fields),
    /// A boolean, with its default.
    Switch(bool),
    /// A boolean that may stay unset.
    OptionalSwitch,
    /// An integer in an inclusive range. Without a default, it may stay unset.
    Number {
        /// The value to use if the field is unset.
        default: Option<i64>,
        /// The minimum.
        min: i64,
        /// The maximum.
        max: i64,
    },
    /// A string. A field without a default is required. The string may be empty only if the default is empty.
    Text {
        /// The value to use if the field is unset; `None` makes the field required.
        default: Option<&'static str>,
        /// The format of the string.
        format: &'static Format,
    },
    /// A Kubernetes quantity, such as `2Gi` or `500m`.
    Amount {
        /// The quantity to use if the field is unset.
        default: &'static str,
        /// The format of the quantity.
        format: &'static Format,
    },
    /// One of a fixed set of strings.
    Choice {
        /// The choice to use if the field is unset.
        default: &'static str,
        /// The allowed values.
        words: &'static [&'static str],
    },
    /// A list of strings, empty by default.
    Texts(&'static Format),
    /// Like `Texts`, but the user may also write a map with the values `{}`, which merges across files.
    Names(&'static Format),
    /// A map of strings, empty by default.
    TextMap {
        /// The format of the keys.
        key: &'static Format,
        /// The format of the values.
        value: &'static Format,
    },
    /// A map of quantities. The user's entries are merged over the default.
    Amounts {
        /// The format of the keys.
        key: &'static Format,
        /// The format of the quantities.
        value: &'static Format,
        /// The default entries, as (resource name, quantity).
        default: &'static [(&'static str, &'static str)],
    },
    /// A map of config values (strings, numbers or booleans), empty by default. The format applies to the keys.
    Settings(&'static Format),
    /// A list of mappings with the given fields, empty by default.
    Rows(Fields),
    /// Like `Rows`, but the user may also write a map by name, which merges across files.
    Named {
        /// The format of the keys. If the entries have a `name`, the key is that name.
        key: &'static Format,
        /// The fields of each entry.
        fields: Fields,
    },
    /// A map of mappings with the given fields, empty by default.
    Table {
        /// The format of the keys.
        key: &'static Format,
        /// The fields of each mapping.
        fields: Fields,
    },
    /// An arbitrary mapping, empty by default.
    Tree,
    /// Any value, unset by default.
    Any,
    /// A mapping of a Kubernetes API type, empty by default.
    Object(Fragment),
    /// A list of a Kubernetes API type, empty by default.
    Objects(Fragment),
}

impl Field {
    /// Creates a field that is not secret. Without the `docs` feature, both descriptions are left empty.
    pub(crate) const fn new(name: &'static str, kind: Kind, doc: &'static str, doc_zh: &'static str) -> Self {
        let (doc, doc_zh) = if cfg!(feature = "docs") { (doc, doc_zh) } else { ("", "") };
        Self { name, kind, doc, doc_zh, secret: false }
    }

    /// Marks the field as secret, so that its value is masked.
    #[must_use]
    pub(crate) const fn hidden(mut self) -> Self {
        self.secret = true;
        self
    }
}

impl Kind {
    /// Returns the field type for a port number, from 1 to 65535.
    pub(crate) const fn port(default: i64) -> Self {
        Self::Number { default: Some(default), min: 1, max: 65_535 }
    }

    /// Returns the field type for an optional port number. The value 0 lets `rmq` or Kubernetes choose the port.
    pub(crate) const fn optional_port(default: i64) -> Self {
        Self::Number { default: Some(default), min: 0, max: 65_535 }
    }

    /// Returns an integer field type with a default and an inclusive range.
    pub(crate) const fn count(default: i64, min: i64, max: i64) -> Self {
        Self::Number { default: Some(default), min, max }
    }

    /// Returns the field type for a string that is empty by default.
    pub(crate) const fn optional_text(format: &'static Format) -> Self {
        Self::Text { default: Some(""), format }
    }

    /// Returns the field type for a string with a default.
    pub(crate) const fn text(default: &'static str, format: &'static Format) -> Self {
        Self::Text { default: Some(default), format }
    }

    /// Returns the field type for a required string.
    pub(crate) const fn required_text(format: &'static Format) -> Self {
        Self::Text { default: None, format }
    }

    /// Returns true if the field is required.
    pub(crate) fn is_required(&self) -> bool {
        matches!(self, Self::Text { default: None, .. })
    }

    /// Returns the nested fields of a section, or of each item of a list or map.
    pub fn nested_fields(&self) -> Option<Fields> {
        match self {
            Self::Section(fields) | Self::Rows(fields) | Self::Named { fields, .. } | Self::Table { fields, .. } => {
                Some(fields)
            }
            _ => None,
        }
    }

    /// Returns the type as a noun phrase, such as "a boolean", for error messages and the reference pages.
    pub(crate) fn expected(&self) -> &'static str {
        match self {
            Self::Section(_)
            | Self::TextMap { .. }
            | Self::Amounts { .. }
            | Self::Settings(_)
            | Self::Table { .. }
            | Self::Tree
            | Self::Object(_) => "a mapping",
            Self::Named { .. } | Self::Names(_) => "a list or a mapping",
            Self::Any => "a value",
            Self::Switch(_) | Self::OptionalSwitch => "a boolean",
            Self::Number { .. } => "an integer",
            Self::Text { .. } | Self::Choice { .. } => "a string",
            Self::Amount { .. } => "a quantity",
            Self::Texts(_) | Self::Rows(_) | Self::Objects(_) => "a list",
        }
    }
}

/// Returns the fields of a mapping in order.
pub(crate) fn iter_fields(fields: Fields) -> impl Iterator<Item = &'static Field> {
    fields.iter().copied().flatten()
}

/// Returns the field with this name.
pub fn find(fields: Fields, name: &str) -> Option<&'static Field> {
    iter_fields(fields).find(|field| field.name == name)
}

/// Returns the field at a path. The path includes user-chosen map keys, such as the `0` in
/// `broker.groupOverrides.0.uid`, but no list indexes.
pub fn find_path(fields: Fields, path: &[impl AsRef<str>]) -> Option<&'static Field> {
    let (last, parent_path) = path.split_last()?;
    find(nested_fields_at(fields, parent_path)?, last.as_ref())
}

/// Returns the fields of the mapping at a path.
pub(crate) fn nested_fields_at(mut fields: Fields, path: &[impl AsRef<str>]) -> Option<Fields> {
    let mut steps = path.iter().peekable();
    while let Some(step) = steps.next() {
        let field = find(fields, step.as_ref())?;
        fields = field.kind.nested_fields()?;
        if matches!(field.kind, Kind::Table { .. }) {
            // The step after a `Table` is a user-chosen key. Skip it; a path that ends before it has no fixed fields.
            let _user_key = steps.next()?;
        } else if matches!(field.kind, Kind::Named { .. }) {
            // Only the map form has a key.
            let _user_key = steps.next_if(|step| find(fields, step.as_ref()).is_none());
        }
    }
    Some(fields)
}
