//! Runs the commands of docs/guides/move.md while existing clients produce and consume every kind of message.

use std::fs;
use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::credentials::ANONYMOUS;
use crate::helm::{Helm, parse_objects};
use crate::manifest;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::topics::{self, MetadataEntry};
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const FROM_DLEDGER: Scenario = Scenario {
    name: "moved",
    description: "docs/guides/move.md from another chart's DLedger cluster on 4.9.7, while existing clients send every kind \
            of message",
    tools: &[ROCKETMQ_5, Tool::Helm, Tool::RocketMq("4.9.7")],
    run: migrate_from_dledger,
};

pub const FROM_MASTER_SLAVE: Scenario = Scenario {
    name: "moved-back",
    description: "docs/guides/move.md from two master-slave groups on 4.9.7; a new master is killed midway, and the \
            migration is rolled back",
    tools: &[ROCKETMQ_5, Tool::Helm, Tool::RocketMq("4.9.7")],
    run: migrate_from_master_slave,
};

pub const FROM_ACL_CLUSTER: Scenario = Scenario {
    name: "moved-accounts",
    description: "docs/guides/move.md from one broker on 5.3.3 whose clients use ACL",
    tools: &[ROCKETMQ_5, Tool::RocketMq("5.3.3")],
    run: migrate_from_acl_cluster,
};

const GUIDE_PATH: &str = "docs/guides/move.md";
/// The name of the old release. The new brokers register with its name servers.
const OLD_RELEASE_NAME: &str = "old";
/// The addresses of the old release's name servers.
const NAME_SERVERS: &str = "old-namesrv-0.old-namesrv-headless:9876;old-namesrv-1.old-namesrv-headless:9876";
const MESSAGE_KINDS: [&str; 5] = ["normal", "ordered", "delayed", "retried", "transactional"];
/// The longest allowed gap in sending for any message kind, in milliseconds.
const MAX_GAP_MS: u64 = 5000;
/// How long to wait for clients to discover the new brokers. Clients with default settings refresh their routes every
/// 30 s.
const ROUTE_REFRESH_WAIT: Duration = Duration::from_secs(35);
/// How long to wait for the consumers to receive every message, after the producers stop.
const READ_TIMEOUT: Duration = Duration::from_mins(2);

/// Renders the third-party chart with these settings, and applies the `[old, new]` text replacements.
fn render_old_chart(testbed: &Testbed, name: &str, set_values: &str, replacements: &[[&str; 2]]) -> Result<Vec<Value>> {
    let args = [
        "template",
        name,
        "tests/e2e/charts/raft",
        "-n",
        NAMESPACE,
        "--set",
        "namesrv.replicas=2",
        "--set",
        set_values,
    ];
    let chart = Helm::v4(testbed)?.run(&args)?;
    // Make the brokers check open transactions every 5 s instead of once a minute.
    let mut manifests = chart.replace("deleteWhen=04", "transactionCheckInterval=5000");
    for [old, new] in replacements {
        manifests = manifests.replace(old, new);
    }
    parse_objects(testbed, name, &manifests)
}

/// Migrates from a DLedger group. The strings passed to `run_steps` name the guide's code blocks.
fn migrate_from_dledger(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let objects = render_old_chart(&harness.testbed, OLD_RELEASE_NAME, "broker.replicas=3", &[])?;
    let old = install_old_cluster(harness, measured, objects, &["old-broker"], 3)?;
    create_topics(&old, &["old-broker"])?;
    let migration = Migration::start_clients(&old, ANONYMOUS)?;
    migration.guide.run_steps(&["values", "no-credentials", "join", "look", "import", "keep-order", "topics"])?;
    thread::sleep(ROUTE_REFRESH_WAIT);
    migration.guide.run_steps(&["close", "wait", "open-order", "stop"])?;
    migration.stop_and_verify_delivery(measured, DeliveryGuarantee::ExactlyOnce)
}

/// Migrates from two master-slave groups, kills the new master midway, and rolls the migration back.
/// The strings passed to `run_steps` name the guide's code blocks.
fn migrate_from_master_slave(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // These replacements turn the chart's DLedger group into a master and a slave.
    let roles = [
        ["enableDLegerCommitLog=true", "enableDLegerCommitLog=false"],
        ["dLegerSelfId=n0", "brokerRole=ASYNC_MASTER"],
        ["dLegerSelfId=n1", "brokerRole=SLAVE\n    brokerId=1"],
    ];
    let mut objects = render_old_chart(&harness.testbed, OLD_RELEASE_NAME, "broker.replicas=2", &roles)?;
    // The second group registers with the first group's name servers, and needs its own node ports.
    let second_group_edits = [["old-broker-b-namesrv", "old-namesrv"], ["nodePort: 3191", "nodePort: 3192"]];
    let replacements = [roles.as_slice(), &second_group_edits].concat();
    let second_group =
        render_old_chart(&harness.testbed, "old-broker-b", "broker.replicas=2,broker.port=31411", &replacements)?;
    let is_broker = |object: &Value| {
        object["metadata"]["name"].as_str().is_some_and(|name| name.starts_with("old-broker-b-broker"))
    };
    objects.extend(second_group.into_iter().filter(is_broker));
    let groups = ["old-broker", "old-broker-b-broker"];
    let old = install_old_cluster(harness, measured, objects, &groups, 2)?;
    create_topics(&old, &groups)?;
    let migration = Migration::start_clients(&old, ANONYMOUS)?;
    migration.guide.run_steps(&["values", "no-credentials", "join", "import", "topics"])?;
    thread::sleep(ROUTE_REFRESH_WAIT);
    let new = migration.guide.render_release(&["new.yaml", "old.yaml"])?;
    let (_, master) = faults::await_master(&new, BROKER_GROUP)?;
    log_progress("kill -9 of the new master");
    faults::kill_and_await_restart(&new, &master)?;
    faults::await_full_group(&new)?;
    migration.guide.run_steps(&["close", "wait", "back"])?;
    old.testbed.client().delete(manifest::find(&new.objects, "StatefulSet", BROKER_GROUP)?, &json!({}))?;
    migration.stop_and_verify_delivery(measured, DeliveryGuarantee::AtLeastOnce)
}

/// An ACL 1.0 file, which RocketMQ 5.3 still reads.
const PLAIN_ACL_YAML: &str = "accounts:\n\
    - accessKey: shop\n  secretKey: shop-12345\n  admin: false\n  defaultTopicPerm: PUB|SUB\n  defaultGroupPerm: PUB|SUB\n\
    - accessKey: boss\n  secretKey: boss-12345\n  admin: true\n";

/// Migrates from a standalone broker with ACL 1.0. The strings passed to `run_steps` name the guide's code blocks.
fn migrate_from_acl_cluster(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // The ACL file's path starts with `/../../..`, because RocketMQ resolves it relative to its home directory.
    let values = json!({"broker": {
        "config": {"aclEnable": true, "autoCreateTopicEnable": true, "transactionCheckInterval": 5000},
        "jvm": {"options": ["-Drocketmq.acl.plain.file=/../../../accounts/plain_acl.yml"]},
        "extraVolumes": [{"name": "accounts", "configMap": {"name": "accounts"}}],
        "extraVolumeMounts": [{"name": "accounts", "mountPath": "/accounts"}],
    }});
    let file = harness.testbed.scratch.path("accounts.yaml");
    fs::write(&file, values.to_string())?;
    let set_values =
        "mode=standalone,version=5.3.3,broker.replicas=1,namesrv.replicas=2,console.enabled=false,acl.enabled=false";
    let mut objects = render_old_release(&harness.testbed, &["-f", &file.display().to_string(), "--set", set_values])?;
    let metadata = json!({"name": "accounts", "namespace": NAMESPACE});
    let data = json!({"plain_acl.yml": PLAIN_ACL_YAML});
    objects.insert(0, json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}));
    let old = install_old_cluster(harness, measured, objects, &["old-broker"], 1)?;
    let migration = Migration::start_clients(&old, ["shop", "shop-12345"])?;
    fs::write(migration.guide.shell.dir.join("plain_acl.yml"), PLAIN_ACL_YAML)?;
    migration.guide.run_steps(&["values", "accounts", "join", "import", "keep-order", "topics"])?;
    thread::sleep(ROUTE_REFRESH_WAIT);
    migration.guide.run_steps(&["close", "wait", "open-order", "stop"])?;
    migration.stop_and_verify_delivery(measured, DeliveryGuarantee::ExactlyOnce)
}

/// Renders the cluster to migrate from with `rmq`, from the small test values and these arguments.
fn render_old_release(testbed: &Testbed, arguments: &[&str]) -> Result<Vec<Value>> {
    let small = manifest::small_values_path(&testbed.tools).display().to_string();
    manifest::render(&testbed.tools, OLD_RELEASE_NAME, NAMESPACE, &[&["-f", &small], arguments].concat())
}

/// Installs the cluster to migrate from, and waits until its broker groups are ready.
fn install_old_cluster(
    harness: &mut Harness,
    measured: &mut Measurements,
    objects: Vec<Value>,
    groups: &[&str],
    brokers_per_group: usize,
) -> Result<Release> {
    harness.testbed.create_privileged_namespace(NAMESPACE)?;
    let old = Release::from_named_objects(&harness.testbed, NAMESPACE, OLD_RELEASE_NAME, objects);
    old.apply(&old.objects)?;
    await_groups(&old, groups, brokers_per_group, measured)?;
    Ok(old)
}

/// Creates a topic with four queues for each message kind, on each of these broker groups.
fn create_topics(old: &Release, groups: &[&str]) -> Result<()> {
    let entries: Vec<MetadataEntry> = MESSAGE_KINDS.iter().map(|kind| MetadataEntry::topic(kind, 4)).collect();
    for group in groups {
        let created = old.with_admin_client(|cluster| {
            topics::create_and_await_sync(cluster, group, &entries, Duration::from_mins(1))
        });
        Assertion::TopicSynced.label_error(created)?;
    }
    Ok(())
}

/// The delivery that clients must see during a migration.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DeliveryGuarantee {
    /// No message is lost or duplicated, and ordered messages stay in order. This holds if no broker crashes.
    ExactlyOnce,
    /// No message is lost.
    AtLeastOnce,
}

/// A migration in progress: the guide, and the clients of the old cluster.
struct Migration<'a> {
    guide: GuideSession<'a>,
    clients: Traffic<'a>,
}

impl<'a> Migration<'a> {
    /// Starts clients for every message kind on the old cluster, and opens the guide.
    fn start_clients(old: &'a Release, credentials: [&'static str; 2]) -> Result<Self> {
        let client_kind = ClientKind::DefaultSettings { name_servers: NAME_SERVERS.to_owned(), credentials };
        let clients = Traffic::connect_to_topic(old, MESSAGE_KINDS[0], &client_kind)?;
        clients.driver().start_mixed_workload(&MESSAGE_KINDS)?;
        Ok(Self { guide: GuideSession::open(&old.testbed, GUIDE_PATH)?, clients })
    }

    /// Stops the producers, checks the delivery guarantee and the pauses in sending, and deletes the namespace.
    fn stop_and_verify_delivery(self, measured: &mut Measurements, guarantee: DeliveryGuarantee) -> Result<()> {
        let kinds = self.clients.driver().stop_mixed_workload(READ_TIMEOUT)?;
        for (kind, stats) in &kinds {
            let text = format!("{kind}: {stats}");
            log_progress(&text);
            measured.notes.push(text);
        }
        for (kind, stats) in &kinds {
            let text = || format!("{kind}: {stats}");
            ensure!(stats.acknowledged > 1000, "only {} {kind} messages were sent", stats.acknowledged);
            Assertion::NothingLost.check(stats.lost.is_empty(), text)?;
            if guarantee == DeliveryGuarantee::ExactlyOnce {
                Assertion::UniqueOffsets.check(stats.twice == 0, text)?;
            }
            Assertion::Gap.check(stats.longest_ms <= MAX_GAP_MS, text)?;
            if guarantee == DeliveryGuarantee::ExactlyOnce && kind == "ordered" {
                Assertion::UniqueOffsets.check(stats.disordered == 0, text)?;
            }
        }
        self.guide.shell.testbed.delete_namespace(NAMESPACE)
    }
}
