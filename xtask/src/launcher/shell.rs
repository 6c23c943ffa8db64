//! Runs the same shell scripts with the launcher and with the native program, and compares their output, exit codes and
//! resulting files.
//!
//! If xtask runs as root, the scripts run as an unprivileged user, because root bypasses file permissions.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::{KUBECTL_PLUGIN_NAME, MODULE_FILE_NAME, PROGRAM_NAMES, describe_first_difference, excerpt};
mod scripts;

/// The uid and gid of the user `nobody`.
const NOBODY_UID: u32 = 65_534;

/// How long one script may run on Linux.
const TIMEOUT_SECONDS: &str = "60";

/// Shell code that runs before every script. It defines two functions:
/// `as NAME …` runs the program under test with NAME as `argv[0]`, and `rmq …` is short for `as rmq …`.
pub(super) const SCRIPT_PRELUDE: &str =
    "set -m; exec 2>&1; as() { (exec -a \"$1\" \"$PROGRAM\" \"${@:2}\"); }; rmq() { as rmq \"$@\"; }\n";

/// Values for a three-node cluster that advertises host names, which clients must be able to resolve.
const THREE_NODE_VALUES: &[u8] = b"external: {type: nodePort, advertise: name}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]\n";

/// The result of a script: its output with the exit code, and the contents of its directory.
#[derive(PartialEq, Eq)]
struct ScriptResult {
    output: String,
    files: BTreeMap<PathBuf, String>,
}

/// Runs every script with both programs. Fails if the results differ, or if the native output lacks the expected text.
pub fn check(native: &Path, launcher: &Path) -> Result<()> {
    let fixture = Fixture::new(native, launcher)?;
    let mut failures = Vec::new();
    for (script, expected) in scripts::ALL {
        let native_run = fixture.run(script, "rmq")?;
        let launcher_run = fixture.run(script, KUBECTL_PLUGIN_NAME)?;
        if !native_run.output.contains(expected) {
            let printed = excerpt(&native_run.output);
            failures.push(format!("{script}\n      does not print `{expected}`, but\n{printed}"));
        }
        if native_run != launcher_run {
            failures.push(format!("{script}\n      {}", describe_difference(&native_run, &launcher_run)));
        }
    }
    fs::remove_dir_all(&fixture.root)?;
    for line in &failures {
        eprintln!("    {line}");
    }
    ensure!(failures.is_empty(), "{} of {} scripts have an unexpected result", failures.len(), scripts::ALL.len());
    println!("    {} scripts behave the same with the launcher and the native program", scripts::ALL.len());
    Ok(())
}

/// Describes the first difference in the scripts' output, or lists the resulting files if the output is the same.
fn describe_difference(native: &ScriptResult, launcher: &ScriptResult) -> String {
    if native.output == launcher.output {
        return format!("leaves {:?}, and in the launcher {:?}", native.files.keys(), launcher.files.keys());
    }
    describe_first_difference(&native.output, &launcher.output)
}

/// A world-readable directory with the programs, and a working directory that is recreated for each script.
struct Fixture {
    root: PathBuf,
}

/// Returns a bash command. On Linux it has a timeout, and resets signals that the parent process may have ignored.
fn bash_command() -> Command {
    if !cfg!(target_os = "linux") {
        return Command::new("bash");
    }
    let mut command = Command::new("timeout");
    command.args(["--foreground", TIMEOUT_SECONDS, "env", "--default-signal=INT,TERM,PIPE", "bash"]);
    command
}

impl Fixture {
    fn new(native: &Path, launcher: &Path) -> Result<Self> {
        let root = std::env::temp_dir().join(format!("rmq-same-{}", std::process::id()));
        fs::create_dir_all(&root)?;
        let module = launcher.with_file_name(MODULE_FILE_NAME);
        let [kubectl_plugin, post_renderer] = PROGRAM_NAMES;
        for (from, name) in
            [(native, "rmq"), (launcher, kubectl_plugin), (launcher, post_renderer), (&module, MODULE_FILE_NAME)]
        {
            fs::copy(from, root.join(name)).with_context(|| format!("cannot copy {}", from.display()))?;
        }
        Ok(Self { root })
    }

    /// Runs `script` in a new working directory. `program` is the file name of the program under test in the fixture.
    fn run(&self, script: &str, program: &str) -> Result<ScriptResult> {
        let dir = self.recreate_working_dir()?;
        let mut bash = bash_command();
        bash.args(["--norc", "--noprofile", "-c"]).arg(format!("{SCRIPT_PRELUDE}{script}\necho \"code $?\""));
        bash.env_clear().env("PATH", "/usr/bin:/bin").env("PROGRAM", self.root.join(program));
        if nix::unistd::geteuid().is_root() {
            bash.uid(NOBODY_UID).gid(NOBODY_UID);
        }
        let output = bash.current_dir(&dir).stdin(Stdio::null()).output().context("cannot start bash")?;
        let mut files = BTreeMap::new();
        snapshot_directory(&dir, &dir, &mut files)?;
        Ok(ScriptResult { output: String::from_utf8_lossy(&output.stdout).into_owned(), files })
    }

    /// Recreates the working directory with the files and links that the scripts use, and returns its path.
    fn recreate_working_dir(&self) -> Result<PathBuf> {
        let dir = self.root.join("place");
        let outside = self.root.join("outside");
        for old in [&dir, &outside] {
            if old.is_dir() {
                fs::set_permissions(old, fs::Permissions::from_mode(0o755))?;
                fs::remove_dir_all(old)?;
            }
        }
        for new in [&dir, &outside, &dir.join("conf"), &dir.join("closed"), &dir.join("old")] {
            fs::create_dir_all(new)?;
        }
        let files: [(&str, &[u8]); 14] = [
            ("values.yaml", b"clusterName: fromFile\n"),
            ("conf/site.yaml", b"broker: {groups: 2}\n"),
            ("../outside/far.yaml", b"clusterName: farAway\n"),
            ("closed/a.yaml", b"{}"),
            ("unreadable.yaml", b"{}"),
            ("old/Service-mq-console.yaml", b"# written by hand\n"),
            ("latin.yaml", b"clusterName: \xe9\n"),
            ("latin-hosts", b"127.0.0.1 localhost # caf\xe9\n"),
            (
                "stream.yaml",
                b"apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: busybox}]}\n",
            ),
            ("mirror.yaml", b"images: {registry: registry.example:5000}\n"),
            ("option.txt", b"-Xlog:gc"),
            ("names.yaml", THREE_NODE_VALUES),
            ("hosts", b"127.0.0.1 localhost\n"),
            ("Corefile", b".:53 {\n    kubernetes cluster.local\n    reload\n}\n"),
        ];
        for (name, text) in files {
            fs::write(dir.join(name), text)?;
        }
        // 9 MiB, which exceeds the 8 MiB limit for a values file.
        fs::write(dir.join("big.yaml"), vec![b'#'; 9 * 1024 * 1024])?;
        for (name, to) in
            [("link.yaml", "conf/../values.yaml"), ("loop.yaml", "loop.yaml"), ("dangling.yaml", "nowhere")]
        {
            symlink(to, dir.join(name))?;
        }
        symlink(outside.join("far.yaml"), dir.join("far.yaml"))?;
        symlink(&outside, dir.join("away"))?;
        chown_to_nobody(&self.root)?;
        for unreadable in ["closed", "unreadable.yaml"] {
            fs::set_permissions(dir.join(unreadable), fs::Permissions::from_mode(0o0))?;
        }
        Ok(dir)
    }
}

/// If xtask runs as root, makes the user `nobody` the owner of `path` and everything below it.
fn chown_to_nobody(path: &Path) -> Result<()> {
    if !nix::unistd::geteuid().is_root() {
        return Ok(());
    }
    std::os::unix::fs::lchown(path, Some(NOBODY_UID), Some(NOBODY_UID))?;
    if path.symlink_metadata()?.is_dir() {
        fs::read_dir(path)?.try_for_each(|entry| chown_to_nobody(&entry?.path()))?;
    }
    Ok(())
}

/// Adds every file, directory and link below `dir` to `files`, by its path relative to `root`.
/// An unreadable entry is recorded without its contents.
fn snapshot_directory(root: &Path, dir: &Path, files: &mut BTreeMap<PathBuf, String>) -> Result<()> {
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        let name = path.strip_prefix(root)?.to_path_buf();
        let metadata = path.symlink_metadata()?;
        if metadata.is_symlink() {
            files.insert(name, format!("-> {}", fs::read_link(&path)?.display()));
        } else if metadata.is_dir() {
            files.insert(name, "folder".to_owned());
            let has_owner_permissions = metadata.permissions().mode() & 0o700 != 0;
            if has_owner_permissions {
                snapshot_directory(root, &path, files)?;
            }
        } else if metadata.is_file() {
            files.insert(name, fs::read(&path).map_or_else(|_| "closed".to_owned(), |text| contents_or_size(&text)));
        }
    }
    Ok(())
}

/// Returns a file's contents as text, or only its size if it exceeds 4096 bytes.
fn contents_or_size(text: &[u8]) -> String {
    if text.len() > 4096 { format!("{} bytes", text.len()) } else { String::from_utf8_lossy(text).into_owned() }
}
