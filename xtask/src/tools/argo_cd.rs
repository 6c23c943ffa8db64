//! Downloads Argo CD's upstream `Application` CRD.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::go;
use crate::{cache, process};

/// The Go module that contains the CRD.
const MODULE: &str = "github.com/argoproj/argo-cd/v3@v3.5.0";
/// The path of the CRD in that module.
const APPLICATION: &str = "manifests/crds/application-crd.yaml";

/// Returns the path of the cached CRD.
pub fn application_crd() -> Result<PathBuf> {
    let name = Path::new(APPLICATION).file_name().context("a path without a name")?;
    let dir = cache::keyed("argo-cd", &[MODULE, APPLICATION], |dir| {
        process::step(&format!("go mod download {MODULE}"), || {
            std::fs::copy(go::module(MODULE)?.join(APPLICATION), dir.join(name))
                .context("the module has no Application CRD")
                .map(drop)
        })
    })?;
    Ok(dir.join(name))
}
