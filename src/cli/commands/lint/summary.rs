//! The end of the lint report: which files were skipped and why, and how many findings there are.

use std::collections::BTreeMap;

use crate::cli::language::label;
use crate::diagnostic::{Diagnostics, Severity};
use crate::i18n::{Language, Localized};
use crate::lint::SkippedFile;
use crate::output::grouped;

/// The maximum number of skipped paths that the report lists for each skip reason.
const MAX_LISTED_PATHS: usize = 5;

/// Why `rmq lint` skipped a path. The report lists the reasons in declaration order, so reasons that can hide a problem
/// come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SkipReason {
    Unreadable,
    InvalidYaml,
    NotText,
    Template,
    Kustomization,
    ChartValues,
    Compose,
    /// A symlink to a directory, inside a directory that was itself reached through a symlink.
    NestedLink,
    SpecialFile,
    Empty,
    /// A symlink to a file that was already checked.
    DuplicateLink,
    Unrelated,
    ExcludedDirectory,
    OtherExtension,
}

impl From<SkippedFile> for SkipReason {
    fn from(skip: SkippedFile) -> Self {
        match skip {
            SkippedFile::Template => Self::Template,
            SkippedFile::ChartValues => Self::ChartValues,
            SkippedFile::Compose => Self::Compose,
            SkippedFile::Kustomization => Self::Kustomization,
            SkippedFile::Settings => Self::Unrelated,
        }
    }
}

impl SkipReason {
    fn description(self) -> Localized {
        match self {
            Self::Unreadable => label("cannot be read"),
            Self::InvalidYaml => label("invalid YAML that does not mention RocketMQ"),
            Self::NotText => label("not UTF-8, and does not mention RocketMQ"),
            Self::Template => label("Helm template; run `helm template CHART | rmq lint -`"),
            Self::Kustomization => label("kustomization; run `kubectl kustomize DIR | rmq lint -`"),
            Self::ChartValues => label("values for another chart or tool"),
            Self::Compose => label("Docker Compose file"),
            Self::NestedLink => label("linked directory inside a linked directory"),
            Self::SpecialFile => label("not a regular file"),
            Self::Empty => label("empty"),
            Self::DuplicateLink => label("link to a file that was already checked"),
            Self::Unrelated => label("not a manifest, values or RocketMQ config file"),
            Self::ExcludedDirectory => label("hidden or generated directory"),
            Self::OtherExtension => label("not .yaml, .yml, .json, .conf or .properties"),
        }
    }
}

/// The paths that `rmq lint` skipped, grouped by reason.
#[derive(Default)]
pub(super) struct SkippedPaths(BTreeMap<SkipReason, Vec<String>>);

impl SkippedPaths {
    pub(super) fn add(&mut self, reason: SkipReason, path: String) {
        self.0.entry(reason).or_default().push(path);
    }

    /// Returns one `Skipped (REASON): PATHS` line for each reason.
    pub(super) fn lines(&self, language: Language) -> Vec<String> {
        let line = |(reason, paths): (&SkipReason, &Vec<String>)| {
            let listed: Vec<&str> = paths.iter().take(MAX_LISTED_PATHS).map(String::as_str).collect();
            let listed = listed.join(language.pick(", ", "、"));
            let omitted_count = paths.len().saturating_sub(MAX_LISTED_PATHS);
            let template = match omitted_count {
                0 => label("Skipped ({}): {}"),
                _ => label("Skipped ({}): {} and {} more"),
            };
            template.format(language, &[reason.description().text(language), &listed, &omitted_count.to_string()])
        };
        self.0.iter().map(line).collect()
    }

    pub(super) fn count(&self) -> usize {
        self.0.values().map(Vec::len).sum()
    }
}

/// The file and finding counts for the last line of the lint report.
pub(super) struct LintCounts<'a> {
    /// The number of files that were checked.
    pub(super) checked: usize,
    /// The number of paths that were skipped.
    pub(super) skipped: usize,
    /// The number of suppressed findings.
    pub(super) ignored: usize,
    pub(super) findings: &'a Diagnostics,
}

impl LintCounts<'_> {
    /// Returns a line such as `Checked 3 files, skipped 1: 1 error, 2 warnings, at 7 locations.`
    pub(super) fn summary_line(&self, language: Language) -> String {
        let format_count = |number: usize, singular: &'static str, plural: &'static str| {
            label(if number == 1 { singular } else { plural }).format(language, &[&number.to_string()])
        };
        let mut files = vec![format_count(self.checked, "Checked {} file", "Checked {} files")];
        if self.skipped > 0 {
            files.push(format_count(self.skipped, "skipped {}", "skipped {}"));
        }
        let groups = grouped::group_findings(self.findings);
        let mut parts = Vec::new();
        for (severity, singular, plural) in [
            (Severity::Error, "{} error", "{} errors"),
            (Severity::Warning, "{} warning", "{} warnings"),
            (Severity::Info, "{} info", "{} info"),
        ] {
            let number = groups.iter().filter(|group| group.first.severity == severity).count();
            if number > 0 {
                parts.push(format_count(number, singular, plural));
            }
        }
        let locations = self.findings.iter().count();
        if locations == 0 {
            parts.push(label("no findings").text(language).to_owned());
        } else if locations > groups.len() {
            parts.push(label("at {} locations").format(language, &[&locations.to_string()]));
        }
        if self.ignored > 0 {
            parts.push(format_count(self.ignored, "{} ignored", "{} ignored"));
        }
        let comma = language.pick(", ", "，");
        label("{}: {}.").format(language, &[&files.join(comma), &parts.join(comma)])
    }
}
