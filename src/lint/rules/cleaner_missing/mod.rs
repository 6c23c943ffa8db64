//! A broker that has `rmq`'s retention settings, but not the agent that deletes messages.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::cluster::naming::AGENT_JAR;
use crate::cluster::retention::{RESERVED_HOURS_KEY, STOCK_CLEANER_OFF};
use crate::diagnostic::{Code, Diagnostic, msg};

pub(crate) const CODE: Code = Code { number: 612, name: "cleaner-missing" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[Check::Server(&[Role::Broker], check_broker)],
    suppresses: &[],
};

fn check_broker(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let [_, (key, never)] = STOCK_CLEANER_OFF;
    let entry = server.config.get(key).filter(|entry| entry.value.trim() == never)?;
    let loads_agent = |text: &str| text.contains("-javaagent:") && text.contains(AGENT_JAR);
    if server.container.environment.texts().any(|text| loads_agent(text)) || server.scripts.lines().any(loads_agent) {
        return None;
    }
    let hours = server.config.value(RESERVED_HOURS_KEY).and_then(|hours| hours.parse::<u32>().ok()).unwrap_or(72);
    let message = msg!("`{}={}` leaves deletion to `rmq`'s agent, which this broker does not load", key, never);
    let finding =
        entry.value.error(CODE, message).note("no message expires, so the broker rejects sends once it is full");
    Some(finding.help(msg!("render with `agent.enabled: false`, or set `{}={}`; see docs/guides/leave.md", key, hours)))
}
