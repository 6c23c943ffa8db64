//! Removes an ACL user whose Go and gRPC clients are connected, while another user's clients share their topics.

use std::time::{Duration, Instant, SystemTime};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::sync::{CHANGE_TIMEOUT, Installer};
use crate::client_program::{ClientProgram, Connection};
use crate::process::wait_for;
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::applications::create_name_server_services;
use crate::scenario::faults;
use crate::scenario::security::accounts::ORDERS_PASSWORD;
use crate::scenario::traffic::unix_millis;
use crate::scenario::workload::{Client, Part, Workload};

const WORKLOAD: Workload = Workload(&[
    Part(Client::Go, &["normal"]),
    Part(Client::GoGrpc, &["normal", "simple"]),
    Part(Client::JavaGrpc, &["normal", "simple"]),
]);

/// A client that neither sends nor consumes for this long has lost its access. A long poll lasts 30 s.
const SILENCE: Duration = Duration::from_secs(40);

/// Returns the scenario's `topics`.
pub(super) fn topics() -> Value {
    ["orders", "payments"]
        .map(str::to_owned)
        .into_iter()
        .chain(WORKLOAD.topics())
        .map(|name| json!({"name": name}))
        .collect()
}

/// `kept` is a user that stays declared.
pub(super) fn check_every_client(installer: &Installer, kept: &Value, measured: &mut Measurements) -> Result<()> {
    let release = &installer.release;
    let rules = json!([{"topic": "go-*"}, {"topic": "java-*"}, {"group": "mixture-*", "allow": "sub"}]);
    let [staying, leaving] =
        ["staying", "leaving"].map(|name| json!({"name": name, "secret": "orders-account", "rules": rules}));
    let name_servers = create_name_server_services(release)?;
    installer.apply(&[kept.clone(), staying.clone(), leaving])?;
    faults::await_all_rollouts(release)?;
    release.create_consumer_groups(&WORKLOAD.consumer_groups())?;
    let staying_clients = start_clients(release, &name_servers, "staying")?;
    let leaving_clients = start_clients(release, &name_servers, "leaving")?;
    wait_for("messages of the user that leaves", CHANGE_TIMEOUT, || {
        let events = events(&leaving_clients)?;
        let has = |kind, topic: &str| events.iter().any(|event| event.kind == kind && event.topic == topic);
        Ok(WORKLOAD.topics().iter().all(|topic| has("acknowledged", topic) && has("consumed", topic)).then_some(()))
    })?;

    let (start, removed_ms) = (Instant::now(), unix_millis(SystemTime::now())?);
    installer.apply(&[kept.clone(), staying])?;
    let last_ms = wait_for("end of the removed user's access", CHANGE_TIMEOUT + SILENCE, || {
        std::thread::sleep(Duration::from_secs(2));
        let events = events(&leaving_clients)?;
        let successes = events.iter().filter(|event| event.kind == "acknowledged" || event.kind == "consumed");
        let last_ms = successes.map(|event| event.time_ms).max().unwrap_or_default();
        Ok((last_ms < unix_millis(SystemTime::now() - SILENCE)?).then_some(last_ms))
    })?;
    let others = events(&staying_clients)?;
    for topic in WORKLOAD.topics() {
        let recent = || others.iter().filter(|event| event.topic == topic && event.time_ms > removed_ms);
        ensure!(recent().all(|event| event.kind != "failed"), "a send of another user to {topic} failed");
        ensure!(recent().any(|event| event.kind == "consumed" && event.time_ms > last_ms), "{topic} has no consumer");
    }
    let (last, watched) = (last_ms.saturating_sub(removed_ms) / 1000, start.elapsed().as_secs());
    measured.notes.push(format!("removed user of Go and gRPC clients: last message after {last} of {watched} s"));
    Ok(())
}

fn start_clients(release: &Release, name_servers: &str, user: &'static str) -> Result<Vec<ClientProgram>> {
    let connection = Connection {
        name_server_ips: name_servers.to_owned(),
        credentials: [user, ORDERS_PASSWORD],
        ca_bundle: None,
        send_interval: Duration::from_millis(500),
    };
    WORKLOAD.0.iter().map(|part| ClientProgram::start_mixture(release, *part, &connection)).collect()
}

/// A line of a client's history.
struct Event {
    time_ms: u64,
    kind: String,
    topic: String,
}

fn events(clients: &[ClientProgram]) -> Result<Vec<Event>> {
    let mut events = Vec::new();
    for client in clients {
        for line in std::fs::read_to_string(&client.journal)?.lines() {
            if let [time, kind, topic, _, ..] = line.split('\t').collect::<Vec<_>>()[..] {
                events.push(Event { time_ms: time.parse()?, kind: kind.to_owned(), topic: topic.to_owned() });
            }
        }
    }
    Ok(events)
}
