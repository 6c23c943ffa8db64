//! The files that are generated from the list of lint rules.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::diagnostic::{Code, Diagnostics};
use rmq::i18n::{Language, chinese};
use rmq::lint::{CODES, MODEL_RULES};
use rmq::output::concise;
use rmq::pipeline;
use rmq::status;
use rmq::values::Input;

use super::{GeneratedFiles, index};

const RULES_DIR: &str = "src/lint/rules";
const STATUS_RULES_DIR: &str = "src/status/rules";

pub fn generate(root: &Path) -> Result<GeneratedFiles> {
    let rules = MODEL_RULES.iter().map(|rule| RuleDocs::read(root, rule.code)).collect::<Result<Vec<_>>>()?;
    let mut files = GeneratedFiles::new();
    for language in [Language::English, Language::Chinese] {
        let directory = docs_directory(language);
        files.insert(format!("{directory}/README.md"), index::render(root, language)?);
        files.extend(rules.iter().map(|rule| (format!("{directory}/{}.md", rule.code), rule.render_page(language))));
        for code in status::CODES {
            let page = format!("# {code} {}\n\n{}", code.name, read_rule_doc(root, *code, language)?);
            files.insert(format!("{directory}/{code}.md"), page);
        }
        for code in CODES {
            let page = format!("# {code} {}\n{}", code.name, read_rule_doc(root, *code, language)?);
            files.insert(format!("{directory}/{code}.md"), page);
        }
    }
    Ok(files)
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

pub(super) fn read_rule_doc(root: &Path, code: Code, language: Language) -> Result<String> {
    let directory = if status::CODES.contains(&code) { STATUS_RULES_DIR } else { RULES_DIR };
    read(&root.join(directory).join(module_name(code)).join(language.pick("doc.md", "doc.zh.md")))
}

/// Returns the name of a rule's Rust module, which is also the name of its directory.
fn module_name(code: Code) -> String {
    code.name.replace('-', "_")
}

/// Returns the directory of the rule pages in this language, relative to the repository root.
pub fn docs_directory(language: Language) -> &'static str {
    language.pick("docs/rules", "docs/zh/rules")
}

/// The source files of the documentation page for one rule in [`MODEL_RULES`].
struct RuleDocs {
    code: Code,
    doc: String,
    doc_zh: String,
    /// The content of `bad.yaml`.
    example: String,
    /// The snapshots of the findings for all `bad*.yaml` files.
    findings: String,
}

impl RuleDocs {
    fn read(root: &Path, code: Code) -> Result<Self> {
        let directory = root.join(RULES_DIR).join(module_name(code));
        let read_rule_file = |name: &str| read(&directory.join(name));
        let mut names: Vec<String> = fs::read_dir(&directory)?
            .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
            .collect::<Result<_>>()?;
        names.retain(|name| Path::new(name).extension().is_some_and(|extension| extension == "snap"));
        let findings = names.iter().map(|name| read_rule_file(name)).collect::<Result<_>>()?;
        Ok(Self {
            code,
            doc: read_rule_file("doc.md")?,
            doc_zh: read_rule_file("doc.zh.md")?,
            example: read_rule_file("bad.yaml")?,
            findings,
        })
    }

    /// Returns the severities that occur in the snapshots, highest first.
    fn severity_labels(&self, language: Language) -> String {
        let names = [("error", "错误"), ("warning", "警告"), ("info", "提示")];
        let occurs = |name: &str| self.findings.contains(&format!("{name}[{}]", self.code));
        let occurring = names.iter().filter(|(english, _)| occurs(english));
        occurring
            .map(|(english, chinese)| language.pick(english, chinese))
            .collect::<Vec<_>>()
            .join(language.pick(", ", "、"))
    }

    fn doc(&self, language: Language) -> &str {
        language.pick(&self.doc, &self.doc_zh)
    }

    fn render_page(&self, language: Language) -> String {
        format!(
            "# {} {}\n\n{}{}\n\n{}\n## {}\n\n```yaml\n{}```\n\n```text\n{}```\n",
            self.code,
            self.code.name,
            language.pick("Severity: ", "级别："),
            self.severity_labels(language),
            self.doc(language),
            language.pick("Example", "示例"),
            self.example,
            self.render_example_findings(language)
        )
    }

    /// Returns the findings for the example, without notes and help: the text of the page covers those.
    fn render_example_findings(&self, language: Language) -> String {
        let mut sources = Sources::default();
        let values = sources.add("values.yaml", self.example.as_str());
        let diagnostics =
            pipeline::render(&sources, &[Input::File(values)], &RequestedRelease::default(), &[]).diagnostics;
        let findings: Diagnostics = diagnostics.iter().filter(|finding| finding.code == self.code).cloned().collect();
        let findings = if language == Language::Chinese { chinese::translate_diagnostics(&findings) } else { findings };
        concise::lines(&sources, &findings)
    }
}
