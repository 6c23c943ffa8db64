//! A termination grace period that is too short for a broker to close its store.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::pre_stop_command;
use crate::lint::shared::BROKER_ROLES;
use crate::yaml::Value;

pub(crate) const CODE: Code = Code { number: 328, name: "time-to-stop" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_grace_period)],
    suppresses: &[],
};

/// Kubernetes' default for `terminationGracePeriodSeconds`.
const DEFAULT_GRACE_SECONDS: i64 = 30;

/// Reports a grace period that is below Kubernetes' default, or that a `sleep` in the `preStop` hook uses up.
fn check_grace_period(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let field = server.pod.get("terminationGracePeriodSeconds");
    let grace_period = match field.map(|node| &node.value) {
        Some(Value::Int(seconds)) => *seconds,
        _ => DEFAULT_GRACE_SECONDS,
    };
    let sleep_seconds = pre_stop_command(&server.container_spec).find_map(|text| {
        let (_, rest) = text.rsplit_once("sleep ")?;
        rest.split(|ch: char| !ch.is_ascii_digit()).next()?.parse::<i64>().ok()
    });
    let message = match sleep_seconds {
        Some(sleep_seconds) if sleep_seconds >= grace_period => {
            msg!(
                "the broker is killed before its `preStop` hook finishes: the hook sleeps for {} s, and the grace \
                 period is {} s",
                sleep_seconds,
                grace_period
            )
        }
        _ if grace_period < DEFAULT_GRACE_SECONDS => {
            msg!(
                "a termination grace period of {} s is too short: the broker can be killed while it closes its store",
                grace_period
            )
        }
        _ => return None,
    };
    let location = field.or_else(|| server.container_spec.get("lifecycle"))?.location;
    // Recommend a minute more than the hook sleeps, and at least two minutes.
    let recommended = sleep_seconds.unwrap_or_default().saturating_add(2 * DEFAULT_GRACE_SECONDS).max(120);
    Some(
        Diagnostic::warning(CODE, message)
            .at(location)
            .help(msg!("set `terminationGracePeriodSeconds: {}`", recommended)),
    )
}
