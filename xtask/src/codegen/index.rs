//! The index of all diagnostic codes.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

use anyhow::{Context, Result};
use rmq::diagnostic::code::{INPUT_CODES, MANIFEST_CODES};
use rmq::i18n::{Language, chinese};
use rmq::lint::{CODES, MODEL_RULES};
use rmq::status;

use super::rules::read_rule_doc;

/// The title and first paragraph of the page, in English and Chinese.
const INTRODUCTION: [&str; 2] = [
    "# Errors and warnings\n\n`rmq explain RMQ504` prints the cause and the fix for a code. An error stops `rmq` from \
     rendering; a warning or an info finding does not. For errors of RocketMQ clients, see [Client \
     errors](../client-errors.md).\n",
    "# 错误与警告\n\n`rmq explain RMQ504` 显示某个代码的原因和解决办法。有错误时 `rmq` 不生成清单，警告和提示则不影响。\
     RocketMQ 客户端的报错见[客户端错误](../client-errors.md)。\n",
];

/// The English and Chinese heading for each first digit of a code.
const HEADINGS: [[&str; 2]; 9] = [
    ["input and options", "输入与选项"],
    ["Kubernetes objects", "Kubernetes 对象"],
    ["name servers", "NameServer"],
    ["brokers", "Broker"],
    ["replication and features", "复制与功能"],
    ["addresses and ports", "地址与端口"],
    ["storage", "存储"],
    ["security", "安全"],
    ["a running cluster", "运行中的集群"],
];

/// Returns the Markdown index of all diagnostic codes, with one table for each hundred, such as `RMQ3xx`.
pub fn render(root: &Path, language: Language) -> Result<String> {
    let pick = |[english, chinese]: [&'static str; 2]| language.pick(english, chinese);
    let mut page = pick(INTRODUCTION).to_owned();
    let mut current_range = None;
    for (number, row) in table_rows(root, language)? {
        let range = usize::from(number / 100);
        if current_range != Some(range) {
            current_range = Some(range);
            let heading = pick(*HEADINGS.get(range).context("a range of codes has no heading")?);
            let columns = pick(["| code | name | description |", "| 代码 | 名称 | 说明 |"]);
            write!(page, "\n## RMQ{range}xx{}{heading}\n\n{columns}\n|---|---|---|\n", pick([": ", "："]))?;
        }
        page.push_str(&row);
    }
    Ok(page)
}

/// Returns the Markdown table row of each diagnostic code, by number. A rule's row links to its documentation.
fn table_rows(root: &Path, language: Language) -> Result<BTreeMap<u16, String>> {
    let summary = |code| read_rule_doc(root, code, language).map(|doc| first_sentence(&doc).to_owned());
    let mut entries = Vec::new();
    for (code, english) in INPUT_CODES.iter().chain(MANIFEST_CODES) {
        let chinese = chinese::code_description(*code).with_context(|| format!("{code} has no translation"))?;
        entries.push((*code, code.to_string(), language.pick(english.trim(), chinese).to_owned()));
    }
    for code in MODEL_RULES.iter().map(|rule| rule.code).chain(status::CODES.iter().chain(CODES).copied()) {
        entries.push((code, format!("[{code}]({code}.md)"), summary(code)?));
    }
    let rows = entries.into_iter().map(|(code, link, text)| {
        (code.number, format!("| {link} | `{}` | {} |\n", code.name, text.replace('|', "\\|")))
    });
    Ok(rows.collect())
}

fn first_sentence(doc: &str) -> &str {
    let line = doc.lines().next().unwrap_or_default();
    let sentence = line.split_inclusive(". ").next().unwrap_or(line);
    sentence.split_inclusive('。').next().unwrap_or(sentence).trim_end()
}
