//! A stream through post-rendering, by both ways.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::{SourceId, Sources};
use rmq::pipeline::{self, PostRendered};
use rmq::post_render::{Config, config::Images};
use rmq::yaml::edit;

pub(crate) type Way = fn(&Sources, SourceId, &Config, &RequestedRelease) -> Report<PostRendered>;

pub(crate) const QUICK: Way = pipeline::post_render;
pub(crate) const FULL: Way = pipeline::post_render_in_full;

pub(crate) fn images() -> Config {
    let images = Images { registry: "mirror.example".to_owned(), ..Images::default() };
    Config { images, ..Config::default() }
}

pub(crate) fn harden() -> Config {
    Config { harden: true, ..Config::default() }
}

/// Returns what comes out, nothing for an error.
pub(crate) fn run(way: Way, stream: &str, config: &Config) -> Option<String> {
    report(way, stream, config).value.map(|done| text(stream, &done))
}

pub(crate) fn report(way: Way, stream: &str, config: &Config) -> Report<PostRendered> {
    let mut sources = Sources::new();
    let source = sources.add("in.yaml", stream);
    way(&sources, source, config, &RequestedRelease::default())
}

/// Returns the stream that comes out, having applied the edits of the report to what went in.
pub(crate) fn text(stream: &str, done: &PostRendered) -> String {
    let text: String = done.texts(stream).collect();
    // What a cluster is expanded to is no edit.
    if done.expanded.is_empty() {
        assert_eq!(edit::apply(stream, &done.edits), text, "the edits make the output: {stream:?}");
    }
    text
}
