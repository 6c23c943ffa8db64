//! The end of the lint report: which files were skipped and why, and how many findings there are.

use std::collections::BTreeMap;

use crate::analysis::lint::Left;
use crate::diagnostic::{Diagnostics, Severity};
use crate::i18n::{Language, Said};
use crate::output::grouped;

/// The maximum number of paths that are listed for one reason.
const MAX_NAMED: usize = 5;

/// Why a path is not checked. Reasons that can hide a problem come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reason {
    Unreadable,
    InvalidYaml,
    NotText,
    Template,
    Kustomization,
    ChartValues,
    Compose,
    NestedLink,
    SpecialFile,
    Empty,
    DuplicateLink,
    Unrelated,
    ExcludedDirectory,
    OtherExtension,
}

impl From<Left> for Reason {
    fn from(skip: Left) -> Self {
        match skip {
            Left::Template => Self::Template,
            Left::ChartValues => Self::ChartValues,
            Left::Compose => Self::Compose,
            Left::Kustomization => Self::Kustomization,
            Left::Settings => Self::Unrelated,
        }
    }
}

impl Reason {
    fn text(self) -> Said {
        match self {
            Self::Unreadable => Said("cannot be read", "无法读取"),
            Self::InvalidYaml => Said("invalid YAML that does not mention RocketMQ", "YAML 无效，且未提及 RocketMQ"),
            Self::NotText => Said("not UTF-8, and does not mention RocketMQ", "不是 UTF-8，且未提及 RocketMQ"),
            Self::Template => Said(
                "Helm template; run `helm template CHART | rmq lint -`",
                "Helm 模板；请运行 `helm template CHART | rmq lint -`",
            ),
            Self::Kustomization => Said(
                "kustomization; run `kubectl kustomize DIR | rmq lint -`",
                "kustomization；请运行 `kubectl kustomize DIR | rmq lint -`",
            ),
            Self::ChartValues => Said("values of another chart or tool", "其他 Chart 或工具的配置"),
            Self::Compose => Said("Docker Compose file", "Docker Compose 文件"),
            Self::NestedLink => Said("linked directory inside a linked directory", "链接目录中的链接目录"),
            Self::SpecialFile => Said("not a regular file", "不是普通文件"),
            Self::Empty => Said("empty", "空文件"),
            Self::DuplicateLink => Said("link to a file that is already checked", "链接指向已检查的文件"),
            Self::Unrelated => {
                Said("not a manifest, values or RocketMQ config file", "不是清单、values 或 RocketMQ 配置文件")
            }
            Self::ExcludedDirectory => Said("hidden or generated directory", "隐藏目录或生成的目录"),
            Self::OtherExtension => Said(
                "not .yaml, .yml, .json, .conf or .properties",
                "扩展名不是 .yaml、.yml、.json、.conf 或 .properties",
            ),
        }
    }
}

/// The paths that are not checked, by reason.
#[derive(Default)]
pub(super) struct Skipped(BTreeMap<Reason, Vec<String>>);

impl Skipped {
    pub(super) fn add(&mut self, reason: Reason, path: String) {
        self.0.entry(reason).or_default().push(path);
    }

    /// Returns one line per reason.
    pub(super) fn lines(&self, language: Language) -> Vec<String> {
        let line = |(reason, paths): (&Reason, &Vec<String>)| {
            let named: Vec<&str> = paths.iter().take(MAX_NAMED).map(String::as_str).collect();
            let (named, rest) = (named.join(Said(", ", "、").text(language)), paths.len().saturating_sub(MAX_NAMED));
            let template = match rest {
                0 => Said("Skipped ({}): {}", "已跳过（{}）：{}"),
                _ => Said("Skipped ({}): {} and {} more", "已跳过（{}）：{}，另有 {} 个"),
            };
            template.with(language, &[reason.text().text(language), &named, &rest.to_string()])
        };
        self.0.iter().map(line).collect()
    }

    pub(super) fn count(&self) -> usize {
        self.0.values().map(Vec::len).sum()
    }
}

/// The numbers in the last line of the report.
pub(super) struct Counts<'a> {
    pub(super) checked: usize,
    pub(super) skipped: usize,
    pub(super) ignored: usize,
    pub(super) findings: &'a Diagnostics,
}

impl Counts<'_> {
    /// Returns a line such as `Checked 3 files, skipped 1: 1 error, 2 warnings, at 7 locations.`
    pub(super) fn line(&self, language: Language) -> String {
        let count = |number: usize, singular: Said, plural: &'static str| {
            if number == 1 { singular } else { Said(plural, singular.1) }.with(language, &[&number.to_string()])
        };
        let mut files = vec![count(self.checked, Said("Checked {} file", "已检查 {} 个文件"), "Checked {} files")];
        files.extend((self.skipped > 0).then(|| count(self.skipped, Said("skipped {}", "跳过 {} 个"), "skipped {}")));
        let groups = grouped::groups(self.findings);
        let mut parts = Vec::new();
        for (severity, singular, plural) in [
            (Severity::Error, Said("{} error", "{} 个错误"), "{} errors"),
            (Severity::Warning, Said("{} warning", "{} 个警告"), "{} warnings"),
            (Severity::Info, Said("{} info", "{} 条提示"), "{} info"),
        ] {
            let number = groups.iter().filter(|group| group.first.severity == severity).count();
            parts.extend((number > 0).then(|| count(number, singular, plural)));
        }
        let locations = self.findings.iter().count();
        if locations == 0 {
            parts.push(Said("no findings", "未发现问题").text(language).to_owned());
        } else if locations > groups.len() {
            parts.push(Said("at {} locations", "共 {} 处").with(language, &[&locations.to_string()]));
        }
        parts.extend((self.ignored > 0).then(|| count(self.ignored, Said("{} ignored", "已忽略 {} 处"), "{} ignored")));
        let comma = Said(", ", "，").text(language);
        Said("{}: {}.", "{}：{}。").with(language, &[&files.join(comma), &parts.join(comma)])
    }
}
