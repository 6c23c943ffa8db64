//! Downloads the upstream CRDs of the custom resources that `rmq` renders.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::go;
use crate::{cache, process};

/// The CRD files to copy from a Go module.
struct Types {
    module: &'static str,
    folder: &'static str,
    files: &'static [&'static str],
}

const ALL: [Types; 2] = [
    Types {
        module: "github.com/prometheus-operator/prometheus-operator@v0.93.0",
        folder: "example/prometheus-operator-crd",
        files: &["monitoring.coreos.com_podmonitors.yaml", "monitoring.coreos.com_prometheusrules.yaml"],
    },
    Types {
        module: "github.com/cert-manager/cert-manager@v1.21.3",
        folder: "deploy/crds",
        files: &["cert-manager.io_certificates.yaml"],
    },
];

/// Returns the directory with all CRD files.
pub fn all() -> Result<PathBuf> {
    let recipe: Vec<&str> =
        ALL.iter().flat_map(|types| [types.module].into_iter().chain(types.files.iter().copied())).collect();
    cache::keyed("types", &recipe, |folder| ALL.iter().try_for_each(|types| types.copy(folder)))
}

impl Types {
    fn copy(&self, into: &Path) -> Result<()> {
        process::step(&format!("go mod download {}", self.module), || {
            let from = go::module(self.module)?.join(self.folder);
            self.files.iter().try_for_each(|file| {
                std::fs::copy(from.join(file), into.join(file)).with_context(|| format!("no {file} in it")).map(drop)
            })
        })
    }
}
