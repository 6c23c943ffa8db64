//! Runs the commands of docs/guides/move.md while existing clients produce and consume every kind of message.

use std::fs;
use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::guide::{Guide, NAMESPACE};
use super::stage::{GROUP, Stage, boot_groups};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, faults};
use crate::helm::{Helm, objects_of};
use crate::manifest;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::driver::replies::Mixture;
use crate::rocketmq::topics::{self, New};
use crate::tools::Tool;
use crate::world::World;

pub const FROM_RAFT: Scenario = Scenario {
    name: "moved",
    about: "docs/guides/move.md from another chart's DLedger cluster on 4.9.7, while existing clients send every kind \
            of message",
    extent: Extent::All,
    tools: &[FIVE, Tool::Helm, Tool::RocketMq("4.9.7")],
    run: from_raft,
};

pub const FROM_MASTERS: Scenario = Scenario {
    name: "moved-back",
    about: "docs/guides/move.md from two master-slave groups on 4.9.7; a new master is killed midway, and the \
            migration is rolled back",
    extent: Extent::All,
    tools: &[FIVE, Tool::Helm, Tool::RocketMq("4.9.7")],
    run: from_masters,
};

pub const FROM_ACCOUNTS: Scenario = Scenario {
    name: "moved-accounts",
    about: "docs/guides/move.md from one broker on 5.3.3 whose clients use ACL",
    extent: Extent::All,
    tools: &[FIVE, Tool::RocketMq("5.3.3")],
    run: from_accounts,
};

const PAGE: &str = "docs/guides/move.md";
/// The name of the old release, with whose name servers the new brokers register.
const OLD: &str = "old";
const NAME_SERVERS: &str = "old-namesrv-0.old-namesrv-headless:9876;old-namesrv-1.old-namesrv-headless:9876";
const NOBODY: [&str; 2] = ["", ""];
const KINDS: [&str; 5] = ["normal", "ordered", "delayed", "retried", "transactional"];
/// The longest allowed gap in sending for any message kind, in milliseconds.
const LONGEST: u64 = 5000;
/// Existing clients refresh their routes every 30 s.
const LEARNT: Duration = Duration::from_secs(35);
const READ: Duration = Duration::from_mins(2);

/// Renders the third-party chart with these settings, and applies the `[old, new]` text replacements.
fn chart(world: &World, name: &str, set: &str, lines: &[[&str; 2]]) -> Result<Vec<Value>> {
    let words =
        ["template", name, "tests/e2e/charts/raft", "-n", NAMESPACE, "--set", "namesrv.replicas=2", "--set", set];
    // By default, a broker checks open transactions once a minute.
    let all = [["deleteWhen=04", "transactionCheckInterval=5000"]].iter().chain(lines);
    let chart = Helm::four(world)?.done(&words)?;
    objects_of(world, name, &all.fold(chart, |text, [old, new]| text.replace(old, new)))
}

fn from_raft(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let objects = chart(&stage.world, OLD, "broker.replicas=3", &[])?;
    let old = installed(stage, measured, objects, (&["old-broker"], 3))?;
    make_topics(&old, &["old-broker"])?;
    let work = Work::begin(&old, NOBODY)?;
    work.guide.follow(&["values", "join", "look", "import", "keep-order", "topics"])?;
    thread::sleep(LEARNT);
    work.guide.follow(&["close", "wait", "open-order", "stop"])?;
    work.end(measured, true)
}

fn from_masters(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let roles = [
        ["enableDLegerCommitLog=true", "enableDLegerCommitLog=false"],
        ["dLegerSelfId=n0", "brokerRole=ASYNC_MASTER"],
        ["dLegerSelfId=n1", "brokerRole=SLAVE\n    brokerId=1"],
    ];
    let mut objects = chart(&stage.world, OLD, "broker.replicas=2", &roles)?;
    let others = [["old-broker-b-namesrv", "old-namesrv"], ["nodePort: 3191", "nodePort: 3192"]];
    let same_name_servers = [roles.as_slice(), &others].concat();
    let second = chart(&stage.world, "old-broker-b", "broker.replicas=2,broker.port=31411", &same_name_servers)?;
    let is_broker = |object: &Value| {
        object["metadata"]["name"].as_str().is_some_and(|name| name.starts_with("old-broker-b-broker"))
    };
    objects.extend(second.into_iter().filter(is_broker));
    let groups = ["old-broker", "old-broker-b-broker"];
    let old = installed(stage, measured, objects, (&groups, 2))?;
    make_topics(&old, &groups)?;
    let work = Work::begin(&old, NOBODY)?;
    work.guide.follow(&["values", "join", "import", "topics"])?;
    thread::sleep(LEARNT);
    let new = work.guide.release(&["values.yaml", "old.yaml"])?;
    let (_, master) = faults::leader(&new, GROUP)?;
    say("kill -9 of the new master");
    faults::kill_and_await_restart(&new, &master)?;
    faults::whole(&new, GROUP, 3)?;
    work.guide.follow(&["close", "wait", "back"])?;
    old.world.client().delete(manifest::find(&new.objects, "StatefulSet", GROUP)?, &json!({}))?;
    work.end(measured, false)
}

/// An ACL 1.0 file, which RocketMQ 5.3 still reads.
const ACCOUNTS: &str = "accounts:\n\
    - accessKey: shop\n  secretKey: shop-12345\n  admin: false\n  defaultTopicPerm: PUB|SUB\n  defaultGroupPerm: PUB|SUB\n\
    - accessKey: boss\n  secretKey: boss-12345\n  admin: true\n";

fn from_accounts(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    // RocketMQ resolves the file's path relative to its home directory.
    let values = json!({"broker": {
        "config": {"aclEnable": true, "autoCreateTopicEnable": true, "transactionCheckInterval": 5000},
        "jvm": {"options": ["-Drocketmq.acl.plain.file=/../../../accounts/plain_acl.yml"]},
        "extraVolumes": [{"name": "accounts", "configMap": {"name": "accounts"}}],
        "extraVolumeMounts": [{"name": "accounts", "mountPath": "/accounts"}],
    }});
    let file = stage.world.scratch.path("accounts.yaml");
    fs::write(&file, values.to_string())?;
    let set = "mode=standalone,version=5.3.3,broker.replicas=1,namesrv.replicas=2,console.enabled=false";
    let mut objects = rendered(&stage.world, &["-f", &file.display().to_string(), "--set", set])?;
    let metadata = json!({"name": "accounts", "namespace": NAMESPACE});
    let data = json!({"plain_acl.yml": ACCOUNTS});
    objects.insert(0, json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}));
    let old = installed(stage, measured, objects, (&["old-broker"], 1))?;
    let work = Work::begin(&old, ["shop", "shop-12345"])?;
    fs::write(work.guide.desk.folder.join("plain_acl.yml"), ACCOUNTS)?;
    work.guide.follow(&["values", "accounts", "join", "import", "keep-order", "topics"])?;
    thread::sleep(LEARNT);
    work.guide.follow(&["close", "wait", "open-order", "stop"])?;
    work.end(measured, true)
}

fn rendered(world: &World, arguments: &[&str]) -> Result<Vec<Value>> {
    let small = manifest::small_values(&world.tools).display().to_string();
    manifest::render(&world.tools, OLD, NAMESPACE, &[&["-f", &small], arguments].concat())
}

/// Installs the old cluster.
fn installed(
    stage: &mut Stage,
    measured: &mut Measured,
    objects: Vec<Value>,
    (groups, members): (&[&str], usize),
) -> Result<Release> {
    stage.spend()?;
    stage.world.create_open_namespace(NAMESPACE)?;
    let old = Release::of_name(&stage.world, NAMESPACE, OLD, objects);
    old.apply(&old.objects)?;
    boot_groups(&old, groups, members, measured)?;
    Ok(old)
}

fn make_topics(old: &Release, groups: &[&str]) -> Result<()> {
    let new: Vec<New> = KINDS.iter().map(|kind| New::topic(kind, 4)).collect();
    for group in groups {
        let made = old.cluster(|cluster| topics::create(cluster, group, &new, Duration::from_mins(1)));
        Assertion::TopicSynced.holds_if(made)?;
    }
    Ok(())
}

/// A migration in progress: the guide, and the clients of the old cluster.
struct Work<'a> {
    guide: Guide<'a>,
    clients: Traffic<'a>,
}

impl<'a> Work<'a> {
    fn begin(old: &'a Release, account: [&'static str; 2]) -> Result<Self> {
        let from = From::Old { name_servers: NAME_SERVERS.to_owned(), account };
        let clients = Traffic::join(old, KINDS[0], &from)?;
        clients.driver().mix(&KINDS)?;
        Ok(Self { guide: Guide::open(&old.world, PAGE)?, clients })
    }

    /// Stops the producers and checks that no message is lost. Without a crash, delivery must also be exactly once and
    /// in order.
    fn end(self, measured: &mut Measured, is_calm: bool) -> Result<()> {
        let Mixture { kinds } = self.clients.driver().stop_mixing(READ)?;
        for (kind, found) in &kinds {
            let text = format!("{kind}: {found}");
            say(&text);
            measured.notes.push(text);
        }
        for (kind, found) in &kinds {
            let text = || format!("{kind}: {found}");
            ensure!(found.acknowledged > 1000, "only {} {kind} messages were sent", found.acknowledged);
            Assertion::NothingLost.check(found.lost == 0, text)?;
            Assertion::PositionsOnce.check(found.twice == 0 || !is_calm, text)?;
            Assertion::Gap.check(found.longest_ms <= LONGEST, text)?;
            Assertion::PositionsOnce.check(!is_calm || kind != "ordered" || found.disordered == 0, text)?;
        }
        self.guide.desk.world.delete_namespace(NAMESPACE)
    }
}
