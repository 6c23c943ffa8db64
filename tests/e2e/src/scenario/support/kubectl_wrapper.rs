//! A `kubectl` that serves `exec` and `logs`, which the simulated kubelet does not.

use std::ffi::OsStr;
use std::fmt::Write as _;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::kubelet::container::log_path;
use crate::kubelet::pods::PodHandle;
use crate::testbed::Testbed;

/// Finds the verb, the Pod and the container. After it, `$@` is the command to run in the container.
const PARSE_ARGUMENTS: &str = r#"#!/bin/bash
all=("$@") namespace=default verb= target= container= lines=+1
while (($#)); do
  case $1 in
  -n) namespace=$2 && shift ;;
  --namespace=*) namespace=${1#*=} ;;
  -c) container=$2 && shift ;;
  --tail=*) lines=${1#*=} ;;
  --) shift && break ;;
  -*) ;;
  *) [ -z "$verb" ] && verb=$1 || target=${target:-${1#pod/}} ;;
  esac
  shift
done
case "$verb $namespace $target $container" in
"#;

/// Writes the program `kubectl` into `dir`. It knows the containers that exist now.
pub fn install(testbed: &Testbed, namespace: &str, dir: &Path) -> Result<()> {
    let log_dir = std::path::absolute(testbed.kubelet.log_dir())?;
    let mut script = PARSE_ARGUMENTS.to_owned();
    for pod in testbed.kubelet.pods(namespace).iter().filter(|pod| !pod.is_deleted()) {
        for (container, handle) in pod.snapshot().containers {
            let log = log_path(&log_dir, namespace, &pod.name, &container);
            let logs = patterns("logs", pod, &container);
            writeln!(script, "{logs}) exec tail -n \"$lines\" {} ;;", shell_quote(log.as_os_str()))?;

            if let Some(command) = handle.exec(&["env".to_owned()]) {
                let exec = patterns("exec", pod, &container);
                writeln!(script, "{exec}) exec env -i {} \"$@\" ;;", to_shell_command(&command))?;
            }
        }
    }
    script.push_str("exec\\ * | logs\\ *) echo \"no such container: $target $container\" >&2 && exit 1 ;;\nesac\n");
    writeln!(script, "exec {} \"${{all[@]}}\"", shell_quote(testbed.tools.kubernetes.join("kubectl").as_os_str()))?;

    let program = dir.join("kubectl");
    fs::write(&program, script)?;
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).context("cannot make it a program")
}

/// Returns the `case` patterns for a container. A Pod is named after its main container, which is the default.
fn patterns(verb: &str, pod: &PodHandle, container: &str) -> String {
    let namespace = &pod.namespace;
    let mut targets = vec![format!("{} {container}", pod.name)];
    if let Some((release, _)) = pod.name.split_once(&format!("-{container}-")) {
        targets.push(format!("{} ", pod.name));
        targets.push(format!("deploy/{release}-{container} "));
    }
    targets.iter().map(|target| format!("'{verb} {namespace} {target}'")).collect::<Vec<_>>().join(" | ")
}

/// Formats a command as one shell line: its environment variables, its program, and its arguments.
fn to_shell_command(command: &Command) -> String {
    let mut tokens = Vec::new();
    for (name, value) in command.get_envs() {
        if let Some(value) = value {
            tokens.push(format!("{}={}", name.display(), shell_quote(value)));
        }
    }
    tokens.push(shell_quote(command.get_program()));
    tokens.extend(command.get_args().map(shell_quote));
    tokens.join(" ")
}

pub fn shell_quote(text: &OsStr) -> String {
    format!("'{}'", text.to_string_lossy().replace('\'', "'\\''"))
}
