//! Recognizes `rmq`'s agent in manifests: the JAR and scripts that `rmq` mounts into RocketMQ Pods.

use crate::cluster::naming::{AGENT_DIR, AGENT_JAR};

/// Returns the file name if `path` is in the agent's mount directory. That directory has a numeric suffix if the Pod
/// already uses the default path.
pub(crate) fn mounted_file_name(path: &str) -> Option<&str> {
    let (directory_suffix, name) = path.strip_prefix(AGENT_DIR)?.split_once('/')?;
    directory_suffix.chars().all(|ch| ch == '-' || ch.is_ascii_digit()).then_some(name)
}

/// If `argument` is the `-javaagent:` option that loads the agent, returns the part before `=`.
pub(crate) fn jvm_option(argument: &str) -> Option<&str> {
    argument
        .split('=')
        .next()
        .filter(|option| option.strip_prefix("-javaagent:").and_then(mounted_file_name) == Some(AGENT_JAR))
}

/// If `command_line` runs the agent's `run.sh`, returns the arguments of that script.
pub(crate) fn arguments<'a, I: Iterator<Item = &'a str>>(mut command_line: I) -> Option<I> {
    let shell = command_line.next()?;
    if shell != "bash" {
        return None;
    }
    let script_path = command_line.next()?;
    let script_name = mounted_file_name(script_path)?;
    (script_name == "run.sh").then_some(command_line)
}

/// Returns the tasks that the argument after `watch` disables. `--tasks=` lists the enabled tasks. Earlier releases
/// passed a list of the disabled ones.
pub(crate) fn disabled_tasks(argument: &str) -> Vec<&'static str> {
    let mut tasks = vec!["election", "copying", "masters", "epochs"];
    tasks.retain(|task| argument.split([' ', '=', ',']).any(|word| word == *task) != argument.starts_with("--tasks="));
    tasks
}

/// Removes the `forward` flag from the agent's JVM option. Returns `None` if the option lacks it.
pub(crate) fn strip_forwarding(option: &str) -> Option<&str> {
    option.strip_suffix(",forward")
}
