//! Tells the user what was installed or removed, and what to run next.

use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::files::{self, LinkPathState};
use crate::layout::{CommandLink, InstallLayout, POST_RENDERER};

pub fn print_install_summary(layout: &InstallLayout, links: &[(CommandLink, LinkPathState)]) -> Result<()> {
    let version = files::run_installed(layout, &["--version"])?;
    println!("\nInstalled {} as WebAssembly in {}\n", version.trim(), layout.data_dir.display());
    let rows = links.iter().map(|(link, previous_state)| match previous_state {
        LinkPathState::Available => (link.path.clone(), link.purpose.to_owned()),
        LinkPathState::LinkToNative => {
            (link.path.clone(), format!("{}; replaces a link to the native rmq", link.purpose))
        }
        LinkPathState::OtherProgram => (link.path.clone(), "already existed, and is unchanged".to_owned()),
    });
    let rows: Vec<_> = rows.chain([(layout.helm_plugin_dir(), "the post-renderer for Helm 4".to_owned())]).collect();
    let width = rows.iter().map(|(path, _)| path.to_string_lossy().chars().count()).max().unwrap_or_default();
    for (path, purpose) in rows {
        println!("  {:width$}  {purpose}", path.to_string_lossy());
    }
    println!(
        "
Verify:      kubectl rmq version
Helm 3:      helm install NAME CHART --post-renderer {POST_RENDERER}
Helm 4:      HELM_PLUGINS={} helm install NAME CHART --post-renderer {POST_RENDERER}
Uninstall:   cargo xtask uninstall{}

Helm's plugin directory is unchanged, because a Helm 4 plugin there disables all plugins of Helm 3.
If you use only Helm 4, run this once and omit HELM_PLUGINS:
  helm plugin install {}",
        shell_quote(&layout.helm_4_plugins_dir()),
        layout.prefix.as_ref().map_or_default(|prefix| format!(" --prefix {}", shell_quote(prefix))),
        shell_quote(&layout.helm_plugin_dir()),
    );
    warn_about_path(layout, links);
    Ok(())
}

/// Warns if the installed commands are not on the PATH, or if programs earlier on the PATH shadow them.
fn warn_about_path(layout: &InstallLayout, links: &[(CommandLink, LinkPathState)]) {
    let directories: Vec<PathBuf> = std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()).collect();
    let bin_dir = layout.bin_dir.canonicalize().ok();
    let Some(position) = directories.iter().position(|directory| directory.canonicalize().ok() == bin_dir) else {
        eprintln!("\nwarning: {} is not on your PATH. Add it:", layout.bin_dir.display());
        eprintln!("  export PATH={}:\"$PATH\"", shell_quote(&layout.bin_dir));
        return;
    };
    for (link, _) in links.iter().filter(|(_, previous_state)| *previous_state != LinkPathState::OtherProgram) {
        let name = link.path.file_name().unwrap_or_default();
        let earlier_directories = directories.iter().take(position);
        if let Some(other) = earlier_directories.map(|directory| directory.join(name)).find(|path| path.is_file()) {
            eprintln!("\nwarning: {} comes first on your PATH, and shadows {}", other.display(), link.path.display());
        }
    }
}

pub fn print_uninstall_summary(layout: &InstallLayout, removed: &[PathBuf]) {
    for path in removed {
        println!("Removed {}", path.display());
    }
    if removed.is_empty() {
        println!(
            "Nothing is installed in {}. If you installed with --prefix, pass it again.",
            layout.data_dir.display()
        );
    } else if layout.data_dir.exists() {
        println!("Kept {}: it contains other files.", layout.data_dir.display());
    }
}

/// Quotes a path for a POSIX shell, if necessary.
fn shell_quote(path: &Path) -> String {
    let text = path.to_string_lossy();
    let is_safe = text.chars().all(|ch| ch.is_alphanumeric() || "/._-+".contains(ch));
    if is_safe { text.into_owned() } else { format!("'{}'", text.replace('\'', r"'\''")) }
}
