//! Computes the field-level diff between two versions of a Kubernetes object.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::defaults::{field_default, is_free_form};
use super::json::{ABSENT, Lookup, scalar_to_string};
use crate::diagnostic::redact::{self, TextKind, hide};
use crate::discovery::agent;
use crate::k8s::Quantity;
use crate::k8s::view::POD_SPEC_PATH;

/// Fields for which an empty value, such as `emptyDir: {}`, differs from an absent one.
const FIELDS_SIGNIFICANT_IF_EMPTY: [&str; 5] =
    ["emptyDir", "labelSelector", "namespaceSelector", "selector", "storageClassName"];

/// The command-line options of Java and RocketMQ whose value is the next argument.
const OPTIONS_WITH_VALUE: [&str; 6] = ["-c", "-classpath", "-cp", "-n", "-pc", "-bc"];

/// One segment of the path of a change.
#[derive(Clone, Debug)]
pub(super) struct PathSegment<'a> {
    /// A field name, or the key of a list item: its name if it has one, and otherwise its index.
    pub(super) key: String,
    /// The old version of the list item; `None` if this segment is a field name.
    pub(super) item: Option<&'a Value>,
}

/// One changed, added or removed field.
#[derive(Clone, Debug)]
pub(super) struct Change<'a> {
    pub(super) segments: Vec<PathSegment<'a>>,
    pub(super) old: &'a Value,
    pub(super) new: &'a Value,
    /// The API server's default for the field. It stands in for `old` or `new` if that value is unset.
    default: Option<String>,
    /// True if `old` and `new` are lists whose common items are in a different order.
    pub(super) is_reordered: bool,
    /// True if the object is of a built-in Kubernetes kind. The fields of a custom resource can hold anything.
    is_built_in: bool,
}

impl Change<'_> {
    pub(super) fn path(&self) -> Vec<&str> {
        self.segments.iter().map(|segment| segment.key.as_str()).collect()
    }

    pub(super) fn is_addition(&self) -> bool {
        self.old.is_null()
    }

    pub(super) fn is_removal(&self) -> bool {
        self.new.is_null()
    }

    /// Returns the effective old and new value of a scalar field.
    pub(super) fn values(&self) -> [Option<String>; 2] {
        [self.old, self.new].map(|value| if value.is_null() { self.default.clone() } else { scalar_to_string(value) })
    }

    /// Returns the old and new value of a number or quantity, in thousandths.
    pub(super) fn milli_quantities(&self) -> [Option<u64>; 2] {
        self.values().map(|text| Some(Quantity::parse(&text?)?.milli()))
    }

    /// Returns true if the field is removed, or set to one of these values.
    pub(super) fn is_unset_or_in(&self, allowed: &[&str]) -> bool {
        self.is_removal() || self.new.as_str().is_some_and(|value| allowed.contains(&value))
    }

    pub(super) fn is_increased(&self) -> bool {
        matches!(self.milli_quantities(), [Some(old), Some(new)] if new > old)
    }

    /// Returns true if the new list of scalars contains every item of the old one.
    pub(super) fn is_superset(&self) -> bool {
        let new_items: BTreeSet<_> = self.new.as_array().into_iter().flatten().map(Value::to_string).collect();
        self.old.as_array().into_iter().flatten().all(|item| new_items.contains(&item.to_string()))
    }

    /// Returns true if this value can be printed, because the field is known not to hold secrets.
    fn is_printable(&self, value: &Value) -> bool {
        if matches!(self.path().as_slice(), [.., "args" | "command", "-Xms" | "-Xmx" | "-XX:MaxDirectMemorySize"]) {
            return value.as_str().is_some_and(|option| !option.contains(char::is_whitespace));
        }
        let fields: Vec<&str> =
            self.segments.iter().filter(|segment| segment.item.is_none()).map(|segment| &*segment.key).collect();
        let is_non_secret = match fields.as_slice() {
            [.., map, _] if redact::is_non_secret_map(map) => true,
            [.., field] => redact::is_non_secret_field(field) || value.is_number() || value.is_boolean(),
            [] => false,
        };
        self.is_built_in && is_non_secret && !fields.into_iter().any(redact::is_free_text_field)
    }

    /// Returns the change as one line, without secrets.
    pub(super) fn text(&self) -> String {
        let [old_text, new_text] = self.values();
        // For `format_change`, `None` is an absent field, and `Some(None)` is a value that must not be printed.
        let [old, new] = [(self.old, old_text.as_deref()), (self.new, new_text.as_deref())].map(|(value, text)| {
            // The text of an unset field is its default, which is never secret.
            if value.is_null() { text.map(Some) } else { Some(text.filter(|_| self.is_printable(value))) }
        });
        format_change(&self.display_path(), old, new)
    }

    /// Returns the path of the field without its leading `spec` segments, and with list items as `list[key]`.
    fn display_path(&self) -> String {
        let path = self.path();
        let longest_first: [&[&str]; 3] = [&POD_SPEC_PATH, &["spec", "template"], &["spec"]];
        let prefix = longest_first.into_iter().find(|prefix| path.len() > prefix.len() && path.starts_with(prefix));
        let mut name = String::new();
        for segment in self.segments.iter().skip(prefix.unwrap_or_default().len()) {
            if segment.item.is_some() {
                name.extend(["[", segment.key.as_str(), "]"]);
            } else {
                let separator = if name.is_empty() { "" } else { "." };
                name.extend([separator, segment.key.as_str()]);
            }
        }
        name
    }
}

/// Formats a change. In `old` and `new`, `None` means that the field is absent, and `Some(None)` means that its value
/// must not be printed.
#[expect(clippy::option_option, reason = "the three cases are documented")]
pub(super) fn format_change(name: &str, old: Option<Option<&str>>, new: Option<Option<&str>>) -> String {
    let is_secret = name.rsplit('.').next().is_some_and(|key| redact::is_secret_name(key) && key != "secretName");
    let show = |value: Option<&str>| value.filter(|_| !is_secret).map(|text| abbreviate(&hide(text, TextKind::Value)));
    match (old.map(show), new.map(show)) {
        (Some(Some(old)), Some(Some(new))) => format!("{name}: {old} → {new}"),
        (None, Some(Some(new))) => format!("+ {name}: {new}"),
        (Some(Some(old)), None) => format!("- {name}: {old}"),
        (None, _) => format!("+ {name}"),
        (_, None) => format!("- {name}"),
        _ => format!("~ {name}"),
    }
}

/// Returns the first line of `text`, cut to 80 characters. An ellipsis marks omitted text.
fn abbreviate(text: &str) -> String {
    const MAX_CHARS: usize = 80;
    if text.is_empty() {
        return "\"\"".to_owned();
    }
    let start: String = text.chars().take_while(|ch| *ch != '\n').take(MAX_CHARS).collect();
    if start.len() < text.len() { start + "…" } else { start }
}

/// Returns the differences between two versions of an object. Only built-in kinds have known defaults.
pub(super) fn changes<'a>(kind: &str, is_built_in: bool, old: &'a Value, new: &'a Value) -> Vec<Change<'a>> {
    let mut differ = Differ { kind, is_built_in, segments: Vec::new(), changes: Vec::new() };
    differ.compare([old, new], [&ABSENT; 2]);
    differ.changes
}

/// Walks the old and the new version of an object, and collects their differences.
struct Differ<'a, 'k> {
    kind: &'k str,
    is_built_in: bool,
    /// The path of the field that is being compared.
    segments: Vec<PathSegment<'a>>,
    changes: Vec<Change<'a>>,
}

impl<'a> Differ<'a, '_> {
    /// Records the differences between two values. `parents` holds the containing value of each, as `[old, new]`.
    fn compare(&mut self, [old, new]: [&'a Value; 2], parents: [&Value; 2]) {
        if old == new {
            return;
        }
        let is_one_sided = old.is_null() || new.is_null();
        // An added or removed list item is one change, and so is a field that matters even when it is empty.
        let is_atomic = self
            .segments
            .last()
            .is_some_and(|segment| segment.item.is_some() || FIELDS_SIGNIFICANT_IF_EMPTY.contains(&&*segment.key));
        if is_one_sided && is_atomic {
            self.record_change([old, new], None, false);
            return;
        }
        match (old, new) {
            (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
                let keys: BTreeSet<_> = [old, new]
                    .into_iter()
                    .filter_map(Value::as_object)
                    .flat_map(|map| map.keys().map(String::as_str))
                    .collect();
                for key in keys {
                    self.segments.push(PathSegment { key: key.to_owned(), item: None });
                    self.compare([old.field(key), new.field(key)], [old, new]);
                    self.segments.pop();
                }
            }
            (Value::Array(_) | Value::Null, Value::Array(_) | Value::Null) => self.compare_lists([old, new]),
            _ => self.compare_scalars([old, new], parents),
        }
    }

    /// Records a change unless the two values are equal after applying defaults and normalising quantities.
    fn compare_scalars(&mut self, [old, new]: [&'a Value; 2], [old_parent, new_parent]: [&Value; 2]) {
        let path: Vec<&str> = self.segments.iter().map(|segment| segment.key.as_str()).collect();
        let is_unset = |value: &Value| value.is_null() || (value.as_str() == Some("") && !is_free_form(&path));
        let default = if self.is_built_in && is_unset(old) {
            field_default(self.kind, &path, old_parent)
        } else if self.is_built_in && is_unset(new) {
            field_default(self.kind, &path, new_parent)
        } else {
            None
        };
        let is_quantity =
            matches!(path.as_slice(), [.., "requests" | "limits" | "capacity" | "hard", _] | [.., "sizeLimit"]);
        let normalize = |value: &Value| {
            let text = if is_unset(value) {
                default.clone()?
            } else {
                scalar_to_string(value).unwrap_or_else(|| value.to_string())
            };
            let quantity = if is_quantity { Quantity::parse(&text) } else { None };
            Some(quantity.map_or(text, |quantity| quantity.milli().to_string()))
        };
        if normalize(old) != normalize(new) {
            self.record_change([old, new], default, false);
        }
    }

    /// Records the differences between two lists. Objects and command-line arguments are matched by key and compared
    /// one by one. Other lists are compared as a whole.
    fn compare_lists(&mut self, [old, new]: [&'a Value; 2]) {
        let field_name = self.segments.last().map_or("", |segment| &segment.key);
        // The command of a probe or hook is compared as a whole.
        let is_command =
            matches!(field_name, "args" | "command") && self.segments.iter().all(|segment| segment.key != "exec");
        let [old_items, new_items] = [old, new].map(|list| list.as_array().map_or(&[][..], Vec::as_slice));
        let has_keys = is_command || old_items.iter().chain(new_items).any(Value::is_object);
        if !has_keys {
            if old_items != new_items {
                self.record_change([old, new], None, false);
            }
            return;
        }
        let [old_keyed, new_keyed] = [old_items, new_items]
            .map(|items| if is_command { key_arguments(items) } else { key_list_items(field_name, items) });
        let mut pairs: BTreeMap<&str, [&Value; 2]> = BTreeMap::new();
        for (key, item) in &old_keyed {
            pairs.insert(key, [item, &ABSENT]);
        }
        for (key, item) in &new_keyed {
            let [_, new_item] = pairs.entry(key).or_insert([&ABSENT; 2]);
            *new_item = item;
        }
        let is_in_both =
            |key: &&String| pairs.get(key.as_str()).is_some_and(|pair| pair.iter().all(|item| !item.is_null()));
        let old_order = old_keyed.iter().map(|(key, _)| key).filter(is_in_both);
        let new_order = new_keyed.iter().map(|(key, _)| key).filter(is_in_both);
        let is_reordered = old_order.ne(new_order);
        if is_reordered {
            self.record_change([old, new], None, is_reordered);
        }
        for (key, [old_item, new_item]) in pairs {
            self.segments.push(PathSegment { key: key.to_owned(), item: Some(old_item) });
            self.compare([old_item, new_item], [&ABSENT; 2]);
            self.segments.pop();
        }
    }

    /// Records a change of the field at the current path. `default` is the API server's default for the field, and
    /// `is_reordered` marks a list whose common items changed order.
    fn record_change(&mut self, [old, new]: [&'a Value; 2], default: Option<String>, is_reordered: bool) {
        self.changes.push(Change {
            segments: self.segments.clone(),
            old,
            new,
            default,
            is_reordered,
            is_built_in: self.is_built_in,
        });
    }
}

/// Pairs each list item with a key, which matches the item to its counterpart in the other version of the list.
fn key_list_items<'a>(field_name: &str, items: &'a [Value]) -> Vec<(String, &'a Value)> {
    let key = |(index, item): (usize, &'a Value)| {
        let name = match field_name {
            "volumeMounts" => item.text("mountPath"),
            // A source of a projected volume is identified by the path of its first Secret file.
            "sources" => item.items("secret.items").first().and_then(|file| file.text("path")),
            _ => item.text("name").or_else(|| item.text("metadata.name")),
        };
        (name.map_or_else(|| index.to_string(), str::to_owned), item)
    };
    make_keys_unique(items.iter().enumerate().map(key))
}

/// Pairs each command-line argument with a key: its option name, or its index among the positional arguments.
fn key_arguments(items: &[Value]) -> Vec<(String, &Value)> {
    let mut keyed = Vec::new();
    let mut positional_count = 0_usize;
    let mut rest = items.iter();
    let mut follows_secret_option = false;
    while let Some(item) = rest.next() {
        let text = item.as_str().unwrap_or("");
        let value = if OPTIONS_WITH_VALUE.contains(&text) { rest.next() } else { None };
        // What follows `--password` is a value, even if it looks like an option.
        let name = option_name(text).filter(|_| !follows_secret_option);
        follows_secret_option = text.starts_with('-') && !text.contains('=') && redact::is_secret_name(text);
        if let Some(value) = value {
            keyed.push((text.to_owned(), value));
        } else if let Some(name) = name {
            keyed.push((name.to_owned(), item));
        } else {
            keyed.push((positional_count.to_string(), item));
            positional_count += 1;
        }
    }
    make_keys_unique(keyed.into_iter())
}

/// Returns the positional arguments of a command line, without the options and their values.
pub(super) fn positional_arguments(items: &[Value]) -> impl Iterator<Item = &str> {
    key_arguments(items)
        .into_iter()
        .filter(|(key, _)| key.parse::<usize>().is_ok())
        .filter_map(|(_, item)| item.as_str())
}

/// Returns the name of a JVM option or long option, without the value.
pub(super) fn option_name(argument: &str) -> Option<&str> {
    let options_without_separator = ["-Xms", "-Xmx", "-Xmn", "-Xss", "-Xlog"];
    if let Some(option) = options_without_separator.into_iter().find(|option| argument.starts_with(option)) {
        return Some(option);
    }
    if let Some(option) = agent::jvm_option(argument) {
        return Some(option);
    }
    if !["-D", "-X", "--"].iter().any(|prefix| argument.starts_with(prefix)) {
        return None;
    }
    // The option name is printed, but its value may be secret, so cut at the first character that could start a value.
    let allows_colon = argument.starts_with("-XX:");
    let is_name_char = |ch: char| ch.is_ascii_alphanumeric() || ".+-_".contains(ch) || (ch == ':' && allows_colon);
    argument.split(|ch: char| !is_name_char(ch)).next()
}

/// Makes repeated keys unique by appending `#2`, `#3` and so on.
fn make_keys_unique<'a>(items: impl Iterator<Item = (String, &'a Value)>) -> Vec<(String, &'a Value)> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let unique = |(key, item): (String, &'a Value)| {
        let count = counts.entry(key.clone()).or_default();
        *count += 1;
        (if *count > 1 { format!("{key}#{count}") } else { key }, item)
    };
    items.map(unique).collect()
}
