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
        !may_be_duplicate || reported.insert((code.number, location, key))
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

/// Returns a predicate that filters like [`root_causes`], but compares only code and location. The predicate returns
/// true for a finding to keep. Call it on the findings in their original order.
pub(crate) fn root_cause_filter<I: Iterator<Item = (Code, Option<Location>)>>(
    findings: I,
) -> impl FnMut(Code, Option<Location>) -> bool + use<I> {
    let (is_consequence, mut reported) = (consequence_predicate(findings), BTreeSet::new());
    move |code, location| {
        if is_consequence(code, location) {
            return false;
        }
        let may_be_duplicate = DEDUPLICATED_CODES.contains(&code) && location.is_some();
        !may_be_duplicate || reported.insert((code.number, location))
    }
}

/// Returns a predicate over a code and a location. It returns true if one of `findings` suppresses such a finding.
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
