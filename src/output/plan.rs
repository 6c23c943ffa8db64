//! What comes of a change, for people, for pull requests, and as JSON.

use super::{json, one_line};
use crate::diagnostic::{Sentence, chinese};
use crate::plan::{Effect, Plan, Severity};
use crate::settings::{Language, Said};

const NOTHING: Said = Said("Nothing changes.", "没有任何变化。");
const QUIET: Said = Said("Nothing restarts, and nobody notices.", "没有重启，也不影响任何人。");
const REST: Said = Said("Other objects that change: {}. Nobody notices.", "另有 {} 个对象有变化，但不影响任何人。");
const UNKNOWN: Said = Said("Not known: {}.", "无法判断：{}。");
const GUIDE: Said = Said("How to do it: docs/guides/{}", "操作步骤：docs/zh/guides/{}");

/// Returns a sentence in a language, with a full stop.
fn said(sentence: &Sentence, language: Language) -> String {
    let text = match language {
        Language::Chinese => chinese::said_in_chinese(sentence),
        Language::English => None,
    };
    let text = text.unwrap_or_else(|| sentence.to_string());
    let is_whole = text.ends_with(['.', '。', '`']);
    if is_whole { text } else { text + language.pick(".", "。") }
}

/// Returns the first line: the worst that happens.
fn worst(plan: &Plan, language: Language) -> String {
    match plan.effects.first() {
        Some(effect) => said(&effect.message, language),
        None if plan.changed + plan.added > 0 => QUIET.text(language).to_owned(),
        None => NOTHING.text(language).to_owned(),
    }
}

/// Returns the plan for people.
pub fn text(plan: &Plan, language: Language) -> String {
    let mut lines = Vec::new();
    for effect in &plan.effects {
        lines.push(said(&effect.message, language));
        lines.extend(details(effect, language).into_iter().map(|line| format!("  {line}")));
        lines.push(String::new());
    }
    if plan.effects.is_empty() {
        lines.push(worst(plan, language));
    } else if plan.changed > 0 {
        lines.push(REST.with(language, &[&plan.changed.to_string()]));
    } else {
        lines.pop();
    }
    lines.extend(plan.unknown.iter().map(|what| unknown(what, language)));
    lines.join("\n") + "\n"
}

fn unknown(what: &Sentence, language: Language) -> String {
    UNKNOWN.with(language, &[said(what, language).trim_end_matches(['.', '。'])])
}

/// Returns what stands below an effect: to whom it happens, why, and what to do.
fn details(effect: &Effect, language: Language) -> Vec<String> {
    const MOST: usize = 10;
    let objects: Vec<String> = effect.objects.iter().take(MOST).map(|object| one_line(object)).collect();
    let rest = effect.objects.len().saturating_sub(MOST);
    let more = if rest > 0 { format!(", +{rest}") } else { String::new() };
    let mut lines = vec![objects.join(", ") + &more];
    lines.extend(effect.changes.iter().take(MOST).map(|change| format!("  {}", one_line(change))));
    lines.extend(effect.help.iter().map(|help| said(help, language)));
    lines.extend(effect.commands.iter().map(|command| format!("  {}", one_line(command))));
    lines.extend(effect.guide.map(|guide| GUIDE.with(language, &[guide])));
    lines
}

/// Returns the plan as a comment for a pull request.
pub fn markdown(plan: &Plan, language: Language) -> String {
    let mark = match plan.effects.first().map(|effect| effect.severity) {
        Some(Severity::Refused | Severity::Unread | Severity::Loss) => "🛑",
        Some(Severity::Restart | Severity::Stop | Severity::Clients) => "⚠️",
        _ => "✅",
    };
    let mut lines = vec![format!("{mark} **{}**", escaped(&worst(plan, language)))];
    for effect in &plan.effects {
        lines.extend([
            String::new(),
            format!("- {}", escaped(&said(&effect.message, language))),
            "  ```text".to_owned(),
        ]);
        lines.extend(details(effect, language).into_iter().map(|line| format!("  {line}")));
        lines.push("  ```".to_owned());
    }
    lines.extend(plan.unknown.iter().map(|what| format!("\n{}", escaped(&unknown(what, language)))));
    lines.join("\n") + "\n"
}

/// What users have written is no markup, but for backticks around names.
fn escaped(text: &str) -> String {
    text.replace('<', "&lt;").replace('*', "\\*").replace('[', "\\[")
}

/// Returns JSON: the fields of [`Plan`], with the worst severity and the first line.
pub fn json(plan: &Plan) -> String {
    #[derive(serde::Serialize)]
    struct Answer<'a> {
        severity: Option<Severity>,
        summary: String,
        #[serde(flatten)]
        plan: &'a Plan,
    }
    let severity = plan.effects.first().map(|effect| effect.severity);
    json::document(&Answer { severity, summary: worst(plan, Language::English), plan })
}
