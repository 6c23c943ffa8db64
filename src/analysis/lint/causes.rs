//! One cause is one finding: what only follows from another finding is not said.

use std::collections::BTreeSet;

use super::code::CONFIG_LINE;
use crate::analysis::lint::checks;
use crate::diagnostic::source::{Location, SourceId};
use crate::diagnostic::{Code, Diagnostic, Diagnostics};

/// A cause and what follows from it, by their numbers, where both are said of one file.
const IN_FILE: [(u16, u16); 14] = [
    (311, 309),
    (311, 337),
    (311, 405),
    (311, 519),
    (314, 311),
    (334, 337),
    (336, 337),
    (411, 301),
    (411, 401),
    (411, 414),
    (414, 519),
    (502, 511),
    (508, 511),
    (605, 337),
];

/// The same where both are said of one place.
const AT_PLACE: [(u16, u16); 9] =
    [(320, 203), (322, 320), (325, 203), (325, 303), (325, 311), (325, 415), (325, 519), (414, 415), (510, 519)];

/// Of a line of a config file, the rules about values and those about manifests can say the same.
const SHARED: [u16; 4] = [302, 303, 305, 702];

/// Takes out what only follows from something else, and what was said already.
pub fn causes(findings: &Diagnostics) -> Diagnostics {
    let is_consequence = is_consequence(findings.iter().map(|found| (found.code, found.location)));
    let mut said = BTreeSet::new();
    let causes = findings.iter().filter(|&found| {
        let Diagnostic { code, location, .. } = *found;
        // Several keys can share a location: a line of JSON, or a whole file in a quoted scalar.
        let key = if code == checks::PASSWORD_IN_CONFIG { None } else { subject(found) };
        !is_consequence(code, location)
            && (!SHARED.contains(&code.number) || location.is_none() || said.insert((code.number, location, key)))
    });
    causes.cloned().collect()
}

/// Returns the first name that a message quotes: for a finding about a config line, its key.
fn subject(finding: &Diagnostic) -> Option<&str> {
    finding.message.split('`').nth(1)
}

/// Returns true for a finding about the addresses that clients connect to.
pub(crate) fn is_about_address(finding: &Diagnostic) -> bool {
    matches!(finding.code.number, 203 | 510..520)
        || (finding.code == CONFIG_LINE && subject(finding) == Some("brokerIP1"))
}

/// Returns a filter like that of [`causes`], with one finding for each code and location. Call it for each, in order.
pub(crate) fn is_root_cause<I: Iterator<Item = (Code, Option<Location>)>>(
    findings: I,
) -> impl FnMut(Code, Option<Location>) -> bool + use<I> {
    let (is_consequence, mut said) = (is_consequence(findings), BTreeSet::new());
    move |code, location| {
        !is_consequence(code, location)
            && (!SHARED.contains(&code.number) || location.is_none() || said.insert((code.number, location)))
    }
}

fn is_consequence<I: Iterator<Item = (Code, Option<Location>)>>(
    findings: I,
) -> impl Fn(Code, Option<Location>) -> bool + use<I> {
    let places: BTreeSet<(u16, Option<Location>)> = findings.map(|(code, location)| (code.number, location)).collect();
    let files: BTreeSet<(u16, Option<SourceId>)> =
        places.iter().map(|(number, place)| (*number, place.map(|place| place.source))).collect();
    move |Code { number, .. }, location| {
        let file = location.map(|place| place.source);
        IN_FILE.iter().any(|(cause, follows)| *follows == number && files.contains(&(*cause, file)))
            || AT_PLACE.iter().any(|(cause, follows)| *follows == number && places.contains(&(*cause, location)))
    }
}
