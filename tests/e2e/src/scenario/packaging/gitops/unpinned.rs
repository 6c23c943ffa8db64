//! Like [`crate::scenario::upgrades::unpinned`], with Argo CD, which prunes the objects that the new manifests lack.

use anyhow::Result;

use super::argo_cd::ArgoCd;
use super::lifecycle::{UNPROTECTED, small_values};
use super::repository::{Build, Format, Repository};
use super::{Deployer, PAGE, objects};
use crate::report::measured::Measurements;
use crate::scenario::guide::GuideSession;
use crate::scenario::harness::Harness;
use crate::scenario::upgrades::unpinned::Upgrade;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "argo-cd-unpinned",
    description: "like `upgraded-unpinned`, with Argo CD: the rejected sync prunes nothing that old Pods mount",
    tools: &[ROCKETMQ_5, Tool::ArgoCd],
    run,
};

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let guide = GuideSession::open(testbed, PAGE)?;
    let repository = Repository::new(&guide, Format::Manifests)?;
    let argo_cd = ArgoCd::start(&repository)?;
    let cluster = Upgrade::prepare(testbed)?;
    repository.push_manifests(&cluster.old_manifests)?;
    argo_cd.install()?;
    argo_cd.await_synced()?;
    faults::await_full_group(&cluster.old)?;
    let claims = objects::claims(testbed)?;
    let mut traffic = cluster.start_traffic()?;

    traffic.record_fault("the upgrade is committed without the pin")?;
    let pinned = small_values(testbed, 1)?
        .replace("namesrv:\n", "namesrv:\n  replicas: 1\n")
        .replace("controller:\n", "controller:\n  replicas: 1\n")
        + "acl: {enabled: false}\n";
    repository.push(&pinned.replace(UNPROTECTED, ""), Build::Current)?;
    argo_cd.notify()?;
    argo_cd.await_rejection()?;
    cluster.restart_old_pods()?;
    traffic.await_acknowledgements()?;

    traffic.record_fault("the pin is committed")?;
    let release = repository.push(&pinned, Build::Current)?;
    argo_cd.notify()?;
    argo_cd.await_synced()?;
    faults::await_full_group(&release)?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    objects::ensure_claims(testbed, &claims)?;
    drop(argo_cd);
    testbed.delete_namespaces()
}
