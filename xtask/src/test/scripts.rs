//! Lints the Python and Node.js clients of the e2e tests.

use std::process::Command;

use anyhow::Result;

use crate::process;
use crate::tools::{mixtures, scripts};

/// Fails if Ruff or `ESLint` reports a problem, or if Ruff would reformat a file.
pub fn check() -> Result<()> {
    let linters = process::project_root().join("tests/tools/linters");

    let (python, _) = scripts::install_python_dependencies(&linters)?;
    for subcommand in [&["check"][..], &["format", "--check"]] {
        let mut ruff = Command::new(&python);
        ruff.args(["-m", "ruff"]).args(subcommand).args(["--no-cache", "--config"]).arg(linters.join("ruff.toml"));
        process::run(ruff.arg(process::project_root().join("tests/e2e/python")))?;
    }

    let pins = ["package.json", "package-lock.json", "eslint.config.js"];
    let dir = mixtures::copy_to_cache("node", "mixture.js", &linters, &pins)?;
    let (node, _) = scripts::install_node_dependencies(&dir)?;
    process::run(Command::new(node).args(["node_modules/eslint/bin/eslint.js", "mixture.js"]).current_dir(dir))
}
