//! Builds `agent/rmq-agent.jar` reproducibly: the same sources always give the same bytes.

use anyhow::{Context, Result, ensure};

use crate::project::{self, ScratchDir};
use crate::zip::Method;
use crate::{compile, zip};

const JAR_FILE_NAME: &str = "rmq-agent.jar";

/// The agent's entry class. It loads all other classes from a nested jar, which is compressed as a whole.
const LAUNCHER_CLASS_PATH: &str = "dev/rmq/agent/Launcher.class";
const NESTED_JAR_PATH: &str = "dev/rmq/agent/classes.jar";

const JAR_MANIFEST: &str = "\
Manifest-Version: 1.0
Main-Class: dev.rmq.agent.Launcher
Premain-Class: dev.rmq.agent.Launcher
";

/// Builds the jar and writes it only if it changed, because any write makes cargo rebuild `rmq`.
pub fn update_committed_jar() -> Result<()> {
    let jar = build()?;
    let path = project::agent_path(JAR_FILE_NAME);
    let is_current = std::fs::read(&path).is_ok_and(|committed| committed == jar);
    if !is_current {
        std::fs::write(&path, &jar).with_context(|| format!("cannot write {}", path.display()))?;
    }
    println!("agent/{JAR_FILE_NAME}: {} bytes, {}", jar.len(), if is_current { "unchanged" } else { "written" });
    Ok(())
}

/// Fails unless the committed jar equals a fresh build.
pub fn verify_committed_jar() -> Result<()> {
    let committed = std::fs::read(project::agent_path(JAR_FILE_NAME))
        .with_context(|| format!("cannot read agent/{JAR_FILE_NAME}"))?;
    ensure!(committed == build()?, "agent/{JAR_FILE_NAME} differs from a build of agent/src: run `cargo xtask agent`");
    Ok(())
}

fn build() -> Result<Vec<u8>> {
    let classes = ScratchDir::new("jar")?;
    compile::compile_jar_classes(classes.path())?;
    let mut entries = Vec::new();
    for class in project::find_files(classes.path(), "class")? {
        entries.push((project::relative_name(&class, classes.path(), "/")?, std::fs::read(&class)?));
    }
    entries.sort();
    let (launcher, nested): (Vec<_>, Vec<_>) = entries.into_iter().partition(|(name, _)| name == LAUNCHER_CLASS_PATH);
    // `JarInputStream` finds the manifest only at the start of the archive.
    let mut outer = vec![("META-INF/MANIFEST.MF".to_owned(), JAR_MANIFEST.into())];
    outer.extend(launcher);
    outer.push((NESTED_JAR_PATH.to_owned(), zip::build_archive(&nested, Method::Stored)?));
    zip::build_archive(&outer, Method::Deflated)
}
