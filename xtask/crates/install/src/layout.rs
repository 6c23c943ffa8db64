//! Where an installation keeps its files.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// The launcher's file name as a kubectl plugin. The launcher detects from its name whether kubectl or Helm calls it.
pub const KUBECTL_PLUGIN_NAME: &str = "kubectl-rmq";
/// The launcher's file name as Helm's post-renderer.
pub const POST_RENDERER: &str = "rmq-post-renderer";
pub const COMPLETION_SCRIPT_NAME: &str = "kubectl_complete-rmq";
/// The precompiled WebAssembly module, which the launcher loads from its own directory.
pub const MODULE_FILE_NAME: &str = "rmq.cwasm";

/// The directories of an installation, as absolute paths.
pub struct InstallLayout {
    /// The directory for commands, which are symbolic links into `data_dir`.
    pub bin_dir: PathBuf,
    /// The directory for the installed launchers, modules and plugin metadata.
    pub data_dir: PathBuf,
    /// The `--prefix` that was given.
    pub prefix: Option<PathBuf>,
}

/// A symbolic link that provides a command in [`InstallLayout::bin_dir`].
pub struct CommandLink {
    pub path: PathBuf,
    pub target: PathBuf,
    /// The description that the installation summary prints.
    pub purpose: &'static str,
    /// Whether installation fails if another program, such as the native `rmq`, occupies `path`.
    /// If false, the installer skips this link instead.
    pub is_required: bool,
}

pub fn home() -> Result<PathBuf> {
    std::env::home_dir().context("cannot find your home directory; pass --prefix DIR")
}

impl InstallLayout {
    pub fn new(prefix: Option<PathBuf>) -> Result<Self> {
        if let Some(prefix) = prefix {
            let prefix = std::path::absolute(prefix)?;
            return Ok(Self { bin_dir: prefix.join("bin"), data_dir: prefix.join("share/rmq"), prefix: Some(prefix) });
        }
        // Choose the bin directory as `cargo install` does. rustup has put that directory on the PATH.
        let mut roots = ["CARGO_INSTALL_ROOT", "CARGO_HOME"].into_iter().filter_map(std::env::var_os);
        let home = std::path::absolute(home()?)?;
        let root = roots.find(|root| !root.is_empty()).map_or_else(|| home.join(".cargo"), PathBuf::from);
        Ok(Self {
            bin_dir: std::path::absolute(root)?.join("bin"),
            data_dir: home.join(".local/share/rmq"),
            prefix: None,
        })
    }

    /// Returns the directory with the kubectl plugin.
    pub fn kubectl_plugin_dir(&self) -> PathBuf {
        self.data_dir.join("kubectl")
    }

    /// Returns the directory that `HELM_PLUGINS` must name for Helm 4.
    pub fn helm_4_plugins_dir(&self) -> PathBuf {
        self.data_dir.join("helm4")
    }

    /// Returns the directory of the Helm 4 plugin.
    pub fn helm_plugin_dir(&self) -> PathBuf {
        self.helm_4_plugins_dir().join(POST_RENDERER)
    }

    /// Returns the paths of the kubectl launcher and the Helm launcher.
    /// Each launcher needs its own copy of the module, because Helm 4 rejects symbolic links in a plugin.
    pub fn launcher_paths(&self) -> [PathBuf; 2] {
        [self.kubectl_plugin_dir().join(KUBECTL_PLUGIN_NAME), self.helm_plugin_dir().join("bin").join(POST_RENDERER)]
    }

    /// Returns the path of every file that an installation writes to `data_dir`.
    pub fn files(&self) -> Vec<PathBuf> {
        let programs = self
            .launcher_paths()
            .into_iter()
            .flat_map(|launcher| [launcher.with_file_name(MODULE_FILE_NAME), launcher]);
        programs
            .chain([self.kubectl_plugin_dir().join(COMPLETION_SCRIPT_NAME), self.helm_plugin_dir().join("plugin.yaml")])
            .collect()
    }

    /// Returns the symbolic links that an installation creates in `bin_dir`.
    pub fn links(&self) -> [CommandLink; 4] {
        let [kubectl, post_renderer] = self.launcher_paths();
        let required = |name: &str, target: &Path, purpose: &'static str| CommandLink {
            path: self.bin_dir.join(name),
            target: target.to_owned(),
            purpose,
            is_required: true,
        };
        let optional = |name: &str, target: &Path, purpose: &'static str| CommandLink {
            is_required: false,
            ..required(name, target, purpose)
        };
        [
            required(KUBECTL_PLUGIN_NAME, &kubectl, "kubectl rmq"),
            required(POST_RENDERER, &post_renderer, "the post-renderer for Helm 3"),
            optional("rmq", &kubectl, "the same commands without kubectl"),
            optional(
                COMPLETION_SCRIPT_NAME,
                &self.kubectl_plugin_dir().join(COMPLETION_SCRIPT_NAME),
                "tab completion for kubectl rmq",
            ),
        ]
    }
}
