//! Builds the jars in `agent/` reproducibly: the same sources always give the same bytes.

use anyhow::{Context, Result, ensure};

use crate::project;
use crate::{maven, pack, zip};

/// The classes that the JVM and RocketMQ load themselves. All others are packed.
const OUTER_CLASS_PATHS: [&str; 2] = ["dev/rmq/agent/Launcher.class", "dev/rmq/broker/GuardLoader.class"];

/// The package of the status collector, which is left out of the agent.
const COLLECTOR_PACKAGE: &str = "dev/rmq/agent/status/";

/// The name and the contents of a file in a jar.
type Entry = (String, Vec<u8>);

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
        ensure!(committed == jar, "agent/{name} differs from a build of its source: run `cargo xtask agent`");
    }
    Ok(())
}

/// Returns the file name and the bytes of each jar. The status collector has its own jar, because any change to the
/// agent's jars restarts all brokers.
fn build_jars() -> Result<[(&'static str, Vec<u8>); 4]> {
    maven::compile()?;
    let (collector, core): (Vec<_>, Vec<_>) =
        class_entries("core")?.into_iter().partition(|(name, _)| name.starts_with(COLLECTOR_PACKAGE));
    let [first, second] = build_agent([core.clone(), class_entries("server")?].concat())?;
    Ok([
        ("rmq-agent.jar", first),
        ("rmq-agent-2.jar", second),
        ("rmq-collector.jar", build_collector(collector, core)?),
        ("rmq-acl.jar", zip::build_archive(&class_entries("acl")?)?),
    ])
}

/// Builds the agent as two jars of similar size. The ConfigMap of each must fit into the annotation of
/// `kubectl apply`, which holds 256 KiB.
fn build_agent(entries: Vec<Entry>) -> Result<[Vec<u8>; 2]> {
    let (entry_classes, others): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|(name, _)| OUTER_CLASS_PATHS.contains(&name.as_str()));
    let mut outer = vec![manifest_entry(AGENT_MANIFEST)];
    outer.extend(entry_classes);
    outer.push((GUARD_SERVICE_PATH.to_owned(), b"dev.rmq.broker.GuardLoader\n".to_vec()));
    let packed = pack::pack(&others)?.map(|(extension, bytes)| (format!("dev/rmq/agent/classes.{extension}"), bytes));
    let [files @ .., tail] = packed;
    outer.extend(files);
    Ok([zip::build_archive(&outer)?, zip::build_archive(&[tail])?])
}

/// Adds the classes of `core` that the collector uses.
fn build_collector(mut entries: Vec<Entry>, mut core: Vec<Entry>) -> Result<Vec<u8>> {
    let mut next = 0;
    while let Some((_, class)) = entries.get(next) {
        let is_named = |(file, _): &mut Entry| {
            // A class constant points to the name, which follows its length (JVM specification, 4.4.7).
            let name = file.trim_end_matches(".class");
            let constant = [&name.len().to_be_bytes()[size_of::<usize>() - 2..], name.as_bytes()].concat();
            class.windows(constant.len()).any(|window| window == constant)
        };
        let used: Vec<Entry> = core.extract_if(.., is_named).collect();
        entries.extend(used);
        next += 1;
    }
    entries.insert(0, manifest_entry(COLLECTOR_MANIFEST));
    zip::build_archive(&entries)
}

/// Returns the path and contents of a jar manifest. It must be the first entry, or `JarInputStream` misses it.
fn manifest_entry(text: &str) -> Entry {
    ("META-INF/MANIFEST.MF".to_owned(), text.into())
}

/// Returns the classes of a compiled module, sorted by name.
fn class_entries(module: &str) -> Result<Vec<Entry>> {
    let classes = maven::classes(module);
    let mut entries = Vec::new();
    for class in project::find_files(&classes, "class")? {
        entries.push((project::relative_name(&class, &classes, "/")?, std::fs::read(&class)?));
    }
    entries.sort();
    Ok(entries)
}
