//! Formats a [`Plan`] alone. [`super::assessment`] prints the same with its evidence.

use super::assessment;
use crate::analysis::plan::Plan;
use crate::i18n::Language;

/// Returns the plan as text.
pub fn text(plan: &Plan, language: Language) -> String {
    assessment::text(&plan.clone().into(), language)
}

/// Returns the plan as a comment for a pull request.
pub fn markdown(plan: &Plan, language: Language) -> String {
    assessment::markdown(&plan.clone().into(), language)
}

/// Returns JSON: the fields of [`Plan`], with the worst severity and the first line.
pub fn json(plan: &Plan) -> String {
    assessment::json(&plan.clone().into())
}
