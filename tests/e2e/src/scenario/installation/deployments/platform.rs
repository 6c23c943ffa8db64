//! A cluster with the settings of docs/platform.md: a real Gateway, JSON logs, declared ports and an autoscaler.

use std::collections::BTreeSet;
use std::io::Write;
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::{documented_values, traefik};
use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready};
use crate::scenario::shell::Shell;
use crate::scenario::traffic::Traffic;
use crate::scenario::{ROCKETMQ_5, Scenario, faults, installation::topics};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "platform",
    description: "gRPC clients pass Traefik's Gateway; Services declare every port that Pods connect to; logs are \
            JSON during a failover; an autoscaler takes over without a drop",
    tools: &[ROCKETMQ_5, Tool::GoProducers, Tool::Traefik],
    run,
};

pub const VERSION_4: Scenario = Scenario {
    name: "platform-4",
    description: "on RocketMQ 4.9, Services declare every port that Pods connect to, and logs are JSON",
    tools: &[],
    run: |harness, measured| {
        let arguments = ["--set", "mode=dledger,logs.format=json", "--set", OPEN];
        let release = Release::install(&harness.testbed, "platform-4", &arguments)?;
        await_cluster_ready(&release, measured)?;
        check_failover(&release, measured)?;
        harness.delete_release(&release)
    },
};

const PAGE: &str = "docs/platform.md";

/// The lines that RocketMQ prints without its logger, as the manual lists them.
const PLAIN_TEXTS: [&str; 2] = ["boot success", "properties file OK"];

/// The JVM and the simulated container runtime print these.
const FOREIGN_LINES: [&str; 2] = ["NOTE: Picked up", "unshare: "];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // Earlier scenarios may have left logs under this namespace, which the documented command names.
    for entry in std::fs::read_dir(harness.testbed.kubelet.log_dir())?.flatten() {
        if entry.file_name().to_string_lossy().starts_with("mq_") {
            std::fs::remove_file(entry.path())?;
        }
    }
    let values = documented_values(&harness.testbed, PAGE, "gateway")?;
    let settings = format!(
        "logs.format=json,commonLabels.team=shop,ipFamilyPolicy=PreferDualStack,proxy.replicas=1,\
         proxy.gateway.host={},topics[0].name={}",
        traefik::HOST,
        traefik::TOPIC
    );
    let release = Release::install(&harness.testbed, "mq", &["-f", &values, "--set", &settings])?;
    await_cluster_ready(&release, measured)?;
    topics::await_topics_created(&release)?;
    faults::await_all_rollouts(&release)?;
    traefik::check_routes(&release, measured)?;
    check_failover(&release, measured)?;
    check_autoscaling(&release)?;
    harness.delete_release(&release)
}

fn check_failover(release: &Release, measured: &mut Measurements) -> Result<()> {
    let mut traffic = Traffic::start_in_cluster(release)?;
    check_declared_ports(release, measured)?;
    traffic.record_fault("kill -9 of the master")?;
    let master = faults::kill_master(release, BROKER_GROUP)?;
    traffic.await_acknowledgements()?;
    master.allow_restart();
    faults::await_full_group(release)?;
    traffic.verify(measured)?;
    // The servers log an exception that quotes this header.
    let header = "{\"code\":\"a \\\" b\u{1}\n\t主题";
    let length = u32::try_from(header.len())?;
    let frame = [&(length + 4).to_be_bytes(), &length.to_be_bytes(), header.as_bytes()].concat();
    for (component, port) in [("namesrv", 9876), ("broker", 10911)] {
        TcpStream::connect(release.pod_address(component, port)?)?.write_all(&frame)?;
    }
    std::thread::sleep(Duration::from_secs(3));
    check_logs(release, measured)
}

fn check_logs(release: &Release, measured: &mut Measurements) -> Result<()> {
    for component in ["namesrv", "controller", "broker", "proxy", "topics"] {
        let (mut events, mut traces, mut plain) = (0, 0, 0);
        let log = release.pod_logs(&format!("rocketmq-{component}"));
        for line in
            log.lines().filter(|line| !line.is_empty() && !FOREIGN_LINES.iter().any(|start| line.starts_with(start)))
        {
            let Ok(event) = serde_json::from_str::<Value>(line) else {
                let has_agent = component == "proxy" || (component == "broker" && release.version().starts_with('5'));
                ensure!(!has_agent && PLAIN_TEXTS.iter().any(|text| line.contains(text)), "{component}: {line}");
                plain += 1;
                continue;
            };
            ensure!(["time", "level", "logger", "message"].iter().all(|key| event[key].is_string()), "{line}");
            events += 1;
            traces += usize::from(event["exception"].as_str().is_some_and(|trace| trace.contains("\n\tat ")));
        }
        ensure!(traces > 0 || !["namesrv", "broker"].contains(&component), "{component} logged no stack trace");
        measured.notes.push(format!("{component}: {events} JSON lines, {traces} with a stack trace, {plain} plain"));
    }
    Ok(())
}

/// Compares the connections that each server has accepted from the cluster's Pods with the Services that select it.
fn check_declared_ports(release: &Release, measured: &mut Measurements) -> Result<()> {
    let pods = release.testbed.kubelet.pods(&release.namespace);
    let addresses: Vec<Ipv4Addr> = pods.iter().filter_map(|pod| pod.snapshot().address).collect();
    let mut used = BTreeSet::new();
    for pod in pods.iter().filter(|pod| pod.snapshot().is_ready) {
        let live = release.testbed.client().get_live(&pod.object_reference())?;
        let labels = &live["metadata"]["labels"];
        let read = |name: &str| std::fs::read_to_string(format!("/proc/thread-self/net/{name}")).unwrap_or_default();
        let sockets = pod.host()?.in_namespace(|| read("tcp") + &read("tcp6"))?;
        for port in accepted_ports(&sockets, &addresses) {
            let is_declared = release.objects.iter().filter(|object| object["kind"] == "Service").any(|service| {
                let mut selector = service["spec"]["selector"].as_object().into_iter().flatten();
                let mut ports = service["spec"]["ports"].as_array().into_iter().flatten();
                selector.all(|(key, value)| labels[key] == *value) && ports.any(|entry| entry["targetPort"] == port)
            });
            ensure!(is_declared, "no Service declares port {port} of {}", pod.name);
            used.insert(port);
        }
    }
    ensure!(used.len() >= 3, "only these ports have connections: {used:?}");
    measured.notes.push(format!("Pods connect to each other on {used:?}, all declared"));
    Ok(())
}

/// Returns the listening ports that have a connection from one of `peers`. `table` has the format of /proc/net/tcp.
fn accepted_ports(table: &str, peers: &[Ipv4Addr]) -> BTreeSet<u16> {
    const LISTENING: &str = "0A";
    let (mut listening, mut connected) = (BTreeSet::new(), BTreeSet::new());
    let peers: Vec<String> = peers.iter().map(|peer| format!("{:08X}:", u32::from_le_bytes(peer.octets()))).collect();
    for line in table.lines() {
        let [_, local, remote, state, ..] = line.split_whitespace().collect::<Vec<_>>()[..] else { continue };
        let Some(Ok(port)) = local.split_once(':').map(|(_, port)| u16::from_str_radix(port, 16)) else { continue };
        if state == LISTENING {
            listening.insert(port);
        } else if peers.iter().any(|peer| remote.contains(peer)) {
            connected.insert(port);
        }
    }
    &listening & &connected
}

/// The test cluster runs no autoscaler controller, so a drop would last.
fn check_autoscaling(release: &Release) -> Result<()> {
    let scaled = release.upgrade(&["--set", "proxy.replicas=2"])?;
    Shell::new(&release.testbed, "autoscaling", &[])?.run_step(PAGE, "step: hand-over")?;
    scaled.upgrade(&["--set", "proxy.autoscaling.maxReplicas=4"])?;
    let deployment = release.testbed.client().get("apps/v1", "Deployment", Some("mq"), "rocketmq-proxy")?;
    let replicas = deployment["spec"]["replicas"].as_u64().context("a Deployment without replicas")?;
    ensure!(replicas == 2, "the Deployment has {replicas} replicas");
    Ok(())
}
