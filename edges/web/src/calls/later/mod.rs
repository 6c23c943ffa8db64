//! What is asked for when a tab of the page is opened: commands that tell something about a cluster, and help with the values.

pub(crate) mod addresses;
pub(crate) mod choices;
pub(crate) mod client;
pub(crate) mod commands;
pub(crate) mod complete;
pub(crate) mod coredns;
pub(crate) mod coredns_custom;
pub(crate) mod coredns_merge;
pub(crate) mod fields;
pub(crate) mod hosts;
pub(crate) mod hover;
pub(crate) mod lint;
pub(crate) mod map;
pub(crate) mod plan;
pub(crate) mod post_render;
pub(crate) mod reach;
pub(crate) mod reasons;
pub(crate) mod survey;
mod word;

use rmq::clients::connectivity::Connectivity;
use rmq::cluster::reach::Access;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::i18n::chinese;
use rmq::output::report::Tongue;
use rmq::pipeline;
use serde::{Deserialize, Serialize};

use crate::request;

/// A place in a text at which somebody types or points.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Cursor {
    text: String,
    /// The unit of UTF-16.
    offset: usize,
}

/// A text and nothing else.
#[derive(Debug, Serialize)]
pub(crate) struct Output {
    /// What the command prints.
    output: String,
}

impl request::Cluster {
    /// Returns how clients come into it.
    pub(crate) fn access(self, sources: &mut Sources) -> Report<Access> {
        let (inputs, release) = self.load(sources);
        pipeline::access(sources, &inputs, &release)
    }

    pub(crate) fn connectivity(self, sources: &mut Sources) -> Report<Connectivity> {
        let (inputs, release) = self.load(sources);
        pipeline::connectivity(sources, &inputs, &release)
    }
}

/// Returns what translates into a language; English is the default.
fn tongue(language: Option<Language>) -> Tongue {
    match language {
        None | Some(Language::English) => Tongue { text: |_| None, sentence: |_| None },
        Some(Language::Chinese) => Tongue { text: chinese::sentence, sentence: chinese::said_in_chinese },
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json, to_value};

    use super::*;

    #[test]
    fn purposes_and_what_is_not_checked_are_in_the_language_of_the_page() {
        let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {containers: [{name: b, image: a/rocketmq-broker:1}]}";
        for language in ["en", "zh"] {
            let is_right = |text: &Value| text.as_str().unwrap().is_ascii() == (language == "en");
            let request =
                from_value(json!({"files": [{"name": "a.yaml", "text": pod}], "language": language})).unwrap();
            let linted = to_value(lint::answer(request, &mut Sources::new()).value).unwrap();
            let request = from_value(json!({"language": language})).unwrap();
            let table = to_value(addresses::answer(request, &mut Sources::new()).value).unwrap();
            assert!(
                [&linted["unseen"][0], &table["purposes"][0], &table["output"]].into_iter().all(is_right),
                "{linted}{table}"
            );
        }
    }
}
