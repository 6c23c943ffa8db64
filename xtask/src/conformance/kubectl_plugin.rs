//! Tests `rmq` and the launcher as kubectl plugins on the PATH, including their tab completion.
//!
//! No cluster is involved.

use std::ffi::OsString;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, ensure};

use crate::support::build::{self, Profile};
use crate::tools::kubernetes;
use crate::{dist, launcher, process};

/// The words typed before Tab, and the exact completions expected, in order.
const COMPLETION_CASES: &[(&[&str], &[&str])] = &[
    (&["rmq", "ren"], &["render"]),
    (&["rmq", "render", "--on"], &["--only"]),
    (&["rmq", "render", "--only", "bro"], &["broker"]),
    (&["rmq", "render", "-f", "values.yaml", "-o", ""], &["yaml", "json", "name", "chart"]),
    (&["rmq", "images", "--script", "n"], &["nerdctl"]),
    // The completions omit the flag, because bash replaces only the text after `=`.
    (&["rmq", "images", "--script=n"], &["nerdctl"]),
    (&["rmq", "render", "-o=j"], &["json"]),
    (&["rmq", "completion", "k"], &["kubectl"]),
    (&["rmq", "render", "--context", ""], &[]),
    (&["rmq", "nothing"], &[]),
];

/// Checks `kubectl rmq` as docs/commands.md describes it: first with the native program as the plugin, then with the
/// WebAssembly launcher from the release archive.
pub fn run() -> Result<()> {
    let native = build::native_binary("rmq", Profile::Dev)?;
    println!("    kubectl-rmq is {}", native.display());
    let fixture = Fixture::new(&native, &native)?;
    fixture.install_completion_script()?;
    check(&fixture)?;
    let package = dist::build_and_unpack("kubectl-rmq", Profile::Dev, "kubectl-plugin")?;
    println!("    kubectl-rmq is from the archive, extracted to {}", package.display());
    let fixture = Fixture::new(&native, &package.join("kubectl-rmq"))?;
    symlink(package.join("completion/kubectl_complete-rmq"), fixture.dir.join("kubectl_complete-rmq"))?;
    check_archive(&fixture, &package)?;
    check(&fixture)?;
    check_missing_module(&native, &package)
}

/// Checks that the archive has the licence, and that its completion scripts match `kubectl rmq completion`.
fn check_archive(fixture: &Fixture, package: &Path) -> Result<()> {
    let licence = std::fs::read(process::project_root().join("LICENSE"))?;
    ensure!(std::fs::read(package.join("LICENSE"))? == licence, "the archive's LICENSE differs from the project's");
    for (shell, name) in dist::COMPLETION_FILES {
        let printed = fixture.run_kubectl(&["rmq", "completion", shell], Path::new("/dev/null"))?;
        let script = std::fs::read(package.join("completion").join(name)).with_context(|| format!("no {name}"))?;
        let is_same = printed.status.success() && printed.stdout == script;
        ensure!(is_same, "completion/{name} is not what kubectl rmq completion {shell} prints");
    }
    Ok(())
}

/// Checks that rendering fails without `rmq.cwasm`, which proves that the earlier checks ran the launcher.
fn check_missing_module(native: &Path, package: &Path) -> Result<()> {
    let fixture = Fixture::new(native, &package.join("kubectl-rmq"))?;
    std::fs::remove_file(package.join(launcher::MODULE_FILE_NAME))?;
    let actual = fixture.run_kubectl(&["rmq", "render"], Path::new("/dev/null"))?;
    let stderr = String::from_utf8_lossy(&actual.stderr);
    let is_expected =
        actual.status.code() == Some(2) && actual.stdout.is_empty() && stderr.contains("rmq.cwasm is missing");
    ensure!(is_expected, "kubectl rmq without rmq.cwasm: {}\n{stderr}", actual.status);
    Ok(())
}

/// Checks rendering, errors and completion through kubectl. Removes the fixture's plugin files at the end.
fn check(fixture: &Fixture) -> Result<()> {
    check_examples(fixture)?;
    check_errors_and_help(fixture)?;
    check_completion(fixture)?;
    // Negative control: the commands must fail without the plugin files. This shows that no other plugin ran them.
    fixture.remove("kubectl_complete-rmq")?;
    ensure!(
        fixture.query_bash_completions(&["rmq", "ren"])?.is_empty(),
        "kubectl completes without kubectl_complete-rmq"
    );
    fixture.remove("kubectl-rmq")?;
    let without = fixture.run_kubectl(&["rmq", "render"], Path::new("/dev/null"))?;
    ensure!(!without.status.success() && without.stdout.is_empty(), "kubectl renders without kubectl-rmq");
    Ok(())
}

/// A directory at the front of the PATH, with kubectl, the plugin and its completion script.
struct Fixture {
    dir: PathBuf,
    /// The native program, which the plugin is compared with.
    rmq: PathBuf,
}

impl Fixture {
    /// Creates the directory with links to kubectl and to `plugin`, the program to run as `kubectl-rmq`.
    fn new(native: &Path, plugin: &Path) -> Result<Self> {
        let dir = build::target().join("kubectl-plugin");
        build::recreate_dir(&dir)?;
        symlink(kubernetes::build()?.join("kubectl"), dir.join("kubectl"))?;
        symlink(plugin, dir.join("kubectl-rmq"))?;
        Ok(Self { dir, rmq: native.to_owned() })
    }

    /// Installs the completion script as documented.
    fn install_completion_script(&self) -> Result<()> {
        let script = self.run_kubectl(&["rmq", "completion", "kubectl"], Path::new("/dev/null"))?;
        let file = self.dir.join("kubectl_complete-rmq");
        std::fs::write(&file, &script.stdout)?;
        Ok(std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o755))?)
    }

    fn remove(&self, name: &str) -> Result<()> {
        std::fs::remove_file(self.dir.join(name)).with_context(|| format!("cannot remove {name}"))
    }

    fn run_kubectl(&self, args: &[&str], stdin: &Path) -> Result<Output> {
        self.run_program("kubectl".as_ref(), args, stdin)
    }

    fn run_native_rmq(&self, args: &[&str], stdin: &Path) -> Result<Output> {
        self.run_program(&self.rmq, args, stdin)
    }

    /// Runs a program in the project root, with the fixture first on the PATH and an otherwise empty environment.
    fn run_program(&self, program: &Path, args: &[&str], stdin: &Path) -> Result<Output> {
        let mut command = Command::new(if program.is_absolute() { program.into() } else { self.dir.join(program) });
        command.args(args).env_clear().env("PATH", self.path_variable()?).env("HOME", &self.dir);
        let stdin = std::fs::File::open(stdin).with_context(|| format!("cannot read {}", stdin.display()))?;
        Ok(command.current_dir(process::project_root()).stdin(Stdio::from(stdin)).output()?)
    }

    fn path_variable(&self) -> Result<OsString> {
        let path = std::env::var_os("PATH").unwrap_or_default();
        let directories = std::iter::once(self.dir.clone()).chain(std::env::split_paths(&path));
        std::env::join_paths(directories).context("a directory on the PATH contains a colon")
    }

    /// Returns the completions that bash offers after `kubectl` and these words.
    fn query_bash_completions(&self, typed_args: &[&str]) -> Result<Vec<String>> {
        let script = process::project_root().join("tests/tools/kubectl/tab.sh");
        let mut bash = Command::new("bash");
        bash.args(["--norc", "--noprofile"]).arg(script).arg("kubectl").args(typed_args);
        bash.env_clear().env("PATH", self.path_variable()?).env("HOME", &self.dir);
        let output = String::from_utf8(process::output(&mut bash)?)?;
        Ok(output.lines().filter(|line| !line.is_empty()).map(str::to_owned).collect())
    }
}

/// Every example must render the same bytes through kubectl, from a file and from stdin.
fn check_examples(fixture: &Fixture) -> Result<()> {
    let mut examples = 0;
    for entry in std::fs::read_dir(process::project_root().join("examples"))? {
        let file = entry?.path();
        if file.extension().is_none_or(|extension| extension != "yaml") {
            continue;
        }
        let name = file.to_str().context("a path is not valid UTF-8")?;
        let from_file = ["render", "mq", "-n", "mq", "-f", name];
        let from_stdin = ["render", "mq", "-n", "mq", "-f", "-"];
        let expected = fixture.run_native_rmq(&from_file, Path::new("/dev/null"))?;
        ensure!(expected.status.success() && !expected.stdout.is_empty(), "rmq does not render {name}");
        for (args, stdin) in [(from_file, Path::new("/dev/null")), (from_stdin, &file)] {
            let actual = fixture.run_kubectl(&[&["rmq"], &args[..]].concat(), stdin)?;
            ensure!(actual.stdout == expected.stdout, "kubectl rmq {} differs from rmq", args.join(" "));
            ensure!(actual.status == expected.status, "kubectl rmq {}: {}", args.join(" "), actual.status);
        }
        examples += 1;
    }
    ensure!(examples > 0, "no example");
    Ok(())
}

/// Errors must keep their exit code, and messages must call the program `kubectl rmq`.
fn check_errors_and_help(fixture: &Fixture) -> Result<()> {
    let no_input = Path::new("/dev/null");
    for (args, message) in [
        (&["render", "--set", "broker.replicas=1"][..], "RMQ404"),
        (&["render", "-f", "nowhere.yaml"], "RMQ007"),
        (&["rendre"], "kubectl rmq"),
        (&["render", "--context", "a"], "never connects to a cluster"),
        (&["render", "--kubeconfig=a"], "never connects to a cluster"),
    ] {
        let actual = fixture.run_kubectl(&[&["rmq"], args].concat(), no_input)?;
        let stderr = String::from_utf8_lossy(&actual.stderr);
        let is_expected = actual.status.code() == Some(2) && actual.stdout.is_empty() && stderr.contains(message);
        ensure!(is_expected, "kubectl rmq {}: {}\n{stderr}", args.join(" "), actual.status);
    }
    let help = fixture.run_kubectl(&["rmq", "render", "--help"], no_input)?;
    ensure!(String::from_utf8_lossy(&help.stdout).contains("Usage: kubectl rmq render"), "help names another program");
    let list = fixture.run_kubectl(&["plugin", "list"], no_input)?;
    let stderr = String::from_utf8_lossy(&list.stderr);
    ensure!(list.status.success() && !stderr.contains("warning"), "kubectl plugin list: {}\n{stderr}", list.status);
    Ok(())
}

fn check_completion(fixture: &Fixture) -> Result<()> {
    for (typed_args, expected) in COMPLETION_CASES {
        let actual = fixture.query_bash_completions(typed_args)?;
        ensure!(actual == *expected, "kubectl {} offers {actual:?} instead of {expected:?}", typed_args.join(" "));
    }
    Ok(())
}
