//! The host side of WASI preview 1, limited to the functions that `rmq` uses.
//!
//! There are no socket or process functions, and the clock always reads zero.
//! A guest that imports any other function fails to instantiate.

mod descriptors;
pub(crate) mod errno;
mod files;
mod functions;
mod live;
mod memory;

use std::fmt;

use wasmtime::{Engine, Linker, Module, Store, Trap};

use crate::Invocation;
use crate::args;
use crate::error::{LaunchError, format_on_one_line};
use crate::limits::{self, Limits, OutOfMemory};
use crate::view::FilesystemView;
use descriptors::Descriptors;
use live::LiveStream;

/// The state that the WASI functions share.
struct Host {
    invocation: Invocation,
    view: FilesystemView,
    descriptors: Descriptors,
    live: LiveStream,
    limits: Limits,
    /// The guest's linear memory; `None` until the guest is instantiated.
    memory: Option<wasmtime::Memory>,
}

/// The error that `proc_exit` returns to stop the guest. It holds the exit code.
#[derive(Debug)]
struct Exit(u32);

impl fmt::Display for Exit {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "exit code {}", self.0)
    }
}

impl std::error::Error for Exit {}

/// Runs the guest and returns its exit code.
///
/// # Errors
///
/// The guest fails to start, exceeds a limit, or traps.
pub fn run(engine: &Engine, module: &Module, invocation: &Invocation, limits: Limits) -> Result<u8, LaunchError> {
    let view = FilesystemView::new(args::path_args(invocation))?;
    let descriptors = Descriptors::new(view.preopen_count());
    let live = LiveStream::new(args::live_request(invocation));
    let host = Host { invocation: invocation.clone(), view, descriptors, live, limits, memory: None };
    let mut store = Store::new(engine, host);
    store.limiter(|host| &mut host.limits);
    // `enforce_cpu_limit` increments the epoch once, which reaches this deadline and interrupts the guest.
    store.set_epoch_deadline(1);
    let mut linker = Linker::new(engine);
    functions::define_wasi_imports(&mut linker).map_err(|error| LaunchError::from_engine(&error))?;
    let instance = linker.instantiate(&mut store, module).map_err(|error| LaunchError::from_engine(&error))?;
    store.data_mut().memory = instance.get_memory(&mut store, "memory");
    let start =
        instance.get_typed_func::<(), ()>(&mut store, "_start").map_err(|error| LaunchError::from_engine(&error))?;
    limits::enforce_cpu_limit(engine, limits.cpu_seconds);
    match start.call(&mut store, ()) {
        Ok(()) => Ok(0),
        Err(error) => exit_code(&error, limits),
    }
}

/// Returns the exit code if the guest called `proc_exit`, and otherwise describes the trap.
fn exit_code(error: &wasmtime::Error, limits: Limits) -> Result<u8, LaunchError> {
    const MIB: usize = 1024 * 1024;
    if let Some(Exit(code)) = error.downcast_ref() {
        return Ok(u8::try_from(*code).unwrap_or(LaunchError::EXIT_CODE));
    }
    let message = match error.downcast_ref() {
        _ if error.is::<OutOfMemory>() => {
            format!("the command exceeded the sandbox memory limit of {} MiB", limits.memory_bytes / MIB)
        }
        Some(Trap::Interrupt) => format!("the command exceeded the sandbox CPU time limit of {} s", limits.cpu_seconds),
        Some(Trap::StackOverflow) => "the input is nested too deeply for the sandbox".to_owned(),
        _ => format!("rmq crashed, which is a bug: {}", format_on_one_line(error)),
    };
    Err(LaunchError::new(format!("{message}; use the native `rmq`")))
}
