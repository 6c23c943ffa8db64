//! Responses with ordered messages are lost on their way to gRPC consumers, whose queues stay locked meanwhile.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::scenario::applications::{Applications, DELIVERY_TIMEOUT};
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "responses-lost",
    description: "connections break while the proxy, and then the master, sends ordered messages: no gRPC consumer waits \
            60 s for one",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc")],
    run,
};

const WORKLOAD: Workload = Workload(&[
    Part(Client::Java, &["normal"]),
    Part(Client::JavaGrpc, &["ordered"]),
    Part(Client::GoGrpc, &["ordered"]),
]);

const MAX_DELAY: Duration = Duration::from_mins(1);

/// A shorter delay of the Go client means that no response with a message was lost. The Java client repeats a failed
/// poll with the same attempt ID, and gets the locked messages at once.
const MIN_DELAY: Duration = Duration::from_secs(20);

/// Only a response with a message is longer.
const MAX_PASSED_BYTES: u32 = 400;

const FAULT_TIME: Duration = Duration::from_secs(2);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let declaration = WORKLOAD.declaration();
    let settings = "proxy.replicas=1,broker.jvm.direct=null,broker.resources.limits.memory=8Gi";
    let arguments = ["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration, "--set", settings];
    let release = harness.install_dedicated_cluster("responses", &arguments, measured)?;
    let mut applications = Applications::start(&release, WORKLOAD)?;
    applications.await_grpc_deliveries(MAX_DELAY)?;

    let proxy = release.pods("proxy").pop().context("no proxy")?;
    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    for (server, port) in [(proxy, 8081), (master, 10911)] {
        let rule = format!("tcp sport {port} meta length > {MAX_PASSED_BYTES} reject with tcp reset");
        server.host()?.with_output_rule(&rule, || {
            sleep(FAULT_TIME);
            Ok(())
        })?;
        sleep(MAX_DELAY);
    }

    let stats = applications.verify(DELIVERY_TIMEOUT, measured)?;
    combine_checks(WORKLOAD.topics_of(Client::uses_grpc).iter().map(|topic| {
        let delay = Duration::from_millis(stats[topic].delay_ms);
        let result = || format!("{topic}: the longest delay is {delay:?}");
        let is_covered = delay >= MIN_DELAY || topic.starts_with("java");
        Assertion::Coverage.check(is_covered, result).and(Assertion::Stall.check(delay < MAX_DELAY, result))
    }))?;
    harness.delete_release(&release)
}
