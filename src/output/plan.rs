//! Formats a [`Plan`]. To list the harmless and the unassessed changes as well, use [`super::assessment`].

use super::assessment;
use crate::analysis::plan::Plan;
use crate::i18n::Language;

/// Returns the plan as text.
pub fn text(plan: &Plan, language: Language) -> String {
    assessment::text(&plan.clone().into(), language)
}

/// Returns the plan as Markdown, for a pull request comment.
pub fn markdown(plan: &Plan, language: Language) -> String {
    assessment::markdown(&plan.clone().into(), language)
}

/// Returns the fields of [`Plan`] as JSON, with the highest severity and the summary line.
pub fn json(plan: &Plan) -> String {
    assessment::json(&plan.clone().into())
}
