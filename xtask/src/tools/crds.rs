//! Downloads the upstream CRDs of the custom resources that `rmq` renders, or that its guides create.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::go;
use crate::{cache, process};

/// The CRD files to copy from a Go module.
struct CrdSource {
    module: &'static str,
    /// The directory in the Go module that contains `files`.
    dir: &'static str,
    files: &'static [&'static str],
}

const CRD_SOURCES: [CrdSource; 4] = [
    CrdSource {
        module: "github.com/kubernetes-csi/external-snapshotter/client/v8@v8.4.0",
        dir: "config/crd",
        files: &["snapshot.storage.k8s.io_volumesnapshotcontents.yaml", "snapshot.storage.k8s.io_volumesnapshots.yaml"],
    },
    CrdSource {
        module: "github.com/prometheus-operator/prometheus-operator@v0.93.0",
        dir: "example/prometheus-operator-crd",
        files: &["monitoring.coreos.com_podmonitors.yaml", "monitoring.coreos.com_prometheusrules.yaml"],
    },
    CrdSource {
        module: "github.com/cert-manager/cert-manager@v1.21.3",
        dir: "deploy/crds",
        files: &["cert-manager.io_certificates.yaml"],
    },
    CrdSource {
        module: "sigs.k8s.io/gateway-api@v1.5.1",
        dir: "config/crd/standard",
        files: &[
            "gateway.networking.k8s.io_backendtlspolicies.yaml",
            "gateway.networking.k8s.io_gatewayclasses.yaml",
            "gateway.networking.k8s.io_gateways.yaml",
            "gateway.networking.k8s.io_grpcroutes.yaml",
            "gateway.networking.k8s.io_httproutes.yaml",
            "gateway.networking.k8s.io_referencegrants.yaml",
            "gateway.networking.k8s.io_tlsroutes.yaml",
        ],
    },
];

/// Returns the directory with all CRD files.
pub fn download_all() -> Result<PathBuf> {
    let mut cache_key: Vec<&str> = Vec::new();
    for source in &CRD_SOURCES {
        cache_key.push(source.module);
        cache_key.extend_from_slice(source.files);
    }
    cache::get_or_build("types", &cache_key, |dir| CRD_SOURCES.iter().try_for_each(|source| source.download_into(dir)))
}

impl CrdSource {
    fn download_into(&self, target_dir: &Path) -> Result<()> {
        process::timed_step(&format!("go mod download {}", self.module), || {
            let from = go::download_module(self.module)?.join(self.dir);
            self.files.iter().try_for_each(|file| {
                std::fs::copy(from.join(file), target_dir.join(file))
                    .with_context(|| format!("the module has no {file}"))
                    .map(drop)
            })
        })
    }
}
