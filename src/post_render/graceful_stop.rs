//! `graceful-stop`: makes SIGTERM reach the JVM, and gives the server time to close its store.
//!
//! RocketMQ's start scripts remain the parent of the JVM, and a shell that is PID 1 ignores SIGTERM. Every stop then
//! ends with SIGKILL, and every start runs crash recovery.

use super::target::TargetWorkload;
use super::{Context, Pass, Steps, Trigger};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::{
    Container, DiscoveredComponent, LaunchMethod, Program, ShellLine, StartCommand, Variables, has_shutdown_hook,
    shell, split_unquoted,
};
use crate::k8s::documents::Object;
use crate::k8s::view;
use crate::render::shell_quote;
use crate::rocketmq::jvm;
use crate::yaml::{FieldPath, Node, Value, list};

pub(super) const PASS: Pass = Pass { name: "graceful-stop", trigger: Trigger::Hardening, run: make_stop_graceful };

/// Environment variables that change what the image's start scripts run.
const SCRIPT_VARIABLES: [&str; 4] = ["BASE_DIR", "CLASSPATH", "JAVA", "JAVA_HOME"];

/// Makes SIGTERM reach the JVM in each server container of a workload, then raises the Pod's grace period if needed.
fn make_stop_graceful(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(target) = TargetWorkload::new(context, object) else { return };
    let mut longest_grace_period: Option<GracePeriod> = None;
    for (component, container, container_spec) in target.containers(object) {
        let Some(grace_period) = GracePeriod::for_role(component.role) else { continue };
        match plan_command_change(&target, component, container, container_spec) {
            Ok(change) => {
                if let Some(change) = change {
                    change.apply(&container.path, container_spec, &target, steps);
                }
                longest_grace_period = longest_grace_period.max(Some(grace_period));
            }
            Err(reason) => {
                steps.skip(msg!("SIGTERM does not reach the JVM in container {}: {}", container.name, reason));
            }
        }
    }
    if let Some(grace_period) = longest_grace_period {
        grace_period.apply(&target, steps);
    }
}

/// The termination grace period of a role, in seconds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct GracePeriod {
    /// The grace period to set if the current one is below `minimum`.
    recommended: i64,
    /// The shortest acceptable grace period.
    minimum: i64,
}

impl GracePeriod {
    /// Returns the grace period of a server role. A broker must flush its store, and a proxy waits 30 s for clients.
    fn for_role(role: Role) -> Option<Self> {
        match role {
            Role::Broker => Some(Self { recommended: 120, minimum: 60 }),
            Role::Proxy => Some(Self { recommended: 60, minimum: 45 }),
            Role::NameServer | Role::Controller => Some(Self { recommended: 30, minimum: 30 }),
            Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => None,
        }
    }

    /// Raises the Pod's `terminationGracePeriodSeconds` to `recommended` if it is below `minimum`.
    fn apply(self, target: &TargetWorkload<'_>, steps: &mut Steps) {
        const FIELD: &str = "terminationGracePeriodSeconds";
        let current = match target.spec.get(FIELD).map(|current| &current.value) {
            Some(Value::Int(seconds)) => *seconds,
            // The Kubernetes default for `terminationGracePeriodSeconds`.
            _ => 30,
        };
        if current < self.minimum {
            steps.set(target.path.clone().key(FIELD), self.recommended, target.effect);
        }
    }
}

/// A replacement for the command of a container.
enum CommandChange {
    /// Replaces an existing `sh -c` script: the path of its field in the container, and the new script.
    ShellScript(FieldPath, String),
    /// Replaces `command` and `args` with `sh -c` and this script, which `exec`s the JVM.
    Command(String),
}

impl CommandChange {
    fn apply(
        self,
        container_path: &FieldPath,
        container_spec: view::Container<'_>,
        target: &TargetWorkload<'_>,
        steps: &mut Steps,
    ) {
        let reason = "the shell now execs the JVM, so that it receives SIGTERM";
        match self {
            Self::ShellScript(field, text) => {
                steps.set_because(container_path.clone().join(&field), text, target.effect, reason);
            }
            Self::Command(text) => {
                let command = list(["sh", "-c", &text].map(Value::from));
                steps.set_because(container_path.clone().key("command"), command, target.effect, reason);
                if container_spec.get("args").is_some() {
                    steps.remove(container_path.clone().key("args"), target.effect);
                }
            }
        }
    }
}

/// Returns the change that makes SIGTERM reach the JVM; `None` if no change is needed. An error is the skip reason.
fn plan_command_change(
    target: &TargetWorkload<'_>,
    component: &DiscoveredComponent,
    container: &Container,
    container_spec: view::Container<'_>,
) -> Result<Option<CommandChange>, Message> {
    if has_shutdown_hook(&container_spec) {
        return Ok(None);
    }
    let is_in_this_container =
        |other: &DiscoveredComponent| other.container.as_ref().is_some_and(|found| found.path == container.path);
    if target.components.iter().filter(|other| is_in_this_container(other)).count() > 1 {
        return Err("the container runs several programs".into());
    }
    let start = StartCommand::from_container(&container_spec, str::to_owned);
    let program = start.programs.iter().find(|program| program.role == component.role);
    let program = program.ok_or("the manifest does not show the start command")?;
    if program.call == LaunchMethod::Wrapped {
        return Err("a wrapper program starts the server".into());
    }
    // `start.line` is the `sh -c` script, if the container is started through one.
    if let Some(script) = &start.line {
        return plan_script_change(script, program, container, container_spec);
    }
    if program.call == LaunchMethod::Java {
        return Ok(None);
    }
    let java = java_command(container, container_spec, program)?;
    let variables = Variables::from_container(&container_spec);
    if !program.arguments.iter().all(|word| is_unchanged_by_shell(&variables.expanded(word))) {
        return Err(SPLIT_ARGUMENT_SKIP_REASON.into());
    }
    let words = [java].into_iter().chain(program.arguments.iter().map(|word| shell_quote(word)));
    Ok(Some(CommandChange::Command(words.collect::<Vec<String>>().join(" "))))
}

/// Returns the change that makes the `sh -c` script `exec` the JVM; `None` if the script already does.
/// An error is the skip reason.
fn plan_script_change(
    line: &ShellLine,
    program: &Program,
    container: &Container,
    container_spec: view::Container<'_>,
) -> Result<Option<CommandChange>, Message> {
    if program.call == LaunchMethod::Java && program.is_exec {
        return Ok(None);
    }
    let is_simple_script = line.is_plain;
    if !is_simple_script {
        return Err("the shell script is too complex to rewrite".into());
    }
    if !program.is_last {
        return Err("the shell runs more commands after the server exits".into());
    }
    if line.has_background {
        return Err("the shell also runs a background process".into());
    }
    if program.has_assignments {
        return Err("variable assignments precede the command".into());
    }
    let slice = |range: std::ops::Range<usize>| line.text.get(range).unwrap_or_default();
    let (before, after) = (slice(0..program.range.start), slice(program.range.end..line.text.len()));
    let command = if program.call == LaunchMethod::Java {
        format!("exec {}", slice(program.range.clone()))
    } else {
        // Replace the image's start script with the equivalent `java` command.
        let java = java_command(container, container_spec, program)?;
        let arguments_start = program.behind;
        let arguments = slice(arguments_start..program.range.end);
        if !survives_word_splitting(arguments, container_spec) {
            return Err(SPLIT_ARGUMENT_SKIP_REASON.into());
        }
        java + arguments
    };
    Ok(Some(CommandChange::ShellScript(line.field.clone(), format!("{before}{command}{after}"))))
}

/// The skip reason if the start script would word-split or glob-expand an argument.
/// Calling `java` directly would then pass different arguments to the server.
const SPLIT_ARGUMENT_SKIP_REASON: &str = "the image's start script would word-split or glob-expand an argument";

/// Returns true if `argument` is unchanged when a script passes it on as an unquoted `$@`.
fn is_unchanged_by_shell(argument: &str) -> bool {
    !argument.contains(['*', '?', '[', '\\']) && split_unquoted(argument) == [argument]
}

/// Returns true if the start script would pass these shell arguments on unchanged.
fn survives_word_splitting(arguments: &str, container_spec: view::Container<'_>) -> bool {
    let variables = Variables::from_container(&container_spec);
    let expanded = variables.expanded(arguments);
    for command in &shell::read(&expanded).commands {
        for (word, word_range) in command.words.iter().zip(&command.places) {
            let as_written = expanded.get(word_range.clone()).unwrap_or_default();
            let is_quoted = as_written.contains(['"', '\'', '\\']);
            // The outer shell has already split an unquoted word.
            if !is_quoted {
                continue;
            }
            let value = variables.in_shell(word).unwrap_or_else(|| word.clone());
            if !is_unchanged_by_shell(&value) {
                return false;
            }
        }
    }
    true
}

/// Returns a command that runs `java` as the official start scripts do. It ends with the main class.
/// An error is the skip reason.
fn java_command(
    container: &Container,
    container_spec: view::Container<'_>,
    program: &Program,
) -> Result<String, Message> {
    let image = container.image.as_deref().filter(|image| image.is_official());
    let image = image.ok_or("a script in an unofficial image starts the server")?;
    let version = image.version().ok_or("the image tag contains no version")?;
    if program.is_broker_with_proxy() {
        return Err("the broker and the proxy share one process".into());
    }
    let is_in_bin_directory = |path: &str| path.contains("/bin/") || path.ends_with("/bin");
    if container.mounts.iter().any(|mount| is_in_bin_directory(&mount.path)) {
        return Err("a volume is mounted over the image's scripts".into());
    }
    if let Some(name) = SCRIPT_VARIABLES.iter().find(|name| env_entry(container_spec, name).is_some()) {
        return Err(msg!("the variable `{}` affects the image's start script", name));
    }
    let options = env_entry(container_spec, "JAVA_OPT_EXT").and_then(|entry| entry.get("value")).and_then(Node::as_str);
    let options = options.filter(|options| options.contains("-Xmx"));
    let options = options.ok_or("the image's start script sets the heap size; set -Xms and -Xmx in JAVA_OPT_EXT")?;
    let has_collector = options.split_whitespace().any(jvm::selects_collector);
    let collector = if has_collector { "" } else { " -XX:+UseG1GC" };
    let (class, log_name) = main_class_and_log_name(program.role);
    let logback = if version.is_v5() { logback_option(log_name) } else { String::new() };
    Ok(format!(
        "exec java -server{collector} ${{JAVA_OPT}} ${{JAVA_OPT_EXT}}{logback} -cp \
         \"${{ROCKETMQ_HOME}}/conf:${{ROCKETMQ_HOME}}/lib/*\" {class}"
    ))
}

/// Returns the JVM option that selects the Logback config file, as the 5.x start scripts set it.
fn logback_option(name: &str) -> String {
    format!(" -Drmq.logback.configurationFile=\"${{ROCKETMQ_HOME}}/conf/rmq.{name}.logback.xml\"")
}

/// Returns `(main class, log name)` for a role. The log name selects the Logback config file.
/// Callers pass only server roles; the other roles share the broker's arm to keep the match exhaustive.
fn main_class_and_log_name(role: Role) -> (&'static str, &'static str) {
    match role {
        Role::NameServer => ("org.apache.rocketmq.namesrv.NamesrvStartup", "namesrv"),
        Role::Controller => ("org.apache.rocketmq.controller.ControllerStartup", "controller"),
        Role::Proxy => ("org.apache.rocketmq.proxy.ProxyStartup", "proxy"),
        Role::Broker | Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => {
            ("org.apache.rocketmq.broker.BrokerStartup", "broker")
        }
    }
}

/// Returns the last `env` entry with this name, which is the one that takes effect.
fn env_entry<'a>(container_spec: view::Container<'a>, name: &str) -> Option<&'a Node> {
    container_spec.env().rfind(|entry| entry.name() == Some(name)).map(view::EnvVar::node)
}
