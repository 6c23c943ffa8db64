//! Java, Go and gRPC consumers that fail every message until they are repaired, each with its own producer.

use std::time::{Duration, SystemTime};

use anyhow::Result;

use super::Cluster;
use crate::client_program::{ClientProgram, Connection};
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::History;
use crate::scenario::applications::create_name_server_services;
use crate::scenario::harness::log_note;
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::workload::{Client, Part, Workload};

const KINDS: &[&str] = &["failing"];
pub const WORKLOAD: Workload =
    Workload(&[Part(Client::Java, KINDS), Part(Client::Go, KINDS), Part(Client::JavaGrpc, KINDS)]);

/// With messages of 128 KiB, the three producers alone would fill the log in little more than a minute.
pub const SEND_INTERVAL: Duration = Duration::from_millis(80);

/// The number of messages that each consumer must have failed, and later consumed.
pub const MIN_RETRIED: usize = 10;

pub struct Failing<'a> {
    cluster: &'a Cluster<'a>,
    java: Traffic<'a>,
    programs: Vec<ClientProgram>,
    pub history: History,
}

impl<'a> Failing<'a> {
    /// Starts the clients. The gRPC client gets `grpc_kinds`, which must end with `failing`.
    pub fn start(cluster: &'a Cluster, mut history: History, grpc_kinds: &'static [&'static str]) -> Result<Self> {
        let release = cluster.release;
        let connection = Connection {
            name_server_ips: create_name_server_services(release)?,
            credentials: release.application_credentials()?,
            ca_bundle: None,
            send_interval: SEND_INTERVAL,
        };
        // This client takes the longest to start, and must fail messages before the others have filled the log.
        let grpc = ClientProgram::start_mixture(release, Part(Client::JavaGrpc, grpc_kinds), &connection)?;
        history.follow(&grpc.journal)?;
        let java = Traffic::connect_to_topic(release, KINDS[0], &ClientKind::InCluster)?;
        cluster
            .await_report("a failure of the gRPC consumer", |_| Ok(history.count_rejected("java-grpc-failing")? > 0))?;

        java.driver().start_paced_workload(KINDS[0], SEND_INTERVAL)?;
        history.follow(&java.driver().history_file())?;
        let go = ClientProgram::start_mixture(release, Part(Client::Go, KINDS), &connection)?;
        history.follow(&go.journal)?;
        Ok(Self { cluster, java, programs: vec![grpc, go], history })
    }

    pub fn repair(&mut self) -> Result<()> {
        self.java.driver().repair_mixed_consumers()?;
        self.programs.iter_mut().try_for_each(ClientProgram::repair)
    }

    /// Waits until every producer has a new acknowledgement.
    pub fn await_sends(&mut self, description: &str) -> Result<()> {
        let (since_ms, topics) = (unix_millis(SystemTime::now())?, WORKLOAD.topics());
        let resumed = self.cluster.await_report(description, |_| {
            self.programs.iter_mut().try_for_each(ClientProgram::ensure_running)?;
            Ok(self.history.stalled_topics(&topics, since_ms)?.is_empty())
        });
        Assertion::Gap.label_error(resumed)
    }

    pub fn stop_sending(&mut self) -> Result<()> {
        self.programs.iter_mut().for_each(ClientProgram::stop_sending);
        self.java.driver().stop_mixed_producers()
    }

    /// Waits for the consumers. No client reads dead letters, so a dead letter counts as lost.
    pub fn verify(&mut self, timeout: Duration, measured: &mut Measurements) -> Result<()> {
        let stats = self.history.await_delivery(timeout)?;
        combine_checks(stats.iter().flat_map(|(topic, stats)| {
            let note = format!("{topic}: {stats}");
            log_note(measured, note.clone());
            [
                Assertion::NothingLost.check(stats.lost.is_empty(), || note.clone()),
                Assertion::Coverage.check(stats.retried >= MIN_RETRIED, || note),
            ]
        }))
    }

    /// Prints the counts of each topic after a failure.
    pub fn log_counts(&mut self, measured: &mut Measurements) {
        let _ = self.verify(Duration::ZERO, measured);
    }
}
