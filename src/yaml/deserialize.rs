//! Serde support: deserializes Rust types from a [`Node`], and a [`Node`] from any serde format.
//!
//! **Invariant:** deserialization drops source locations. Callers that need them look them up in the original tree.

use std::fmt;

use serde::de::value::{Error, MapDeserializer, SeqDeserializer, StrDeserializer};
use serde::de::{self, Deserialize, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Visitor};
use serde::forward_to_deserialize_any;

use super::{Entry, Mapping, Node, Value};

impl<'de> IntoDeserializer<'de, Error> for &'de Node {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for &'de Node {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        match &self.value {
            Value::Null => visitor.visit_unit(),
            Value::Bool(flag) => visitor.visit_bool(*flag),
            Value::Int(number) => visitor.visit_i64(*number),
            Value::Uint(number) => visitor.visit_u64(*number),
            Value::Float(number) => visitor.visit_f64(*number),
            Value::String(text) => visitor.visit_borrowed_str(text),
            Value::Sequence(items) => visitor.visit_seq(SeqDeserializer::new(items.iter())),
            Value::Mapping(mapping) => {
                visitor.visit_map(MapDeserializer::new(mapping.iter().map(|entry| (Key(&entry.key), &entry.value))))
            }
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        match self.value {
            Value::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        match self.as_str() {
            Some(variant) => StrDeserializer::new(variant).deserialize_enum(name, variants, visitor),
            None => Err(de::Error::custom(format_args!("{} is not an enum variant", self.value.type_name()))),
        }
    }

    /// Reads a struct from a mapping or a list. Both cases call `visit_map`, so that the WebAssembly modules need not
    /// include each struct's derived `visit_seq`.
    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        let entries: Box<dyn Iterator<Item = (Key<'de>, Self)>> = match &self.value {
            Value::Mapping(mapping) => Box::new(mapping.iter().map(|entry| (Key(&entry.key), &entry.value))),
            Value::Sequence(items) => Box::new(fields.iter().map(|field| Key(field)).zip(items.iter())),
            other => return Err(de::Error::invalid_type(de::Unexpected::Other(other.type_name()), &visitor)),
        };
        visitor.visit_map(MapDeserializer::new(entries))
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct seq tuple
        tuple_struct map identifier ignored_any
    }
}

/// A mapping key. It is parsed as a number if the target type is `u32`.
struct Key<'de>(&'de str);

impl<'de> IntoDeserializer<'de, Error> for Key<'de> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for Key<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        visitor.visit_borrowed_str(self.0)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        visitor.visit_u32(self.0.parse().map_err(de::Error::custom)?)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

impl<'de> Deserialize<'de> for Node {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(NodeVisitor)
    }
}

/// Builds a tree without locations.
struct NodeVisitor;

impl<'de> Visitor<'de> for NodeVisitor {
    type Value = Node;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any value")
    }

    fn visit_unit<E>(self) -> Result<Node, E> {
        Ok(Node::generated(Value::Null))
    }

    fn visit_none<E: de::Error>(self) -> Result<Node, E> {
        self.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<Node, D::Error> {
        Node::deserialize(deserializer)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Node, E> {
        Ok(Node::generated(flag))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Node, E> {
        Ok(Node::generated(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Node, E> {
        Ok(Node::generated(i64::try_from(number).map_or(Value::Uint(number), Value::Int)))
    }

    fn visit_f64<E: de::Error>(self, number: f64) -> Result<Node, E> {
        if number.is_finite() {
            return Ok(Node::generated(Value::Float(number)));
        }
        Err(E::custom("a number is not finite"))
    }

    fn visit_str<E>(self, text: &str) -> Result<Node, E> {
        Ok(Node::generated(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Node, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = access.next_element()? {
            items.push(item);
        }
        Ok(Node::generated(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Node, A::Error> {
        let mut mapping = Mapping::new();
        while let Some((key, value)) = access.next_entry()? {
            mapping.insert(Entry { key, key_location: None, value });
        }
        Ok(Node::generated(mapping))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_integer_outside_the_target_range_is_an_error() {
        assert!(u16::deserialize(&Node::generated(70_000)).is_err());
    }

    #[test]
    fn a_struct_is_read_from_a_sequence_but_not_from_a_scalar() {
        let sequence =
            |numbers: &[i64]| Node::generated(numbers.iter().map(|n| Node::generated(*n)).collect::<Vec<_>>());
        let range = |node: &Node| std::ops::RangeInclusive::<i64>::deserialize(node).map_err(|error| error.to_string());
        assert_eq!(range(&sequence(&[1, 2])), Ok(1..=2));
        assert_eq!(range(&sequence(&[1])), Err("missing field `end`".to_owned()));
        assert!(range(&Node::generated(true)).unwrap_err().starts_with("invalid type: "));
    }
}
