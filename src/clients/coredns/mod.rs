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
use crate::i18n::{Language, Said};
use crate::macros::words;

pub use record::{Record, addressed, records};
pub use snippet::{Snippet, printed, snippet};

words! {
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
    pub fn of(cluster: &Access) -> Option<Self> {
        Self::parse(cluster.dns_strategy.word())
    }

    /// Returns the strategy that the values specify. Defaults to `hosts`.
    pub fn of_values(cluster: &Access) -> Self {
        Self::of(cluster).unwrap_or(Self::Hosts)
    }
}

/// The default port on which CoreDNS serves Pods.
pub const PORT: u16 = 53;

/// Returns the comment that says which cluster the names belong to.
fn title(release: &Release, language: Language) -> String {
    let title = Said("rmq: names of the RocketMQ cluster {}/{}", "rmq：RocketMQ 集群 {}/{} 的域名");
    title.with(language, &[&release.namespace, &release.name])
}

/// Formats texts as `#` comments.
fn commented(texts: &[String]) -> String {
    let comment = |line: &str| if line.is_empty() { "#\n".to_owned() } else { format!("# {line}\n") };
    texts.iter().flat_map(|text| text.split('\n')).map(comment).collect()
}
