//! The Wasmtime configuration that compilation and execution share.
//!
//! Only xtask includes the compiler. It must agree with the launcher on every setting that affects machine code, and
//! Wasmtime checks this when it loads the file.

use wasmtime::Config;

/// Returns the configuration for compiling and running the guest.
pub fn config() -> Config {
    let mut config = Config::new();
    // Required for the CPU time limit.
    config.epoch_interruption(true);
    // WebAssembly backtraces are never shown, and their tables would be an eighth of the file.
    config.generate_address_map(false);
    config.wasm_backtrace_max_frames(None);
    // Windows requires unwind information.
    config.native_unwind_info(cfg!(windows));
    config
}
