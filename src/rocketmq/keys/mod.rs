//! The keys of RocketMQ's config files by version, each with its type, its default and the class that reads it.
//!
//! RocketMQ silently ignores unknown keys and unparsable values, so these tables are the only check for typos.
//! They are extracted by reflection from the config classes of the released jars: `cargo xtask keys` writes
//! `data/*.txt`, `cargo xtask keys --check` verifies them, and `cargo xtask rocketmq VERSION` adds a version.
//!
//! `data/releases.txt` lists the versions, oldest first, each with the published jars that hold its config classes. If
//! a class has no published jar, its existing entries are kept. For 5.1.4 and 5.3.0, `ProxyConfig` was compiled from
//! the release tag. For 5.5.1, the entries of `ProxyConfig` and `AuthConfig` are copied from 5.5.0.
//!
//! Each line of a data file is `key TAB type TAB versions TAB default`, sorted bytewise by key. `versions` is an
//! inclusive range `FIRST..LAST`. An open end extends to the oldest or newest known version. `default` is `=TEXT`,
//! `null` or `computed`. A `computed` default depends on the host: its CPU count, home directory, addresses or
//! environment.
//!
//! **Invariant:** a lookup searches the embedded text in place; nothing is parsed or built up front.

mod dependency;
mod entry;
mod needs;
mod renames;
mod table;
mod value;

/// Returns the English and Chinese descriptions of a config key. Only commonly used keys have descriptions.
pub fn about(key: &str) -> Option<[&'static str; 2]> {
    // After a header comment, the file has three lines per key: the key, the English text and the Chinese text.
    let mut lines = embed!("src/rocketmq/keys/about.txt").text().lines().skip(1);
    lines.by_ref().find(|line| *line == key)?;
    Some([lines.next()?, lines.next()?])
}

pub(crate) use dependency::{Dependency, OWN_PACKAGE};
pub use entry::Key;
pub(crate) use entry::{ConfigClass, DefaultValue, KeyType, VersionRange};
pub(crate) use needs::{NEEDS, Need, Setting};
pub(crate) use renames::find_rename;
pub(crate) use table::{Absence, Newer, versions_with};
pub use table::{ConfigFile, Table, TableMatch, for_version};
pub(crate) use value::{ValueProblem, check_value};

use crate::embedded::embed;
