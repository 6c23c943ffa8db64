//! Detects whether the caller closed a standard stream, as in `rmq render >&-`.
//!
//! Before `main`, the Rust runtime reopens closed streams as `/dev/null`. A closed stream then looks like a redirected
//! one. On Linux, the check therefore runs before the runtime starts. On other native targets, output to a closed
//! stream is silently lost.

/// A standard stream. The discriminant is its file descriptor.
#[derive(Clone, Copy)]
#[repr(u8)]
pub enum Stream {
    /// Standard input.
    Stdin,
    /// Standard output.
    Stdout,
}

#[cfg(target_os = "linux")]
mod linux {
    use std::fs::symlink_metadata;
    use std::io::ErrorKind;
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::Stream;

    /// Whether standard input and standard output were closed at startup, indexed by file descriptor.
    static CLOSED: [AtomicBool; 2] = [AtomicBool::new(false), AtomicBool::new(false)];

    // SAFETY: `.init_array` holds functions of this type, which run before `main`. This one only reads file metadata.
    #[expect(unsafe_code, reason = "there is no other way to run before the runtime")]
    #[used]
    #[unsafe(link_section = ".init_array")]
    static DETECT_CLOSED: extern "C" fn() = detect_closed;

    /// Records in `CLOSED` whether stdin and stdout are closed. Runs before the Rust runtime reopens them.
    extern "C" fn detect_closed() {
        for (closed, name) in CLOSED.iter().zip(["/proc/self/fd/0", "/proc/self/fd/1"]) {
            let is_missing = symlink_metadata(name).is_err_and(|error| error.kind() == ErrorKind::NotFound);
            // Without a mounted `/proc`, a missing entry does not mean that the stream is closed.
            closed.store(is_missing && symlink_metadata("/proc/self/fd").is_ok(), Ordering::Relaxed);
        }
    }

    /// Returns true if the stream was closed when the program started.
    pub fn is_closed(stream: Stream) -> bool {
        CLOSED.get(stream as usize).is_some_and(|closed| closed.load(Ordering::Relaxed))
    }
}

#[cfg(target_os = "linux")]
pub use linux::is_closed;

/// Returns true if the stream's file descriptor is not open in the WASI host.
#[cfg(target_os = "wasi")]
#[expect(unsafe_code, reason = "all WASI calls are unsafe")]
pub fn is_closed(stream: Stream) -> bool {
    // SAFETY: the call takes no pointers from this code, and accepts any number as a file descriptor.
    unsafe { wasi::fd_fdstat_get(stream as wasi::Fd) }.is_err_and(|error| error == wasi::ERRNO_BADF)
}

/// Returns false, because a closed stream cannot be detected on this platform.
#[cfg(not(any(target_os = "linux", target_os = "wasi")))]
pub fn is_closed(_: Stream) -> bool {
    false
}
