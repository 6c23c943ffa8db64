//! Checks the broker group: its master, its registration, its settings and its replication.

use std::time::Duration;

use anyhow::{Result, ensure};

use super::CheckContext;
use crate::rocketmq::cluster::{BrokerGroup, Cluster};
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::durability::controllers::broker_ids;
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::{faults, traffic};

/// The time to wait for a master. An election takes 6 to 10 s.
const ELECTION_TIMEOUT: Duration = Duration::from_secs(30);

/// The time for all name servers to report the brokers, after the first has. A broker registers with all at once.
const REGISTRATION_TIMEOUT: Duration = Duration::from_secs(10);

/// The time for a restarted broker to rejoin its group. A broker registers immediately after it starts.
const REJOIN_TIMEOUT: Duration = Duration::from_secs(20);

/// The time for a new topic to reach every broker. A replica syncs topics every 10 s.
const SYNC_TIMEOUT: Duration = Duration::from_secs(25);

/// The settings of tests/e2e/values/small.yaml. They differ from RocketMQ's defaults, so an ignored key is detected.
const EXPECTED_BROKER_SETTINGS: [(&str, &str); 3] =
    [("mappedFileSizeCommitLog", "16777216"), ("maxHashSlotNum", "10000"), ("maxIndexNum", "20000")];

/// Waits until at least one name server reports all brokers of the group, including a master.
pub(super) fn check_master_elected(context: &mut CheckContext) -> Result<()> {
    let broker_count = context.broker_count;
    let description = format!("{BROKER_GROUP} has {broker_count} members and a leader");
    let is_complete = |group: &BrokerGroup| group.brokers.len() == broker_count && group.master().is_some();
    context.release.with_admin_client(|cluster| {
        cluster.poll_name_servers(&description, ELECTION_TIMEOUT, |snapshots| {
            snapshots.iter().any(|snapshot| is_complete(&snapshot.group(BROKER_GROUP))).then_some(())
        })
    })
}

/// Checks that all name servers report the same brokers.
pub(super) fn check_name_servers_agree(context: &mut CheckContext) -> Result<()> {
    let group = context.release.with_admin_client(|cluster| {
        cluster.wait_for_brokers(BROKER_GROUP, context.broker_count, REGISTRATION_TIMEOUT)
    })?;
    ensure!(group.brokers.len() == context.broker_count, "{group}");
    Ok(())
}

/// Checks that the broker group has a master. This check runs after a broker Pod was stopped.
pub(super) fn check_has_master(context: &mut CheckContext) -> Result<()> {
    faults::await_master(context.release, BROKER_GROUP).map(drop)
}

/// Checks that the brokers have kept their IDs after all controllers and one broker were replaced.
///
/// A broker that has lost its identity file rejoins with a new ID.
pub(super) fn check_broker_ids_kept(context: &mut CheckContext) -> Result<()> {
    // Without controllers, no broker IDs were recorded.
    if context.broker_ids_before.is_empty() {
        return Ok(());
    }
    context
        .release
        .with_admin_client(|cluster| cluster.wait_for_brokers(BROKER_GROUP, context.broker_count, REJOIN_TIMEOUT))?;
    let actual = broker_ids(context.release)?;
    ensure!(
        actual == context.broker_ids_before,
        "the controllers know {actual:?}, and knew {:?}",
        context.broker_ids_before
    );
    Ok(())
}

/// Checks that each running broker reports the config settings of the values file.
/// Checks nothing if no name server is running: earlier checks cover the name servers.
pub(super) fn check_settings_applied(context: &mut CheckContext) -> Result<()> {
    context.release.with_admin_client(|cluster| {
        let server = cluster.name_servers().first().copied();
        let Some(server) = server else { return Ok(()) };
        for address in Cluster::query_name_server(server)?.group(BROKER_GROUP).brokers.values() {
            let response = cluster.request(address, &Request::new(RequestCode::BrokerConfig))?;
            let text = response.text()?;
            for (key, expected) in EXPECTED_BROKER_SETTINGS {
                let actual = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
                ensure!(
                    actual == Some(expected),
                    "{address} has {key}={}, expected {expected}",
                    actual.unwrap_or("nothing")
                );
            }
        }
        Ok(())
    })
}

/// Creates a topic, and checks that it is replicated to every broker.
pub(super) fn check_topic_replicated(context: &mut CheckContext) -> Result<()> {
    context.topic = traffic::create_topic(context.release, BROKER_GROUP, SYNC_TIMEOUT)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expected_settings_match_the_values_file() {
        let values = include_str!("../../../../values/small.yaml");
        for (key, value) in EXPECTED_BROKER_SETTINGS {
            assert!(values.contains(&format!("    {key}: {value}\n")), "{key}");
        }
    }
}
