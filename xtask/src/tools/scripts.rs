//! Installs the pinned dependencies of Python and Node.js programs, and checks that the programs start.

use std::ffi::OsStr;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::{cache, process};

/// Installs a directory's `requirements.txt` into a cached venv. Returns the interpreter and the venv.
pub fn install_python_dependencies(dir: &Path) -> Result<(PathBuf, PathBuf)> {
    let requirements = std::fs::read_to_string(dir.join("requirements.txt"))?;
    let version = String::from_utf8(process::output(Command::new("python3").arg("--version"))?)?;
    // The venv links to this path. A test container has the interpreter's directory, but no link that leads to it.
    let print_path = "import os, sys; print(os.path.realpath(sys.executable), end='')";
    let python = String::from_utf8(process::output(Command::new("python3").args(["-c", print_path]))?)?;
    let libraries = cache::get_or_build("client-python-lib", &[&python, &version, &requirements], |libraries| {
        process::timed_step("libraries of the python client", || {
            process::output(Command::new(&python).args(["-m", "venv"]).arg(libraries))?;
            let mut pip = Command::new(libraries.join("bin/python"));
            pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r"]);
            process::output(pip.arg(dir.join("requirements.txt"))).map(drop)
        })
    })?;
    Ok((libraries.join("bin/python"), libraries))
}

/// Installs a directory's `package-lock.json` into the cache. Returns the interpreter and the cache directory.
pub fn install_node_dependencies(dir: &Path) -> Result<(PathBuf, PathBuf)> {
    let npm_files = ["package.json", "package-lock.json"];
    let [package, lock] = npm_files.map(|name| std::fs::read_to_string(dir.join(name)));
    let libraries = cache::get_or_build("client-node-lib", &[&package?, &lock?], |libraries| {
        for name in npm_files {
            std::fs::copy(dir.join(name), libraries.join(name))?;
        }
        let mut npm = Command::new("npm");
        npm.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(libraries);
        process::timed_step("libraries of the node client", || process::output(&mut npm).map(drop))
    })?;
    let link = dir.join("node_modules");
    if !link.exists() {
        symlink(libraries.join("node_modules"), link)?;
    }
    let path = process::output(Command::new("node").args(["--print", "process.execPath"]))?;
    Ok((String::from_utf8(path)?.trim().into(), libraries))
}

/// Returns an interpreter's installation prefix, which contains `bin` and its standard library.
pub fn interpreter_prefix(interpreter: &Path) -> Result<PathBuf> {
    let program = interpreter.canonicalize()?;
    let home = program.parent().and_then(Path::parent);
    Ok(home.with_context(|| format!("{} has no installation prefix", program.display()))?.to_owned())
}

/// Checks that a client can load its libraries, by running it with an invalid `RMQ_COUNT`.
/// The client reports that error only after it has loaded all libraries.
pub fn check_client_starts(interpreter: &Path, program: &Path) -> Result<()> {
    let mut command = Command::new(interpreter);
    // Some libraries write a log file in the home directory as soon as they are loaded.
    let home = program.parent().map_or(OsStr::new("/"), Path::as_os_str);
    command.arg(program).env("HOME", home).env("RMQ_COUNT", "0").stdin(Stdio::null());
    let output = command.output()?;
    let output_text = String::from_utf8_lossy(&output.stderr);
    ensure!(output_text.starts_with("RMQ_COUNT must be"), "{} does not start:\n{output_text}", program.display());
    Ok(())
}
