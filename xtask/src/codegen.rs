//! `cargo xtask codegen`: generates the rule and values documentation in both languages. It also generates the
//! version in `plugin.yaml`, and some files of the Helm chart.
//!
//! The sources are `doc.md`, `bad.yaml` and `bad*.snap` in each rule's directory, and the field table. `--check`
//! compares instead of writing.

mod chart;
mod index;
mod ports;
mod reference;
mod rules;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{self, Diagram, SvgOptions, Width};
use rmq::pipeline;
use rmq::values::Input;

use crate::process::project_root;

/// The Helm plugin manifests in the repository.
const HELM_PLUGIN_MANIFESTS: [&str; 2] = ["plugin.yaml", "packaging/helm-4/plugin.yaml"];

/// The content of generated files, by their path in the repository.
type GeneratedFiles = BTreeMap<String, String>;

/// Writes the generated files. With `--check`, fails if any is out of date.
pub fn run(args: &[String]) -> Result<()> {
    let root = project_root();
    let files = generate(&root)?;
    let orphans = orphaned_pages(&root, &files)?;
    match args {
        [] => write_files(&root, &files, &orphans),
        [flag] if flag == "--check" => check_up_to_date(&root, &files, &orphans),
        _ => bail!("usage: cargo xtask codegen [--check]"),
    }
}

/// Writes the generated files, and deletes `orphans`, the pages of rules that no longer exist.
fn write_files(root: &Path, files: &GeneratedFiles, orphans: &[String]) -> Result<()> {
    for (path, text) in files {
        let path = root.join(path);
        fs::create_dir_all(path.parent().unwrap_or(root))?;
        fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
    }
    orphans
        .iter()
        .try_for_each(|path| fs::remove_file(root.join(path)).with_context(|| format!("cannot remove {path}")))
}

fn check_up_to_date(root: &Path, files: &GeneratedFiles, orphans: &[String]) -> Result<()> {
    let mut stale: Vec<&str> = Vec::new();
    for (path, generated) in files {
        let is_up_to_date = fs::read_to_string(root.join(path)).is_ok_and(|on_disk| on_disk == *generated);
        if !is_up_to_date {
            stale.push(path);
        }
    }
    stale.extend(orphans.iter().map(String::as_str));
    if stale.is_empty() {
        return Ok(());
    }
    bail!("run `cargo xtask codegen`; not up to date: {}", stale.join(", "))
}

/// Returns the paths of the rule pages on disk that are not in `files`, because their rules no longer exist.
fn orphaned_pages(root: &Path, files: &GeneratedFiles) -> Result<Vec<String>> {
    let mut orphans = Vec::new();
    for directory in [Language::English, Language::Chinese].map(rules::docs_directory) {
        let Ok(entries) = fs::read_dir(root.join(directory)) else { continue };
        for entry in entries {
            let path = format!("{directory}/{}", entry?.file_name().to_string_lossy());
            if !files.contains_key(&path) {
                orphans.push(path);
            }
        }
    }
    Ok(orphans)
}

/// Returns the content of every generated file, without writing any. `root` is the repository root.
fn generate(root: &Path) -> Result<GeneratedFiles> {
    let mut files = chart::generate(root)?;
    files.extend(rules::generate(root)?);
    for plugin in HELM_PLUGIN_MANIFESTS {
        files.insert(plugin.to_owned(), with_version(&fs::read_to_string(root.join(plugin))?));
    }
    for language in [Language::English, Language::Chinese] {
        files.insert(language.pick("docs/map.svg", "docs/zh/map.svg").to_owned(), cluster_diagram(root, language)?);
        let addresses = language.pick("docs/addresses.md", "docs/zh/addresses.md");
        files.insert(addresses.to_owned(), ports::update_page(&fs::read_to_string(root.join(addresses))?, language)?);
        let values = language.pick("docs/values.md", "docs/zh/values.md");
        files.insert(values.to_owned(), format!("{}\n", reference::render_values_reference(language).trim_end()));
    }
    Ok(files)
}

/// Returns the cluster diagram for the README and the docs.
fn cluster_diagram(root: &Path, language: Language) -> Result<String> {
    let mut sources = Sources::default();
    let values = sources.add("by-address.yaml", fs::read_to_string(root.join("examples/by-address.yaml"))?);
    let report = pipeline::cluster(&sources, &[Input::File(values)], &RequestedRelease::default());
    let cluster = report.value.context("examples/by-address.yaml does not render")?;
    // `is_alone` makes a standalone SVG file, which is not embedded in the web UI.
    let options = SvgOptions { width: Width::Wide, language, is_alone: true };
    Ok(diagram::svg(&Diagram::from_cluster(&cluster, &report.diagnostics), options))
}

/// Returns a Helm plugin manifest with `version` set to the crate's version.
/// Helm installs a checkout unmodified, so the version must be committed.
fn with_version(manifest: &str) -> String {
    let version = concat!("version: ", env!("CARGO_PKG_VERSION"));
    let update_line = |line: &str| if line.starts_with("version:") { version.to_owned() } else { line.to_owned() };
    manifest.lines().map(|line| update_line(line) + "\n").collect()
}
