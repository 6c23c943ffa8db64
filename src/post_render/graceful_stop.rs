//! `graceful-stop`: makes SIGTERM reach the JVM, and gives the server time to close its store.
//!
//! RocketMQ's start scripts remain the parent of the JVM, and a shell that is PID 1 ignores SIGTERM. Every stop then
//! ends with SIGKILL, and every start runs crash recovery.

use super::subject::TargetWorkload;
use super::{Context, Pass, Steps, Trigger};
use crate::analysis::discovery::{
    Container, DiscoveredComponent, LaunchMethod, Program, ShellLine, StartCommand, Variables, has_shutdown_hook,
    shell, split_unquoted,
};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::k8s::documents::Object;
use crate::k8s::view;
use crate::render::shell_quote;
use crate::yaml::{FieldPath, Node, Value, list};

pub(super) const PASS: Pass = Pass {
    name: "graceful-stop",
    about: "Lets Java get SIGTERM, and gives it time to close its store",
    extent: Trigger::Hardening,
    run,
};

/// Environment variables that change what the image's start scripts run.
const SCRIPT_VARIABLES: [&str; 4] = ["BASE_DIR", "CLASSPATH", "JAVA", "JAVA_HOME"];

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some(subject) = TargetWorkload::new(context, object) else { return };
    let mut longest: Option<GracePeriod> = None;
    for (component, container, node) in subject.containers(object) {
        let Some(grace) = GracePeriod::for_role(component.role) else { continue };
        match plan_command_change(&subject, component, container, node) {
            Ok(change) => {
                if let Some(change) = change {
                    change.apply(&container.path, node, &subject, steps);
                }
                longest = longest.max(Some(grace));
            }
            Err(why) => steps.skip(msg!("SIGTERM does not reach Java in container {}: {}", container.name, why)),
        }
    }
    if let Some(grace) = longest {
        grace.apply(&subject, steps);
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
    /// A broker flushes and closes its store; a proxy waits 30 seconds for its clients.
    fn for_role(role: Role) -> Option<Self> {
        match role {
            Role::Broker => Some(Self { recommended: 120, minimum: 60 }),
            Role::Proxy => Some(Self { recommended: 60, minimum: 45 }),
            Role::NameServer | Role::Controller => Some(Self { recommended: 30, minimum: 30 }),
            Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => None,
        }
    }

    fn apply(self, subject: &TargetWorkload<'_>, steps: &mut Steps) {
        const FIELD: &str = "terminationGracePeriodSeconds";
        let current = match subject.spec.get(FIELD).map(|current| &current.value) {
            Some(Value::Int(seconds)) => *seconds,
            // The Kubernetes default for `terminationGracePeriodSeconds`.
            _ => 30,
        };
        if current < self.minimum {
            steps.set(subject.path.clone().key(FIELD), self.recommended, subject.effect);
        }
    }
}

/// A replacement for the command of a container.
enum CommandChange {
    /// A new `sh -c` script, at this path in the container.
    Line(FieldPath, String),
    /// A script that `exec`s the JVM, and replaces `command` and `args`.
    Command(String),
}

impl CommandChange {
    fn apply(self, container: &FieldPath, node: view::Container<'_>, subject: &TargetWorkload<'_>, steps: &mut Steps) {
        let why = "its shell becomes Java, which then gets SIGTERM";
        match self {
            Self::Line(field, text) => {
                steps.set_because(container.clone().join(&field), text, subject.effect, why);
            }
            Self::Command(text) => {
                let command = list(["sh", "-c", &text].map(Value::from));
                steps.set_because(container.clone().key("command"), command, subject.effect, why);
                if node.get("args").is_some() {
                    steps.remove(container.clone().key("args"), subject.effect);
                }
            }
        }
    }
}

/// Returns the change that makes SIGTERM reach the JVM; `None` if no change is needed.
fn plan_command_change(
    subject: &TargetWorkload<'_>,
    component: &DiscoveredComponent,
    container: &Container,
    node: view::Container<'_>,
) -> Result<Option<CommandChange>, Message> {
    if has_shutdown_hook(&node) {
        return Ok(None);
    }
    let programs = subject
        .components
        .iter()
        .filter(|other| other.container.as_ref().is_some_and(|other| other.path == container.path));
    if programs.count() > 1 {
        return Err("several programs run in it".into());
    }
    let start = StartCommand::from_container(&node, str::to_owned);
    let program = start.programs.iter().find(|program| program.role == component.role);
    let program = program.ok_or("the manifest does not say how it starts")?;
    if program.call == LaunchMethod::Wrapped {
        return Err("another program stands in front of it".into());
    }
    match &start.line {
        None if program.call == LaunchMethod::Java => Ok(None),
        None => {
            let java = java_command(container, node, program)?;
            let variables = Variables::from_container(&node);
            if !program.arguments.iter().all(|word| is_one_word(&variables.expanded(word))) {
                return Err(SPLIT_ARGUMENT_SKIP_REASON.into());
            }
            let words = [java].into_iter().chain(program.arguments.iter().map(|word| shell_quote(word)));
            Ok(Some(CommandChange::Command(words.collect::<Vec<String>>().join(" "))))
        }
        Some(line) => plan_script_change(line, program, container, node),
    }
}

fn plan_script_change(
    line: &ShellLine,
    program: &Program,
    container: &Container,
    node: view::Container<'_>,
) -> Result<Option<CommandChange>, Message> {
    if program.call == LaunchMethod::Java && program.is_exec {
        return Ok(None);
    }
    if !line.is_plain {
        return Err("its shell runs more than plain commands".into());
    }
    if !program.is_last {
        return Err("its shell goes on after it".into());
    }
    if line.has_background {
        return Err("its shell runs something else beside it".into());
    }
    let slice = |range: std::ops::Range<usize>| line.text.get(range).unwrap_or_default();
    let (before, after) = (slice(0..program.range.start), slice(program.range.end..line.text.len()));
    let command = match program.call {
        LaunchMethod::Java if program.has_assignments => return Err("variables stand in front of it".into()),
        LaunchMethod::Java => format!("exec {}", slice(program.range.clone())),
        _ if program.has_assignments => return Err("variables stand in front of it".into()),
        _ => {
            let java = java_command(container, node, program)?;
            let arguments = slice(program.behind..program.range.end);
            if !survives_word_splitting(arguments, node) {
                return Err(SPLIT_ARGUMENT_SKIP_REASON.into());
            }
            java + arguments
        }
    };
    Ok(Some(CommandChange::Line(line.field.clone(), format!("{before}{command}{after}"))))
}

/// Why the start script is kept when it would split or expand an argument.
const SPLIT_ARGUMENT_SKIP_REASON: &str =
    "the script of the image splits one of its arguments at blanks, or takes it for a pattern";

/// Returns true for an argument that an unquoted `$@` leaves unchanged.
fn is_one_word(argument: &str) -> bool {
    !argument.contains(['*', '?', '[', '\\']) && split_unquoted(argument) == [argument]
}

/// Returns true if the start script would pass these shell arguments on unchanged.
fn survives_word_splitting(arguments: &str, node: view::Container<'_>) -> bool {
    let variables = Variables::from_container(&node);
    let arguments = variables.expanded(arguments);
    let commands = shell::read(&arguments).commands;
    let mut words = commands.iter().flat_map(|command| command.words.iter().zip(&command.places));
    words.all(|(word, range)| {
        // The outer shell has already split an unquoted word.
        let is_quoted = arguments.get(range.clone()).is_some_and(|written| written.contains(['"', '\'', '\\']));
        !is_quoted || is_one_word(&variables.in_shell(word).unwrap_or_else(|| word.clone()))
    })
}

/// Returns the `java` command that the official start scripts finally run, up to the main class.
fn java_command(container: &Container, node: view::Container<'_>, program: &Program) -> Result<String, Message> {
    let image = container.image.as_deref().filter(|image| image.is_official());
    let version = image.ok_or("a script of an image that is not the official one starts it")?.version();
    let version = version.ok_or("the tag of its image names no version")?;
    if program.is_broker_with_proxy() {
        return Err("broker and proxy share its process".into());
    }
    let is_script = |path: &str| path.contains("/bin/") || path.ends_with("/bin");
    if container.mounts.iter().any(|mount| is_script(&mount.path)) {
        return Err("a volume lies over the scripts of the image".into());
    }
    if let Some(name) = SCRIPT_VARIABLES.iter().find(|name| env_entry(node, name).is_some()) {
        return Err(msg!("the variable `{}` changes what the script of the image does", name));
    }
    let options = env_entry(node, "JAVA_OPT_EXT").and_then(|entry| entry.get("value")).and_then(Node::as_str);
    let options = options.filter(|options| options.contains("-Xmx"));
    let options = options.ok_or("the script of the image chooses the heap; write -Xms and -Xmx into JAVA_OPT_EXT")?;
    let has_collector =
        options.split_whitespace().any(|option| option.starts_with("-XX:+Use") && option.ends_with("GC"));
    let collector = if has_collector { "" } else { " -XX:+UseG1GC" };
    let (class, logback) = main_class(program.role);
    let logback = if version.is_v5() { logback_option(logback) } else { String::new() };
    Ok(format!(
        "exec java -server{collector} ${{JAVA_OPT}} ${{JAVA_OPT_EXT}}{logback} -cp \
         \"${{ROCKETMQ_HOME}}/conf:${{ROCKETMQ_HOME}}/lib/*\" {class}"
    ))
}

/// Returns the option by which the 5.x start scripts select the Logback config file.
fn logback_option(name: &str) -> String {
    format!(" -Drmq.logback.configurationFile=\"${{ROCKETMQ_HOME}}/conf/rmq.{name}.logback.xml\"")
}

fn main_class(role: Role) -> (&'static str, &'static str) {
    match role {
        Role::NameServer => ("org.apache.rocketmq.namesrv.NamesrvStartup", "namesrv"),
        Role::Controller => ("org.apache.rocketmq.controller.ControllerStartup", "controller"),
        Role::Proxy => ("org.apache.rocketmq.proxy.ProxyStartup", "proxy"),
        Role::Broker | Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => {
            ("org.apache.rocketmq.broker.BrokerStartup", "broker")
        }
    }
}

/// Returns the effective `env` entry of this name.
fn env_entry<'a>(node: view::Container<'a>, name: &str) -> Option<&'a Node> {
    let entries = node.env();
    entries.iter().rev().find(|entry| entry.get("name").and_then(Node::as_str) == Some(name))
}
