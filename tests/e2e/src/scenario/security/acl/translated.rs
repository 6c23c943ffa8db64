//! The network translates the addresses between Pods, as some Flannel installations do.

use std::time::Duration;

use anyhow::Result;

use super::ports::ACL;
use crate::network::ClusterRouter;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, check_smoke_test};
use crate::scenario::observability::status;
use crate::scenario::security::accounts::add_password_secrets;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};

pub const SCENARIO: Scenario = Scenario {
    name: "acl-translated",
    description: "with NAT between Pods, enforcing ACL stops at one broker and keeps the failover; the guide's value \
            completes the rollout, and `status` names the cause on a new cluster",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| ClusterRouter::while_translating(|| run(harness, measured)),
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let settings = format!("{ACL},proxy.enabled=false,acl.enforce=false");
    let release = Release::prepare(&harness.testbed, "translated", &["--set", &settings], |_| Ok(()))?;
    add_password_secrets(&release)?;
    let release = release.upgrade(&[])?;
    await_cluster_ready(&release, measured)?;

    let release = release.upgrade(&["--set", "acl.enforce=true"])?;
    await_log(&release, "the network translates Pod addresses: rocketmq-broker-")?;
    faults::await_rollout(&release, "controller")?;
    faults::await_rollout(&release, "namesrv")?;
    faults::ensure_rollout_blocks(&release, "broker")?;
    let (former, _) = faults::await_master(&release, BROKER_GROUP)?;
    let killed = faults::kill_master(&release, BROKER_GROUP)?;
    faults::await_failover(&release, BROKER_GROUP, &former)?;
    killed.allow_restart();
    check_smoke_test(&release)?;

    let release = release.upgrade(&["--set", "acl.openReplication=true"])?;
    faults::await_all_rollouts(&release)?;
    faults::await_full_group(&release)?;
    check_smoke_test(&release)?;
    harness.delete_release(&release)?;

    let release =
        Release::install(&harness.testbed, "new", &["--set", "proxy.enabled=false,networkPolicy.enabled=false"])?;
    await_log(&release, "If the network translates Pod addresses")?;
    status::expect_words(&release, &["has denied replication from", "translates Pod addresses"], measured)?;
    harness.delete_release(&release)
}

fn await_log(release: &Release, text: &str) -> Result<()> {
    wait_for(text, Duration::from_mins(5), || Ok(release.pod_logs("rocketmq-broker").contains(text).then_some(())))
}
