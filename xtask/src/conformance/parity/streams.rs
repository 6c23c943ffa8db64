//! Cases that run `post-render` on third-party manifests, with and without `--harden`.

use anyhow::{Context, Result, ensure};

use super::case::Case;
use crate::process;

/// The suffix of the case id and the arguments, for each way in which an input is processed.
const POST_RENDER_VARIANTS: [(&str, &[&str]); 2] =
    [("plain", &["post-render"]), ("hardened", &["post-render", "--harden", "-n", "prod"])];

/// Returns the cases for each `NAME.yaml` in tests/data/streams. Skips golden outputs, which have two extensions.
pub fn post_render_cases() -> Result<Vec<Case>> {
    let dir = process::project_root().join("tests/data/streams");
    let mut cases = Vec::new();
    for entry in std::fs::read_dir(&dir)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let Some(name) = name.strip_suffix(".yaml").filter(|name| !name.contains('.')) else { continue };
        let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        cases.extend(
            POST_RENDER_VARIANTS
                .map(|(variant, args)| Case::from_manifests(format!("{name}-{variant}"), text.clone(), args)),
        );
    }
    ensure!(cases.len() >= POST_RENDER_VARIANTS.len(), "no manifests in {}", dir.display());
    Ok(cases)
}
