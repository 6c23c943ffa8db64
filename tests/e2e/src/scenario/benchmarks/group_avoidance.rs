//! Measures the pause of Java producers that can send to a second broker group while the first one fails over.

use std::slice;
use std::thread::sleep;
use std::time::{Duration, SystemTime};

use anyhow::Result;

use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::rocketmq::ledger::gaps::{Fault, longest_gap_per_fault};
use crate::rocketmq::ledger::parse_acked_messages;
use crate::scenario::availability::gaps::{CRASH_AND_NODE_LOSS, DNS_CACHE_TTL, report_median_gap};
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::harness::{Harness, await_groups, log_note};
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "gaps-two-groups",
    description: "the pauses and failed sends of Java producers on two broker groups, with and without the JVM \
            properties that avoid a failed group",
    tools: &[ROCKETMQ_5],
    run,
};

const ROUNDS: usize = 3;
const SEND_INTERVAL: Duration = Duration::from_millis(20);
const TOPICS: &str = r#"topics=[{"name": "default"}, {"name": "avoiding"}]"#;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let arguments = ["-f", "examples/two-groups.yaml", "--set-json", TOPICS];
    let release = Release::install(&harness.testbed, "two-groups", &arguments)?;
    await_groups(&release, &BROKER_GROUPS, BROKERS_PER_GROUP, measured)?;
    topics::await_topics_created(&release)?;
    let clients = [
        Traffic::connect_to_topic(&release, "default", &ClientKind::with_defaults(&release)?)?,
        Traffic::connect_to_topic(&release, "avoiding", &ClientKind::AvoidingFailedGroups)?,
    ];
    clients.iter().try_for_each(Traffic::await_first_message)?;
    for (name, inject) in CRASH_AND_NODE_LOSS {
        for client in &clients {
            client.driver().start_producing(client.topic(), SEND_INTERVAL, None)?;
        }
        let mut injected = Vec::new();
        for _ in 0..ROUNDS {
            clients.iter().try_for_each(Traffic::await_acknowledgements)?;
            log_progress(name);
            injected.push(Fault { name: name.to_owned(), injected_at_ms: unix_millis(SystemTime::now())? });
            inject(&release, measured)?;
            faults::await_full_group(&release)?;
            sleep(DNS_CACHE_TTL);
        }
        for client in &clients {
            report(client, &format!("{}, {name}", client.topic()), &injected, measured)?;
        }
    }
    drop(clients);
    harness.delete_release(&release)
}

/// Stops a producer, reports its pauses and failed sends, and checks that no acknowledged message is lost.
fn report(client: &Traffic, name: &str, injected: &[Fault], measured: &mut Measurements) -> Result<()> {
    let sent = client.driver().stop_producing(client.topic())?;
    let times: Vec<u64> = parse_acked_messages(&sent.file)?.iter().map(|message| message.at).collect();
    let gaps = longest_gap_per_fault(&times, sent.started_ms, sent.ended_ms, injected);
    report_median_gap(measured, name, gaps.iter().map(|gap| gap.length().as_secs_f64()).collect());
    log_note(measured, format!("{name}: {} of {} sends failed", sent.tried - sent.acknowledged, sent.tried));
    let audit = audit_topic(client.driver(), client.topic(), slice::from_ref(&sent.file), Duration::from_mins(1))?;
    Assertion::NothingLost.check(audit.reconciliation.lost.is_empty(), || audit.reconciliation.describe_lost())
}
