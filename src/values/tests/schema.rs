//! Tests the JSON Schema of the values.

use crate::i18n::Language;
use crate::values::schema;

#[test]
fn the_schema_has_the_defaults_and_constraints_of_fields() {
    let text = schema(Language::English);
    assert!(!text.contains('\t') && text.ends_with("}\n"));
    let schema: serde_json::Value = serde_json::from_str(&text).expect("JSON");
    let value_at = |pointer: &str| schema.pointer(pointer).unwrap_or_else(|| panic!("no {pointer}"));
    assert_eq!(value_at("/properties/broker/properties/replicas/default"), 3);
    assert_eq!(value_at("/properties/broker/properties/replicas/maximum"), 9);
    assert_eq!(value_at("/properties/broker/additionalProperties"), false);
    assert_eq!(value_at("/properties/broker/properties/resources/properties/limits/default/memory"), "3Gi");
    assert_eq!(value_at("/properties/console/properties/service/enum/1"), "NodePort");
    assert_eq!(value_at("/properties/nodes/items/required/0"), "name");
    assert_eq!(value_at("/properties/broker/properties/groupOverrides/additionalProperties/properties/uid/minimum"), 1);
}
