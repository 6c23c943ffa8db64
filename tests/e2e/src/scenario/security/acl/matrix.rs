//! Sends every request to a broker and a proxy as each kind of user, and compares the verdicts.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use anyhow::{Context, Result, ensure};

use super::{PROVIDER_ON_5_5_1, PROXY_PORT, STOCK_BROKER, STOCK_PROVIDER, install};
use crate::kubelet::client_container::{self, ClientConfig};
use crate::process::capture_stdout;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::security::accounts::{ADMIN_CREDENTIALS, ORDERS_PASSWORD};
use crate::scenario::{ROCKETMQ_5, Scenario, availability::forwarding};

pub const SCENARIO: Scenario = Scenario {
    name: "acl-matrix",
    description: "every request to a 5.5.0 broker and proxy, as each kind of user: only client requests pass; without \
            the ACL provider, the same check fails",
    tools: &[ROCKETMQ_5],
    run: |harness, measured| match harness.inputs.rocketmq.clone() {
        Some(version) => check_other_version(harness, &version, measured),
        None => check_default_version(harness, measured),
    },
};

pub const WHILE_FORWARDING: Scenario = Scenario {
    name: "acl-forwarding",
    description: "`acl-matrix` against a stopping master that forwards requests",
    tools: &[ROCKETMQ_5],
    run: check_while_forwarding,
};

const WITH_MONITOR: &str = "version=5.5.0,logs.level=ERROR,acl.users[4].name=monitor,acl.users[4].secret=orders-account,acl.users[4].monitor=true";

/// The verdicts of tests/e2e/acl/RequestMatrix.java. Each entry is `SERVER USER TARGET REQUEST`.
#[derive(Default)]
struct Verdicts {
    /// The requests of users other than the administrator that passed ACL.
    allowed: BTreeSet<String>,
    denied: BTreeSet<String>,
    /// The allowed requests whose response contains a password.
    leaks: BTreeSet<String>,
}

/// Returns the requests that users other than the administrator may make.
fn expected() -> BTreeSet<String> {
    parse_requests(include_str!("../../../../acl/allowed.txt"))
}

fn parse_requests(table: &str) -> BTreeSet<String> {
    let mut requests = BTreeSet::new();
    for line in table.lines().filter(|line| !line.starts_with('#')) {
        // Each of the four columns is a comma-separated list of alternatives.
        let mut prefixes = vec![String::new()];
        for column in line.split_whitespace() {
            let earlier = std::mem::take(&mut prefixes);
            for word in column.split(',') {
                prefixes.extend(earlier.iter().map(|prefix| format!("{prefix} {word}").trim_start().to_owned()));
            }
        }
        requests.extend(prefixes.into_iter().filter(|request| !request.is_empty()));
    }
    requests
}

impl Verdicts {
    fn check_nothing_else_allowed(&self) -> Result<()> {
        ensure!(self.leaks.is_empty(), "responses contain a password: {:?}", self.leaks);
        let unexpected = &self.allowed - &expected();
        ensure!(unexpected.is_empty(), "requests are allowed: {unexpected:#?}");
        Ok(())
    }
}

fn check_default_version(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let mut verdicts = collect(harness, WITH_MONITOR, measured)?;
    let of_monitor: BTreeSet<String> =
        verdicts.allowed.extract_if(.., |request| request.contains(" monitor ")).collect();
    let expected_of_monitor = parse_requests(include_str!("../../../../acl/monitor.txt"));
    Assertion::Accounts.check(of_monitor == expected_of_monitor, || {
        format!("a monitor's requests differ in {:?}", &of_monitor ^ &expected_of_monitor)
    })?;
    Assertion::Accounts.label_error(verdicts.check_nothing_else_allowed())?;
    let mut missing = &expected() - &verdicts.allowed;
    missing.extend(verdicts.denied.into_iter().filter(|request| request.contains(" admin ")));
    Assertion::Accounts.check(missing.is_empty(), || format!("requests are not allowed: {missing:#?}"))?;
    let stock = collect(harness, &format!("{STOCK_BROKER},acl.sync=create,logs.level=DEBUG"), measured)?;
    ensure!(stock.allowed.contains("check broker with-rules transactional"), "no check reaches a foreign producer");
    let is_detected = stock.check_nothing_else_allowed().is_err() && stock.leaks.contains("broker no-rules OWN 26");
    ensure!(is_detected, "the matrix does not detect a broker without the provider");
    Ok(())
}

fn check_while_forwarding(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let settings = format!("{},mode=controller,nodes=null,external=null,proxy=null", forwarding::SETTINGS);
    let release = install(harness, "acl", &settings, measured)?;
    let old_master = forwarding::start_forwarding(&release)?.snapshot().address.context("no Pod address")?;
    let verdicts = send_requests(&release, (old_master, 10911).into(), "forwarding", measured)?;
    Assertion::Accounts.label_error(verdicts.check_nothing_else_allowed())?;
    let mut missing = &expected() - &verdicts.allowed;
    missing.retain(|request| request.starts_with("broker "));
    Assertion::Accounts.check(missing.is_empty(), || format!("requests are not allowed: {missing:#?}"))?;
    harness.delete_release(&release)
}

fn compare_with_stock_5_5_1(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // Values can replace the provider only on the brokers, so the proxy of the reference has `rmq`'s.
    let settings = format!("version=5.5.1,broker.config.authorizationProvider={STOCK_PROVIDER}");
    let reference = collect(harness, &settings, measured)?;
    ensure!(reference.leaks.is_empty(), "stock 5.5.1 returns a password: {:?}", reference.leaks);
    let mut stricter = &expected() & &reference.denied;
    // The provider allows this one request, because denying it loses the message.
    ensure!(stricter.remove("broker with-rules CHECK_RESPONSE 37"), "RMQ712 is wrong about transaction checks");
    Assertion::Accounts.check(stricter.is_empty(), || format!("only stock 5.5.1 denies: {stricter:#?}"))?;
    for request in ["broker no-rules NOTHING 33", "broker with-rules OTHER_TOPIC 36"] {
        ensure!(reference.allowed.contains(request), "RMQ712 is wrong: stock 5.5.1 does not allow {request}");
    }
    Ok(())
}

/// Checks 5.3.3 or later. The name servers and proxies of 5.3.0 to 5.3.2 are not available as jars.
fn check_other_version(harness: &mut Harness, version: &str, measured: &mut Measurements) -> Result<()> {
    let settings = format!("version={version}");
    if settings == PROVIDER_ON_5_5_1 {
        compare_with_stock_5_5_1(harness, measured)?;
    }
    let mut verdicts = collect(harness, &settings, measured)?;
    if version.split('.').map(str::parse).collect::<Result<Vec<u32>, _>>()? >= vec![5, 5, 1] {
        // From 5.5.1, RocketMQ checks the requests of lite topic consumers, so users may send them.
        verdicts.allowed.remove("broker with-rules OWN 200070");
        verdicts.allowed.remove("broker with-rules OWN 200071");
    }
    Assertion::Accounts.label_error(verdicts.check_nothing_else_allowed())?;
    let mut denied = &expected() & &verdicts.denied;
    denied.retain(|request| request.contains("with-rules OWN") || request.contains("CHECK_RESPONSE"));
    Assertion::Accounts.check(denied.is_empty(), || format!("{version} denies clients: {denied:#?}"))
}

/// Runs the matrix on a new cluster, which it leaves unusable and therefore deletes.
fn collect(harness: &mut Harness, settings: &str, measured: &mut Measurements) -> Result<Verdicts> {
    let release = install(harness, "acl", settings, measured)?;
    let verdicts = send_requests(&release, release.pod_address("broker", 30011)?, settings, measured)?;
    check_logs(&release.pod_logs("rocketmq-"), settings.contains("DEBUG"))?;
    harness.delete_release(&release)?;
    Ok(verdicts)
}

/// Every log level shows denials, and none shows a signature. At `DEBUG`, brokers log whole requests.
fn check_logs(logs: &str, has_requests: bool) -> Result<()> {
    let has_denial = logs.contains("Subject = User:no-rules is Deny");
    Assertion::Accounts.check(has_denial, || "no denial is logged".to_owned())?;
    let mut signatures = logs.lines().filter(|line| line.contains("Signature=") || line.contains("Signature ="));
    Assertion::Coverage.check(!has_requests || signatures.clone().count() > 0, || "no request is logged".to_owned())?;
    let leak = signatures.find(|line| !line.contains("Signature=***") && !line.contains("Signature = ***"));
    Assertion::Accounts.check(leak.is_none(), || format!("a signature is logged: {leak:?}"))
}

fn send_requests(
    release: &Release,
    broker: SocketAddr,
    settings: &str,
    measured: &mut Measurements,
) -> Result<Verdicts> {
    let testbed = &release.testbed;
    let host = testbed.network.add_pod("matrix")?;
    let jars = testbed.tools.rocketmq.get("5.5.0").context("no jars of RocketMQ 5.5.0")?;
    let sources = testbed.tools.project.join("tests/e2e/acl");
    let config = ClientConfig {
        netns_path: host.netns_path().into(),
        hosts: String::new(),
        resolv_conf: None,
        mounts: vec![jars.clone(), sources.clone()],
        variables: Vec::new(),
    };
    let mut java = client_container::java_command(&testbed.tools, &testbed.scratch, "matrix", &config)?;
    java.arg(format!("-Dmonitor={}", settings == WITH_MONITOR));
    // A stopping master checks no transaction.
    java.arg(format!("-Dchecks={}", settings != "forwarding"));
    java.args(["-XX:TieredStopAtLevel=1", "-Duser.home=/tmp", "-cp"]).arg(jars.join("*"));
    java.arg(sources.join("RequestMatrix.java")).args([ADMIN_CREDENTIALS[1], ORDERS_PASSWORD]);
    java.arg(broker.to_string());
    if !release.pods("proxy").is_empty() {
        for port in [PROXY_PORT, 8081] {
            java.arg(release.pod_address("proxy", port)?.to_string());
        }
    }
    let mut verdicts = Verdicts::default();
    let output = String::from_utf8(capture_stdout(&mut java)?)?;
    for (request, verdict) in output.lines().filter_map(|line| line.rsplit_once(' ')) {
        if verdict == "denied" {
            verdicts.denied.insert(request.to_owned());
        } else if matches!(verdict, "allowed" | "password") && !request.contains(" admin ") {
            verdicts.allowed.insert(request.to_owned());
            verdicts.leaks.extend((verdict == "password").then(|| request.to_owned()));
        }
    }
    let Verdicts { allowed, denied, leaks } = &verdicts;
    ensure!(denied.len() > 1000, "the matrix is incomplete:\n{output}");
    measured.notes.push(format!(
        "{settings}: {} allowed, {} denied, {} with a password",
        allowed.len(),
        denied.len(),
        leaks.len()
    ));
    Ok(verdicts)
}
