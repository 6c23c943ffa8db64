//! The Logback configuration of the servers: size-limited files, and standard output.
//!
//! RocketMQ 4.9 reads `ROCKETMQ_HOME/conf/logback_*.xml`. RocketMQ 5 gets the file's path from a system property.

use minijinja::{Value, context};

use super::java::CONFIG_DIR;
use super::network::ConfigMapFile;
use super::pod;
use crate::cluster::{Cluster, Role};
use crate::diagnostic::Diagnostics;
use crate::render::ObjectRenderer;
use crate::render::subtree::{sequence, subtree};
use crate::yaml;

/// The number of rotated log files to keep.
const MAX_ROTATED_FILES: u64 = 7;

/// The noisy loggers of RocketMQ 5. `RocketmqRemoting` writes four lines per connection, including probes. The others
/// write dozens of lines a second while idle (measured on 5.1.4).
const CHATTY_LOGGERS: [&str; 5] =
    ["RocketmqColdCtr", "RocketmqPop", "RocketmqRemoting", "RocketmqTraffic", "RocketmqWaterMark"];

/// Hides the signatures in logged requests and logins. A signature does not expire, so a reader could reuse it.
const SIGNATURE_MASK: (&str, &str) = (r"(Signature\x22? ?[=:] ?\x22?)[\w+/=]+", "$1***");

/// The regular expressions and replacements that turn any text into the content of a JSON string. The images have no
/// JSON encoder, and a replacement cannot compute a code point, so other control characters become spaces.
const JSON_ESCAPES: [(&str, &str); 4] =
    [(r"([\x22\x5c])", r"\\$1"), (r"\x0d?\x0a", r"\\n"), (r"\x09", r"\\t"), (r"[\x00-\x1f]", r"\ ")];

fn replace(pattern: &str, (regex, replacement): (&str, &str)) -> String {
    format!("%replace({pattern}){{'{regex}','{replacement}'}}")
}

fn text_pattern() -> String {
    format!("%d{{yyyy-MM-dd HH:mm:ss.SSS}} %-5p [%t] %c{{0}} - {}%nopex", replace("%m%n%ex", SIGNATURE_MASK))
}

/// Returns the pattern for one JSON object per event. The agent's `JsonLines` prints the same fields.
fn json_pattern() -> String {
    let mut pattern = r#"{"time":"%d{"yyyy-MM-dd'T'HH:mm:ss.SSSXXX"}","level":"%p""#.to_owned();
    let [message, exception] = ["%m", "%ex"].map(|word| replace(word, SIGNATURE_MASK));
    for (field, word) in [("thread", "%t"), ("logger", "%c"), ("message", &message), ("exception", &exception)] {
        let value = JSON_ESCAPES.into_iter().fold(word.to_owned(), |value, escape| replace(&value, escape));
        pattern.extend([",\"", field, "\":\"", &value, "\""]);
    }
    pattern + "}%nopex%n"
}

/// Returns the template variables for `logs.level` and `logs.format`.
pub(super) fn settings(cluster: &Cluster) -> Value {
    let level = &*cluster.values.logs.level.to_ascii_uppercase();
    let json = cluster.values.logs.is_json();
    context! {
        level,
        quiet_level => if level == "ERROR" { level } else { "WARN" },
        debug => level == "DEBUG",
        json,
        // Neither pattern contains a character that XML text must escape.
        pattern => Value::from_safe_string(if json { json_pattern() } else { text_pattern() }),
    }
}

fn file_name(cluster: &Cluster, role: Role) -> String {
    let name = role.label();
    if cluster.version.is_v5() { format!("rmq.{name}.logback.xml") } else { format!("logback_{name}.xml") }
}

/// Returns the Logback file. It limits the logs to half of the volume's size limit, because the kubelet evicts a Pod
/// that exceeds the limit.
pub(super) fn render_config_file(
    cluster: &Cluster,
    role: Role,
    renderer: &mut ObjectRenderer,
) -> Result<ConfigMapFile, Diagnostics> {
    // The template limits these loggers to warnings and errors.
    let mut quiet = if cluster.version.is_v5() { CHATTY_LOGGERS.to_vec() } else { Vec::new() };
    // A proxy logs the length of each of its queues every three seconds.
    quiet.extend((role == Role::Proxy).then_some("RocketmqProxyWatermark"));
    let context = context! {
        name => role.label(),
        old_files => MAX_ROTATED_FILES,
        file_kilobytes => *cluster.log_size_limit / 2 / (MAX_ROTATED_FILES + 1) / 1024,
        stdout => cluster.values.logs.stdout,
        // `counts` adds the error log that the liveness probe of a controller reads to detect miscounted epochs.
        counts => role == Role::Controller || (role == Role::NameServer && cluster.has_embedded_controllers()),
        quiet,
        audit => cluster.acl.is_some() && matches!(role, Role::Broker | Role::Proxy),
        ..settings(cluster)
    };
    let text = renderer.templates.render("logback.xml.j2", context)?;
    Ok(ConfigMapFile { name: file_name(cluster, role), text })
}

/// Returns the mount that puts the Logback file where RocketMQ 4.9 looks for it. RocketMQ 5 needs no such mount.
pub(super) fn mount(cluster: &Cluster, role: Role) -> Value {
    if cluster.version.is_v5() {
        return subtree(yaml::Value::Null);
    }
    let name = file_name(cluster, role);
    subtree(sequence([pod::file_mount("config", format!("{}/conf/{name}", cluster.image.home), &name)]))
}

/// Returns the system property that makes both the server and its embedded client use this configuration.
pub(super) fn system_property(cluster: &Cluster, role: Role) -> String {
    if cluster.version.is_v5() {
        format!("-Drmq.logback.configurationFile={CONFIG_DIR}/{}", file_name(cluster, role))
    } else {
        "-Drocketmq.client.logUseSlf4j=true".to_owned()
    }
}
