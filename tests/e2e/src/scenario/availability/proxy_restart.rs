//! Every gRPC client keeps consuming when its proxy stops, with ACL, TLS and ordered groups.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::process::wait_for;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::STALL_LIMIT;
use crate::scenario::applications::{Applications, DELIVERY_TIMEOUT};
use crate::scenario::harness::{Harness, log_note};
use crate::scenario::security::accounts;
use crate::scenario::traffic::ClientKind;
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "proxy-restart",
    description: "with ACL and TLS, the only proxy is killed and replaced: Java, Go, Python and Node.js consumers resume \
            within 10 s, and open transactions survive",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Mixture("java-grpc"), Tool::Mixture("python"), Tool::Mixture("node")],
    run,
};

const KINDS: &[&str] = &["normal", "simple", "ordered", "transactional", "retried"];
const WORKLOAD: Workload = Workload(&[
    Part(Client::JavaGrpc, KINDS),
    Part(Client::GoGrpc, KINDS),
    Part(Client::Python, KINDS),
    Part(Client::Node, KINDS),
]);

const SETTINGS: &str = "tls.enabled=true,tls.issuer=company,proxy.replicas=1,\
    broker.jvm.direct=null,broker.resources.limits.memory=8Gi";

/// The time that docs/clients.md states, from a ready proxy to each consumer's next message.
const RESUME_LIMIT: Duration = Duration::from_secs(10);

/// A proxy removes a consumer after 120 s without a successful heartbeat.
const REGISTRATION_EXPIRY: Duration = Duration::from_secs(135);

const READY_TIMEOUT: Duration = Duration::from_mins(3);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let declaration = WORKLOAD.declaration();
    let arguments = ["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration, "--set", SETTINGS];
    let (release, authority) = accounts::install(harness, &arguments, measured)?;
    let credentials = release.application_credentials()?;
    let secured = ClientKind::Secured { credentials, ca_bundle: authority.certificate_pem()? };
    let mut applications =
        Applications::start_with(&release, WORKLOAD, &secured, credentials, Duration::from_millis(500))?;
    applications.await_acknowledgements(READY_TIMEOUT)?;
    applications.await_grpc_deliveries(STALL_LIMIT)?;

    let proxy = release.pods("proxy").pop().context("no proxy")?;
    faults::kill_and_await_restart(&release, &proxy)?;
    wait_for("a ready proxy", READY_TIMEOUT, || Ok(proxy.snapshot().is_ready.then_some(())))?;
    let killed = check_resumption(&mut applications, "killed", measured);

    faults::restart_proxies(&release)?;
    wait_for("end of the old proxy", READY_TIMEOUT, || {
        Ok(release.pods("proxy").iter().all(|pod| pod.uid != proxy.uid).then_some(()))
    })?;
    let replaced = check_resumption(&mut applications, "replaced", measured);

    sleep(REGISTRATION_EXPIRY);
    let kept = check_resumption(&mut applications, "running", measured);
    let verified = applications.verify(DELIVERY_TIMEOUT, measured).map(drop);
    combine_checks([killed, replaced, kept, verified, faults::ensure_repair(&release, "proxy", "UnknownConsumers")])?;
    harness.delete_release(&release)
}

fn check_resumption(applications: &mut Applications, state: &str, measured: &mut Measurements) -> Result<()> {
    let time = applications.await_grpc_deliveries(STALL_LIMIT)?;
    let result = format!("{state} proxy: every consumer has a message after {:.1} s", time.as_secs_f64());
    log_note(measured, result.clone());
    Assertion::Stall.check(time <= RESUME_LIMIT, || result)
}
