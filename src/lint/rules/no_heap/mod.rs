//! A server without a heap size. The image's default heap size ignores the container's memory limit.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Variable;
use crate::k8s::size::GIB;
use crate::lint::shared::SERVER_ROLES;
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 326, name: "no-heap" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(SERVER_ROLES, check_heap_size)],
    suppresses: &[],
};

/// Reports a server that RocketMQ's start scripts launch with their default heap size, if that size can exceed the
/// container's memory limit.
fn check_heap_size(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !uses_official_heap_default(server) || may_set_heap_size(server) {
        return None;
    }
    // A container can run several servers. Report only the first.
    let first_in_container = context.servers_in_pod(server).find(|other| other.runs_in(server.container_spec))?;
    if !std::ptr::eq(first_in_container, server) {
        return None;
    }
    let message = if server.config.version.is_none_or(Version::has_fixed_heap) {
        let default_gib = if server.is_broker() { 3 } else { 1 };
        let limit = server.container.memory.resources.limits.get("memory")?.value.units();
        if limit > default_gib * GIB {
            return None;
        }
        let limit_mib = limit >> 20;
        msg!("no heap size is set: this image uses {} GiB, but the memory limit is {} MiB", default_gib, limit_mib)
    } else {
        "no heap size is set: this image uses up to half of the node's memory, regardless of the container's limit"
            .into()
    };
    let help = "set `-Xms` and `-Xmx` in `JAVA_OPT_EXT`; for a broker, also set `-XX:MaxDirectMemorySize`";
    Some(Diagnostic::warning(CODE, message).at(server.container_spec.get("image")?.location).help(help))
}

/// Returns true if the start script of an official image launches the JVM, and therefore chooses its default heap size.
fn uses_official_heap_default(server: &Server<'_>) -> bool {
    let is_custom_path = |text: &str| text.contains("/bin/mq") && !text.contains("/home/rocketmq/");
    if !server.container.is_official_or_mirror() || server.environment.words.iter().any(|arg| is_custom_path(arg)) {
        return false;
    }
    if server.is_started_by_script() {
        return true;
    }
    // A wrapper script counts too, if it calls RocketMQ's script and does not start the JVM in another way.
    let calls_start_script = !server.container.start.entrypoint_words.is_empty()
        || server.scripts.mention(&["mqnamesrv", "mqbroker", "mqproxy"]);
    let may_start_jvm_itself = server.scripts.mention(&["java", "JAVA", "runbroker", "runserver"]);
    let has_unknown_script = server.has_custom_scripts() && server.scripts.started.is_none();
    calls_start_script && !may_start_jvm_itself && !has_unknown_script
}

/// Returns true if a JVM option, a variable or a script sets a heap size, or may do so. `overridden-option` reports a
/// heap size that has no effect.
fn may_set_heap_size(server: &Server<'_>) -> bool {
    let may_hold_heap_size = |variable: &Variable| match variable.name.as_str() {
        "JAVA_OPT" | "JAVA_OPT_EXT" => {
            variable.value.as_ref().is_none_or(|text| text.contains("-Xm") || text.contains('$'))
        }
        name => ["HEAP_OPTS", "MAX_HEAP_SIZE", "MAX_POSSIBLE_HEAP"].contains(&name),
    };
    // `has_more` means that the container has variables that are not in the input, for example from a Secret.
    server.container.memory.jvm.is_some()
        || server.environment.has_more
        || server.environment.variables.iter().any(may_hold_heap_size)
        || server.scripts.mention(&["Xmx"])
}
