//! Checks that the workspace shares one build of the library.
//!
//! Cargo compiles `rmq` again for each package that enables another feature on one of its dependencies.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};

use crate::process::{self, cargo};

/// Fails if a member of the workspace changes the features of a crate that `cargo run` builds.
pub fn check() -> Result<()> {
    let alone = crates_with_features("--package rmq --edges normal,build")?;
    // `glue` does not depend on `rmq`, and is never built with it. `typed` tests an optional feature.
    let together = crates_with_features("--workspace --exclude glue --exclude typed")?;
    let changed = &alone - &together;
    ensure!(changed.is_empty(), "the workspace enables more features than Cargo.toml does for {changed:#?}");
    Ok(())
}

fn crates_with_features(selection: &str) -> Result<BTreeSet<String>> {
    let tree = process::output(cargo().args(["tree", "--prefix=none", "--format={p} {f}"]).args(selection.split(' ')))?;
    Ok(String::from_utf8(tree)?.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect())
}
