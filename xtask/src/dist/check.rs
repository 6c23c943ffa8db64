//! Tests the release artifacts as users get them: each platform's archives, the install commands, the image and krew.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::{Artifacts, VERSION, build_release, release};
use crate::prerequisites::Prerequisite;
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
use crate::tools::go::{self, BuildMode};
use crate::tools::scripts;

/// The prerequisites of the release tests. `Namespaces` implies root, which the image test needs for `chroot`.
pub const PREREQUISITES: &[Prerequisite] = &[
    Prerequisite::RustToolchain,
    Prerequisite::CCompiler,
    Prerequisite::CrossCompilers,
    Prerequisite::Emulators,
    Prerequisite::Skopeo,
    Prerequisite::Namespaces,
    Prerequisite::Go,
    Prerequisite::Node,
    Prerequisite::Npm,
    Prerequisite::Python,
];

/// The subdirectory of cargo's target directory into which archives are extracted.
const WORK_DIR: &str = "shipped";
const PLACEHOLDER_DOWNLOAD_URL: &str = "https://packages.example/rmq";
/// The arguments with which every released program is run, to compare its output with that of the native build.
const RENDER_ARGS: [&str; 3] = ["render", "-n", "mq"];

/// Builds and tests all release artifacts.
pub fn run() -> Result<()> {
    let artifacts = build_release(Profile::Dist, &Platform::buildable_on_host())?;
    release::write_checksums_and_signatures(&artifacts.dir, Some(PLACEHOLDER_DOWNLOAD_URL), None)?;
    let expected = process::output(Command::new(build::native_binary("rmq", Profile::Dev)?).args(RENDER_ARGS))?;
    for platform in Platform::buildable_on_host() {
        let title = format!("programs for {} on {}", platform.os, platform.arch);
        process::timed_step(&title, || check_programs(&artifacts, platform, &expected))?;
    }
    process::timed_step("the commands in docs/install.md", || check_documented_install(&artifacts))?;
    process::timed_step("the image", || check_image(&artifacts, &expected))?;
    process::timed_step("krew", || check_krew(&artifacts, &expected))?;
    process::timed_step("the SBOM", || check_sbom(&artifacts))
}

/// Checks that the programs in the archives for `platform` print `expected`, the output of the native build.
fn check_programs(artifacts: &Artifacts, platform: Platform, expected: &[u8]) -> Result<()> {
    let name = format!("{VERSION}-{}-{}", platform.os, platform.arch);
    for (archive, program) in [
        (format!("rmq-{name}.tgz"), "rmq/bin/rmq"),
        (format!("rmq-post-renderer-{name}.tgz"), "rmq-post-renderer/bin/rmq-post-renderer"),
        (format!("kubectl-rmq-{name}.tar.gz"), "kubectl-rmq"),
    ] {
        let dir = build::target().join(WORK_DIR).join(&archive);
        build::unpack(&artifacts.dir.join(&archive), &dir)?;
        let mut command =
            native_or_emulated_command(platform, &dir.join(format!("{program}{}", platform.exe_suffix())))?;
        // The post-renderer must pass already rendered manifests through unchanged.
        let stdout = if program.ends_with("post-renderer") {
            process::output_with_input(&mut command, expected.to_vec())?
        } else {
            process::output(command.args(RENDER_ARGS))?
        };
        ensure!(stdout == expected, "{program} of {archive} differs from the native build");
        // Helm plugin archives have a top-level directory. The kubectl plugin's archive has none.
        let top_level_dir = program.split_once('/').map_or("", |(first_segment, _)| first_segment);
        ensure!(dir.join(top_level_dir).join("NOTICES.txt").is_file(), "{archive} has no NOTICES.txt");
    }
    Ok(())
}

/// Returns a command that runs a program, under Wine or QEMU if it is for another platform.
fn native_or_emulated_command(platform: Platform, program: &Path) -> Result<Command> {
    if platform == Platform::host()? {
        return Ok(Command::new(program));
    }
    let emulator = if platform.os == "windows" {
        add_missing_dll(program)?;
        "wine"
    } else {
        "qemu-aarch64-static"
    };
    let mut command = Command::new(emulator);
    command.arg(program).env("WINEPREFIX", build::target().join("wine")).env("WINEDEBUG", "-all");
    Ok(command)
}

/// Builds bcryptprimitives.dll, which older Wine versions lack.
/// The DLL goes into the program's directory, because Windows searches there first.
fn add_missing_dll(program: &Path) -> Result<()> {
    let source = process::project_root().join("tests/tools/wine/bcryptprimitives.c");
    let mut compiler = Command::new("x86_64-w64-mingw32-gcc");
    compiler.arg("-shared").arg(source).arg("-ladvapi32");
    process::output(compiler.arg("-o").arg(program.with_file_name("bcryptprimitives.dll"))).map(drop)
}

/// Runs the documented install commands in a directory with the archives, and checks the installed program.
fn check_documented_install(artifacts: &Artifacts) -> Result<()> {
    for page in ["docs/install.md", "docs/zh/install.md"] {
        let text = std::fs::read_to_string(process::project_root().join(page))?;
        let mut scripts = casebook::markdown::blocks(&text, "sh");
        scripts.retain(|block| block.contains("~/.local/bin"));
        ensure!(scripts.len() == 2, "{page} must install rmq and kubectl-rmq");
        let dir = build::recreate_target_subdir(&format!("{WORK_DIR}/installed"))?;
        for entry in std::fs::read_dir(&artifacts.dir)? {
            let path = entry?.path();
            symlink(&path, dir.join(path.file_name().unwrap_or_default()))?;
        }
        for script in scripts {
            let mut shell = Command::new("sh");
            shell.args(["-e", "-c", script]).current_dir(&dir).env("HOME", &dir);
            shell.env("PATH", format!("{}/.local/bin:/usr/bin:/bin", dir.display()));
            let stdout = String::from_utf8(process::output(&mut shell)?)?;
            ensure!(stdout.starts_with(&format!("rmq {VERSION}\n")), "{page}: the commands print\n{stdout}");
        }
    }
    Ok(())
}

/// Checks that the program runs with only the image's files. Tests both the OCI and the Docker archive format.
fn check_image(artifacts: &Artifacts, expected: &[u8]) -> Result<()> {
    let archive = artifacts.dir.join(format!("rmq-{VERSION}-image.tar")).display().to_string();
    let arch = Platform::host()?.arch;
    check_render_in_image(&format!("oci-archive:{archive}:{VERSION}"), expected)?;
    check_render_in_image(&format!("docker-archive:{archive}:rmq:{VERSION}-{arch}"), expected)
}

/// Extracts `image`, a skopeo image reference, and runs `rmq render` in it with `chroot` as the image's non-root user.
fn check_render_in_image(image: &str, expected: &[u8]) -> Result<()> {
    let dir = build::recreate_target_subdir(&format!("{WORK_DIR}/image"))?;
    let mut skopeo = Command::new("skopeo");
    process::output(skopeo.args(["--insecure-policy", "copy", image]).arg(format!("dir:{}", dir.display())))?;
    let manifest: serde_json::Value = serde_json::from_slice(&std::fs::read(dir.join("manifest.json"))?)?;
    let layer = manifest["layers"][0]["digest"].as_str().context("an image without a layer")?;
    let root = build::target().join(WORK_DIR).join("image-root");
    build::unpack(&dir.join(layer.trim_start_matches("sha256:")), &root)?;
    let mut command = Command::new("chroot");
    let stdout = process::output(
        command
            .args(["--userspec", "65532:65532"])
            .arg(&root)
            .arg("rmq")
            .args(RENDER_ARGS)
            .env("PATH", "/usr/local/bin:/usr/sbin:/usr/bin"),
    )?;
    ensure!(stdout == expected, "rmq in the image differs from the native build");
    Ok(())
}

/// krew must install the archive from the manifest, and the installed plugin must run.
fn check_krew(artifacts: &Artifacts, expected: &[u8]) -> Result<()> {
    let krew = go::ensure_installed("krew", go::KREW, BuildMode::Unoptimised)?;
    let home = build::recreate_target_subdir(&format!("{WORK_DIR}/krew"))?;
    let platform = Platform::host()?;
    let archive = artifacts.dir.join(format!("kubectl-rmq-{VERSION}-{}-{}.tar.gz", platform.os, platform.arch));
    let mut install = Command::new(krew);
    install.arg("install").arg("--manifest").arg(artifacts.dir.join("rmq.yaml")).arg("--archive").arg(archive);
    process::output(install.env("KREW_ROOT", &home))?;
    let stdout = process::output(Command::new(home.join("bin/kubectl-rmq")).args(RENDER_ARGS))?;
    ensure!(stdout == expected, "kubectl-rmq installed by krew differs from the native build");
    Ok(())
}

/// The SBOM must conform to the `CycloneDX` schema.
fn check_sbom(artifacts: &Artifacts) -> Result<()> {
    let validator = process::project_root().join("tests/tools/cyclonedx");
    let (python, _venv) = scripts::install_python_dependencies(&validator)?;
    process::run(
        Command::new(python).arg(validator.join("check.py")).arg(artifacts.dir.join(format!("rmq-{VERSION}.cdx.json"))),
    )
}
