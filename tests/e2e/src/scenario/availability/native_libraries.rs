//! Killed JVMs do not accumulate extracted native libraries in `/tmp`, whose size limit would evict the Pod.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "native-libraries",
    description: "kill -9 of a broker, a controller, a name server and a proxy on 5.5.0: native libraries do not accumulate \
            in /tmp",
    tools: &[ROCKETMQ_5],
    run,
};

const COMPONENTS: [&str; 4] = ["namesrv", "controller", "broker", "proxy"];

/// Kills one Pod of each component, and checks that the libraries in `/tmp` are the same after the restarts.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let values = ["-f", "examples/laptop.yaml", "--set", "proxy.enabled=true,proxy.replicas=1"];
    let release = harness.install_dedicated_cluster("native-libraries", &values, measured)?;
    let before = list_extracted_libraries(&release)?;
    ensure!(before.values().flatten().any(|name| name.contains("rocksdb")), "no server loads RocksDB: {before:?}");
    for component in COMPONENTS {
        let pods = release.pods(component);
        faults::kill_and_await_restart(&release, pods.first().with_context(|| format!("no {component}"))?)?;
    }
    faults::await_full_group(&release)?;
    let after = list_extracted_libraries(&release)?;
    measured.notes.push(format!("libraries in /tmp: {after:?}"));
    ensure!(before == after, "the libraries in /tmp change from {before:?} to {after:?}");
    harness.delete_release(&release)
}

/// Waits until the first Pod of each component is ready, and lists the native libraries in its `/tmp`.
fn list_extracted_libraries(release: &Release) -> Result<BTreeMap<&'static str, Vec<String>>> {
    let mut libraries = BTreeMap::new();
    for component in COMPONENTS {
        let snapshot = wait_for(&format!("ready {component}"), Duration::from_mins(2), || {
            Ok(release.pods(component).first().map(|pod| pod.snapshot()).filter(|state| state.is_ready))
        })?;
        let tmp_dir = snapshot.volumes.get("tmp").context("a Pod without /tmp")?;
        let mut names = Vec::new();
        for entry in std::fs::read_dir(tmp_dir)? {
            names.push(entry?.file_name().to_string_lossy().into_owned());
        }
        names.retain(|name| name.starts_with("lib"));
        names.sort();
        libraries.insert(component, names);
    }
    Ok(libraries)
}
