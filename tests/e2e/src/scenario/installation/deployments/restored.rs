//! Runs the commands of docs/guides/backup.md.

use std::fs;

use anyhow::{Result, ensure};

use super::{MESSAGE_COUNT, TIMEOUT, ensure_stored, send_messages};
use crate::manifest::small_values_path;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::report::measured::Measurements;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::security::accounts::add_password_secrets;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "restored",
    description: "real nodes: a restored cluster has its messages, offsets, topics and users, and fails over",
    tools: &[ROCKETMQ_5, Tool::RealNodes],
    run,
};

const PAGE: &str = "docs/guides/backup.md";
/// The values declare neither this user nor this topic, so only the backup can bring them back.
const USER: [&str; 2] = ["by-hand", "Kept-in-the-backup-1"];
const TOPIC: &str = "by-hand";
const READERS: &str = "by-hand-readers";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let guide = GuideSession::open(&harness.testbed, PAGE)?;
    let values = fs::read_to_string(small_values_path(&harness.testbed.tools))?
        + "acl: {adminSecret: rocketmq-admin}\nconsole: {enabled: false}\n";
    fs::write(guide.shell.dir.join("maintenance.yaml"), guide.shell.read_code_block(PAGE, "step: maintenance")?)?;
    let original = guide.install_cluster(&values)?;
    add_password_secrets(&original)?;
    await_cluster_ready(&original, measured)?;
    let [name, password] = USER;
    mqadmin(
        &guide,
        &format!("createUser -c DefaultCluster -u {name} -p {password} -t Super"),
        &["success", "is existed"],
    )?;
    mqadmin(&guide, &format!("updateTopic -c DefaultCluster -t {TOPIC}"), &["success"])?;
    let traffic = Traffic::connect_to_topic(&original, TOPIC, &ClientKind::direct_user(&original, USER))?;
    let journal = send_messages(&traffic)?;
    traffic.await_consumed(MESSAGE_COUNT)?;
    traffic.driver().stop_consuming(TOPIC, READERS)?;
    traffic.driver().send(TOPIC, 7, std::time::Duration::ZERO, TIMEOUT)?;
    drop(traffic);
    let offsets = consumer_offsets(&guide)?;
    guide.run_steps(&["stop", "mount", "save"])?;
    harness.delete_release(&original)?;

    harness.testbed.create_namespace(NAMESPACE)?;
    add_password_secrets(&original)?;
    guide.run_steps(&["mount", "restore", "start"])?;
    let restored = guide.write_values(&values)?;
    await_cluster_ready(&restored, measured)?;
    let restored_offsets = consumer_offsets(&guide)?;
    ensure!(restored_offsets == offsets, "the offsets were {offsets:?}, and are {restored_offsets:?}");
    let traffic = Traffic::connect_to_topic(&restored, TOPIC, &ClientKind::direct_user(&restored, USER))?;
    let (address, master) = faults::await_master(&restored, BROKER_GROUP)?;
    faults::stop_and_await_replacement(&restored, &master, measured)?;
    faults::await_failover(&restored, BROKER_GROUP, &address)?;
    ensure_stored(&traffic, journal, measured)?;
    traffic.await_first_message()?;
    harness.delete_release(&restored)
}

/// Runs `mqadmin` until it prints one of the `expected` texts. On a busy machine it can time out, and still exit with 0.
fn mqadmin(guide: &GuideSession, arguments: &str, expected: &[&str]) -> Result<String> {
    let command = format!("kubectl -n mq exec deploy/rocketmq-toolbox -- sh mqadmin {arguments} 2>&1");
    wait_for(&format!("{expected:?} from mqadmin"), TIMEOUT, || {
        let printed = guide.shell.run(&command, EXIT_SUCCESS)?;
        Ok(expected.iter().any(|text| printed.contains(text)).then_some(printed))
    })
}

/// Returns the topic, broker, ID, end offset and consumer offset of each queue.
fn consumer_offsets(guide: &GuideSession) -> Result<Vec<Vec<String>>> {
    let printed = mqadmin(guide, &format!("consumerProgress -g {READERS}"), &["Diff Total"])?;
    let rows = printed.lines().filter(|line| line.starts_with(TOPIC));
    let queues: Vec<Vec<String>> =
        rows.map(|row| row.split_whitespace().take(5).map(str::to_owned).collect()).collect();
    ensure!(queues.iter().any(|queue| queue.last().is_some_and(|offset| offset != "0")), "no offsets: {printed}");
    Ok(queues)
}
