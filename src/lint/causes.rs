//! One cause is one finding: what only follows from another finding is not said.

use std::collections::BTreeSet;

use crate::diagnostic::Diagnostics;
use crate::source::{Location, SourceId};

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
    let places: BTreeSet<(u16, Option<Location>)> =
        findings.iter().map(|found| (found.code.number, found.location)).collect();
    let files: BTreeSet<(u16, Option<SourceId>)> =
        places.iter().map(|(number, place)| (*number, place.map(|place| place.source))).collect();
    let mut said = BTreeSet::new();
    let causes = findings.iter().filter(|found| {
        let (number, file) = (found.code.number, found.location.map(|place| place.source));
        !IN_FILE.iter().any(|(cause, follows)| *follows == number && files.contains(&(*cause, file)))
            && !AT_PLACE.iter().any(|(cause, follows)| *follows == number && places.contains(&(*cause, found.location)))
            && (!SHARED.contains(&number) || file.is_none() || said.insert((number, found.location)))
    });
    causes.cloned().collect()
}
