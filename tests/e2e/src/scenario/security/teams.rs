//! One team is added, limited and removed by applying values, while another team's clients keep running.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::accounts::run_in_toolbox;
use crate::client_program::{ClientProgram, Connection};
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::Cluster;
use crate::rocketmq::history::History;
use crate::rocketmq::remoting::RequestCode;
use crate::rocketmq::topics::entries_on_brokers;
use crate::scenario::applications::{DELIVERY_TIMEOUT, check_topics};
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::workload::{Client, Part};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "teams",
    description: "a team is added, limited and removed, and a reverted change runs again; a group that only another \
            team's rule names gets its fifo topic in order on two broker groups, also after the name servers restart",
    tools: &[ROCKETMQ_5, Tool::Mixture("java-grpc")],
    run,
};

const SETTINGS: &str = "broker.groups=2,namesrv.replicas=2,proxy.enabled=true,proxy.replicas=1,console.enabled=false";
const BROKERS: usize = BROKER_GROUPS.len() * BROKERS_PER_GROUP;
const TIMEOUT: Duration = Duration::from_mins(3);

/// The topic of the team that stays.
const FIFO_TOPIC: &str = "java-grpc-ordered";

/// The topic and the consumer group of the team that leaves. Its consumer fails every message.
const TOPIC: &str = "java-grpc-dead-lettered";
const GROUP: &str = "mixture-java-grpc-dead-lettered";

#[derive(Clone, Copy, PartialEq)]
enum Billing {
    Unknown,
    Added,
    /// It may no longer produce, and its messages get no retry.
    Limited,
    Removed,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let base = Release::prepare(&harness.testbed, "teams", &["--set", SETTINGS], |_| Ok(()))?;
    let release = base.upgrade(&["--set-json", &values(Billing::Unknown)])?;
    await_groups(&release, &BROKER_GROUPS, BROKERS_PER_GROUP, measured)?;
    await_applied(&release)?;
    let mut orders = start_client(&release, "orders", &["ordered"])?;
    let mut history = History::default();
    history.follow(&orders.journal)?;
    await_event(&orders, "consumed")?;
    let servers = faults::pod_restart_counts(&release);

    Assertion::TopicSynced.label_error(add_limit_and_remove(&base))?;
    faults::ensure_no_restart(&release, &servers)?;
    let journal = std::fs::read_to_string(&orders.journal)?;
    let failure = journal.lines().find(|line| line.contains("\tfailed\t"));
    ensure!(failure.is_none(), "a send of the other team failed: {failure:?}");

    faults::rolling_restart(&release, "namesrv")?;
    Assertion::Order.label_error(check_order_is_enforced(&release))?;

    orders.stop_sending();
    let stats = history.await_delivery(DELIVERY_TIMEOUT)?;
    check_topics(&stats, 100)?;
    let stats = stats.get(FIFO_TOPIC).context("the other team has no history")?;
    measured.notes.push(format!("the other team: {stats}"));
    drop(orders);
    harness.delete_release(&release)
}

/// Returns the argument of `--set-json`.
fn values(billing: Billing) -> String {
    let user = |name, topic, allow| {
        let group = json!({"group": format!("mixture-{topic}"), "allow": "sub"});
        json!({"name": name, "rules": [{"topic": topic, "allow": allow}, group]})
    };
    let mut topics = vec![json!({"name": FIFO_TOPIC, "type": "fifo", "queues": 4})];
    let (mut groups, mut users) = (Vec::new(), vec![user("orders", FIFO_TOPIC, "pubSub")]);
    let (absent, is_limited) = (billing == Billing::Removed, billing == Billing::Limited);
    if billing != Billing::Unknown {
        topics.push(json!({"name": TOPIC, "queues": 2, "absent": absent}));
        groups.push(json!({"name": GROUP, "absent": absent, "retryMaxTimes": is_limited.then_some(0)}));
        users.extend((!absent).then(|| user("billing", TOPIC, if is_limited { "sub" } else { "pubSub" })));
    }
    format!("topics={},groups={},acl.users={}", json!(topics), json!(groups), json!(users))
}

fn apply(base: &Release, billing: Billing) -> Result<Release> {
    let release = base.upgrade(&["--set-json", &values(billing)])?;
    await_applied(&release)?;
    Ok(release)
}

fn await_applied(release: &Release) -> Result<()> {
    topics::await_topics_created(release)?;
    faults::await_all_rollouts(release)
}

fn add_limit_and_remove(base: &Release) -> Result<()> {
    let added = apply(base, Billing::Added)?;
    let billing = start_client(&added, "billing", &["dead-lettered"])?;
    await_event(&billing, "rejected")?;

    log_progress("limiting the team");
    let limited = apply(base, Billing::Limited)?;
    check_retry_limit(&limited, 0)?;
    await_event(&billing, "failed")?;
    check_denials_are_found(&limited)?;
    wait_for("a dead letter", TIMEOUT, || {
        Ok(entries(&limited, RequestCode::AllTopics, "%DLQ%")?.into_iter().find(|(name, _)| name.ends_with(GROUP)))
    })?;
    drop(billing);

    log_progress("reverting the limit, while the finished Job of those values exists");
    let reverted = apply(base, Billing::Added)?;
    ensure!(reverted.topics_job_name()? == added.topics_job_name()?, "the revert has a Job of its own");
    check_retry_limit(&reverted, 16)?;

    log_progress("removing the team");
    let removed = apply(base, Billing::Removed)?;
    for table in [RequestCode::AllTopics, RequestCode::AllConsumerGroups, RequestCode::AllConsumerOffsets] {
        let left = entries(&removed, table, TOPIC)?;
        ensure!(left.is_empty(), "the brokers keep {left:?}");
    }
    for topic in [TOPIC, &format!("%DLQ%{GROUP}")] {
        ensure!(routes(&removed, topic)?.iter().all(Vec::is_empty), "a name server keeps {topic}");
    }
    ensure!(removed.pod_logs("rocketmq-acl-sync").contains("user billing deleted"), "the user remains");

    run_in_toolbox(&removed, &format!("sh mqadmin updateTopic -c DefaultCluster -t {TOPIC}"))?;
    let sync = removed.pods("topic-sync").pop().context("no topic sync")?;
    removed.testbed.client().delete(&sync.object_reference(), &json!({}))?;
    wait_for("a new topic sync", TIMEOUT, || {
        Ok(removed.pods("topic-sync").into_iter().find(|pod| pod.uid != sync.uid && pod.snapshot().is_ready))
    })?;
    let is_kept = routes(&removed, TOPIC)?.iter().all(|groups| groups.len() == BROKER_GROUPS.len());
    ensure!(is_kept, "the restarted sync has deleted the topic again");
    Ok(())
}

/// Runs the guide's search on the proxies' logs. The simulated kubelet cannot serve its `kubectl logs`.
fn check_denials_are_found(release: &Release) -> Result<()> {
    let command = casebook::markdown::blocks_after(casebook::teams::GUIDE, "<!-- step: denials -->").concat();
    let (_, search) = command.split_once("| ").context("the guide has no search for denials")?;
    let log = release.testbed.scratch.path("proxy.log");
    wait_for("the denial in the log", TIMEOUT, || {
        std::fs::write(&log, release.pod_logs("rocketmq-proxy"))?;
        let found = Command::new("sh").args(["-c", search]).stdin(std::fs::File::open(&log)?).output()?.stdout;
        let is_denial = |line: &str| line.contains("billing") && line.contains(TOPIC);
        Ok(String::from_utf8_lossy(&found).lines().any(is_denial).then_some(()))
    })
}

fn start_client(release: &Release, user: &str, kinds: &'static [&'static str]) -> Result<ClientProgram> {
    let secret = format!("rocketmq-user-{user}");
    let connection = Connection {
        name_server_ips: String::new(),
        credentials: wait_for("the user's Secret", TIMEOUT, || release.credentials_in(&secret))?,
        ca_bundle: None,
        send_interval: Duration::from_millis(200),
    };
    ClientProgram::start_mixture(release, Part(Client::JavaGrpc, kinds), &connection)
}

fn await_event(client: &ClientProgram, event: &str) -> Result<()> {
    wait_for(&format!("the client's event `{event}`"), TIMEOUT, || {
        Ok(std::fs::read_to_string(&client.journal)?.contains(&format!("\t{event}\t")).then_some(()))
    })
}

/// Returns the entries of a table whose names contain `text`, from every broker.
fn entries(release: &Release, table: RequestCode, text: &str) -> Result<Vec<(String, Value)>> {
    let mut entries = Vec::new();
    for group in BROKER_GROUPS {
        entries.extend(release.with_admin_client(|cluster| entries_on_brokers(cluster, group, table))?);
    }
    entries.retain(|(name, _)| name.contains(text));
    Ok(entries)
}

fn check_retry_limit(release: &Release, expected: u32) -> Result<()> {
    let configs = entries(release, RequestCode::AllConsumerGroups, GROUP)?;
    let limits: Vec<&Value> = configs.iter().map(|(_, config)| &config["retryMaxTimes"]).collect();
    ensure!(limits == [&json!(expected); BROKERS], "the retry limits are {limits:?}, not {expected}");
    Ok(())
}

/// Returns the topic's broker groups on each name server.
fn routes(release: &Release, topic: &str) -> Result<Vec<Vec<String>>> {
    release.with_admin_client(|cluster| {
        let route = |server| match Cluster::topic_route(server, topic) {
            Err(error) if format!("{error:#}").contains("No topic route info") => Ok(Vec::new()),
            result => result,
        };
        cluster.name_servers().iter().copied().map(route).collect()
    })
}

/// A calm run is in order anyway, so this checks what keeps the order in a failure: one broker group, and queue locks.
fn check_order_is_enforced(release: &Release) -> Result<()> {
    let routes = wait_for("routes on the new name servers", TIMEOUT, || {
        Ok(routes(release, FIFO_TOPIC).ok().filter(|routes| routes.iter().all(|groups| !groups.is_empty())))
    })?;
    ensure!(routes == [[BROKER_GROUP]; 2], "the fifo topic has the routes {routes:?}");
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let store = master.snapshot().volumes.get("store").cloned().context("no store")?;
    let locks = std::fs::read_to_string(store.join("config/consumerOrderInfo.json"))?;
    ensure!(locks.contains(&format!("{FIFO_TOPIC}@")), "the group does not consume in order: {locks}");
    Ok(())
}
