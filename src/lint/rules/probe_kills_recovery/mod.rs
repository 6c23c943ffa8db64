//! A probe that restarts a broker during crash recovery. A broker opens its ports only after it has recovered its
//! store.

use super::{Check, LintContext, Rule, Server, hook_fails, nobody_listens};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Program;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 338, name: "probe-kills-recovery" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(&[Role::Broker, Role::Proxy], check_probe_deadline)],
    suppresses: &[],
};

/// A probe must give a broker more than this many seconds to start. This threshold and `LARGE_STORE_STARTUP_SECONDS`
/// are heuristics, because recovery time grows with the store.
const MIN_STARTUP_SECONDS: u64 = 60;

/// The startup time that a probe should allow a broker with a large store (see `LARGE_STORE_BYTES`).
const LARGE_STORE_STARTUP_SECONDS: u64 = 300;

/// The PVC size from which a store counts as large, and gets more time for crash recovery.
const LARGE_STORE_BYTES: u64 = 500 << 30;

/// Commands that use or inspect the network. An `exec` probe with such a command succeeds only once a port is open.
const NETWORK_TOOLS: [&str; 8] = ["mqadmin", "nc", "ncat", "netstat", "ss", "curl", "wget", "telnet"];

/// Reports a startup or liveness probe that restarts a broker before a crash recovery can finish.
fn check_probe_deadline(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !server.is_broker() && !server.program().is_some_and(Program::is_broker_with_proxy) {
        return None;
    }
    // Liveness checks begin only after the startup probe has succeeded.
    let (name, probe) = ["startupProbe", "livenessProbe"].into_iter().find_map(|name| {
        let probe = server.container_spec.get(name)?;
        needs_open_port(probe).then_some((name, probe))
    })?;
    // Skip a probe that can never succeed: the rules `nobody-listens` and `hook-fails` report it.
    if nobody_listens::check_probe(context, server, name, probe).is_some() {
        return None;
    }
    if hook_fails::check_probe(context, server, name, probe).is_some() {
        return None;
    }
    let volume = context.inventory.store_volume(server.component).ok().and_then(|(_, volume)| volume);
    let is_large = volume.and_then(|volume| volume.claim_size.as_ref()).is_some_and(|size| **size >= LARGE_STORE_BYTES);
    let deadline_seconds = probe_deadline_seconds(probe)?;
    let needed_seconds = if is_large { LARGE_STORE_STARTUP_SECONDS } else { MIN_STARTUP_SECONDS };
    if deadline_seconds > needed_seconds {
        return None;
    }
    let message = msg!(
        "`{}` restarts the broker about {} s after it starts: a longer crash recovery never finishes",
        name,
        deadline_seconds
    );
    let help =
        "allow an hour: use a `startupProbe` on the broker's port with `periodSeconds: 10` and `failureThreshold: 360`";
    let key_location = server.container_spec.as_mapping()?.get(name)?.key_location;
    Some(Diagnostic::warning(CODE, message).at(key_location.or(probe.location)).help(help))
}

/// Returns true if the probe succeeds only once the server listens on a port.
fn needs_open_port(probe: &Node) -> bool {
    let connects = |text: &str| {
        let mut words = text.split(|ch: char| !ch.is_ascii_alphanumeric());
        text.contains("/dev/tcp/") || words.any(|word| NETWORK_TOOLS.contains(&word))
    };
    let mut command = probe.get("exec").into_iter().flat_map(|exec| exec.items("command")).filter_map(Node::as_str);
    ["tcpSocket", "httpGet", "grpc"]
        .iter()
        .any(|handler| probe.get(handler).is_some_and(|action| action.as_mapping().is_some()))
        || command.any(connects)
}

/// Returns the seconds from container start until the kubelet restarts the container, if the probe keeps failing.
fn probe_deadline_seconds(probe: &Node) -> Option<u64> {
    // Kubernetes treats a probe field that is 0 as unset, and uses the default.
    let field_or_default = |field, default: u64| match probe.get(field).and_then(Node::scalar_to_string) {
        Some(text) => text.parse().ok().map(|number| if number == 0 { default } else { number }),
        None => Some(default),
    };
    let retries = field_or_default("failureThreshold", 3)? - 1;
    let retry_seconds = field_or_default("periodSeconds", 10)?.saturating_mul(retries);
    Some(retry_seconds.saturating_add(field_or_default("initialDelaySeconds", 0)?))
}
