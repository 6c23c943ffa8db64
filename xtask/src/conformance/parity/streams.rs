//! `post-render` on manifests of others, as they are and hardened.

use anyhow::{Context, Result, ensure};

use super::case::Case;
use crate::process;

/// The ways in which every stream is changed, by what the case is called.
const WAYS: [(&str, &[&str]); 2] =
    [("plain", &["post-render"]), ("hardened", &["post-render", "--harden", "-n", "prod"])];

/// In the folder `NAME.yaml` is a stream; files with two endings are what tests expect of one.
pub fn cases() -> Result<Vec<Case>> {
    let folder = process::project_root().join("tests/data/streams");
    let mut cases = Vec::new();
    for entry in std::fs::read_dir(&folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let Some(name) = name.strip_suffix(".yaml").filter(|name| !name.contains('.')) else { continue };
        let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        cases.extend(WAYS.map(|(way, words)| Case::of_stream(format!("{name}-{way}"), text.clone(), words)));
    }
    ensure!(cases.len() >= WAYS.len(), "no stream in {}", folder.display());
    Ok(cases)
}
