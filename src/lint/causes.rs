//! Removes duplicate findings, and findings that are only a consequence of another finding.

use std::collections::BTreeSet;

use super::code_sets::{CLIENT_ADDRESS_CODES, DEDUPLICATED_CODES};
use super::rules::{SUPPRESSIONS, Suppression, config_line, password_in_config};
use crate::diagnostic::source::{Location, SourceId};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message};

/// Removes duplicate findings, and those that are only a consequence of another finding.
pub(crate) fn root_causes(findings: &Diagnostics) -> Diagnostics {
    let mut filter = RootCauseFilter::new(findings.iter().map(|finding| (finding.code, finding.location)));
    findings
        .iter()
        .filter(|finding| filter.accepts(finding.code, finding.location, Some(&finding.message)))
        .cloned()
        .collect()
}

/// Returns true for a finding about the addresses that clients connect to.
pub(crate) fn is_about_address(finding: &Diagnostic) -> bool {
    CLIENT_ADDRESS_CODES.contains(&finding.code)
        || (finding.code == config_line::CODE && finding.message.subject() == "brokerIP1")
}

/// Accepts a finding unless it is a duplicate, or only a consequence of another finding.
#[derive(Default)]
pub(crate) struct RootCauseFilter<'a> {
    hidden_in_file: BTreeSet<(u16, Option<SourceId>)>,
    hidden_at_location: BTreeSet<(u16, Option<Location>)>,
    accepted: BTreeSet<(u16, Option<Location>, Option<&'a str>)>,
}

impl<'a> RootCauseFilter<'a> {
    pub(crate) fn new(findings: impl Iterator<Item = (Code, Option<Location>)>) -> Self {
        let mut filter = Self::default();
        for (cause, location) in findings {
            let Some((_, suppressions)) = SUPPRESSIONS.iter().find(|(number, _)| *number == cause.number) else {
                continue;
            };
            for suppression in *suppressions {
                match suppression {
                    Suppression::InFile(code) => {
                        filter.hidden_in_file.insert((code.number, location.map(|at| at.source)))
                    }
                    Suppression::AtLocation(code) => filter.hidden_at_location.insert((code.number, location)),
                };
            }
        }
        filter
    }

    /// Call this method once for each finding. It accepts the first of several duplicates.
    pub(crate) fn accepts(&mut self, code: Code, location: Option<Location>, message: Option<&'a Message>) -> bool {
        if self.hidden_in_file.contains(&(code.number, location.map(|at| at.source)))
            || self.hidden_at_location.contains(&(code.number, location))
        {
            return false;
        }
        // Several config keys can share a location: one line of JSON, or a whole file in a quoted scalar.
        let key = message.filter(|_| code != password_in_config::CODE).map(Message::subject);
        !DEDUPLICATED_CODES.contains(&code) || location.is_none() || self.accepted.insert((code.number, location, key))
    }
}
