//! The documentation of each code and alert, for `rmq explain` and SARIF.

use crate::diagnostic::code;
use crate::embedded::{EmbeddedText, embed};
use crate::i18n::Language;
use crate::i18n::chinese;
use crate::lint;

/// Each rule's code, English page and Chinese page. build.rs lists docs/rules.
const PAGES: &[(&str, EmbeddedText, EmbeddedText)] = include!(concat!(env!("OUT_DIR"), "/rule_pages.rs"));

/// Returns the documentation of a diagnostic code or lint rule name, or `None` if `name` is neither.
///
/// Uses the rule's page, else the description in `diagnostic::code`.
pub(crate) fn documentation(name: &str, language: Language) -> Option<String> {
    let code = lint::find_code(name)?;
    let (heading, number) = (code.to_string(), code.number);
    if let Some((_, english, chinese)) = PAGES.iter().find(|(page_code, ..)| *page_code == heading) {
        let page = language.pick(english.text(), chinese.text());
        // The page of a manifest rule is one paragraph, so its title needs no markup.
        return Some(if lint::CODES.contains(&code) { page.trim_start_matches("# ") } else { page }.to_owned());
    }
    let mut descriptions = code::INPUT_CODES.iter().chain(code::MANIFEST_CODES);
    let (code, description) = descriptions.find(|(code, _)| code.number == number)?;
    let english = description.trim();
    let description = language.pick(english, chinese::code_description(*code).unwrap_or(english));
    let label = language.pick("Fix: ", "解决办法：");
    let (problem, fix) = description.split_once(label)?;
    Some(format!("{code} {}\n{}\n{label}{fix}\n", code.name, problem.trim_end()))
}

/// Returns the runbook of an alert: its section of docs/metrics.md, and the paragraph that precedes all runbooks.
pub(crate) fn runbook(alert: &str, language: Language) -> Option<String> {
    let [english, chinese] = [embed!("docs/metrics.md"), embed!("docs/zh/metrics.md")].map(EmbeddedText::text);
    let mut sections = language.pick(english, chinese).split("\n### ");
    let (_, conventions) = sections.next()?.trim_end().rsplit_once('\n')?;
    let (title, rest) =
        sections.filter_map(|section| section.split_once('\n')).find(|(title, _)| title.eq_ignore_ascii_case(alert))?;
    let steps = rest.split("\n## ").next()?.trim();
    let steps: Vec<&str> = steps.lines().filter(|line| !line.starts_with("<!--")).collect();
    Some(format!("{title}\n\n{conventions}\n\n{}\n", steps.join("\n")))
}

/// Returns `[summary, full page]` for a rule. SARIF viewers display both.
pub(crate) fn summary_and_page(code: &str, language: Language) -> [String; 2] {
    let page = documentation(code, language).unwrap_or_default();
    let is_body_line = |line: &&str| !["#", "Severity: ", "级别："].iter().any(|start| line.starts_with(start));
    // The summary is the first line of prose after the title, without the "Fix:" part.
    let first_line = page.lines().skip(1).filter(is_body_line).find(|line| !line.is_empty());
    let summary = first_line.and_then(|line| line.split(language.pick("Fix: ", "解决办法：")).next());
    [summary.unwrap_or(code).trim_end().to_owned(), page]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_alert_has_a_runbook_of_its_own_in_both_languages() {
        let alerts = embed!("templates/monitoring/alerts.yaml").text().lines();
        let alerts: Vec<&str> = alerts.filter_map(|line| line.trim().strip_prefix("- name: ")).collect();
        assert!(alerts.len() > 10);
        for alert in alerts {
            for language in [Language::English, Language::Chinese] {
                let text = runbook(&alert.to_lowercase(), language).unwrap_or_default();
                assert!(text.starts_with(alert) && text.contains("PVC") && !text.contains("\n#"), "{alert}: {text}");
                assert!(!["Grafana", "/#", "<!--"].iter().any(|part| text.contains(part)), "{alert}: {text}");
                for other in text.split("`rmq explain R").skip(1).filter_map(|rest| rest.split('`').next()) {
                    let other = format!("R{other}");
                    assert!(runbook(&other, language).or_else(|| documentation(&other, language)).is_some(), "{other}");
                }
            }
        }
    }

    #[test]
    fn every_code_has_a_page_with_a_fix_in_both_languages() {
        let codes = lint::MODEL_RULES.iter().map(|rule| rule.code).chain(lint::CODES.iter().copied());
        let codes = codes.chain(crate::status::CODES.iter().copied());
        for code in codes.chain(code::INPUT_CODES.iter().chain(code::MANIFEST_CODES).map(|(code, _)| *code)) {
            for language in [Language::English, Language::Chinese] {
                let fix = language.pick("Fix", "解决办法");
                let page = documentation(&code.to_string(), language);
                assert!(page.is_some_and(|page| page.contains(code.name) && page.contains(fix)), "{code}");
            }
        }
    }
}
