//! Diagnostics about the input documents of `post-render`.

use crate::diagnostic::{Diagnostic, Severity, code, msg};
use crate::k8s::documents::{self, Document, Object, Origin};
use crate::values;
use crate::yaml::{Node, Value};

/// Adds a note that names the Helm template, if known. Users never see a post-renderer's input, so a line number alone
/// does not help them.
pub(super) fn with_template_note(diagnostic: Diagnostic, subject: &str, origin: &Origin) -> Diagnostic {
    match origin.template() {
        Some(template) => diagnostic.note(msg!("{} comes from {}", subject, template.escape_debug())),
        None => diagnostic,
    }
}

/// Lowers a syntax error to a warning if the document is unrelated to RocketMQ. Kubernetes will report the error later.
///
/// The error is kept if `may_change` is true, which means that a pass may change the document. Otherwise the pass could
/// silently miss an image reference, and the image pull would fail in an air-gapped cluster.
pub(super) fn downgrade_if_unrelated(document: &Document<'_>, diagnostic: &Diagnostic, may_change: bool) -> Diagnostic {
    let diagnostic = diagnostic.clone().secret();
    if may_change {
        return diagnostic.note("the document may contain image references that the `images` setting needs to rewrite");
    }
    if !documents::can_pass_through(document.full_text()) {
        return diagnostic;
    }
    let warning = Diagnostic { severity: Severity::Warning, ..diagnostic };
    warning.note("the document appears unrelated to RocketMQ, so it is passed through unchanged")
}

/// Returns the error for empty input, which usually means that the previous command failed. Without this error, Helm
/// would silently install nothing.
pub(super) fn empty_input_error() -> Diagnostic {
    Diagnostic::error(code::EMPTY_STREAM, "the input contains no Kubernetes objects")
        .note("the command that generated this input failed or produced no output")
        .help("check the command that pipes into `rmq`, or use `--allow-empty` to accept empty input")
}

pub(super) fn nested_in_list_error(object: &Object<'_>) -> Diagnostic {
    let message = msg!("`{}` cannot be expanded because it is inside a List", object.identity);
    let error = Diagnostic::error(code::WRONG_KIND, message).at(object.node.location).path(object.path.to_string());
    error.help("move it to its own YAML document, separated by `---`")
}

/// Reports a document that is not a YAML mapping. This is normally a warning.
///
/// A `RocketMQCluster` parses as a string if it has non-ASCII spaces after its colons. That case is an error, because
/// the cluster would be missing from the output.
pub(super) fn not_a_mapping_finding(document: &Document<'_>, node: &Node, value: &Value) -> Diagnostic {
    let message = msg!("the document is {}, not an object", value.type_name());
    let diagnostic = Diagnostic::warning(code::NOT_A_MAPPING, message).at(node.location).secret();
    if document.content().contains(values::KIND) {
        let diagnostic = Diagnostic { severity: Severity::Error, ..diagnostic };
        return diagnostic.help("use an ASCII space after each colon: some Unicode characters only look like spaces");
    }
    diagnostic.help("remove the document from the input: Kubernetes rejects it")
}
