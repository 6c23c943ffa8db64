//! Holds the merged tree against the field table and reports everything that does not fit.

mod character;

mod scalar;
mod unknown;
mod wrong_type;

use super::field::{Field, Fields, Kind, each, find};
use super::format::Format;
use super::path::{item, join};
use super::quoted::meant;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::k8s::schema::{Fragment, check_fragment};
use crate::yaml::slip::is_odd;
use crate::yaml::{Entry, Node, Value};

/// Returns every problem of the tree, in the order of the sources; of more than a thousand, the first that were met.
///
/// # Diagnostics
///
/// `UNKNOWN_KEY`, `WRONG_TYPE`, `OUT_OF_RANGE`, `INVALID_VALUE`, and those of the typed check of Kubernetes fragments.
pub(crate) fn validate(root: Fields, tree: &Node, sources: &Sources) -> Diagnostics {
    if let Some(found) = unknown::of_another_chart(root, tree) {
        return found.into();
    }
    let mut check = Check { root, sources, found: Diagnostics::new(), left: FINDING_LIMIT };
    check.section(root, tree, "");
    check.found.sort();
    check.found
}

/// Nobody reads more findings, and a hostile file could cause millions.
const FINDING_LIMIT: usize = 1000;

struct Check<'a> {
    root: Fields,
    sources: &'a Sources,
    found: Diagnostics,
    /// How many findings are still taken.
    left: usize,
}

/// A value with its field and its path.
#[derive(Clone, Copy)]
struct Spot<'a> {
    node: &'a Node,
    path: &'a str,
    is_secret: bool,
}

impl Spot<'_> {
    /// Points a finding at the value.
    fn at(self, found: Diagnostic) -> Diagnostic {
        found.at(self.node.location).path(self.path)
    }
}

impl Check<'_> {
    fn report(&mut self, diagnostic: Diagnostic) {
        if self.left > 0 {
            self.left -= 1;
            self.found.push(diagnostic);
        }
    }

    fn section(&mut self, fields: Fields, node: &Node, path: &str) {
        let Value::Mapping(mapping) = &node.value else { return };
        for entry in mapping {
            match find(fields, &entry.key) {
                Some(field) => self.field(field, entry, path),
                None => self.unknown(fields, entry, path),
            }
        }
        self.required(fields, node, path);
    }

    fn unknown(&mut self, fields: Fields, entry: &Entry, path: &str) {
        let found = unknown::diagnostic(self.root, fields, entry, path);
        self.refuse(&entry.key, found, |key| {
            let key = key.trim_start_matches(['-', ' ']).split(':').next().unwrap_or_default();
            entry.key.starts_with(is_odd) || find(fields, key).is_some()
        });
    }

    fn required(&mut self, fields: Fields, node: &Node, path: &str) {
        let is_missing = |field: &&Field| node.get(field.name).is_none_or(|given| given.value == Value::Null);
        for field in each(fields).filter(|field| field.kind.is_required()).filter(is_missing) {
            let found = Diagnostic::error(code::INVALID_VALUE, say!("`{}` has no `{}`", path, field.name));
            let help = say!("add `{}` to this item", field.name);
            self.report(found.at(node.location).path(join(path, field.name)).help(help));
        }
    }

    fn field(&mut self, field: &Field, entry: &Entry, parent: &str) {
        let path = join(parent, &entry.key);
        let spot = Spot { node: &entry.value, path: &path, is_secret: field.secret };
        match &field.kind {
            _ if spot.node.value == Value::Null => {}
            kind if !kind.fits(&spot.node.value) => self.wrong_type(spot, kind),
            Kind::Section(fields) => self.section(fields, spot.node, spot.path),
            Kind::Switch(_) | Kind::Tree | Kind::Any => {}
            Kind::Number { min, max, .. } => self.number(spot, *min, *max),
            Kind::Text { default, format } => self.text(spot, format, *default),
            Kind::Amount { format, .. } => self.amount(spot, format),
            Kind::Choice { words, .. } => self.choice(spot, words),
            Kind::Texts(format) => self.items(spot, |check, spot| check.item_text(spot, format)),
            Kind::TextMap { key, value } => self.entries(spot, key, |check, spot| check.map_text(spot, value)),
            Kind::Amounts { key, value, .. } => self.entries(spot, key, |check, spot| check.map_amount(spot, value)),
            Kind::Settings(key) => self.entries(spot, key, Self::setting),
            Kind::Rows(fields) => self.items(spot, |check, spot| check.row(fields, spot)),
            Kind::Table { key, fields } => self.entries(spot, key, |check, spot| check.row(fields, spot)),
            Kind::Object(fragment) => self.fragment(spot, *fragment),
            Kind::Objects(fragment) => self.fragments(spot, *fragment),
        }
    }

    fn wrong_type(&mut self, spot: Spot, kind: &Kind) {
        let found = wrong_type::diagnostic(self.sources, spot, kind);
        let Some(text) = spot.node.as_str() else { return self.report(found) };
        self.refuse(text, found, |text| {
            let is_collection = !matches!(kind, Kind::Number { .. } | Kind::Switch(_));
            is_collection || meant(kind, &text.into()).is_some()
        });
    }

    fn entries(&mut self, spot: Spot, key: &Format, check: impl Fn(&mut Self, Spot)) {
        for entry in spot.node.as_mapping().into_iter().flatten() {
            let path = join(spot.path, &entry.key);
            self.key(key, entry, spot.path);
            if entry.value.value != Value::Null {
                let is_secret = spot.is_secret || crate::diagnostic::redact::is_name(&entry.key);
                check(self, Spot { node: &entry.value, path: &path, is_secret });
            }
        }
    }

    fn row(&mut self, fields: Fields, spot: Spot) {
        match spot.node.value {
            Value::Mapping(_) => self.section(fields, spot.node, spot.path),
            _ => self.wrong_type(spot, &Kind::Section(fields)),
        }
    }

    fn fragments(&mut self, spot: Spot, fragment: Fragment) {
        self.items(spot, |check, spot| {
            if spot.node.as_mapping().is_none() {
                check.wrong_type(spot, &Kind::Object(fragment));
            }
        });
        let items = spot.node.as_sequence().unwrap_or_default();
        if items.iter().all(|item| item.as_mapping().is_some()) {
            self.fragment(spot, fragment);
        }
    }

    fn fragment(&mut self, spot: Spot, fragment: Fragment) {
        for mut found in check_fragment(spot.node, fragment, spot.path).iter().cloned() {
            found.help.get_or_insert_with(|| "write it as the Kubernetes API describes this field".to_owned());
            self.found.push(found);
        }
    }

    /// Visits the items of a list; of several empty ones only the first is reported.
    fn items(&mut self, spot: Spot, check: impl Fn(&mut Self, Spot)) {
        let mut null_was_seen = false;
        for (index, node) in spot.node.as_sequence().unwrap_or_default().iter().enumerate() {
            let is_null = node.value == Value::Null;
            if is_null && null_was_seen {
                continue;
            }
            null_was_seen |= is_null;
            check(self, Spot { node, path: &item(spot.path, index), is_secret: spot.is_secret });
        }
    }
}
