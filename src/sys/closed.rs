//! Whether the caller has closed a standard stream, as `rmq render >&-` does.
//!
//! Before `main`, the runtime of Rust puts `/dev/null` into the place of a closed stream, and nobody can tell it from
//! one that the caller gave. So Linux is asked earlier. Elsewhere it stays unknown, and what is written is lost.

/// A standard stream, by its number.
#[derive(Clone, Copy)]
#[repr(u8)]
pub enum Stream {
    /// What is read.
    Stdin,
    /// What is written.
    Stdout,
}

#[cfg(target_os = "linux")]
mod linux {
    use std::fs::symlink_metadata;
    use std::io::ErrorKind;
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::Stream;

    static CLOSED: [AtomicBool; 2] = [AtomicBool::new(false), AtomicBool::new(false)];

    // SAFETY: the section holds functions of this type, which run before `main`; this one asks for names of files.
    #[expect(unsafe_code, reason = "there is no other way to run before the runtime")]
    #[used]
    #[unsafe(link_section = ".init_array")]
    static LOOK: extern "C" fn() = look;

    extern "C" fn look() {
        for (closed, name) in CLOSED.iter().zip(["/proc/self/fd/0", "/proc/self/fd/1"]) {
            let is_missing = symlink_metadata(name).is_err_and(|error| error.kind() == ErrorKind::NotFound);
            closed.store(is_missing && symlink_metadata("/proc/self/fd").is_ok(), Ordering::Relaxed);
        }
    }

    /// Returns true when the stream was closed before the program began.
    pub fn is_closed(stream: Stream) -> bool {
        CLOSED.get(stream as usize).is_some_and(|closed| closed.load(Ordering::Relaxed))
    }
}

#[cfg(target_os = "linux")]
pub use linux::is_closed;

/// Returns true when the host has nothing under the descriptor of a stream.
#[cfg(target_os = "wasi")]
#[expect(unsafe_code, reason = "every call of WASI is unsafe")]
pub fn is_closed(stream: Stream) -> bool {
    // SAFETY: the call takes no pointer of ours, and any number for a descriptor.
    unsafe { wasi::fd_fdstat_get(stream as wasi::Fd) }.is_err_and(|error| error == wasi::ERRNO_BADF)
}

/// Returns false: nobody can tell.
#[cfg(not(any(target_os = "linux", target_os = "wasi")))]
pub fn is_closed(_: Stream) -> bool {
    false
}
