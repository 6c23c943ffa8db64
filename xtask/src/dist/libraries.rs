//! Lists the third-party libraries in the release, and generates the SBOM and the licence notices for every package.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::VERSION;
use crate::process;
use crate::support::npm;

/// The workspace crates that are released.
const RELEASED_CRATES: [&str; 4] = ["rmq", "rmq-helm-wasm", "rmq-launcher", "rmq-web"];

/// The header of NOTICES.txt. It names the libraries that cargo does not list.
const NOTICES_HEADER: &str = "\
rmq contains the work of others, listed here with its licences.

Rust's standard library (MIT OR Apache-2.0), https://www.rust-lang.org
musl in the programs for Linux (MIT), Copyright (c) 2005-2020 Rich Felker, et al., https://musl.libc.org
";

/// A third-party crate or npm package.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Library {
    /// The package URL, such as `pkg:cargo/serde@1.0.0`.
    purl: String,
    name: String,
    version: String,
    licence: String,
    dir: PathBuf,
}

/// Returns all libraries, sorted by package URL.
pub fn list_shipped_libraries() -> Result<BTreeSet<Library>> {
    let mut all = list_shipped_crates()?;
    npm::install()?;
    let web_ui_dir = npm::web_ui_dir();
    let lock = std::fs::read_to_string(web_ui_dir.join("package-lock.json"))?;
    all.extend(list_shipped_npm_packages(&serde_json::from_str(&lock)?, &web_ui_dir)?);
    Ok(all)
}

/// Returns the crates that are linked on at least one platform.
/// Excludes dev dependencies, build dependencies and procedural macros.
fn list_shipped_crates() -> Result<BTreeSet<Library>> {
    let mut cargo_tree = process::cargo();
    cargo_tree.args(["tree", "--locked", "--edges=normal,no-proc-macro", "--target=all", "--prefix=none"]);
    cargo_tree.arg("--format={p}").args(RELEASED_CRATES.map(|name| format!("--package={name}")));
    let tree = String::from_utf8(process::output(&mut cargo_tree)?)?;
    let metadata_json = process::output(process::cargo().args(["metadata", "--locked", "--format-version=1"]))?;
    let metadata: Value = serde_json::from_slice(&metadata_json)?;
    let packages = metadata["packages"].as_array().context("cargo metadata lists no packages")?;
    let is_shipped = |package: &&Value| {
        let name = format!("{} v{}", string_field(package, "name"), string_field(package, "version"));
        // Workspace crates have no `source`. `cargo tree` marks a repeated crate with ` (*)`.
        let is_third_party = !package["source"].is_null();
        is_third_party && tree.lines().any(|line| line.trim_end_matches(" (*)") == name)
    };
    let to_library = |package: &Value| {
        let manifest = PathBuf::from(string_field(package, "manifest_path"));
        library_from_metadata("cargo", package, manifest.parent().unwrap_or(&manifest))
    };
    Ok(packages.iter().filter(is_shipped).map(to_library).collect())
}

/// Returns the web UI's npm packages, excluding dev dependencies.
fn list_shipped_npm_packages(lock: &Value, web_ui_dir: &Path) -> Result<Vec<Library>> {
    let packages = lock["packages"].as_object().context("package-lock.json lists no packages")?;
    // The entry with the empty path is the web UI itself.
    let is_shipped = |(path, package): &(&String, &Value)| !path.is_empty() && package["dev"] != true;
    let to_library = |(path, package): (&String, &Value)| {
        let mut package = package.clone();
        package["name"] = path.rsplit("node_modules/").next().unwrap_or_default().into();
        library_from_metadata("npm", &package, &web_ui_dir.join(path))
    };
    Ok(packages.iter().filter(is_shipped).map(to_library).collect())
}

/// Converts cargo's or npm's metadata of a package whose files are in `dir`.
/// `purl_type` is the type in the package URL: `cargo` or `npm`.
fn library_from_metadata(purl_type: &str, package: &Value, dir: &Path) -> Library {
    let (name, version) = (string_field(package, "name"), string_field(package, "version"));
    let purl = format!("pkg:{purl_type}/{}@{version}", name.replace('@', "%40"));
    // Old crates write `MIT/Apache-2.0`.
    let licence = string_field(package, "license").split('/').map(str::trim).collect::<Vec<_>>().join(" OR ");
    Library { purl, name, version, licence, dir: dir.to_owned() }
}

fn string_field(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}

/// Returns NOTICES.txt, which contains each distinct licence text once.
pub fn render_licence_notices(libraries: &BTreeSet<Library>) -> Result<String> {
    let mut by_text: BTreeMap<String, Vec<&Library>> = BTreeMap::new();
    let mut notices = NOTICES_HEADER.to_owned();
    for library in libraries {
        let _ = writeln!(notices, "{} {} ({})", library.name, library.version, library.licence);
        for text in read_licence_files(&library.dir)? {
            by_text.entry(text).or_default().push(library);
        }
    }
    for (text, libraries) in by_text {
        let names: Vec<&str> = libraries.iter().map(|library| library.name.as_str()).collect();
        let _ = write!(notices, "\n{}\n{}\n\n{text}\n", "=".repeat(80), names.join(", "));
    }
    Ok(notices)
}

/// Returns the contents of the licence files in a directory.
fn read_licence_files(dir: &Path) -> Result<Vec<String>> {
    let mut texts = Vec::new();
    for entry in std::fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        let is_licence = ["licen", "copying", "copyright", "notice"].iter().any(|start| name.starts_with(start));
        if is_licence && path.is_file() {
            texts.push(std::fs::read_to_string(&path)?.replace('\r', "").trim_matches('\n').to_owned());
        }
    }
    Ok(texts)
}

/// Returns the software bill of materials (SBOM) in `CycloneDX` format.
pub fn sbom(libraries: &BTreeSet<Library>) -> Value {
    let component = |library: &Library| {
        json!({
            "type": "library", "bom-ref": library.purl, "name": library.name, "version": library.version,
            "licenses": [{"expression": library.licence}], "purl": library.purl,
        })
    };
    let program = json!({
        "type": "application", "bom-ref": "rmq", "name": "rmq", "version": VERSION,
        "licenses": [{"expression": "Apache-2.0"}],
    });
    json!({
        "bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1, "metadata": {"component": program},
        "components": libraries.iter().map(component).collect::<Vec<_>>(),
    })
}
