//! Runs `post-render` on a YAML stream. The fast path parses only the relevant documents, and the full path parses all.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::{SourceId, Sources};
use rmq::pipeline::{self, PostRendered};
use rmq::post_render::{Config, config::Images};
use rmq::yaml::edit;

/// The signature of [`FAST_PATH`] and [`FULL_PATH`].
pub type PostRenderFn = fn(&Sources, SourceId, &Config, &RequestedRelease) -> Report<PostRendered>;

/// The production path, which parses only the documents that may need a change.
pub const FAST_PATH: PostRenderFn = pipeline::post_render;
/// The reference path, which parses every document.
pub const FULL_PATH: PostRenderFn = pipeline::post_render_in_full;

/// Returns a configuration that rewrites images to a mirror registry.
pub fn mirror_config() -> Config {
    let images = Images { registry: "mirror.example".to_owned(), ..Images::default() };
    Config { images, ..Config::default() }
}

/// Returns a configuration that enables all hardening passes.
pub fn harden_config() -> Config {
    Config { harden: true, ..Config::default() }
}

/// Returns the output stream, or `None` on an error.
pub fn run(post_render: PostRenderFn, stream: &str, config: &Config) -> Option<String> {
    run_with_diagnostics(post_render, stream, config).value.map(|result| output_text(stream, &result))
}

/// Runs `post-render` on a stream, and returns the result with its diagnostics.
pub fn run_with_diagnostics(post_render: PostRenderFn, stream: &str, config: &Config) -> Report<PostRendered> {
    let mut sources = Sources::new();
    let source = sources.add("in.yaml", stream);
    post_render(&sources, source, config, &RequestedRelease::default())
}

/// Returns the output stream, and checks that applying the reported edits to the input gives the same text.
pub fn output_text(stream: &str, result: &PostRendered) -> String {
    let text: String = result.texts(stream).collect();
    // `edits` omits the objects generated from a `RocketMQCluster`, so compare only if none was expanded.
    if result.expanded.is_empty() {
        assert_eq!(edit::apply(stream, &result.edits), text, "the edits must produce the output: {stream:?}");
    }
    text
}
