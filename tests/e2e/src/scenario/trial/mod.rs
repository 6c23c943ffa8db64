//! The sequence of checks that runs on the unmutated cluster and on each mutant.
//!
//! Each check has one assertion. The first failure ends the sequence, because later checks depend on earlier ones.
//! Checks that a mutant must fail have short timeouts, which the control cluster still meets easily. The other checks
//! have generous timeouts for busy machines.

mod clients;
mod group;
mod names;
mod start;
mod stop;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Instant;

use anyhow::{Context, Result};
use serde_json::Value;

use super::services;
use super::traffic::Traffic;
use crate::kubelet::pods::Entry;
use crate::manifest;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;

/// The cluster under test, and the state that checks pass to later ones.
struct Trial<'a> {
    release: &'a Release,
    measured: &'a mut Measured,
    /// The number of brokers in the only group.
    members: usize,
    topic: String,
    /// The in-cluster client, and the journal of the messages to verify at the end.
    inside: Option<(Traffic<'a>, PathBuf)>,
    /// The broker IDs and addresses from before any Pod was stopped. Empty without controllers.
    before: BTreeMap<u64, String>,
    /// The Pod that was stopped.
    stopped: Option<Arc<Entry>>,
}

/// A check with the assertion to which its failure is attributed.
type Check = (Assertion, fn(&mut Trial) -> Result<()>);

/// All checks, in order.
const CHECKS: &[Check] = &[
    (Assertion::Started, start::all_started),
    (Assertion::Services, |trial| services::lead_home(trial.release)),
    (Assertion::DnsName, names::all_resolve),
    (Assertion::User, start::user_writes),
    (Assertion::Boot, start::ports_open),
    (Assertion::OneLeader, group::one_leader),
    (Assertion::NameServers, group::name_servers_agree),
    (Assertion::Ready, start::all_ready),
    (Assertion::ConfigKeys, group::settings_arrive),
    (Assertion::TopicSynced, group::topic_synced),
    (Assertion::InsideSends, clients::inside_sends),
    (Assertion::OutsideSends, clients::outside_sends),
    (Assertion::PositionsKept, clients::positions_are_copied),
    (Assertion::Ready, stop::controllers_replaced),
    (Assertion::CleanStop, stop::clean_stop),
    (Assertion::DnsName, names::successor_resolves),
    (Assertion::OneLeader, group::led_again),
    (Assertion::Persistence, group::same_members),
    (Assertion::Persistence, stop::messages_are_there),
];

/// Runs all checks, and stops at the first failure.
pub fn run(release: &Release, measured: &mut Measured) -> Result<()> {
    let set = manifest::find(&release.objects, "StatefulSet", &format!("{}-broker", Release::NAME))?;
    let members = set["spec"]["replicas"].as_u64().context("a StatefulSet without replicas")?;
    let mut trial = Trial {
        release,
        measured,
        members: usize::try_from(members)?,
        topic: String::new(),
        inside: None,
        before: BTreeMap::new(),
        stopped: None,
    };
    for (assertion, check) in CHECKS {
        let begin = Instant::now();
        // A limitation of the simulated kubelet must not be attributed to the cluster.
        Assertion::Kubelet.holds_if(release.world.check())?;
        assertion.holds_if(check(&mut trial))?;
        say(&format!("{assertion} holds ({:.1} s)", begin.elapsed().as_secs_f64()));
    }
    Ok(())
}

impl Trial<'_> {
    fn brokers(&self) -> Vec<Arc<Entry>> {
        self.release.pods("broker")
    }

    /// Returns the value of a key in a broker's applied config file.
    fn setting(&self, pod: &str, key: &str) -> Result<&str> {
        let file = format!("{pod}.conf");
        let text = self.release.objects.iter().find_map(|object| object["data"][&file].as_str());
        let text = text.with_context(|| format!("no file for {pod}"))?;
        let value = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
        value.with_context(|| format!("no {key} for {pod}"))
    }

    /// Returns the first node port of an applied Service.
    fn node_port(&self, service: &str) -> Result<u64> {
        let service = manifest::find(&self.release.objects, "Service", service)?;
        let port = service["spec"]["ports"].as_array().into_iter().flatten().find_map(|port| port["nodePort"].as_u64());
        port.with_context(|| format!("{} has no node port", service["metadata"]["name"]))
    }

    /// Returns the live objects of a kind in the release's namespace.
    fn live(&self, api_version: &str, kind: &str) -> Result<Vec<Value>> {
        self.release.world.client().list(api_version, kind, Some(&self.release.namespace))
    }
}
