//! I/O that is specific to WASI. There, a file is accessible only inside a directory that the host has preopened.

use std::io::{Error, ErrorKind};

/// Preopened directories get the file descriptors after the three standard streams.
const FIRST_PREOPEN: wasi::Fd = 3;

/// Returns true if the error is for a path outside of all preopened directories, whether or not that path exists.
pub(super) fn is_outside_sandbox(error: &Error) -> bool {
    match error.raw_os_error() {
        Some(code) => u16::try_from(code).is_ok_and(|code| code == wasi::ERRNO_NOTCAPABLE.raw()),
        // If no preopened directory matches the path, the standard library returns an error without an OS code.
        None => error.kind() != ErrorKind::InvalidInput,
    }
}

/// Returns help text that lists the preopened directories and explains how to get access to a file.
pub(super) fn access_help() -> String {
    let visible: Vec<String> = (FIRST_PREOPEN..).map_while(preopen_path).map(|name| format!("`{name}`")).collect();
    let visible = if visible.is_empty() { "no files".to_owned() } else { format!("only {}", visible.join(", ")) };
    format!("the sandbox can access {visible}; pass the file on the command line, or use the native `rmq`")
}

/// Returns the path of the preopened directory with this descriptor, if there is one.
#[expect(unsafe_code, reason = "WASI calls take raw pointers")]
fn preopen_path(descriptor: wasi::Fd) -> Option<String> {
    // SAFETY: the call takes no pointer from us, and accepts any number as a descriptor.
    let opened = unsafe { wasi::fd_prestat_get(descriptor) }.ok()?;
    if opened.tag != wasi::PREOPENTYPE_DIR.raw() {
        return None;
    }
    // SAFETY: the tag was checked above, and `dir` is the only member of the union.
    let length = unsafe { opened.u.dir }.pr_name_len;
    let mut name = vec![0; length];
    // SAFETY: the host writes at most `name.len()` bytes.
    unsafe { wasi::fd_prestat_dir_name(descriptor, name.as_mut_ptr(), name.len()) }.ok()?;
    Some(String::from_utf8_lossy(&name).into_owned())
}

/// Reads a descriptor that the host provides. Returns `None` if the host has no such descriptor.
#[expect(unsafe_code, reason = "WASI calls take raw pointers")]
pub(super) fn read_to_end(descriptor: wasi::Fd) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut chunk = vec![0; 64 << 10];
    loop {
        let buffer = wasi::Iovec { buf: chunk.as_mut_ptr(), buf_len: chunk.len() };
        // SAFETY: the host writes at most `chunk.len()` bytes, and accepts any number as a descriptor.
        match unsafe { wasi::fd_read(descriptor, &[buffer]) }.ok()? {
            0 => return Some(bytes),
            length => bytes.extend_from_slice(chunk.get(..length)?),
        }
    }
}
