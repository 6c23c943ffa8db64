//! Tests the documented native installations from source: `cargo install --git URL` and `helm plugin install URL`.

use std::collections::BTreeSet;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, HELM_VERSIONS, Helm, HelmVersion, rust_environment};
use crate::process;
use crate::support::build;

/// Checks installation without cargo: the install hook must explain how to recover, and Helm must report the failure.
pub fn check_without_cargo(version: HelmVersion) -> Result<()> {
    let helm = Helm::new(version, "no-cargo")?;
    let checkout = helm.home().join("checkout");
    for file in ["plugin.yaml", "packaging/build-helm-plugin.sh"] {
        let to = checkout.join(file);
        std::fs::create_dir_all(to.parent().unwrap_or(&checkout))?;
        std::fs::copy(process::project_root().join(file), to)?;
    }
    // The PATH holds only `sh`, so the install hook cannot find cargo.
    let bin_dir = helm.home().join("path");
    std::fs::create_dir_all(&bin_dir)?;
    symlink(process::find_program("sh").context("no sh")?, bin_dir.join("sh"))?;
    let helm = helm.with_path(bin_dir);
    let result = helm.install_plugin(&checkout, &[])?;
    result.expect_exit_code(1, "cargo is not installed", "a checkout without cargo")?;
    ensure!(
        result.stderr.contains("helm plugin uninstall rmq"),
        "the error does not say how to recover:\n{}",
        result.stderr
    );
    helm.run(&["plugin", "uninstall", "rmq"])?.expect_success("the suggested uninstall command").map(drop)
}

/// The pages with installation commands.
const INSTALL_DOC_PAGES: [&str; 3] = ["docs/install.md", "docs/lint.md", "docs/guides/gitops.md"];

/// Runs each documented installation command outside the checkout, with a local Git URL.
pub fn check_install_from_git() -> Result<()> {
    let scratch_dir = std::env::temp_dir().join(format!("rmq-from-git-{}", std::process::id()));
    build::recreate_dir(&scratch_dir)?;
    let result = GitRepository::new(&scratch_dir).and_then(|source| source.check_install_commands());
    std::fs::remove_dir_all(&scratch_dir)?;
    result
}

/// A Git repository with the files of the work tree.
struct GitRepository<'a> {
    scratch_dir: &'a Path,
    url: String,
    commit: String,
}

impl<'a> GitRepository<'a> {
    /// Commits the files of the work tree to a new repository in `scratch_dir`.
    fn new(scratch_dir: &'a Path) -> Result<Self> {
        let repository = scratch_dir.join("rmq");
        let git = |args: &str| {
            let mut git = Command::new("git");
            git.arg("--git-dir").arg(repository.join(".git")).arg("--work-tree").arg(process::project_root());
            git.args(["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]);
            process::output(git.args(args.split(' ')).current_dir(process::project_root()))
        };
        process::output(Command::new("git").args(["init", "--quiet"]).arg(&repository))?;
        git("add --all")?;
        git("commit --quiet --no-verify --message=test")?;
        let commit = String::from_utf8(git("rev-parse HEAD")?)?.trim().to_owned();
        Ok(Self { scratch_dir, url: format!("file://{}", repository.display()), commit })
    }

    /// Runs each `cargo install --git` and `helm plugin install` command in the docs against this repository.
    fn check_install_commands(&self) -> Result<()> {
        let mut text = String::new();
        for page in INSTALL_DOC_PAGES {
            let page_text = std::fs::read_to_string(process::project_root().join(page))?;
            ensure!(page_text.contains("cargo install --git"), "{page} does not say how to get rmq");
            text += &page_text;
        }
        let lines = || text.lines().map(|line| line.trim_start_matches([' ', '-']).trim_start_matches("run: "));
        let cargo_commands: BTreeSet<&str> = lines().filter(|line| line.starts_with("cargo install --git")).collect();
        for line in cargo_commands {
            process::timed_step(line, || self.check_cargo_install(line))?;
        }
        let helm_commands: Vec<&str> =
            lines().filter(|line| line.starts_with("helm plugin install \"$RMQ_URL\"")).collect();
        ensure!(
            helm_commands.len() == HELM_VERSIONS.len(),
            "expected one command for each Helm, found {helm_commands:?}"
        );
        HELM_VERSIONS
            .into_iter()
            .zip(helm_commands)
            .try_for_each(|(version, line)| process::timed_step(line, || self.check_helm_install(version, line)))
    }

    fn check_cargo_install(&self, line: &str) -> Result<()> {
        let home = self.scratch_dir.join("home");
        build::recreate_dir(&home)?;
        self.run_shell(
            Command::new("sh").env("HOME", &home).env("CARGO_INSTALL_ROOT", home.join(".rmq")),
            line,
            &home,
        )?;
        let output = CommandResult::from_command(Command::new(home.join(".rmq/bin/rmq")).arg("version"))?
            .expect_success("rmq version")?;
        ensure!(output.ends_with("Runtime: native\n"), "{output}");
        Ok(())
    }

    /// Runs the documented install command `line`, then checks that the plugin renders and can be uninstalled.
    fn check_helm_install(&self, version: HelmVersion, line: &str) -> Result<()> {
        let helm = Helm::new(version, "from-git")?;
        // Both Helm versions use the same data directory, so that the second installation reuses the cargo build.
        let data = self.scratch_dir.join("helm");
        let run = |line: &str| {
            let mut shell = helm.isolated_command(Path::new("sh"));
            shell.env("PATH", helm.path_with_helm(&[])?).env("HELM_DATA_HOME", &data);
            self.run_shell(&mut shell, line, self.scratch_dir)
        };
        run(line)?;
        let manifests = run("helm rmq render -n mq")?;
        ensure!(manifests.contains("kind: StatefulSet"), "helm rmq renders no cluster:\n{manifests}");
        run("helm plugin uninstall rmq").map(drop)
    }

    /// Runs a shell command with this user's Rust toolchain. Disables optimisation, which cuts build time to a fifth.
    fn run_shell(&self, shell: &mut Command, line: &str, directory: &Path) -> Result<String> {
        shell.envs(rust_environment()).env("RMQ_URL", &self.url).env("RMQ_COMMIT", &self.commit);
        shell.env("CARGO_TARGET_DIR", build::target().join("from-git")).env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
        CommandResult::from_command(shell.args(["-e", "-c", line]).current_dir(directory))?.expect_success(line)
    }
}
