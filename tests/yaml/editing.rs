//! The cases of editing.txt. Each `=> ` line is a change, such as `set PATH VALUE` or `remove PATH`, with JSON
//! arguments. The edited text or the error follows, and `RMQ_BLESS=1` updates it.

use casebook::Case;
use rmq::yaml::edit::{self, Change};
use rmq::yaml::{Entry, FieldPath, Mapping, Node, Step, Value};
use serde_json::Value as Json;

/// Marks a case's expected output as an error message.
const ERROR_PREFIX: &str = "cannot: ";

fn cases() -> Vec<Case> {
    casebook::read(&crate::fixture_path("editing.txt")).unwrap()
}

fn parse_changes(case: &Case) -> Vec<Change> {
    case.results.iter().filter(|line| !line.starts_with(ERROR_PREFIX)).map(|line| parse_change(line)).collect()
}

#[test]
fn edits_match_the_case_file() {
    // A case's `results` lines hold its changes and the expected error, and `after` holds the expected text.
    let mut edited_cases = Vec::new();
    for mut case in cases() {
        let outcome = edit::apply_changes(&case.text, &parse_changes(&case));
        // Replace the recorded outcome with the actual one.
        case.results.retain(|line| !line.starts_with(ERROR_PREFIX));
        if let Err(reason) = &outcome {
            case.results.push(format!("{ERROR_PREFIX}{reason}"));
        }
        case.after = outcome.unwrap_or_default();
        edited_cases.push(case);
    }
    casebook::assert_matches(&crate::fixture_path("editing.txt"), &edited_cases);
}

#[test]
fn edits_are_idempotent() {
    for case in cases() {
        let idempotent: Vec<Change> = parse_changes(&case).into_iter().filter(is_idempotent).collect();
        if let Ok(once) = edit::apply_changes(&case.text, &idempotent) {
            assert_eq!(edit::apply_changes(&once, &idempotent).as_ref(), Ok(&once), "{}", case.name);
        }
    }
}

/// Returns whether a change is idempotent. Inserting or removing a list item shifts the indexes.
fn is_idempotent(change: &Change) -> bool {
    match change {
        Change::Set(..) => true,
        Change::Insert(..) | Change::Replace(..) | Change::Follow(..) => false,
        Change::Remove(path) => !path.steps().iter().any(|step| matches!(step, Step::Index(_))),
    }
}

#[test]
fn an_annotation_can_be_added_to_most_parser_test_documents() {
    // About half of the cases in reading.txt are lists or invalid YAML, and cannot be annotated.
    assert!(annotated_documents().len() > 100, "{}", annotated_documents().len());
}

/// Returns all edited texts. Kubernetes must parse them to the same values as rmq.
pub(crate) fn edited_texts() -> Vec<String> {
    let edited = cases().into_iter().filter_map(|case| edit::apply_changes(&case.text, &parse_changes(&case)).ok());
    edited.chain(annotated_documents()).collect()
}

/// Adds an annotation to each document in reading.txt, and returns the edited texts. Skips the listed deviations and
/// the documents that cannot be edited.
fn annotated_documents() -> Vec<String> {
    let path = FieldPath::from(["metadata", "annotations", "example.com/on"]);
    let change = [Change::Set(path, Node::generated("on"))];
    let non_deviating_cases = crate::cases().iter().filter(|case| !crate::reading::is_deviation(&case.name));
    let documents = non_deviating_cases.flat_map(|case| crate::split_documents(&case.text));
    documents.filter_map(|document| edit::apply_changes(document, &change).ok()).collect()
}

/// Parses a `VERB PATH [VALUE]` line, whose path and value are JSON. `follow` inserts items after a list item.
fn parse_change(line: &str) -> Change {
    let (verb, rest) = line.split_once(' ').unwrap();
    let mut values = serde_json::Deserializer::from_str(rest).into_iter::<Json>().map(Result::unwrap);
    let path = path_from_json(&values.next().unwrap());
    let mut value = || values.next().unwrap();
    match verb {
        "set" => Change::Set(path, node_from_json(&value())),
        "insert" => Change::Insert(path, node_from_json(&value())),
        "replace" => Change::Replace(path, nodes_from_json(&value())),
        "follow" => Change::Follow(path, nodes_from_json(&value())),
        _ => Change::Remove(path),
    }
}

fn path_from_json(json: &Json) -> FieldPath {
    json.as_array().unwrap().iter().fold(FieldPath::root(), |path, step| match step {
        Json::Number(index) => path.index(usize::try_from(index.as_u64().unwrap()).unwrap()),
        name => path.key(name.as_str().unwrap()),
    })
}

fn nodes_from_json(json: &Json) -> Vec<Node> {
    json.as_array().unwrap().iter().map(node_from_json).collect()
}

fn node_from_json(json: &Json) -> Node {
    Node::generated(match json {
        Json::Null => Value::Null,
        Json::Bool(flag) => Value::Bool(*flag),
        Json::Number(number) => Value::Int(number.as_i64().unwrap()),
        Json::String(text) => Value::String(text.clone()),
        Json::Array(items) => Value::Sequence(items.iter().map(node_from_json).collect()),
        Json::Object(members) => {
            let mut mapping = Mapping::new();
            for (key, value) in members {
                mapping.insert(Entry { key: key.clone(), key_location: None, value: node_from_json(value) });
            }
            Value::Mapping(mapping)
        }
    })
}
