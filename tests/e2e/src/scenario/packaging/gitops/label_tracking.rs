//! Shows what Argo CD deletes when it tracks objects by label, and that each defence of the guide prevents it.

use anyhow::{Result, ensure};

use super::argo_cd::ArgoCd;
use super::lifecycle::{UNPROTECTED, VOLUME_GUIDE, expansion_commands, small_values, with_larger_volumes};
use super::repository::{Build, Format, Repository};
use super::{Deployer, PAGE, objects};
use crate::process::EXIT_SUCCESS;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::availability::two_groups::BROKER_GROUPS;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::Harness;
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "argo-cd-labels",
    description: "Argo CD with label tracking: `--live` warns, the rescue keeps the Pods, and only protected PVCs survive",
    tools: &[ROCKETMQ_5, Tool::ArgoCd],
    run,
};

const SECOND_CLAIM: &str = "store-rocketmq-broker-g1-0";

fn run(harness: &mut Harness, _: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let guide = GuideSession::open(testbed, PAGE)?;
    let repository = Repository::new(&guide, Format::Manifests)?;
    let argo_cd = ArgoCd::start(&repository)?;
    ensure!(argo_cd.tracking_method()?.is_empty(), "the guide's check shows a tracking method");

    // Argo CD treats all modes alike, and this one has the fewest Pods.
    let values = small_values(testbed, 2)?.replace("namesrv:\n", "mode: standalone\nnamesrv:\n  replicas: 1\n");
    testbed.create_namespace(NAMESPACE)?;
    repository.push(&values, Build::WithoutPruneLast)?;
    argo_cd.install()?;
    argo_cd.await_synced()?;
    expect_warning(&argo_cd, true)?;

    log_progress("manifests without PruneLast are upgraded");
    guide.run_steps(&["prune-last"])?;
    repository.push(&values, Build::Current)?;
    argo_cd.notify()?;
    objects::await_agent_replaced(testbed)?;
    argo_cd.await_synced()?;

    let values = with_larger_volumes(&guide, &values)?;
    rescue_expansion(&repository, &argo_cd, &values)?;
    remove_unprotected_group(&repository, &argo_cd, &values)?;

    log_progress("the Application is deleted");
    let claims = objects::claims(testbed)?;
    argo_cd.delete()?;
    objects::ensure_claims(testbed, &claims)?;

    check_protected_templates(&repository, &argo_cd, &values)?;
    drop(argo_cd);
    testbed.delete_namespaces()
}

fn expect_warning(argo_cd: &ArgoCd, is_expected: bool) -> Result<()> {
    Assertion::Commands.check(argo_cd.is_warned()? == is_expected, || format!("RMQ069 is not {is_expected}"))
}

fn rescue_expansion(repository: &Repository, argo_cd: &ArgoCd, values: &str) -> Result<()> {
    log_progress("the volumes grow, and the sync waits for a confirmation");
    let guide = repository.guide;
    let claims = objects::claims(guide.shell.testbed)?;
    let release = repository.push(values, Build::Current)?;
    let restart_counts = faults::pod_restart_counts(&release);
    argo_cd.notify()?;
    argo_cd.await_rejection()?;
    for group in BROKER_GROUPS {
        guide.shell.run_commands(VOLUME_GUIDE, &expansion_commands(guide, group)?.replace("{0..2}", "0"))?;
    }

    argo_cd.await_prompt("ControllerRevision")?;
    expect_warning(argo_cd, true)?;
    for group in BROKER_GROUPS {
        guide.run_edited(PAGE, "rescue", &[(BROKER_GROUPS[0], group)])?;
    }
    argo_cd.await_synced()?;
    faults::ensure_no_restart(&release, &restart_counts)?;
    objects::ensure_claims(guide.shell.testbed, &claims)
}

/// Protects all PVCs with the guide's command. The second group then loses its protection, and its PVC.
fn remove_unprotected_group(repository: &Repository, argo_cd: &ArgoCd, values: &str) -> Result<()> {
    let guide = repository.guide;
    guide.run_steps(&["protect"])?;
    expect_warning(argo_cd, false)?;
    let unprotect = format!("kubectl -n mq annotate pvc {SECOND_CLAIM} argocd.argoproj.io/sync-options-");
    guide.shell.run(&unprotect, EXIT_SUCCESS)?;
    expect_warning(argo_cd, true)?;

    let mut claims = objects::claims(guide.shell.testbed)?;
    remove_second_group(repository, argo_cd, values)?;
    ensure!(claims.remove(SECOND_CLAIM).is_some(), "the second group had no PVC");
    objects::ensure_claims(guide.shell.testbed, &claims)
}

/// Installs the cluster again with the default `protectClaims`, which must protect the second group's new PVC.
fn check_protected_templates(repository: &Repository, argo_cd: &ArgoCd, values: &str) -> Result<()> {
    log_progress("the cluster is installed with protectClaims");
    let testbed = repository.guide.shell.testbed;
    let values = values.replace(UNPROTECTED, "");
    repository.push(&values, Build::Current)?;
    argo_cd.install()?;
    argo_cd.await_synced()?;
    expect_warning(argo_cd, false)?;

    let claims = objects::claims(testbed)?;
    ensure!(claims.contains_key(SECOND_CLAIM), "the second group has no PVC");
    remove_second_group(repository, argo_cd, &values)?;
    argo_cd.delete()?;
    objects::ensure_claims(testbed, &claims)
}

/// Argo CD prunes the group's PVC at the commit after the removal.
fn remove_second_group(repository: &Repository, argo_cd: &ArgoCd, values: &str) -> Result<()> {
    log_progress("a group is removed");
    repository.push(&values.replace("groups: 2", "groups: 1"), Build::Current)?;
    argo_cd.notify()?;
    argo_cd.confirm_removal()?;
    argo_cd.await_idle()?;

    repository.push_empty_commit()?;
    argo_cd.notify()?;
    argo_cd.await_idle()
}
