//! Where an installation keeps its files.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// The launcher's file name as a kubectl plugin. The launcher detects from its name whether kubectl or Helm calls it.
pub const KUBECTL_PLUGIN: &str = "kubectl-rmq";
pub const POST_RENDERER: &str = "rmq-post-renderer";
pub const COMPLETION: &str = "kubectl_complete-rmq";
/// The launcher loads this file from its own directory.
pub const MODULE: &str = "rmq.cwasm";

/// The directories of an installation, as absolute paths.
pub struct Layout {
    /// The directory for commands, which are symbolic links into `data`.
    pub bin: PathBuf,
    /// The directory for the installed launchers, modules and plugin metadata.
    pub data: PathBuf,
    /// The `--prefix` that was given.
    pub prefix: Option<PathBuf>,
}

/// A symbolic link that provides a command in [`Layout::bin`].
pub struct Link {
    pub path: PathBuf,
    pub target: PathBuf,
    pub purpose: &'static str,
    /// False if the link is skipped when another program, such as the native `rmq`, already has its name.
    pub is_required: bool,
}

pub fn home() -> Result<PathBuf> {
    std::env::home_dir().context("cannot find your home directory; pass --prefix DIR")
}

impl Layout {
    pub fn new(prefix: Option<PathBuf>) -> Result<Self> {
        if let Some(prefix) = prefix {
            let prefix = std::path::absolute(prefix)?;
            return Ok(Self { bin: prefix.join("bin"), data: prefix.join("share/rmq"), prefix: Some(prefix) });
        }
        // Choose the bin directory as `cargo install` does. rustup has put that directory on the PATH.
        let mut roots = ["CARGO_INSTALL_ROOT", "CARGO_HOME"].into_iter().filter_map(std::env::var_os);
        let home = std::path::absolute(home()?)?;
        let root = roots.find(|root| !root.is_empty()).map_or_else(|| home.join(".cargo"), PathBuf::from);
        Ok(Self { bin: std::path::absolute(root)?.join("bin"), data: home.join(".local/share/rmq"), prefix: None })
    }

    /// Returns the directory with the kubectl plugin.
    pub fn kubectl(&self) -> PathBuf {
        self.data.join("kubectl")
    }

    /// Returns the directory that `HELM_PLUGINS` must name for Helm 4.
    pub fn helm_4(&self) -> PathBuf {
        self.data.join("helm4")
    }

    /// Returns the directory of the Helm 4 plugin.
    pub fn helm_plugin(&self) -> PathBuf {
        self.helm_4().join(POST_RENDERER)
    }

    /// Returns the kubectl and Helm launchers. Each needs its own copy of the module: Helm 4 rejects links in a plugin.
    pub fn launchers(&self) -> [PathBuf; 2] {
        [self.kubectl().join(KUBECTL_PLUGIN), self.helm_plugin().join("bin").join(POST_RENDERER)]
    }

    /// Returns every file in `data`.
    pub fn files(&self) -> Vec<PathBuf> {
        let programs = self.launchers().into_iter().flat_map(|launcher| [launcher.with_file_name(MODULE), launcher]);
        programs.chain([self.kubectl().join(COMPLETION), self.helm_plugin().join("plugin.yaml")]).collect()
    }

    pub fn links(&self) -> [Link; 4] {
        let [kubectl, post_renderer] = self.launchers();
        let link = |name: &str, target: &Path, purpose, is_required| Link {
            path: self.bin.join(name),
            target: target.to_owned(),
            purpose,
            is_required,
        };
        [
            link(KUBECTL_PLUGIN, &kubectl, "kubectl rmq", true),
            link(POST_RENDERER, &post_renderer, "the post-renderer for Helm 3", true),
            link("rmq", &kubectl, "the same commands without kubectl", false),
            link(COMPLETION, &self.kubectl().join(COMPLETION), "tab completion for kubectl rmq", false),
        ]
    }
}
