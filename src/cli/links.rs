//! Rewrites the relative links of the manual's pages for a reader at a terminal.

use super::pages;
use crate::i18n::Language;

/// The URL of this version's files. The release workflow sets it; other builds come from a clone, which has the files.
const SOURCE_URL: Option<&str> = option_env!("RMQ_SOURCE_URL");

/// Replaces each link's target with the command that prints it, or else with its address.
///
/// `page` is the path of the text in its language's directory.
pub(super) fn for_terminal(text: &str, page: &str, language: Language) -> String {
    let mut pieces = text.split("](");
    let mut result = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        result.push_str("](");
        match piece.split_once(')') {
            Some((target, rest)) if !target.contains("://") => {
                result.extend([&resolve(target, page, language), ")", rest]);
            }
            _ => result.push_str(piece),
        }
    }
    result
}

fn resolve(target: &str, page: &str, language: Language) -> String {
    let mut path: Vec<&str> = language.pick("docs", "docs/zh").split('/').chain(page.split('/')).collect();
    if !target.starts_with('#') {
        path.pop();
    }
    let (file, anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
    for part in file.split('/').filter(|part| !part.is_empty()) {
        if part == ".." {
            path.pop();
        } else {
            path.push(part);
        }
    }

    let name = path.last().copied().unwrap_or_default().trim_end_matches(".md");
    if name.starts_with("RMQ") {
        return format!("rmq explain {name}");
    }
    if name == "metrics"
        && let Some(runbook) = pages::runbook(anchor.trim_start_matches('#'), language)
    {
        return format!("rmq explain {}", runbook.lines().next().unwrap_or_default());
    }
    let prefix = SOURCE_URL.map_or_default(|url| format!("{url}/"));
    format!("{prefix}{}{anchor}", path.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_becomes_a_command_or_a_path_from_the_root() {
        for (target, page, language, expected) in [
            ("RMQ601.md", "rules/README.md", Language::English, "rmq explain RMQ601"),
            ("../metrics.md#rocketmqnomaster", "rules/README.md", Language::English, "rmq explain RocketMQNoMaster"),
            ("../guides/disk.md#a", "rules/README.md", Language::Chinese, "docs/zh/guides/disk.md#a"),
            ("#a", "client-errors.md", Language::English, "docs/client-errors.md#a"),
            ("../../agent/README.md", "metrics.md", Language::Chinese, "agent/README.md"),
            ("https://example.com/a.md", "metrics.md", Language::English, "https://example.com/a.md"),
        ] {
            assert_eq!(for_terminal(&format!("a [b]({target}) c"), page, language), format!("a [b]({expected}) c"));
        }
    }
}
