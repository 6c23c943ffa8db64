//! Faults that turn a valid case into one that fails.

use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};

use super::yaml::{self, Style};
use crate::conformance::parity::case::Case;

/// A change that makes a case invalid.
#[derive(Clone, Debug)]
pub enum Fault {
    /// Sets the field at this JSON pointer.
    Value(&'static str, Value),
    /// Appends this line to the values file.
    Line(&'static str),
    /// Adds this `--set` argument.
    Set(String),
    /// Uses this release name.
    Name(String),
}

/// Generates a random change that makes a valid case fail. The numbers are relative weights.
pub fn arbitrary_fault() -> impl Strategy<Value = Fault> {
    // The trailing `Q` ensures that the key is not a real field.
    let unknown_key = "[a-z]{3,12}Q".prop_map(|key| Fault::Set(format!("{key}.x=1")));
    prop_oneof![
        4 => select(invalid_value_faults()),
        2 => select(invalid_line_faults()),
        2 => select(invalid_set_faults()),
        1 => invalid_name_fault(),
        1 => unknown_key,
    ]
}

fn invalid_value_faults() -> Vec<Fault> {
    [
        ("/mode", json!("dledgr")),
        ("/version", json!("4.0.0")),
        ("/version", json!([])),
        ("/brokr", json!({"replicas": 3})),
        ("/broker/replcas", json!(3)),
        ("/broker/replicas", json!("three")),
        ("/broker/replicas", json!(2)),
        ("/broker/replicas", json!(-1)),
        ("/broker/groups", json!(1.5)),
        ("/broker/port", json!(99_999)),
        ("/broker/jvm", json!({"heap": "64Gi", "direct": "1Gi"})),
        ("/broker/jvm", json!({"heap": "1 Gi"})),
        ("/broker/config", json!({"brokerName": "mine"})),
        ("/broker/config", json!({"fileReservedTme": 72})),
        ("/broker/config", json!({"fileReservedTime": "long"})),
        ("/broker/antiAffinity", json!("Required")),
        ("/broker/persistence", json!({"type": "claim", "size": "20 gigabytes"})),
        ("/namesrv", json!([1, 2])),
        ("/namesrv/replicas", json!(0)),
        ("/broker/resources", json!({"limits": {"memory": "256Mi"}})),
        ("/external", json!({"type": "none", "advertise": "address"})),
        ("/external", json!({"type": "nodePort", "advertise": "service"})),
        ("/external", json!({"nodePortRange": "32767-30000"})),
        ("/image", json!({"pullPolicy": "Sometimes"})),
    ]
    .map(|(path, value)| Fault::Value(path, value))
    .to_vec()
}

/// Returns lines that make a values file invalid when appended: a duplicate key, and YAML syntax errors.
fn invalid_line_faults() -> Vec<Fault> {
    ["namesrv: {}", "- not: a mapping", "x: [1, 2", "\tindented: by a tab", "y: \"open", "z: *nobody"]
        .map(Fault::Line)
        .to_vec()
}

fn invalid_set_faults() -> Vec<Fault> {
    ["broker.replicas=", "broker[", "mode=raft", "broker.jvm=1Gi", "nodes[0].adress=10.0.0.1", "novalue"]
        .map(|set| Fault::Set(set.to_owned()))
        .to_vec()
}

/// Generates a release name that is invalid: it has uppercase letters and underscores, or over 52 characters.
fn invalid_name_fault() -> impl Strategy<Value = Fault> {
    prop_oneof!["[A-Z][a-z_]{1,8}_", "[a-z]{53,60}"].prop_map(Fault::Name)
}

impl Fault {
    /// Applies this fault to a valid case, and writes `values` as the case's first file.
    pub fn apply(&self, mut case: Case, mut values: Value) -> Case {
        if let Self::Value(path, value) = self {
            set_field(&mut values, path, value.clone());
            // Remove the other inputs, which could override the invalid value.
            case.set.clear();
            case.files.truncate(1);
        }
        case.files[0].text = yaml::to_yaml(&values, Style::Block);
        match self {
            // Already applied above, before the values were serialised.
            Self::Value(..) => {}
            Self::Line(line) => case.files[0].text.extend([line, "\n"]),
            Self::Set(set) => case.set.push(set.clone()),
            Self::Name(name) => case.name = Some(name.clone()),
        }
        case
    }
}

/// Sets the field at a path such as `/a/b`. Intermediate values that are not mappings are replaced by mappings.
fn set_field(values: &mut Value, path: &str, value: Value) {
    let mut target = values;
    for key in path.split('/').skip(1) {
        if !target.is_object() {
            *target = json!({});
        }
        target = &mut target[key];
    }
    *target = value;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_change_the_intended_field() {
        let valid_values = json!({"a": {"c": 1}});
        for (fault, expected) in [
            (Fault::Value("/a/b", json!(2)), "a:\n  b: 2\n  c: 1\n"),
            (Fault::Value("/a/c/d", json!(2)), "a:\n  c:\n    d: 2\n"),
            (Fault::Value("/a", json!(2)), "a: 2\n"),
            (Fault::Line("x: ["), "a:\n  c: 1\nx: [\n"),
        ] {
            let case = Case::from_values("a".into(), String::new());
            let actual = fault.apply(case, valid_values.clone());
            assert_eq!(actual.files[0].text, expected, "{fault:?}");
        }
    }
}
