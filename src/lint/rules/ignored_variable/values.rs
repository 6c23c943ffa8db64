//! Checks `extraEnv`. `rmq` starts Java directly, without the image's start scripts.

use std::collections::BTreeSet;

use super::{CODE, JVM_KEYWORDS, is_config_key};
use crate::cluster::threads::runs_java_8;
use crate::cluster::{Cluster, Process};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, msg};
use crate::lint::shared::SERVER_ROLES;
use crate::yaml::Node;

pub(super) fn check(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for process in cluster.processes().filter(|process| SERVER_ROLES.contains(&process.role)) {
        let referenced = referenced_names(process);
        for (index, variable) in process.workload.extra_env.iter().enumerate() {
            let name = variable.get("name").and_then(Node::as_str).unwrap_or_default();
            let value = variable.get("value").and_then(Node::as_str).unwrap_or_default();
            if !referenced.contains(name)
                && let Some(help) = find_replacement(process, name, value)
            {
                let warning = Diagnostic::warning(CODE, msg!("`{}` has no effect on this server", name));
                let path = format!("{}.extraEnv[{index}].name", process.role.section());
                diagnostics.push(warning.at(variable.get("name").and_then(|node| node.location)).path(path).help(help));
            }
        }
    }
}

/// Returns the variables that an option or another variable uses as `$(NAME)`.
fn referenced_names(process: &Process) -> BTreeSet<&str> {
    let values = process.workload.extra_env.iter().filter_map(|variable| variable.get("value")?.as_str());
    let references = values.chain(process.user_jvm_options().flatten()).flat_map(|text| text.split("$(").skip(1));
    references.filter_map(|rest| rest.split(')').next()).collect()
}

/// Returns the values that do what a variable is meant to do; `None` if it has an effect, or has no known purpose.
fn find_replacement(process: &Process, name: &str, value: &str) -> Option<Message> {
    let section = process.role.section();
    let is_for_jvm = match name {
        "_JAVA_OPTIONS" | "RMQ_AGENT_HEAP" => false,
        "JDK_JAVA_OPTIONS" if runs_java_8(process) => true,
        // The heap options on the command line take precedence.
        "JAVA_TOOL_OPTIONS" | "JDK_JAVA_OPTIONS" => value.contains("-Xmx") || value.contains("-Xms"),
        "BROKER_MEM" => true,
        _ => JVM_KEYWORDS.iter().any(|keyword| name.to_ascii_uppercase().contains(keyword)),
    };
    if is_for_jvm {
        return Some(msg!("set `{}.jvm.heap` or `{}.jvm.options` instead", section, section));
    }
    is_config_key(name).then(|| msg!("set the key in `{}.config` instead", section))
}
