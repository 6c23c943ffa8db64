//! Builds the jars in `agent/` reproducibly: the same sources always give the same bytes.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::project;
use crate::{compile, pack, zip};

/// The two entry classes, and the interface that their class loaders share. All others are packed.
const OUTER_CLASS_PATHS: [&str; 3] =
    ["dev/rmq/agent/Launcher.class", "dev/rmq/store/GuardLoader.class", "dev/rmq/agent/ha/Relay.class"];

/// The file through which RocketMQ's `ServiceProvider` finds the replication guard.
const GUARD_SERVICE_PATH: &str =
    "META-INF/service/org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener";

const AGENT_MANIFEST: &str = "\
Manifest-Version: 1.0
Main-Class: dev.rmq.agent.Launcher
Premain-Class: dev.rmq.agent.Launcher
Class-Path: rmq-agent-2.jar
";

const COLLECTOR_MANIFEST: &str = "\
Manifest-Version: 1.0
Main-Class: dev.rmq.agent.status.Collector
";

/// Builds each jar and writes it only if it changed, because any write makes cargo rebuild `rmq`.
pub fn update_committed_jars() -> Result<()> {
    for (name, jar) in build_jars()? {
        let path = project::agent_path(name);
        let is_current = std::fs::read(&path).is_ok_and(|committed| committed == jar);
        if !is_current {
            std::fs::write(&path, &jar).with_context(|| format!("cannot write {}", path.display()))?;
        }
        println!("agent/{name}: {} bytes, {}", jar.len(), if is_current { "unchanged" } else { "written" });
    }
    Ok(())
}

/// Fails unless each committed jar equals a fresh build.
pub fn verify_committed_jars() -> Result<()> {
    for (name, jar) in build_jars()? {
        let committed =
            std::fs::read(project::agent_path(name)).with_context(|| format!("cannot read agent/{name}"))?;
        ensure!(committed == jar, "agent/{name} differs from a build of agent/src: run `cargo xtask agent`");
    }
    Ok(())
}

/// Returns the file name and the bytes of each jar. The status collector has its own jar, because any change to the
/// agent's jars restarts all brokers.
fn build_jars() -> Result<[(&'static str, Vec<u8>); 4]> {
    let [first, second] = build_agent()?;
    Ok([
        ("rmq-agent.jar", first),
        ("rmq-agent-2.jar", second),
        ("rmq-collector.jar", build_collector()?),
        ("rmq-acl.jar", build_acl_provider()?),
    ])
}

/// Builds the agent as two jars of similar size. The ConfigMap of each must fit into the annotation of
/// `kubectl apply`, which holds 256 KiB.
fn build_agent() -> Result<[Vec<u8>; 2]> {
    let mut entries = class_entries(compile::compile_agent_classes)?;
    entries.extend(class_entries(compile::compile_replication_guard_classes)?);
    entries.sort();
    entries.dedup();

    let (entry_classes, others): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|(name, _)| OUTER_CLASS_PATHS.contains(&name.as_str()));
    let mut outer = vec![manifest_entry(AGENT_MANIFEST)];
    outer.extend(entry_classes);
    outer.push((GUARD_SERVICE_PATH.to_owned(), b"dev.rmq.store.GuardLoader\n".to_vec()));
    let packed = pack::pack(&others)?.map(|(extension, bytes)| (format!("dev/rmq/agent/classes.{extension}"), bytes));
    let [files @ .., tail] = packed;
    outer.extend(files);
    Ok([zip::build_archive(&outer)?, zip::build_archive(&[tail])?])
}

fn build_collector() -> Result<Vec<u8>> {
    let mut entries = vec![manifest_entry(COLLECTOR_MANIFEST)];
    entries.extend(class_entries(compile::compile_collector_classes)?);
    zip::build_archive(&entries)
}

fn build_acl_provider() -> Result<Vec<u8>> {
    zip::build_archive(&class_entries(compile::compile_acl_classes)?)
}

/// Returns the path and contents of a jar manifest. It must be the first entry, or `JarInputStream` misses it.
fn manifest_entry(text: &str) -> (String, Vec<u8>) {
    ("META-INF/MANIFEST.MF".to_owned(), text.into())
}

/// Returns the name and contents of each class file that `compile` writes, sorted by name.
fn class_entries(compile: fn(&Path) -> Result<()>) -> Result<Vec<(String, Vec<u8>)>> {
    let classes = tempfile::tempdir()?;
    compile(classes.path())?;
    let mut entries = Vec::new();
    for class in project::find_files(classes.path(), "class")? {
        entries.push((project::relative_name(&class, classes.path(), "/")?, std::fs::read(&class)?));
    }
    entries.sort();
    Ok(entries)
}
