//! The documentation of each code, for `rmq explain` and SARIF.

use crate::analysis::lint;
use crate::diagnostic::code;
use crate::embedded::{EmbeddedText, embed};
use crate::i18n::Language;
use crate::i18n::chinese;

/// Embeds the generated English and Chinese documentation pages of the listed lint rules.
macro_rules! pages {
    ($($number:literal)+) => {
        /// Each entry is (code number, English page, Chinese page).
        const PAGES: &[(u16, EmbeddedText, EmbeddedText)] = &[$((
            $number,
            embed!("docs/rules/RMQ", $number, ".md"),
            embed!("docs/zh/rules/RMQ", $number, ".md"),
        )),+];
    };
}

// `cargo xtask codegen` writes this list.
pages! {
    201 202 301 302 303 304 305 306 307 308 309 310 311 312 313 339 340 341 342 401 402 403 404 405 406
    407 408 409 412 413 416 417 418 501 502 503 504 505 506 507 508 522 601 602 603 604 607 608 609 610
    701 702 707 708 709 710 711 712 713 801 802 803 804 805 806 807 808 809 810 811 812 813 814 815 816
    817
}

/// The lint reference in English and Chinese. Rules that check only manifests have a section here instead of a page.
const LINT_PAGES: [EmbeddedText; 2] = [embed!("docs/lint.md"), embed!("docs/zh/lint.md")];

/// Returns the documentation of a diagnostic code or lint rule name, or `None` if `name` is neither.
///
/// Uses the rule's own page, else its section in the lint reference, else the description in `diagnostic::code`.
pub(crate) fn documentation(name: &str, language: Language) -> Option<String> {
    let code = lint::find_code(name)?;
    let (heading, number) = (code.to_string(), code.number);
    if let Some((_, english, chinese)) = PAGES.iter().find(|(page_number, ..)| *page_number == number) {
        return Some(language.pick(english.text(), chinese.text()).to_owned());
    }
    let [english, chinese] = LINT_PAGES.map(EmbeddedText::text);
    let section = language.pick(english, chinese).split("\n### ").find(|section| section.starts_with(&heading));
    if let Some(section) = section {
        return Some(format!("{}\n", section.trim_end()));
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
