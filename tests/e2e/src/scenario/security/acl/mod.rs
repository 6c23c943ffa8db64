//! Tests the ACL provider: which requests it denies, which clients keep working, and how it is rolled out.

pub mod careless;
pub mod clients;
pub mod defaults;
pub mod matrix;
pub mod new_brokers;
pub mod ports;
pub mod reinstalled;
mod revoked;
pub mod rollouts;
pub mod sync;
pub mod translated;

use anyhow::Result;

use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::security::accounts::add_password_secrets;
use crate::scenario::{faults, installation::topics};
use crate::tools::Tool;

const ROCKETMQ_5_5_1: Tool = Tool::RocketMq("5.5.1");

/// Selects RocketMQ 5.5.1 with `rmq`'s provider.
const PROVIDER_ON_5_5_1: &str = "version=5.5.1";

const STOCK_PROVIDER: &str = "org.apache.rocketmq.auth.authorization.provider.DefaultAuthorizationProvider";

/// Selects RocketMQ's own provider for the broker. There is no proxy, because it would keep `rmq`'s.
const STOCK_BROKER: &str = "proxy.enabled=false,broker.config.authorizationProvider=\
                            org.apache.rocketmq.auth.authorization.provider.DefaultAuthorizationProvider";

/// The proxy's remoting port in tests/e2e/values/acl.yaml.
const PROXY_PORT: u16 = 30080;

/// Installs tests/e2e/values/acl.yaml with a `--set` argument, and waits for its servers and topics.
fn install(harness: &mut Harness, namespace: &str, settings: &str, measured: &mut Measurements) -> Result<Release> {
    let arguments = ["-f", "tests/e2e/values/acl.yaml", "--set", settings];
    let release = Release::prepare(&harness.testbed, namespace, &arguments, |_| Ok(()))?;
    add_password_secrets(&release)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    let brokers = if settings.contains("mode=controller") { 3 } else { 1 };
    await_groups(&release, &[BROKER_GROUP], brokers, measured)?;
    topics::await_topics_created(&release)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&release))?;
    Ok(release)
}
