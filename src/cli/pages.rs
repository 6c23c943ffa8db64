//! The documentation of each code, for `rmq explain` and SARIF.

use crate::analysis::lint;
use crate::diagnostic::code;
use crate::embedded::{EmbeddedText, embed};
use crate::i18n::Language;
use crate::i18n::chinese;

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
    fn every_code_has_a_page_with_a_fix_in_both_languages() {
        let codes = lint::MODEL_RULES.iter().map(|rule| rule.code).chain(lint::CODES.iter().copied());
        let codes = codes.chain(crate::analysis::status::CODES.iter().copied());
        for code in codes.chain(code::INPUT_CODES.iter().chain(code::MANIFEST_CODES).map(|(code, _)| *code)) {
            for language in [Language::English, Language::Chinese] {
                let fix = language.pick("Fix", "解决办法");
                let page = documentation(&code.to_string(), language);
                assert!(page.is_some_and(|page| page.contains(code.name) && page.contains(fix)), "{code}");
            }
        }
    }
}
