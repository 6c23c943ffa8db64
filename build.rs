//! Prepares the embedded files: hashes the jars, and converts the text files for src/embedded.rs.

#![expect(clippy::disallowed_methods, reason = "a build script does I/O")]

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use sha2::{Digest, Sha256};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The files and directories that `embed!` can name.
const EMBEDDED_PATHS: [&str; 12] = [
    "docs/client-errors.md",
    "docs/metrics.md",
    "docs/rules",
    "docs/zh/client-errors.md",
    "docs/zh/metrics.md",
    "docs/zh/rules",
    "src/i18n/chinese",
    "src/k8s/schema/types.txt",
    "src/render/rationale/reasons.txt",
    "src/rocketmq/keys/about.txt",
    "templates/clients",
    "templates/monitoring",
];

fn main() -> Result<()> {
    // In WebAssembly, hashing the jars would be a third of the work of `render`.
    for (variable, path) in [
        ("AGENT_JAR_SHA256", "agent/rmq-agent.jar"),
        ("AGENT_2_JAR_SHA256", "agent/rmq-agent-2.jar"),
        ("ACL_JAR_SHA256", "agent/rmq-acl.jar"),
    ] {
        let mut hash = String::new();
        for byte in Sha256::digest(fs::read(path)?) {
            write!(hash, "{byte:02x}")?;
        }
        println!("cargo::rerun-if-changed={path}");
        println!("cargo::rustc-env={variable}={hash}");
    }
    let out_dir = PathBuf::from(std::env::var("OUT_DIR")?);
    let texts = read_embedded_texts()?;
    write_rule_pages(&texts, &out_dir)?;
    write_embedded_texts(&texts, &out_dir)
}

fn read_embedded_texts() -> Result<BTreeMap<PathBuf, String>> {
    let mut texts = BTreeMap::new();
    let mut pending = BTreeSet::from(EMBEDDED_PATHS.map(PathBuf::from));
    while let Some(path) = pending.pop_first() {
        println!("cargo::rerun-if-changed={}", path.display());
        if path.is_dir() {
            for entry in fs::read_dir(&path)? {
                pending.insert(entry?.path());
            }
            continue;
        }
        // Poedit saves a compiled `.mo` file beside each catalogue, and macOS adds hidden files.
        let text = match path.extension().and_then(|extension| extension.to_str()) {
            None | Some("rs" | "mo" | "swp") => continue,
            Some("po") => read_catalogue(&path),
            Some(_) => fs::read_to_string(&path).map_err(Into::into),
        };
        texts.insert(path.clone(), text.map_err(|error| format!("{}: {error}", path.display()))?);
    }
    Ok(texts)
}

/// Returns each `msgid` of a PO file and its translation, every one followed by a NUL.
fn read_catalogue(path: &Path) -> Result<String> {
    let mut entries = String::new();
    for message in polib::po_file::parse(path)?.messages() {
        if message.is_translated() && !message.is_fuzzy() {
            entries.extend([message.msgid(), "\0", message.msgstr()?, "\0"]);
        }
    }
    Ok(entries)
}

/// Writes the list of rule pages for src/cli/pages.rs.
fn write_rule_pages(texts: &BTreeMap<PathBuf, String>, out_dir: &Path) -> Result<()> {
    let mut list = String::new();
    for path in texts.keys().filter(|path| path.starts_with("docs/rules")) {
        if let Some(code) = path.file_stem().and_then(|stem| stem.to_str()).filter(|stem| stem.starts_with("RMQ")) {
            writeln!(list, r#"("{code}", embed!("docs/rules/{code}.md"), embed!("docs/zh/rules/{code}.md")),"#)?;
        }
    }
    Ok(fs::write(out_dir.join("rule_pages.rs"), format!("&[{list}]"))?)
}

/// Writes each text to its own path in `OUT_DIR`. With the feature `compressed-text`, writes the archive, and instead
/// of each text its offsets, as a Rust expression.
fn write_embedded_texts(texts: &BTreeMap<PathBuf, String>, out_dir: &Path) -> Result<()> {
    const BEST_COMPRESSION: u8 = 10;

    let is_compressed = cfg!(feature = "compressed-text");
    let mut archive = String::new();
    for (path, text) in texts {
        let offsets = [archive.len(), archive.len() + text.len()];
        archive.push_str(text);
        let target = out_dir.join(path);
        fs::create_dir_all(target.with_file_name(""))?;
        fs::write(target, if is_compressed { format!("{offsets:?}") } else { text.clone() })?;
    }
    if is_compressed {
        let compressed = miniz_oxide::deflate::compress_to_vec(archive.as_bytes(), BEST_COMPRESSION);
        fs::write(out_dir.join("text.deflate"), compressed)?;
    }
    Ok(())
}
