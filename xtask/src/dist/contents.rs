//! The contents of each package.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use super::package::{Mode, Package, Root};
use super::{Fill, PackageSpec, with_version};
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
use crate::{launcher, process};

/// Each argument of `rmq completion`, with the file name that its shell or kubectl expects.
pub const COMPLETIONS: [(&str, &str); 5] = [
    ("bash", "rmq.bash"),
    ("zsh", "_rmq"),
    ("fish", "rmq.fish"),
    ("powershell", "rmq.ps1"),
    ("kubectl", "kubectl_complete-rmq"),
];

/// Returns the packages for these platforms. The platform-independent packages are built together with the Linux ones.
pub fn package_specs(platforms: &[Platform]) -> Vec<PackageSpec> {
    let spec = |name, root, platform, fill| PackageSpec { name, root, platform, fill };
    let mut package_specs = Vec::new();
    for platform in platforms {
        package_specs.push(spec("rmq", Root::Directory, Some(*platform), helm_plugin as Fill));
        package_specs.push(spec("rmq-post-renderer", Root::Directory, Some(*platform), post_renderer));
        package_specs.push(spec("kubectl-rmq", Root::Top, Some(*platform), kubectl_plugin));
    }
    if platforms.iter().any(|platform| platform.os == "linux") {
        package_specs.push(spec("rmq-wasm", Root::Directory, None, helm_wasm));
        package_specs.push(spec("rmq-page", Root::Directory, None, page));
        package_specs.push(spec("rocketmq", Root::Directory, None, chart));
    }
    package_specs
}

/// Adds the files of the plugin for Helm 3 and 4: its metadata without the build hooks, and the native program.
fn helm_plugin(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    let metadata = with_version("plugin.yaml")?;
    let (metadata, _) = metadata.split_once("\nhooks:").context("plugin.yaml has no hooks")?;
    package.add("plugin.yaml", Mode::Plain, format!("{metadata}\n"));
    package.copy("plugin.complete", Mode::Executable, &process::project_root().join("plugin.complete"))?;
    native(package, "bin/", "rmq", profile, platform)
}

fn post_renderer(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    package.add("plugin.yaml", Mode::Plain, with_version("packaging/rmq-post-renderer.plugin.yaml")?);
    launcher(package, "bin/", "rmq-post-renderer", profile, platform)
}

fn helm_wasm(package: &mut Package, profile: Profile, _: Platform) -> Result<()> {
    package.add("plugin.yaml", Mode::Plain, with_version("packaging/rmq-wasm.plugin.yaml")?);
    package.add("completion.yaml", Mode::Plain, static_completion(&build::native("rmq", profile)?)?);
    package.copy("plugin.wasm", Mode::Plain, &build::helm_wasm(profile)?)
}

/// The chart, as `helm package` packs it.
fn chart(package: &mut Package, _: Profile, _: Platform) -> Result<()> {
    add_dir(package, "", &process::project_root().join("charts/rocketmq"))
}

/// The web UI, as a single HTML file and as a static site.
fn page(package: &mut Package, profile: Profile, _: Platform) -> Result<()> {
    let page = crate::web::build(profile)?;
    package.copy("rmq-page.html", Mode::Plain, &page.file)?;
    add_dir(package, "site/", &page.site)
}

fn add_dir(package: &mut Package, name: &str, dir: &Path) -> Result<()> {
    for entry in std::fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))? {
        let path = entry?.path();
        let name = format!("{name}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            add_dir(package, &format!("{name}/"), &path)?;
        } else {
            package.copy(&name, Mode::Plain, &path)?;
        }
    }
    Ok(())
}

fn kubectl_plugin(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    let rmq = build::native("rmq", profile)?;
    for (shell, name) in COMPLETIONS {
        let script = process::output(Command::new(&rmq).args(["completion", shell]))?;
        // kubectl executes its script, whereas shells source theirs.
        let mode = if shell == "kubectl" { Mode::Executable } else { Mode::Plain };
        package.add(&format!("completion/{name}"), mode, script);
    }
    launcher(package, "", "kubectl-rmq", profile, platform)
}

/// Adds the launcher under this name, with its module. Windows gets the native `rmq`: the launcher is untested there.
fn launcher(package: &mut Package, dir: &str, name: &str, profile: Profile, platform: Platform) -> Result<()> {
    if platform.os == "windows" {
        return native(package, dir, name, profile, platform);
    }
    let built = launcher::build_for(platform, profile)?;
    package.copy(&format!("{dir}{name}"), Mode::Executable, &built.join(name))?;
    package.copy(&format!("{dir}{}", launcher::MODULE), Mode::Plain, &built.join(launcher::MODULE))
}

/// Adds the native `rmq` under this file name. The program detects from its name whether kubectl or Helm calls it.
fn native(package: &mut Package, dir: &str, name: &str, profile: Profile, platform: Platform) -> Result<()> {
    let program = build::program("rmq", "rmq", profile, platform)?;
    package.copy(&format!("{dir}{name}{}", platform.suffix()), Mode::Executable, &program)
}

/// Generates completion.yaml from the native program, because Helm cannot query a WebAssembly plugin for completions.
fn static_completion(rmq: &Path) -> Result<String> {
    let mut text = String::from("name: rmq-wasm\ncommands:\n");
    for command in choices(rmq, &[""])? {
        let _ = writeln!(text, "- name: {command}");
        list(&mut text, "validArgs", &choices(rmq, &[&command, ""])?);
        let flags = choices(rmq, &[&command, "--"])?;
        list(&mut text, "flags", &flags.iter().map(|flag| flag.trim_start_matches('-').to_owned()).collect::<Vec<_>>());
    }
    Ok(text)
}

fn list(text: &mut String, key: &str, words: &[String]) {
    if !words.is_empty() {
        let _ = writeln!(text, "  {key}: [{}]", words.join(", "));
    }
}

/// Returns the completions for the last word, without their descriptions.
fn choices(rmq: &Path, words: &[&str]) -> Result<Vec<String>> {
    let output = process::output(Command::new(rmq).arg("__complete").args(words))?;
    let lines = String::from_utf8(output)?;
    let words = lines.lines().filter(|line| !line.starts_with(':')).filter_map(|line| line.split('\t').next());
    Ok(words.map(str::to_owned).collect())
}
