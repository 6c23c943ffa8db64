//! Applies the default ACL to a running open cluster of rmq 15b44d42, and then enables ACL in steps.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::credentials::{ANONYMOUS, Credentials};
use crate::helm::parse_objects;
use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::remoting::{Request, RequestCode};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready, check_smoke_test, log_note};
use crate::scenario::security::accounts::check_anonymous_rejected;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{
    ROCKETMQ_5, Scenario, aging, durability::controllers, faults, installation::topics, upgrades::upgrade,
};
use crate::testbed::BROKERS_PER_GROUP;

pub const SCENARIO: Scenario = Scenario {
    name: "upgraded-careless",
    description: "the default ACL is applied to an open cluster with a proxy: the rollout stops, no client is locked \
            out, and ACL is then enabled in steps",
    tools: &[ROCKETMQ_5],
    run,
};

const OLD_MANIFESTS: &str = "tests/e2e/released/chaos-15b44d42.yaml";
const NAMESPACE: &str = "chaos";
/// The values that the old manifests were rendered with, besides chaos.yaml and those of [`aging`].
const SETTINGS: &str =
    "proxy.replicas=1,broker.jvm.direct=null,broker.jvm.heap=384Mi,broker.resources.limits.memory=8Gi";

const CHOICES: [&str; 2] = ["acl.enabled: false", "acl.enforce: false"];
const TIMEOUT: Duration = Duration::from_mins(5);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let (testbed, aging) = (&harness.testbed, aging::arguments());
    let mut arguments = vec!["-f", "tests/e2e/values/chaos.yaml", "--set", SETTINGS, "--set", upgrade::PIN];
    arguments.extend(aging.iter().map(String::as_str));
    let release = Release::prepare(testbed, NAMESPACE, &arguments, |_| Ok(()))?;
    let manifests = fs::read_to_string(testbed.tools.project.join(OLD_MANIFESTS))?;
    let old = Release::from_objects(testbed, NAMESPACE, parse_objects(testbed, NAMESPACE, &manifests)?);
    Assertion::ApiServer.label_error(old.apply(&old.objects))?;
    await_cluster_ready(&old, measured)?;
    topics::await_topics_created(&old)?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&old))?;

    let mut clients = start_clients(&release, ANONYMOUS, ["normal", "ordered"])?;
    inject(&mut clients, "the new defaults are applied", || {
        Assertion::ApiServer.label_error(release.apply(&release.objects))?;
        Assertion::Rollout.label_error(await_stopped_rollouts(&release, 1))?;
        Assertion::Rollout.label_error(faults::await_rollout(&release, "controller"))
    })?;
    inject(&mut clients, "the new broker is elected", || elect_new_broker(&release))?;
    inject(&mut clients, "the old master, name server and proxy restart", || restart_old_pods(&release))?;
    inject(&mut clients, "a new broker is elected again", || elect_new_broker(&release))?;
    let stopped = Assertion::Rollout.label_error(await_stopped_rollouts(&release, 2))?;

    inject(&mut clients, "acl.enforce: false", || roll_out(&release, &["--set", "acl.enforce=false"], &stopped))?;
    verify(clients, "without a password", measured)?;
    let mut clients = start_clients(&release, release.application_credentials()?, ["retried", "lite-pull"])?;
    inject(&mut clients, "ACL is enforced", || roll_out(&release, &[], &[]))?;
    verify(clients, "with the generated password", measured)?;
    Assertion::Accounts.label_error(check_anonymous_rejected(&release))?;
    check_smoke_test(&release)?;
    harness.delete_release(&release)
}

/// Starts a direct client, and one that uses the proxy.
fn start_clients<'a>(release: &'a Release, credentials: Credentials, topics: [&str; 2]) -> Result<Vec<Traffic<'a>>> {
    let proxy = ClientKind::Authenticated { name_servers: "rocketmq-proxy:8080".to_owned(), credentials };
    let mut clients = Vec::new();
    for (kind, topic) in [ClientKind::direct_user(release, credentials), proxy].iter().zip(topics) {
        let client = Traffic::connect_to_topic(release, topic, kind)?;
        client.await_first_message()?;
        clients.push(client.start_workload()?);
    }
    clients.iter().try_for_each(Traffic::await_acknowledgements)?;
    Ok(clients)
}

/// Runs `action`, after which every client must still send.
fn inject(clients: &mut [Traffic], name: &str, action: impl FnOnce() -> Result<()>) -> Result<()> {
    clients.iter_mut().try_for_each(|client| client.record_fault(name))?;
    action()?;
    clients.iter().try_for_each(Traffic::await_acknowledgements)
}

fn verify(clients: Vec<Traffic>, state: &str, measured: &mut Measurements) -> Result<()> {
    for (client, route) in clients.into_iter().zip(["directly", "through the proxy"]) {
        client.verify(measured)?;
        log_note(measured, format!("{route}, {state}: {} messages, none lost", measured.acknowledged.unwrap_or(0)));
    }
    Ok(())
}

/// Waits until one proxy, and `count` name servers and brokers, are new and log both choices.
/// Fails if one of them is ever ready.
fn await_stopped_rollouts(release: &Release, count: usize) -> Result<Vec<Arc<PodHandle>>> {
    let expected = [("namesrv", count), ("broker", count), ("proxy", 1)];
    let mut stopped: Vec<Arc<PodHandle>> = Vec::new();
    let result = wait_for("stopped rollouts", TIMEOUT, || {
        release.testbed.kubelet.ensure_no_failures()?;
        stopped.clear();
        for pod in expected.iter().flat_map(|(component, _)| new_pods(release, component)) {
            ensure!(!pod.snapshot().is_ready, "{} enforces ACL", pod.name);
            let log = release.pod_logs(&pod.name);
            if CHOICES.iter().all(|choice| log.contains(choice)) {
                stopped.push(pod);
            }
        }
        std::thread::sleep(Duration::from_secs(1));
        let found = |component: &str| stopped.iter().filter(|pod| pod.name.contains(component)).count();
        Ok(expected.iter().all(|(component, count)| found(component) == *count).then_some(()))
    });
    let names: Vec<&str> = stopped.iter().map(|pod| pod.name.as_str()).collect();
    result.with_context(|| format!("{names:?} have stopped"))?;
    Ok(stopped)
}

fn new_pods(release: &Release, component: &str) -> Vec<Arc<PodHandle>> {
    let mut pods = release.pods(component);
    pods.retain(|pod| {
        let live = release.testbed.client().get_live(&pod.object_reference());
        live.is_ok_and(|live| live["metadata"]["labels"]["rmq.dev/acl"] == "enforced")
    });
    pods
}

/// Waits until all brokers are in sync and an old one is the master. Returns that Pod and the epoch.
fn await_old_master(release: &Release) -> Result<(Arc<PodHandle>, u64)> {
    let found = wait_for("an old master with two replicas", TIMEOUT, || {
        let state = controllers::group_state(release, BROKER_GROUP).unwrap_or_default();
        let master = state.master_address.as_ref().and_then(|address| release.pod_advertising(address).ok());
        let master = master.filter(|master| new_pods(release, "broker").iter().all(|new| new.uid != master.uid));
        Ok(master.filter(|_| state.in_sync_replicas.len() == BROKERS_PER_GROUP).map(|pod| (pod, state.master_epoch)))
    });
    Assertion::OneMaster.label_error(found)
}

/// Elects a new broker, as the controllers may after a failure. It must serve no client, and must switch over.
fn elect_new_broker(release: &Release) -> Result<()> {
    let (_, epoch) = await_old_master(release)?;
    let address = release.advertised_address(&*release.pod("rocketmq-broker-2")?)?;
    let socket = release.with_admin_client(|cluster| cluster.resolve_address(&address))?;
    let response = Request::new(RequestCode::BrokerRuntime).send(socket, TIMEOUT).map(drop);
    let is_unavailable = response.as_ref().is_err_and(|error| format!("{error:#}").contains("only replicates"));
    Assertion::Accounts.check(is_unavailable, || format!("{address} responds to a client with {response:?}"))?;

    controllers::request_election(release, BROKER_GROUP, &address)?;
    let (_, new_epoch) = await_old_master(release)?;
    Assertion::OneMaster.check(new_epoch >= epoch + 2, || format!("{address} was not elected after epoch {epoch}"))
}

/// The broker and the name server return with the new template. The proxy returns with the old one.
fn restart_old_pods(release: &Release) -> Result<()> {
    let delete = |pod: &PodHandle| release.testbed.client().delete(&pod.object_reference(), &json!({}));
    let (master, _) = await_old_master(release)?;
    delete(&master)?;
    delete(&*release.pod("rocketmq-namesrv-0")?)?;
    Assertion::Rollout.label_error(await_stopped_rollouts(release, 2))?;
    await_old_master(release)?;

    let ready_proxy = || release.pods("proxy").into_iter().find(|pod| pod.snapshot().is_ready && !pod.is_deleted());
    let old = ready_proxy().context("no proxy is ready")?;
    delete(&old)?;
    let replaced =
        wait_for("replacement of the old proxy", TIMEOUT, || Ok(ready_proxy().filter(|new| new.uid != old.uid)));
    Assertion::Ready.label_error(replaced).map(drop)
}

/// Applies the values, and then deletes the `stopped` Pods, as their message says.
fn roll_out(release: &Release, arguments: &[&str], stopped: &[Arc<PodHandle>]) -> Result<()> {
    let applied = Assertion::ApiServer.label_error(release.upgrade(arguments))?;
    stopped.iter().try_for_each(|pod| release.testbed.client().delete(&pod.object_reference(), &json!({})))?;
    Assertion::Rollout.label_error(faults::await_all_rollouts(&applied))?;
    faults::await_full_group(&applied)
}
