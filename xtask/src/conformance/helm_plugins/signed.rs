//! Signs a release with a temporary key. Helm 4 and gpg must verify it, and Helm must reject a modified archive.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::home::{Helm, HelmVersion, helm_homes_dir};
use super::{Fixture, PLACEHOLDER_DOWNLOAD_URL, archives::PLUGIN_NAMES};
use crate::support::build;
use crate::{dist, process};

/// A temporary `GNUPGHOME`. Dropping it stops gpg-agent.
/// Its path is short, because Unix socket paths have a length limit.
struct TempGpgHome(tempfile::TempDir);

impl TempGpgHome {
    fn new() -> Result<Self> {
        use std::os::unix::fs::PermissionsExt as _;
        Ok(Self(tempfile::Builder::new().permissions(std::fs::Permissions::from_mode(0o700)).tempdir()?))
    }

    fn command(&self, program: &str, args: &[&str]) -> Command {
        let mut command = Command::new(program);
        command.args(args).env("GNUPGHOME", self.0.path());
        command
    }
}

impl Drop for TempGpgHome {
    fn drop(&mut self) {
        let _ = process::output(&mut self.command("gpgconf", &["--kill", "gpg-agent"]));
    }
}

/// Signs copies of the archives as the release workflow does, and verifies them as docs/install.md describes.
pub fn check(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(HelmVersion::Four, "signed")?;
    let release = helm_homes_dir().join("signed-release");
    build::recreate_dir(&release)?;
    for name in PLUGIN_NAMES {
        let archive = fixture.artifacts.archive_path(name)?;
        std::fs::copy(&archive, release.join(archive.file_name().unwrap_or_default()))?;
    }
    let gpg = TempGpgHome::new()?;
    let generate_key_args =
        ["--batch", "--quiet", "--passphrase", "", "--quick-generate-key", "rmq of a test", "rsa3072", "sign"];
    process::output(&mut gpg.command("gpg", &generate_key_args))?;
    let key = dist::release::GpgKey { name: "rmq", home: Some(gpg.0.path()) };
    dist::release::write_checksums_and_signatures(&release, Some(PLACEHOLDER_DOWNLOAD_URL), Some(key))?;
    let signature_file = format!("{}.asc", dist::CHECKSUMS_FILE);
    process::output(gpg.command("gpg", &["--verify", &signature_file, dist::CHECKSUMS_FILE]).current_dir(&release))?;

    let keyring = release.join("rmq.gpg").display().to_string();
    for name in PLUGIN_NAMES {
        let archive = release.join(fixture.artifacts.archive_path(name)?.file_name().unwrap_or_default());
        helm.install_plugin(&archive, &["--keyring", &keyring])?.expect_success("a signed archive")?;
        helm.run(&["plugin", "uninstall", name])?.expect_success("uninstall")?;
        append_byte(&archive)?;
        let rejected = helm.install_plugin(&archive, &["--keyring", &keyring])?;
        rejected.expect_exit_code(1, "sum does not match", "an archive that was changed after it was signed")?;
    }
    Ok(())
}

fn append_byte(archive: &Path) -> Result<()> {
    let mut bytes = std::fs::read(archive)?;
    bytes.push(0);
    Ok(std::fs::write(archive, bytes)?)
}
