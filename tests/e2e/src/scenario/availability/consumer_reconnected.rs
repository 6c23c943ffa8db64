//! Measures how long queues have no consumer while a broker lists a consumer's dead connection beside its new one.

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde::Deserialize;
use serde_json::json;

use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "consumer-reconnected",
    description: "controller mode on 5.5.0: a consumer's dead connection delays some queues for at most 100 s",
    tools: &[ROCKETMQ_5],
    run,
};

const GROUP: &str = "reconnected";
const MESSAGE_COUNT: u32 = 40;
const TIMEOUT: Duration = Duration::from_mins(3);

/// Clients rebalance every 20 s.
const REBALANCE_INTERVAL: Duration = Duration::from_secs(20);

/// The limit in docs/modes.md: the connection expires after 70 s, brokers check every 10 s, and the client rebalances.
const MAX_STALL: Duration = Duration::from_secs(100);

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ConsumerList {
    consumer_id_list: Vec<String>,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let client = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
    let (driver, topic) = (client.driver(), client.topic());
    driver.start_consuming(topic, GROUP)?;
    let (master, _) = faults::await_master(release, BROKER_GROUP)?;
    let client_id = wait_for("the consumer's heartbeat", TIMEOUT, || {
        let request = Request::new(RequestCode::ConsumerList).with_field("consumerGroup", GROUP);
        let Ok(response) = release.with_admin_client(|cluster| cluster.request(&master, &request)) else {
            return Ok(None);
        };
        Ok(response.body::<ConsumerList>()?.consumer_id_list.pop())
    })?;

    // To the broker, a connection that falls silent after one heartbeat equals one that a network fault has left open.
    let address = release.with_admin_client(|cluster| cluster.resolve_address(&master))?;
    let heartbeat = heartbeat(&client_id, topic).signed_by(release.administrator()?.as_ref());
    let _dead_connection = heartbeat.send_and_keep_open(address, TIMEOUT)?;
    let begin = Instant::now();
    sleep(REBALANCE_INTERVAL);
    let sent = driver.send(topic, MESSAGE_COUNT, Duration::ZERO, TIMEOUT)?;
    driver.wait_for_received(topic, GROUP, sent.acknowledged, TIMEOUT)?;
    let stall = begin.elapsed();
    let result = format!("some queues had no consumer for {} s", stall.as_secs());
    log_note(measured, result.clone());
    Assertion::Coverage.check(stall > 2 * REBALANCE_INTERVAL, || "the dead connection stalled no queue".to_owned())?;
    Assertion::Gap.check(stall <= MAX_STALL, || result)
}

fn heartbeat(client_id: &str, topic: &str) -> Request {
    let consumer = json!({
        "groupName": GROUP,
        "consumeType": "CONSUME_PASSIVELY",
        "messageModel": "CLUSTERING",
        "consumeFromWhere": "CONSUME_FROM_FIRST_OFFSET",
        "subscriptionDataSet": [{"topic": topic, "subString": "*", "subVersion": 0}],
    });
    let body = json!({"clientID": client_id, "consumerDataSet": [consumer]});
    Request::new(RequestCode::Heartbeat).with_body(body.to_string().into_bytes())
}
