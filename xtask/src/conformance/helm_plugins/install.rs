//! Tests `cargo xtask install` as the README describes it, with Helm 3 and Helm 4 sharing one `HELM_DATA_HOME`.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, HelmVersion, rust_environment};
use super::native;
use crate::process;
use crate::support::build;
use crate::tools::kubernetes;

/// A user with both Helm versions, and a home directory whose name needs shell quoting.
struct UserEnvironment {
    helm3: Helm,
    helm4: Helm,
    home: PathBuf,
    /// The directory that contains kubectl.
    kubectl: PathBuf,
}

/// Installs, uses and removes the plugins.
pub fn run() -> Result<()> {
    let helm3 = Helm::new(HelmVersion::Three, "install")?;
    let home = helm3.home().join("Li's home");
    let user =
        UserEnvironment { helm3, helm4: Helm::new(HelmVersion::Four, "install")?, home, kubectl: kubernetes::build()? };
    native::install_unrelated_plugin(&user.helm3)?;
    build::recreate_dir(&user.cargo_bin_dir())?;
    process::timed_step("another program is not overwritten", || check_keeps_other_programs(&user))?;
    let before = user.list_files()?;
    let output = process::timed_step("cargo xtask install", || {
        user.run_shell(&user.helm3, "cargo xtask install")?.expect_success("install")
    })?;
    process::timed_step("the commands of the README", || check_readme_commands(&user))?;
    process::timed_step("the commands that it prints", || check_printed_commands(&user, &output))?;
    process::timed_step("cargo xtask uninstall", || {
        user.run_shell(&user.helm4, "cargo xtask uninstall")?.expect_success("uninstall")?;
        let after = user.list_files()?;
        ensure!(after == before, "uninstall leaves or removes {:?}", after.symmetric_difference(&before));
        Ok(())
    })?;
    process::timed_step("over a native installation", || check_keeps_native_binary(&user))
}

impl UserEnvironment {
    fn cargo_bin_dir(&self) -> PathBuf {
        self.home.join(".cargo/bin")
    }

    /// Runs a shell command in the checkout, with the given Helm on the PATH.
    fn run_shell(&self, helm: &Helm, line: &str) -> Result<CommandResult> {
        let mut shell = helm.isolated_command(Path::new("bash"));
        shell.envs(rust_environment()).env("CARGO_INSTALL_ROOT", self.home.join(".cargo")).env("HOME", &self.home);
        shell.env("HELM_DATA_HOME", self.helm3.home().join("data"));
        shell.env("PATH", helm.path_with_helm(&[&self.cargo_bin_dir(), &self.kubectl])?);
        CommandResult::from_command(shell.args(["--norc", "-e", "-c", line]))
    }

    /// Returns the files and links in the home directory and in Helm's plugin directory.
    fn list_files(&self) -> Result<BTreeSet<PathBuf>> {
        let mut files = BTreeSet::new();
        let mut pending = vec![self.home.clone(), self.helm3.plugins_dir()];
        while let Some(directory) = pending.pop() {
            for entry in fs::read_dir(directory)? {
                let entry = entry?;
                if entry.file_type()?.is_dir() {
                    pending.push(entry.path());
                } else {
                    files.insert(entry.path());
                }
            }
        }
        Ok(files)
    }

    /// Runs the version command `line`, and checks that it reports the WebAssembly runtime.
    fn check_webassembly_runtime(&self, line: &str) -> Result<()> {
        let version = self.run_shell(&self.helm3, line)?.expect_success(line)?;
        ensure!(version.ends_with("\nRuntime: WebAssembly\n"), "{line} prints\n{version}");
        Ok(())
    }

    /// Checks that a `helm install` command renders the RocketMQ cluster.
    /// Runs it as `helm template`, which needs no Kubernetes cluster.
    fn check_renders_cluster(&self, helm: &Helm, line: &str) -> Result<()> {
        let manifests = self.run_shell(helm, &line.replace("helm install", "helm template"))?.expect_success(line)?;
        let is_expanded = manifests.contains("name: rocketmq-broker\n") && !manifests.contains("RocketMQCluster");
        ensure!(is_expanded, "{line} does not expand the cluster:\n{manifests}");
        Ok(())
    }
}

/// Checks that neither install nor uninstall touches an unrelated program named `kubectl-rmq`.
fn check_keeps_other_programs(user: &UserEnvironment) -> Result<()> {
    let other = user.cargo_bin_dir().join("kubectl-rmq");
    fs::write(&other, "another program")?;
    user.run_shell(&user.helm3, "cargo xtask install")?.expect_exit_code(
        1,
        "did not create it",
        "install over another program",
    )?;
    user.run_shell(&user.helm3, "cargo xtask uninstall")?.expect_success("uninstall without an installation")?;
    ensure!(fs::read_to_string(&other)? == "another program", "the other program has changed");
    Ok(fs::remove_file(other)?)
}

/// Runs the README's commands after the installation. The user's own Helm plugin, `neighbour`, must still work.
fn check_readme_commands(user: &UserEnvironment) -> Result<()> {
    let readme = fs::read_to_string(process::project_root().join("README.md"))?;
    ensure!(readme.contains("`cargo xtask install`"), "the README installs differently");
    user.check_webassembly_runtime("kubectl rmq version")?;
    user.check_webassembly_runtime("rmq version")?;
    let lines: Vec<&str> = readme.lines().filter(|line| line.ends_with("--post-renderer rmq-post-renderer")).collect();
    let [helm3_line, helm4_line] = lines[..] else {
        anyhow::bail!("expected a command for each Helm, found {lines:?}")
    };
    user.check_renders_cluster(&user.helm3, helm3_line)?;
    user.check_renders_cluster(&user.helm4, helm4_line)?;
    for helm in [&user.helm3, &user.helm4] {
        let listed =
            user.run_shell(helm, "helm plugin list && helm neighbour")?.expect_success("the plugins of the user")?;
        ensure!(!listed.contains("rmq"), "the shared plugin directory has changed:\n{listed}");
    }
    let completed = user.run_shell(&user.helm3, "kubectl __complete rmq ren")?.expect_success("completion")?;
    ensure!(completed.starts_with("render"), "kubectl completes\n{completed}");
    Ok(())
}

/// Runs the commands from the installer's output verbatim. Their paths contain a space and an apostrophe.
fn check_printed_commands(user: &UserEnvironment, output: &str) -> Result<()> {
    ensure!(
        output.contains(&user.cargo_bin_dir().join("kubectl-rmq").display().to_string()),
        "no path is printed:\n{output}"
    );
    let command = |label: &str| {
        let line = output.lines().find_map(|line| line.strip_prefix(label)).with_context(|| format!("no {label}"))?;
        anyhow::Ok(line.trim().replace("NAME CHART", "rocketmq charts/rocketmq"))
    };
    user.check_renders_cluster(&user.helm3, &command("Helm 3:")?)?;
    user.check_renders_cluster(&user.helm4, &command("Helm 4:")?)?;
    // Once Helm 4 has the plugin installed, the Helm 3 command, which has no `HELM_PLUGINS`, works there too.
    let register = format!("helm plugin install {}", command("  helm plugin install")?);
    user.run_shell(&user.helm4, &register)?.expect_success(&register)?;
    user.check_renders_cluster(&user.helm4, &command("Helm 3:")?)
}

/// Checks that installing replaces an old `kubectl-rmq` link to the native `rmq`, but keeps the native program.
fn check_keeps_native_binary(user: &UserEnvironment) -> Result<()> {
    let native = user.cargo_bin_dir().join("rmq");
    fs::write(&native, "the native program")?;
    symlink(&native, user.cargo_bin_dir().join("kubectl-rmq"))?;
    // The first run replaces the link. The second run installs over the first installation.
    for _ in 0..2 {
        user.run_shell(&user.helm3, "cargo xtask install")?.expect_success("install")?;
        user.check_webassembly_runtime("kubectl rmq version")?;
    }
    user.run_shell(&user.helm3, "cargo xtask uninstall")?.expect_success("uninstall")?;
    ensure!(fs::read_to_string(native)? == "the native program", "the native rmq has changed");
    Ok(())
}
