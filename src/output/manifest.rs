//! Formats rendered objects as multi-document YAML, as a JSON `List`, or as names.

use serde::Serialize;

use super::json;
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::render::Rendered;
pub(crate) use crate::render::TEMPLATE_SOURCE_PREFIX;
use crate::yaml::{self, Duplicates, Node};

/// Returns the objects as multi-document YAML, each with a `# Source:` comment that names its template.
pub fn yaml(objects: &[Rendered]) -> String {
    pieces(objects).collect()
}

/// Returns the output of [`yaml()`] in pieces, so that a caller can write it without copying all objects.
pub fn pieces(objects: &[Rendered]) -> impl Iterator<Item = &str> {
    objects.iter().flat_map(|object| [TEMPLATE_SOURCE_PREFIX, object.template, "\n", &object.text])
}

/// Returns one object as a YAML document with its `# Source:` comment.
pub(crate) fn document(object: &Rendered) -> String {
    format!("{TEMPLATE_SOURCE_PREFIX}{}\n{}", object.template, object.text)
}

/// Returns the objects as a JSON `List`, which `kubectl apply -f -` accepts.
///
/// # Errors
///
/// `TEMPLATE_FAILURE` if the rendered YAML of an object cannot be parsed.
pub fn json(objects: &[Rendered]) -> Result<String, Diagnostics> {
    let items = objects.iter().map(parse_object).collect::<Result<Vec<Node>, Diagnostics>>()?;
    let list = List { api_version: "v1", kind: "List", items };
    Ok(json::document(&list))
}

/// Returns one line `kind.group/name` for each object, as `kubectl -o name` prints it.
pub fn names(objects: &[Rendered]) -> String {
    objects.iter().map(|object| kubectl_name(object) + "\n").collect()
}

fn kubectl_name(object: &Rendered) -> String {
    let kind = object.kind.to_ascii_lowercase();
    match object.api_version.split_once('/') {
        Some((group, _)) => format!("{kind}.{group}/{}", object.name),
        None => format!("{kind}/{}", object.name),
    }
}

fn parse_object(object: &Rendered) -> Result<Node, Diagnostics> {
    // The parser needs a source ID for its locations, but nothing looks up this source's text.
    let source = Sources::new().add(object.template, String::new());
    let node = yaml::parse(source, &object.text, Span::new(0, object.text.len()), Duplicates::Refuse);
    node.map_err(|errors| errors.iter().map(|error| template_failure(object, error)).collect())
}

/// Wraps a parse error and drops its location, which points into generated text that the user has not seen.
fn template_failure(object: &Rendered, error: &Diagnostic) -> Diagnostic {
    let message = msg!("cannot parse the rendered YAML of {}/{}: {}", object.kind, object.name, error.message);
    Diagnostic::error(code::TEMPLATE_FAILURE, message)
        .note(msg!("rendered from the template `{}`", object.template))
        .help("report this as a bug in `rmq`; use `-o yaml` to print the unparsed output")
}

/// A Kubernetes `v1` `List`, which wraps all objects in one JSON document.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct List {
    api_version: &'static str,
    kind: &'static str,
    items: Vec<Node>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::output::files::testing::object;

    #[test]
    fn names_match_kubectl() {
        let objects = [object("v1", "Service", "web"), object("apps/v1", "StatefulSet", "web")];
        assert_eq!(names(&objects), "service/web\nstatefulset.apps/web\n");
    }

    #[test]
    fn each_document_names_its_template() {
        let objects = [object("v1", "Service", "a"), object("v1", "Service", "b")];
        let expected =
            "---\n# Source: rmq/templates/test.yaml\nname: a\n---\n# Source: rmq/templates/test.yaml\nname: b\n";
        assert_eq!(yaml(&objects), expected);
        assert_eq!(yaml(&[]), "");
    }

    #[test]
    fn invalid_yaml_is_an_error_without_a_location() {
        let broken = Rendered { text: "a: [\n".into(), ..object("v1", "Service", "a") };
        let errors = json(&[broken]).unwrap_err();
        assert!(errors.iter().all(|error| error.location.is_none() && error.code == code::TEMPLATE_FAILURE));
    }

    #[test]
    fn a_list_keeps_the_order_of_the_text() {
        // The keys are not in alphabetical order, and the JSON `List` must keep their order.
        let mut object = object("v1", "ConfigMap", "a");
        object.text = "kind: ConfigMap\napiVersion: v1\ndata: {b: \"1\", a: \"on\"}\n".into();
        insta::assert_snapshot!(json(&[object]).unwrap());
        assert_eq!(json(&[]).unwrap(), "{\n  \"apiVersion\": \"v1\",\n  \"kind\": \"List\",\n  \"items\": []\n}\n");
    }
}
