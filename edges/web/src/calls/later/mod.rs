//! What is asked for when a tab of the page is opened: commands that tell something about a cluster, and help with the values.

pub(crate) mod addresses;
pub(crate) mod choices;
pub(crate) mod client;
pub(crate) mod complete;
pub(crate) mod coredns;
pub(crate) mod coredns_custom;
pub(crate) mod coredns_merge;
pub(crate) mod fields;
pub(crate) mod hosts;
pub(crate) mod hover;
pub(crate) mod lint;
pub(crate) mod plan;
pub(crate) mod post_render;
pub(crate) mod reach;
pub(crate) mod reasons;
pub(crate) mod survey;
mod word;

use rmq::cluster::reach::Access;
use rmq::diagnostic::Report;
use rmq::pipeline;
use rmq::source::Sources;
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
}

use rmq::diagnostic::chinese;
use rmq::output::report::Tongue;
use rmq::settings::Language;

/// Returns what translates into a language.
fn tongue(language: Language) -> Tongue {
    match language {
        Language::English => Tongue { text: |_| None, sentence: |_| None },
        Language::Chinese => Tongue { text: chinese::sentence, sentence: chinese::said_in_chinese },
    }
}
