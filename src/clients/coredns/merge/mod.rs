//! Adds, updates or removes a cluster's managed block in an existing Corefile.
//!
//! **Invariant:** no byte outside the managed block changes. Every merge result is parsed again, to verify that CoreDNS
//! reads the new lines as intended and everything else as before.

mod absent;
mod conflicts;
mod hosts;
mod into_block;
mod into_hosts;
mod manifest;
mod owner;
mod places;
mod proof;
mod shadow;
mod stretch;
mod target;

use std::ops::Range;

pub use manifest::{Live, live};
pub use places::Places;

use super::corefile::{Corefile, Fault, ServerBlock, Token, attached_brace, qualified as with_dot};
use super::{PORT, Record, Strategy, plugins, records};
use crate::clients::managed_block::{self, Markers};
use crate::cluster::reach::Access;
use crate::diagnostic::source::Span;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Report, code, say};
use proof::Wanted;
use target::AskedBlock;

/// The operation on a cluster's managed block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    /// Adds or updates the block.
    Put(Strategy),
    /// Adds a block to the Corefile of `NodeLocal DNSCache` that forwards the names to CoreDNS.
    AskCoreDns,
    /// Removes the block.
    Remove,
}

/// The codes that result from input that is not a Corefile at all.
const UNREAD: [Code; 2] = [code::COREFILE_SYNTAX, code::SERVER_BLOCK_UNCLEAR];

/// The maximum number of unknown plugins and options to report.
const MOST_WORDS: usize = 20;

/// The size limit of a ConfigMap.
const MOST_BYTES: usize = 1 << 20;

/// Returns the Corefile with a cluster's managed block added, updated or removed.
///
/// # Diagnostics
///
/// RMQ023 if it exceeds the size of a ConfigMap, RMQ029 if the cluster advertises no names, RMQ031 if CoreDNS cannot
/// load the Corefile, RMQ032 if the text is not a Corefile, RMQ033 to RMQ038 if the merge would break something.
pub fn merge(cluster: &Access, text: &str, places: &Places, job: Job, port: Option<u16>) -> Report<String> {
    let mut found = Diagnostics::new();
    let merged = merged(cluster, text, places, job, port, &mut found);
    let merged = merged.and_then(|text| if text.len() > MOST_BYTES { Err(too_large(places)) } else { Ok(text) });
    let brace = (text.len() <= MOST_BYTES).then(|| attached_brace(text)).flatten();
    if let Some(Fault { span, message, help, .. }) = brace.clone().filter(|_| merged.is_ok()) {
        found.push(places.at(span, Diagnostic::warning(code::COREFILE_SYNTAX, message).help(help)));
    }
    let merged = merged.map_err(|errors| {
        let is_unread = |error: &Diagnostic| UNREAD.contains(&error.code);
        let stranger = errors.iter().all(is_unread).then(|| absent::in_text(text, places)).flatten();
        // The misread block makes every other error misleading.
        stranger.map(Into::into).or_else(|| Some(unread(places, brace?))).unwrap_or(errors)
    });
    Report::from(merged).after(found).sound()
}

fn merged(
    cluster: &Access,
    text: &str,
    places: &Places,
    job: Job,
    port: Option<u16>,
    found: &mut Diagnostics,
) -> Result<String, Diagnostics> {
    if text.len() > MOST_BYTES {
        return Err(too_large(places));
    }
    read(text, places)?;
    let markers = Markers::of(&cluster.release);
    let old = stretch::find(text, &markers).map_err(|span| broken(places, span))?;
    let without = managed_block::without(text, old.clone());
    let places = &places.without(old.clone());
    if job == Job::Remove {
        if old.is_none() {
            found.push(markers.nothing_to_take_out());
        }
        return Ok(without);
    }
    let corefile = read(&without, places)?;
    let records = records(cluster)?;
    let names: Vec<String> = records.iter().map(|record| qualified(&record.name)).collect();
    let base = Base {
        cluster,
        corefile: &corefile,
        text: &without,
        places,
        records: &records,
        target: target::find(&corefile, places, &names, port)?,
        line_end: managed_block::line_end(text),
        markers: &markers,
    };
    found.extend(unknown(&corefile, places));
    found.extend(conflicts::check(base.target.block, places, &records));
    found.extend(managed(&base).into_iter().collect());
    let plan = match job {
        Job::Put(Strategy::Hosts) => into_hosts::plan(&base, found)?,
        Job::Put(Strategy::Zone) => into_block::zone(&base, found)?,
        Job::Put(Strategy::Rewrite) => into_block::rewrite(&base)?,
        Job::AskCoreDns | Job::Remove => into_block::forward(&base, found)?,
    };
    let kept = old.map(|old| old.start);
    if let Some(owner) = stretch::owner(&without, plan.at) {
        return Err(owned(&base, owner));
    }
    plan.made(&base, kept).ok_or_else(|| not_read_back(&base))
}

/// The inputs of a merge. `corefile` and `text` exclude the cluster's managed block.
struct Base<'a> {
    cluster: &'a Access,
    corefile: &'a Corefile,
    text: &'a str,
    places: &'a Places,
    records: &'a [Record],
    target: AskedBlock<'a>,
    line_end: &'a str,
    markers: &'a Markers,
}

impl Base<'_> {
    /// Returns the port of the target server block.
    fn port(&self) -> u16 {
        self.target.port.parse().unwrap_or(PORT)
    }
}

/// The lines to insert, their offset, and the expected result.
struct Plan<'a> {
    lines: String,
    at: usize,
    wanted: Wanted<'a>,
}

impl Plan<'_> {
    /// Inserts the lines at their previous offset if they are valid there, or else at the planned offset.
    fn made(&self, base: &Base<'_>, kept: Option<usize>) -> Option<String> {
        let places = kept.into_iter().chain([self.at]).filter(|at| stretch::owner(base.text, *at).is_none());
        let mut made = places.filter_map(|at| stretch::put(base.text, at, &self.lines, base.line_end));
        made.find_map(|(text, ours)| self.is_sound(base, &text, &ours).then_some(text))
    }

    fn is_sound(&self, base: &Base<'_>, text: &str, ours: &Range<usize>) -> bool {
        let can_be_taken_out = || {
            stretch::find(text, base.markers)
                .is_ok_and(|old| old.is_some() && managed_block::without(text, old) == base.text)
        };
        proof::holds(base.corefile, text, ours, &self.wanted) && can_be_taken_out()
    }
}

/// Returns a name in lower case with a trailing dot.
fn qualified(name: &str) -> String {
    with_dot(name).to_ascii_lowercase()
}

/// Returns a name without the trailing dot, for diagnostics.
fn shown(name: &str) -> &str {
    name.strip_suffix('.').filter(|name| !name.is_empty()).unwrap_or(name)
}

/// Parses a Corefile, and rejects a directive whose name no plugin could have.
fn read(text: &str, places: &Places) -> Result<Corefile, Diagnostics> {
    let corefile = Corefile::parse(text).map_err(|fault| unread(places, fault))?;
    if let Some(fault) = corefile.blocks.iter().find_map(ServerBlock::comment) {
        return Err(unread(places, fault));
    }
    let mut directives = corefile.blocks.iter().flat_map(|block| &block.directives);
    match directives.find(|directive| !directive.is_plugin()).and_then(|directive| directive.tokens.first()) {
        Some(word) => Err(no_plugin(places, word)),
        None => Ok(corefile),
    }
}

/// Reports unknown plugins and options. CoreDNS fails to start with them, unless it is a custom build.
fn unknown(corefile: &Corefile, places: &Places) -> Diagnostics {
    let directives = corefile.blocks.iter().flat_map(|block| &block.directives);
    let found = directives.flat_map(|directive| {
        let first = directive.tokens.first().filter(|first| first.text == directive.name);
        let first = first.and_then(|first| Some((first, plugins::plugin(&first.text)?)));
        let options = directive.options().filter(|option| !option.has_variable);
        first
            .into_iter()
            .chain(options.filter_map(|option| Some((option, plugins::option(&directive.name, &option.text)?))))
    });
    found.take(MOST_WORDS).map(|(word, finding)| places.at(word.span, finding)).collect()
}

fn unread(places: &Places, fault: Fault) -> Diagnostics {
    if fault.is_of_variable {
        return unseen_key(places, fault.span);
    }
    places.error(fault.span, code::COREFILE_SYNTAX, fault.message, &fault.help)
}

fn unseen_key(places: &Places, span: Span) -> Diagnostics {
    let message = "a variable of the environment decides what this server block answers";
    places.error(span, code::COREFILE_UNSEEN, message, "write the zone and the port in its place")
}

fn no_plugin(places: &Places, word: &Token) -> Diagnostics {
    let message = say!("expected the name of a plugin, found `{}`", word.text);
    let help = if word.text.starts_with("//") {
        "`//` begins no comment in a Corefile: use `#`"
    } else {
        "begin each line of a server block with the name of a plugin"
    };
    places.error(word.span, code::COREFILE_SYNTAX, message, help)
}

fn too_large(places: &Places) -> Diagnostics {
    let message = "the Corefile is larger than the 1 MiB that Kubernetes takes in a ConfigMap";
    places.error(Span::new(0, 0), code::CONFIG_TOO_LARGE, message, "give the Corefile alone, without what is not read")
}

fn broken(places: &Places, span: Span) -> Diagnostics {
    let message = "this marker of the cluster has no partner, or stands twice";
    let help = "take out both markers and what is left between them, then merge again";
    places.error(span, code::BROKEN_MARKERS, message, help)
}

/// The hosts file that identifies the Corefile of k3s.
const K3S_HOSTS: &str = "/etc/coredns/NodeHosts";

/// Warns about the Corefile of k3s, which k3s regenerates.
fn managed(base: &Base<'_>) -> Option<Diagnostic> {
    let mut words = base.target.block.directives_of("hosts").flat_map(|hosts| &hosts.tokens);
    let file = words.find(|token| token.text == K3S_HOSTS)?;
    let message = "this is the Corefile of k3s, which writes it anew whenever a server starts: the lines are lost then";
    let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
    let help = "put the names into the ConfigMap coredns-custom: `rmq coredns custom --distribution k3s`";
    Some(base.places.at(file.span, warning.help(help)))
}

fn owned(base: &Base<'_>, owner: &str) -> Diagnostics {
    let owner = owner.rsplit(' ').next().unwrap_or_default();
    let message = say!("the block that would take the names belongs to the marked lines of {}", owner);
    let help =
        "merge that cluster with `--strategy hosts` first, which leaves room for others, or use another strategy";
    base.places.error(base.target.span(), code::STRATEGY_UNFIT, message, help)
}

fn not_read_back(base: &Base<'_>) -> Diagnostics {
    let message = "CoreDNS would not read the merged Corefile as it must";
    let help = "put the server block into the usual form, one directive on each line, or report this";
    base.places.error(base.target.span(), code::STRATEGY_UNFIT, message, help)
}
