//! Builds `agent/rmq-agent.jar` reproducibly: the same sources always give the same bytes.

use anyhow::{Context, Result, ensure};

use crate::project::{self, Scratch};
use crate::zip::Method;
use crate::{compile, zip};

const JAR: &str = "rmq-agent.jar";

/// The agent's entry class. It loads all other classes from a nested jar, which is compressed as a whole.
const LAUNCHER: &str = "dev/rmq/agent/Launcher.class";
const NESTED: &str = "dev/rmq/agent/classes.jar";

const MANIFEST: &str = "\
Manifest-Version: 1.0
Main-Class: dev.rmq.agent.Launcher
Premain-Class: dev.rmq.agent.Launcher
";

/// Builds the jar. An unchanged file is not rewritten, because cargo would rebuild `rmq`.
pub fn write() -> Result<()> {
    let jar = build()?;
    let path = project::path(JAR);
    let is_current = std::fs::read(&path).is_ok_and(|committed| committed == jar);
    if !is_current {
        std::fs::write(&path, &jar).with_context(|| format!("cannot write {}", path.display()))?;
    }
    println!("agent/{JAR}: {} bytes, {}", jar.len(), if is_current { "unchanged" } else { "written" });
    Ok(())
}

/// Fails unless the committed jar equals a fresh build.
pub fn verify() -> Result<()> {
    let committed = std::fs::read(project::path(JAR)).with_context(|| format!("cannot read agent/{JAR}"))?;
    ensure!(committed == build()?, "agent/{JAR} differs from a build of agent/src: run `cargo xtask agent`");
    Ok(())
}

fn build() -> Result<Vec<u8>> {
    let classes = Scratch::new("jar")?;
    compile::for_jar(classes.path())?;
    let mut entries = Vec::new();
    for class in project::files(classes.path(), "class")? {
        entries.push((project::relative_name(&class, classes.path(), "/")?, std::fs::read(&class)?));
    }
    entries.sort();
    let (launcher, nested): (Vec<_>, Vec<_>) = entries.into_iter().partition(|(name, _)| name == LAUNCHER);
    // `JarInputStream` finds the manifest only at the start.
    let mut outer = vec![("META-INF/MANIFEST.MF".to_owned(), MANIFEST.into())];
    outer.extend(launcher);
    outer.push((NESTED.to_owned(), zip::archive(&nested, Method::Stored)?));
    zip::archive(&outer, Method::Deflated)
}
