//! The command line of the JVMs that `rmq` starts directly, so that the JVM is PID 1 and receives SIGTERM.

use std::collections::BTreeMap;

use super::pod::{ContainerSettings, Env};
use super::{agent, logback, tls};
use crate::cluster::naming::AGENT_MAIN_CLASS;
pub(super) use crate::cluster::naming::CONFIG_DIR;
use crate::cluster::{Cluster, ConfigEntry, Jvm, Process};
use crate::rocketmq::jvm;
use crate::rocketmq::properties;

/// The name of a per-Pod config file. The kubelet expands the variable.
pub(super) const POD_CONFIG_FILE: &str = "$(POD_NAME).conf";

/// The JVM's `user.home`, under which RocketMQ writes its logs and little else.
const USER_HOME: &str = "/home/rocketmq";

/// Returns the arguments after `java`, up to and including the main class. `extra_options` precede the user's options.
pub(super) fn arguments(
    cluster: &Cluster,
    process: &Process,
    extra_options: impl IntoIterator<Item = String>,
    main_class: &str,
) -> Vec<String> {
    let jvm = process.memory.jvm.as_ref();
    let options = jvm.map_or(&[][..], |jvm| &jvm.options);
    let mut arguments = Vec::new();
    if let Some(Jvm { heap, direct, .. }) = jvm {
        let heap_mib = **heap >> 20;
        let direct_mib = direct.as_ref().map(|bytes| **bytes >> 20);
        arguments.extend(["-Xms", "-Xmx"].map(|option| format!("{option}{heap_mib}m")));
        arguments.extend(direct_mib.map(|mib| format!("-XX:MaxDirectMemorySize={mib}m")));
    }
    let has_collector = options.iter().any(|option| jvm::selects_collector(option));
    arguments.extend((!has_collector).then(|| "-XX:+UseG1GC".to_owned()));
    arguments.extend(["-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData"].map(str::to_owned));
    // A recreated Pod has a new IP address. The JVM's default DNS cache TTL of 30 s is too long for controllers.
    arguments.push("-Dsun.net.inetaddr.ttl=5".to_owned());
    arguments.push(format!("-Duser.home={USER_HOME}"));
    arguments.push(format!("-Duser.timezone={}", cluster.values.timezone));
    arguments.extend(tls::server_jvm_options(cluster));
    arguments.push(logback::system_property(cluster, process.role));
    arguments.extend(extra_options);
    arguments.extend(super::members::lockout_option(cluster, process.role));
    arguments.extend(options.iter().cloned());
    arguments.extend(agent::jvm_option(cluster, process.role));
    arguments.extend(["-cp".to_owned(), class_path(cluster), main_class.to_owned()]);
    arguments
}

/// Makes the agent the main class of these [`arguments`]. It takes RocketMQ's main class as its first argument.
pub(super) fn start_through_agent(arguments: &mut Vec<String>) {
    arguments.insert(arguments.len() - 1, AGENT_MAIN_CLASS.to_owned());
}

/// Returns a container that runs Java with these arguments and reads this config file.
pub(super) fn server_container(
    cluster: &Cluster,
    mut args: Vec<String>,
    config_path: String,
    env: Env,
) -> ContainerSettings {
    args.extend(["-c".to_owned(), config_path]);
    let env = env.set("ROCKETMQ_HOME", &cluster.image.home);
    ContainerSettings { command: vec!["java".to_owned()], args, env, ..ContainerSettings::default() }
}

/// Sets `JAVA_TOOL_OPTIONS` for JVMs that a script or a user starts.
///
/// If the platform assigns the UID, the user has no home directory in the image. The options then set `user.home`, so
/// that `mqadmin` can write its log.
pub(super) fn with_tool_options(cluster: &Cluster, env: Env) -> Env {
    let home = (!cluster.values.pod_security.fixed_ids).then(|| format!("-Duser.home={USER_HOME}"));
    let options: Vec<String> = home.into_iter().chain(tls::client_jvm_options(cluster)).collect();
    if options.is_empty() { env } else { env.set("JAVA_TOOL_OPTIONS", &options.join(" ")) }
}

/// Returns the class path of the image.
pub(super) fn class_path(cluster: &Cluster) -> String {
    let home = &cluster.image.home;
    format!("{home}/conf:{home}/lib/*")
}

/// Returns a properties file with the generated settings, and then the user's, which replace them.
pub(super) fn config_text<'a>(
    generated: impl IntoIterator<Item = (&'a str, &'a str)>,
    overrides: &'a [ConfigEntry],
) -> String {
    let mut by_key = BTreeMap::new();
    by_key.extend(overrides.iter().map(|entry| (entry.key.as_str(), entry.value.as_str())));
    let mut lines: Vec<_> = generated.into_iter().filter(|(key, _)| !by_key.contains_key(key)).collect();
    lines.extend(by_key);
    properties::write(lines)
}
