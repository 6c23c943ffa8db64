//! The calls that the web UI loads on demand: cluster analysis, edits of the values, and editor assistance.

pub(crate) mod addresses;
pub(crate) mod chart;
pub(crate) mod choices;
pub(crate) mod client;
pub(crate) mod commands;
pub(crate) mod complete;
pub(crate) mod coredns;
pub(crate) mod coredns_custom;
pub(crate) mod coredns_merge;
pub(crate) mod edit;
pub(crate) mod fields;
pub(crate) mod given;
pub(crate) mod hosts;
pub(crate) mod hover;
mod keyword;
pub(crate) mod lint;
pub(crate) mod locate;
pub(crate) mod map;
pub(crate) mod plan;
pub(crate) mod post_render;
pub(crate) mod reach;
pub(crate) mod reasons;
pub(crate) mod status;
pub(crate) mod survey;

use rmq::clients::connectivity::Connectivity;
use rmq::cluster::reach::Access;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::report::Translator;
use rmq::pipeline;
use rmq::yaml::FieldPath;
use serde::{Deserialize, Serialize};

use crate::request;

/// A position in the editor's text.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Cursor {
    text: String,
    /// The offset in UTF-16 code units.
    offset: usize,
}

/// One segment of a field path.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
enum PathSegment {
    /// A list index.
    Index(usize),
    /// A mapping key.
    Key(String),
}

fn to_field_path(segments: Vec<PathSegment>) -> FieldPath {
    segments.into_iter().fold(FieldPath::root(), |path, segment| match segment {
        PathSegment::Index(index) => path.index(index),
        PathSegment::Key(name) => path.key(name),
    })
}

/// A response that consists only of text.
#[derive(Debug, Serialize)]
pub(crate) struct Output {
    /// What the command prints.
    output: String,
}

impl request::Cluster {
    /// Returns the cluster's client endpoints.
    pub(crate) fn access(self, sources: &mut Sources) -> Report<Access> {
        let (inputs, release) = self.load(sources);
        pipeline::access(sources, &inputs, &release)
    }

    /// Returns the data that decides whether a client at a given location can connect to the cluster.
    pub(crate) fn connectivity(self, sources: &mut Sources) -> Report<Connectivity> {
        let (inputs, release) = self.load(sources);
        pipeline::connectivity(sources, &inputs, &release)
    }
}

/// Returns the translator for a language. The default is English.
fn translator(language: Option<Language>) -> Translator {
    Translator::new(language.unwrap_or(Language::English))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json, to_value};

    use super::*;

    #[test]
    fn purposes_and_unchecked_configs_use_the_requested_language() {
        let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {containers: [{name: b, image: a/rocketmq-broker:1}]}";
        for language in ["en", "zh"] {
            let is_in_language = |text: &Value| {
                // English text is pure ASCII, and Chinese text is not.
                let is_ascii = text.as_str().unwrap().is_ascii();
                if language == "en" { is_ascii } else { !is_ascii }
            };
            let request =
                from_value(json!({"files": [{"name": "a.yaml", "text": pod}], "language": language})).unwrap();
            // The Pod's config cannot be checked, so the response lists it under `unseen`.
            let linted = to_value(lint::handle(request, &mut Sources::new()).value).unwrap();
            let request = from_value(json!({"language": language})).unwrap();
            let table = to_value(addresses::handle(request, &mut Sources::new()).value).unwrap();
            assert!(
                [&linted["unseen"][0], &table["purposes"][0], &table["output"]].into_iter().all(is_in_language),
                "{linted}{table}"
            );
        }
    }
}
