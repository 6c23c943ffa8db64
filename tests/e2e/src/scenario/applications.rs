//! Java and Go applications with default settings and no retries of their own, and the check of their history.

use std::collections::BTreeMap;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::harness::BROKER_GROUP;
use super::traffic::{ClientKind, Traffic, unix_millis};
use super::{deployments, faults, topics};
use crate::client_program::ClientProgram;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::{History, TopicStats};
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};

/// The time for all messages to be delivered. A broker checks open transactions only every 30 s.
pub const DELIVERY_TIMEOUT: Duration = Duration::from_secs(90);

/// The number of messages that each topic must have for a run to count.
const MIN_MESSAGES: usize = 100;

const ROUTE_REFRESH: Duration = Duration::from_secs(30);

/// The kinds of message that each client sends. A kind has a topic for each client.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub java: &'static [&'static str],
    pub go: &'static [&'static str],
    /// The kinds of both gRPC clients.
    pub grpc: &'static [&'static str],
}

/// The prefix of a client's topics. The Java remoting client has none.
const GO: &str = "go-";
const JAVA_GRPC: &str = "java-grpc-";
const GO_GRPC: &str = "go-grpc-";

fn topic_names(prefix: &str, kinds: &[&str]) -> Vec<String> {
    kinds.iter().map(|kind| format!("{prefix}{kind}")).collect()
}

impl Workload {
    fn grpc_topics(self) -> Vec<String> {
        [topic_names(JAVA_GRPC, self.grpc), topic_names(GO_GRPC, self.grpc)].concat()
    }

    fn topics(self) -> Vec<String> {
        [topic_names("", self.java), topic_names(GO, self.go), self.grpc_topics()].concat()
    }

    /// Returns the `--set-json` argument that declares the topics and the ordered consumer groups.
    pub fn declaration(self) -> String {
        let (mut topics, mut groups) = (Vec::new(), Vec::new());
        let grpc_topics = self.grpc_topics();
        for name in self.topics() {
            // Only proxies check a topic's type.
            let topic_type = match name.rsplit('-').next() {
                _ if !grpc_topics.contains(&name) => "normal",
                Some("ordered") => "fifo",
                Some("timer") => "delay",
                Some("transactional") => "transaction",
                _ => "normal",
            };
            topics.push(json!({"name": name, "queues": 4, "type": topic_type}));
            if topic_type == "fifo" {
                groups.push(json!({"name": format!("mixture-{name}"), "ordered": true}));
            }
        }
        format!("topics={},groups={}", json!(topics), json!(groups))
    }
}

/// The running clients of a [`Workload`].
pub struct Applications<'a> {
    java: Traffic<'a>,
    programs: Vec<ClientProgram>,
    topics: Vec<String>,
    history: History,
}

impl<'a> Applications<'a> {
    /// Starts in-cluster clients without credentials.
    pub fn start(release: &'a Release, workload: Workload) -> Result<Self> {
        Self::start_with(release, workload, &ClientKind::with_defaults(release), ["", ""], Duration::from_millis(200))
    }

    /// Starts the clients at evenly spaced points of the route refresh interval.
    pub fn start_with(
        release: &'a Release,
        workload: Workload,
        java_client: &ClientKind,
        [user, password]: [&str; 2],
        send_interval: Duration,
    ) -> Result<Self> {
        // A Service needs a moment before it accepts connections.
        let name_servers = create_name_server_services(release)?;
        topics::await_topics_created(release)?;
        faults::await_all_rollouts(release)?;
        let java = Traffic::connect_to_topic(release, workload.java[0], java_client)?;
        for topic in workload.topics().iter().filter(|topic| topic.ends_with("dead-lettered")) {
            if workload.grpc_topics().contains(topic) {
                // A gRPC consumer cannot ask for a dead letter, and the default of 16 retries takes hours.
                let limit = format!("sh mqadmin updateSubGroup -c DefaultCluster -g mixture-{topic} -r 1");
                let output = deployments::toolbox_output(release, &limit)?;
                ensure!(output.contains("success"), "{limit}: {output}");
            }
            java.driver().read_dead_letters(topic)?;
        }
        let arguments =
            |server: &str| [server, user, password, &send_interval.as_millis().to_string()].map(str::to_owned);
        let go_topics = topic_names(GO, workload.go).join(",");
        let mut programs = vec![ClientProgram::start_go(release, "mixture", &go_topics, &arguments(&name_servers))?];
        if !workload.grpc.is_empty() {
            let proxy = arguments("rocketmq-proxy:8081");
            let [of_java, of_go] = [JAVA_GRPC, GO_GRPC].map(|prefix| topic_names(prefix, workload.grpc).join(","));
            programs.push(ClientProgram::start_java_grpc(release, &of_java, &proxy)?);
            programs.push(ClientProgram::start_go(release, "grpc-mixture", &of_go, &proxy)?);
        }
        for kind in workload.java {
            java.driver().start_paced_workload(kind, send_interval)?;
            sleep(ROUTE_REFRESH / u32::try_from(workload.java.len())?);
        }
        let mut history = History::default();
        history.follow(&java.driver().history_file())?;
        programs.iter().try_for_each(|program| history.follow(&program.journal))?;
        Ok(Self { java, programs, topics: workload.topics(), history })
    }

    /// Waits until every producer has a new acknowledgement.
    pub fn await_acknowledgements(&mut self, timeout: Duration) -> Result<()> {
        let (begin, since_ms) = (Instant::now(), unix_millis(SystemTime::now())?);
        loop {
            self.programs.iter_mut().try_for_each(ClientProgram::ensure_running)?;
            let stalled = self.history.stalled_topics(&self.topics, since_ms)?;
            if stalled.is_empty() || begin.elapsed() > timeout {
                return Assertion::Gap.check(stalled.is_empty(), || format!("no acknowledgement on {stalled:?}"));
            }
            sleep(Duration::from_millis(500));
        }
    }

    /// Accepts the loss of the retries that are pending now.
    pub fn excuse_pending_retries(&mut self) -> Result<()> {
        self.history.excuse_pending_retries()
    }

    /// Stops the producers, waits for the consumers, and fails unless every topic passes its check.
    pub fn verify(mut self, timeout: Duration, measured: &mut Measurements) -> Result<BTreeMap<String, TopicStats>> {
        // After long outages, a producer may not have sent enough for the check.
        self.history.await_count(MIN_MESSAGES, timeout)?;
        self.java.driver().stop_mixed_producers()?;
        self.programs.iter_mut().for_each(ClientProgram::stop_sending);
        let mut stats = self.history.await_delivery(timeout)?;
        for topic in self.topics {
            stats.entry(topic).or_default();
        }
        measured.notes.extend(stats.iter().map(|(topic, stats)| format!("{topic}: {stats}")));
        check_topics(&stats, MIN_MESSAGES)?;
        Ok(stats)
    }
}

/// Fails unless every topic passes [`TopicStats::check`].
pub fn check_topics(stats: &BTreeMap<String, TopicStats>, minimum: usize) -> Result<()> {
    combine_checks(stats.iter().map(|(topic, stats)| stats.check(topic, minimum)))
}

/// Returns a stable address for each name server, separated by `;`. The Go client accepts only IP addresses.
pub(super) fn create_name_server_services(release: &Release) -> Result<String> {
    let mut addresses = Vec::new();
    for pod in release.pods("namesrv") {
        let spec = json!({"selector": {"statefulset.kubernetes.io/pod-name": pod.name}, "ports": [{"port": NAME_SERVER_PORT}]});
        let metadata = json!({"name": format!("go-{}", pod.name), "namespace": release.namespace});
        let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec});
        let service = release.testbed.client().create(&service)?;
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
