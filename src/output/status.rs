//! Formats the result of `rmq status` as text and as JSON.

use std::collections::BTreeMap;
use std::time::{Duration, UNIX_EPOCH};

use serde::Serialize;

use super::addresses::format_table;
use super::json::{self, Finding};
use super::translator::Translator;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Message, msg};
use crate::status::format::{duration, list};
use crate::status::{
    Answers, BrokerGroupStatus, Check, CheckState, ConsumerGroupStatus, FailedRequests, Gap, Health, Status,
};

/// The number of servers whose failed requests the text lists. The JSON output lists all.
const MAX_LISTED_FAILURES: usize = 20;

/// The number of consumer groups that the text lists. The JSON output lists all.
const MAX_LISTED_GROUPS: usize = 10;

/// The number of findings that the text shows. The JSON output has all.
#[cfg(feature = "cli")]
const MAX_SHOWN_FINDINGS: usize = 200;

/// Returns the whole report: the [`overview`], the findings and the [`coverage`].
#[cfg(feature = "cli")]
pub fn text(status: &Status, language: crate::i18n::Language, colour: super::text::Colour) -> String {
    use crate::diagnostic::{Diagnostic, Diagnostics, code};

    let mut findings: Diagnostics = status.findings.iter().take(MAX_SHOWN_FINDINGS).cloned().collect();
    let omitted = status.findings.iter().skip(MAX_SHOWN_FINDINGS).count();
    if omitted > 0 {
        findings.push(Diagnostic::info(code::TOO_MANY_FINDINGS, msg!("{} more findings are not shown", omitted)));
    }
    if language == crate::i18n::Language::Chinese {
        findings = crate::i18n::chinese::translate_diagnostics(&findings);
    }
    let context = super::text::Context { sources: &Sources::new(), secrets: &[], language };
    let translator = Translator::new(language);
    let findings_text = super::text::blocks(context, &findings, colour);
    paragraphs(&[overview(status, translator), findings_text, coverage(status, translator)])
}

/// Returns the verdict line, the answers and the tables.
pub fn overview(status: &Status, translator: Translator) -> String {
    paragraphs(&overview_sections(status, translator))
}

/// Returns the sections of the [`overview`], starting with the verdict. A table without rows is an empty string.
pub fn overview_sections(status: &Status, translator: Translator) -> Vec<String> {
    let mut verdict = String::new();
    for sentence in &status.summary {
        // Chinese has no space between sentences.
        if verdict.ends_with('.') {
            verdict.push(' ');
        }
        verdict.push_str(&translator.message(sentence));
    }
    let titles = [msg!("BROKER GROUP"), msg!("MASTER"), msg!("IN SYNC"), msg!("DISK"), msg!("OLDEST MESSAGE")];
    let rows = status.broker_groups.iter().map(|group| table_row(group, translator));
    let table = format_table(titles.map(|title| translator.message(&title)), rows);
    let table = if status.broker_groups.is_empty() { String::new() } else { table };
    vec![
        verdict,
        answers(status, translator),
        table,
        proxy_table(status, translator),
        consumer_table(&status.consumer_groups, translator),
    ]
}

fn answers(status: &Status, translator: Translator) -> String {
    let questions = [
        (msg!("Can producers send?"), status.answers.production),
        (msg!("Is every message replicated?"), status.answers.replication),
        (msg!("Are consumers keeping up?"), status.answers.consumption),
        (msg!("Are unread messages safe from deletion?"), status.answers.retention),
    ];
    let rows = questions.into_iter().map(|(question, state)| {
        let answer = match state {
            CheckState::Passed => msg!("yes"),
            CheckState::Failed => msg!("no"),
            CheckState::Unknown => msg!("unknown"),
            CheckState::NotApplicable => msg!("no: a broker group has no replica"),
            CheckState::Ignored => msg!("unknown: a check is ignored"),
        };
        [translator.message(&question), translator.message(&answer)]
    });
    let time = match u32::try_from(status.time / 1000) {
        Ok(seconds) => humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_secs(seconds.into())).to_string(),
        Err(_) => "?".to_owned(),
    };
    format_table([translator.message(&msg!("Snapshot taken at")), time], rows)
}

fn proxy_table(status: &Status, translator: Translator) -> String {
    if status.proxies.is_empty() {
        return String::new();
    }
    let rows = status.proxies.iter().map(|(address, responds)| {
        [address.clone(), translator.message(&if *responds { msg!("yes") } else { msg!("no") })]
    });
    format_table(["PROXY".to_owned(), translator.message(&msg!("RESPONDS"))], rows)
}

fn consumer_table(groups: &[ConsumerGroupStatus], translator: Translator) -> String {
    if groups.is_empty() {
        return String::new();
    }
    let titles =
        [msg!("CONSUMER GROUP"), msg!("LAG"), msg!("OLDEST UNCONSUMED"), msg!("RETRIES"), msg!("DEAD LETTERS")];
    let rows = groups.iter().take(MAX_LISTED_GROUPS).map(|group| {
        let age = group.oldest_unconsumed_seconds.map(|seconds| translator.message(&duration(seconds)));
        let age = if group.lag == Some(0) { "-".to_owned() } else { or_unknown(age) };
        [group.name.clone(), or_unknown(group.lag), age, or_unknown(group.retries), or_unknown(group.dead_letters)]
    });
    let mut table = format_table(titles.map(|title| translator.message(&title)), rows);
    if groups.len() > MAX_LISTED_GROUPS {
        table += &translator.message(&msg!("`-o json` lists {} more", groups.len() - MAX_LISTED_GROUPS));
    }
    table
}

fn or_unknown(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "?".to_owned(), |value| value.to_string())
}

/// Formats one broker group. `?` marks an unknown value.
fn table_row(group: &BrokerGroupStatus, translator: Translator) -> [String; 5] {
    let masters = group.masters.as_ref().map(|masters| {
        let names = masters.join(", ");
        if masters.is_empty() {
            translator.message(&msg!("(no master)"))
        } else if group.read_only == Some(true) {
            format!("{names} {}", translator.message(&msg!("(read-only)")))
        } else {
            names
        }
    });
    let in_sync = msg!("{} of {}", or_unknown(group.in_sync), group.replicas);
    let oldest_age = group.oldest_message_seconds.map_or_else(|| "-".into(), duration);
    let age_and_retention =
        group.retention_hours.map(|hours| translator.message(&msg!("{} (retention: {} h)", oldest_age, hours)));
    [
        group.name.clone(),
        or_unknown(masters),
        translator.message(&in_sync),
        or_unknown(group.disk_percent.map(|percent| format!("{percent}%"))),
        or_unknown(age_and_retention),
    ]
}

/// Returns what the report does not cover: failed requests, unknown facts, and inapplicable or ignored checks.
pub fn coverage(status: &Status, translator: Translator) -> String {
    let section = |title: Message, lines: Vec<Message>| {
        let lines: String =
            lines.iter().flat_map(|line| ["  ".to_owned(), translator.message(line), "\n".into()]).collect();
        if lines.is_empty() { lines } else { format!("{}\n{lines}", translator.message(&title)) }
    };
    let mut failures: Vec<Message> =
        status.failed_requests.iter().take(MAX_LISTED_FAILURES).map(failure_line).collect();
    let omitted = status.failed_requests.len().saturating_sub(MAX_LISTED_FAILURES);
    if omitted > 0 {
        failures.push(msg!("{} more failures are not shown", omitted));
    }
    failures.extend(status.hints.iter().map(|hint| msg!("help: {}", hint)));
    let ignored = status.checks.iter().filter(|check| check.state == CheckState::Ignored);
    paragraphs(&[
        section(msg!("Failed requests:"), failures),
        section(msg!("Could not be checked:"), gap_lines(status, |check| &check.unknown)),
        section(msg!("Not applicable:"), gap_lines(status, |check| &check.not_applicable)),
        section(msg!("Ignored:"), ignored.map(|check| format!("{} {}", check.code, check.code.name).into()).collect()),
    ])
}

/// Formats a server's failed requests as `ADDRESS (REQUEST +N): CAUSE`, where `N` counts the further requests.
fn failure_line(failed: &FailedRequests) -> Message {
    let cause =
        if failed.detail.is_empty() { failed.kind.clone() } else { format!("{}: {}", failed.kind, failed.detail) };
    let requests = match failed.count {
        1 => failed.request.clone(),
        count => format!("{} +{}", failed.request, count - 1),
    };
    format!("{} ({requests}): {cause}", failed.address).trim_start().into()
}

/// Returns one line for each `Gap`, a reason why a check was not made, with the codes of all checks that share it.
/// `gaps` selects the list of a check to report.
fn gap_lines(status: &Status, gaps: fn(&Check) -> &Vec<Gap>) -> Vec<Message> {
    let mut groups: Vec<(Vec<String>, &Gap)> = Vec::new();
    let mut group_indexes = BTreeMap::new();
    for check in &status.checks {
        for gap in gaps(check) {
            let index = *group_indexes.entry((&gap.reason, &gap.subjects)).or_insert(groups.len());
            match groups.get_mut(index) {
                Some((codes, _)) => codes.push(check.code.to_string()),
                None => groups.push((vec![check.code.to_string()], gap)),
            }
        }
    }
    let line = |(codes, gap): (Vec<String>, &Gap)| {
        let description = if gap.subjects.is_empty() {
            gap.reason.clone()
        } else {
            msg!("{}: {}", gap.reason, list(gap.subjects.iter().map(String::as_str)))
        };
        msg!("{}: {}", codes.join(", "), description)
    };
    groups.into_iter().map(line).collect()
}

/// Joins the non-empty texts with empty lines.
fn paragraphs(texts: &[String]) -> String {
    let texts = texts.iter().map(|text| text.trim_end()).filter(|text| !text.is_empty());
    texts.map(|text| format!("{text}\n")).collect::<Vec<_>>().join("\n")
}

/// The JSON output of `rmq status`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'a> {
    health: Health,
    summary: String,
    time: i64,
    broker_groups: &'a [BrokerGroupStatus],
    answers: Answers,
    proxies: &'a BTreeMap<String, bool>,
    consumer_groups: &'a [ConsumerGroupStatus],
    findings: Vec<Finding<'a>>,
    checks: Vec<CheckEntry<'a>>,
    failed_requests: &'a [FailedRequests],
    hints: &'a [Message],
}

/// The result of one health check, in the JSON output.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckEntry<'a> {
    code: String,
    name: &'static str,
    state: CheckState,
    /// What could not be checked, and why.
    unknown: &'a [Gap],
    /// What the check does not apply to, and why.
    not_applicable: &'a [Gap],
}

/// Returns the report as one JSON document, in English.
pub fn json(status: &Status) -> String {
    let checks = status.checks.iter().map(|check| CheckEntry {
        code: check.code.to_string(),
        name: check.code.name,
        state: check.state,
        unknown: &check.unknown,
        not_applicable: &check.not_applicable,
    });
    json::document(&Document {
        health: status.health,
        summary: status.summary.iter().map(Message::as_str).collect::<Vec<_>>().join(" "),
        time: status.time,
        broker_groups: &status.broker_groups,
        answers: status.answers,
        proxies: &status.proxies,
        consumer_groups: &status.consumer_groups,
        findings: json::findings(&Sources::new(), &status.findings),
        checks: checks.collect(),
        failed_requests: &status.failed_requests,
        hints: &status.hints,
    })
}
