//! Runs examples/production.yaml, with the certificate that the commands of docs/security.md create.

use std::net::TcpStream;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::accounts::{TOPIC, install_certificate, render_certificate};
use crate::credentials::Credentials;
use crate::network::Host;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::authority::CertificateAuthority;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, check_smoke_test};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics, observability::status};
use crate::testbed::{NODES, Testbed};

pub const SCENARIO: Scenario = Scenario {
    name: "production",
    description: "examples/production.yaml: only listed namespaces connect, a failover loses no message, and the \
            components reject a certificate from another CA",
    tools: &[ROCKETMQ_5],
    run,
};

/// The test client uses two consumer groups of its own.
pub const ARGUMENTS: [&str; 4] = ["-f", "examples/production.yaml", "--set", "acl.users[0].rules[1].group=*"];

const TIMEOUT: Duration = Duration::from_mins(2);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let (release, guide) = prepare(testbed, &[])?;
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&release))?;
    check_smoke_test(&release)?;

    let mut traffic = connect(&release, &guide)?.start_workload()?;
    Assertion::NetworkPolicy.label_error(check_other_namespaces(&release))?;
    traffic.await_acknowledgements()?;
    traffic.record_fault("kill -9 of the master")?;
    faults::kill_master(&release, BROKER_GROUP)?.allow_restart();
    traffic.await_acknowledgements()?;
    faults::await_full_group(&release)?;
    status::expect_healthy(&release, measured)?;
    traffic.verify(measured)?;
    Assertion::Tls.label_error(check_other_ca_rejected(&release))?;
    testbed.delete_namespaces()?;
    testbed.restore_nodes()
}

/// Labels the nodes, and creates the namespace and the TLS Secret. Does not apply the manifests.
pub fn prepare<'a>(testbed: &'a Arc<Testbed>, extra_args: &[&str]) -> Result<(Release, GuideSession<'a>)> {
    for (node, _) in NODES {
        testbed.set_zone(node, Some(&format!("zone-of-{node}")))?;
    }
    let release = Release::prepare(testbed, NAMESPACE, &[&ARGUMENTS, extra_args].concat(), |_| Ok(()))?;
    let guide = GuideSession::open(testbed, "docs/security.md")?;
    guide.run_steps(&["certificate"])?;
    Ok((release, guide))
}

/// Starts an idle client of the ACL user `orders`, in a namespace that may connect.
pub fn connect<'a>(release: &'a Release, guide: &GuideSession) -> Result<Traffic<'a>> {
    let testbed = &release.testbed;
    let credentials = orders_credentials(release)?;
    let ca_bundle = std::fs::read_to_string(guide.shell.dir.join("ca.crt"))?;
    let traffic = Traffic::connect_to_topic(release, TOPIC, &ClientKind::Secured { credentials, ca_bundle })?;
    register_as_pod(testbed, &*traffic.host()?, "shop")?;
    traffic.await_first_message()?;
    Ok(traffic)
}

pub fn orders_credentials(release: &Release) -> Result<Credentials> {
    release.credentials_in("rocketmq-user-orders")?.context("the Job has not created the Secret of `orders`")
}

/// Creates a namespace with a Pod object that has the address of `host`, so that NetworkPolicies can select it.
fn register_as_pod(testbed: &Testbed, host: &Host, namespace: &str) -> Result<()> {
    testbed.create_privileged_namespace(namespace)?;
    let spec = json!({"schedulerName": "none", "containers": [{"name": "client", "image": "client"}]});
    let metadata = json!({"name": "client", "namespace": namespace});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec});
    // The namespace's default ServiceAccount may not exist yet.
    wait_for("client Pod", TIMEOUT, || Ok(testbed.client().create(&pod).ok()))?;
    testbed.client().patch(&pod, "/status", &json!({"status": {"podIP": host.address()}})).map(drop)
}

fn check_other_namespaces(release: &Release) -> Result<()> {
    for (namespace, may_use_proxies) in [("partners", true), ("unlisted", false)] {
        let host = release.testbed.network.add_pod(namespace)?;
        register_as_pod(&release.testbed, &host, namespace)?;
        for (component, port) in
            [("namesrv", 9876), ("broker", 10911), ("broker", 10909), ("proxy", 8080), ("proxy", 8081)]
        {
            let address = release.pod_address(component, port)?;
            let result = host.in_namespace(|| TcpStream::connect_timeout(&address, Duration::from_secs(2)))?;
            let should_connect = may_use_proxies && component == "proxy";
            ensure!(result.is_ok() == should_connect, "namespace {namespace} to {component}:{port}: {result:?}");
        }
        let metadata = json!({"name": "client", "namespace": namespace});
        release
            .testbed
            .client()
            .delete(&json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata}), &json!({}))?;
    }
    Ok(())
}

/// Gives the running servers a certificate from another CA. A restarted broker and its agent must both reject them.
fn check_other_ca_rejected(release: &Release) -> Result<()> {
    let other_ca = CertificateAuthority::new(&release.testbed.scratch, "foreign")?;
    install_certificate(release, &other_ca.sign(&render_certificate(release)?)?)?;
    let broker = release.pods("broker").into_iter().next().context("no broker")?;
    broker.kill();
    for text in ["rmq-agent: rejected the certificate", "PKIX path building failed"] {
        wait_for(&format!("`{text}` in the log"), TIMEOUT, || {
            Ok(release.pod_logs(&broker.name).contains(text).then_some(()))
        })?;
    }
    Ok(())
}
