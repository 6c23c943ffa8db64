//! Formats the report as text.

use std::fmt::{Display, Write};

use super::measured::{Measurements, Seconds};
use super::{Outcome, Report, ScenarioResult};

const COLUMN_COUNT: usize = 11;

/// The column titles. `leader` is the time until a master is registered, `twice` counts the queue offsets that were
/// acknowledged for several messages, and `gap` is the longest pause in acknowledgements.
const HEADER: [&str; COLUMN_COUNT] =
    ["scenario", "outcome", "boot", "leader", "msg/s", "acked", "read", "lost", "twice", "gap", "took"];

/// The index of the first numeric column.
const FIRST_NUMERIC_COLUMN: usize = 2;

/// Returns a table with one row per scenario, followed by each scenario's details.
pub(super) fn format_report(report: &Report) -> String {
    let mut rows = vec![HEADER.map(str::to_owned)];
    rows.extend(report.scenarios.iter().map(scenario_row));
    let mut text = align_columns(&rows);
    for scenario in &report.scenarios {
        text.push_str(&format_details(scenario));
    }
    text
}

/// Returns a scenario's cells in the order of `HEADER`. `one_leader` is the time until a master is registered, and
/// `positions_twice` counts the queue offsets that were acknowledged for several messages.
fn scenario_row(scenario: &ScenarioResult) -> [String; COLUMN_COUNT] {
    let Measurements { boot, one_leader, rate, acknowledged, read, lost, positions_twice, longest_gap, .. } =
        &scenario.measured;
    [
        scenario.name.clone(),
        outcome_label(&scenario.outcome),
        format_cell(*boot),
        format_cell(*one_leader),
        format_cell(rate.map(|rate| format!("{rate:.0}"))),
        format_cell(*acknowledged),
        format_cell(*read),
        format_cell(*lost),
        format_cell(*positions_twice),
        format_cell(*longest_gap),
        format_cell(scenario.took),
    ]
}

fn outcome_label(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Passed => "passed".to_owned(),
        Outcome::Failed { assertion: Some(assertion), .. } => format!("FAILED {assertion}"),
        Outcome::Failed { assertion: None, .. } => "FAILED".to_owned(),
    }
}

fn format_cell(value: Option<impl Display>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}

impl Display for Seconds {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:.1} s", self.0)
    }
}

fn align_columns(rows: &[[String; COLUMN_COUNT]]) -> String {
    let column_width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..HEADER.len()).map(column_width).collect();
    let mut text = String::new();
    for row in rows {
        let mut cells = Vec::new();
        for (column, cell) in row.iter().enumerate() {
            let width = widths[column];
            let is_numeric = column >= FIRST_NUMERIC_COLUMN;
            cells.push(if is_numeric { format!("{cell:>width$}") } else { format!("{cell:<width$}") });
        }
        text.push_str(cells.join("  ").trim_end());
        text.push('\n');
    }
    text
}

/// Returns a scenario's error, faults, container stops, memory use and notes, or an empty string if it has none.
fn format_details(scenario: &ScenarioResult) -> String {
    let mut text = String::new();
    match &scenario.outcome {
        Outcome::Passed => {}
        Outcome::Failed { detail, .. } => push_detail_line(&mut text, "failed", detail),
    }
    let measured = &scenario.measured;
    for fault in &measured.faults {
        push_detail_line(&mut text, "fault", &format!("{}: nothing acknowledged for {}", fault.name, fault.gap));
    }
    for stop in &measured.stops {
        let abort = match stop.has_abort_file {
            Some(true) => ", leaves an abort file",
            Some(false) => ", no abort file",
            None => "",
        };
        let (container, signal, code) = (&stop.container, &stop.signal, stop.exit_code);
        push_detail_line(
            &mut text,
            "stop",
            &format!("{container}: {signal}, exit code {code} after {}{abort}", stop.took),
        );
    }
    let memory: Vec<String> = measured.memory.iter().map(|(name, peak)| format!("{name} {peak} MiB")).collect();
    if !memory.is_empty() {
        push_detail_line(&mut text, "memory", &memory.join(", "));
    }
    for note in &measured.notes {
        push_detail_line(&mut text, "note", note);
    }
    if text.is_empty() { text } else { format!("\n{}\n{text}", scenario.name) }
}

/// Appends a line with a label and a detail. Further lines of the detail are indented to align with its first line.
fn push_detail_line(text: &mut String, label: &str, detail: &str) {
    let detail = detail.trim_end().replace('\n', "\n             ");
    // Writing to a `String` cannot fail.
    let _ = writeln!(text, "  {label:<8}   {detail}");
}
