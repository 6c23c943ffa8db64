//! The end of the lint report: which files were skipped and why, and how many findings there are.

use std::collections::BTreeMap;

use crate::analysis::lint::SkippedFile;
use crate::diagnostic::{Diagnostics, Severity};
use crate::i18n::{Language, Localized};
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
            Self::Unreadable => Localized("cannot be read", "无法读取"),
            Self::InvalidYaml => {
                Localized("invalid YAML that does not mention RocketMQ", "YAML 无效，且未提及 RocketMQ")
            }
            Self::NotText => Localized("not UTF-8, and does not mention RocketMQ", "不是 UTF-8，且未提及 RocketMQ"),
            Self::Template => Localized(
                "Helm template; run `helm template CHART | rmq lint -`",
                "Helm 模板；请运行 `helm template CHART | rmq lint -`",
            ),
            Self::Kustomization => Localized(
                "kustomization; run `kubectl kustomize DIR | rmq lint -`",
                "kustomization；请运行 `kubectl kustomize DIR | rmq lint -`",
            ),
            Self::ChartValues => Localized("values for another chart or tool", "其他 Chart 或工具的配置"),
            Self::Compose => Localized("Docker Compose file", "Docker Compose 文件"),
            Self::NestedLink => Localized("linked directory inside a linked directory", "链接目录中的链接目录"),
            Self::SpecialFile => Localized("not a regular file", "不是普通文件"),
            Self::Empty => Localized("empty", "空文件"),
            Self::DuplicateLink => Localized("link to a file that was already checked", "链接指向已检查的文件"),
            Self::Unrelated => {
                Localized("not a manifest, values or RocketMQ config file", "不是清单、values 或 RocketMQ 配置文件")
            }
            Self::ExcludedDirectory => Localized("hidden or generated directory", "隐藏目录或生成的目录"),
            Self::OtherExtension => Localized(
                "not .yaml, .yml, .json, .conf or .properties",
                "扩展名不是 .yaml、.yml、.json、.conf 或 .properties",
            ),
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
            let listed = listed.join(Localized(", ", "、").text(language));
            let omitted_count = paths.len().saturating_sub(MAX_LISTED_PATHS);
            let template = match omitted_count {
                0 => Localized("Skipped ({}): {}", "已跳过（{}）：{}"),
                _ => Localized("Skipped ({}): {} and {} more", "已跳过（{}）：{}，另有 {} 个"),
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
        // `plural` is only the English text. Chinese has no plural, so it reuses the Chinese text of `singular`.
        let format_count = |number: usize, singular: Localized, plural: &'static str| {
            let Localized(_, chinese) = singular;
            let template = if number == 1 { singular } else { Localized(plural, chinese) };
            template.format(language, &[&number.to_string()])
        };
        let mut files =
            vec![format_count(self.checked, Localized("Checked {} file", "已检查 {} 个文件"), "Checked {} files")];
        if self.skipped > 0 {
            files.push(format_count(self.skipped, Localized("skipped {}", "跳过 {} 个"), "skipped {}"));
        }
        let groups = grouped::group_findings(self.findings);
        let mut parts = Vec::new();
        for (severity, singular, plural) in [
            (Severity::Error, Localized("{} error", "{} 个错误"), "{} errors"),
            (Severity::Warning, Localized("{} warning", "{} 个警告"), "{} warnings"),
            (Severity::Info, Localized("{} info", "{} 条提示"), "{} info"),
        ] {
            let number = groups.iter().filter(|group| group.first.severity == severity).count();
            if number > 0 {
                parts.push(format_count(number, singular, plural));
            }
        }
        let locations = self.findings.iter().count();
        if locations == 0 {
            parts.push(Localized("no findings", "未发现问题").text(language).to_owned());
        } else if locations > groups.len() {
            parts.push(Localized("at {} locations", "共 {} 处").format(language, &[&locations.to_string()]));
        }
        if self.ignored > 0 {
            parts.push(format_count(self.ignored, Localized("{} ignored", "已忽略 {} 处"), "{} ignored"));
        }
        let comma = Localized(", ", "，").text(language);
        Localized("{}: {}.", "{}：{}。").format(language, &[&files.join(comma), &parts.join(comma)])
    }
}
