//! The Wasmtime configuration that compilation and execution share.
//!
//! Only xtask includes Wasmtime's compiler. The compiler and the launcher must agree on every setting that affects
//! machine code, and Wasmtime checks this when it loads `rmq.cwasm`.

use wasmtime::Config;

/// Returns the configuration for compiling and running the guest.
pub fn config() -> Config {
    let mut config = Config::new();
    // Required for the CPU time limit.
    config.epoch_interruption(true);
    // WebAssembly backtraces are never shown, and their address maps would make up an eighth of `rmq.cwasm`.
    config.generate_address_map(false);
    config.debug_symbols(false);
    config.wasm_backtrace_max_frames(None);
    // Windows requires unwind information.
    config.native_unwind_info(cfg!(windows));
    config
}
