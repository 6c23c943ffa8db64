//! The `kubectl-rmq` binary, which is also installed as `rmq-post-renderer`.

use std::process::ExitCode;

fn main() -> ExitCode {
    rmq_launcher::main()
}
