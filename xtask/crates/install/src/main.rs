//! Builds the WebAssembly plugins for kubectl and Helm from this checkout, and installs or removes them.
//!
//! This crate is separate from `xtask`, which takes longer to compile than a user should wait.
//!
//! **Invariant:** the installer never writes to Helm's plugin directory. Helm 3 and Helm 4 share that directory by
//! default, and one Helm 4 plugin in it disables all plugins of Helm 3.

mod build;
mod files;
mod layout;
mod report;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, bail, ensure};

use layout::InstallLayout;

const USAGE: &str = "\
usage: cargo xtask install [--prefix DIR]
       cargo xtask uninstall [--prefix DIR]

Builds rmq as WebAssembly, and installs `kubectl rmq`, `rmq` and the post-renderer for Helm 3 and 4.
Commands are installed in cargo's bin directory, and other files in ~/.local/share/rmq.

  --prefix DIR  use DIR/bin and DIR/share/rmq instead";

fn main() -> ExitCode {
    match run(&std::env::args_os().skip(1).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[OsString]) -> Result<()> {
    let Some((task, options)) = args.split_first() else { bail!("no task given\n\n{USAGE}") };
    if options.iter().any(|option| option == "--help" || option == "-h") {
        println!("{USAGE}");
        return Ok(());
    }
    ensure!(cfg!(unix), "the WebAssembly plugins need Linux or macOS; run `cargo install --path . --locked` instead");
    let layout = InstallLayout::new(parse_prefix_option(options)?)?;
    if task == "uninstall" {
        report::print_uninstall_summary(&layout, &files::uninstall(&layout)?);
        return Ok(());
    }
    // Check for conflicts and write access first, so that the user does not wait for a build that cannot be installed.
    files::check_installable(&layout)?;
    let plugins = build::build_plugins()?;
    eprintln!("[3/3] Installing");
    let links = files::install(&layout, &plugins)?;
    report::print_install_summary(&layout, &links)
}

fn parse_prefix_option(options: &[OsString]) -> Result<Option<PathBuf>> {
    let directory = match options {
        [] => return Ok(None),
        [flag, directory] if flag == "--prefix" => Some(PathBuf::from(directory)),
        // A missing directory is reported below, like an empty one.
        [flag] if flag == "--prefix" => Some(PathBuf::new()),
        [option] => option.to_str().and_then(|option| option.strip_prefix("--prefix=")).map(PathBuf::from),
        _ => None,
    };
    let Some(directory) = directory else {
        bail!("unexpected arguments: {}\n\n{USAGE}", options.join(" ".as_ref()).display());
    };
    ensure!(!directory.as_os_str().is_empty(), "--prefix needs a directory");
    // A shell does not expand the tilde in `--prefix=~/tools`.
    match directory.strip_prefix("~") {
        Ok(rest) => Ok(Some(layout::home()?.join(rest))),
        Err(_) => Ok(Some(directory)),
    }
}
