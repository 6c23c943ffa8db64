//! Runs `rmq.cwasm` in a sandbox that can access only the files named on the command line. `rmq.cwasm` is stored in the
//! launcher's directory.
//!
//! **Invariant:** the accessible paths and the kubectl calls of `--live` are derived from the invocation alone, before
//! the guest runs. The guest has no imports for the network or processes, and its clock stands still.

mod args;
pub mod artifact;
pub mod engine;
mod error;
mod host;
pub mod limits;
mod view;

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use rmq::output::helm4;
use wasmtime::Engine;

pub use error::LaunchError;
pub use host::run;

/// The arguments and environment of the guest.
#[derive(Clone, Debug, Default)]
pub struct Invocation {
    /// The arguments, starting with the program name.
    pub args: Vec<OsString>,
    /// The environment variables that the guest can read.
    pub environment: Vec<(OsString, OsString)>,
}

/// Runs the guest with the arguments of this process, and returns its exit code.
pub fn main() -> ExitCode {
    let args: Vec<OsString> = std::env::args_os().collect();
    let name = args.first().map_or_else(|| "rmq".to_owned(), |arg| display_name(arg));
    let is_helm4 = helm4::strip_flag(&args).is_some();
    match launch(args) {
        Ok(code) => ExitCode::from(code),
        Err(error) => {
            error.print(&name);
            let is_shown_by_helm = is_helm4 && error.print_for_helm4(&name).is_ok();
            if is_shown_by_helm { ExitCode::SUCCESS } else { ExitCode::from(LaunchError::EXIT_CODE) }
        }
    }
}

fn launch(args: Vec<OsString>) -> Result<u8, LaunchError> {
    let engine = Engine::new(&engine::config()).map_err(|error| LaunchError::from_engine(&error))?;
    let module = artifact::load(&engine, &artifact_path()?)?;
    run(&engine, &module, &Invocation::from_process(args), limits::Limits::default())
}

impl Invocation {
    /// Builds the invocation from `args` and the environment variables that `rmq` reads. Inserts the `post-render`
    /// subcommand if the program name implies it.
    fn from_process(mut args: Vec<OsString>) -> Self {
        let is_post_renderer = args.first().is_some_and(|arg| program_stem(arg) == Some(POST_RENDERER_PROGRAM));
        if is_post_renderer && args.get(1).is_none_or(|arg| arg != POST_RENDER_SUBCOMMAND) {
            args.insert(1, POST_RENDER_SUBCOMMAND.into());
        }
        let environment =
            args::env_variable_names().filter_map(|name| Some((name.into(), std::env::var_os(name)?))).collect();
        Self { args, environment }
    }
}

/// The program name under which Helm runs the post-renderer.
const POST_RENDERER_PROGRAM: &str = "rmq-post-renderer";
const POST_RENDER_SUBCOMMAND: &str = "post-render";

fn program_stem(arg: &OsStr) -> Option<&str> {
    Path::new(arg).file_stem().and_then(OsStr::to_str)
}

/// Returns the command as the user types it, such as `kubectl rmq`.
fn display_name(arg: &OsStr) -> String {
    let stem = program_stem(arg).unwrap_or("rmq");
    stem.strip_prefix("kubectl-").map_or_else(|| stem.to_owned(), |plugin| format!("kubectl {plugin}"))
}

/// Returns the path of `rmq.cwasm` next to the launcher. Resolves symlinks, because krew runs the launcher through one.
fn artifact_path() -> Result<PathBuf, LaunchError> {
    let program = std::env::current_exe().and_then(std::fs::canonicalize);
    let program =
        program.map_err(|error| LaunchError::new(format!("cannot determine the path of this executable: {error}")))?;
    Ok(program.with_file_name(artifact::FILE_NAME))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guest_args(command_line: &[&str]) -> Vec<OsString> {
        Invocation::from_process(command_line.iter().map(OsString::from).collect()).args
    }

    #[test]
    fn post_renderer_name_implies_the_subcommand() {
        for (command_line, expected) in [
            (&["/a/kubectl-rmq", "render"][..], &["/a/kubectl-rmq", "render"][..]),
            (&["/a/rmq-post-renderer", "--harden"], &["/a/rmq-post-renderer", "post-render", "--harden"]),
            (&["rmq-post-renderer", "post-render", "-"], &["rmq-post-renderer", "post-render", "-"]),
            (&["rmq-post-renderer.exe"], &["rmq-post-renderer.exe", "post-render"]),
            (&[], &[]),
        ] {
            assert_eq!(guest_args(command_line), expected);
        }
    }

    #[test]
    fn errors_use_the_name_that_the_user_typed() {
        for (arg, expected) in [("/a/kubectl-rmq", "kubectl rmq"), ("rmq-post-renderer", POST_RENDERER_PROGRAM)] {
            assert_eq!(display_name(OsStr::new(arg)), expected);
        }
    }
}
