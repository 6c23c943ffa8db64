//! `cargo xtask web --serve`: the development server for the web UI.
//!
//! Vite reloads changes in www. The web module is rebuilt when the library or edges/web changes.

use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result, bail};

use crate::process;
use crate::support::build::Profile;
use crate::support::npm;

/// The source directories of the web module, relative to the project root.
const WATCHED_DIRS: [&str; 4] = ["src", "templates", "agent", "edges/web/src"];
/// How often the server checks `WATCHED_DIRS` for changes.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Serves until the process is interrupted or Vite exits.
pub fn run(port: &str) -> Result<()> {
    let mut built_mtime = last_modified()?;
    npm::install()?;
    rebuild_web_modules()?;
    let mut vite =
        npm::node_command(&["node_modules/vite/bin/vite.js", "--port", port, "--strictPort", "--host", "127.0.0.1"])
            .spawn()
            .context("cannot start Vite")?;
    loop {
        sleep(POLL_INTERVAL);
        if let Some(status) = vite.try_wait()? {
            bail!("Vite exited: {status}");
        }
        let current_mtime = last_modified()?;
        if current_mtime != built_mtime {
            built_mtime = current_mtime;
            // Report a compile error and keep serving: the next change triggers another build.
            if let Err(error) = rebuild_web_modules() {
                eprintln!("    {error:#}");
            }
        }
    }
}

/// Returns the latest modification time of the module's sources.
fn last_modified() -> Result<Option<SystemTime>> {
    let mut newest = None;
    for dir in WATCHED_DIRS {
        update_newest_mtime(&process::project_root().join(dir), &mut newest)?;
    }
    Ok(newest)
}

fn update_newest_mtime(dir: &Path, newest: &mut Option<SystemTime>) -> Result<()> {
    let entries = std::fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))?;
    let paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<PathBuf>>>()?;
    for path in paths {
        if path.is_dir() {
            update_newest_mtime(&path, newest)?;
        } else if let Ok(metadata) = path.metadata() {
            // Ignore files that have disappeared: editors save through temporary files.
            *newest = (*newest).max(metadata.modified().ok());
        }
    }
    Ok(())
}

fn rebuild_web_modules() -> Result<()> {
    super::write_bindings(Profile::Dev, &super::build_modules(Profile::Dev)?)
}
