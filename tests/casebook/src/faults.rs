//! Faults injected into healthy manifests, with the expected lint findings. See `tests/data/lint/kinds.txt`.

use std::fs;
use std::io::{Error, Result};
use std::path::Path;

/// One fault in a healthy cluster.
#[derive(Clone, Debug)]
pub struct Fault {
    /// The name of the file with the healthy manifests.
    pub base: String,
    /// A description of the fault.
    pub description: String,
    /// The manifests with the fault.
    pub text: String,
    /// The expected findings.
    pub expected_findings: Vec<String>,
}

/// Returns the expected findings that a file lists in `#! ` comments.
pub fn annotated_findings(text: &str) -> Vec<String> {
    text.lines().filter_map(|line| line.strip_prefix("#! ")).map(str::to_owned).collect()
}

/// Reads `dir/kinds.txt`, in which each `== ` section describes one fault to inject into healthy manifests.
pub fn read(dir: &Path) -> Result<Vec<Fault>> {
    fs::read_to_string(dir.join("kinds.txt"))?.split("\n== ").skip(1).map(|case| parse_fault(dir, case)).collect()
}

/// Parses a case: a `FILE: description` header, followed by edits to that file in `dir`. A `-` line is text to replace
/// with the `+` lines after it. A `!` line adds an expected finding, and a `?` line removes one.
fn parse_fault(dir: &Path, case: &str) -> Result<Fault> {
    let mut lines = case.lines().take_while(|line| !line.is_empty() && !line.starts_with('#')).peekable();
    let header = lines.next().unwrap_or_default();
    let invalid = |line: &str| Error::other(format!("{header}: `{line}` is invalid or does not match"));
    let (base, description) = header.split_once(": ").ok_or_else(|| invalid(header))?;
    let mut text = fs::read_to_string(dir.join(base))?;
    let mut expected_findings = annotated_findings(&text);
    while let Some(line) = lines.next() {
        match line.split_at_checked(2) {
            Some(("- ", old)) => {
                let plus_lines = std::iter::from_fn(|| lines.next_if(|line| line.starts_with('+')));
                let new: Vec<&str> = plus_lines.map(|line| line.get(2..).unwrap_or_default()).collect();
                replace_once(&mut text, old, &new.join("\n")).ok_or_else(|| invalid(line))?;
            }
            Some(("! ", finding)) => expected_findings.push(finding.to_owned()),
            Some(("? ", fixed)) => {
                let index = expected_findings.iter().position(|finding| finding == fixed);
                let Some(index) = index else { return Err(invalid(line)) };
                expected_findings.remove(index);
            }
            _ => return Err(invalid(line)),
        }
    }
    Ok(Fault { base: base.to_owned(), description: description.to_owned(), text, expected_findings })
}

/// Replaces the only occurrence of `old`. If `old` is `OLD | ANCHOR`, replaces the last `OLD` before `ANCHOR`.
///
/// Removes the line if the replacement leaves it blank. Returns `None` if `old` is missing or ambiguous.
fn replace_once(text: &mut String, old: &str, new: &str) -> Option<()> {
    let target = locate(text, old)?;
    let start = target.start;
    text.replace_range(target, new);
    let line_start = text.get(..start)?.rfind('\n').map_or(0, |newline| newline + 1);
    let line_end = text.get(start..)?.find('\n').map_or(text.len(), |newline| start + newline + 1);
    let is_deletion = new.trim_matches('\n').is_empty();
    let line = text.get(line_start..line_end)?;
    if is_deletion && line.trim().is_empty() {
        text.replace_range(line_start..line_end, "");
    }
    Some(())
}

/// Returns the range of the only occurrence of `pattern`, or for `OLD | ANCHOR`, of the last `OLD` before `ANCHOR`.
fn locate(text: &str, pattern: &str) -> Option<std::ops::Range<usize>> {
    if let Some((old, anchor)) = pattern.split_once(" | ") {
        let anchor_start = text.rfind(anchor)?;
        let start = text.get(..anchor_start)?.rfind(old)?;
        return Some(start..start + old.len());
    }
    let start = text.find(pattern)?;
    let is_unique = text.rfind(pattern) == Some(start);
    is_unique.then_some(start..start + pattern.len())
}
