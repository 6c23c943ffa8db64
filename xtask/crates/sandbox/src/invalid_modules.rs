//! Checks that the launcher rejects an invalid `rmq.cwasm` with a one-line error that suggests an alternative.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use rmq_launcher::{artifact, engine};
use wasmtime::{Engine, ModuleVersionStrategy};

use crate::{KUBECTL_LAUNCHER_NAME, LAUNCHER_NAMES, replace_executable};

/// Checks that the launcher rejects each invalid `rmq.cwasm`. Runs a copy of the launcher in `scratch_dir`.
pub fn check(launcher_dir: &Path, scratch_dir: &Path) -> Result<()> {
    fs::create_dir_all(scratch_dir)?;
    for name in LAUNCHER_NAMES {
        replace_executable(&launcher_dir.join(name), &scratch_dir.join(name))?;
    }
    let valid = fs::read(launcher_dir.join(artifact::FILE_NAME))?;
    let cases = invalid_module_cases(&valid)?;
    for (description, bytes, expected) in &cases {
        let file = scratch_dir.join(artifact::FILE_NAME);
        let _ = fs::remove_file(&file);
        if let Some(bytes) = bytes {
            fs::write(&file, bytes)?;
        }
        for name in LAUNCHER_NAMES {
            check_rejected(&scratch_dir.join(name), expected).with_context(|| description.clone())?;
        }
    }
    check_runs_through_symlink(launcher_dir, scratch_dir)?;
    println!("    {} invalid modules are rejected", cases.len());
    Ok(())
}

/// A description, the file's contents (`None` if it is missing), and a substring of the expected error.
type InvalidModuleCase = (String, Option<Vec<u8>>, &'static str);

/// Derives invalid variants of `valid`, the bytes of an `rmq.cwasm`: truncated, corrupt and incompatible ones.
fn invalid_module_cases(valid: &[u8]) -> Result<Vec<InvalidModuleCase>> {
    let mut cases = vec![
        ("no file".to_owned(), None, "is missing"),
        ("an empty file".to_owned(), Some(Vec::new()), "is truncated"),
        ("half a file".to_owned(), Some(valid[..valid.len() / 2].to_vec()), "is truncated"),
        ("a file without its last byte".to_owned(), Some(valid[..valid.len() - 1].to_vec()), "is truncated"),
        ("an extra byte".to_owned(), Some([valid, b"\n"].concat()), "is truncated"),
        ("a zeroed page".to_owned(), Some(with_zeroed_page(valid)), "is corrupt"),
        ("another program".to_owned(), Some(fs::read("/bin/sh")?), "is truncated or is not an rmq module"),
    ];
    let footer_length = 88;
    let code_length = valid.len() - footer_length;
    // Flip one bit in the header, in the code, and in the length and checksum fields of the footer.
    for offset in [
        0,
        5,
        0x41,
        code_length / 7,
        code_length / 3,
        code_length / 2,
        code_length - 1,
        valid.len() - 12,
        valid.len() - 1,
    ] {
        let mut bytes = valid.to_vec();
        bytes[offset] ^= 1 << (offset % 8);
        cases.push((format!("byte {offset} flipped"), Some(bytes), "is corrupt"));
    }
    let (version, platform) = (artifact::VERSION, artifact::platform());
    let with_footer =
        |code: &[u8], version: &str, platform: &str| Some(artifact::append_footer(code.to_vec(), version, platform));
    cases.push(("another rmq".to_owned(), with_footer(&valid[..code_length], "0.0.9", &platform), "is from rmq 0.0.9"));
    cases.push((
        "another machine".to_owned(),
        with_footer(&valid[..code_length], version, "s390x-linux"),
        "was built for s390x-linux",
    ));
    cases.push((
        "another wasmtime".to_owned(),
        with_footer(&compile_as_other_wasmtime()?, version, &platform),
        "is incompatible with this launcher",
    ));
    cases.push((
        "other settings".to_owned(),
        with_footer(&compile_without_time_limit()?, version, &platform),
        "is incompatible with this launcher",
    ));
    Ok(cases)
}

/// Returns a copy of a valid module in which the 4096 bytes at offset 1 MiB are zeroed.
fn with_zeroed_page(valid: &[u8]) -> Vec<u8> {
    let mut bytes = valid.to_vec();
    bytes.iter_mut().skip(1024 * 1024).take(4096).for_each(|byte| *byte = 0);
    bytes
}

/// Compiles a module that claims to come from another version of wasmtime.
fn compile_as_other_wasmtime() -> Result<Vec<u8>> {
    let mut config = engine::config();
    config.module_version(ModuleVersionStrategy::Custom("47".to_owned()))?;
    Ok(Engine::new(&config)?.precompile_module(EMPTY_WASM_MODULE)?)
}

/// Compiles a module without the time limit.
fn compile_without_time_limit() -> Result<Vec<u8>> {
    let mut config = engine::config();
    config.epoch_interruption(false);
    Ok(Engine::new(&config)?.precompile_module(EMPTY_WASM_MODULE)?)
}

/// An empty WebAssembly module.
const EMPTY_WASM_MODULE: &[u8] = b"\0asm\x01\0\0\0";

/// Checks that the launcher exits with 2 and a one-line error that contains `expected` and suggests the native `rmq`.
fn check_rejected(program: &Path, expected: &str) -> Result<()> {
    let output = Command::new(program).arg("version").output()?;
    let stderr = String::from_utf8_lossy(&output.stderr);
    let is_expected = output.status.code() == Some(2) && output.stdout.is_empty() && stderr.lines().count() == 1;
    ensure!(is_expected && stderr.contains(expected), "{}: expected `{expected}`, got\n{stderr}", output.status);
    ensure!(stderr.contains("use the native `rmq`"), "the error suggests no alternative: {stderr}");
    Ok(())
}

/// krew runs the launcher through a symbolic link. The launcher must find its module next to the link's target.
fn check_runs_through_symlink(launcher_dir: &Path, scratch_dir: &Path) -> Result<()> {
    let link = scratch_dir.join("linked");
    let _ = fs::remove_file(&link);
    symlink(launcher_dir.join(KUBECTL_LAUNCHER_NAME), &link)?;
    let output = Command::new(&link).arg("version").output()?;
    ensure!(output.status.success(), "through a link: {}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}
