//! The requirements for every rule: a unique code, its files, documentation in both languages, and well-formed
//! findings.

use std::collections::BTreeSet;

use rmq::diagnostic::Message;
use rmq::diagnostic::code::{INPUT_CODES, MANIFEST_CODES};
use rmq::diagnostic::{Code, Diagnostic};
use rmq::lint::{CODES, MODEL_RULES};
use support::chinese::assert_translated;

use crate::call::{list_file_names, project_path, read};
use crate::fixtures::{RULES_DIRECTORY, render_bad_fixtures, rule_directory};

/// The files in the directory of a rule that checks only manifests, sorted.
const MANIFEST_RULE_FILES: [&str; 3] = ["doc.md", "doc.zh.md", "mod.rs"];
/// The files that the directory of each rule in `MODEL_RULES` must have.
const MODEL_RULE_FILES: [&str; 6] = ["mod.rs", "doc.md", "doc.zh.md", "bad.yaml", "bad.snap", "good.yaml"];
const RULE_DOC_HEADINGS: [&str; 1] = ["## Fix"];
const RULE_DOC_HEADINGS_ZH: [&str; 1] = ["## 解决办法"];

/// Returns the code of every lint rule: those that can check values, and then those that check only manifests.
fn rule_codes() -> impl Iterator<Item = Code> {
    MODEL_RULES.iter().map(|rule| rule.code).chain(CODES.iter().copied())
}

#[test]
fn codes_are_sorted_unique_and_named_in_kebab_case() {
    let model_codes: Vec<Code> = MODEL_RULES.iter().map(|rule| rule.code).collect();
    assert!(model_codes.is_sorted_by_key(|code| code.number), "{model_codes:?}");
    assert!(CODES.is_sorted_by_key(|code| code.number), "{CODES:?}");
    let mut codes: Vec<Code> = INPUT_CODES.iter().chain(MANIFEST_CODES).map(|(code, _)| *code).collect();
    codes.extend(rule_codes());
    codes.extend_from_slice(rmq::status::CODES);
    assert_eq!(codes.iter().map(|code| code.number).collect::<BTreeSet<_>>().len(), codes.len());
    assert_eq!(codes.iter().map(|code| code.name).collect::<BTreeSet<_>>().len(), codes.len());
    for code in codes {
        let is_kebab = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        assert!(code.name.chars().all(is_kebab), "{}", code.name);
    }
}

#[test]
fn every_directory_is_a_rule_and_has_its_files() {
    let directories: BTreeSet<String> = list_file_names(RULES_DIRECTORY)
        .into_iter()
        .filter(|name| project_path(RULES_DIRECTORY).join(name).is_dir())
        .collect();
    let rules: BTreeSet<String> = rule_codes().map(|code| code.name.replace('-', "_")).collect();
    assert_eq!(directories, rules);
    // `CODES` lists the rules that check only manifests. `MODEL_RULES` also check values, and so have fixtures.
    for code in CODES {
        assert_eq!(
            list_file_names(&format!("{RULES_DIRECTORY}/{}", code.name.replace('-', "_"))),
            MANIFEST_RULE_FILES,
            "{code}"
        );
    }
    for rule in MODEL_RULES {
        let directory = rule_directory(rule);
        let names = list_file_names(&directory);
        for file in MODEL_RULE_FILES {
            assert!(names.iter().any(|name| name == file), "{directory}/{file} is missing");
        }
        for name in names.iter().filter(|name| !MODEL_RULE_FILES.contains(&name.as_str())) {
            let counterpart = match name.rsplit_once('.') {
                Some((stem, "yaml")) if stem.starts_with("bad-") => format!("{stem}.snap"),
                Some((stem, "snap")) if stem.starts_with("bad-") => format!("{stem}.yaml"),
                Some((_, "rs")) => "mod.rs".to_owned(),
                _ => panic!("{directory}/{name} belongs to nothing"),
            };
            assert!(names.contains(&counterpart), "{directory}/{name} has no {counterpart}");
        }
    }
}

#[test]
fn rule_docs_have_the_same_structure_in_both_languages() {
    for rule in MODEL_RULES {
        let directory = rule_directory(rule);
        let (english, chinese) = (read(&format!("{directory}/doc.md")), read(&format!("{directory}/doc.zh.md")));
        assert_eq!(headings(&english), RULE_DOC_HEADINGS, "{directory}/doc.md");
        assert_eq!(headings(&chinese), RULE_DOC_HEADINGS_ZH, "{directory}/doc.zh.md");
        assert_eq!(
            section_line_counts(&english),
            section_line_counts(&chinese),
            "{directory}: sentences of each section"
        );
        for line in english.lines().filter(|line| is_prose_line(line)) {
            assert!(line.ends_with(['.', ':']), "{directory}/doc.md: {line}");
            let has_second_sentence = line.split(". ").skip(1).any(|rest| rest.starts_with(|c: char| c.is_uppercase()));
            assert!(!has_second_sentence, "{directory}/doc.md has two sentences in a line: {line}");
        }
        for line in chinese.lines().filter(|line| is_prose_line(line)) {
            assert!(line.ends_with(['。', '：']), "{directory}/doc.zh.md: {line}");
            assert!(line.matches('。').count() <= 1, "{directory}/doc.zh.md has two sentences in a line: {line}");
        }
    }
}

fn headings(page: &str) -> Vec<&str> {
    page.lines().filter(|line| line.starts_with('#')).collect()
}

fn is_prose_line(line: &str) -> bool {
    !line.is_empty() && !line.starts_with('#')
}

/// Returns the number of prose lines in each section of the page.
fn section_line_counts(page: &str) -> Vec<usize> {
    let count_lines = |section: &str| section.lines().filter(|line| is_prose_line(line)).count();
    page.split("## ").map(count_lines).collect()
}

#[test]
fn findings_are_well_formed() {
    for rule in MODEL_RULES {
        for (name, outcome) in render_bad_fixtures(rule) {
            for finding in outcome.diagnostics.iter() {
                assert_finding_style(finding, &format!("{}/{name}", rule_directory(rule)));
            }
        }
    }
}

/// Asserts that a finding has a help text and a Chinese translation. Its texts must start in lower case, have no final
/// period and contain no `RMQ` code.
pub(crate) fn assert_finding_style(finding: &Diagnostic, case: &str) {
    assert_translated(finding);
    let help = finding.help.as_deref().unwrap_or_else(|| panic!("{case}: no help: {}", finding.message));
    for text in finding.notes.iter().chain([&finding.message]).map(Message::as_str).chain([help]) {
        let has_valid_start =
            text.starts_with(|c: char| c.is_lowercase() || c.is_ascii_digit() || c == '`' || c == '-');
        let starts_with_proper_noun =
            ["RocketMQ", "Raft", "Java", "DLedger", "Kubernetes"].iter().any(|name| text.starts_with(name));
        // Notes and help may start with a proper noun, but the message may not.
        let is_note_or_help = text != finding.message.as_str();
        let has_allowed_capital = starts_with_proper_noun && is_note_or_help;
        assert!(has_valid_start || has_allowed_capital, "{case}: begins with a capital: {text}");
        assert!(!text.ends_with('.') && !text.is_empty(), "{case}: ends with a period: {text}");
        assert!(!text.contains("RMQ"), "{case}: holds a code: {text}");
        assert!(text.matches('`').count() % 2 == 0, "{case}: a backtick is open: {text}");
    }
}
