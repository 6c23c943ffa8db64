//! A Raft peer or controller address that is missing or unreachable.

use super::{Check, LintContext, Rule, Server, ServerConfig};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::server::has_placeholder;
use crate::k8s::dns::is_loopback;
use crate::lint::shared::SERVER_ROLES;
use crate::lint::shared::hosts::{AddressProblem, pod_name_problem, service_name_problem};
use crate::lint::shared::raft::peer_list;
use crate::rocketmq::Version;
use crate::rocketmq::lists;

pub(crate) const CODE: Code = Code { number: 415, name: "member-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::File(check_missing_controllers), Check::Server(SERVER_ROLES, check_addresses)],
    suppresses: &[],
};

/// Reports a broker in controller mode without `controllerAddr`. Skips a config that also enables DLedger, which the
/// `modes-exclude` rule reports.
fn check_missing_controllers(config: &ServerConfig) -> Option<Diagnostic> {
    if config.is_on("enableDLegerCommitLog") {
        return None;
    }
    let mode = config.enabled_entry("enableControllerMode")?;
    let message = "controller mode is on without `controllerAddr`: this broker never accepts messages";
    (config.lacks_key("controllerAddr") && config.version.is_none_or(Version::is_v5)).then(|| {
        mode.value
            .error(CODE, message)
            .help("set `controllerAddr` to the `HOST:PORT` of each controller, separated by `;`")
    })
}

/// Reports the first unreachable address in the Raft peer list or, without a peer list, in `controllerAddr`.
fn check_addresses<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let config = &server.config;
    let (list, addresses): (_, Vec<&str>) = if let Some((_, peers)) = peer_list(config) {
        (peers, lists::peers(&peers.value).map(|(_, address)| address).collect())
    } else if config.is_on("enableControllerMode") {
        let controllers = config.get("controllerAddr").filter(|entry| !has_placeholder(&entry.value))?;
        (controllers, lists::entries(&controllers.value).collect())
    } else {
        return None;
    };
    let is_single_peer = addresses.len() == 1 && list.key.value != "controllerAddr";
    let problem = addresses.iter().find_map(|address| address_problem(context, server, address, is_single_peer))?;
    let message = msg!("an address in `{}` is unreachable: {}", list.key.value, problem.message);
    Some(list.value.finding(problem.severity, CODE, message).help(problem.help))
}

/// Returns why `server` cannot reach the `HOST:PORT` in `address`, or `None` if no problem is known.
fn address_problem<'a>(
    context: &LintContext<'a>,
    server: &Server<'a>,
    address: &str,
    is_single_peer: bool,
) -> Option<AddressProblem> {
    let (host, _port) = address.trim().rsplit_once(':')?;
    if !is_loopback(host) {
        return pod_name_problem(context, server, host).or_else(|| service_name_problem(context, server, host));
    }
    // A loopback address can reach the server itself, another server in its Pod, or a server on its node.
    if is_single_peer || context.servers_in_pod(server).count() > 1 || server.workload.is_on_host_network {
        return None;
    }
    Some(AddressProblem::error(msg!("`{}` is a loopback address", host), "use each Pod's DNS name, `POD.SERVICE`"))
}
