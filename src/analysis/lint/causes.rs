//! Removes duplicate findings, and findings that are only a consequence of another finding.

use std::collections::BTreeSet;

use super::code_sets::{CLIENT_ADDRESS_CODES, DEDUPLICATED_CODES};
use super::rules::{Suppression, config_line, password_in_config};
use super::tables::SUPPRESSIONS;
use crate::collect::CollectOrdered;
use crate::diagnostic::source::{Location, SourceId};
use crate::diagnostic::{Code, Diagnostic, Diagnostics};

/// Removes duplicate findings, and those that are only a consequence of another finding.
pub fn root_causes(findings: &Diagnostics) -> Diagnostics {
    let is_consequence = consequence_predicate(findings.iter().map(|finding| (finding.code, finding.location)));
    let mut reported = BTreeSet::new();
    let causes = findings.iter().filter(|&finding| {
        let Diagnostic { code, location, .. } = *finding;
        // Deduplicate by config key too, because several keys can share a location: one line of JSON, or a whole file
        // in a quoted scalar.
        let key = if code == password_in_config::CODE { None } else { first_quoted_name(finding) };
        if is_consequence(code, location) {
            return false;
        }
        let may_be_duplicate = DEDUPLICATED_CODES.contains(&code) && location.is_some();
        let is_duplicate = may_be_duplicate && !reported.insert((code.number, location, key));
        !is_duplicate
    });
    causes.cloned().collect()
}

/// Returns the first name in backticks in the message. In a finding about a config line, that name is the key.
fn first_quoted_name(finding: &Diagnostic) -> Option<&str> {
    finding.message.split('`').nth(1)
}

/// Returns true for a finding about the addresses that clients connect to.
pub(crate) fn is_about_address(finding: &Diagnostic) -> bool {
    CLIENT_ADDRESS_CODES.contains(&finding.code)
        || (finding.code == config_line::CODE && first_quoted_name(finding) == Some("brokerIP1"))
}

/// Returns a stateful filter that accepts a finding unless it is a duplicate, or only a consequence of another finding.
/// Unlike [`root_causes`], the filter compares only code and location. Call it once per finding, in the original order.
pub(crate) fn root_cause_filter<I: Iterator<Item = (Code, Option<Location>)>>(
    findings: I,
) -> impl FnMut(Code, Option<Location>) -> bool + use<I> {
    let (is_consequence, mut reported) = (consequence_predicate(findings), BTreeSet::new());
    move |code, location| {
        if is_consequence(code, location) {
            return false;
        }
        let may_be_duplicate = DEDUPLICATED_CODES.contains(&code) && location.is_some();
        let is_duplicate = may_be_duplicate && !reported.insert((code.number, location));
        !is_duplicate
    }
}

/// Returns a predicate that takes the code and location of a finding. The predicate returns true if that finding is
/// only a consequence of one of `findings`, according to `SUPPRESSIONS`.
fn consequence_predicate<I: Iterator<Item = (Code, Option<Location>)>>(
    findings: I,
) -> impl Fn(Code, Option<Location>) -> bool + use<I> {
    let locations: BTreeSet<(u16, Option<Location>)> =
        findings.map(|(code, location)| (code.number, location)).collect_set();
    let files: BTreeSet<(u16, Option<SourceId>)> =
        locations.iter().map(|(number, location)| (*number, location.map(|location| location.source))).collect_set();
    move |Code { number, .. }, location| {
        let file = location.map(|location| location.source);
        // Each entry pairs the code number of a cause with the findings that this cause hides.
        SUPPRESSIONS.iter().any(|&(cause, suppression)| match suppression {
            Suppression::InFile(code) => code.number == number && files.contains(&(cause, file)),
            Suppression::AtLocation(code) => code.number == number && locations.contains(&(cause, location)),
        })
    }
}
