//! Prepares the embedded files: hashes the jars, and with the feature `compressed-text`, compresses the text files.

#![expect(clippy::disallowed_methods, reason = "a build script does I/O")]

use std::error::Error;
use std::fmt::Write as _;
use std::fs;

use sha2::{Digest, Sha256};

fn main() -> Result<(), Box<dyn Error>> {
    // In WebAssembly, hashing the jars would be a third of the work of `render`.
    for (variable, path) in [("AGENT_JAR_SHA256", "agent/rmq-agent.jar"), ("ACL_JAR_SHA256", "agent/rmq-acl.jar")] {
        let mut hash = String::new();
        for byte in Sha256::digest(fs::read(path)?) {
            write!(hash, "{byte:02x}")?;
        }
        println!("cargo::rerun-if-changed={path}");
        println!("cargo::rustc-env={variable}={hash}");
    }
    #[cfg(feature = "compressed-text")]
    write_text_archive()?;
    Ok(())
}

/// Writes the archive of src/embedded.rs. Each file's offsets go to its own path in `OUT_DIR`, as a Rust expression.
#[cfg(feature = "compressed-text")]
fn write_text_archive() -> Result<(), Box<dyn Error>> {
    use std::collections::BTreeSet;
    use std::path::PathBuf;

    const PATHS: [&str; 12] = [
        "docs/client-errors.md",
        "docs/lint.md",
        "docs/rules",
        "docs/zh/client-errors.md",
        "docs/zh/lint.md",
        "docs/zh/rules",
        "src/i18n/chinese",
        "src/k8s/schema/types.txt",
        "src/render/rationale/reasons.txt",
        "src/rocketmq/keys/about.txt",
        "templates/clients",
        "templates/monitoring",
    ];
    const BEST_COMPRESSION: u8 = 10;

    let out_dir = PathBuf::from(std::env::var("OUT_DIR")?);
    let mut archive = String::new();
    let mut pending = BTreeSet::from(PATHS.map(PathBuf::from));
    while let Some(path) = pending.pop_first() {
        println!("cargo::rerun-if-changed={}", path.display());
        if path.is_dir() {
            for entry in fs::read_dir(&path)? {
                pending.insert(entry?.path());
            }
        } else if path.extension().is_some_and(|extension| extension != "rs") {
            let start = archive.len();
            archive.push_str(&fs::read_to_string(&path)?);
            let offsets = out_dir.join(&path);
            fs::create_dir_all(offsets.with_file_name(""))?;
            fs::write(offsets, format!("[{start}, {}]", archive.len()))?;
        }
    }
    let compressed = miniz_oxide::deflate::compress_to_vec(archive.as_bytes(), BEST_COMPRESSION);
    Ok(fs::write(out_dir.join("text.deflate"), compressed)?)
}
