//! Runs the Helm commands in docs/install.md verbatim, in a directory with the archives.

use std::os::unix::fs::symlink;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, HelmVersion};
use super::{Fixture, archives::PLUGIN_NAMES};
use crate::{dist, process};

const DOC_PAGE: &str = "docs/install.md";
/// The platform in the documented archive names.
const DOCUMENTED_PLATFORM: &str = "linux-amd64";

/// Runs the code blocks of each section, using the Helm version that the section's heading names.
pub fn check(fixture: &Fixture) -> Result<()> {
    let page = std::fs::read_to_string(process::project_root().join(DOC_PAGE))?;
    for (version, heading) in [(HelmVersion::Three, "## In Helm 3\n"), (HelmVersion::Four, "## In Helm 4\n")] {
        let (_, section) = page.split_once(heading).with_context(|| format!("{DOC_PAGE} has no section {heading}"))?;
        let section = section.split("\n## ").next().unwrap_or_default();
        check_archive_names(section)?;
        let blocks: Vec<&str> = casebook::markdown::blocks(section, "sh");
        ensure!(blocks.len() == 2, "expected two blocks under {heading}, found {}", blocks.len());
        let helm = Helm::new(version, "page")?;
        prepare_working_dir(fixture, &helm)?;
        for block in blocks {
            run_code_block(fixture, &helm, block)?;
        }
    }
    Ok(())
}

/// Checks that a section names only archives that the current `rmq` version builds.
fn check_archive_names(section: &str) -> Result<()> {
    let is_separator = |character: char| character.is_whitespace() || character == '/' || character == '`';
    for name in section.split(is_separator).filter(|word| word.contains(".tgz")) {
        let is_built = PLUGIN_NAMES.iter().any(|plugin| {
            let rest = name.strip_prefix(&format!("{plugin}-{}", dist::VERSION));
            rest == Some(".tgz") || rest == Some(&format!("-{DOCUMENTED_PLATFORM}.tgz"))
        });
        ensure!(is_built, "{DOC_PAGE} names `{name}`, which this version does not build");
    }
    Ok(())
}

/// Creates a directory with `helm`, the archives under their documented names, values and a chart.
fn prepare_working_dir(fixture: &Fixture, helm: &Helm) -> Result<()> {
    let dir = helm.home().join("page");
    std::fs::create_dir_all(dir.join("bin"))?;
    symlink(helm.program(), dir.join("bin/helm"))?;
    for plugin in PLUGIN_NAMES {
        let archive = fixture.artifacts.archive_path(plugin)?;
        let name = archive.file_name().and_then(|name| name.to_str()).context("no name")?;
        let is_platform_independent = name.strip_prefix(&format!("{plugin}-{}", dist::VERSION)) == Some(".tgz");
        let suffix = if is_platform_independent { ".tgz".to_owned() } else { format!("-{DOCUMENTED_PLATFORM}.tgz") };
        symlink(&archive, dir.join(format!("{plugin}-{}{suffix}", dist::VERSION)))?;
    }
    let root = process::project_root();
    symlink(root.join("tests/tools/helm/cluster"), dir.join("chart"))?;
    symlink(root.join("examples/three-nodes.yaml"), dir.join("values.yaml"))?;
    Ok(())
}

/// Runs a code block. Each command must succeed, and the output must contain the cluster.
fn run_code_block(fixture: &Fixture, helm: &Helm, block: &str) -> Result<()> {
    let dir = helm.home().join("page");
    let mut shell = helm.isolated_command(Path::new("sh"));
    let path = std::env::join_paths([dir.join("bin"), "/usr/bin".into(), "/bin".into()])?;
    shell.args(["-e", "-c", block]).env("PATH", path).current_dir(&dir);
    let text = CommandResult::from_command(&mut shell)?.expect_success(block)?;
    let native = fixture
        .run_native_rmq(&["render", "-n", "mq", "-f", "examples/three-nodes.yaml"], None)?
        .expect_success("rmq render")?;
    // Only a block that renders `values.yaml` must print the same manifests as the native program.
    if block.contains("values.yaml") {
        ensure!(text.contains(&native), "the cluster is missing:\n{block}\n{text}");
    }
    ensure!(text.contains("kind: StatefulSet"), "the cluster is missing:\n{block}\n{text}");
    Ok(())
}
