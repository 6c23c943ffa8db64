//! A shell that does not forward SIGTERM to the JVM, or that keeps running after the JVM exits.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::{has_shutdown_hook, pre_stop_command, shell};
use crate::lint::shared::{BROKER_ROLES, SERVER_ROLES};

pub(crate) const CODE: Code = Code { number: 327, name: "shell-in-front" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Server(SERVER_ROLES, check_shell_outlives_server),
        Check::Server(BROKER_ROLES, check_signal_forwarding),
    ],
    suppresses: &[],
};

/// Detects a script that ends in `tail` or `sleep`, so the container outlives its server.
fn check_shell_outlives_server(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    // If the server is the script's last command (`is_last`), the container exits with it.
    if server.program().is_none_or(|program| program.is_last) {
        return None;
    }
    let commands = shell::read(server.shell_script()?).commands;
    let last_program = commands.last()?.words.first()?;
    if !matches!(last_program.as_str(), "tail" | "sleep") {
        return None;
    }
    let message =
        msg!("{} is not restarted when it exits: the shell keeps the container running", server.role.noun_phrase());
    Some(
        Diagnostic::warning(CODE, message)
            .at(server.command_location())
            .help("run the server in the foreground, as the script's last command"),
    )
}

/// Reports a broker whose JVM never receives SIGTERM. A shell that runs as PID 1 ignores the signal, and RocketMQ's
/// scripts do not `exec` the JVM.
fn check_signal_forwarding(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !is_launched_by_shell(server) {
        return None;
    }
    let execs_java = |line: &str| line.contains("exec ") && line.to_ascii_lowercase().contains("java");
    let forwards_signals = server.scripts.lines().any(execs_java) || server.scripts.mention(&["trap ", "dumb-init"]);
    let has_unknown_script = server.has_custom_scripts() && !server.scripts.mention(&["java", "JAVA", "mqbroker"]);
    if forwards_signals
        || has_unknown_script
        || has_shutdown_hook(&server.container_spec)
        || check_shell_outlives_server(context, server).is_some()
    {
        return None;
    }
    // A `preStop` hook that runs a custom script may shut the broker down cleanly.
    if pre_stop_command(&server.container_spec).any(|arg| arg.contains(".sh")) {
        return None;
    }
    let message =
        "the shell does not forward SIGTERM to the JVM: the broker gets SIGKILL and runs crash recovery at every start";
    let help = "add a `preStop` hook that runs `sh mqshutdown broker` and waits, or use `rmq post-render --harden`";
    Some(Diagnostic::warning(CODE, message).at(server.command_location()).help(help))
}

/// Returns true if the broker is known to be launched by a shell script from a ConfigMap or from the image.
fn is_launched_by_shell(server: &Server<'_>) -> bool {
    if let Some(main_script) = &server.scripts.started {
        return main_script.contains("mqbroker") || main_script.contains("BrokerStartup");
    }
    if let Some(program) = server.program() {
        return program.word.starts_with("mq");
    }
    if server.container.start.has_command {
        return false;
    }
    // The operator's image starts with `brokerStart.sh`.
    let is_operator_image =
        server.image().is_some_and(|image| image.reference.contains("apacherocketmq/rocketmq-broker"));
    is_operator_image || (server.environment.get("NODE_ROLE").is_some() && server.rocketmq_home().is_some())
}
