//! The sizes of the release artifacts.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::support::build::{self, Profile};
use crate::{launcher, process};

/// Builds the artifacts and prints their sizes. The web UI and the Helm plugin have their own benchmarks.
pub fn print_artifact_sizes() -> Result<()> {
    let launcher = launcher::build(Profile::Dist)?;
    let rows = [
        ("native, release", build::native_binary("rmq", Profile::Release)?),
        ("native, as shipped", build::native_binary("rmq", Profile::Dist)?),
        ("kubectl-rmq, as shipped", launcher.join(launcher::KUBECTL_PLUGIN_NAME)),
        ("rmq.cwasm, as shipped", launcher.join(launcher::MODULE_FILE_NAME)),
        ("WASI, as shipped", build::wasi_module(Profile::Dist)?),
    ];
    println!("{:<26} {:>12} {:>12}", "size in bytes", "raw", "gzip -9");
    for (name, path) in rows {
        let raw = std::fs::metadata(&path).with_context(|| format!("no {}", path.display()))?.len();
        println!(
            "{name:<26} {raw:>12} {:>12}",
            gzipped_size(&path).map_or_else(|_| "no gzip".into(), |size| size.to_string())
        );
    }
    Ok(())
}

/// Returns the size of a file after `gzip -9`.
pub(super) fn gzipped_size(path: &Path) -> Result<usize> {
    Ok(process::output(Command::new("gzip").args(["-9", "-n", "-c"]).arg(path))?.len())
}
