//! With the feature `compressed-text`, writes the archive that src/embedded.rs reads.

#[cfg(not(feature = "compressed-text"))]
fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}

/// Writes the archive. Each file's offsets go to the file's own path in `OUT_DIR`, as a Rust expression.
#[cfg(feature = "compressed-text")]
#[expect(clippy::disallowed_methods, reason = "a build script does I/O")]
fn main() -> Result<(), Box<dyn std::error::Error>> {
    use std::collections::BTreeSet;
    use std::fs;
    use std::path::PathBuf;

    const PATHS: [&str; 13] = [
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
        "src/values/schema/format/timezones.txt",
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
