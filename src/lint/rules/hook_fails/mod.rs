//! A `preStop` hook or `exec` probe that calls a program at a path that the image does not have.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::{is_shell, pre_stop_command};
use crate::lint::shared::SERVER_ROLES;
use crate::lint::shared::ports::probe_failure_effect;
use crate::lint::shared::programs::{find_wrong_program_path, rocketmq_home};
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 329, name: "hook-fails" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Probe(check_probe), Check::Server(SERVER_ROLES, check_pre_stop_hook)],
    suppresses: &[],
};

/// Reports an `exec` probe that calls `mqadmin` at a path that the image does not have.
pub(super) fn check_probe(
    _: &LintContext<'_>,
    server: &Server<'_>,
    probe_name: &str,
    probe: &Node,
) -> Option<Diagnostic> {
    let exec = probe.get("exec")?;
    let home = rocketmq_home(server)?;
    let args = exec.items("command");
    let missing_path = find_wrong_program_path(
        server,
        &home,
        "mqadmin",
        shell_script(args.iter().filter_map(Node::as_str)),
        args.iter(),
    )?;
    let message = msg!("{}: `{}` does not exist in this image", probe_failure_effect(probe_name), missing_path);
    Some(Diagnostic::error(CODE, message).at(exec.location).help("use a `tcpSocket` probe instead"))
}

/// Reports a `preStop` hook that calls `mqshutdown` at a path that the image does not have.
fn check_pre_stop_hook(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let exec = server.container_spec.pre_stop()?.get("exec")?;
    let home = rocketmq_home(server)?;
    let missing_path = find_wrong_program_path(
        server,
        &home,
        "mqshutdown",
        shell_script(pre_stop_command(&server.container_spec)),
        exec.items("command").iter(),
    )?;
    let message =
        msg!("`{}` does not exist in this image: the `preStop` hook fails, and the server is killed", missing_path);
    Some(
        Diagnostic::warning(CODE, message)
            .at(exec.location)
            .help("use `sh mqshutdown`: hooks run in RocketMQ's `bin` directory"),
    )
}

/// Returns the script in a command such as `sh -c SCRIPT`.
fn shell_script<'a>(mut args: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    args.next().filter(|arg| is_shell(arg))?;
    args.next().filter(|option| option.starts_with('-') && option.ends_with('c'))?;
    args.next()
}
