//! The user's patches to rendered objects.
//!
//! A patch has up to three parts, applied in this order: a strategic merge patch as in `kubectl patch`, a JSON merge
//! patch (RFC 7396) and a JSON patch (RFC 6902). Each node keeps its source location, so that a finding about the
//! result points at the patch.
//!
//! **Invariant:** a patch is atomic. If any part of it fails, the object is unchanged.

mod guard;
mod json;
mod merge;
mod strategic;

use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg};
use crate::yaml::Node;

/// One item of `patches` in the values: a target selector and the changes to apply.
#[derive(Clone, Debug)]
pub struct Patch {
    /// The path of the patch in the values, such as `patches[0]`.
    pub(crate) path: String,
    /// The source location of the patch.
    pub(crate) location: Option<Location>,
    /// The selector for the objects to patch.
    pub(crate) target: Target,
    strategic: Option<Node>,
    merge: Option<Node>,
    json: Vec<json::Operation>,
}

/// Selects the objects for a patch. An object must match every field that is set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Target {
    /// The `kind` that an object must have.
    pub(crate) kind: Option<String>,
    /// The `metadata.name` that an object must have.
    pub(crate) name: Option<String>,
    /// The component that an object must belong to, named as in `--only`.
    pub(crate) component: Option<String>,
}

/// Reads the list of patches, which has already been validated against the values schema.
///
/// # Diagnostics
///
/// `INVALID_VALUE` for a patch without a target or content, and for an operation that lacks a required field.
/// `IGNORED_KEY` for a field that an operation does not use.
pub fn read(list: Option<&Node>) -> Report<Vec<Patch>> {
    let mut diagnostics = Diagnostics::new();
    let items = list.and_then(Node::as_sequence).unwrap_or_default().iter().enumerate();
    let patches = items.map(|(index, item)| read_patch(index, item, &mut diagnostics)).collect();
    Report::ok(patches).prepend(diagnostics).fail_on_errors()
}

/// Parses item `index` of `patches`. Adds an error to `diagnostics` if it has no target or no changes.
fn read_patch(index: usize, item: &Node, diagnostics: &mut Diagnostics) -> Patch {
    let patch_path = format!("patches[{index}]");
    let target_field = |name| {
        let text = item.get_path(&["target", name]).and_then(Node::as_str);
        text.filter(|text| !text.is_empty()).map(str::to_owned)
    };
    let target =
        Target { kind: target_field("kind"), name: target_field("name"), component: target_field("component") };
    let non_empty = |name| item.get(name).filter(|node| node.as_mapping().is_some_and(|mapping| !mapping.is_empty()));
    let operations = item.items("json").iter().enumerate();
    let json = operations
        .map(|(position, node)| json::read_operation(&format!("{patch_path}.json[{position}]"), node, diagnostics))
        .collect();
    let patch = Patch {
        location: item.location,
        target,
        strategic: non_empty("strategic").cloned(),
        merge: non_empty("merge").cloned(),
        json,
        path: patch_path,
    };
    if patch.target == Target::default() {
        let help = "add `target` with at least one of `kind`, `name` and `component`";
        diagnostics.push(patch.error(msg!("`{}` has no target", patch.path)).help(help));
    }
    if patch.strategic.is_none() && patch.merge.is_none() && patch.json.is_empty() {
        diagnostics
            .push(patch.error(msg!("`{}` contains no changes", patch.path)).help("add `strategic`, `merge` or `json`"));
    }
    patch
}

impl Patch {
    fn error(&self, message: Message) -> Diagnostic {
        Diagnostic::error(code::INVALID_VALUE, message).at(self.location).path(self.path.clone())
    }

    /// Returns the patched object. `object_name` is its name in messages.
    ///
    /// # Diagnostics
    ///
    /// `PATCH_NOT_APPLICABLE` for a part that cannot be applied. `PATCHED_FACT` for a change to a field that `rmq`
    /// derives and depends on: an error for the object's identity, and a warning otherwise.
    pub fn apply(&self, object: &Node, object_name: &str) -> Report<Node> {
        Report::from(self.apply_parts(object, object_name)).and_then(|patched| {
            let diagnostics = guard::check_guarded_fields(self, object, &patched, object_name);
            Report::ok(patched).prepend(diagnostics).fail_on_errors()
        })
    }

    /// Applies the strategic merge patch, the JSON merge patch and the JSON patch, in that order, to a copy.
    fn apply_parts(&self, object: &Node, object_name: &str) -> Result<Node, Diagnostics> {
        let to_diagnostics = |part: &str, error: merge::PatchError| {
            let location = error.location.or(self.location);
            let path = format!("{}.{part}", self.path);
            let message = msg!("`{}` cannot be applied to {}: {}", path, object_name, error.reason);
            let diagnostic = Diagnostic::error(code::PATCH_NOT_APPLICABLE, message).at(location).path(path);
            Diagnostics::from(diagnostic.help(error.help))
        };
        let mut patched = match &self.strategic {
            Some(patch) => strategic::merge(object, patch).map_err(|error| to_diagnostics("strategic", error))?,
            None => object.clone(),
        };
        if let Some(patch) = &self.merge {
            patched = merge::merge(Some(&patched), patch);
        }
        for (index, operation) in self.json.iter().enumerate() {
            operation.apply(&mut patched).map_err(|error| to_diagnostics(&format!("json[{index}]"), error))?;
        }
        Ok(patched)
    }
}

#[cfg(test)]
mod tests;
