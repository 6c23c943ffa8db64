//! Servers that are killed instead of stopped, or that nobody starts again.

use super::{BROKERS, Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::{calls_for_stop, hook, shell};
use crate::analysis::lint::code::{SHELL_IN_FRONT, TIME_TO_STOP};
use crate::diagnostic::{Diagnostic, say};
use crate::yaml::Value;

pub(super) const RULES: &[Rule] =
    &[Rule::Server(SERVERS, outlived), Rule::Server(BROKERS, shell_in_front), Rule::Server(BROKERS, too_little_time)];

/// What Kubernetes gives a Pod to stop, in seconds.
const USUAL_TIME: i64 = 30;

/// A shell waits for something else than the server that it has started.
fn outlived(_: &Scene<'_>, server: &Server<'_>) -> Said {
    if !server.program().is_some_and(|program| !program.is_last) {
        return None;
    }
    let commands = shell::read(server.line()?).commands;
    commands.last()?.words.first().filter(|word| matches!(word.as_str(), "tail" | "sleep"))?;
    let message = say!(
        "nobody starts this {} again when it ends: its Pod keeps running for the shell beside it",
        server.role.word()
    );
    Some(
        Diagnostic::warning(SHELL_IN_FRONT, message)
            .at(server.command())
            .help("make the server the last command, with nothing behind it"),
    )
}

/// A shell that is the first process ignores SIGTERM, and the scripts of RocketMQ stay in front of Java.
fn shell_in_front(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_behind_script = match (&server.scripts.started, server.program()) {
        (Some(script), _) => script.contains("mqbroker") || script.contains("BrokerStartup"),
        (None, Some(program)) => program.word.starts_with("mq"),
        (None, None) if server.container.start.has_command => false,
        // The image of the operator begins with `brokerStart.sh`.
        (None, None) => {
            server.image()?.reference.contains("apacherocketmq/rocketmq-broker")
                || (server.environment.get("NODE_ROLE").is_some() && server.home().is_some())
        }
    };
    let becomes_java = |line: &str| line.contains("exec ") && line.to_ascii_lowercase().contains("java");
    let has_care = server.scripts.lines().any(becomes_java) || server.scripts.mention(&["trap ", "dumb-init"]);
    let is_hidden = server.has_own_scripts() && !server.scripts.mention(&["java", "JAVA", "mqbroker"]);
    if !is_behind_script || has_care || is_hidden || calls_for_stop(server.node) || outlived(scene, server).is_some() {
        return None;
    }
    // What a script in a hook does is not known.
    if hook(server.node).any(|word| word.contains(".sh")) {
        return None;
    }
    let message = "every stop kills the broker: its shell keeps SIGTERM from Java, so its store is never closed, and each \
                   start begins with a recovery";
    let help =
        "add a `preStop` hook that runs `sh mqshutdown broker` and waits, or let `rmq post-render --harden` do it";
    Some(Diagnostic::warning(SHELL_IN_FRONT, message).at(server.command()).help(help))
}

fn too_little_time(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let field = server.pod.get("terminationGracePeriodSeconds");
    let given = match field.map(|node| &node.value) {
        Some(Value::Int(seconds)) => *seconds,
        _ => USUAL_TIME,
    };
    let sleep = hook(server.node).find_map(|text| {
        let (_, rest) = text.rsplit_once("sleep ")?;
        rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse::<i64>().ok()
    });
    let message = match sleep {
        Some(sleep) if sleep >= given => {
            say!(
                "the broker is killed before its `preStop` hook is over: that sleeps for {} s, and the Pod has {} s",
                sleep,
                given
            )
        }
        _ if given < USUAL_TIME => say!("the broker is killed while it closes its store: {} s are too few", given),
        _ => return None,
    };
    let place = field.or_else(|| server.node.get("lifecycle"))?.location;
    let enough = sleep.unwrap_or_default().saturating_add(2 * USUAL_TIME).max(120);
    Some(
        Diagnostic::warning(TIME_TO_STOP, message)
            .at(place)
            .help(say!("set `terminationGracePeriodSeconds: {}`", enough)),
    )
}
