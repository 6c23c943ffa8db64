//! Diagnostics for input that contains no Corefile. Each describes what the input contains instead.

use super::source_map::SourceMap;
use crate::clients::coredns::plugins;
use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::documents::{self, Identity};
use crate::yaml::Node;

const EXPECTED_INPUT_HELP: &str =
    "pass a Corefile, or the output of `kubectl -n kube-system get configmap coredns -o yaml`";

/// The maximum number of characters to quote from a line.
const MAX_EXCERPT_CHARS: usize = 40;

/// The names of cluster DNS objects that contain no Corefile, each with the help text for the error.
const HELP_BY_OBJECT_NAME: [(&str, &str); 2] = [
    (
        "coredns-custom",
        "generate a key for this ConfigMap with `rmq coredns custom --distribution aks` (or `k3s`, `rke2`)",
    ),
    ("kube-dns", "kube-dns does not support custom host entries; use `external.advertise: address`, which needs none"),
];

/// Returns the error for manifests that contain no Corefile.
///
/// # Errors
///
/// RMQ001 if the manifests cannot be parsed.
pub(super) fn no_corefile_in_manifests_error(source: SourceId, input: &str) -> Result<Diagnostic, Diagnostics> {
    let start = Location { source, span: Span::new(0, 0) };
    let mut descriptions = Vec::new();
    let mut location = Some(start);
    let mut help = EXPECTED_INPUT_HELP;
    for document in documents::split(source, input)? {
        let tree = document.read()?;
        for object in documents::objects(&tree) {
            let known_object = HELP_BY_OBJECT_NAME.iter().find(|(name, _)| *name == object.identity.name);
            let name = object.node.get_path(&["metadata", "name"]);
            // Point at an object that has its own help text, or else at the first object.
            if descriptions.is_empty() || known_object.is_some() {
                location = name.unwrap_or(object.node).location;
            }
            if let Some(&(_, object_help)) = known_object {
                help = object_help;
            }
            descriptions.push(describe_object(&object.identity, object.node));
        }
    }
    let message = msg!("no ConfigMap has the key `Corefile`; found: {}", join_truncated(descriptions.into_iter()));
    Ok(Diagnostic::error(code::NO_COREFILE, message).at(location).help(help))
}

/// Returns an error if the text is not a Corefile at all: it does not start with a server block, and no line or block
/// starts with a plugin name.
pub(super) fn not_a_corefile_error(text: &str, source_map: &SourceMap) -> Option<Diagnostic> {
    let is_blank_or_comment = |line: &&str| line.trim().is_empty() || line.starts_with('#');
    let start = text.split_inclusive('\n').take_while(is_blank_or_comment).map(str::len).sum();
    let line = text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
    // JSON and XML can also have a line that ends with `{`, but they start with one of these characters.
    let opens_server_block = line.trim_end().ends_with('{') && !line.starts_with(['{', '<', '"']);
    let mut first_words = text.split(['\n', '{']).filter_map(|segment| segment.split_whitespace().next());
    if opens_server_block || first_words.any(plugins::is_plugin) {
        return None;
    }
    let excerpt = if line.is_empty() {
        "nothing".to_owned()
    } else if let Some((end, _)) = line.char_indices().nth(MAX_EXCERPT_CHARS) {
        format!("`{}…`", line.get(..end).unwrap_or_default())
    } else {
        format!("`{line}`")
    };
    let message = msg!("expected a Corefile or the ConfigMap that holds it, found {}", excerpt);
    let error = Diagnostic::error(code::NO_COREFILE, message).help(EXPECTED_INPUT_HELP);
    Some(source_map.locate_diagnostic(Span::new(start, start + line.len()), error))
}

/// Describes an object by its identity and, for a ConfigMap, its first five keys.
fn describe_object(identity: &Identity, node: &Node) -> Message {
    let data = if identity.kind == "ConfigMap" { node.get("data").and_then(Node::as_mapping) } else { None };
    let keys: Vec<&str> =
        data.into_iter().flat_map(|data| data.iter()).map(|entry| entry.key.as_str()).take(5).collect();
    if keys.is_empty() { identity.to_message() } else { msg!("{} (data: {})", identity, keys.join(", ")) }
}

/// Joins the first few items into one message, and appends the number of omitted items.
pub(super) fn join_truncated(items: impl ExactSizeIterator<Item = Message>) -> Message {
    const MAX_LISTED: usize = 5;
    let unlisted = items.len().saturating_sub(MAX_LISTED);
    match items.take(MAX_LISTED).reduce(|listed, item| msg!("{}; {}", listed, item)) {
        None => msg!("nothing"),
        Some(listed) if unlisted > 0 => msg!("{}; and {} more", listed, unlisted),
        Some(listed) => listed,
    }
}
