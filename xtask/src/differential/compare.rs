//! Decides whether post-rendering edited the manifests as planned.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::{SourceId, Sources};
use rmq::k8s::documents;
use rmq::pipeline::{self, PostRendered};
use rmq::post_render::{self, Checksums, Config, Context};
use rmq::yaml::edit::{self, Change};
use rmq::yaml::{Node, Step, Value as YamlValue};
use serde_json::Value;

use crate::tools::go_oracle::ParsedYaml;

/// The annotation in which Helm 4 records an object's template file while the post-renderer runs.
const HELM_FILENAME_ANNOTATION: &str = "postrenderer.helm.sh/postrender-filename";

/// The result of post-rendering one input.
pub(super) struct PostRenderAttempt {
    /// The output, or the input if post-rendering failed.
    pub(super) output: String,
    /// Each document as `rmq` parsed it, with the objects that it should become.
    /// The list ends at the first invalid document.
    planned: Vec<(Value, Vec<Value>)>,
    /// A contradiction within `rmq`'s own results, such as the fast path disagreeing with full parsing.
    inconsistency: Option<&'static str>,
    has_diagnostics: bool,
}

/// Whether the post-renderer's output for one input is correct.
pub(super) enum Verdict {
    EditedAsPlanned,
    /// The output equals the input.
    Unchanged,
    /// The output is wrong for this reason.
    Failed(&'static str),
}

/// Post-renders an input twice: once with full parsing, and once with the fast path that skips unrelated documents.
pub(super) fn attempt_post_render(config: &Config, input: &str) -> PostRenderAttempt {
    let mut sources = Sources::new();
    let source = sources.add("mutant.yaml", input);
    let fast = pipeline::post_render(&sources, source, config, &RequestedRelease::default());
    let full = pipeline::post_render_in_full(&sources, source, config, &RequestedRelease::default());
    let (output, full_output) = (output_or_input(input, &fast), output_or_input(input, &full));
    let edited = fast.value.as_ref().map_or_else(|| input.to_owned(), |result| edit::apply(input, &result.edits));
    // Only full parsing rejects input that cannot be split into documents. The fast path leaves that to Kubernetes.
    let inconsistency = if output != full_output {
        Some("the fast path differs from full parsing")
    } else if edited != output {
        Some("the reported edits do not produce the output")
    } else {
        None
    };
    let has_diagnostics = !fast.diagnostics.is_empty() || !full.diagnostics.is_empty();
    let planned = full.value.as_ref().map_or_default(|result| planned_documents(source, input, config, result));
    PostRenderAttempt { output, planned, inconsistency, has_diagnostics }
}

/// Returns the post-rendered text, or `input` if post-rendering failed.
fn output_or_input(input: &str, result: &Report<PostRendered>) -> String {
    result.value.as_ref().map_or_else(|| input.to_owned(), |result| result.texts(input).collect())
}

/// Returns each non-null input document as JSON, with the objects that it should become.
fn planned_documents(
    source: SourceId,
    input: &str,
    config: &Config,
    result: &PostRendered,
) -> Vec<(Value, Vec<Value>)> {
    let documents = documents::split(source, input).unwrap_or_default();
    let mut planned = Vec::new();
    for (index, document) in documents.iter().enumerate() {
        // Like Kubernetes, stop at the first invalid document.
        let Ok(node) = document.read() else { break };
        if !matches!(node.value, YamlValue::Null) {
            planned.push((node_to_json(&node), planned_objects(index, &node, config, result)));
        }
    }
    planned
}

/// Applies the planned changes to `node`, one parsed input document.
/// Returns the objects that Kubernetes should read from the output: the changed document, then any new ones.
fn planned_objects(document_index: usize, node: &Node, config: &Config, result: &PostRendered) -> Vec<Value> {
    let enabled_passes = post_render::enabled(config);
    let checksums = Checksums::default();
    let inventory = &result.inventory;
    let context = Context { config, inventory, checksums: &checksums, document: document_index, namespace: None };
    let mut after = node.clone();
    let mut new_documents = Vec::new();
    let mut new_list_items = Vec::new();
    for object in documents::objects(node) {
        let plan = post_render::plan(&enabled_passes, &context, &object);
        for change in plan.in_document(&object.path) {
            // `rmq` also skips a change whose path does not exist.
            let _ = Change::apply(&change, &mut after);
        }
        let is_whole_document = object.path.steps().is_empty();
        if is_whole_document {
            new_documents.extend(plan.new_objects().iter().map(node_to_json));
        } else {
            new_list_items.extend(plan.new_objects().iter().map(|new| (object.path.clone(), new.clone())));
        }
    }
    // An object inside a `List` gets its new objects appended to that list. Dropping its index gives the list's path.
    for (object_path, new_object) in new_list_items {
        let mut list_path = object_path;
        let Some(Step::Index(_)) = list_path.pop() else { continue };
        let length = after.at(&list_path).and_then(Node::as_sequence).map_or(0, <[Node]>::len);
        let _ = Change::Set(list_path.index(length), new_object).apply(&mut after);
    }
    std::iter::once(node_to_json(&after)).chain(new_documents).collect()
}

fn node_to_json(node: &Node) -> Value {
    serde_json::to_value(node).unwrap_or_default()
}

/// Returns whether the plan for a document neither edits the document nor adds objects.
fn is_unchanged(original: &Value, planned: &[Value]) -> bool {
    matches!(planned, [only_object] if is_equivalent_json(original, only_object))
}

/// Checks that the output differs from the input by exactly the planned edits.
/// `before` and `after` are the input and the output as Kubernetes parses them.
pub(super) fn assess_output(
    input: &str,
    attempt: &PostRenderAttempt,
    before: &ParsedYaml,
    after: &ParsedYaml,
) -> Verdict {
    if let Some(inconsistency) = attempt.inconsistency {
        return Verdict::Failed(inconsistency);
    }
    if attempt.output == input {
        let was_change_planned = !attempt.planned.iter().all(|(original, planned)| is_unchanged(original, planned));
        return if was_change_planned && !attempt.has_diagnostics {
            Verdict::Failed("a planned change was silently skipped")
        } else {
            Verdict::Unchanged
        };
    }
    if before.is_rejected != after.is_rejected {
        return Verdict::Failed("Kubernetes rejects only one of input and output");
    }
    let mut expected: Vec<&Value> = Vec::new();
    for (kubernetes_input, (rmq_input, planned_output)) in before.documents.iter().zip(&attempt.planned) {
        if !is_equivalent_json(rmq_input, kubernetes_input) {
            return Verdict::Failed("Kubernetes and rmq parse the input differently");
        }
        expected.extend(planned_output);
    }
    // Kubernetes stops at the first error, so a rejected input may yield fewer documents.
    let is_complete = before.is_rejected || after.documents.len() >= expected.len();
    let is_as_planned = expected
        .iter()
        .zip(&after.documents)
        .all(|(expected, kubernetes_value)| is_equivalent_json(expected, kubernetes_value));
    if is_complete && is_as_planned {
        Verdict::EditedAsPlanned
    } else {
        Verdict::Failed("the output, as Kubernetes parses it, differs from the plan")
    }
}

/// Compares two JSON values. Ignores number formatting, and the file name annotation that Helm 4 needs on new objects.
fn is_equivalent_json(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Number(left), Value::Number(right)) => left == right || left.as_f64() == right.as_f64(),
        (Value::Array(left), Value::Array(right)) => {
            left.len() == right.len() && left.iter().zip(right).all(|(left, right)| is_equivalent_json(left, right))
        }
        (Value::Object(left), Value::Object(right)) => {
            let is_compared = |key: &&String| key.as_str() != HELM_FILENAME_ANNOTATION;
            let has_same_size = left.keys().filter(is_compared).count() == right.keys().filter(is_compared).count();
            let has_same_value =
                |key: &String| right.get(key).is_some_and(|value| is_equivalent_json(&left[key], value));
            has_same_size && left.keys().filter(is_compared).all(has_same_value)
        }
        _ => left == right,
    }
}
