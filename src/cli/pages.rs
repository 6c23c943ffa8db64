//! What is behind a code: the page of its rule.

use crate::analysis::lint;
use crate::diagnostic::code;
use crate::i18n::Language;
use crate::i18n::chinese;

/// The pages of the rules that hold for values too, in both languages.
macro_rules! pages {
    ($($number:literal)+) => {
        const PAGES: &[(u16, &str, &str)] = &[$((
            $number,
            include_str!(concat!("../../docs/rules/RMQ", $number, ".md")),
            include_str!(concat!("../../docs/zh/rules/RMQ", $number, ".md")),
        )),+];
    };
}

pages! {
    201 202 301 302 303 304 305 306 307 308 309 310 311 312 313 401 402 403 404 405 406 407 408 409 412 501 502 503 504 505 506
    507 508 601 602 603 604 607 701 702 708 709
}

const MANIFESTS: [&str; 2] = [include_str!("../../docs/lint.md"), include_str!("../../docs/zh/lint.md")];

/// Returns what is said of a code; nothing for any other word.
pub(crate) fn about(word: &str, language: Language) -> Option<String> {
    let code = lint::find_code(word)?;
    let (word, number) = (code.to_string(), code.number);
    if let Some((_, english, chinese)) = PAGES.iter().find(|(own, ..)| *own == number) {
        return Some(language.pick(english, chinese).to_owned());
    }
    let [english, chinese] = MANIFESTS;
    let section = language.pick(english, chinese).split("\n### ").find(|section| section.starts_with(&word));
    let meanings = code::INPUT_CODES.iter().chain(code::MANIFEST_CODES);
    let meaning = || meanings.clone().find(|(code, _)| code.number == number);
    section.map(|section| format!("{}\n", section.trim_end())).or_else(|| {
        let (code, meaning) = meaning()?;
        let english = meaning.trim();
        Some(format!("{code} {}\n{}\n", code.name, language.pick(english, chinese::meaning(*code).unwrap_or(english))))
    })
}

/// Returns what a code host shows of a rule: its first sentence, and its page.
pub(crate) fn of_rule(code: &str, language: Language) -> [String; 2] {
    let page = about(code, language).unwrap_or_default();
    let is_text = |line: &&str| !["#", "Severity: ", "级别："].iter().any(|start| line.starts_with(start));
    let summary = page.lines().skip(1).filter(is_text).find(|line| !line.is_empty());
    [summary.unwrap_or(code).to_owned(), page]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::lint::checks;

    #[test]
    fn every_rule_has_a_page_in_both_languages() {
        let codes = checks::ALL.iter().map(|check| check.code).chain(lint::CODES.iter().copied());
        for code in codes {
            for language in [Language::English, Language::Chinese] {
                let page = about(&code.to_string(), language);
                assert!(page.is_some_and(|page| page.contains(code.name)), "{code}");
            }
        }
    }
}
