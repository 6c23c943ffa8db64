//! Extracts the schema of the k8s-openapi types from their `Deserialize` implementations.
//!
//! A `Deserialize` implementation requests each field with its expected type. This deserializer records every request
//! and returns a dummy value of that type.

use std::any::type_name;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;

use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Visitor};
use serde::forward_to_deserialize_any;

/// The only field that k8s-openapi requires: deserialization fails if it is missing.
const REQUIRED_FIELD: &str = "lastTransitionTime";

/// The `(field name, schema type)` pairs of each recorded type, by type name.
/// A type that is still being recorded has an incomplete list.
pub(super) type FieldsByType = BTreeMap<String, Vec<(&'static str, String)>>;

/// Records a type and all types that it references, and returns its name.
pub(super) fn record_schema<T: DeserializeOwned>(types: &RefCell<FieldsByType>) -> String {
    let schema_type = RefCell::default();
    drop(
        T::deserialize(Recorder { types, schema_type: &schema_type, newtype: "" })
            .expect("the recorder handles every request"),
    );
    schema_type.into_inner()
}

/// A `Deserializer` that records the requested type instead of reading input.
#[derive(Clone, Copy)]
struct Recorder<'a> {
    types: &'a RefCell<FieldsByType>,
    /// Receives the schema type of the current value.
    schema_type: &'a RefCell<String>,
    /// The newtype that wraps the current value (`Quantity`, `Time`, …), or empty.
    newtype: &'static str,
}

#[derive(Debug)]
struct RecordError(String);

impl fmt::Display for RecordError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for RecordError {}

impl serde::de::Error for RecordError {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self(message.to_string())
    }
}

impl Recorder<'_> {
    fn set_schema_type(self, schema_type: &str) {
        schema_type.clone_into(&mut self.schema_type.borrow_mut());
    }
}

/// Returns a type's name with its API group, such as `apps/v1.StatefulSet`. Core types have no prefix.
fn qualified_name(path: &str) -> String {
    let parts: Vec<_> = path.split("::").collect();
    let [.., group, version, _, name] = parts.as_slice() else { panic!("unexpected type path: {path}") };
    if (*group, *version) == ("core", "v1") { (*name).to_owned() } else { format!("{group}/{version}.{name}") }
}

impl<'de> Deserializer<'de> for Recorder<'_> {
    type Error = RecordError;

    /// Only untyped values get here: `IntOrString` (no newtype), `Quantity`, and raw JSON such as `FieldsV1`.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        let schema_type = match self.newtype {
            "" => "int-or-string",
            "Quantity" => "quantity",
            _ => "any",
        };
        self.set_schema_type(schema_type);
        if schema_type == "any" { visitor.visit_unit() } else { visitor.visit_str("") }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        self.set_schema_type("boolean");
        visitor.visit_bool(false)
    }

    fn deserialize_i32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        self.set_schema_type("int32");
        visitor.visit_i32(0)
    }

    fn deserialize_i64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        self.set_schema_type("int64");
        visitor.visit_i64(0)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        self.set_schema_type("string");
        visitor.visit_str("")
    }

    /// Only two k8s-openapi types request a borrowed string: times and byte strings.
    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        if matches!(self.newtype, "Time" | "MicroTime") {
            self.set_schema_type("time");
            return visitor.visit_str("1970-01-01T00:00:00Z");
        }
        self.set_schema_type("bytes");
        visitor.visit_str("")
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, RecordError> {
        visitor.visit_newtype_struct(Self { newtype: name, ..self })
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        visitor.visit_seq(SingleItem { parent: self, prefix: "[]", is_done: false })
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, RecordError> {
        visitor.visit_map(SingleItem { parent: self, prefix: "{}", is_done: false })
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, RecordError> {
        let name = qualified_name(type_name::<V::Value>());
        self.set_schema_type(&name);
        let is_first_visit = !self.types.borrow().contains_key(&name);
        if is_first_visit {
            self.types.borrow_mut().insert(name.clone(), Vec::new());
        }
        // On the first visit, pass every field to the visitor. On later visits, pass only the one field that
        // deserialization requires, so that recursive types terminate.
        let must_yield = |field: &&&str| is_first_visit || **field == REQUIRED_FIELD;
        let remaining: Vec<_> = fields.iter().filter(must_yield).copied().collect();
        let is_resource = fields.starts_with(&["apiVersion", "kind"]);
        visitor.visit_map(StructFields {
            types: self.types,
            name,
            is_first_visit,
            is_resource,
            remaining: remaining.into_iter(),
            current_field: "",
        })
    }

    forward_to_deserialize_any! {
        i8 i16 i128 u8 u16 u32 u64 u128 f32 f64 char bytes byte_buf unit unit_struct tuple tuple_struct enum identifier
        ignored_any
    }
}

/// A `SeqAccess` or `MapAccess` with one dummy element, used to record the element type.
struct SingleItem<'a> {
    parent: Recorder<'a>,
    /// The prefix of the element's schema type: `[]` for a list, `{}` for a map.
    prefix: &'static str,
    is_done: bool,
}

impl SingleItem<'_> {
    /// Deserializes the dummy element, and sets the parent's schema type to `prefix` followed by the element's type.
    fn record<'de, T: DeserializeSeed<'de>>(&self, seed: T) -> Result<T::Value, RecordError> {
        let schema_type = RefCell::default();
        let value = seed.deserialize(Recorder { types: self.parent.types, schema_type: &schema_type, newtype: "" })?;
        self.parent.set_schema_type(&format!("{}{}", self.prefix, schema_type.borrow()));
        Ok(value)
    }
}

impl<'de> SeqAccess<'de> for SingleItem<'_> {
    type Error = RecordError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, RecordError> {
        if self.is_done {
            return Ok(None);
        }
        self.is_done = true;
        self.record(seed).map(Some)
    }
}

impl<'de> MapAccess<'de> for SingleItem<'_> {
    type Error = RecordError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, RecordError> {
        if self.is_done {
            return Ok(None);
        }
        self.is_done = true;
        seed.deserialize("".into_deserializer()).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, RecordError> {
        self.record(seed)
    }
}

/// A `MapAccess` that yields each field of a struct and records the field's schema type.
struct StructFields<'a> {
    types: &'a RefCell<FieldsByType>,
    name: String,
    /// Whether this is the first occurrence of the struct type. Its fields are recorded only then.
    is_first_visit: bool,
    /// Whether the struct's first fields are `apiVersion` and `kind`.
    is_resource: bool,
    remaining: std::vec::IntoIter<&'static str>,
    current_field: &'static str,
}

impl StructFields<'_> {
    fn record_field(&self, schema_type: &str) {
        if self.is_first_visit {
            let mut types = self.types.borrow_mut();
            types.get_mut(&self.name).expect("the type is recorded").push((self.current_field, schema_type.to_owned()));
        }
    }
}

impl<'de> MapAccess<'de> for StructFields<'_> {
    type Error = RecordError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, RecordError> {
        while let Some(field) = self.remaining.next() {
            self.current_field = field;
            match field {
                // k8s-openapi rejects a dummy `apiVersion` or `kind`, so record them as strings, as Kubernetes does.
                "apiVersion" | "kind" if self.is_resource => self.record_field("string"),
                // Controllers write the status, and newer ones may add fields that these types lack.
                "status" if self.is_resource => self.record_field("any"),
                _ => return seed.deserialize(field.into_deserializer()).map(Some),
            }
        }
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, RecordError> {
        let schema_type = RefCell::default();
        let value = seed.deserialize(Recorder { types: self.types, schema_type: &schema_type, newtype: "" })?;
        self.record_field(&schema_type.borrow());
        Ok(value)
    }
}
