//! The contents of each package.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use super::package::{ArchiveRoot, FileMode, Package};
use super::{AddPackageFiles, PackageSpec, read_with_version};
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
use crate::{launcher, process};

/// Each argument of `rmq completion`, with the file name that its shell or kubectl expects.
pub const COMPLETION_FILES: [(&str, &str); 5] = [
    ("bash", "rmq.bash"),
    ("zsh", "_rmq"),
    ("fish", "rmq.fish"),
    ("powershell", "rmq.ps1"),
    ("kubectl", "kubectl_complete-rmq"),
];

/// Returns the packages for `platforms`. Includes the platform-independent packages only if one platform is Linux.
pub fn package_specs(platforms: &[Platform]) -> Vec<PackageSpec> {
    let spec = |name, root, platform, add_files| PackageSpec { name, root, platform, add_files };
    let mut package_specs = Vec::new();
    for platform in platforms {
        package_specs.push(spec("rmq", ArchiveRoot::Directory, Some(*platform), add_helm_plugin as AddPackageFiles));
        package_specs.push(spec("rmq-post-renderer", ArchiveRoot::Directory, Some(*platform), add_post_renderer));
        package_specs.push(spec("kubectl-rmq", ArchiveRoot::TopLevel, Some(*platform), add_kubectl_plugin));
    }
    if platforms.iter().any(|platform| platform.os == "linux") {
        package_specs.push(spec("rmq-wasm", ArchiveRoot::Directory, None, add_helm_wasm_plugin));
        package_specs.push(spec("rmq-page", ArchiveRoot::Directory, None, add_web_ui));
        package_specs.push(spec("rocketmq", ArchiveRoot::Directory, None, add_chart));
    }
    package_specs
}

/// Adds the files of the plugin for Helm 3 and 4: its metadata without the build hooks, and the native program.
fn add_helm_plugin(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    let metadata = read_with_version("plugin.yaml")?;
    let (metadata, _hooks) = metadata.split_once("\nhooks:").context("plugin.yaml has no hooks")?;
    package.add("plugin.yaml", FileMode::Regular, format!("{metadata}\n"));
    package.copy("plugin.complete", FileMode::Executable, &process::project_root().join("plugin.complete"))?;
    add_native_binary(package, "bin/", "rmq", profile, platform)
}

fn add_post_renderer(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    package.add("plugin.yaml", FileMode::Regular, read_with_version("packaging/rmq-post-renderer.plugin.yaml")?);
    add_launcher(package, "bin/", "rmq-post-renderer", profile, platform)
}

fn add_helm_wasm_plugin(package: &mut Package, profile: Profile, _: Platform) -> Result<()> {
    package.add("plugin.yaml", FileMode::Regular, read_with_version("packaging/rmq-wasm.plugin.yaml")?);
    package.add(
        "completion.yaml",
        FileMode::Regular,
        generate_completion_yaml(&build::native_binary("rmq", profile)?)?,
    );
    package.copy("plugin.wasm", FileMode::Regular, &build::helm_wasm_plugin(profile)?)
}

/// Adds the chart's files, in the layout that `helm package` produces.
fn add_chart(package: &mut Package, _: Profile, _: Platform) -> Result<()> {
    add_dir(package, "", &process::project_root().join("charts/rocketmq"))
}

/// Adds the web UI twice: as a single HTML file and as a static site.
fn add_web_ui(package: &mut Package, profile: Profile, _: Platform) -> Result<()> {
    let page = crate::web::build(profile)?;
    package.copy("rmq-page.html", FileMode::Regular, &page.file)?;
    add_dir(package, "site/", &page.site)
}

/// Adds all files below `dir`, recursively. `prefix` is prepended to their paths in the package.
fn add_dir(package: &mut Package, prefix: &str, dir: &Path) -> Result<()> {
    for entry in std::fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))? {
        let path = entry?.path();
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            add_dir(package, &format!("{name}/"), &path)?;
        } else {
            package.copy(&name, FileMode::Regular, &path)?;
        }
    }
    Ok(())
}

fn add_kubectl_plugin(package: &mut Package, profile: Profile, platform: Platform) -> Result<()> {
    let rmq = build::native_binary("rmq", profile)?;
    for (shell, name) in COMPLETION_FILES {
        let script = process::output(Command::new(&rmq).args(["completion", shell]))?;
        // Only the kubectl completion script is executed; the shell completion scripts are sourced.
        let mode = if shell == "kubectl" { FileMode::Executable } else { FileMode::Regular };
        package.add(&format!("completion/{name}"), mode, script);
    }
    add_launcher(package, "", "kubectl-rmq", profile, platform)
}

/// Adds the launcher as `name`, together with its module.
/// On Windows, adds the native `rmq` instead, because the launcher is untested there.
fn add_launcher(package: &mut Package, dir: &str, name: &str, profile: Profile, platform: Platform) -> Result<()> {
    if platform.os == "windows" {
        return add_native_binary(package, dir, name, profile, platform);
    }
    let built = launcher::build_for(platform, profile)?;
    package.copy(&format!("{dir}{name}"), FileMode::Executable, &built.join(name))?;
    package.copy(
        &format!("{dir}{}", launcher::MODULE_FILE_NAME),
        FileMode::Regular,
        &built.join(launcher::MODULE_FILE_NAME),
    )
}

/// Adds the native `rmq` under this file name. The program detects from its name whether kubectl or Helm calls it.
fn add_native_binary(package: &mut Package, dir: &str, name: &str, profile: Profile, platform: Platform) -> Result<()> {
    let program = build::binary_for_platform("rmq", "rmq", profile, platform)?;
    package.copy(&format!("{dir}{name}{}", platform.exe_suffix()), FileMode::Executable, &program)
}

/// Generates completion.yaml from the native program, because Helm cannot query a WebAssembly plugin for completions.
fn generate_completion_yaml(rmq: &Path) -> Result<String> {
    let mut text = String::from("name: rmq-wasm\ncommands:\n");
    for command in query_completions(rmq, &[""])? {
        let _ = writeln!(text, "- name: {command}");
        push_yaml_list(&mut text, "validArgs", &query_completions(rmq, &[&command, ""])?);
        let flags = query_completions(rmq, &[&command, "--"])?;
        push_yaml_list(
            &mut text,
            "flags",
            &flags.iter().map(|flag| flag.trim_start_matches('-').to_owned()).collect::<Vec<_>>(),
        );
    }
    Ok(text)
}

fn push_yaml_list(text: &mut String, key: &str, items: &[String]) {
    if !items.is_empty() {
        let _ = writeln!(text, "  {key}: [{}]", items.join(", "));
    }
}

/// Returns the completions for the last word, without their descriptions.
fn query_completions(rmq: &Path, args: &[&str]) -> Result<Vec<String>> {
    let output = process::output(Command::new(rmq).arg("__complete").args(args))?;
    let lines = String::from_utf8(output)?;
    // Each line is `COMPLETION<tab>DESCRIPTION`, except for the final directive, which starts with a colon.
    let completions = lines.lines().filter(|line| !line.starts_with(':')).filter_map(|line| line.split('\t').next());
    Ok(completions.map(str::to_owned).collect())
}
