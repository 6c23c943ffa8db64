//! The `kubectl-rmq` binary, which is also installed as `rmq-post-renderer`.

use std::process::ExitCode;

/// Replaces musl's default allocator, which maps and unmaps memory repeatedly while the module loads.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: dlmalloc::GlobalDlmalloc = dlmalloc::GlobalDlmalloc;

fn main() -> ExitCode {
    rmq_launcher::main()
}
