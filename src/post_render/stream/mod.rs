//! `post-render`: expands `RocketMQCluster` documents and runs the passes on multi-document YAML.
//!
//! **Invariant:** an unchanged document is copied byte for byte. If there is an error, there is no output.

mod change;
mod claims;
mod expand;
mod findings;
mod outcome;
mod resource_list;
mod restarts;
mod walk;

pub(crate) use change::ChangedObject;
use findings::empty_input_error;
use outcome::OutputSegment;
pub use outcome::{Expansion, PostRendered};
pub use resource_list::post_render_config;
use walk::{WalkMode, is_unrelated, walk};

use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report};
use crate::k8s::documents;
use crate::post_render::{self, Config};
use crate::values::{Input, resource};

/// The fast path: returns the input unchanged if a text search shows that no pass applies, and `None` otherwise.
///
/// # Diagnostics
///
/// Reports `EMPTY_STREAM` for empty input, unless the configuration allows it.
pub(crate) fn try_pass_through(input: &[u8], config: &Config) -> Option<Report<PostRendered>> {
    if !config.allow_empty && documents::is_without_objects(input) {
        // Input with other text takes the slow path, whose error points at that text.
        return documents::is_empty(input).then(|| Report::failed(empty_input_error()));
    }
    let passes = post_render::enabled(config);
    let is_hardening_only = passes.iter().all(|pass| pass.trigger.is_hardening());
    (is_hardening_only && is_unrelated(input, &passes)).then(|| {
        let segments = vec![OutputSegment::Unchanged(Span::new(0, input.len()))];
        Report { value: Some(PostRendered { segments, ..PostRendered::default() }), diagnostics: Diagnostics::new() }
    })
}

/// Post-renders multi-document YAML.
///
/// # Diagnostics
///
/// - `EMPTY_STREAM`, unless it is allowed.
/// - `INVALID_YAML` for input that Kubernetes cannot split, or a document that it cannot parse. For a document that is
///   unrelated to RocketMQ, this is a warning.
/// - The diagnostics of [`render()`](crate::pipeline::render()) for each `RocketMQCluster`.
/// - `CONTRADICTION` if two clusters use the same object name or node port.
/// - `WRONG_KIND` for an unknown kind in the API group of `rmq`.
/// - `NOT_READ_BACK` for a change that cannot be written.
///
/// # Examples
/// ```
/// use rmq::{PostRenderConfig, RequestedRelease, Sources, pipeline};
///
/// let stream = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq}\nspec: {}\n";
/// let mut sources = Sources::new();
/// let file = sources.add("manifests.yaml", stream);
/// let report = pipeline::post_render(&sources, file, &PostRenderConfig::default(), &RequestedRelease::default());
/// assert!(report.value.unwrap().texts(stream).collect::<String>().contains("name: mq-broker"));
/// ```
pub fn post_render(
    sources: &Sources,
    input: SourceId,
    config: &Config,
    release: &RequestedRelease,
) -> Report<PostRendered> {
    let text = sources.text(input);
    if let Some(result) = try_pass_through(text.as_bytes(), config) {
        return result;
    }
    run(sources, input, config, release, WalkMode::Lazy)
}

/// Words that mark a line as an error message, which is safe to show.
/// Any other line may be a password piped in by mistake.
const ERROR_MARKERS: [&str; 4] = ["Error", "error", "ERROR", "not found"];

/// Returns the error for input without Kubernetes objects. It points at the first line of content.
/// That line is usually an error message from the previous command in the pipe.
fn no_object_error(source: SourceId, text: &str) -> Diagnostic {
    let is_blank = |line: &&str| documents::is_empty(line.as_bytes());
    let start = text.split_inclusive('\n').take_while(is_blank).map(str::len).sum();
    let line = text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
    let help = "check the command that pipes into `rmq`; for values, run `rmq render -f FILE`; to accept any text, \
         use `--allow-empty`";
    let error = empty_input_error().at(Location { source, span: Span::new(start, start + line.len()) }).help(help);
    // Any line other than an error message may be a password, so the diagnostic does not quote it.
    let is_error_message = ERROR_MARKERS.iter().any(|marker| line.contains(marker));
    if is_error_message { error } else { error.secret() }
}

/// Post-renders like [`post_render`], but saves memory and does not try the fast path.
///
/// The result may omit [`PostRendered::objects`] and [`PostRendered::edits`], which can be larger than the input.
/// Both are complete if hardening passes ran, or if the input is a `ResourceList`.
#[cfg(feature = "cli")]
pub(crate) fn post_render_without_report(
    sources: &Sources,
    input: SourceId,
    config: &Config,
    release: &RequestedRelease,
) -> Report<PostRendered> {
    run(sources, input, config, release, WalkMode::OutputOnly)
}

/// Post-renders like [`post_render`], but parses every document in full. Tests check the fast paths against its result.
///
/// # Diagnostics
///
/// Reports the diagnostics of [`post_render`], and warnings about unrelated documents that cannot be parsed.
#[doc(hidden)]
pub fn post_render_in_full(
    sources: &Sources,
    input: SourceId,
    config: &Config,
    release: &RequestedRelease,
) -> Report<PostRendered> {
    run(sources, input, config, release, WalkMode::Full)
}

/// Post-renders the input in the given mode. Rejects input without Kubernetes objects, unless the config allows it.
fn run(
    sources: &Sources,
    input: SourceId,
    config: &Config,
    release: &RequestedRelease,
    mode: WalkMode,
) -> Report<PostRendered> {
    let text = sources.text(input);
    if !config.allow_empty && documents::is_without_objects(text.as_bytes()) {
        return Report::failed(no_object_error(input, text));
    }
    walk(sources, input, config, release, mode)
}

/// Returns one input for each document that may contain a `RocketMQCluster`.
/// Callers use these inputs to mask the clusters' secrets in diagnostics.
#[doc(hidden)]
pub fn cluster_documents(sources: &Sources, input: SourceId) -> Vec<Input> {
    let text = sources.text(input);
    if let Some(list) = documents::resource_list(input, text) {
        return resource_list::cluster_inputs(&list);
    }
    resource::candidate_documents(sources, input).iter().map(resource::document_input).collect()
}
