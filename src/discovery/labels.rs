//! Labels and label selectors.

use std::collections::BTreeMap;

use crate::yaml::{Node, string_map};

/// Labels of an object or a Pod, by name.
pub(crate) type Labels = BTreeMap<String, String>;

/// The label by which a Service selects one Pod of a StatefulSet.
pub(crate) const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";

/// A label selector of a workload, a PodDisruptionBudget or an affinity term.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Selector {
    /// The `matchLabels`.
    pub(crate) labels: Labels,
    /// The `matchExpressions`.
    pub(crate) expressions: Vec<Expression>,
}

/// One entry of `matchExpressions`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Expression {
    /// The label key that the expression tests.
    pub(crate) key: String,
    /// `In`, `NotIn`, `Exists` or `DoesNotExist`.
    pub(crate) operator: String,
    /// The label values for `In` and `NotIn`.
    pub(crate) values: Vec<String>,
}

impl Selector {
    /// Reads a selector with `matchLabels` and `matchExpressions`. Returns `None` for null, which selects nothing.
    pub(crate) fn from_node(node: &Node) -> Option<Self> {
        node.as_mapping()?; // Only a mapping is a selector.
        let expressions = node.items("matchExpressions");
        let expressions = expressions.iter().filter_map(Expression::from_node).collect();
        Some(Self { labels: string_map(node.get("matchLabels")), expressions })
    }

    /// Returns true if the selector matches these labels. An empty selector matches everything.
    pub(crate) fn matches(&self, labels: &Labels) -> bool {
        includes(labels, &self.labels) && self.expressions.iter().all(|expression| expression.matches(labels))
    }

    /// Returns true if this selector matches every Pod that has the `matchLabels` of `other`. Always false if this
    /// selector has `matchExpressions`.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.expressions.is_empty() && includes(&other.labels, &self.labels)
    }
}

impl Expression {
    fn from_node(node: &Node) -> Option<Self> {
        let text = |key: &str| node.get(key).and_then(Node::as_str).map(str::to_owned);
        let values = node.items("values");
        let values = values.iter().filter_map(Node::as_str).map(str::to_owned).collect();
        Some(Self { key: text("key")?, operator: text("operator")?, values })
    }

    /// Returns true if the labels satisfy this expression. An unknown operator never matches.
    fn matches(&self, labels: &Labels) -> bool {
        let value = labels.get(&self.key);
        let is_in = value.is_some_and(|value| self.values.contains(value));
        match self.operator.as_str() {
            "In" => is_in,
            "NotIn" => !is_in,
            "Exists" => value.is_some(),
            "DoesNotExist" => value.is_none(),
            // Only node affinity has these two.
            "Gt" | "Lt" => match [value, self.values.first()].map(|text| text?.parse::<i64>().ok()) {
                [Some(actual), Some(bound)] => actual != bound && (actual > bound) == (self.operator == "Gt"),
                _ => false,
            },
            _ => false,
        }
    }
}

/// Returns true if an object has the label `app.kubernetes.io/managed-by: rmq`. Lint treats the settings of such an
/// object as deliberate.
pub(crate) fn is_rendered_by_rmq(object: &Node) -> bool {
    let labels = object.get_path(&["metadata", "labels"]);
    labels.and_then(|labels| labels.get("app.kubernetes.io/managed-by")?.as_str()) == Some("rmq")
}

/// Returns true if `labels` contains all of `required`.
pub(crate) fn includes(labels: &Labels, required: &Labels) -> bool {
    required.iter().all(|(key, value)| labels.get(key) == Some(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selectors_match_as_in_kubernetes() {
        let labels = Labels::from([("app".to_owned(), "mq".to_owned()), ("role".to_owned(), "broker".to_owned())]);
        for (json, want) in [
            ("{}", true),
            (r#"{"matchLabels": {"app": "mq"}}"#, true),
            (r#"{"matchLabels": {"app": "mq", "group": "0"}}"#, false),
            (r#"{"matchExpressions": [{"key": "role", "operator": "In", "values": ["broker", "proxy"]}]}"#, true),
            (r#"{"matchExpressions": [{"key": "role", "operator": "NotIn", "values": ["broker"]}]}"#, false),
            (r#"{"matchExpressions": [{"key": "group", "operator": "NotIn", "values": ["0"]}]}"#, true),
            (r#"{"matchExpressions": [{"key": "group", "operator": "Exists"}]}"#, false),
            (r#"{"matchExpressions": [{"key": "group", "operator": "DoesNotExist"}]}"#, true),
        ] {
            let node: Node = serde_json::from_str(json).unwrap();
            assert_eq!(Selector::from_node(&node).unwrap().matches(&labels), want, "{json}");
        }
    }
}
