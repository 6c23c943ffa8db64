//! Finds the section of docs/client-errors.md that describes an error of a RocketMQ client or server.
//!
//! The page is the only table: the first line of each section lists its error texts in backticks.

use crate::embedded::{EmbeddedText, embed};
use crate::i18n::{Language, Localized};

/// The client errors page in English and in Chinese.
const PAGES: [EmbeddedText; 2] = [embed!("docs/client-errors.md"), embed!("docs/zh/client-errors.md")];

const UNKNOWN_DESCRIPTION: Localized = Localized(
    "`rmq` does not know the text after `DESC:`. This is the general entry for the code, and its causes may not apply.",
    "`rmq` 不认识 `DESC:` 之后的文字。以下是该响应码的通用说明，其中的原因未必适用。",
);

/// Returns the section for an error message, or for a whole log line that contains one.
///
/// In a stack trace, the last known cause wins.
pub(crate) fn section(log: &str, language: Language) -> Option<String> {
    log.rsplit("Caused by").find_map(|error| {
        let section = best_section(error, language)?;
        let Some((title, body)) = section.split_once('\n').filter(|_| has_unknown_description(error, &section)) else {
            return Some(section);
        };
        Some(format!("{title}\n\n{}\n{body}", UNKNOWN_DESCRIPTION.text(language)))
    })
}

/// Returns true if an error has a description, but `section` quotes only its response code.
fn has_unknown_description(error: &str, section: &str) -> bool {
    let error = normalize(error);
    let quoted = section.split('`').skip(1).step_by(2).flat_map(|text| text.split('…')).map(normalize);
    // Short words such as `DESC:` and `BROKER:` occur in every error.
    let mut texts = quoted.filter(|text| !text.starts_with(" code ") && text.len() > " broker ".len());
    error.split_once(" desc ").is_some_and(|(_, description)| !description.is_empty())
        && !texts.any(|text| error.contains(&text))
}

/// The longest matching text wins, because one response code can have several causes. The name of an exception class
/// says less than any other text.
fn best_section(error: &str, language: Language) -> Option<String> {
    let error = normalize(error);
    let longest_match = |section: &str| {
        let matches = error_texts(section).map(normalize).filter(|text| error.contains(text));
        matches.map(|text| (!text.ends_with("exception "), text.len())).max()
    };
    let matches = sections(language).filter_map(|section| Some((longest_match(section)?, section)));
    let (_, section) = matches.max_by_key(|(length, _)| *length)?;
    Some(format!("{}\n", section.trim_end()))
}

/// Returns the `##` sections of the client errors page, each starting with the text of its heading.
fn sections(language: Language) -> impl Iterator<Item = &'static str> {
    let [english, chinese] = PAGES.map(EmbeddedText::text);
    language.pick(english, chinese).split("\n## ").skip(1)
}

/// Returns the error texts of a section, which are the backtick-quoted strings in the first line after its heading.
fn error_texts(section: &str) -> impl Iterator<Item = &str> {
    let first_line = section.lines().skip(1).find(|line| !line.is_empty());
    first_line.unwrap_or_default().split('`').skip(1).step_by(2)
}

/// Lowercases the words of `text`, drops punctuation, and surrounds each word with spaces.
/// As a result, `code=14` matches `CODE: 14` but not `CODE: 140`.
fn normalize(text: &str) -> String {
    let words = text.split(|ch: char| !ch.is_alphanumeric()).filter(|word| !word.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_from_real_logs_lead_to_their_section() {
        let cases: Vec<_> = include_str!("../../tests/data/logged-errors.txt").split("\n== ").skip(1).collect();
        assert!(cases.len() > 25);
        for case in cases {
            let (title, log) = case.split_once('\n').unwrap();
            assert_eq!(section(log, Language::English).unwrap_or_default().lines().next(), Some(title), "{log}");
        }
    }

    /// These lines follow the format strings in the sources of RocketMQ and its clients.
    #[test]
    fn the_errors_for_an_unknown_group_give_the_line_to_add() {
        let remark =
            "subscription group [billing] does not exist, \nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ";
        for log in [
            "MQBrokerException: CODE: 1  DESC: no consumer for this group, billing BROKER: 10.0.0.1:10911".to_owned(),
            "WARN RocketmqClient - doRebalance, billing orders, get consumer id list failed".to_owned(),
            format!("An error occurred in pull message process.\nMQBrokerException: CODE: 26  DESC: {remark} BROKER: a:1"),
            format!("msg=\"pull message from broker error\" underlayError=\"unknown Response Code: 26, remark: {remark}\""),
            format!("NotFoundException: [request-id=1, response-code=40403] {remark}"),
            format!("CODE: CONSUMER_GROUP_NOT_FOUND, MESSAGE: {remark}"),
            format!("rocketmq.v5.exception.client_exception.NotFoundException: 40403, {remark}"),
            "ERROR MetadataCacheRefresh_0 - load subscription config failed. consumerGroup:billing\nMQBrokerException: CODE: 26  DESC: No group in this broker".to_owned(),
            "rmq-agent: consumer group billing does not exist. Add `- name: billing` to `groups` in the values, or \
             `- billing` to `transientGroups` if it needs no backlog"
                .to_owned(),
        ] {
            let section = section(&log, Language::English).unwrap_or_default();
            assert!(section.contains("add `- name: NAME`") && !section.contains("does not know"), "{log}\n{section}");
        }
        let slowed = "CODE: 14  DESC: Retries of consumer group billing are slowed, because unread messages hold more \
                      than half of the room BROKER: 10.0.0.1:10911";
        assert!(section(slowed, Language::English).unwrap().starts_with("CODE: 14, retries are slowed\n\n`"));
    }

    #[test]
    fn the_line_about_a_repair_wins_over_the_cause_that_it_quotes() {
        for (start, title) in
            [("cannot start", "A required repair is missing"), ("starting", "An optional repair is missing")]
        {
            let log = format!(
                "rmq-agent: {start} without the repair ClientWrites, which makes sends wait for replication: \
                 java.lang.NoSuchMethodError: org.apache.rocketmq.store.CommitLog.handleHA"
            );
            assert_eq!(section(&log, Language::English).unwrap().lines().next(), Some(title));
        }
    }

    #[test]
    fn every_listed_error_leads_to_its_own_section_in_both_languages() {
        let texts = |language| sections(language).map(|text| error_texts(text).collect()).collect::<Vec<Vec<_>>>();
        assert_eq!(texts(Language::English), texts(Language::Chinese));
        for language in [Language::English, Language::Chinese] {
            for expected in sections(language) {
                assert!(error_texts(expected).count() > 0, "{expected}");
                for text in error_texts(expected) {
                    assert_eq!(section(text, language).unwrap().trim_end(), expected.trim_end(), "{text}");
                }
            }
        }
    }
}
