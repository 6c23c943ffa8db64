//! Checks the broker group: its master, its registration, its settings and its replication.

use std::time::Duration;

use anyhow::{Result, ensure};

use super::Trial;
use crate::rocketmq::cluster::{Cluster, Group};
use crate::rocketmq::remoting::{Code, Request};
use crate::scenario::controllers::known_members;
use crate::scenario::stage::GROUP;
use crate::scenario::{faults, traffic};

/// An election takes 6 to 10 s.
const ELECTED: Duration = Duration::from_secs(30);

/// A broker registers with all name servers at once.
const TOLD: Duration = Duration::from_secs(10);

/// A broker registers immediately after it starts.
const BACK: Duration = Duration::from_secs(20);

/// A replica syncs topics every 10 s.
const SYNCED: Duration = Duration::from_secs(25);

/// The settings of tests/e2e/values/small.yaml. They differ from RocketMQ's defaults, so an ignored key is detected.
const SETTINGS: [(&str, &str); 3] =
    [("mappedFileSizeCommitLog", "16777216"), ("maxHashSlotNum", "10000"), ("maxIndexNum", "20000")];

/// At least one name server reports all brokers and a master.
pub(super) fn one_leader(trial: &mut Trial) -> Result<()> {
    let members = trial.members;
    trial.release.cluster(|cluster| {
        cluster.wait(&format!("{GROUP} has {members} members and a leader"), ELECTED, |views| {
            let groups = views.iter().map(|view| view.group(GROUP));
            let is_whole = |group: &Group| group.members.len() == members && group.leader().is_some();
            groups.into_iter().any(|group| is_whole(&group)).then_some(())
        })
    })
}

/// All name servers report the same brokers.
pub(super) fn name_servers_agree(trial: &mut Trial) -> Result<()> {
    let all = trial.release.cluster(|cluster| cluster.wait_for_members(GROUP, trial.members, TOLD))?;
    ensure!(all.members.len() == trial.members, "{all}");
    Ok(())
}

/// The group has a master after one Pod was stopped.
pub(super) fn led_again(trial: &mut Trial) -> Result<()> {
    faults::leader(trial.release, GROUP).map(drop)
}

/// The brokers keep their IDs after all controllers and one broker were replaced.
///
/// A broker that has lost its identity file rejoins with a new ID.
pub(super) fn same_members(trial: &mut Trial) -> Result<()> {
    if trial.before.is_empty() {
        return Ok(());
    }
    trial.release.cluster(|cluster| cluster.wait_for_members(GROUP, trial.members, BACK))?;
    let found = known_members(trial.release)?;
    ensure!(found == trial.before, "the controllers know {found:?}, and knew {:?}", trial.before);
    Ok(())
}

/// Each running broker has the settings from the values.
pub(super) fn settings_arrive(trial: &mut Trial) -> Result<()> {
    trial.release.cluster(|cluster| {
        let server = cluster.name_servers().first().copied();
        let Some(server) = server else { return Ok(()) };
        for address in Cluster::view(server)?.group(GROUP).members.values() {
            let answer = cluster.ask(address, &Request::new(Code::BrokerConfig))?;
            let text = answer.text()?;
            for (key, want) in SETTINGS {
                let found = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
                ensure!(found == Some(want), "{address} has {key}={}, expected {want}", found.unwrap_or("nothing"));
            }
        }
        Ok(())
    })
}

/// A new topic is replicated to every broker.
pub(super) fn topic_synced(trial: &mut Trial) -> Result<()> {
    trial.topic = traffic::create_topic(trial.release, GROUP, SYNCED)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_are_those_of_the_values() {
        let values = include_str!("../../../values/small.yaml");
        for (key, value) in SETTINGS {
            assert!(values.contains(&format!("    {key}: {value}\n")), "{key}");
        }
    }
}
