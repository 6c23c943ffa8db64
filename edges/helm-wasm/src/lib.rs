//! `rmq` as a WebAssembly plugin for Helm 4: the CLI in a sandbox with standard streams and no file access.
//!
//! Helm calls one function and passes the arguments as JSON. All other I/O uses WASI.

// Helm can only load the WASI build.
#![cfg(target_os = "wasi")]

mod extism;

use std::ffi::OsString;

use rmq::cli::{self, Caller, NoFileAccess};
use serde::Deserialize;

/// The plugin name in packaging/rmq-wasm.plugin.yaml.
const PLUGIN: &str = "rmq-wasm";

/// The error text for file arguments. Helm preopens no directory for the plugin.
const NO_FILE_ACCESS: NoFileAccess = NoFileAccess {
    reason: "Helm gives this plugin no file access",
    read: "pass the values on stdin: `helm rmq-wasm render -f - < values.yaml`",
    write: "omit the output path and redirect stdout: `helm rmq-wasm … > FILE`",
    note: "Helm gives this plugin no file access: pass values with `-f - < values.yaml`, and read the output from \
         stdout.\nHelm exits with code 1 where rmq exits with code 2 or 3.",
};

/// The input that Helm passes to the plugin.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Input {
    extra_args: Vec<String>,
}

/// Runs the CLI. On failure, returns a one-line summary for Helm to print.
///
/// The CLI has already written the details to stderr.
fn run(input: &[u8]) -> Result<(), String> {
    let input: Input =
        serde_json::from_slice(input).map_err(|error| format!("cannot parse the plugin input from Helm: {error}"))?;
    let args: Vec<OsString> = [PLUGIN.to_owned()].into_iter().chain(input.extra_args).map(OsString::from).collect();
    cli::declare_no_file_access(NO_FILE_ACCESS);
    match cli::run(&args, Caller::helm(PLUGIN)) {
        0 => Ok(()),
        code => Err(format!("rmq exited with code {code}; see the output above")),
    }
}
