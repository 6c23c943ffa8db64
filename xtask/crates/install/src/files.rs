//! Writes and removes the files of an installation. Files of other programs are never overwritten or removed.

use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::build::BuiltPlugins;
use crate::layout::{COMPLETION_SCRIPT_NAME, CommandLink, InstallLayout, MODULE_FILE_NAME, POST_RENDERER};

const HELM_PLUGIN_YAML: &str = include_str!("../../../../packaging/rmq-post-renderer.plugin.yaml");

/// What occupies the path where the installer wants to create a symbolic link.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LinkPathState {
    /// The path does not exist, or holds the link from an earlier installation.
    Available,
    /// A symbolic link to the native `rmq`, as docs/install.md describes it.
    LinkToNative,
    OtherProgram,
}

fn inspect_link_path(link: &CommandLink) -> LinkPathState {
    match fs::read_link(&link.path) {
        Ok(target) if target == link.target => LinkPathState::Available,
        Ok(target) if link.is_required && target.ends_with("rmq") => LinkPathState::LinkToNative,
        Err(_) if !link.path.exists() => LinkPathState::Available,
        _ => LinkPathState::OtherProgram,
    }
}

/// Fails if the installation would overwrite another program, or cannot write to its directories.
pub fn check_installable(layout: &InstallLayout) -> Result<()> {
    for link in layout.links().iter().filter(|link| link.is_required) {
        let path = link.path.display();
        ensure!(
            inspect_link_path(link) != LinkPathState::OtherProgram,
            "{path} exists, and `cargo xtask install` did not create it; remove it, or pass --prefix DIR"
        );
    }
    for directory in [&layout.bin_dir, &layout.data_dir] {
        // Test write access in the nearest existing ancestor, so that a failed build leaves no directories behind.
        let probe = directory.ancestors().find(|path| path.exists()).unwrap_or(directory).join(".rmq-install");
        let written = fs::write(&probe, "").and_then(|()| fs::remove_file(&probe));
        written.with_context(|| format!("cannot write to {}; pass --prefix DIR", directory.display()))?;
    }
    Ok(())
}

/// Installs the plugins. Returns each command link, and the state of its path before the installation.
pub fn install(layout: &InstallLayout, plugins: &BuiltPlugins) -> Result<Vec<(CommandLink, LinkPathState)>> {
    check_installable(layout)?;
    for launcher in layout.launcher_paths() {
        replace_atomically(&launcher.with_file_name(MODULE_FILE_NAME), |temporary| {
            fs::copy(&plugins.module, temporary).map(drop)
        })?;
        replace_atomically(&launcher, |temporary| fs::copy(&plugins.launcher, temporary).map(drop))?;
    }
    let metadata = HELM_PLUGIN_YAML.replace("{version}", env!("CARGO_PKG_VERSION"));
    replace_atomically(&layout.helm_plugin_dir().join("plugin.yaml"), |temporary| fs::write(temporary, metadata))?;
    let script = run_installed(layout, &["completion", "kubectl"])?;
    replace_atomically(&layout.kubectl_plugin_dir().join(COMPLETION_SCRIPT_NAME), |temporary| {
        fs::write(temporary, script)?;
        fs::set_permissions(temporary, fs::metadata(&plugins.launcher)?.permissions())
    })?;
    let mut links = Vec::new();
    for link in layout.links() {
        let before = inspect_link_path(&link);
        if before != LinkPathState::OtherProgram {
            replace_atomically(&link.path, |temporary| symlink(&link.target, temporary))?;
        }
        links.push((link, before));
    }
    Ok(links)
}

/// Runs the installed kubectl plugin, and returns its output.
pub fn run_installed(layout: &InstallLayout, args: &[&str]) -> Result<String> {
    let [program, _helm_launcher] = layout.launcher_paths();
    let output = Command::new(&program).args(args).stdin(Stdio::null()).stderr(Stdio::inherit()).output();
    let output = output.with_context(|| format!("cannot run {}", program.display()))?;
    ensure!(output.status.success(), "{} failed: {}", program.display(), output.status);
    Ok(String::from_utf8(output.stdout)?)
}

/// Creates a file under a temporary name, then renames it. Overwriting in place would corrupt a running launcher,
/// which has the old module memory-mapped.
fn replace_atomically(path: &Path, create: impl FnOnce(&Path) -> io::Result<()>) -> Result<()> {
    let temporary = path.with_file_name(format!(".rmq-install-{}", std::process::id()));
    let result = fs::create_dir_all(path.parent().unwrap_or(path))
        .and_then(|()| create(&temporary))
        .and_then(|()| fs::rename(&temporary, path));
    if result.is_err() {
        let _ = fs::remove_file(&temporary);
    }
    result.with_context(|| format!("cannot write {}", path.display()))
}

#[cfg(unix)]
fn symlink(target: &Path, path: &Path) -> io::Result<()> {
    std::os::unix::fs::symlink(target, path)
}

#[cfg(not(unix))]
fn symlink(_: &Path, _: &Path) -> io::Result<()> {
    Err(ErrorKind::Unsupported.into())
}

/// Returns the command links and Helm plugin links that still point into this installation.
fn installed_links(layout: &InstallLayout) -> Vec<PathBuf> {
    let points_to = |link: &Path, target: &Path| fs::read_link(link).is_ok_and(|actual| actual.as_path() == target);
    let mut links = Vec::new();
    for link in layout.links() {
        if points_to(&link.path, &link.target) {
            links.push(link.path);
        }
    }
    for plugins_dir in helm_plugin_directories() {
        let link = plugins_dir.join(POST_RENDERER);
        if points_to(&link, &layout.helm_plugin_dir()) {
            links.push(link);
        }
    }
    links
}

/// Removes an installation, and returns the paths that it removed.
pub fn uninstall(layout: &InstallLayout) -> Result<Vec<PathBuf>> {
    let mut removed = Vec::new();
    for path in installed_links(layout).into_iter().chain(layout.files()) {
        match fs::remove_file(&path) {
            Ok(()) => removed.push(path.clone()),
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            Err(error) => return Err(error).with_context(|| format!("cannot remove {}", path.display())),
        }
        for directory in path.ancestors().skip(1).take_while(|directory| directory.starts_with(&layout.data_dir)) {
            // Remove parent directories that are now empty; `remove_dir` fails for the others.
            let _ = fs::remove_dir(directory);
        }
    }
    Ok(removed)
}

/// Returns the directories in which `helm plugin install` may have created a link to the plugin.
fn helm_plugin_directories() -> Vec<PathBuf> {
    let output = Command::new("helm").args(["env", "HELM_PLUGINS"]).stdin(Stdio::null()).output();
    let stdout = output.map_or_default(|output| String::from_utf8_lossy(&output.stdout).into_owned());
    std::env::split_paths(stdout.trim()).filter(|path| path.is_absolute()).collect()
}
