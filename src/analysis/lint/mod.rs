//! What hurts in manifests and config files that others wrote, where values of `rmq` would not even let it be said.
//!
//! A rule says what happens in practice, at the line that has to change. It never guesses: what a manifest does not tell
//! gives no finding, and one cause is one finding.

mod causes;
pub mod checks;
pub(crate) mod code;
mod ignore;
mod kind;
mod lookup;
mod relevance;
mod rules;
mod scene;
mod server;
mod settings;

use crate::analysis::discovery::{Config, ConfigText, Found};
use crate::cluster::Role;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, say};
use crate::yaml::Node;

pub use causes::causes;
pub(crate) use causes::{is_about_address, is_root_cause};
pub use code::CODES;
pub(crate) use code::MESSAGE_LOSS;
pub use ignore::known;
#[cfg(feature = "cli")]
pub(crate) use ignore::unknown_code;
pub(crate) use kind::is_config_map_without_kind;
pub use kind::{Left, config_alone, is_accounts_file, is_patch, text_of};
#[cfg(feature = "cli")]
pub(crate) use lookup::{find_code, nearest_name};
pub use relevance::belongs;
pub(crate) use relevance::has_signature;
#[cfg(feature = "cli")]
pub(crate) use relevance::{Relevance, is_ambiguous, relevance};
pub use rules::accounts::accounts_file;
pub use rules::objects::{stands_twice, without_version};
use scene::Scene;
use settings::Extent;

/// What the rules have found.
#[derive(Clone, Debug)]
pub struct Judged {
    /// The findings.
    pub findings: Diagnostics,
    /// How many config files stand in `ConfigMaps` that nobody mounts.
    pub unmounted: usize,
    /// The brokers of whose config files nothing is known, each with the reason.
    pub unseen: Vec<Sentence>,
}

/// Runs every rule on what was found in documents, and on the config files that lie beside them.
///
/// # Diagnostics
/// Those of [`CODES`], and of the rules about values where manifests break them in their own way.
pub fn judge(found: &Found, sources: &Sources, documents: &[Node], files: &[(Role, ConfigText)]) -> Judged {
    let scene = Scene::of(found, sources, documents, files);
    let unmounted = scene.unmounted.iter().map(|map| map.files.len()).sum();
    let unknown = scene.of_role(Role::Broker).filter(|server| server.settings.extent == Extent::Unknown);
    let unseen = unknown.filter_map(|server| match &server.part.config {
        Config::Unknown(why) => Some(say!("{}: {}", server.workload.identity, why)),
        _ => None,
    });
    let mut findings = Diagnostics::new();
    rules::run(&scene, &mut |finding| findings.push(finding));
    Judged { findings, unmounted, unseen: unseen.collect() }
}

/// As [`judge`] without config files, for a caller that keeps only a part of each finding.
pub(crate) fn for_each_finding(
    found: &Found,
    sources: &Sources,
    documents: &[Node],
    report: &mut dyn FnMut(Diagnostic),
) {
    rules::run(&Scene::of(found, sources, documents, &[]), report);
}
