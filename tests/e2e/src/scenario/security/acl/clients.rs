//! Runs every kind of client against servers with the ACL provider, with only the documented rules.

use std::time::Duration;

use anyhow::Result;

use super::{PROVIDER_ON_5_5_1, PROXY_PORT, ROCKETMQ_5_5_1, STOCK_BROKER, install};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::applications::{DELIVERY_TIMEOUT, check_topics};
use crate::scenario::connectivity::clients::{Location, SampleClientRun};
use crate::scenario::harness::{Harness, check_smoke_test};
use crate::scenario::security::accounts::{ORDERS_PASSWORD, TOPIC};
use crate::scenario::throughput::{self, PRODUCER_COUNT, Producers};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "acl-clients",
    description: "with ACL on 5.5.0 and 5.5.1, every sample client and every kind of message works, directly and \
            through a proxy; the samples leave their user's backlog alone",
    tools: &[ROCKETMQ_5, ROCKETMQ_5_5_1, Tool::Clients],
    run,
};

pub const THROUGHPUT: Scenario = Scenario {
    name: "acl-throughput",
    description: "the throughput of a broker with rmq's ACL provider, beside one with RocketMQ's",
    tools: &[ROCKETMQ_5],
    run: compare_throughput,
};

/// The kinds of tests/e2e/java/Mixture.java. Proxies do not support the last one.
const KINDS: [&str; 7] = ["ordered", "delayed", "timer", "transactional", "retried", "lite-pull", "request"];
const MIXTURE_USER: [&str; 2] = ["mixture", ORDERS_PASSWORD];
const MIN_THROUGHPUT_RATIO: f64 = 0.97;

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    for settings in ["version=5.5.0", PROVIDER_ON_5_5_1] {
        // These clients use every thread pool that stores messages, which takes the default amount of direct memory.
        let memory = "broker.jvm.direct=null,broker.resources.limits.memory=2Gi";
        let release = install(harness, "mq", &format!("{settings},{memory}"), measured)?;
        check_smoke_test(&release)?;
        let name_servers = release.pod_address("proxy", PROXY_PORT)?.to_string();
        let through_proxy = ClientKind::Authenticated { name_servers, credentials: MIXTURE_USER };
        check_kinds(&release, &through_proxy, &KINDS[..6], measured)?;
        check_kinds(&release, &ClientKind::direct_user(&release, MIXTURE_USER), &KINDS, measured)?;
        let samples = SampleClientRun {
            release: &release,
            example: "acl",
            hosts: String::new(),
            run_name: "acl",
            credentials: Some(("orders", ORDERS_PASSWORD)),
            authority: None,
        };
        if settings != PROVIDER_ON_5_5_1 {
            check_backlog_survives_samples(&samples)?;
        }
        for language in ["java", "spring", "go", "java-grpc", "go-grpc", "python", "node"] {
            Assertion::InClusterSends.label_error(samples.expect_success(language, Location::OtherNamespace, TOPIC))?;
        }
        harness.delete_release(&release)?;
    }
    Ok(())
}

/// Runs the samples with their defaults, as a user whose only consumer group has a backlog.
fn check_backlog_survives_samples(samples: &SampleClientRun) -> Result<()> {
    const USER: [&str; 2] = ["with-rules", ORDERS_PASSWORD];
    const GROUP: &str = "readers";
    const BACKLOG: u32 = 50;
    let traffic = Traffic::connect_to_topic(samples.release, TOPIC, &ClientKind::direct_user(samples.release, USER))?;
    let team = traffic.driver();
    team.start_consuming(TOPIC, GROUP)?;
    traffic.await_first_message()?;
    team.wait_for_received(TOPIC, GROUP, 1, DELIVERY_TIMEOUT)?;
    team.stop_consuming(TOPIC, GROUP)?;
    let sent = team.send(TOPIC, BACKLOG, Duration::ZERO, DELIVERY_TIMEOUT)?;
    Assertion::InClusterSends.check(sent.acknowledged == u64::from(BACKLOG), || sent.summary())?;

    let samples =
        SampleClientRun { run_name: "defaults", credentials: Some(USER.into()), hosts: String::new(), ..*samples };
    // The Java gRPC client comes last, because its long poll outlives it and would take the next run's messages.
    for language in ["java", "spring", "go", "python", "java-grpc"] {
        Assertion::InClusterSends.label_error(samples.expect_success_on(language, Location::OtherNamespace, None))?;
    }
    team.start_consuming(TOPIC, GROUP)?;
    Assertion::ConsumerOffsetsKept.label_error(team.wait_for_received(
        TOPIC,
        GROUP,
        BACKLOG.into(),
        DELIVERY_TIMEOUT,
    ))?;
    team.stop_consuming(TOPIC, GROUP).map(drop)
}

fn check_kinds(release: &Release, client: &ClientKind, kinds: &[&str], measured: &mut Measurements) -> Result<()> {
    let traffic = Traffic::connect_to_topic(release, kinds[0], client)?;
    traffic.driver().start_mixed_workload(kinds)?;
    std::thread::sleep(Duration::from_secs(15));
    let stats = traffic.driver().stop_mixed_workload(DELIVERY_TIMEOUT)?;
    measured.notes.extend(stats.iter().map(|(kind, stats)| format!("{kind}: {stats}")));
    check_topics(&stats, 20)
}

fn compare_throughput(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let topics: Vec<String> = KINDS.into_iter().chain([TOPIC]).take(PRODUCER_COUNT).map(str::to_owned).collect();
    let common = "external.type=none,proxy.enabled=false,acl.users[3].rules[0].topic=orders";
    let with_provider = install(harness, "rmq", common, measured)?;
    let stock = install(harness, "stock", &format!("{common},{STOCK_BROKER}"), measured)?;
    let mut producers = Vec::new();
    for release in [&with_provider, &stock] {
        let client = Traffic::connect_to_topic(release, TOPIC, &ClientKind::direct_user(release, MIXTURE_USER))?;
        producers.push(Producers::on_topics(client, topics.clone())?);
    }
    let ratio = throughput::measure_ratio(&producers[0], &producers[1], measured)?;
    harness.delete_release(&with_provider)?;
    harness.delete_release(&stock)?;
    Assertion::Rate.check(ratio >= MIN_THROUGHPUT_RATIO, || {
        format!("throughput is {ratio:.2} of that without the provider; the budget is {MIN_THROUGHPUT_RATIO}")
    })
}
