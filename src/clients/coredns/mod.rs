//! Names of a cluster for the cluster DNS: what CoreDNS must answer, and how it is told.
//!
//! **Invariant:** what is printed is a part of a Corefile that CoreDNS reads: comments begin with `#`, and whatever is
//! not ours is asked for further on.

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
    /// How CoreDNS is made to answer the names of a cluster.
    Strategy {
        /// Lines of the `hosts` plugin in the server block that answers everything else.
        Hosts = "hosts",
        /// A server block of its own for the names.
        Zone = "zone",
        /// Lines of the `rewrite` plugin, which lead each name to a Service: no address to maintain.
        Rewrite = "rewrite",
    }
}

impl Strategy {
    /// Returns the one that the values ask for.
    pub fn of(cluster: &Access) -> Option<Self> {
        Self::parse(cluster.dns_strategy.word())
    }

    /// Returns the one that the values ask for, else that with hosts lines.
    pub fn of_values(cluster: &Access) -> Self {
        Self::of(cluster).unwrap_or(Self::Hosts)
    }
}

/// The port on which CoreDNS answers Pods, unless a distribution has chosen another one.
pub const PORT: u16 = 53;

/// Returns the comment that says which cluster the names belong to.
fn title(release: &Release, language: Language) -> String {
    let title = Said("rmq: names of the RocketMQ cluster {}/{}", "rmq：RocketMQ 集群 {}/{} 的域名");
    title.with(language, &[&release.namespace, &release.name])
}

/// Returns texts as comments.
fn commented(texts: &[String]) -> String {
    let comment = |line: &str| if line.is_empty() { "#\n".to_owned() } else { format!("# {line}\n") };
    texts.iter().flat_map(|text| text.split('\n')).map(comment).collect()
}
