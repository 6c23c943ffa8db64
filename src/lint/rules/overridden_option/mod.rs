//! A heap size in `JAVA_OPT`, which RocketMQ's start script overrides.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic};
use crate::lint::shared::SERVER_ROLES;

pub(crate) const CODE: Code = Code { number: 324, name: "overridden-option" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(SERVER_ROLES, check_java_opt)],
    suppresses: &[],
};

/// Reports a heap size in `JAVA_OPT`. RocketMQ's start scripts append their own heap options, and the last option wins.
fn check_java_opt(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let variable_with_heap_size = |name| {
        server
            .environment
            .get(name)
            .filter(|variable| variable.text().contains("-Xmx") || variable.text().contains("-Xms"))
    };
    if variable_with_heap_size("JAVA_OPT_EXT").is_some() || !server.is_started_by_script() {
        return None;
    }
    let variable = variable_with_heap_size("JAVA_OPT")?;
    let message = "this heap size is overridden by RocketMQ's start script";
    Some(
        Diagnostic::warning(CODE, message)
            .at(variable.location)
            .help("rename the variable to `JAVA_OPT_EXT`, which takes precedence"),
    )
}
