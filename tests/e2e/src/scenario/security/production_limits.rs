//! Runs examples/production.yaml with its own JVM sizes and memory limits, which a real kubelet enforces.

use std::thread::sleep;
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};

use super::production::{ARGUMENTS, orders_credentials, prepare};
use crate::manifest;
use crate::process::EXIT_SUCCESS;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::guide::NAMESPACE;
use crate::scenario::harness::{Harness, await_cluster_ready, check_smoke_test};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "production-limits",
    description: "real nodes: under full load, no container of examples/production.yaml exceeds its memory limit",
    tools: &[ROCKETMQ_5, Tool::RealNodes],
    run,
};

const TOPICS: [&str; 5] = ["orders", "load-1", "load-2", "load-3", "load-4"];
const LOAD_DURATION: Duration = Duration::from_mins(3);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let declared = format!("topics={}", TOPICS.iter().map(|name| json!({"name": name})).collect::<Value>());
    let changes = ["--set", "acl.users[0].rules[0].topic=*", "--set-json", &declared];
    let (mut release, guide) = prepare(testbed, &changes)?;
    // `prepare` adds the small JVMs of the other scenarios.
    release.objects = manifest::render(&testbed.tools, release.name, NAMESPACE, &[ARGUMENTS, changes].concat())?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&release))?;
    check_smoke_test(&release)?;

    let client = ClientKind::SecuredProxy {
        proxy: format!("rocketmq-proxy.{NAMESPACE}.svc.cluster.local:8080"),
        credentials: orders_credentials(&release)?,
        ca_bundle: std::fs::read_to_string(guide.shell.dir.join("ca.crt"))?,
    };
    let traffic = Traffic::connect_to_topic(&release, TOPICS[0], &client)?;
    traffic.await_first_message()?;
    let traffic = traffic.start_workload()?;
    let load_topics: Vec<String> = TOPICS[1..].iter().map(|topic| (*topic).to_owned()).collect();
    for topic in &load_topics {
        traffic.driver().start_producing(topic, Duration::ZERO, None)?;
    }
    sleep(LOAD_DURATION);

    guide.shell.run("kubectl -n mq exec deploy/rocketmq-toolbox -- sh mqadmin clusterList", EXIT_SUCCESS)?;
    let load = traffic.stop_and_verify_load(&load_topics)?;
    measured.notes.push(format!("{load} messages at full speed through the proxies"));
    traffic.verify(measured)?;
    ensure_never_killed(&release)?;
    testbed.delete_namespaces()?;
    testbed.restore_nodes()
}

/// Fails if the kernel or a probe has killed a container. A server may exit by itself while the cluster starts.
fn ensure_never_killed(release: &Release) -> Result<()> {
    for pod in release.testbed.client().list("v1", "Pod", Some(NAMESPACE))? {
        let status = pod["status"].to_string();
        let is_killed = ["OOMKilled", "\"exitCode\":137", "\"exitCode\":143"].iter().any(|sign| status.contains(sign));
        Assertion::Resources.check(!is_killed, || format!("{}: {status}", pod["metadata"]["name"]))?;
    }

    let logs = release.pod_logs(release.name);
    Assertion::Resources.check(!logs.contains("java.lang.OutOfMemoryError"), || "a JVM ran out of memory".to_owned())
}
