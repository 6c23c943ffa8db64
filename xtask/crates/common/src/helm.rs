//! Runs Helm without the user's settings, plugins or cluster.

use std::ffi::OsStr;
use std::path::Path;
use std::process::{Command, Stdio};

/// Returns a command for Helm, or for a shell that runs it. Helm keeps its files in `data`, `config` and `cache` under
/// `home`. The command inherits no environment variable and no stdin.
pub fn isolated_command(program: impl AsRef<OsStr>, home: &Path) -> Command {
    let mut command = Command::new(program);
    command.env_clear().env("HOME", home).stdin(Stdio::null());
    for (variable, directory) in
        [("HELM_DATA_HOME", "data"), ("HELM_CONFIG_HOME", "config"), ("HELM_CACHE_HOME", "cache")]
    {
        command.env(variable, home.join(directory));
    }
    command
}
