//! Adds, updates or removes a cluster's managed block in an existing Corefile. The managed block consists of the lines
//! that `rmq` writes between two marker comments.
//!
//! **Invariant:** no byte outside the managed block changes. Every merge result is parsed again, to verify that CoreDNS
//! reads the new lines as intended and everything else as before.

mod conflicts;
mod hosts;
mod into_block;
mod into_hosts;
mod manifest;
mod not_found;
mod owner;
mod query;
mod resolution;
mod source_map;
mod splice;
mod target;
mod verify;

use std::ops::Range;

pub use manifest::{CorefileInput, find_corefile};
pub use source_map::SourceMap;

use super::corefile::{Corefile, ParseError, ServerBlock, Token, find_unspaced_brace, with_trailing_dot};
use super::{PORT, Record, Strategy, plugins, records};
use crate::clients::managed_block::{self, Markers};
use crate::cluster::reach::Access;
use crate::diagnostic::source::Span;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Report, code, msg};
use target::TargetBlock;
use verify::ExpectedChange;

/// What to do with the lines that `rmq` manages for a cluster in a Corefile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeAction {
    /// Adds or updates the cluster's lines, using this strategy.
    Put(Strategy),
    /// Adds a server block that forwards the advertised names to CoreDNS. This is for `NodeLocal DNSCache`.
    AskCoreDns,
    /// Removes the cluster's lines.
    Remove,
}

/// The codes of the errors that can occur when the input is not a Corefile at all.
const PARSE_ERROR_CODES: [Code; 2] = [code::COREFILE_SYNTAX, code::SERVER_BLOCK_UNCLEAR];

/// The maximum number of unknown plugins and options to report.
const MAX_PLUGIN_FINDINGS: usize = 20;

/// The largest Corefile that is accepted: 1 MiB, the size limit of a ConfigMap.
const MAX_COREFILE_BYTES: usize = 1 << 20;

/// Returns the Corefile with a cluster's managed block added, updated or removed.
/// `port` selects the server block by its port. It defaults to the port that Pods query.
///
/// # Diagnostics
///
/// RMQ023 if the Corefile exceeds the size of a ConfigMap, RMQ029 if the cluster advertises no names, RMQ031 if CoreDNS
/// cannot load the Corefile, RMQ032 if the text is not a Corefile, RMQ033 to RMQ038 if the merge would break something.
pub fn merge(
    access: &Access,
    text: &str,
    source_map: &SourceMap,
    action: MergeAction,
    port: Option<u16>,
) -> Report<String> {
    let mut diagnostics = Diagnostics::new();
    let result = match try_merge(access, text, source_map, action, port, &mut diagnostics) {
        Ok(merged) if merged.len() > MAX_COREFILE_BYTES => Err(too_large_error(source_map)),
        result => result,
    };
    let unspaced_brace = if text.len() <= MAX_COREFILE_BYTES { find_unspaced_brace(text) } else { None };
    // A `{` without a preceding space, as in `.:53{`, is only a warning if the merge succeeded despite it.
    if result.is_ok()
        && let Some(ParseError { span, message, help, .. }) = unspaced_brace.clone()
    {
        let warning = Diagnostic::warning(code::COREFILE_SYNTAX, message).help(help);
        diagnostics.push(source_map.locate_diagnostic(span, warning));
    }
    let result = result.map_err(|errors| root_cause(errors, text, source_map, unspaced_brace));
    Report::from(result).prepend(diagnostics).fail_on_errors()
}

/// Replaces `errors` with their cause if the text is not a Corefile, or has a `{` without a preceding space.
fn root_cause(errors: Diagnostics, text: &str, source_map: &SourceMap, brace: Option<ParseError>) -> Diagnostics {
    let has_only_parse_errors = errors.iter().all(|error| PARSE_ERROR_CODES.contains(&error.code));
    if has_only_parse_errors && let Some(wrong_input) = not_found::not_a_corefile_error(text, source_map) {
        return Diagnostics::from(wrong_input);
    }
    // Such a brace opens no block, so the errors that follow from it are misleading.
    brace.map_or(errors, |brace_error| syntax_error(source_map, brace_error))
}

/// Removes the cluster's old managed block and, unless `action` is `Remove`, inserts the new one. Findings that do not
/// stop the merge are added to `diagnostics`.
fn try_merge(
    access: &Access,
    text: &str,
    source_map: &SourceMap,
    action: MergeAction,
    port: Option<u16>,
    diagnostics: &mut Diagnostics,
) -> Result<String, Diagnostics> {
    if text.len() > MAX_COREFILE_BYTES {
        return Err(too_large_error(source_map));
    }
    // Report syntax errors in the original text, before the old managed block is cut out.
    parse(text, source_map)?;
    let markers = Markers::new(&access.release);
    let old_block = splice::find_managed_block(text, &markers).map_err(|span| broken_marker_error(source_map, span))?;
    let base_text = managed_block::remove_range(text, old_block.clone());
    let source_map = &source_map.with_removed_range(old_block.clone());
    if action == MergeAction::Remove {
        if old_block.is_none() {
            diagnostics.push(markers.nothing_to_remove());
        }
        return Ok(base_text);
    }
    let corefile = parse(&base_text, source_map)?;
    let records = records(access)?;
    let names: Vec<String> = records.iter().map(|record| lowercase_fqdn(&record.name)).collect();
    let context = MergeContext {
        access,
        corefile: &corefile,
        text: &base_text,
        source_map,
        records: &records,
        target: target::find_block(&corefile, source_map, &names, port)?,
        line_end: managed_block::line_end(text),
        markers: &markers,
    };
    diagnostics.extend(check_plugins(&corefile, source_map));
    diagnostics.extend(conflicts::check_name_conflicts(context.target.block, source_map, &records));
    diagnostics.extend(k3s_overwrite_warning(&context).into_iter().collect());
    let insertion = match action {
        MergeAction::Put(Strategy::Hosts) => into_hosts::plan_insertion(&context, diagnostics)?,
        MergeAction::Put(Strategy::Zone) => into_block::plan_zone_block(&context, diagnostics)?,
        MergeAction::Put(Strategy::Rewrite) => into_block::plan_rewrite_rules(&context)?,
        // `AskCoreDns` makes NodeLocal DNSCache forward the names to CoreDNS. `Remove` has already returned.
        MergeAction::AskCoreDns | MergeAction::Remove => into_block::plan_forwarding_block(&context, diagnostics)?,
    };
    let previous_offset = old_block.map(|block| block.start);
    if let Some(marker) = splice::enclosing_block_marker(&base_text, insertion.offset) {
        return Err(other_cluster_error(&context, marker));
    }
    let merged = insertion.apply(&context, previous_offset).ok_or_else(|| verification_error(&context))?;
    // The other actions add a server block, which no other block's directive affects.
    if matches!(action, MergeAction::Put(Strategy::Hosts | Strategy::Rewrite)) && !diagnostics.has_errors() {
        diagnostics.extend(resolution::check(&context, &merged));
    }
    Ok(merged)
}

/// The inputs of a merge. `corefile` and `text` exclude the managed block: the lines from an earlier merge.
struct MergeContext<'a> {
    access: &'a Access,
    corefile: &'a Corefile,
    text: &'a str,
    source_map: &'a SourceMap,
    records: &'a [Record],
    target: TargetBlock<'a>,
    line_end: &'a str,
    markers: &'a Markers,
}

impl MergeContext<'_> {
    /// Returns the port of the target server block.
    fn port(&self) -> u16 {
        self.target.port.parse().unwrap_or(PORT)
    }
}

/// The lines to insert, their offset, and the expected result.
struct Insertion<'a> {
    lines: String,
    offset: usize,
    expected: ExpectedChange<'a>,
}

impl Insertion<'_> {
    /// Returns the Corefile with the lines inserted. Tries `previous_offset`, where the old managed block was, and then
    /// `self.offset`. Returns `None` if neither result is valid.
    fn apply(&self, context: &MergeContext<'_>, previous_offset: Option<usize>) -> Option<String> {
        for offset in previous_offset.into_iter().chain([self.offset]) {
            let is_in_other_managed_block = splice::enclosing_block_marker(context.text, offset).is_some();
            if is_in_other_managed_block {
                continue;
            }
            if let Some((text, inserted)) = splice::insert(context.text, offset, &self.lines, context.line_end)
                && self.is_valid(context, &text, &inserted)
            {
                return Some(text);
            }
        }
        None
    }

    /// Returns true if the merged `text` has the expected change, and removing the managed block restores the original.
    fn is_valid(&self, context: &MergeContext<'_>, text: &str, inserted: &Range<usize>) -> bool {
        let is_removable = || {
            splice::find_managed_block(text, context.markers)
                .is_ok_and(|block| block.is_some() && managed_block::remove_range(text, block) == context.text)
        };
        verify::verify_insertion(context.corefile, text, inserted, &self.expected) && is_removable()
    }
}

/// Returns a name in lower case with a trailing dot.
fn lowercase_fqdn(name: &str) -> String {
    with_trailing_dot(name).to_ascii_lowercase()
}

/// Returns a name without the trailing dot, for diagnostics. The root zone `.` is returned unchanged.
fn display_name(name: &str) -> &str {
    name.strip_suffix('.').filter(|name| !name.is_empty()).unwrap_or(name)
}

/// Parses a Corefile. Fails if a directive name is not a syntactically valid plugin name.
fn parse(text: &str, source_map: &SourceMap) -> Result<Corefile, Diagnostics> {
    let corefile = Corefile::parse(text).map_err(|error| syntax_error(source_map, error))?;
    if let Some(error) = corefile.blocks.iter().find_map(ServerBlock::slash_comment_error) {
        return Err(syntax_error(source_map, error));
    }
    let mut directives = corefile.blocks.iter().flat_map(|block| &block.directives);
    match directives.find(|directive| !directive.is_plugin()).and_then(|directive| directive.tokens.first()) {
        Some(token) => Err(invalid_plugin_error(source_map, token)),
        None => Ok(corefile),
    }
}

/// Reports unknown plugins and options. CoreDNS fails to start with them, unless it is a custom build.
fn check_plugins(corefile: &Corefile, source_map: &SourceMap) -> Diagnostics {
    let directives = corefile.blocks.iter().flat_map(|block| &block.directives);
    let findings = directives.flat_map(|directive| {
        // The token differs from the name if it contains an environment variable, whose value is unknown.
        let name_token = directive.tokens.first().filter(|token| token.text == directive.name);
        let plugin_finding = name_token.and_then(|token| plugins::plugin(&token.text).map(|finding| (token, finding)));
        let options = directive.options().filter(|option| !option.has_variable);
        let option_findings = options.filter_map(|option| {
            let finding = plugins::option(&directive.name, &option.text)?;
            Some((option, finding))
        });
        plugin_finding.into_iter().chain(option_findings)
    });
    findings
        .take(MAX_PLUGIN_FINDINGS)
        .map(|(token, finding)| source_map.locate_diagnostic(token.span, finding))
        .collect()
}

/// Converts a parse error to a diagnostic. An error that an environment variable causes gets its own message.
fn syntax_error(source_map: &SourceMap, error: ParseError) -> Diagnostics {
    if error.is_of_variable {
        return variable_key_error(source_map, error.span);
    }
    source_map.error(error.span, code::COREFILE_SYNTAX, error.message, &error.help)
}

fn variable_key_error(source_map: &SourceMap, span: Span) -> Diagnostics {
    let message = "the zone or port of this server block depends on an environment variable";
    source_map.error(span, code::COREFILE_UNSEEN, message, "replace the variable with the literal zone and port")
}

fn invalid_plugin_error(source_map: &SourceMap, token: &Token) -> Diagnostics {
    let message = msg!("expected a plugin name, found `{}`", token.text);
    let help = if token.text.starts_with("//") {
        "`//` does not start a comment in a Corefile: use `#`"
    } else {
        "start each line of a server block with a plugin name"
    };
    source_map.error(token.span, code::COREFILE_SYNTAX, message, help)
}

fn too_large_error(source_map: &SourceMap) -> Diagnostics {
    let message = "the Corefile exceeds the 1 MiB size limit of a ConfigMap";
    source_map.error(
        Span::new(0, 0),
        code::CONFIG_TOO_LARGE,
        message,
        "pass only the Corefile, and remove unused content from it",
    )
}

fn broken_marker_error(source_map: &SourceMap, span: Span) -> Diagnostics {
    let message = "this rmq marker comment is unmatched or duplicated";
    let help = "remove both markers and the lines between them, then merge again";
    source_map.error(span, code::BROKEN_MARKERS, message, help)
}

/// The hosts file that identifies the Corefile of k3s.
const K3S_HOSTS_FILE: &str = "/etc/coredns/NodeHosts";

/// Warns about the Corefile of k3s, which k3s regenerates.
fn k3s_overwrite_warning(context: &MergeContext<'_>) -> Option<Diagnostic> {
    let mut tokens = context.target.block.directives_of("hosts").flat_map(|hosts| &hosts.tokens);
    let file = tokens.find(|token| token.text == K3S_HOSTS_FILE)?;
    let message = "k3s regenerates this Corefile whenever a server starts, so the added lines will be lost";
    let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
    let help = "add the names to ConfigMap coredns-custom instead: `rmq coredns custom --distribution k3s`";
    Some(context.source_map.locate_diagnostic(file.span, warning.help(help)))
}

/// Returns the error for an insertion point inside another cluster's managed block. `marker` is its first line.
fn other_cluster_error(context: &MergeContext<'_>, marker: &str) -> Diagnostics {
    // The marker has the form `# BEGIN rmq NAMESPACE/NAME`.
    let owner = marker.rsplit(' ').next().unwrap_or_default();
    let message = msg!("the target block is between the rmq markers of another cluster, {}", owner);
    let help =
        "merge that cluster with `--strategy hosts` first, so that the block can be shared, or use another strategy";
    context.source_map.error(context.target.span(), code::STRATEGY_UNFIT, message, help)
}

fn verification_error(context: &MergeContext<'_>) -> Diagnostics {
    let message = "verification failed: CoreDNS would not parse the merged Corefile as intended";
    let help = "reformat the server block with one directive per line, or report this as a bug";
    context.source_map.error(context.target.span(), code::STRATEGY_UNFIT, message, help)
}
