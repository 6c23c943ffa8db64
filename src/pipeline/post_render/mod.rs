//! `post-render`: a stream of manifests in, the same stream out, with RocketMQ's parts expanded and changed.
//!
//! **Invariant:** a document in which nothing changes leaves with its bytes. With an error there is no stream at all.

mod change;
mod claims;
mod findings;
mod outcome;
mod resource_list;
mod restarts;
mod walk;

pub use change::Changed;
use findings::nothing_there;
use outcome::Piece;
pub use outcome::{Expansion, PostRendered};
pub use resource_list::post_render_config;
use walk::{Reading, is_foreign, walk};

use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report};
use crate::k8s::documents;
use crate::post_render::{self, Config};
use crate::values::Input;

/// Returns the result for a stream that nobody has to read: nothing in it can be changed; nothing for any other.
///
/// # Diagnostics
///
/// `EMPTY_STREAM` unless it is allowed.
pub fn pass_by(stream: &[u8], config: &Config) -> Option<Report<PostRendered>> {
    let text = documents::searchable(stream);
    if !config.allow_empty && documents::is_without_objects(&text) {
        return documents::is_empty(&text).then(|| Report::failed(nothing_there()));
    }
    let passes = post_render::wanted(config);
    let is_for_rocketmq = passes.iter().all(|pass| pass.extent.is_hardening());
    (is_for_rocketmq && is_foreign(&text, &passes)).then(|| {
        let pieces = vec![Piece::Kept(Span::new(0, stream.len()))];
        Report { value: Some(PostRendered { pieces, ..PostRendered::default() }), diagnostics: Diagnostics::new() }
    })
}

/// Post-renders a stream.
///
/// # Diagnostics
///
/// `EMPTY_STREAM` unless it is allowed; `INVALID_YAML` for a stream that Kubernetes would not split, and for a document
/// of RocketMQ that it would not read (of others that is a warning); everything that
/// [`render()`](crate::pipeline::render()) finds in a `RocketMQCluster`; `CONTRADICTION` for two of them that take the
/// same name or node port; `WRONG_KIND` for another kind of our API group; `NOT_READ_BACK` for a change that cannot be
/// written.
pub fn post_render(
    sources: &Sources,
    stream: SourceId,
    config: &Config,
    release: &RequestedRelease,
) -> Report<PostRendered> {
    let text = sources.text(stream);
    if let Some(done) = pass_by(text.as_bytes(), config) {
        return done;
    }
    read(sources, stream, config, release, Reading::Needed)
}

/// What messages of failure have, and passwords that were piped in by mistake do not.
const OF_MESSAGES: [&str; 4] = ["Error", "error", "ERROR", "not found"];

/// Points at what stands in the place of manifests: mostly a message that says why there is none.
fn no_object(source: SourceId, text: &str) -> Diagnostic {
    let says_nothing = |line: &&str| documents::is_empty(line.as_bytes());
    let start = text.split_inclusive('\n').take_while(says_nothing).map(str::len).sum();
    let line = text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
    let help = "look at the command before `rmq`; values are for `rmq render -f FILE`; `--allow-empty` takes any text";
    let found = nothing_there().at(Location { source, span: Span::new(start, start + line.len()) }).help(help);
    if OF_MESSAGES.iter().any(|word| line.contains(word)) { found } else { found.secret() }
}

/// Post-renders a stream as [`post_render`] does, without its ways around reading: what tests compare it with.
///
/// # Diagnostics
///
/// As of [`post_render`], and warnings about documents of others that cannot be read.
pub fn post_render_in_full(
    sources: &Sources,
    stream: SourceId,
    config: &Config,
    release: &RequestedRelease,
) -> Report<PostRendered> {
    read(sources, stream, config, release, Reading::Whole)
}

fn read(
    sources: &Sources,
    stream: SourceId,
    config: &Config,
    release: &RequestedRelease,
    reading: Reading,
) -> Report<PostRendered> {
    let text = sources.text(stream);
    if !config.allow_empty && documents::is_without_objects(text.as_bytes()) {
        return Report::failed(no_object(stream, text));
    }
    walk(sources, stream, config, release, reading)
}

/// Returns the `RocketMQCluster` documents of a stream as inputs: whoever prints findings masks the secrets in them.
pub fn cluster_documents(sources: &Sources, stream: SourceId) -> Vec<Input> {
    let text = sources.text(stream);
    if let Some(list) = documents::resource_list(stream, text) {
        return resource_list::clusters(&list);
    }
    let documents = documents::split(stream, text).unwrap_or_default();
    let ours = documents.iter().filter(|document| document.content().contains(crate::values::KIND));
    ours.map(|document| Input::Document { source: stream, span: document.location().span }).collect()
}
