//! The heap, logs and config files of the two Spring Boot applications: RocketMQ Dashboard and the exporter.

use super::metadata::{Metadata, StringMap};
use super::network::{self, ConfigMapFile};
use super::pod::{self, Env};
use super::{Object, ObjectRenderer, logback, tls};
use crate::cluster::agent::unique_name;
use crate::cluster::{Cluster, Process, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence};
use crate::yaml::{self, Node};

const LOGBACK_FILE: &str = "logback.xml";

const MIB: u64 = 1024 * 1024;
/// The maximum heap without a memory limit. The JVM's own default is a quarter of the node's memory.
const DEFAULT_HEAP_MIB: u64 = 1024;
/// The heap that the JVM itself chooses in a small container.
const SMALL_HEAP_MIB: u64 = 128;
/// The memory that is reserved for classes, compiled code, threads and buffers.
const NON_HEAP_MIB: u64 = 384;

/// The variables in which a user can pass JVM options.
const JVM_OPTION_VARIABLES: [&str; 3] = ["JAVA_OPTS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"];
/// Substrings of the JVM options that size the heap.
const HEAP_OPTIONS: [&str; 4] = ["-Xms", "-Xmx", "HeapSize=", "-XX:MaxRAM"];

/// The files in an application's ConfigMap, and their volume.
pub(super) struct ConfigFiles<'a> {
    process: &'a Process,
    config_map_name: String,
    volume_name: String,
    directory: String,
    files: Vec<ConfigMapFile>,
    /// The volume's `items`, which give each file its path.
    items: Vec<yaml::Value>,
}

impl<'a> ConfigFiles<'a> {
    /// Starts with a Logback file that logs only to stdout. The images' own log files can exceed the size limit of
    /// `/tmp`, which evicts the Pod.
    pub(super) fn new(
        cluster: &Cluster,
        process: &'a Process,
        deployment: &str,
        renderer: &mut ObjectRenderer,
    ) -> Result<Self, Diagnostics> {
        let workload = &process.workload;
        let mut files = Self {
            process,
            config_map_name: naming::spring_boot_config_map(deployment),
            volume_name: unique_name("rmq-config", &field_values(&workload.extra_volumes, "name")),
            directory: unique_name("/etc/rmq-config", &field_values(&workload.extra_volume_mounts, "mountPath")),
            files: Vec::new(),
            items: Vec::new(),
        };
        files.add(LOGBACK_FILE, renderer.templates.render("spring-boot-logback.xml.j2", logback::settings(cluster))?);
        Ok(files)
    }

    /// Adds a file. `path` is relative to the volume.
    pub(super) fn add(&mut self, path: &str, text: String) {
        let name = path.replace('/', "-");
        self.items.push(mapping([("key", name.as_str().into()), ("path", path.into())]));
        self.files.push(ConfigMapFile { name, text });
    }

    /// Returns the container's path for a path in the volume.
    pub(super) fn absolute_path(&self, path: &str) -> String {
        format!("{}/{path}", self.directory)
    }

    pub(super) fn volume(&self) -> yaml::Value {
        let source = mapping([("name", self.config_map_name.as_str().into()), ("items", sequence(self.items.clone()))]);
        mapping([("name", self.volume_name.as_str().into()), ("configMap", source)])
    }

    pub(super) fn mount(&self) -> yaml::Value {
        pod::read_only_mount(&self.volume_name, &self.directory)
    }

    /// Returns a mount of the file `name` in `directory`, unless the user mounts a file at that path.
    pub(super) fn file_mount(&self, directory: &str, name: &str) -> Option<yaml::Value> {
        let path = format!("{directory}/{name}");
        for user_path in field_values(&self.process.workload.extra_volume_mounts, "mountPath") {
            if user_path.trim_end_matches('/') == path {
                return None;
            }
        }
        Some(pod::file_mount(&self.volume_name, path, name))
    }

    pub(super) fn checksum_annotation(&self) -> StringMap {
        network::checksum_annotation(&self.files)
    }

    pub(super) fn into_config_map(self, cluster: &Cluster) -> Result<Object, Diagnostics> {
        let meta = Metadata::new(cluster, Component::Part(self.process.role), self.config_map_name);
        network::config_map(meta, self.files)
    }
}

/// Returns the value of `JAVA_TOOL_OPTIONS`.
pub(super) fn jvm_options(cluster: &Cluster, files: &ConfigFiles<'_>) -> String {
    let mut options = vec!["-Duser.home=/tmp".to_owned(), format!("-Duser.timezone={}", cluster.values.timezone)];
    options.extend(generated_heap_mib(files.process).map(|heap| format!("-Xmx{heap}m")));
    // TCP probes still pass when the heap is exhausted.
    options.push("-XX:+ExitOnOutOfMemoryError".to_owned());
    // The embedded RocketMQ client has its own log files. A 4.9 client reads the first option, a 5.x client the second.
    options.push("-Drocketmq.client.logUseSlf4j=true".to_owned());
    options.push(format!("-Drmq.logback.configurationFile={}", files.absolute_path(LOGBACK_FILE)));
    // The Dashboard does not apply its own TLS setting to the clients that it creates for ACL users.
    options.extend(tls::client_jvm_options(cluster));
    options.join(" ")
}

/// Selects the rendered Logback file, unless the user's `extraEnv` selects another one.
pub(super) fn with_logging_env(cluster: &Cluster, files: &ConfigFiles<'_>, env: Env) -> Env {
    let extra_env = &files.process.workload.extra_env;
    let env = env.set_default("LOGGING_CONFIG", &files.absolute_path(LOGBACK_FILE), extra_env);
    if cluster.values.logs.is_json() { env.set_default("SPRING_MAIN_BANNERMODE", "off", extra_env) } else { env }
}

/// Returns the heap of a Spring Boot application, unless the user's `extraEnv` may size it.
pub(crate) fn generated_heap_mib(process: &Process) -> Option<u64> {
    (!may_have_user_heap(process)).then(|| heap_mib(process))
}

fn heap_mib(process: &Process) -> u64 {
    let resources = &process.memory.resources;
    if let Some(limit) = resources.limits.get("memory") {
        let limit = limit.units() / MIB;
        // Kubernetes treats a limit of zero as no limit.
        if limit > 0 {
            return limit.saturating_sub(NON_HEAP_MIB).max(SMALL_HEAP_MIB).min(limit / 2);
        }
    }
    match resources.requests.get("memory") {
        Some(request) => DEFAULT_HEAP_MIB.max(request.units() / MIB / 2),
        None => DEFAULT_HEAP_MIB,
    }
}

/// Returns true if `extraEnv` may size the heap. An added `-Xmx` would override `-XX:MaxRAMPercentage`, and the JVM
/// exits if `-Xms` exceeds it.
fn may_have_user_heap(process: &Process) -> bool {
    for variable in &process.workload.extra_env {
        let name = variable.get("name").and_then(Node::as_str).unwrap_or_default();
        if !JVM_OPTION_VARIABLES.contains(&name) {
            continue;
        }
        let value = variable.get("value").and_then(Node::as_str).unwrap_or_default();
        if variable.get("valueFrom").is_some() || HEAP_OPTIONS.iter().any(|option| value.contains(option)) {
            return true;
        }
    }
    false
}

/// Returns the string field `key` of each item, such as the names of volumes.
pub(super) fn field_values<'a>(items: &'a [Node], key: &str) -> Vec<&'a str> {
    items.iter().filter_map(|item| item.get(key)?.as_str()).collect()
}
