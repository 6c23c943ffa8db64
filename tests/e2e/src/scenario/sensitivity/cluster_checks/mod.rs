//! The checks of the mutation tests. They run on a correct cluster and on each mutant (a cluster with one fault).
//!
//! Each check has one named assertion. The first failure ends the sequence, because later checks depend on earlier
//! checks. Checks that detect a mutant have short timeouts, which the correct cluster still meets easily. The
//! other checks have generous timeouts for busy machines.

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

use crate::kubelet::pods::PodHandle;
use crate::manifest;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::services;
use crate::scenario::traffic::Traffic;

/// The cluster under test, and the state that earlier checks leave for later checks.
struct CheckContext<'a> {
    release: &'a Release,
    measured: &'a mut Measurements,
    /// The number of brokers in the only group.
    broker_count: usize,
    topic: String,
    /// The in-cluster client, and the file that lists its acknowledged messages. The last check reads them back.
    in_cluster_client: Option<(Traffic<'a>, PathBuf)>,
    /// The broker IDs and addresses from before any Pod was stopped. Empty without controllers.
    broker_ids_before: BTreeMap<u64, String>,
    /// The broker Pod that the clean shutdown check deleted.
    deleted_broker: Option<Arc<PodHandle>>,
}

/// A check function, with the named assertion that is reported if the check fails.
type Check = (Assertion, fn(&mut CheckContext) -> Result<()>);

/// All checks in order, each with the assertion that its failure is reported as.
const CHECKS: &[Check] = &[
    (Assertion::Started, start::check_brokers_scheduled),
    (Assertion::Services, |context| services::check_pod_services(context.release)),
    (Assertion::DnsName, names::check_all_names_resolve),
    (Assertion::User, start::check_store_writable),
    (Assertion::Boot, start::check_ports_open),
    (Assertion::OneMaster, group::check_master_elected),
    (Assertion::NameServers, group::check_name_servers_agree),
    (Assertion::Ready, start::check_pods_ready),
    (Assertion::ConfigKeys, group::check_settings_applied),
    (Assertion::TopicSynced, group::check_topic_replicated),
    (Assertion::InClusterSends, clients::check_internal_client_sends),
    (Assertion::ExternalSends, clients::check_external_client_sends),
    (Assertion::ConsumerOffsetsKept, clients::check_offsets_replicated),
    (Assertion::Ready, stop::replace_controller_pods),
    (Assertion::CleanStop, stop::check_clean_shutdown),
    (Assertion::DnsName, names::check_replacement_pod_resolves),
    (Assertion::OneMaster, group::check_has_master),
    (Assertion::Persistence, group::check_broker_ids_kept),
    (Assertion::Persistence, stop::check_messages_persist),
];

/// Runs all checks, and stops at the first failure.
pub fn run(release: &Release, measured: &mut Measurements) -> Result<()> {
    let set = manifest::find(&release.objects, "StatefulSet", &format!("{}-broker", Release::DEFAULT_NAME))?;
    let broker_count = set["spec"]["replicas"].as_u64().context("a StatefulSet without replicas")?;
    let mut context = CheckContext {
        release,
        measured,
        broker_count: usize::try_from(broker_count)?,
        topic: String::new(),
        in_cluster_client: None,
        broker_ids_before: BTreeMap::new(),
        deleted_broker: None,
    };
    for (assertion, check) in CHECKS {
        let begin = Instant::now();
        // Check the testbed first, so that a failure of the simulated kubelet is not blamed on the RocketMQ cluster.
        Assertion::Kubelet.label_error(release.testbed.ensure_healthy())?;
        assertion.label_error(check(&mut context))?;
        log_progress(&format!("{assertion} holds ({:.1} s)", begin.elapsed().as_secs_f64()));
    }
    Ok(())
}

impl CheckContext<'_> {
    fn brokers(&self) -> Vec<Arc<PodHandle>> {
        self.release.pods("broker")
    }

    /// Returns the value of a key in a broker's applied config file.
    fn broker_setting(&self, pod: &str, key: &str) -> Result<&str> {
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
    fn list_live_objects(&self, api_version: &str, kind: &str) -> Result<Vec<Value>> {
        self.release.testbed.client().list(api_version, kind, Some(&self.release.namespace))
    }
}
