//! The Extism ABI through which Helm calls the plugin. Data is exchanged in host memory, addressed by offset.
//!
//! **Invariant:** the exported function always returns. Helm crashes, or prints a stack trace instead of the error, if
//! the function panics, exits, or returns a non-zero code without an error message.

#![expect(unsafe_code, reason = "the compiler cannot check foreign imports or an export by name")]

// SAFETY: the names and types are those of Extism's kernel, which every version 1 host provides. No function receives
// a pointer into guest memory: offsets refer to host memory, and the host checks them.
#[link(wasm_import_module = "extism:host/env")]
unsafe extern "C" {
    safe fn input_length() -> u64;
    safe fn input_load_u8(offset: u64) -> u8;
    safe fn alloc(length: u64) -> u64;
    safe fn store_u8(offset: u64, byte: u8);
    safe fn output_set(offset: u64, length: u64);
    safe fn error_set(offset: u64);
}

/// The entry point that Helm calls for `helm rmq-wasm …`.
///
/// Helm requires the output to be a JSON object, but ignores its content.
// SAFETY: no other function of the module has this name.
#[unsafe(no_mangle)]
extern "C" fn helm_plugin_main() -> i32 {
    let input: Vec<u8> = (0..input_length()).map(|offset| input_load_u8(offset)).collect();
    match crate::run(&input) {
        Ok(()) => {
            let (offset, length) = copy_to_host("{}");
            output_set(offset, length);
            0
        }
        Err(summary) => {
            let (offset, _length) = copy_to_host(&summary);
            error_set(offset);
            1
        }
    }
}

/// Copies a string into host memory, and returns its offset and length.
fn copy_to_host(text: &str) -> (u64, u64) {
    let length = text.len() as u64;
    let start = alloc(length);
    (start..).zip(text.bytes()).for_each(|(offset, byte)| store_u8(offset, byte));
    (start, length)
}
