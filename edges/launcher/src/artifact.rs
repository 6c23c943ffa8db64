//! Validates and loads `rmq.cwasm`. Wasmtime maps this precompiled machine code without verifying it.
//!
//! A footer after the code holds the `rmq` version, the platform, the file length and a checksum. The footer is part of
//! the file, so the launcher and the file can be built separately.
//!
//! The footer detects corruption and mismatches. It does not detect tampering: an attacker who can write the file can
//! also write the launcher in the same directory.

use std::fs::File;
use std::io::ErrorKind;
use std::path::Path;

use memmap2::MmapOptions;
use twox_hash::XxHash3_64;
use wasmtime::{Engine, Module};

use crate::error::{LaunchError, format_on_one_line};

/// The file name of the precompiled module.
pub const FILE_NAME: &str = "rmq.cwasm";

/// The version of `rmq` that this launcher runs.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The first bytes of the footer, which identify the file as a precompiled `rmq` module.
const MAGIC: &[u8; 8] = b"rmqcwasm";
/// The size in bytes of the footer's NUL-padded version field.
const VERSION_LENGTH: usize = 32;
/// The size in bytes of the footer's NUL-padded platform field.
const PLATFORM_LENGTH: usize = 32;
/// The footer's size in bytes: the magic number, version and platform, then the file length and checksum as `u64`s.
const FOOTER_LENGTH: usize = MAGIC.len() + VERSION_LENGTH + PLATFORM_LENGTH + 2 * size_of::<u64>();

/// Appends the footer to compiled code, and returns the contents of the file.
pub fn append_footer(mut code: Vec<u8>, version: &str, platform: &str) -> Vec<u8> {
    let length = code.len() + FOOTER_LENGTH;
    code.extend(MAGIC);
    code.extend(pad_field::<VERSION_LENGTH>(version));
    code.extend(pad_field::<PLATFORM_LENGTH>(platform));
    code.extend((length as u64).to_le_bytes());
    code.extend(XxHash3_64::oneshot(&code).to_le_bytes());
    code
}

/// Returns the platform that this launcher is built for, as `ARCH-OS`.
pub fn platform() -> String {
    format!("{}-{}", std::env::consts::ARCH, std::env::consts::OS)
}

/// Validates the file and maps it into memory.
///
/// # Errors
///
/// The file is missing, corrupt, or built for another version or platform.
pub fn load(engine: &Engine, path: &Path) -> Result<Module, LaunchError> {
    let file = open(path).map_err(|error| match error.kind() {
        ErrorKind::NotFound => load_error(path, "is missing"),
        _ => load_error(path, &format!("cannot be read: {error}")),
    })?;
    verify_file(&file).map_err(|reason| load_error(path, &reason))?;
    map_module(engine, file).map_err(|error| {
        load_error(path, &format!("is incompatible with this launcher: {}", format_on_one_line(&error)))
    })
}

#[expect(unsafe_code, reason = "Wasmtime cannot verify that the machine code came from its compiler")]
fn map_module(engine: &Engine, file: File) -> wasmtime::Result<Module> {
    // SAFETY: the checksum shows that these bytes are the output of Wasmtime's compiler in our build. Installers
    // replace the file instead of writing to it, so the mapped bytes do not change.
    unsafe { Module::deserialize_open_file(engine, file) }
}

#[cfg(not(windows))]
fn open(path: &Path) -> std::io::Result<File> {
    File::open(path)
}

#[cfg(windows)]
fn open(path: &Path) -> std::io::Result<File> {
    use std::os::windows::fs::OpenOptionsExt as _;
    const FILE_GENERIC_READ: u32 = 0x0012_0089;
    const FILE_GENERIC_EXECUTE: u32 = 0x0012_00a0;
    // Mapping the file as executable code requires both access rights.
    File::options().read(true).access_mode(FILE_GENERIC_READ | FILE_GENERIC_EXECUTE).open(path)
}

fn load_error(path: &Path, reason: &str) -> LaunchError {
    LaunchError::new(format!("{} {reason}; reinstall this program, or use the native `rmq`", path.display()))
}

/// Validates the footer and the checksum. The error completes a sentence about the file, such as "is truncated".
#[expect(unsafe_code, reason = "copying the file would take longer than most commands")]
fn verify_file(file: &File) -> Result<(), String> {
    // SAFETY: installers replace the file instead of writing to it, which `map_module` relies on as well.
    let mapped = unsafe { MmapOptions::new().populate().map(file) };
    let bytes = mapped.map_err(|error| format!("cannot be read: {error}"))?;
    let expected = check_footer(bytes.last_chunk().ok_or("is truncated")?, bytes.len() as u64)?;
    // The checksum covers everything except its own 8 bytes at the end of the file.
    if XxHash3_64::oneshot(&bytes[..bytes.len() - 8]) == expected {
        Ok(())
    } else {
        Err("is corrupt (checksum mismatch)".to_owned())
    }
}

/// Validates the footer of a file of `length` bytes, and returns the checksum that the footer stores.
fn check_footer(footer: &[u8; FOOTER_LENGTH], length: u64) -> Result<u64, String> {
    let (magic, rest) = footer.split_at(MAGIC.len());
    let (version, rest) = rest.split_at(VERSION_LENGTH);
    let (platform, rest) = rest.split_at(PLATFORM_LENGTH);
    let (stated_length, stored_checksum) = rest.split_at(size_of::<u64>());
    if magic != MAGIC {
        return Err("is truncated or is not an rmq module".to_owned());
    }
    if version != pad_field::<VERSION_LENGTH>(VERSION) {
        return Err(format!("is from rmq {}, but this launcher is from rmq {VERSION}", field_text(version)));
    }
    if platform != pad_field::<PLATFORM_LENGTH>(&self::platform()) {
        return Err(format!("was built for {}, but this machine is {}", field_text(platform), self::platform()));
    }
    if stated_length != length.to_le_bytes() {
        return Err("is corrupt (length mismatch)".to_owned());
    }
    // Decode the little-endian `u64`.
    Ok(stored_checksum.iter().rev().fold(0, |decoded, byte| decoded << 8 | u64::from(*byte)))
}

/// Pads a string with NUL bytes, or truncates it, to the length of a footer field.
fn pad_field<const LENGTH: usize>(text: &str) -> [u8; LENGTH] {
    let mut field = [0; LENGTH];
    field.iter_mut().zip(text.bytes()).for_each(|(slot, byte)| *slot = byte);
    field
}

/// Decodes a footer field for an error message. Drops the padding and all but visible ASCII characters.
fn field_text(field: &[u8]) -> String {
    String::from_utf8_lossy(field).trim_end_matches('\0').chars().filter(char::is_ascii_graphic).collect()
}

#[cfg(test)]
mod tests;
