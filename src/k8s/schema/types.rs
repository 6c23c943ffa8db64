//! The table of Kubernetes types. It has the kinds that are commonly deployed with RocketMQ, and all their field types.
//!
//! In `types.txt`, `=apps/v1 Deployment apps/v1.Deployment` maps a kind to its type. Any other unindented line starts a
//! type, and an indented line such as ` replicas int32` adds a field to it. A field's type is a scalar type, another
//! type of the table, or `any`, optionally prefixed with `[]` for a list or `{}` for a map.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::embedded::embed;

static TYPE_TABLE: LazyLock<Table> = LazyLock::new(|| parse_table(embed!("src/k8s/schema/types.txt").text()));

/// The name of a field and the name of its type.
pub(super) type Field = (&'static str, &'static str);

/// The Kubernetes API schema, as parsed from `types.txt`.
#[derive(Debug, Default)]
struct Table {
    /// The type name for each `apiVersion` and `kind`.
    kinds: BTreeMap<(&'static str, &'static str), &'static str>,
    /// The fields of each type, by type name.
    types: BTreeMap<&'static str, Vec<Field>>,
}

/// Returns the type name for a kind, if the table has it.
pub(super) fn type_of_kind(api_version: &str, kind: &str) -> Option<&'static str> {
    TYPE_TABLE.kinds.get(&(api_version, kind)).copied()
}

/// Returns the fields of a type.
pub(super) fn fields(name: &str) -> Option<&'static [Field]> {
    TYPE_TABLE.types.get(name).map(Vec::as_slice)
}

/// Parses `types.txt`. A line `=API_VERSION KIND TYPE` maps a kind to its type. Any other unindented line starts a
/// type, and an indented line `FIELD TYPE` adds a field to it.
fn parse_table(text: &'static str) -> Table {
    let mut table = Table::default();
    let mut current_type = "";
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        if let Some(field) = line.strip_prefix(' ') {
            table.types.entry(current_type).or_default().extend(field.split_once(' '));
        } else if let Some(entry) = line.strip_prefix('=') {
            if let Some((identity, type_name)) = entry.rsplit_once(' ')
                && let Some((api_version, kind)) = identity.split_once(' ')
            {
                table.kinds.insert((api_version, kind), type_name);
            }
        } else {
            current_type = line;
            table.types.entry(current_type).or_default();
        }
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::k8s::schema::scalar::type_accepts_value;

    #[test]
    fn every_referenced_type_is_defined() {
        let fields = TYPE_TABLE.types.values().flatten().map(|(_, type_name)| *type_name);
        let type_names: Vec<_> = fields.chain(TYPE_TABLE.kinds.values().copied()).collect();
        // Guards against a table that parsed as nearly empty.
        assert!(type_names.len() > 1_000);
        for type_name in type_names {
            let inner = type_name.trim_start_matches(['[', ']', '{', '}']);
            // `type_accepts_value` returns `Some` for every scalar type, whatever the value is.
            let is_known = inner == "any"
                || type_accepts_value(inner, &true.into()).is_some()
                || TYPE_TABLE.types.contains_key(inner);
            assert!(is_known, "{type_name}");
        }
    }
}
