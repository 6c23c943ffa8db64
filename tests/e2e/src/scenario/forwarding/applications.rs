//! Java and Go applications with default settings and no retries of their own.

use std::collections::BTreeMap;
use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::go_producer::GoProducer;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::replies::{MessageTypeStats, MixedWorkload};
use crate::scenario::message_kinds::DELIVERY_TIMEOUT;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{faults, topics};

const JAVA_KINDS: [&str; 9] =
    ["normal", "async", "batch", "ordered", "delayed", "timer", "transactional", "lite-pull", "retried"];
const GO_KINDS: [&str; 6] = ["go-normal", "go-async", "go-batch", "go-ordered", "go-delayed", "go-transactional"];
const ROUTE_REFRESH: Duration = Duration::from_secs(30);

/// Returns the `--set-json` argument that declares a topic for each kind of message.
pub fn declared_topics() -> String {
    let topics: Vec<_> = JAVA_KINDS.iter().chain(&GO_KINDS).map(|name| json!({"name": name, "queues": 4})).collect();
    format!("topics={}", json!(topics))
}

pub struct Applications<'a> {
    java: Traffic<'a>,
    go: GoProducer,
}

impl<'a> Applications<'a> {
    /// Starts in-cluster clients without credentials.
    pub fn start(release: &'a Release) -> Result<Self> {
        Self::start_with(release, &ClientKind::with_defaults(release), ["", ""], Duration::from_millis(200))
    }

    /// Starts the clients at evenly spaced points of the route refresh interval.
    pub fn start_with(
        release: &'a Release,
        java_client: &ClientKind,
        [user, password]: [&str; 2],
        send_interval: Duration,
    ) -> Result<Self> {
        topics::await_topics_created(release)?;
        faults::await_all_rollouts(release)?;
        // The Go client accepts only IP addresses, and a drain changes those of the Pods.
        let spec =
            json!({"selector": {"app.kubernetes.io/component": "namesrv"}, "ports": [{"port": NAME_SERVER_PORT}]});
        let metadata = json!({"name": "routes", "namespace": release.namespace});
        let service = release
            .testbed
            .client()
            .create(&json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}))?;
        let address = service["spec"]["clusterIP"].as_str().context("no cluster IP")?;
        let arguments = [
            format!("{address}:{NAME_SERVER_PORT}"),
            user.to_owned(),
            password.to_owned(),
            format!("{}ms", send_interval.as_millis()),
        ];
        let java = Traffic::connect_to_topic(release, JAVA_KINDS[0], java_client)?;
        java.driver().status()?;
        sleep(Duration::from_secs(2));
        let go = GoProducer::start(release, "mixture", &GO_KINDS.join(","), &arguments)?;
        for kind in JAVA_KINDS {
            java.driver().start_paced_workload(kind, send_interval)?;
            sleep(ROUTE_REFRESH / u32::try_from(JAVA_KINDS.len())?);
        }
        Ok(Self { java, go })
    }

    /// Stops the producers, and fails unless every acknowledged message arrives, the ordered ones in order.
    pub fn verify(self, measured: &mut Measurements) -> Result<BTreeMap<String, MessageTypeStats>> {
        let mut kinds = self.java.driver().stop_mixed_workload(DELIVERY_TIMEOUT)?.kinds;
        kinds.extend(serde_json::from_str::<MixedWorkload>(&self.go.finish()?)?.kinds);
        for (kind, stats) in &kinds {
            measured.notes.push(format!("{kind}: consumer delay {} ms, {stats}", stats.delay_ms));
        }
        for (kind, stats) in &kinds {
            ensure!(stats.acknowledged >= 100, "too few messages were sent; {kind}: {stats}");
            Assertion::NothingLost.check(stats.lost == 0, || format!("{kind}: {stats}"))?;
            // A send that timed out may be stored after the next one.
            let failed: u64 = stats.errors.values().sum();
            ensure!(!kind.ends_with("ordered") || stats.disordered <= failed, "{kind}: {stats}");
        }
        Ok(kinds)
    }
}
