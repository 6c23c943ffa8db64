//! Builds `rmq.cwasm`: machine code that runs on every CPU of an architecture.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use rmq_launcher::{artifact, engine};
use sha2::{Digest, Sha256};
use wasmtime::Engine;

/// Compiles `module` to machine code for `platform`, such as `aarch64-linux`. Does nothing if `output` is up to date.
pub fn compile(module: &Path, output: &Path, platform: &str) -> Result<()> {
    ensure!(output.ends_with(artifact::FILE_NAME), "the launcher looks for {}", artifact::FILE_NAME);
    let wasm = fs::read(module).with_context(|| format!("no {}", module.display()))?;
    let engine = compiler_engine(platform)?;
    let key_file = output.with_extension("cwasm.from");
    let key = cache_key(&engine, &wasm, platform);
    if output.is_file() && fs::read_to_string(&key_file).is_ok_and(|old| old == key) {
        return Ok(());
    }
    let code = engine.precompile_module(&wasm)?;
    // Rename instead of overwriting: a running launcher has the old file mapped.
    let temporary = output.with_extension("cwasm.part");
    fs::write(&temporary, artifact::append_footer(code, artifact::VERSION, platform))?;
    fs::rename(&temporary, output)?;
    Ok(fs::write(key_file, key)?)
}

/// Returns an engine with the launcher's configuration and a compiler.
///
/// With an explicit target, the compiler uses only the architecture's baseline CPU features.
fn compiler_engine(platform: &str) -> Result<Engine> {
    let mut config = engine::config();
    config.target(&target_triple(platform)?)?;
    Ok(Engine::new(&config)?)
}

fn target_triple(platform: &str) -> Result<String> {
    let (arch, os) = platform.split_once('-').with_context(|| format!("`{platform}` is not of the form ARCH-OS"))?;
    let vendor_and_os = match os {
        "linux" => "unknown-linux-gnu",
        "macos" => "apple-darwin",
        "windows" => "pc-windows-msvc",
        other => other,
    };
    Ok(format!("{arch}-{vendor_and_os}"))
}

/// Returns the cache key of `rmq.cwasm`. It covers the module, the compiler settings, the version and the platform.
fn cache_key(engine: &Engine, wasm: &[u8], platform: &str) -> String {
    use std::hash::{DefaultHasher, Hash as _, Hasher as _};
    let mut settings = DefaultHasher::new();
    engine.precompile_compatibility_hash().hash(&mut settings);
    let module = Sha256::digest(wasm);
    format!("{module:?} {:x} {} {platform}\n", settings.finish(), artifact::VERSION)
}
