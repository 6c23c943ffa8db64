//! Configures CoreDNS to resolve the names that a cluster advertises.
//!
//! **Invariant:** the output is a valid Corefile fragment. Comments start with `#`, and queries for all other names
//! fall through.

pub mod corefile;
pub mod distribution;
pub mod merge;
pub mod plugins;
mod record;
pub mod remarks;
mod snippet;

use crate::cluster::Release;
use crate::cluster::reach::Access;
use crate::i18n::{Language, Localized};
use crate::macros::string_enum;

pub(crate) use record::{Record, records, records_with_addresses};
pub(crate) use snippet::{Snippet, snippet, snippet_with_comments};

string_enum! {
    /// How CoreDNS is configured to resolve the names of a cluster.
    Strategy {
        /// Entries for the `hosts` plugin in the default server block.
        Hosts = "hosts",
        /// A dedicated server block for the names.
        Zone = "zone",
        /// `rewrite` rules that map each name to a Service, so there are no addresses to maintain.
        Rewrite = "rewrite",
    }
}

impl Strategy {
    /// Returns the strategy that the values specify, if any.
    pub(crate) fn configured(access: &Access) -> Option<Self> {
        Self::parse(access.dns_strategy.as_str())
    }

    /// Returns the strategy that the values specify. Defaults to `hosts`.
    pub(crate) fn configured_or_default(access: &Access) -> Self {
        Self::configured(access).unwrap_or(Self::Hosts)
    }
}

/// The default port on which CoreDNS serves Pods.
pub const PORT: u16 = 53;

/// Returns the comment that says which cluster the names belong to.
fn title_comment(release: &Release, language: Language) -> String {
    let title = Localized("rmq: names of the RocketMQ cluster {}/{}", "rmq：RocketMQ 集群 {}/{} 的域名");
    title.format(language, &[&release.namespace, &release.name])
}

/// Formats texts as `#` comments.
fn format_as_comments(texts: &[String]) -> String {
    let comment = |line: &str| if line.is_empty() { "#\n".to_owned() } else { format!("# {line}\n") };
    texts.iter().flat_map(|text| text.split('\n')).map(comment).collect()
}
