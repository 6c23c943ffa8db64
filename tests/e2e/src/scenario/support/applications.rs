//! Runs a [`Workload`] with default client settings and no retries of its own, and checks its history.

use std::collections::BTreeMap;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, ensure};
use nix::sys::signal::{Signal, kill};
use serde_json::json;

use crate::client_program::{ClientProgram, Connection};
use crate::kubelet::container::first_child_pid;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::{History, TopicStats};
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{faults, installation::deployments, installation::topics};

/// The time for all messages to be delivered. A broker checks open transactions only every 30 s.
pub const DELIVERY_TIMEOUT: Duration = Duration::from_secs(90);

/// The number of messages that each topic must have for a run to count.
const MIN_MESSAGES: usize = 100;

const ROUTE_REFRESH: Duration = Duration::from_secs(30);

/// The additional time for the transactions of a client that [reopens its stream late](Client::reopens_its_stream_late).
const LATE_CHECK_TIMEOUT: Duration = Duration::from_mins(10);

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The running clients of a [`Workload`].
pub struct Applications<'a> {
    release: &'a Release,
    workload: Workload,
    connection: Connection,
    /// The Java remoting clients. The first one also reads the dead letters of all clients.
    drivers: Vec<Traffic<'a>>,
    programs: Vec<(Part, ClientProgram)>,
    pub history: History,
}

impl<'a> Applications<'a> {
    /// Starts in-cluster clients of the generated user `app`.
    pub fn start(release: &'a Release, workload: Workload) -> Result<Self> {
        let (java_client, credentials) = (ClientKind::with_defaults(release)?, release.application_credentials()?);
        Self::start_with(release, workload, &java_client, credentials, Duration::from_millis(200))
    }

    /// Starts the clients at evenly spaced points of the route refresh interval.
    ///
    /// The gRPC clients use TLS if `java_client` is [`ClientKind::Secured`].
    pub fn start_with(
        release: &'a Release,
        workload: Workload,
        java_client: &ClientKind,
        credentials: [&'static str; 2],
        send_interval: Duration,
    ) -> Result<Self> {
        // A Service needs a moment before it accepts connections.
        let name_server_ips = create_name_server_services(release)?;
        topics::await_topics_created(release)?;
        faults::await_all_rollouts(release)?;
        release.create_consumer_groups(&workload.consumer_groups())?;

        let ca_bundle =
            if let ClientKind::Secured { ca_bundle, .. } = java_client { Some(ca_bundle.clone()) } else { None };
        let connection = Connection { name_server_ips, credentials, ca_bundle, send_interval };
        let mut applications = Self {
            release,
            workload,
            connection,
            drivers: Vec::new(),
            programs: Vec::new(),
            history: History::default(),
        };
        let mut java_topics = Vec::new();
        for part in workload.0 {
            let kind = match part.0 {
                Client::Java => java_client.clone(),
                Client::Java4 => ClientKind::Version4 { credentials },
                _ => continue,
            };
            java_topics.extend(part.topics().into_iter().map(|topic| (applications.drivers.len(), topic)));
            applications.drivers.push(Traffic::connect_to_topic(release, &part.topics()[0], &kind)?);
        }
        applications.read_dead_letters()?;

        for part in workload.0.iter().filter(|part| !matches!(part.0, Client::Java | Client::Java4)) {
            applications.start_program(*part)?;
        }
        for (index, topic) in &java_topics {
            applications.drivers[*index].driver().start_paced_workload(topic, send_interval)?;
            sleep(ROUTE_REFRESH / u32::try_from(java_topics.len())?);
        }
        for java in &applications.drivers {
            applications.history.follow(&java.driver().history_file())?;
        }
        Ok(applications)
    }

    fn read_dead_letters(&self) -> Result<()> {
        for topic in self.workload.topics().iter().filter(|topic| topic.ends_with("dead-lettered")) {
            if self.workload.topics_of(Client::uses_grpc).contains(topic) {
                // A gRPC consumer cannot ask for a dead letter, and the default of 16 retries takes hours.
                let limit = format!("sh mqadmin updateSubGroup -c DefaultCluster -g mixture-{topic} -r 1");
                let output = deployments::toolbox_output(self.release, &limit)?;
                ensure!(output.contains("success"), "{limit}: {output}");
            }
            self.drivers.first().context("only a Java client reads dead letters")?.driver().read_dead_letters(topic)?;
        }
        Ok(())
    }

    fn start_program(&mut self, part: Part) -> Result<()> {
        let program = ClientProgram::start_mixture(self.release, part, &self.connection)?;
        self.history.follow(&program.journal)?;
        self.programs.push((part, program));
        Ok(())
    }

    /// Restarts the clients that [keep dead connections](Client::keeps_dead_connections), as the manual advises.
    pub fn restart_disconnected_clients(&mut self) -> Result<()> {
        self.programs.retain(|(part, _)| !part.0.keeps_dead_connections());
        for part in self.workload.0.iter().filter(|part| part.0.keeps_dead_connections()) {
            self.start_program(*part)?;
        }
        Ok(())
    }

    /// Stops all clients with SIGSTOP while `action` runs.
    pub fn while_frozen<T>(&self, action: impl FnOnce() -> Result<T>) -> Result<T> {
        let drivers = self.drivers.iter().map(|java| java.driver().container_parent());
        let parents = drivers.chain(self.programs.iter().map(|(_, program)| program.container_parent()));
        let clients: Vec<_> = parents.filter_map(first_child_pid).collect();
        clients.iter().try_for_each(|pid| kill(*pid, Signal::SIGSTOP))?;
        let result = action();
        clients.iter().try_for_each(|pid| kill(*pid, Signal::SIGCONT))?;
        result
    }

    /// Waits until every producer has a new acknowledgement.
    pub fn await_acknowledgements(&mut self, timeout: Duration) -> Result<()> {
        let begin = Instant::now();
        let since_ms = unix_millis(SystemTime::now())?;
        let topics = self.workload.topics();
        loop {
            self.programs.iter_mut().try_for_each(|(_, program)| program.ensure_running())?;
            let stalled = self.history.stalled_topics(&topics, since_ms)?;
            if stalled.is_empty() || begin.elapsed() > timeout {
                return Assertion::Gap.check(stalled.is_empty(), || format!("no acknowledgement on {stalled:?}"));
            }
            sleep(POLL_INTERVAL);
        }
    }

    /// Waits until every gRPC consumer has a new delivery, and returns how long that took.
    pub fn await_grpc_deliveries(&mut self, timeout: Duration) -> Result<Duration> {
        let begin = Instant::now();
        let since_ms = unix_millis(SystemTime::now())?;
        let topics = self.workload.topics_of(Client::uses_grpc);
        loop {
            let idle = self.history.idle_consumers(&topics, since_ms)?;
            if idle.is_empty() {
                return Ok(begin.elapsed());
            }
            Assertion::Stall
                .check(begin.elapsed() <= timeout, || format!("no delivery on {idle:?} for {timeout:?}"))?;
            sleep(POLL_INTERVAL);
        }
    }

    /// Stops the producers, waits for the consumers, and fails unless every topic passes its check.
    pub fn verify(mut self, timeout: Duration, measured: &mut Measurements) -> Result<BTreeMap<String, TopicStats>> {
        self.check_delivery(timeout, measured)
    }

    /// Like [`Self::verify`], but returns the history.
    pub fn into_verified_history(mut self, timeout: Duration, measured: &mut Measurements) -> Result<History> {
        self.check_delivery(timeout, measured)?;
        Ok(self.history)
    }

    fn check_delivery(
        &mut self,
        timeout: Duration,
        measured: &mut Measurements,
    ) -> Result<BTreeMap<String, TopicStats>> {
        // After long outages, a producer may not have sent enough for the check.
        self.history.await_count(MIN_MESSAGES, timeout)?;
        self.drivers.iter().try_for_each(|java| java.driver().stop_mixed_producers())?;
        self.programs.iter_mut().for_each(|(_, program)| program.stop_sending());

        let mut stats = self.history.await_delivery(timeout)?;
        let mut late_topics = self.workload.topics_of(Client::reopens_its_stream_late);
        late_topics.retain(|topic| topic.ends_with("transactional"));
        if stats.iter().all(|(topic, stats)| stats.lost.is_empty() || late_topics.contains(topic)) {
            stats = self.history.await_delivery(LATE_CHECK_TIMEOUT)?;
        }

        for topic in self.workload.topics() {
            stats.entry(topic).or_default();
        }
        measured.notes.extend(stats.iter().map(|(topic, stats)| format!("{topic}: {stats}")));
        let acknowledged: usize = stats.values().map(|stats| stats.acknowledged).sum();
        let lost: usize = stats.values().map(|stats| stats.lost.len()).sum();
        measured.notes.push(format!("all {} topics: {acknowledged} acknowledged, {lost} lost", stats.len()));
        check_topics(&stats, MIN_MESSAGES)?;
        Ok(stats)
    }
}

/// Fails unless every topic passes [`TopicStats::check`].
pub fn check_topics(stats: &BTreeMap<String, TopicStats>, minimum: usize) -> Result<()> {
    combine_checks(stats.iter().map(|(topic, stats)| stats.check(topic, minimum)))
}

/// Returns a stable address for each name server, separated by `;`. The Go client accepts only IP addresses.
pub fn create_name_server_services(release: &Release) -> Result<String> {
    let mut addresses = Vec::new();
    for pod in release.pods("namesrv") {
        let spec = json!({"selector": {"statefulset.kubernetes.io/pod-name": pod.name}, "ports": [{"port": NAME_SERVER_PORT}]});
        let metadata = json!({"name": format!("go-{}", pod.name), "namespace": release.namespace});
        let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec});
        let service = release.testbed.client().apply(&service)?;
        addresses
            .push(format!("{}:{NAME_SERVER_PORT}", service["spec"]["clusterIP"].as_str().context("no cluster IP")?));
    }
    Ok(addresses.join(";"))
}

/// Creates a topic for each kind of message, and starts only the Java remoting client on them.
pub fn start_java_only<'a>(release: &'a Release, kinds: &[&str]) -> Result<Traffic<'a>> {
    let entries: Vec<MetadataEntry> = kinds.iter().map(|kind| MetadataEntry::topic(kind, 4)).collect();
    let created = release
        .with_admin_client(|cluster| create_and_await_sync(cluster, BROKER_GROUP, &entries, Duration::from_mins(1)));
    Assertion::TopicSynced.label_error(created)?;
    let clients = Traffic::connect_to_topic(release, kinds[0], &ClientKind::InCluster)?;
    clients.driver().start_mixed_workload(kinds)?;
    Ok(clients)
}
