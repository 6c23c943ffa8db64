//! The only message of an epoch is not replicated. Its master fails, returns, and is elected again.

use std::time::Duration;

use anyhow::{Result, ensure};

use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::harness::{BROKER_GROUP, Harness};
use crate::scenario::storage::retention::pending::{pop_from, send};
use crate::scenario::{ROCKETMQ_5, Scenario, durability::controllers, faults};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "idle-epoch",
    description: "a former master drops the unreplicated message of an otherwise empty epoch, and loses no other",
    tools: &[ROCKETMQ_5],
    run,
};

const TOPIC: &str = "orders";
const GROUP: &str = "readers";
const COUNT: usize = 5;
const TIMEOUT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.install_dedicated_cluster("idle-epoch", &[], measured)?;
    faults::await_full_group(&release)?;
    let entries = [MetadataEntry::topic(TOPIC, 1), MetadataEntry::consumer_group(GROUP)];
    release.with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &entries, TIMEOUT))?;

    // All bodies have one length, so that the former master's log stays readable if it is not truncated.
    let (_, former) = faults::await_master(&release, BROKER_GROUP)?;
    former.host()?.with_output_rule("tcp sport 10912 drop", || {
        ensure!(send(&release, TOPIC, "", "unreplicated-0").is_err(), "the master does not wait for its replicas");
        faults::kill_master(&release, BROKER_GROUP).map(drop)
    })?;
    faults::await_healthy(&release, BROKER_GROUP, BROKERS_PER_GROUP - 1)?;
    let bodies: Vec<String> = (0..COUNT).map(|number| format!("acknowledged-{number}")).collect();
    for body in &bodies {
        wait_for("an acknowledgement", TIMEOUT, || Ok(send(&release, TOPIC, "", body).ok()))?;
    }

    former.allow_restart();
    faults::await_full_group(&release)?;
    controllers::elect(&release, &former)?;
    for body in &bodies {
        let received = wait_for(body, TIMEOUT, || {
            Ok(pop_from(&release, GROUP, TOPIC, 3_600_000).ok().filter(|response| response.contains(body)))
        });
        Assertion::NothingLost.label_error(received)?;
    }
    harness.delete_release(&release)
}
