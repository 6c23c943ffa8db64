//! The memory and CPU time limits of the sandbox.

use std::fmt;
use std::time::Duration;

use cpu_time::ProcessTime;
use wasmtime::{Engine, ResourceLimiter};

/// The resource limits of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum size of guest memory.
    pub memory_bytes: usize,
    /// The maximum CPU time of this process.
    pub cpu_seconds: u64,
}

impl Default for Limits {
    fn default() -> Self {
        const GIB: usize = 1024 * 1024 * 1024;
        Self { memory_bytes: GIB, cpu_seconds: 60 }
    }
}

/// The guest exceeded its memory limit.
#[derive(Debug)]
pub(crate) struct OutOfMemory;

impl fmt::Display for OutOfMemory {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("out of memory")
    }
}

impl std::error::Error for OutOfMemory {}

impl ResourceLimiter for Limits {
    fn memory_growing(&mut self, _: usize, desired: usize, _: Option<usize>) -> wasmtime::Result<bool> {
        if desired > self.memory_bytes { Err(OutOfMemory.into()) } else { Ok(true) }
    }

    fn memory_grow_failed(&mut self, _: wasmtime::Error) -> wasmtime::Result<()> {
        Err(OutOfMemory.into())
    }

    fn table_growing(&mut self, _: usize, _: usize, _: Option<usize>) -> wasmtime::Result<bool> {
        Ok(true)
    }
}

/// How often the CPU time is checked.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Starts a thread that interrupts the guest once this process has used `cpu_seconds` of CPU time.
///
/// Wall-clock time is not limited: the guest may wait for a prompt, a pager, a slow pipe or a busy CPU.
pub(crate) fn enforce_cpu_limit(engine: &Engine, cpu_seconds: u64) {
    let (engine, limit) = (engine.clone(), Duration::from_secs(cpu_seconds));
    std::thread::spawn(move || {
        loop {
            std::thread::sleep(POLL_INTERVAL);
            if ProcessTime::try_now().is_ok_and(|now| now.as_duration() >= limit) {
                // The next epoch is the guest's deadline, at which Wasmtime interrupts it.
                engine.increment_epoch();
                return;
            }
        }
    });
}
