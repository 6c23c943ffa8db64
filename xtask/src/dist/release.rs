//! `cargo xtask release`: adds checksums, the krew manifest and signatures to a directory with all platforms' archives.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use super::{CHECKSUMS_FILE, VERSION, read_with_version, sha256_hex, write};
use crate::{e2e, process};

/// The file name of the krew manifest.
const KREW_MANIFEST_FILE: &str = "rmq.yaml";
/// The extensions of the files that signing creates.
const SIGNATURE_EXTENSIONS: [&str; 3] = ["prov", "asc", "gpg"];
/// The metadata files of Helm plugins and charts.
const HELM_METADATA_FILES: [&str; 2] = ["plugin.yaml", "Chart.yaml"];

/// A gpg key, and its `GNUPGHOME` if that is not the user's.
#[derive(Clone, Copy)]
pub struct GpgKey<'a> {
    pub name: &'a str,
    pub home: Option<&'a Path>,
}

impl GpgKey<'_> {
    fn gpg(self) -> Command {
        let mut gpg = Command::new("gpg");
        gpg.arg("--batch").envs(self.home.map(|home| ("GNUPGHOME", home)));
        gpg
    }
}

/// Runs `cargo xtask release`: writes checksums, the krew manifest and optional signatures, and prints the checksums.
/// Writes nothing unless the core scenarios have passed with the current agent and manifests.
pub fn run(args: &[String]) -> Result<()> {
    let (dir, url, gpg_key) = match args {
        [dir, url] => (Path::new(dir), url, None),
        [dir, url, name] => (Path::new(dir), url, Some(GpgKey { name, home: None })),
        _ => bail!("usage: cargo xtask release DIR https://… [KEY]"),
    };
    ensure!(url.starts_with("https://"), "the download URL must start with https://, found {url}");
    e2e::require_current_proof()?;
    write_checksums_and_signatures(dir, Some(url.trim_end_matches('/')), gpg_key)?;
    print!("{}", fs::read_to_string(dir.join(CHECKSUMS_FILE))?);
    Ok(())
}

/// Writes the checksums. Also writes the krew manifest if `url` is given, and the signatures if `gpg_key` is given.
pub fn write_checksums_and_signatures(dir: &Path, url: Option<&str>, gpg_key: Option<GpgKey>) -> Result<()> {
    let mut checksums = compute_checksums(dir)?;
    if let Some(url) = url {
        let manifest = krew_manifest(&checksums, url)?;
        write(&dir.join(KREW_MANIFEST_FILE), manifest.as_bytes())?;
        checksums.insert(KREW_MANIFEST_FILE.to_owned(), sha256_hex(manifest.as_bytes()));
    }
    let mut lines = String::new();
    for (name, checksum) in &checksums {
        let _ = writeln!(lines, "{checksum}  {name}");
    }
    write(&dir.join(CHECKSUMS_FILE), lines.as_bytes())?;
    let Some(gpg_key) = gpg_key else { return Ok(()) };
    for (name, checksum) in &checksums {
        if Path::new(name).extension() == Some(OsStr::new("tgz")) {
            write_helm_provenance(dir, name, checksum, gpg_key)?;
        }
    }
    write(&dir.join(format!("{CHECKSUMS_FILE}.asc")), &sign_with_gpg(gpg_key, "--detach-sign", lines.into())?)?;
    write(&dir.join("rmq.gpg"), &process::output(gpg_key.gpg().args(["--export", gpg_key.name]))?)
}

/// Returns the checksum of each release file, excluding checksums and signatures.
fn compute_checksums(dir: &Path) -> Result<BTreeMap<String, String>> {
    let mut checksums = BTreeMap::new();
    for entry in fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let is_signature =
            path.extension().is_some_and(|suffix| SIGNATURE_EXTENSIONS.iter().any(|signed| suffix == *signed));
        if path.is_file() && name != CHECKSUMS_FILE && !is_signature {
            checksums.insert(name, sha256_hex(&fs::read(&path)?));
        }
    }
    Ok(checksums)
}

/// Writes the signed `.prov` file of an archive, if the archive is a Helm plugin or chart.
fn write_helm_provenance(dir: &Path, archive: &str, checksum: &str, gpg_key: GpgKey) -> Result<()> {
    let Some(metadata) = read_helm_metadata(&dir.join(archive))? else { return Ok(()) };
    // A Helm provenance file has the metadata, then `...`, then the checksums.
    let text = format!("{metadata}\n...\nfiles:\n  {archive}: sha256:{checksum}\n");
    let signed = sign_with_gpg(gpg_key, "--clearsign", text.into())?;
    write(&dir.join(format!("{archive}.prov")), &signed)
}

/// Returns the krew manifest, with one platform entry for each `kubectl-rmq` archive.
fn krew_manifest(checksums: &BTreeMap<String, String>, url: &str) -> Result<String> {
    // On GitHub, the release URL starts with the project's home page.
    let home = url.split("/releases/").next().unwrap_or(url);
    let template = read_with_version("packaging/krew/rmq.yaml")?.replace("{url}", url).replace("{home}", home);
    let (head, entry_template) =
        template.split_once("  - selector").context("the krew manifest template has no platform entry")?;
    let mut manifest = head.to_owned();
    for (archive, checksum) in checksums {
        let Some(after_version) = archive.strip_prefix(&format!("kubectl-rmq-{VERSION}-")) else { continue };
        let os_and_arch = after_version.strip_suffix(".tar.gz").and_then(|platform| platform.split_once('-'));
        let (os, arch) = os_and_arch.with_context(|| format!("{archive} names no platform"))?;
        let suffix = if os == "windows" { ".exe" } else { "" };
        let entry = entry_template
            .replace("{os}", os)
            .replace("{arch}", arch)
            .replace("{archive}", archive)
            .replace("{sha256}", checksum)
            .replace("{exe}", suffix);
        let _ = write!(manifest, "  - selector{entry}");
    }
    Ok(manifest)
}

/// Returns the plugin.yaml or Chart.yaml in an archive, if it has one.
fn read_helm_metadata(archive: &Path) -> Result<Option<String>> {
    let mut files = tar::Archive::new(flate2::read::GzDecoder::new(fs::File::open(archive)?));
    for file in files.entries()? {
        let mut file = file?;
        let path = file.path()?.into_owned();
        if HELM_METADATA_FILES.iter().any(|name| path.ends_with(name)) {
            return Ok(Some(std::io::read_to_string(&mut file)?));
        }
    }
    Ok(None)
}

/// Signs `text` and returns gpg's armored output. `mode` is the flag `--clearsign` or `--detach-sign`.
fn sign_with_gpg(gpg_key: GpgKey, mode: &str, text: Vec<u8>) -> Result<Vec<u8>> {
    let mut gpg = gpg_key.gpg();
    gpg.args(["--armor", "--digest-algo", "SHA512", "--local-user", gpg_key.name, mode]);
    process::output_with_input(&mut gpg, text)
}
