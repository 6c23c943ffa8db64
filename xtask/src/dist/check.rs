//! Tests the release artifacts as users get them: each platform's archives, the install commands, the image and krew.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::{Shipped, VERSION, release, ship};
use crate::prerequisites::Need;
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::system::System;
use crate::tools::go::{self, Compiler};
use crate::tools::scripts;

/// `Namespaces` implies root, which the image test needs for `chroot`.
pub const NEEDS: &[Need] = &[
    Need::RustToolchain,
    Need::CCompiler,
    Need::CrossCompilers,
    Need::Emulators,
    Need::Skopeo,
    Need::Namespaces,
    Need::Go,
    Need::Node,
    Need::Npm,
    Need::Python,
];

/// The subdirectory of cargo's target directory into which archives are extracted.
const PLACE: &str = "shipped";
const URL: &str = "https://packages.example/rmq";
const CALL: [&str; 3] = ["render", "-n", "mq"];

/// Builds and tests all release artifacts.
pub fn run() -> Result<()> {
    let shipped = ship(Profile::Dist)?;
    release::finish(&shipped.folder, Some(URL), None)?;
    let want = process::output(Command::new(build::native("rmq", Profile::Dev)?).args(CALL))?;
    for system in System::built_here() {
        let title = format!("programs for {} on {}", system.os, system.arch);
        process::step(&title, || programs(&shipped, system, &want))?;
    }
    process::step("the lines of docs/releases.md", || installed(&shipped))?;
    process::step("the image", || image(&shipped, &want))?;
    process::step("krew", || krew(&shipped, &want))?;
    process::step("the list for scanners", || bill(&shipped))
}

/// The programs in each archive must print the same output as the native build.
fn programs(shipped: &Shipped, system: System, want: &[u8]) -> Result<()> {
    let name = format!("{VERSION}-{}-{}", system.os, system.arch);
    for (archive, program) in [
        (format!("rmq-{name}.tgz"), "rmq/bin/rmq"),
        (format!("rmq-post-renderer-{name}.tgz"), "rmq-post-renderer/bin/rmq-post-renderer"),
        (format!("kubectl-rmq-{name}.tar.gz"), "kubectl-rmq"),
    ] {
        let folder = build::target().join(PLACE).join(&archive);
        build::unpack(&shipped.folder.join(&archive), &folder)?;
        let mut call = started(system, &folder.join(format!("{program}{}", system.ending())))?;
        let printed = if program.ends_with("post-renderer") {
            process::filtered(&mut call, want.to_vec())?
        } else {
            process::output(call.args(CALL))?
        };
        ensure!(printed == want, "{program} of {archive} prints something else");
        let package = program.split_once('/').map_or(folder.clone(), |(name, _)| folder.join(name));
        ensure!(package.join("NOTICES.txt").is_file(), "{archive} has no NOTICES.txt");
    }
    Ok(())
}

/// Returns a command that runs a program, under Wine or QEMU if it is for another platform.
fn started(system: System, program: &Path) -> Result<Command> {
    if system == System::here()? {
        return Ok(Command::new(program));
    }
    if system.os == "windows" {
        add_library_of_windows(program)?;
    }
    let mut command = Command::new(if system.os == "windows" { "wine" } else { "qemu-aarch64-static" });
    command.arg(program).env("WINEPREFIX", build::target().join("wine")).env("WINEDEBUG", "-all");
    Ok(command)
}

/// Older versions of Wine lack bcryptprimitives.dll. Windows searches the program's directory first.
fn add_library_of_windows(program: &Path) -> Result<()> {
    let source = process::project_root().join("tests/tools/wine/bcryptprimitives.c");
    let mut compiler = Command::new("x86_64-w64-mingw32-gcc");
    compiler.arg("-shared").arg(source).arg("-ladvapi32");
    process::output(compiler.arg("-o").arg(program.with_file_name("bcryptprimitives.dll"))).map(drop)
}

/// The documented install commands, run in a directory with the archives, must install a working program.
fn installed(shipped: &Shipped) -> Result<()> {
    for page in ["docs/releases.md", "docs/zh/releases.md"] {
        let text = std::fs::read_to_string(process::project_root().join(page))?;
        let lines = text.split("```sh\n").find(|block| block.starts_with("tar "));
        let lines =
            lines.and_then(|block| block.split("```").next()).with_context(|| format!("{page} installs no archive"))?;
        let folder = build::new_folder(&format!("{PLACE}/installed"))?;
        for entry in std::fs::read_dir(&shipped.folder)? {
            let path = entry?.path();
            symlink(&path, folder.join(path.file_name().unwrap_or_default()))?;
        }
        // Install into a scratch directory instead of this machine's /usr/local/bin.
        let bin = folder.join("bin");
        std::fs::create_dir_all(&bin)?;
        let lines = lines.replace("sudo ", "").replace("/usr/local/bin", &bin.display().to_string());
        let mut shell = Command::new("sh");
        shell.args(["-e", "-c", &lines]).env("PATH", format!("{}:/usr/bin:/bin", bin.display())).current_dir(&folder);
        let printed = String::from_utf8(process::output(&mut shell)?)?;
        ensure!(printed.starts_with(&format!("rmq {VERSION}\n")), "{page}: the lines print\n{printed}");
    }
    Ok(())
}

/// The program must run with only the image's files, in both the OCI and the Docker archive format.
fn image(shipped: &Shipped, want: &[u8]) -> Result<()> {
    let archive = shipped.folder.join(format!("rmq-{VERSION}-image.tar")).display().to_string();
    let arch = System::here()?.arch;
    in_image(&format!("oci-archive:{archive}:{VERSION}"), want)?;
    in_image(&format!("docker-archive:{archive}:rmq:{VERSION}-{arch}"), want)
}

fn in_image(image: &str, want: &[u8]) -> Result<()> {
    let folder = build::new_folder(&format!("{PLACE}/image"))?;
    let mut skopeo = Command::new("skopeo");
    process::output(skopeo.args(["--insecure-policy", "copy", image]).arg(format!("dir:{}", folder.display())))?;
    let manifest: serde_json::Value = serde_json::from_slice(&std::fs::read(folder.join("manifest.json"))?)?;
    let layer = manifest["layers"][0]["digest"].as_str().context("an image without a layer")?;
    let root = build::target().join(PLACE).join("image-root");
    build::unpack(&folder.join(layer.trim_start_matches("sha256:")), &root)?;
    let mut call = Command::new("chroot");
    let printed = process::output(
        call.args(["--userspec", "65532:65532"])
            .arg(&root)
            .arg("rmq")
            .args(CALL)
            .env("PATH", "/usr/local/bin:/usr/sbin:/usr/bin"),
    )?;
    ensure!(printed == want, "rmq prints something else in its image");
    Ok(())
}

/// krew must install the archive from the manifest, and the installed plugin must run.
fn krew(shipped: &Shipped, want: &[u8]) -> Result<()> {
    let krew = go::installed("krew", go::KREW, Compiler::Quick)?;
    let home = build::new_folder(&format!("{PLACE}/krew"))?;
    let system = System::here()?;
    let archive = shipped.folder.join(format!("kubectl-rmq-{VERSION}-{}-{}.tar.gz", system.os, system.arch));
    let mut install = Command::new(krew);
    install.arg("install").arg("--manifest").arg(shipped.folder.join("rmq.yaml")).arg("--archive").arg(archive);
    process::output(install.env("KREW_ROOT", &home))?;
    let printed = process::output(Command::new(home.join("bin/kubectl-rmq")).args(CALL))?;
    ensure!(printed == want, "kubectl-rmq prints something else where krew has put it");
    Ok(())
}

/// The SBOM must conform to the `CycloneDX` schema.
fn bill(shipped: &Shipped) -> Result<()> {
    let judge = process::project_root().join("tests/tools/cyclonedx");
    let (python, _) = scripts::python(&judge)?;
    process::run(
        Command::new(python).arg(judge.join("check.py")).arg(shipped.folder.join(format!("rmq-{VERSION}.cdx.json"))),
    )
}
