//! Finds and replaces the Corefile in Kubernetes manifests.

use std::fmt;

use super::source_map::SourceMap;
use super::{not_found, owner};
use crate::diagnostic::source::{SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::k8s::documents::{self, Document, Identity};
use crate::yaml::edit::{self, Change};
use crate::yaml::{FieldPath, Node, Value};

/// The ConfigMap key that holds the Corefile.
const COREFILE_KEY: &str = "Corefile";
const COREDNS_NAMESPACE: &str = "kube-system";
const COREDNS_CONFIG_MAP: &str = "coredns";

/// The metadata fields to remove. The API server sets them, and they would make a later `kubectl apply` fail.
/// Annotations are kept, because `kubectl replace` would otherwise remove them from the object.
const SERVER_SET_FIELDS: [&str; 6] =
    ["resourceVersion", "uid", "creationTimestamp", "generation", "managedFields", "selfLink"];

/// The input Corefile: plain text, or a ConfigMap in a multi-document YAML file.
#[derive(Clone, Debug)]
pub struct CorefileInput<'a> {
    /// The Corefile text, extracted from the ConfigMap if there is one.
    pub corefile: String,
    /// The source map, which converts offsets in the Corefile to locations in the input.
    pub(crate) places: SourceMap,
    input: &'a str,
    config_map: Option<ConfigMapSource<'a>>,
}

/// The parsed YAML document that contains the ConfigMap with the Corefile.
#[derive(Clone, Debug)]
struct ConfigMapSource<'a> {
    document: Document<'a>,
    tree: Node,
    /// The path of the ConfigMap in the document.
    path: FieldPath,
}

/// Finds the Corefile in `input`, which is either a plain Corefile or manifests with a ConfigMap that holds one.
///
/// # Diagnostics
///
/// RMQ032 if the manifests have no Corefile or several; RMQ001 if they cannot be parsed.
pub fn find_corefile(source: SourceId, input: &str) -> Result<CorefileInput<'_>, Diagnostics> {
    if !is_manifest(source, input) {
        return Ok(CorefileInput {
            corefile: input.to_owned(),
            places: SourceMap::from_plain_text(source),
            input,
            config_map: None,
        });
    }
    let mut candidates = Vec::new();
    for document in documents::split(source, input)? {
        let tree = document.read()?;
        for object in documents::objects(&tree) {
            if !object.identity.is_kind("", "ConfigMap") {
                continue;
            }
            let Some(text) = object.node.get_path(&["data", COREFILE_KEY]) else { continue };
            let Some(corefile) = text.as_str() else { continue };
            let span = text.location.map_or(Span::new(0, 0), |location| location.span);
            let places = SourceMap::from_yaml_string(source, input, span, corefile);
            let config_map = Some(ConfigMapSource { document, tree: tree.clone(), path: object.path });
            candidates
                .push((object.identity, CorefileInput { corefile: corefile.to_owned(), places, input, config_map }));
        }
    }
    if candidates.is_empty() {
        let error = not_found::no_corefile_in_manifests_error(source, input)?;
        Err(error.into())
    } else {
        select_corefile(candidates)
    }
}

/// Returns true if the input is Kubernetes manifests rather than a plain Corefile: a document parses as a Kubernetes
/// object, or a line starts with `apiVersion:` or `kind:`.
fn is_manifest(source: SourceId, input: &str) -> bool {
    // Skip the YAML parser if no line looks like part of a manifest.
    let keys = ["apiVersion:", "kind:", "\"apiVersion\"", "\"kind\"", "items:"];
    let looks_like_manifest =
        |line: &str| keys.iter().any(|key| line.trim_start().starts_with(key)) || line.starts_with('{');
    if !input.lines().any(looks_like_manifest) {
        return false;
    }
    let documents = documents::split(source, input).unwrap_or_default();
    let is_object =
        |node: &Node| node.get("kind").is_some() || node.get("apiVersion").is_some() || node.get("items").is_some();
    // A malformed manifest must not be mistaken for a Corefile.
    let has_manifest_key = || input.lines().any(|line| line.starts_with("apiVersion:") || line.starts_with("kind:"));
    documents.iter().any(|document| document.read().is_ok_and(|node| is_object(&node))) || has_manifest_key()
}

/// Returns the only candidate. Among several, selects the ConfigMap `coredns` in `kube-system`, or else fails.
fn select_corefile(mut candidates: Vec<(Identity, CorefileInput<'_>)>) -> Result<CorefileInput<'_>, Diagnostics> {
    let is_default = |identity: &Identity| {
        identity.name == COREDNS_CONFIG_MAP && identity.namespace.as_deref() == Some(COREDNS_NAMESPACE)
    };
    if candidates.iter().filter(|(identity, _)| is_default(identity)).count() == 1 {
        candidates.retain(|(identity, _)| is_default(identity));
    }
    if candidates.len() == 1
        && let Some((_, only)) = candidates.pop()
    {
        return Ok(only);
    }
    let names: Vec<String> = candidates.iter().map(|(identity, _)| identity.to_string()).collect();
    let message = msg!(
        "the input contains {} Corefiles: {}",
        names.len(),
        not_found::join_truncated(names.iter().map(Into::into))
    );
    let error =
        Diagnostic::error(code::NO_COREFILE, message).help("pass only the Corefile that serves the Pods' DNS queries");
    match candidates.last() {
        Some((_, last)) => {
            let source_map = &last.places;
            Err(source_map.locate_diagnostic(Span::new(0, 0), error).into())
        }
        None => Err(error.into()),
    }
}

impl CorefileInput<'_> {
    /// Returns true if the Corefile is a quoted string rather than a block scalar.
    pub(crate) fn is_quoted(&self) -> bool {
        self.places.is_quoted()
    }

    /// Returns the input with the Corefile replaced, and without the metadata that the API server sets.
    ///
    /// # Diagnostics
    ///
    /// RMQ032 if the Corefile cannot be edited in place.
    pub fn with(&self, corefile: &str) -> Result<String, Diagnostics> {
        let Some(ConfigMapSource { document, tree, path }) = &self.config_map else { return Ok(corefile.to_owned()) };
        let metadata = path.clone().key("metadata");
        let server_set = SERVER_SET_FIELDS.iter().map(|field| metadata.clone().key(*field));
        let is_set = |field: &FieldPath| tree.at(field).is_some_and(|field| field.value != Value::Null);
        let mut changes: Vec<Change> = server_set.filter(is_set).map(Change::Remove).collect();
        if corefile != self.corefile {
            let value = Node::generated(Value::from(corefile));
            changes.push(Change::Set(path.clone().key("data").key(COREFILE_KEY), value));
        }
        let edited = documents::rewrite(document, tree, &changes).map_err(|reason| edit_error(document, &reason))?;
        // Fail if the document had to be reserialized instead of edited in place.
        if let Some(reserialize_reason) = edited.anew {
            return Err(edit_error(document, &reserialize_reason));
        }
        Ok(edit::apply(self.input, &edited.into_edits()))
    }

    /// Returns a warning if another controller or tool would revert changes to the ConfigMap.
    pub fn managed(&self) -> Option<Diagnostic> {
        let ConfigMapSource { tree, path, .. } = self.config_map.as_ref()?;
        owner::managed_by_warning(tree.at(path)?)
    }
}

/// Returns the error for a failed in-place edit. There is no fallback to reserializing the YAML, because that would
/// change more than the Corefile.
fn edit_error(document: &Document<'_>, reason: &dyn fmt::Display) -> Diagnostics {
    let message = msg!("cannot edit the Corefile in place: {}", reason);
    let help = "pass only the Corefile: kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'";
    Diagnostic::error(code::NO_COREFILE, message).at(document.location()).help(help).into()
}
