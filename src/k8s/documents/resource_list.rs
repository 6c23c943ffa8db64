//! The `ResourceList` document that kustomize and kpt pass to a KRM function and read back from it.
//!
//! The format is version 1 of the KRM Functions Specification. As in those tools, the version in `apiVersion` is
//! ignored.

use memchr::memmem;
use serde::Serialize;

use super::{Document, Identity, rewrite, split};
use crate::diagnostic::source::{SourceId, Sources};
use crate::yaml::edit::Change;
use crate::yaml::{FieldPath, Node, Value};

/// The API group of `ResourceList`.
pub(super) const API_GROUP: &str = "config.kubernetes.io";
/// The Kubernetes `kind` of the document that a KRM function reads and writes.
pub(super) const KIND: &str = "ResourceList";
/// The annotations that mark an object as local config, as (name, required value). Local config is never applied:
/// kustomize and kpt omit the object from their output, but keep its file.
const LOCAL_CONFIG_ANNOTATIONS: [(&str, Option<&str>); 2] =
    [("config.kubernetes.io/local-config", Some("true")), ("config.kubernetes.io/function", None)];
/// The annotations that hold the path of an item's source file: the current name, then the legacy name.
const PATH_ANNOTATIONS: [&str; 2] = ["internal.config.kubernetes.io/path", "config.kubernetes.io/path"];
/// The annotations that hold an item's index in its source file: the current name, then the legacy name.
const INDEX_ANNOTATIONS: [&str; 2] = ["internal.config.kubernetes.io/index", "config.kubernetes.io/index"];

/// The prefixes of the annotations that kustomize and kpt use to track items.
const INTERNAL_ANNOTATION_PREFIXES: [&str; 4] =
    ["internal.config.kubernetes.io", "config.kubernetes.io", "config.k8s.io", "kustomize.config.k8s.io"];

/// An input that consists of one `ResourceList`.
#[derive(Clone, Debug)]
pub(crate) struct ResourceList<'a> {
    /// The document that contains the list.
    pub(crate) document: Document<'a>,
    /// The parsed list.
    pub(crate) node: Node,
}

/// The source file of a `ResourceList` item, and the item's position in that file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct File {
    /// The path, as kustomize or kpt reports it.
    pub(crate) path: String,
    /// The index of the document in the file.
    pub(crate) index: u64,
}

/// Returns the `ResourceList` if it is the only non-empty document of the input.
pub(crate) fn resource_list(source: SourceId, stream: &str) -> Option<ResourceList<'_>> {
    // Skip the parsing if the kind does not occur in the text at all.
    memmem::find(stream.as_bytes(), KIND.as_bytes())?;
    resource_list_of(&split(source, stream).ok()?)
}

/// Returns the `ResourceList` if it is the only non-empty document.
pub(crate) fn resource_list_of<'a>(documents: &[Document<'a>]) -> Option<ResourceList<'a>> {
    let finder = memmem::Finder::new(KIND);
    if !documents.iter().any(|document| finder.find(document.content().as_bytes()).is_some()) {
        return None;
    }
    let mut only_list: Option<ResourceList<'a>> = None;
    for document in documents {
        let node = document.read().ok()?;
        if node.value == Value::Null {
            continue;
        }
        if only_list.is_some() {
            return None;
        }
        only_list = Some(ResourceList { document: *document, node });
    }
    only_list.filter(|list| Identity::from_object(&list.node).is_kind(API_GROUP, KIND))
}

/// Returns the input with the `results` field of its `ResourceList` set. Returns `None` if the input is not a
/// `ResourceList` or cannot be edited.
pub(crate) fn with_results(stream: &str, results: Node) -> Option<String> {
    let documents = split(Sources::new().add("", ""), stream).ok()?;
    let list = resource_list_of(&documents)?;
    let change = Change::Set(FieldPath::root().key("results"), results);
    let edited = rewrite(&list.document, &list.node, &[change]).ok()?;
    let text = |document: &Document<'_>| {
        let is_list = document.index == list.document.index;
        if is_list { document.separator().to_owned() + &edited.content() } else { document.full_text().to_owned() }
    };
    Some(documents.iter().map(text).collect())
}

impl ResourceList<'_> {
    /// Returns the Kubernetes objects in the list's `items` field.
    pub(crate) fn items(&self) -> &[Node] {
        self.node.items("items")
    }

    /// Returns the `functionConfig`, unless it is missing or null.
    pub(crate) fn function_config(&self) -> Option<&Node> {
        self.node.get("functionConfig").filter(|config| config.value != Value::Null)
    }

    /// Returns the path of the item at `index`.
    pub(crate) fn item_path(index: usize) -> FieldPath {
        FieldPath::root().key("items").index(index)
    }
}

/// Returns true if the item is local config, which stays in the list but is never applied.
pub(crate) fn is_local_config(item: &Node) -> bool {
    let is_marked = |(name, required_value): &(&str, Option<&str>)| match (annotation(item, name), *required_value) {
        (None, _) => false,
        (Some(_), None) => true,
        (Some(actual), Some(required)) => actual == required,
    };
    LOCAL_CONFIG_ANNOTATIONS.iter().any(is_marked)
}

/// Returns the source file of an item, if its annotations specify one.
pub(crate) fn file(item: &Node) -> Option<File> {
    let first_annotation = |names: [&str; 2]| names.into_iter().find_map(|name| annotation(item, name));
    let path = first_annotation(PATH_ANNOTATIONS)?.to_owned();
    let index = first_annotation(INDEX_ANNOTATIONS).and_then(|index| index.parse().ok()).unwrap_or(0);
    Some(File { path, index })
}

/// Returns true for an annotation that kustomize or kpt puts on an item for its own use.
pub(crate) fn is_internal_annotation(annotation: &str) -> bool {
    annotation.split_once('/').is_some_and(|(domain, _)| INTERNAL_ANNOTATION_PREFIXES.contains(&domain))
}

fn annotation<'a>(item: &'a Node, name: &str) -> Option<&'a str> {
    item.get_path(&["metadata", "annotations", name])?.as_str()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_resource_list(stream: &str) -> bool {
        let documents = split(Sources::new().add("", ""), stream).unwrap();
        resource_list_of(&documents).is_some()
    }

    #[test]
    fn a_resource_list_must_be_the_only_document() {
        let list = "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\nitems: []\n";
        for (stream, want) in [
            (list.to_owned(), true),
            (format!("---\n{list}---\n# nothing\n"), true),
            (list.replace("v1", "v1alpha1"), true),
            (r#"{"kind": "ResourceList", "apiVersion": "config.kubernetes.io/v1"}"#.to_owned(), true),
            (format!("{list}---\na: 1\n"), false),
            (format!("{list}---\n{list}"), false),
            (list.replace("config.kubernetes.io", "example.com"), false),
            ("kind: List\nname: ResourceList\n".to_owned(), false),
            (String::new(), false),
        ] {
            assert_eq!(is_resource_list(&stream), want, "{stream}");
        }
    }

    #[test]
    fn setting_results_changes_nothing_else() {
        let list = "kind: ResourceList # a\napiVersion: config.kubernetes.io/v1\nitems:\n  - a: 1   # b\n";
        let results = Node::generated(vec![Node::generated("done")]);
        let text = with_results(&format!("# c\n---\n{list}"), results.clone());
        assert_eq!(text, Some(format!("# c\n---\n{list}results:\n- done\n")));
        let old = format!("{list}results:\n- old\n- older\n");
        assert_eq!(with_results(&old, results.clone()), Some(format!("{list}results:\n- done\n")));
        assert_eq!(with_results("a: 1\n", results), None);
    }

    #[test]
    fn annotations_mark_local_config_source_files_and_internal_use() {
        let item = |annotations: &str| -> Node {
            serde_json::from_str(&format!(r#"{{"metadata": {{"annotations": {{{annotations}}}}}}}"#)).unwrap()
        };
        for (annotations, want) in [
            ("", false),
            (r#""config.kubernetes.io/local-config": "true""#, true),
            (r#""config.kubernetes.io/local-config": "false""#, false),
            (r#""config.kubernetes.io/function": "exec: {}""#, true),
        ] {
            assert_eq!(is_local_config(&item(annotations)), want, "{annotations}");
        }
        let legacy_annotations = r#""config.kubernetes.io/path": "a/b.yaml", "config.kubernetes.io/index": "2""#;
        assert_eq!(file(&item(legacy_annotations)), Some(File { path: "a/b.yaml".to_owned(), index: 2 }));
        assert_eq!(file(&item("")), None);
        assert!(is_internal_annotation("config.k8s.io/id") && !is_internal_annotation("config.k8s.io.example/id"));
    }
}
