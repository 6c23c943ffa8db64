//! Build code that several tasks share. Child processes and the tool cache are in the crate `common`.

pub mod build;
pub mod npm;
pub mod platform;
pub mod wasm_opt;
