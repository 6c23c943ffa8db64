//! The self-contained shell script that runs the collector in a Pod.

use crate::diagnostic::shell::shell_quote;
use crate::yaml;

const SCRIPT: &str = include_str!("../../agent/scripts/collect.sh");
const JAR: &[u8] = include_bytes!("../../agent/rmq-collector.jar");

/// The number of bytes that one line of 76 base64 characters encodes.
const BYTES_PER_LINE: usize = 57;

/// Returns the script for a toolbox Pod, whose environment has all settings.
pub fn toolbox_script() -> String {
    script(None, false)
}

/// Returns the collector's shell script, with the JAR and the options filled in for the `@JAR@` and `@OPTIONS@` lines.
/// Without `name_servers`, the script reads their addresses from its environment.
pub(crate) fn script(name_servers: Option<&str>, uses_tls: bool) -> String {
    let mut script = String::new();
    let mut push_line = |line: &str| script.extend([line, "\n"]);
    for line in SCRIPT.lines() {
        match line.trim() {
            "@JAR@" => JAR.chunks(BYTES_PER_LINE).for_each(|bytes| push_line(&yaml::to_base64(bytes))),
            "@OPTIONS@" => {
                if let Some(addresses) = name_servers {
                    push_line(&format!("RMQ_NAMESRV={}", shell_quote(addresses)));
                }
                if uses_tls {
                    push_line("RMQ_TLS=true");
                }
            }
            _ => push_line(line),
        }
    }
    script
}
