//! Measures how long Java and Go producers with default settings pause after each master failure of [`crate::scenario::availability::gaps`].

use std::path::{Path, PathBuf};
use std::slice;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use serde_json::json;

use crate::client_program::ClientProgram;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::{self, Assertion};
use crate::report::measured::Measurements;
use crate::rocketmq::audit::audit_topic;
use crate::rocketmq::ledger;
use crate::rocketmq::ledger::gaps::{Fault, longest_gap_per_fault};
use crate::scenario::availability::gaps::{
    DNS_CACHE_TTL, MASTER_FAULTS, MAX_UNTUNED_SEND_GAP, median, report_median_gap,
};
use crate::scenario::harness::Harness;
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::{ROCKETMQ_5, Scenario, connectivity::proxies, faults, figures, installation::topics};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "gaps-default-clients",
    description: "the faults of `gaps`, three times each, for Java and Go producers with default settings, directly and \
            through proxies",
    tools: &[ROCKETMQ_5, Tool::GoProducers],
    run,
};

/// The topic of each producer. The report uses the topic as the producer's name.
/// Through the proxies, Java uses remoting and Go uses gRPC.
const TOPICS: [&str; 4] = ["java-direct", "java-proxy", "go-direct", "go-proxy"];

/// The pause between two sends, as in the Go producers.
const SEND_INTERVAL: Duration = Duration::from_millis(20);

/// The clients' route refresh interval. The pause in sending depends on when in this interval a fault occurs.
/// Each fault is therefore injected at three evenly spaced offsets in the interval.
const ROUTE_REFRESH_SECONDS: u64 = 30;
/// The points within the clients' route refresh interval at which each fault is injected.
const FAULT_OFFSETS_SECONDS: [u64; 3] = [5, 15, 25];

/// Runs Java and Go producers, directly and through the proxies, while masters fail. Reports the median pause in
/// sending for each producer and fault, and checks that no acknowledged message is lost.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let declared = format!("topics={}", json!(TOPICS.map(|name| json!({"name": name}))));
    let release = harness.install_dedicated_cluster(
        "default-clients",
        &["--set", "proxy.enabled=true", "--set-json", &declared],
        measured,
    )?;
    topics::await_topics_created(&release)?;
    proxies::await_ready(&release)?;

    let [java_direct_topic, java_proxy_topic, go_direct_topic, go_proxy_topic] = TOPICS;
    let direct = Traffic::connect_to_topic(&release, java_direct_topic, &ClientKind::with_defaults(&release)?)?;
    let credentials = release.application_credentials()?;
    let proxy = ClientKind::DefaultSettings { name_servers: "rocketmq-proxy:8080".to_owned(), credentials };
    let proxied = Traffic::connect_to_topic(&release, java_proxy_topic, &proxy)?;
    let produce =
        |client: &Traffic| client.driver().start_producing(client.topic(), SEND_INTERVAL, None).map(|sent| sent.file);
    let go_direct = ClientProgram::start_go(&release, "remoting", go_direct_topic, &name_server_addresses(&release))?;
    let go_proxied = ClientProgram::start_go(&release, "grpc", go_proxy_topic, &["rocketmq-proxy:8081".to_owned()])?;
    // The journals are in the order of `TOPICS`.
    let journals = [produce(&direct)?, produce(&proxied)?, go_direct.journal.clone(), go_proxied.journal.clone()];

    let faults = inject_faults(&release, &journals, measured)?;
    let stopped_ms = unix_millis(SystemTime::now())?;
    drop((go_direct, go_proxied, proxied));
    direct.driver().stop_producing(direct.topic())?;
    let mut checks = Vec::new();
    for (topic, journal) in TOPICS.iter().zip(&journals) {
        let ack_times_ms: Vec<u64> = ledger::parse_acked_messages(journal)?.iter().map(|message| message.at).collect();
        let gaps = longest_gap_per_fault(&ack_times_ms, 0, stopped_ms, &faults);
        let mut seconds: Vec<f64> = gaps.iter().map(|gap| gap.length().as_secs_f64()).collect();
        // Each fault was injected once per offset, so each chunk holds the gaps of one fault.
        for ((name, _), rounds) in MASTER_FAULTS.iter().zip(seconds.chunks(FAULT_OFFSETS_SECONDS.len())) {
            report_median_gap(measured, &format!("{topic}, {name}"), rounds.to_vec());
        }
        checks.push(figures::DEFAULT_CLIENT_PAUSE.check_pause(topic, median(&mut seconds)));
        checks.push(figures::WORST_DEFAULT_CLIENT_PAUSE.check_pause(topic, seconds.into_iter().fold(0.0, f64::max)));
    }
    assertion::combine_checks(TOPICS.iter().zip(&journals).map(|(topic, journal)| {
        let reconciliation =
            audit_topic(direct.driver(), topic, slice::from_ref(journal), Duration::from_mins(1))?.reconciliation;
        Assertion::NothingLost
            .check(reconciliation.lost.is_empty(), || format!("{topic}: {}", reconciliation.describe_lost()))
    }))?;
    harness.delete_release(&release)?;
    assertion::combine_checks(checks)
}

/// Returns the name servers as `IP:port`, because the Go remoting client does not accept host names for them.
fn name_server_addresses(release: &Release) -> Vec<String> {
    let addresses = release.pods("namesrv").into_iter().filter_map(|pod| pod.snapshot().address);
    addresses.map(|address| format!("{address}:{NAME_SERVER_PORT}")).collect()
}

/// Injects each master fault at each of the `FAULT_OFFSETS_SECONDS`, and waits for recovery after each.
fn inject_faults(release: &Release, journals: &[PathBuf], measured: &mut Measurements) -> Result<Vec<Fault>> {
    let begin = Instant::now();
    let mut injected = Vec::new();
    let await_all_producers = || {
        TOPICS
            .iter()
            .zip(journals)
            .try_for_each(|(topic, journal)| await_more_acknowledgements(journal).context(*topic))
    };
    await_all_producers()?;
    for (name, inject) in MASTER_FAULTS {
        for fault_offset in FAULT_OFFSETS_SECONDS {
            let current_offset = begin.elapsed().as_secs() % ROUTE_REFRESH_SECONDS;
            let seconds_until_offset = (ROUTE_REFRESH_SECONDS + fault_offset - current_offset) % ROUTE_REFRESH_SECONDS;
            sleep(Duration::from_secs(seconds_until_offset));
            log_progress(name);
            injected.push(Fault { name: name.to_owned(), injected_at_ms: unix_millis(SystemTime::now())? });
            inject(release, measured)?;
            faults::await_full_group(release)?;
            sleep(DNS_CACHE_TTL);
            await_all_producers()?;
        }
    }
    Ok(injected)
}

/// Waits until a producer has appended about a hundred more acknowledged messages to its journal file.
fn await_more_acknowledgements(journal: &Path) -> Result<()> {
    let bytes_per_hundred_messages = 5000;
    let expected = journal.metadata()?.len() + bytes_per_hundred_messages;
    let grown =
        wait_for(
            "acknowledgements",
            MAX_UNTUNED_SEND_GAP,
            || Ok((journal.metadata()?.len() >= expected).then_some(())),
        );
    Assertion::Gap.label_error(grown)
}
