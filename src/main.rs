//! The `rmq` binary. The implementation is in `rmq::cli`.

/// Replaces musl's default allocator, which doubles the run time of `rmq`.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: dlmalloc::GlobalDlmalloc = dlmalloc::GlobalDlmalloc;

fn main() -> std::process::ExitCode {
    rmq::cli::main()
}
