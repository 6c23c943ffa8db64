//! `cargo xtask judges`: downloads, builds and caches the reference tools that tests run. Each tool has a module.

pub mod argo_cd;
pub mod clients;
pub mod coredns;
pub mod crds;
pub mod gitops;
pub mod go;
pub mod go_oracle;
pub mod kubernetes;
pub mod mixtures;
pub mod nodes;
pub mod prometheus;
pub mod rocketmq;
pub mod scripts;

use anyhow::{Result, bail};
use common::maven;

use crate::prerequisites::{self, Prerequisite};
use crate::process;
use go::BuildMode;

/// Builds or downloads the tools. With `pin`, regenerates the control plane's go.mod and go.sum instead.
pub fn run(args: &[String]) -> Result<()> {
    match args {
        [] => build_all(),
        [pin] if pin == "pin" => {
            prerequisites::require(&[Prerequisite::Go])?;
            kubernetes::pin()
        }
        _ => bail!("usage: cargo xtask judges [pin]"),
    }
}

fn build_all() -> Result<()> {
    prerequisites::require(&[Prerequisite::Go, Prerequisite::Jdk, Prerequisite::Maven])?;
    process::timed_step("build go-oracle", go_oracle::build)?;
    process::timed_step("build the control plane and its clients", build_go_tools)?;
    process::timed_step("fetch RocketMQ's config classes", rocketmq::fetch_all_releases)?;
    process::timed_step("fetch RocketMQ's servers", || {
        rocketmq::E2E_SERVER_VERSIONS.iter().try_for_each(|version| rocketmq::fetch_server_jars(version).map(drop))
    })
}

/// Builds the Go tools: the control plane, Helm 3 and 4, kustomize and kubeconform.
pub fn build_go_tools() -> Result<()> {
    kubernetes::build()?;
    for (program, module) in [
        ("helm", go::HELM_3_PACKAGE),
        ("helm", go::HELM_4_PACKAGE),
        ("kustomize", go::KUSTOMIZE),
        ("kubeconform", go::KUBECONFORM),
    ] {
        go::ensure_installed(program, module, BuildMode::Unoptimised)?;
    }
    Ok(())
}
