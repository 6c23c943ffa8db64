//! ACL and TLS: clients fail without an ACL user, with a wrong password, without a matching rule, or with the wrong CA.

use std::net::TcpStream;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Map, Value, json};

use crate::kubelet::pods::PodSnapshot;
use crate::parallel;
use crate::process::{capture_stdout, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::loose_json;
use crate::rocketmq::remoting::{ErrorResponse, Request, RequestCode};
use crate::scenario::authority::{self, CertificateAuthority};
use crate::scenario::connectivity::clients::{Location, SampleClientRun};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, check_smoke_test};
use crate::scenario::{ROCKETMQ_5, Scenario, durability::store_emptied, faults, installation::topics};
use crate::testbed::BROKERS_PER_GROUP;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "accounts",
    description: "ACL over TLS admits only valid users, also after a certificate is renewed, a store is emptied, and the \
            ACL changes of docs/accounts.md",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run: |harness, measured| {
        let (release, authority) = install_and_check_access(harness, measured)?;
        check_smoke_test(&release)?;
        check_acl_after_wipe(&release, &authority)?;
        check_acl_changes(&release, &authority)?;
        harness.delete_release(&release)
    },
};

/// The topic that has an ACL rule in examples/accounts.yaml.
pub const TOPIC: &str = "orders";
pub const TLS_SECRET_NAME: &str = "rocketmq-tls";
/// The timeout for consumer offsets to replicate, for a renewed certificate to be served, and for toolbox commands.
const WAIT_TIMEOUT: Duration = Duration::from_mins(1);

/// The initial password of the ACL user `orders`.
pub const ORDERS_PASSWORD: &str = "0rders";

/// The name and password in the Secret `rocketmq-admin`.
pub const ADMIN_CREDENTIALS: [&str; 2] = ["admin", "R00t-of:all%evil"];

/// Boots a cluster with the Secrets that examples/accounts.yaml needs: passwords and a certificate.
pub fn install(
    harness: &mut Harness,
    arguments: &[&str],
    measured: &mut Measurements,
) -> Result<(Release, CertificateAuthority)> {
    let release = Release::prepare(&harness.testbed, "mq", arguments, |_| Ok(()))?;
    let authority = CertificateAuthority::new(&harness.testbed.scratch, "company")?;
    add_secrets(&release, &authority)?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    Ok((release, authority))
}

/// Creates the password Secrets, and a certificate from this CA.
pub fn add_secrets(release: &Release, authority: &CertificateAuthority) -> Result<()> {
    let mut tls_data = authority.sign(&render_certificate(release)?)?;
    tls_data["ca.crt"] = authority.certificate_pem()?.into();
    add_password_secrets(release)?;
    release.add_secret(TLS_SECRET_NAME, &tls_data)
}

/// Creates the Secrets of the administrator and of the ACL user `orders`.
pub fn add_password_secrets(release: &Release) -> Result<()> {
    let [admin_name, admin_password] = ADMIN_CREDENTIALS;
    release.add_secret("rocketmq-admin", &json!({"username": admin_name, "password": admin_password}))?;
    release.add_secret("orders-account", &json!({"password": ORDERS_PASSWORD}))
}

/// Installs examples/accounts.yaml, and checks that valid clients succeed and invalid ones are rejected.
pub fn install_and_check_access(
    harness: &mut Harness,
    measured: &mut Measurements,
) -> Result<(Release, CertificateAuthority)> {
    let (release, authority) =
        install(harness, &["-f", "examples/accounts.yaml", "--set", "acl.sync=create"], measured)?;
    let certificate = render_certificate(&release)?;
    topics::await_topics_created(&release)?;
    run_clients(&release, &authority, "orders-first", ORDERS_PASSWORD)?;
    let with_password = |password| new_sample_run(&release, &authority, "orders-refused", password);
    let (valid_password, wrong_password) = (ORDERS_PASSWORD, "0rder");
    let topic_without_rule = "payments";
    for (password, language, topic) in [
        (wrong_password, "java", TOPIC),
        (valid_password, "java", topic_without_rule),
        (wrong_password, "java-grpc", TOPIC),
    ] {
        Assertion::Accounts.label_error(with_password(password).expect_rejection(language, topic))?;
    }
    Assertion::Accounts.label_error(check_anonymous_rejected(&release))?;
    Assertion::NetworkPolicy.label_error(check_exposed_ports(&release))?;
    let other_ca = CertificateAuthority::new(&harness.testbed.scratch, "foreign")?;
    let wrong_ca = SampleClientRun { run_name: "fooled", authority: Some(&other_ca), ..with_password(valid_password) };
    let rejected = parallel::try_map(["java", "python"], |language| wrong_ca.expect_rejection(language, TOPIC));
    Assertion::Tls.label_error(rejected.map(drop))?;
    Assertion::Tls.label_error(check_certificate_renewal(&release, &authority.sign(&certificate)?))?;
    run_clients(&release, &authority, "orders-renewed", ORDERS_PASSWORD)?;
    Assertion::ConsumerOffsetsKept.label_error(await_offset_replication(&release))?;
    Ok((release, authority))
}

/// Waits until every broker has persisted the same consumer offsets for the topic.
fn await_offset_replication(release: &Release) -> Result<()> {
    wait_for("the same positions on every broker", WAIT_TIMEOUT, || {
        let tables = release.pods("broker").into_iter().map(|pod| consumer_offsets(&pod.snapshot()));
        let tables = tables.collect::<Result<Vec<_>>>()?;
        let Some(first) = tables.first() else { return Ok(None) };
        let is_replicated = !first.is_empty() && tables.iter().all(|table| table == first);
        Ok(is_replicated.then_some(()))
    })
}

/// Returns the consumer offsets for the topic from a broker's store.
fn consumer_offsets(broker: &PodSnapshot) -> Result<Map<String, Value>> {
    let store = broker.volumes.get("store").context("a broker without a store")?;
    // A missing or invalid file counts as an empty table.
    let file = std::fs::read(store.join("config/consumerOffset.json")).unwrap_or_default();
    let mut table = loose_json::read::<Value>(&file).unwrap_or_default();
    let mut consumer_offsets = table["offsetTable"].as_object_mut().map_or_default(std::mem::take);
    consumer_offsets.retain(|name, _| name.starts_with(TOPIC));
    Ok(consumer_offsets)
}

/// Returns the `Certificate` that `rmq` renders for cert-manager.
pub fn render_certificate(release: &Release) -> Result<Value> {
    let objects = release.render(&["--set", "tls.enabled=true,tls.issuer=company"])?;
    objects.into_iter().find(|object| object["kind"] == "Certificate").context("no Certificate")
}

/// Returns the settings for sample clients that authenticate as the ACL user `orders`, with this `password`.
pub fn new_sample_run<'a>(
    release: &'a Release,
    authority: &'a CertificateAuthority,
    run_name: &'static str,
    password: &'static str,
) -> SampleClientRun<'a> {
    let credentials = Some(("orders", password));
    SampleClientRun {
        release,
        example: "accounts",
        hosts: String::new(),
        run_name,
        credentials,
        authority: Some(authority),
    }
}

/// Checks that the Java and Python sample clients work as the ACL user `orders`, with this `password`.
fn run_clients(
    release: &Release,
    authority: &CertificateAuthority,
    run_name: &'static str,
    password: &'static str,
) -> Result<()> {
    let languages = ["java", "java-grpc", "python"];
    let samples = new_sample_run(release, authority, run_name, password);
    let results =
        parallel::try_map(languages, |language| samples.expect_success(language, Location::OtherNamespace, TOPIC));
    Assertion::InClusterSends.label_error(results.map(drop))
}

/// Checks that the master rejects the harness's own unauthenticated request.
pub fn check_anonymous_rejected(release: &Release) -> Result<()> {
    let (master_address, _) = faults::await_master(release, BROKER_GROUP)?;
    let address = release.with_admin_client(|cluster| cluster.resolve_address(&master_address))?;
    match Request::new(RequestCode::BrokerRuntime).send(address, Duration::from_secs(10)) {
        Ok(_) => bail!("{master_address} answers a request without credentials"),
        Err(error) if !error.is::<ErrorResponse>() => Err(error),
        Err(_) => Ok(()),
    }
}

/// Checks that NetworkPolicies expose only client ports.
fn check_exposed_ports(release: &Release) -> Result<()> {
    let unrelated_pod = release.testbed.network.add_pod("stranger")?;
    // Port 10912 is the brokers' replication port.
    for (component, port, should_connect) in
        [("broker", 10911, true), ("broker", 10912, false), ("controller", 9878, false), ("namesrv", 9876, true)]
    {
        let address = release.pod_address(component, port)?;
        let response = unrelated_pod.in_namespace(|| TcpStream::connect_timeout(&address, Duration::from_secs(2)))?;
        ensure!(response.is_ok() == should_connect, "a stranger who dials {port} of {component}: {response:?}");
    }
    Ok(())
}

/// The components and ports to which clients connect over TLS.
const TLS_SERVER_PORTS: [(&str, u16); 4] = [("broker", 10911), ("namesrv", 9876), ("proxy", 8081), ("proxy", 30080)];

/// Puts a new certificate into the Secret, and waits until the kubelet has updated every server's files.
pub fn install_certificate(release: &Release, secret_data: &Value) -> Result<()> {
    let files = json!({"tls.crt": secret_data["tls.crt"], "tls.key": secret_data["tls.key"]});
    release.update_secret(TLS_SECRET_NAME, &files)?;
    for pod in ["broker", "namesrv", "proxy"].iter().flat_map(|component| release.pods(component)) {
        let dir = pod.snapshot().volumes.get("certificate").cloned().context("a server without a certificate")?;
        wait_for(&format!("new certificate in {}", pod.name), 2 * WAIT_TIMEOUT, || {
            Ok((files["tls.key"] == std::fs::read_to_string(dir.join("tls.key"))?).then_some(()))
        })?;
    }
    Ok(())
}

/// Checks that plaintext is rejected, installs a new certificate, and waits until every server presents it.
fn check_certificate_renewal(release: &Release, secret_data: &Value) -> Result<()> {
    let client = release.testbed.network.add_pod("renewal")?;
    let mut addresses = Vec::new();
    for (component, port) in TLS_SERVER_PORTS {
        addresses.push(release.pod_address(component, port)?);
    }
    for address in &addresses {
        let response = client
            .in_namespace(|| Request::new(RequestCode::ClusterInfo).send_plaintext(*address, Duration::from_secs(3)))?;
        // `Ok(None)` means that the server closed the connection without a response.
        ensure!(matches!(response, Ok(None)), "{address} does not hang up on who comes without TLS: {response:?}");
    }
    install_certificate(release, secret_data)?;
    let expected = secret_data["tls.crt"].as_str().unwrap_or_default();
    for address in addresses {
        wait_for(&format!("renewed certificate at {address}"), WAIT_TIMEOUT, || {
            let presented = client.in_namespace(|| authority::presented_certificate(address))?;
            Ok(presented.is_ok_and(|presented| presented == expected).then_some(()))
        })?;
    }
    Ok(())
}

/// Runs a command in the toolbox Pod, and retries until its output contains `success`. Returns that output.
pub fn run_in_toolbox(release: &Release, command: &str) -> Result<String> {
    wait_for("toolbox in which mqadmin works", WAIT_TIMEOUT, || {
        let handle = release.pods("toolbox").first().and_then(|pod| pod.snapshot().exec_handle);
        let args: Vec<String> = command.split(' ').map(str::to_owned).collect();
        let Some(mut exec) = handle.and_then(|handle| handle.exec(&args)) else { return Ok(None) };
        let printed = String::from_utf8_lossy(&capture_stdout(&mut exec)?).into_owned();
        Ok(printed.contains("success").then_some(printed))
    })
}

/// Checks that a broker recreates its ACL users after its store is emptied. RocketMQ does not replicate ACL users.
fn check_acl_after_wipe(release: &Release, authority: &CertificateAuthority) -> Result<()> {
    let pod = faults::kill_master(release, BROKER_GROUP)?;
    let store = pod.snapshot().volumes.get("store").cloned().context("a broker without a store")?;
    store_emptied::empty_directory(&store)?;
    log_progress(&format!("the store of {} is empty", pod.name));
    pod.allow_restart();
    faults::await_full_group(release)?;
    // Kill masters until the emptied broker is elected. The group has only two other brokers.
    let mut killed_masters = Vec::new();
    let master_name = || faults::await_master(release, BROKER_GROUP).map(|(_, master)| master.name.clone());
    while master_name()? != pod.name {
        ensure!(killed_masters.len() < 2, "{} is not elected", pod.name);
        killed_masters.push(faults::kill_master(release, BROKER_GROUP)?);
        if killed_masters.len() == 1 {
            // Only an in-sync replica can be elected.
            faults::await_healthy(release, BROKER_GROUP, BROKERS_PER_GROUP - 1)?;
        }
    }
    for killed in &killed_masters {
        killed.allow_restart();
    }
    faults::await_full_group(release)?;
    run_clients(release, authority, "orders-second", ORDERS_PASSWORD)
}

/// Runs the commands from docs/accounts.md that change rules and passwords.
fn check_acl_changes(release: &Release, authority: &CertificateAuthority) -> Result<()> {
    let page = std::fs::read_to_string(release.testbed.tools.project.join("docs/accounts.md"))?;
    let block = casebook::markdown::blocks_after(&page, "<!-- runs: rules -->")
        .pop()
        .context("no such commands in docs/accounts.md")?;
    for line in block.lines() {
        // Each line is a `kubectl exec` call. Run the command that follows `--`.
        let (_, command) = line.split_once(" -- ").with_context(|| format!("not for the toolbox: {line}"))?;
        run_in_toolbox(release, command)?;
    }
    // The commands have changed the password, so the old one must be rejected and the new one must work.
    let rejected = new_sample_run(release, authority, "orders-old", ORDERS_PASSWORD).expect_rejection("java", TOPIC);
    Assertion::Accounts.label_error(rejected)?;
    run_clients(release, authority, "orders-third", "NEW-PASSWORD")
}
