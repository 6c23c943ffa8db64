//! Serializes label selectors.

use crate::discovery::{Expression, Selector};
use crate::yaml::{Value, list, mapping};

/// Returns a selector as a Kubernetes `LabelSelector`.
pub(super) fn selector_to_yaml(selector: &Selector) -> Value {
    let labels = selector.labels.iter().map(|(name, label)| (name, Value::from(label.as_str())));
    let expressions = selector.expressions.iter().map(expression_to_yaml);
    let match_labels = (!selector.labels.is_empty()).then(|| ("matchLabels", mapping(labels)));
    let match_expressions = (!selector.expressions.is_empty()).then(|| ("matchExpressions", list(expressions)));
    mapping(match_labels.into_iter().chain(match_expressions))
}

fn expression_to_yaml(expression: &Expression) -> Value {
    let values = list(expression.values.iter().map(|text| Value::from(text.as_str())));
    let values_entry = (!expression.values.is_empty()).then_some(("values", values));
    let required_entries = [("key", expression.key.as_str().into()), ("operator", expression.operator.as_str().into())];
    mapping(required_entries.into_iter().chain(values_entry))
}
