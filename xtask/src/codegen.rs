//! `cargo xtask codegen`: the pages that follow from the rules and from the field table, in both languages, and the
//! version in plugin.yaml and the files of the Helm chart that do.
//!
//! The words stand beside the code: `doc.md`, `bad.yaml` and `bad*.snap` in the folder of each rule, and the field
//! table. `--check` compares instead of writing.

mod chart;
mod reference;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use rmq::analysis::lint::checks;
use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::diagnostic::{Code, Diagnostics};
use rmq::i18n::Language;
use rmq::i18n::chinese;
use rmq::output::concise;
use rmq::output::diagram::{self, Look, Picture, Width};
use rmq::pipeline;
use rmq::values::Input;

use crate::process::project_root;

/// The metadata of the plugins that a checkout is.
const HELM_PLUGINS: [&str; 2] = ["plugin.yaml", "packaging/helm-4/plugin.yaml"];

/// Texts by their path in the project.
type Pages = BTreeMap<String, String>;

/// Writes the pages, or with `--check` says which differ.
pub fn run(args: &[String]) -> Result<()> {
    let root = project_root();
    let pages = pages(&root)?;
    let left_over = left_over(&root, &pages)?;
    match args {
        [] => write(&root, &pages, &left_over),
        [flag] if flag == "--check" => check(&root, &pages, &left_over),
        _ => bail!("usage: cargo xtask codegen [--check]"),
    }
}

fn write(root: &Path, pages: &Pages, left_over: &[String]) -> Result<()> {
    for (path, text) in pages {
        let path = root.join(path);
        fs::create_dir_all(path.parent().unwrap_or(root))?;
        fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
    }
    left_over
        .iter()
        .try_for_each(|path| fs::remove_file(root.join(path)).with_context(|| format!("cannot remove {path}")))
}

fn check(root: &Path, pages: &Pages, left_over: &[String]) -> Result<()> {
    let is_stale = |(path, text): &(&String, &String)| fs::read_to_string(root.join(path)).ok().as_ref() != Some(*text);
    let stale: Vec<&str> = pages
        .iter()
        .filter(is_stale)
        .map(|(path, _)| path.as_str())
        .chain(left_over.iter().map(String::as_str))
        .collect();
    if stale.is_empty() {
        return Ok(());
    }
    bail!("run `cargo xtask codegen`; not up to date: {}", stale.join(", "))
}

/// Pages of rules that are gone.
fn left_over(root: &Path, pages: &Pages) -> Result<Vec<String>> {
    let mut left_over = Vec::new();
    for folder in [Language::English, Language::Chinese].map(rules_folder) {
        let Ok(entries) = fs::read_dir(root.join(folder)) else { continue };
        for entry in entries {
            let path = format!("{folder}/{}", entry?.file_name().to_string_lossy());
            if !pages.contains_key(&path) {
                left_over.push(path);
            }
        }
    }
    Ok(left_over)
}

fn pages(root: &Path) -> Result<Pages> {
    let rules = checks::ALL.iter().map(|check| Rule::read(root, check.code)).collect::<Result<Vec<_>>>()?;
    let mut pages = chart::pages(root)?;
    for plugin in HELM_PLUGINS {
        pages.insert(plugin.to_owned(), with_version(&fs::read_to_string(root.join(plugin))?));
    }
    for language in [Language::English, Language::Chinese] {
        pages.insert(language.pick("docs/map.svg", "docs/zh/map.svg").to_owned(), map(root, language)?);
        let folder = rules_folder(language);
        let values = language.pick("docs/values.md", "docs/zh/values.md");
        pages.insert(values.to_owned(), format!("{}\n", reference::reference(language).trim_end()));
        pages.insert(format!("{folder}/README.md"), index(&rules, language));
        pages.extend(rules.iter().map(|rule| (format!("{folder}/{}.md", rule.code), rule.page(language))));
    }
    Ok(pages)
}

/// Returns the picture of a cluster for README and docs.
fn map(root: &Path, language: Language) -> Result<String> {
    let mut sources = Sources::default();
    let values = sources.add("by-address.yaml", fs::read_to_string(root.join("examples/by-address.yaml"))?);
    let report = pipeline::cluster(&sources, &[Input::File(values)], &RequestedRelease::default());
    let cluster = report.value.context("examples/by-address.yaml does not render")?;
    let look = Look { width: Width::Wide, language, is_alone: true };
    Ok(diagram::svg(&Picture::of(&cluster, &report.diagnostics), look))
}

/// Returns the metadata with our version: a checkout is a plugin as it stands, so the number stands in it.
fn with_version(metadata: &str) -> String {
    let version = concat!("version: ", env!("CARGO_PKG_VERSION"));
    let line = |line: &str| if line.starts_with("version:") { version.to_owned() } else { line.to_owned() };
    metadata.lines().map(|text| line(text) + "\n").collect()
}

fn rules_folder(language: Language) -> &'static str {
    language.pick("docs/rules", "docs/zh/rules")
}

/// Everything that the folder of a rule holds.
struct Rule {
    code: Code,
    doc: String,
    doc_zh: String,
    /// The values of `bad.yaml`, which break it.
    example: String,
    /// What is said about them and about every other case.
    findings: String,
}

impl Rule {
    fn read(root: &Path, code: Code) -> Result<Self> {
        let folder = root.join("src/analysis/lint/checks").join(code.name.replace('-', "_"));
        let read = |name: &str| {
            let path = folder.join(name);
            fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
        };
        let mut names: Vec<String> = fs::read_dir(&folder)?
            .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
            .collect::<Result<_>>()?;
        names.retain(|name| Path::new(name).extension().is_some_and(|end| end == "snap"));
        let findings = names.iter().map(|name| read(name)).collect::<Result<_>>()?;
        Ok(Self { code, doc: read("doc.md")?, doc_zh: read("doc.zh.md")?, example: read("bad.yaml")?, findings })
    }

    /// The severities that its cases show, the gravest first.
    fn severities(&self, language: Language) -> String {
        let words = [("error", "错误"), ("warning", "警告"), ("info", "提示")];
        let is_shown = |word: &str| self.findings.contains(&format!("{word}[{}]", self.code));
        let shown = words.iter().filter(|(english, _)| is_shown(english));
        shown
            .map(|(english, chinese)| language.pick(english, chinese))
            .collect::<Vec<_>>()
            .join(language.pick(", ", "、"))
    }

    fn doc(&self, language: Language) -> &str {
        language.pick(&self.doc, &self.doc_zh)
    }

    fn page(&self, language: Language) -> String {
        format!(
            "# {} {}\n\n{}{}\n\n{}\n## {}\n\n```yaml\n{}```\n\n```text\n{}```\n",
            self.code,
            self.code.name,
            language.pick("Severity: ", "级别："),
            self.severities(language),
            self.doc(language),
            language.pick("Example", "示例"),
            self.example,
            self.finding(language)
        )
    }

    /// What is said about the example, without notes and help: the page above it says the same.
    fn finding(&self, language: Language) -> String {
        let mut sources = Sources::default();
        let values = sources.add("values.yaml", self.example.as_str());
        let found = pipeline::render(&sources, &[Input::File(values)], &RequestedRelease::default(), &[]).diagnostics;
        let own: Diagnostics = found.iter().filter(|finding| finding.code == self.code).cloned().collect();
        let own = if language == Language::Chinese { chinese::findings(&own) } else { own };
        concise::lines(&sources, &own)
    }

    /// The first sentence of the page.
    fn summary(&self, language: Language) -> &str {
        self.doc(language).lines().next().unwrap_or_default()
    }
}

fn index(rules: &[Rule], language: Language) -> String {
    let mut page = language.pick(INDEX, INDEX_ZH).to_owned();
    for rule in rules {
        let _ = writeln!(page, "- [{0}]({0}.md) {1}", rule.code, rule.summary(language));
    }
    page.push_str(language.pick(OTHERS, OTHERS_ZH));
    page
}

const INDEX: &str = "\
# Errors and warnings

`rmq explain RMQ504` prints the page of a code.
An error stops `rmq` from rendering. A warning or an info does not.

";
const INDEX_ZH: &str = "\
# 错误与警告

`rmq explain RMQ504` 显示某个代码的说明。
有错误时 `rmq` 不生成清单，警告和提示则不影响。

";
const OTHERS: &str = "
Rules that only manifests and config files can break: [lint.md](../lint.md#rules-about-manifests).
The other codes are about your input, and their messages say what to do.
";
const OTHERS_ZH: &str = "
只有清单和配置文件才会违反的规则：[lint.md](../lint.md#针对清单的规则)。
其他代码与输入有关，报错中会说明怎么改。
";
