//! Values in, and perhaps a live Corefile; what the cluster DNS must have to answer the names of the cluster out.

use crate::clients::coredns::merge::{self, Job};
use crate::clients::coredns::{self, Strategy, remarks};
use crate::cluster::reach::Access;
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostics, Report};
use crate::i18n::Language;

/// A Corefile, or a stream of manifests that holds one, after the merge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedCorefile {
    /// The text.
    pub text: String,
    /// What a person compares, before and after: the text, or where it holds the Corefile on one line, the Corefile.
    pub compared: (String, String),
}

/// Returns the lines that make CoreDNS answer the names of a cluster, with comments; without a strategy it is that of the
/// values.
///
/// # Diagnostics
/// Those of [`coredns::printed`] and [`remarks::with_node_local`].
pub fn coredns(cluster: &Access, strategy: Option<Strategy>, port: u16, language: Language) -> Report<String> {
    let strategy = strategy.unwrap_or_else(|| Strategy::of_values(cluster));
    Report::from(coredns::printed(cluster, strategy, port, language))
        .and_then(|lines| Report::done(lines).after(remarks::with_node_local(cluster, strategy)))
        .sound()
}

/// Returns a Corefile, or a stream of manifests that holds one, with the lines of the cluster or without them; without
/// a job they are put in as the values say.
///
/// # Diagnostics
/// Those of [`merge::merge`]; RMQ032 for a stream without a Corefile.
pub fn merge_corefile(
    cluster: &Access,
    sources: &Sources,
    given: SourceId,
    job: Option<Job>,
    port: Option<u16>,
) -> Report<MergedCorefile> {
    let job = job.unwrap_or_else(|| Job::Put(Strategy::of_values(cluster)));
    Report::from(merge::live(given, sources.text(given))).and_then(|live| {
        let merged = merge::merge(cluster, &live.corefile, &live.places, job, port);
        merged.and_then(|corefile| {
            let mut found = Diagnostics::new();
            if let Job::Put(strategy) = job {
                found.extend(live.managed().into_iter().collect());
                found.extend(remarks::with_node_local(cluster, strategy));
            }
            Report::from(compared(&live, corefile)).after(found)
        })
    })
}

fn compared(live: &merge::Live<'_>, corefile: String) -> Result<MergedCorefile, Diagnostics> {
    let (before, text) = (live.with(&live.corefile)?, live.with(&corefile)?);
    let compared = if live.is_quoted() { (live.corefile.clone(), corefile) } else { (before, text.clone()) };
    Ok(MergedCorefile { text, compared })
}
