//! Diagnostics about the input documents of `post-render`.

use crate::diagnostic::{Diagnostic, Severity, code, msg};
use crate::k8s::documents::{self, Document, Object, Origin};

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
/// The error is kept if a pass may change the document. Otherwise an image could silently stay unrewritten, and fail to
/// pull in an air-gapped cluster.
pub(super) fn downgrade_if_unrelated(document: &Document<'_>, diagnostic: &Diagnostic, may_change: bool) -> Diagnostic {
    let diagnostic = diagnostic.clone().secret();
    if may_change {
        return diagnostic
            .note("the document may hold images, which `images` of the configuration would have to change");
    }
    if !documents::can_pass_through(document.full_text()) {
        return diagnostic;
    }
    let warning = Diagnostic { severity: Severity::Warning, ..diagnostic };
    warning.note("nothing in the document looks like RocketMQ, so it passes as it is")
}

/// Returns the error for empty input, which usually means that the previous command failed. Without this error, Helm
/// would silently install nothing.
pub(super) fn empty_input_error() -> Diagnostic {
    Diagnostic::error(code::EMPTY_STREAM, "there is no object in the stream")
        .note("what should have written it failed, or has nothing to say")
        .help("look at the command before `rmq`; `--allow-empty` takes an empty stream")
}

pub(super) fn nested_in_list_error(object: &Object<'_>) -> Diagnostic {
    let message = msg!("`{}` stands in a list, where it cannot be expanded", object.identity);
    let error = Diagnostic::error(code::WRONG_KIND, message).at(object.node.location).path(object.path.to_string());
    error.help("make it a document of its own, between lines of `---`")
}
