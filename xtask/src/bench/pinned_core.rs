//! Restricts a benchmark to one CPU core.

use anyhow::Result;
use nix::sched::{CpuSet, sched_getaffinity, sched_getcpu, sched_setaffinity};
use nix::unistd::Pid;

const THIS_THREAD: Pid = Pid::from_raw(0);

/// Keeps this thread and the processes that it starts on the current core, until it is dropped.
pub struct PinnedCore {
    previous: CpuSet,
}

impl PinnedCore {
    pub fn new() -> Result<Self> {
        let previous = sched_getaffinity(THIS_THREAD)?;
        let mut current = CpuSet::new();
        current.set(sched_getcpu()?)?;
        sched_setaffinity(THIS_THREAD, &current)?;
        Ok(Self { previous })
    }
}

impl Drop for PinnedCore {
    fn drop(&mut self) {
        let _ = sched_setaffinity(THIS_THREAD, &self.previous);
    }
}
