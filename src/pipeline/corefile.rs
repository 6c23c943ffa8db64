//! Generates the CoreDNS configuration that resolves a cluster's names, either alone or merged into a live Corefile.

use crate::clients::coredns::merge::{self, MergeAction};
use crate::clients::coredns::{self, Strategy, remarks};
use crate::cluster::reach::Access;
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostics, Report};
use crate::i18n::Language;

/// The merged Corefile, or the manifests that contain it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedCorefile {
    /// The merged text.
    pub text: String,
    /// The old and the new text, for a diff. Normally, each is the whole input.
    /// If the manifest stores the Corefile as a quoted string, each is only the Corefile.
    pub compared: (String, String),
}

/// Returns the Corefile lines that resolve the names of a cluster, with explanatory comments.
///
/// `strategy` defaults to the DNS strategy in the values.
///
/// # Diagnostics
/// Reports the diagnostics of `coredns::snippet_with_comments` and `remarks::with_node_local`.
///
/// # Examples
/// ```
/// use rmq::{Input, Language, RequestedRelease, Sources, Strategy, pipeline};
///
/// let mut sources = Sources::new();
/// let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
/// let text = format!("{nodes}\nexternal: {{type: nodePort, advertise: name}}");
/// let values = [Input::File(sources.add("values.yaml", text))];
/// let access = pipeline::access(&sources, &values, &RequestedRelease::default()).value.unwrap();
/// let snippet = pipeline::coredns(&access, Some(Strategy::Hosts), 53, Language::English).value.unwrap();
/// assert!(snippet.contains("10.0.0.1"));
/// ```
pub fn coredns(access: &Access, strategy: Option<Strategy>, port: u16, language: Language) -> Report<String> {
    let strategy = strategy.unwrap_or_else(|| Strategy::configured_or_default(access));
    Report::from(coredns::snippet_with_comments(access, strategy, port, language))
        .and_then(|lines| Report::ok(lines).prepend(remarks::with_node_local(access, strategy)))
        .fail_on_errors()
}

/// Adds or removes the DNS entries of a RocketMQ cluster in a Corefile, or in manifests that contain one.
///
/// `action` defaults to adding the entries with the DNS strategy of the values.
///
/// # Diagnostics
/// Reports the diagnostics of [`merge::merge`], and RMQ032 for manifests without a Corefile.
///
/// # Examples
/// ```
/// use rmq::{Input, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
/// let text = format!("{nodes}\nexternal: {{type: nodePort, advertise: name}}");
/// let values = [Input::File(sources.add("values.yaml", text))];
/// let access = pipeline::access(&sources, &values, &RequestedRelease::default()).value.unwrap();
/// let corefile = sources.add("Corefile", ".:53 {\n    forward . /etc/resolv.conf\n}\n");
/// let merged = pipeline::merge_corefile(&access, &sources, corefile, None, None).value.unwrap();
/// assert!(merged.text.contains("rocketmq-broker-0") && merged.text.contains("forward . /etc/resolv.conf"));
/// ```
pub fn merge_corefile(
    access: &Access,
    sources: &Sources,
    file: SourceId,
    action: Option<MergeAction>,
    port: Option<u16>,
) -> Report<MergedCorefile> {
    let action = action.unwrap_or_else(|| MergeAction::Put(Strategy::configured_or_default(access)));
    Report::from(merge::find_corefile(file, sources.text(file))).and_then(|input| {
        let merged = merge::merge(access, &input.corefile, &input.places, action, port);
        merged.and_then(|corefile| {
            let mut diagnostics = Diagnostics::new();
            if let MergeAction::Put(strategy) = action {
                // Report what can defeat the added entries: a tool that manages the Corefile, or NodeLocal DNSCache.
                diagnostics.extend(input.managed().into_iter().collect());
                diagnostics.extend(remarks::with_node_local(access, strategy));
            }
            Report::from(merge_result(&input, corefile)).prepend(diagnostics)
        })
    })
}

/// Puts the merged `corefile` back into the input that contained the old one.
fn merge_result(input: &merge::CorefileInput<'_>, corefile: String) -> Result<MergedCorefile, Diagnostics> {
    // `input.with(text)` returns the whole input, with its Corefile replaced by `text`.
    let (old_input, new_input) = (input.with(&input.corefile)?, input.with(&corefile)?);
    // A quoted Corefile is one long line in its manifest, so the diff compares only the Corefiles.
    let to_diff = if input.is_quoted() { (input.corefile.clone(), corefile) } else { (old_input, new_input.clone()) };
    Ok(MergedCorefile { text: new_input, compared: to_diff })
}
