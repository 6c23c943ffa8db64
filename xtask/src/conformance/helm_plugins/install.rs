//! Tests `cargo xtask install` as the README describes it, with Helm 3 and Helm 4 sharing one `HELM_DATA_HOME`.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, Version, rust_environment};
use super::native;
use crate::process;
use crate::support::build;
use crate::tools::kubernetes;

/// A user with both Helm versions, and a home directory whose name needs shell quoting.
struct User {
    three: Helm,
    four: Helm,
    home: PathBuf,
    kubectl: PathBuf,
}

/// Installs, uses and removes the plugins.
pub fn run() -> Result<()> {
    let three = Helm::new(Version::Three, "install")?;
    let home = three.home().join("Li's home");
    let user = User { three, four: Helm::new(Version::Four, "install")?, home, kubectl: kubernetes::build()? };
    native::install_neighbour(&user.three)?;
    build::recreate_dir(&user.bin())?;
    process::step("another program is not overwritten", || keeps_other_programs(&user))?;
    let before = user.files()?;
    let output =
        process::step("cargo xtask install", || user.shell(&user.three, "cargo xtask install")?.success("install"))?;
    process::step("the commands of the README", || readme(&user))?;
    process::step("the commands that it prints", || printed_commands(&user, &output))?;
    process::step("cargo xtask uninstall", || {
        user.shell(&user.four, "cargo xtask uninstall")?.success("uninstall")?;
        let after = user.files()?;
        ensure!(after == before, "uninstall leaves or removes {:?}", after.symmetric_difference(&before));
        Ok(())
    })?;
    process::step("over a native installation", || replaces_only_the_link(&user))
}

impl User {
    fn bin(&self) -> PathBuf {
        self.home.join(".cargo/bin")
    }

    /// Runs a shell command in the checkout, with the given Helm on the PATH.
    fn shell(&self, helm: &Helm, line: &str) -> Result<CommandResult> {
        let mut shell = helm.run(Path::new("bash"));
        shell.envs(rust_environment()).env("CARGO_INSTALL_ROOT", self.home.join(".cargo")).env("HOME", &self.home);
        shell.env("HELM_DATA_HOME", self.three.home().join("data"));
        shell.env("PATH", helm.path_with_helm(&[&self.bin(), &self.kubectl])?);
        CommandResult::from_command(shell.args(["--norc", "-e", "-c", line]))
    }

    /// Returns the files and links in the home directory and in Helm's plugin directory.
    fn files(&self) -> Result<BTreeSet<PathBuf>> {
        let (mut files, mut pending) = (BTreeSet::new(), vec![self.home.clone(), self.three.plugins()]);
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

    fn is_webassembly(&self, line: &str) -> Result<()> {
        let version = self.shell(&self.three, line)?.success(line)?;
        ensure!(version.ends_with("\nRuntime: WebAssembly\n"), "{line} prints\n{version}");
        Ok(())
    }

    /// Runs a `helm install` as `helm template`, which needs no cluster.
    fn renders(&self, helm: &Helm, line: &str) -> Result<()> {
        let manifests = self.shell(helm, &line.replace("helm install", "helm template"))?.success(line)?;
        let is_expanded = manifests.contains("name: rocketmq-broker\n") && !manifests.contains("RocketMQCluster");
        ensure!(is_expanded, "{line} does not expand the cluster:\n{manifests}");
        Ok(())
    }
}

fn keeps_other_programs(user: &User) -> Result<()> {
    let other = user.bin().join("kubectl-rmq");
    fs::write(&other, "another program")?;
    user.shell(&user.three, "cargo xtask install")?.failure(1, "did not create it", "install over another program")?;
    user.shell(&user.three, "cargo xtask uninstall")?.success("uninstall without an installation")?;
    ensure!(fs::read_to_string(&other)? == "another program", "the other program has changed");
    Ok(fs::remove_file(other)?)
}

fn readme(user: &User) -> Result<()> {
    let readme = fs::read_to_string(process::project_root().join("README.md"))?;
    ensure!(readme.contains("```sh\ncargo xtask install\nkubectl rmq version\n```"), "the README installs differently");
    user.is_webassembly("kubectl rmq version")?;
    user.is_webassembly("rmq version")?;
    let lines: Vec<&str> = readme.lines().filter(|line| line.ends_with("--post-renderer rmq-post-renderer")).collect();
    let [three, four] = lines[..] else { anyhow::bail!("expected a command for each Helm, found {lines:?}") };
    user.renders(&user.three, three)?;
    user.renders(&user.four, four)?;
    for helm in [&user.three, &user.four] {
        let listed = user.shell(helm, "helm plugin list && helm neighbour")?.success("the plugins of the user")?;
        ensure!(!listed.contains("rmq"), "the shared plugin directory has changed:\n{listed}");
    }
    let completed = user.shell(&user.three, "kubectl __complete rmq ren")?.success("completion")?;
    ensure!(completed.starts_with("render"), "kubectl completes\n{completed}");
    Ok(())
}

/// Checks that the commands that the installer prints work verbatim, with a space and an apostrophe in their paths.
fn printed_commands(user: &User, output: &str) -> Result<()> {
    ensure!(output.contains(&user.bin().join("kubectl-rmq").display().to_string()), "no path is printed:\n{output}");
    let command = |label: &str| {
        let line = output.lines().find_map(|line| line.strip_prefix(label)).with_context(|| format!("no {label}"))?;
        anyhow::Ok(line.trim().replace("NAME CHART", "rocketmq charts/rocketmq"))
    };
    user.renders(&user.three, &command("Helm 3:")?)?;
    user.renders(&user.four, &command("Helm 4:")?)?;
    let register = format!("helm plugin install {}", command("  helm plugin install")?);
    user.shell(&user.four, &register)?.success(&register)?;
    user.renders(&user.four, &command("Helm 3:")?)
}

/// Checks that installing replaces an old `kubectl-rmq` link to the native `rmq`, but keeps the native program.
fn replaces_only_the_link(user: &User) -> Result<()> {
    let native = user.bin().join("rmq");
    fs::write(&native, "the native program")?;
    symlink(&native, user.bin().join("kubectl-rmq"))?;
    for _ in 0..2 {
        user.shell(&user.three, "cargo xtask install")?.success("install")?;
        user.is_webassembly("kubectl rmq version")?;
    }
    user.shell(&user.three, "cargo xtask uninstall")?.success("uninstall")?;
    ensure!(fs::read_to_string(native)? == "the native program", "the native rmq has changed");
    Ok(())
}
