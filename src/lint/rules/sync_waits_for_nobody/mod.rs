//! A master that acknowledges messages without a slave, or waits for a slave that does not exist.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::brokers::{broker_configs_in_namespace, is_slave};
use crate::lint::shared::harmful_setting::{HarmfulSetting, V5, version_may_be_at_least};

pub(crate) const CODE: Code = Code { number: 410, name: "sync-waits-for-nobody" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[
        Check::Server(BROKER_ROLES, check_missing_slave),
        Check::Setting(&SYNC_MASTER_ON_V5),
        Check::Server(BROKER_ROLES, check_controller_acknowledgement),
    ],
    suppresses: &[],
};

/// On RocketMQ 5, `SYNC_MASTER` waits for a slave only if `inSyncReplicas` is above 1.
const SYNC_MASTER_ON_V5: HarmfulSetting = HarmfulSetting {
    pattern: "brokerRole=SYNC_MASTER",
    is_harmful: |file| {
        file.version.is_some_and(|version| version >= V5)
            && file.has_fixed_role()
            && (file.lacks_key("inSyncReplicas") || file.number("inSyncReplicas") == Some(1))
    },
    severity: Severity::Warning,
    code: CODE,
    message: "`SYNC_MASTER` alone does not wait for a slave on RocketMQ 5: messages are acknowledged before they are \
         replicated",
    help: "add `inSyncReplicas=2`",
};

/// Reports a `SYNC_MASTER` that has no slave with the same `brokerName`.
fn check_missing_slave<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let config = &server.config;
    let all_broker_configs = broker_configs_in_namespace(context, server, "SYNC_MASTER")?;
    let has_slave = all_broker_configs.iter().any(|file| {
        file.value("brokerName") == config.value("brokerName") && (is_slave(file) || file.number("brokerId") > Some(0))
    });
    // If the input has no name servers, it is partial, so the slaves may be in another file too.
    if has_slave || context.servers_in_namespace(server.namespace(), Role::NameServer).is_empty() {
        return None;
    }
    let message = if config.version.is_some_and(|version| !version.is_v5()) {
        "every send returns `SLAVE_NOT_AVAILABLE`: this master has no slave"
    } else if config.number("inSyncReplicas").is_some_and(|replicas| replicas > 1) {
        "every send fails: this master waits for a slave, but has none"
    } else if config.version.is_none() {
        "messages are not replicated despite `SYNC_MASTER`: this master has no slave"
    } else {
        // On RocketMQ 5 without `inSyncReplicas`, `SYNC_MASTER_ON_V5` reports the broker.
        return None;
    };
    let help = "add a slave with the same `brokerName`, or set `brokerRole=ASYNC_MASTER`";
    Some(config.get("brokerRole")?.value.warning(CODE, message).help(help))
}

/// Reports a controller-mode broker that acknowledges messages before any replica has them. Skips manifests that `rmq`
/// rendered, because `broker.acknowledge` makes that an explicit choice.
fn check_controller_acknowledgement(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let config = &server.config;
    if config.is_on("enableDLegerCommitLog") {
        return None;
    }
    let controller_mode_entry = config.enabled_entry("enableControllerMode")?;
    let is_default =
        |key, default| config.value_or(key, default).is_some_and(|value| value.eq_ignore_ascii_case(default));
    let message = "a failover can lose acknowledged messages: the master acknowledges them before they are replicated";
    (version_may_be_at_least(config, V5)
        && is_default("allAckInSyncStateSet", "false")
        && is_default("inSyncReplicas", "1")
        && !server.is_rendered_by_rmq())
    .then(|| controller_mode_entry.value.warning(CODE, message).help("add `allAckInSyncStateSet=true`"))
}
