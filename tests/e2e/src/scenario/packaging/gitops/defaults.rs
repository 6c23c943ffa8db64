//! Installs the default values with Argo CD and with Flux, with no step besides those of the guide.

use std::fs;

use anyhow::Result;

use super::argo_cd::ArgoCd;
use super::flux::Flux;
use super::repository::{Build, Format, Repository};
use super::{Deployer, PAGE, objects};
use crate::manifest::small_values_path;
use crate::report::assertion::Assertion;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{Harness, check_smoke_test};
use crate::scenario::security::accounts::check_anonymous_rejected;
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::tools::Tool;

pub const ARGO_CD: Scenario = Scenario {
    name: "argo-cd-defaults",
    description: "Argo CD installs the default values, passes the smoke test, and never prunes the generated Secrets",
    tools: &[ROCKETMQ_5, Tool::ArgoCd],
    run: |harness, _| run(harness, Format::Manifests, start_argo_cd),
};

pub const FLUX: Scenario = Scenario {
    name: "flux-defaults",
    description: "like `argo-cd-defaults`, with Flux and the exported chart",
    tools: &[ROCKETMQ_5, Tool::Flux],
    run: |harness, _| run(harness, Format::Chart, |repository| Ok(Box::new(Flux::start(repository)?))),
};

type StartDeployer = for<'a> fn(&'a Repository<'a>) -> Result<Box<dyn Deployer + 'a>>;

fn start_argo_cd<'a>(repository: &'a Repository<'a>) -> Result<Box<dyn Deployer + 'a>> {
    let argo_cd = ArgoCd::start(repository)?;
    repository.guide.run_steps(&["annotation-tracking"])?;
    Ok(Box::new(argo_cd))
}

fn run(harness: &mut Harness, format: Format, start: StartDeployer) -> Result<()> {
    let testbed = &harness.testbed;
    let guide = GuideSession::open(testbed, PAGE)?;
    let repository = Repository::new(&guide, format)?;
    let deployer = start(&repository)?;
    testbed.create_namespace(NAMESPACE)?;

    // The testbed cannot run RocketMQ Dashboard.
    let values = fs::read_to_string(small_values_path(&testbed.tools))? + "console: {enabled: false}\n";
    let release = repository.push(&values, Build::Current)?;
    deployer.install()?;
    deployer.await_synced()?;
    check_smoke_test(&release)?;
    Assertion::Accounts.label_error(check_anonymous_rejected(&release))?;

    let secrets = objects::generated_secrets(testbed)?;
    Assertion::Unchanged.check(!deployer.finds_drift()?, || "the tool still changes objects".to_owned())?;
    deployer.delete()?;
    objects::await_no_pods(testbed)?;
    objects::ensure_secrets(testbed, &secrets)?;
    testbed.delete_namespaces()
}
