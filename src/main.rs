//! The `rmq` binary. The implementation is in `rmq::cli`.

/// Replaces musl's allocator, with which `rmq` takes twice as long.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: dlmalloc::GlobalDlmalloc = dlmalloc::GlobalDlmalloc;

fn main() -> std::process::ExitCode {
    rmq::cli::main()
}
