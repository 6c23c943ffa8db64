//! The YAML parser, writer and editor. `cargo xtask go-oracle` records the results of Kubernetes' own parser.

#![expect(clippy::disallowed_methods, reason = "tests read their cases from files")]

mod editing;
mod hostile;
mod peer;
mod reading;
mod writing;

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use casebook::Case;

fn fixture_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/yaml").join(name)
}

/// Returns the parser test cases in `reading.txt`.
fn cases() -> &'static [Case] {
    static CASES: LazyLock<Vec<Case>> = LazyLock::new(|| casebook::read(&fixture_path("reading.txt")).unwrap());
    &CASES
}

/// Returns the text of each document, or no documents if the stream cannot be split.
fn split_documents(text: &str) -> impl Iterator<Item = &str> {
    rmq::yaml::split(text).unwrap_or_default().into_iter().filter_map(|chunk| text.get(chunk.content.range()))
}
