//! Proxies behind a TCP gateway, with a mixed topic and a long delay.

use anyhow::{Result, ensure};
use serde_json::json;

use super::{MESSAGE_COUNT, SMALLEST, TIMEOUT, send_messages};
use crate::client_program::ClientProgram;
use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::NODES;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "gateway",
    description: "clients pass a TCP gateway; a mixed topic takes normal gRPC messages and delays of two days",
    tools: &[ROCKETMQ_5, Tool::GoProducers],
    run,
};

const GATEWAY: &str = NODES[0].1;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let settings = format!(
        "{SMALLEST},proxy.enabled=true,proxy.replicas=1,proxy.address={GATEWAY},proxy.remotingPort=30080,\
         topics[0].name=orders,topics[1].name=mixed,topics[1].type=mixed"
    );
    // A NodePort Service that `rmq` does not know is the gateway.
    let release = Release::install_modified(&harness.testbed, "gateway", &["--set", &settings], |objects| {
        let mut gateway = manifest::find(objects, "Service", "rocketmq-proxy")?.clone();
        gateway["metadata"]["name"] = json!("gateway");
        gateway["spec"]["type"] = json!("NodePort");
        gateway["spec"]["ports"] = json!([
            {"name": "remoting", "port": 30080, "nodePort": 30080},
            {"name": "grpc", "port": 8081, "nodePort": 30443},
        ]);
        objects.push(gateway);
        Ok(())
    })?;
    await_groups(&release, &[BROKER_GROUP], 1, measured)?;
    topics::await_topics_created(&release)?;
    faults::await_all_rollouts(&release)?;
    let outside = ClientKind::External { name_servers: format!("{GATEWAY}:30080"), hosts: String::new() };
    let traffic = Traffic::connect_to_topic(&release, "orders", &outside)?;
    send_messages(&traffic)?;
    traffic.await_consumed(MESSAGE_COUNT)?;
    ensure!(accepts_delay(&release, "mixed")?, "a delay of two days was rejected");
    ensure!(!accepts_delay(&release, "orders")?, "a normal topic accepted a delayed message");
    let unchecked = release.upgrade(&["--set", "proxy.config.enableTopicMessageTypeCheck=false"])?;
    faults::await_all_rollouts(&unchecked)?;
    ensure!(accepts_delay(&unchecked, "orders")?, "`proxy.config` has no effect");
    harness.delete_release(&release)
}

/// Sends normal and delayed gRPC messages alternately. Fails unless the normal ones are accepted.
fn accepts_delay(release: &Release, topic: &str) -> Result<bool> {
    let producer = ClientProgram::start_go(release, "grpc", topic, &[format!("{GATEWAY}:30443"), "48h".to_owned()])?;
    wait_for("20 gRPC messages", TIMEOUT, || {
        let journal = std::fs::read_to_string(&producer.journal)?;
        Ok(journal.contains(&format!("{topic}-20\t")).then(|| journal.contains(&format!("{topic}-19\t"))))
    })
}
