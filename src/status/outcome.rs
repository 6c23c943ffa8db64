//! Collects what one check found, and what it could not assess.

use std::collections::{BTreeMap, BTreeSet};

use super::format::printable;
use super::{Check, CheckState, Gap};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, Severity};

/// The objects that a check left out: their names, grouped by the reason.
type Gaps = BTreeMap<Message, BTreeSet<String>>;

/// The result of one check.
#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact")]
pub(super) struct Outcome {
    pub(super) code: Code,
    findings: Vec<Diagnostic>,
    unknown: Gaps,
    not_applicable: Gaps,
    /// True if the check assessed at least one object completely.
    has_assessed: bool,
    /// The broker groups to which producers cannot send.
    pub(super) blocked_groups: BTreeSet<String>,
    /// A consequence that belongs in the first line of the report.
    pub(super) headline: Option<Message>,
    /// True if some sends may fail, although no broker group is known to be blocked.
    pub(super) may_affect_producers: bool,
    /// True if the disk usage makes a broker delete unread messages, now or soon.
    pub(super) may_delete_unread: bool,
    /// True if the check needs a fact that the snapshot's collector could not read yet.
    pub(super) needs_newer_snapshot: bool,
    /// The consumer groups that have a problem.
    pub(super) consumer_groups: BTreeSet<String>,
}

impl Outcome {
    pub(super) fn new(code: Code) -> Self {
        Self {
            code,
            findings: Vec::new(),
            unknown: Gaps::new(),
            not_applicable: Gaps::new(),
            has_assessed: false,
            blocked_groups: BTreeSet::new(),
            headline: None,
            may_affect_producers: false,
            may_delete_unread: false,
            needs_newer_snapshot: false,
            consumer_groups: BTreeSet::new(),
        }
    }

    /// Records that an object has no problem.
    pub(super) fn pass(&mut self) {
        self.has_assessed = true;
    }

    pub(super) fn report(&mut self, finding: Diagnostic) {
        self.has_assessed = true;
        self.findings.push(finding);
    }

    /// Reports a problem that prevents producers from sending to a broker group.
    pub(super) fn report_blocked(&mut self, broker_group: &str, finding: Diagnostic) {
        self.blocked_groups.insert(broker_group.to_owned());
        self.report(finding);
    }

    /// Reports a problem of a consumer group.
    pub(super) fn report_consumer(&mut self, consumer_group: &str, finding: Diagnostic) {
        self.consumer_groups.insert(consumer_group.to_owned());
        self.report(finding);
    }

    /// Records that facts about `subject` are missing, or about the whole cluster for `None`.
    pub(super) fn unknown(&mut self, reason: Message, subject: Option<&str>) {
        self.unknown.entry(reason).or_default().extend(subject.map(printable));
    }

    /// Records that the check does not apply to `subject`, or to the whole cluster for `None`.
    pub(super) fn not_applicable(&mut self, reason: Message, subject: Option<&str>) {
        self.not_applicable.entry(reason).or_default().extend(subject.map(printable));
    }

    /// Records a fact that an older collector did not read. It leaves a question open, but keeps the exit code.
    pub(super) fn not_collected(&mut self, reason: Message, subject: Option<&str>) {
        self.needs_newer_snapshot = true;
        self.not_applicable(reason, subject);
    }

    pub(super) fn lacks_facts(&self) -> bool {
        !self.unknown.is_empty()
    }

    /// Converts the outcome to its public form. A warning or error takes precedence over missing facts, which take
    /// precedence over "not applicable".
    pub(super) fn to_check(&self, ignored: &[Code]) -> Check {
        let code = self.code;
        if ignored.contains(&code) {
            return Check { code, state: CheckState::Ignored, unknown: Vec::new(), not_applicable: Vec::new() };
        }
        let state = if self.findings.iter().any(|finding| finding.severity > Severity::Info) {
            CheckState::Failed
        } else if !self.unknown.is_empty() {
            CheckState::Unknown
        } else if !self.has_assessed && !self.not_applicable.is_empty() {
            CheckState::NotApplicable
        } else {
            CheckState::Passed
        };
        Check { code, state, unknown: to_gap_list(&self.unknown), not_applicable: to_gap_list(&self.not_applicable) }
    }
}

fn to_gap_list(gaps: &Gaps) -> Vec<Gap> {
    let gap = |(reason, subjects): (&Message, &BTreeSet<String>)| Gap {
        reason: reason.clone(),
        subjects: subjects.iter().cloned().collect(),
    };
    gaps.iter().map(gap).collect()
}

/// Returns the findings of the checks that are not ignored, by descending severity and then by code.
pub(super) fn findings(outcomes: &[Outcome], ignored: &[Code]) -> Diagnostics {
    let all = || outcomes.iter().filter(|outcome| !ignored.contains(&outcome.code)).flat_map(|kept| &kept.findings);
    let with_severity = |severity: &'static Severity| all().filter(move |finding| finding.severity == *severity);
    Severity::ALL.iter().rev().flat_map(with_severity).cloned().collect()
}
