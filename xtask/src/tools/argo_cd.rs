//! Downloads Argo CD's upstream `Application` CRD.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::go;
use crate::{cache, process};

/// The Go module that contains the CRD.
const ARGO_CD_GO_MODULE: &str = "github.com/argoproj/argo-cd/v3@v3.5.0";
/// The path of the CRD in that module.
const APPLICATION_CRD_PATH: &str = "manifests/crds/application-crd.yaml";

/// Returns the path of the cached CRD.
pub fn application_crd() -> Result<PathBuf> {
    let name = Path::new(APPLICATION_CRD_PATH).file_name().context("a path without a name")?;
    let dir = cache::get_or_build("argo-cd", &[ARGO_CD_GO_MODULE, APPLICATION_CRD_PATH], |dir| {
        process::timed_step(&format!("go mod download {ARGO_CD_GO_MODULE}"), || {
            std::fs::copy(go::download_module(ARGO_CD_GO_MODULE)?.join(APPLICATION_CRD_PATH), dir.join(name))
                .context("the module has no Application CRD")
                .map(drop)
        })
    })?;
    Ok(dir.join(name))
}
