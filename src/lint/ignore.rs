//! Findings that somebody knows and accepts: `# rmq:ignore RMQ510 only for tests`, above the line or behind it, or the
//! annotation `rmq.dev/ignore` of an object.

use std::collections::BTreeSet;

use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::documents::{self, Document};
use crate::source::{Location, SourceId, Sources, Span};

const COMMENT: &str = "rmq:ignore";
const ANNOTATION: &str = "rmq.dev/ignore";

/// What somebody accepts: findings of these codes between these bytes.
struct Ignore {
    codes: Vec<String>,
    has_reason: bool,
    span: Span,
    place: Location,
}

/// Takes out the findings that the files say are known, and tells of each such word that has no effect.
///
/// # Diagnostics
/// `ignore-without-effect`.
pub fn known(sources: &Sources, files: &[SourceId], findings: &Diagnostics) -> Diagnostics {
    let ignores: Vec<Ignore> = files.iter().flat_map(|file| ignores(*file, sources.text(*file))).collect();
    let (mut used, mut kept) = (BTreeSet::new(), Diagnostics::new());
    for finding in findings.iter() {
        let own: Vec<usize> =
            (0..ignores.len()).filter(|number| ignores.get(*number).is_some_and(|one| one.covers(finding))).collect();
        if own.is_empty() {
            kept.push(finding.clone());
        }
        used.extend(own);
    }
    for (_, ignore) in ignores.iter().enumerate().filter(|(number, _)| !used.contains(number)) {
        let (message, help) = match ignore {
            Ignore { codes, .. } if codes.is_empty() => ("this ignores nothing: it names no code", EXAMPLE),
            Ignore { has_reason: false, .. } => ("this ignores nothing: it has no reason", EXAMPLE),
            _ => ("nothing is found here any more that this ignores", "take it out"),
        };
        kept.push(Diagnostic::warning(code::IGNORE_WITHOUT_EFFECT, message).at(ignore.place).help(help));
    }
    kept
}

const EXAMPLE: &str = "write code and reason: `# rmq:ignore RMQ510 only for tests`";

impl Ignore {
    fn covers(&self, finding: &Diagnostic) -> bool {
        let is_there = finding
            .location
            .is_some_and(|at| at.source == self.place.source && self.span.range().contains(&at.span.range().start));
        is_there && self.has_reason && self.codes.iter().any(|code| *code == finding.code.to_string())
    }
}

fn ignores(file: SourceId, text: &str) -> Vec<Ignore> {
    let mut all = Vec::new();
    if !text.contains(COMMENT) && !text.contains(ANNOTATION) {
        return all;
    }
    let documents: Vec<Span> = documents::split(file, text).iter().flatten().map(Document::span).collect();
    let mut start = 0;
    let lines: Vec<(usize, &str)> = text
        .split_inclusive('\n')
        .map(|line| {
            start += line.len();
            (start - line.len(), line)
        })
        .collect();
    for (number, (start, line)) in lines.iter().enumerate() {
        let (word, is_comment) =
            if line.contains('#') && line.contains(COMMENT) { (COMMENT, true) } else { (ANNOTATION, false) };
        let Some((before, rest)) = line.split_once(word) else { continue };
        let place = Location { source: file, span: Span::new(start + before.len(), start + line.trim_end().len()) };
        let own = Span::new(*start, start + line.len());
        let span = if !is_comment {
            documents.iter().copied().find(|span| span.range().contains(start)).unwrap_or(own)
        } else if before.trim_start().starts_with('#') {
            // Other comments can stand between.
            let next = lines
                .get(number + 1..)
                .unwrap_or_default()
                .iter()
                .find(|(_, line)| !line.trim_start().starts_with('#'));
            next.map_or(own, |(start, line)| Span::new(*start, start + line.len()))
        } else {
            own
        };
        let mut words = rest.split([' ', ',', ':', '"', '\'', '\n', '\r']).filter(|word| !word.is_empty()).peekable();
        let mut codes = Vec::new();
        while let Some(code) = words.next_if(|word| word.starts_with("RMQ")) {
            codes.push(code.to_owned());
        }
        all.push(Ignore { codes, has_reason: words.next().is_some(), span, place });
    }
    all
}
