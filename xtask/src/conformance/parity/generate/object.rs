//! Proptest strategies for mappings with optional fields.

use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Map, Value};

/// A strategy for one value.
pub type ValueStrategy = BoxedStrategy<Value>;

/// A field's name, and a strategy that yields `None` to omit the field.
pub type FieldStrategy = (&'static str, BoxedStrategy<Option<Value>>);

/// Returns a field that is sometimes present.
pub fn optional_field<T: Into<Value> + 'static>(
    name: &'static str,
    value: impl Strategy<Value = T> + 'static,
) -> FieldStrategy {
    let probability_present = 0.35;
    (name, proptest::option::weighted(probability_present, value.prop_map(Into::into)).boxed())
}

/// Returns a field that is always present.
pub fn required_field<T: Into<Value> + 'static>(
    name: &'static str,
    value: impl Strategy<Value = T> + 'static,
) -> FieldStrategy {
    (name, value.prop_map(|value| Some(value.into())).boxed())
}

/// Returns a mapping of these fields.
pub fn arbitrary_object(fields: Vec<FieldStrategy>) -> ValueStrategy {
    let (names, strategies): (Vec<_>, Vec<_>) = fields.into_iter().unzip();
    let to_mapping = move |generated: Vec<Option<Value>>| -> Value {
        let mut mapping = Map::new();
        for (name, value_if_present) in names.iter().zip(generated) {
            if let Some(value) = value_if_present {
                mapping.insert((*name).to_owned(), value);
            }
        }
        Value::Object(mapping)
    };
    strategies.prop_map(to_mapping).boxed()
}

/// Selects one of these strings.
pub fn one_of(choices: &[&'static str]) -> impl Strategy<Value = String> + use<> {
    select(choices.to_vec()).prop_map(str::to_owned)
}

/// Returns a DNS label of at most 20 characters.
pub fn arbitrary_dns_label() -> impl Strategy<Value = String> {
    "[a-z]([a-z0-9-]{0,18}[a-z0-9])?"
}

/// Generates a mapping of up to three strings, with keys that match the regular expression `key`.
pub fn arbitrary_string_map(key: &'static str, text: impl Strategy<Value = String> + 'static) -> ValueStrategy {
    let entries = proptest::collection::btree_map(key, text, 0..=3);
    entries.prop_map(|map| map.into_iter().map(|(key, text)| (key, Value::String(text))).collect::<Value>()).boxed()
}
