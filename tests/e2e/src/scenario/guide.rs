//! Runs the steps of a guide verbatim. Each step is the code block after a marker such as `<!-- step: join -->`.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use super::desk::Desk;
use crate::manifest;
use crate::node::Nodes;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::world::World;

/// The namespace that the guides use.
pub const NAMESPACE: &str = "mq";

/// The values file that the guides use.
const VALUES: &str = "values.yaml";
const APPLY: &str = "rmq render -f values.yaml -n mq | kubectl apply --server-side -f -";

pub struct Guide<'a> {
    pub desk: Desk<'a>,
    world: &'a Arc<World>,
    page: &'static str,
}

impl<'a> Guide<'a> {
    /// Opens a guide with its own shell.
    pub fn open(world: &'a Arc<World>, page: &'static str) -> Result<Self> {
        let name = page.rsplit('/').next().unwrap_or(page).trim_end_matches(".md");
        Ok(Self { desk: Desk::new(world, name, &[])?, world, page })
    }

    /// Installs the cluster that the guide assumes to exist.
    pub fn start(&self, values: &str) -> Result<Release> {
        self.world.create_namespace(NAMESPACE)?;
        let release = self.write(values)?;
        Assertion::ApiServer.holds_if(self.desk.typed(APPLY, 0))?;
        Ok(release)
    }

    /// Overwrites the values file, and returns the release that it describes.
    pub fn write(&self, values: &str) -> Result<Release> {
        fs::write(self.desk.folder.join(VALUES), values)?;
        let release = self.release(&[VALUES])?;
        release.make_folders()?;
        Ok(release)
    }

    /// Returns the release that these values files in the shell's directory describe.
    pub fn release(&self, files: &[&str]) -> Result<Release> {
        let paths: Vec<String> = files.iter().map(|file| self.desk.folder.join(file).display().to_string()).collect();
        let arguments: Vec<&str> = paths.iter().flat_map(|path| ["-f", path]).collect();
        let objects = manifest::render(&self.world.tools, Release::NAME, NAMESPACE, &arguments)?;
        Ok(Release::of_others(self.world, NAMESPACE, objects))
    }

    /// Runs these steps in order.
    pub fn follow(&self, steps: &[&str]) -> Result<()> {
        for step in steps {
            self.open_toolbox()?;
            let done = self.desk.follow(self.page, &format!("step: {step}"));
            Assertion::Kubelet.holds_if(self.world.kubelet.check())?;
            done?;
        }
        Ok(())
    }

    /// Runs one step and returns its stdout.
    pub fn printed(&self, step: &str) -> Result<String> {
        self.open_toolbox()?;
        self.desk.printed(self.page, &format!("step: {step}"))
    }

    /// Installs a `kubectl` wrapper that runs commands in the toolbox, because the simulated kubelet does not serve
    /// `kubectl exec`.
    fn open_toolbox(&self) -> Result<()> {
        let kubelet = &self.world.kubelet;
        let toolboxes = || kubelet.pods(NAMESPACE).into_iter().filter(|pod| pod.name.starts_with("rocketmq-toolbox-"));
        if self.world.nodes() == Nodes::Real || toolboxes().next().is_none() {
            return Ok(());
        }
        let command = wait_for("toolbox", Duration::from_mins(1), || {
            let running = toolboxes().filter(|pod| !pod.is_deleted()).find_map(|pod| pod.view().inside);
            Ok(running.and_then(|inside| inside.exec(&["env".to_owned()])))
        })?;
        let quote = |text: &OsStr| format!("'{}'", text.to_string_lossy().replace('\'', "'\\''"));
        let variables =
            command.get_envs().filter_map(|(name, value)| Some(format!("{}={}", name.display(), quote(value?))));
        let words = std::iter::once(command.get_program()).chain(command.get_args()).map(quote);
        let inside = variables.chain(words).collect::<Vec<_>>().join(" ");
        let kubectl = quote(self.world.tools.kubernetes.join("kubectl").as_os_str());
        let script = format!(
            "#!/bin/bash\nfor ((i = 1; i < $#; i++)); do\n  \
             [ \"${{!i}}\" = -- ] && exec env -i {inside} \"${{@:i + 1}}\"\ndone\nexec {kubectl} \"$@\"\n"
        );
        let program = self.desk.folder.join("kubectl");
        fs::write(&program, script)?;
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).context("cannot make it a program")
    }
}
