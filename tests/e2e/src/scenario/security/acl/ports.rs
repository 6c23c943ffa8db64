//! Tests the ports that have no ACL of their own. No NetworkPolicy is rendered, so only the servers can reject a Pod.

use std::io::{Read, Write};
use std::net::{IpAddr, Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::helm::parse_objects;
use crate::network::Host;
use crate::process::wait_for;
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::Cluster;
use crate::rocketmq::remoting::{ErrorResponse, Request, RequestCode};
use crate::scenario::durability::controllers::{CLUSTER_NAME, CONTROLLER_PORT, group_state, leader_controller};
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_groups, check_smoke_test};
use crate::scenario::security::accounts::add_password_secrets;
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status, upgrades::upgrade};
use crate::testbed::BROKERS_PER_GROUP;

pub const UPGRADED: Scenario = Scenario {
    name: "acl-ports",
    description: "a Pod without credentials can change routes, elect and replicate on 15b44d42, and cannot after the \
            upgrade",
    tools: &[ROCKETMQ_5],
    run: run_upgrade,
};

pub const MODES: Scenario = Scenario {
    name: "acl-ports-modes",
    description: "the internal ports are closed in every other mode, also to a relay in the server's Pod, and open to the cluster's own Pods",
    run: run_modes,
    ..UPGRADED
};

pub const GUESTS: Scenario = Scenario {
    name: "acl-guests",
    description: "shared name servers stay open until the values list their guests, and admit no other cluster",
    run: run_guests,
    ..UPGRADED
};

pub(super) const ACL: &str =
    "acl.enabled=true,acl.adminSecret=rocketmq-admin,networkPolicy.enabled=false,console.enabled=false";
const TIMEOUT: Duration = Duration::from_secs(5);
const ROUTE_TIMEOUT: Duration = Duration::from_mins(2);

/// What a replica sends first: its offset, or in controller mode a handshake with its broker ID.
const FIRST_OFFSET: &[u8] = &[0; 8];
const HANDSHAKE: &[u8] = &[0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 99];

/// Tries every attack from `source`, and fails unless all of them get through, or none does.
fn ensure_access(release: &Release, source: &Host, mode: &str, is_open: bool) -> Result<()> {
    ensure_access_by(release, source, &Ok, mode, is_open)
}

/// Starts a TCP relay for one connection in the Pod of `server`, and returns its address. A mesh's proxy connects to the
/// Pod's own address, and port forwarding to the loopback address.
fn relay(release: &Release, server: SocketAddr, uses_loopback: bool) -> Result<SocketAddr> {
    let pods = release.testbed.kubelet.pods(&release.namespace);
    let pod = pods.iter().find(|pod| pod.snapshot().address.map(IpAddr::from) == Some(server.ip()));
    let upstream = if uses_loopback { SocketAddr::new(Ipv4Addr::LOCALHOST.into(), server.port()) } else { server };
    let open = || anyhow::Ok((TcpListener::bind((server.ip(), 0))?, TcpStream::connect(upstream)?));
    let (listener, upstream) = pod.context("no Pod has the server's address")?.host()?.in_namespace(open)??;
    let address = listener.local_addr()?;
    thread::spawn(move || -> std::io::Result<()> {
        let (client, _) = listener.accept()?;
        let pipe =
            |mut from: &TcpStream, mut to: &TcpStream| (std::io::copy(&mut from, &mut to), to.shutdown(Shutdown::Both));
        thread::scope(|scope| drop((scope.spawn(|| pipe(&client, &upstream)), pipe(&upstream, &client))));
        Ok(())
    });
    Ok(address)
}

/// `route` gives the address by which a server is reached.
fn ensure_access_by(
    release: &Release,
    source: &Host,
    route: &dyn Fn(SocketAddr) -> Result<SocketAddr>,
    mode: &str,
    is_open: bool,
) -> Result<()> {
    let name_server = release.pod_address("namesrv", NAME_SERVER_PORT)?;
    let broker = |code| {
        Request::new(code)
            .with_field("clusterName", CLUSTER_NAME)
            .with_field("brokerName", "false-broker")
            .with_field("brokerAddr", "192.0.2.1:10911")
            .with_field("haServerAddr", "192.0.2.1:10912")
            .with_field("brokerId", 0)
    };
    let entry = Request::new(RequestCode::PutKeyValue).with_field("namespace", "lives").with_field("key", "k");
    let entry = entry.with_field("value", "v");
    let mut requests = vec![
        ("register a broker", name_server, broker(RequestCode::RegisterBroker)),
        ("change a route", name_server, broker(RequestCode::WipeWritePermission)),
        ("write an entry", name_server, entry.clone()),
        ("claim a member's address", name_server, entry.claiming_source("127.0.0.1")),
    ];
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let master = master.snapshot().address.context("no address")?;
    if mode == "controller" {
        // The leader rejects an election in an unknown group, which shows that it has read the request.
        let election = broker(RequestCode::ElectMaster).with_field("designateElect", true).with_field("invokeTime", 0);
        let controller = if release.pods("controller").is_empty() {
            release.pod_address("namesrv", CONTROLLER_PORT)?
        } else {
            leader_controller(release)?.0
        };
        requests.push(("start an election", controller, election));
    }
    let mut attempts = Vec::new();
    if mode == "dledger" {
        let request = Request::new(RequestCode::RaftMetadata).with_body(b"{}".to_vec());
        requests.push(("use Raft", SocketAddr::new(master.into(), 40911), request));
    } else if mode != "standalone" || !is_open {
        let greeting = if mode == "controller" { HANDSHAKE } else { FIRST_OFFSET };
        let address = route(SocketAddr::new(master.into(), 10912))?;
        attempts.push(("replicate", source.in_namespace(|| replicates(address, greeting))??));
    }
    for (name, address, request) in requests {
        let address = route(address)?;
        let is_admitted = match source.in_namespace(|| request.send(address, TIMEOUT))? {
            Ok(_) => true,
            Err(error) if ErrorResponse::is_denial(&error) => false,
            // Neither request has a response with the code 0: DLedger reports success as 200.
            Err(error)
                if error.is::<ErrorResponse>()
                    && matches!(request.code(), RequestCode::ElectMaster | RequestCode::RaftMetadata) =>
            {
                true
            }
            Err(error) => return Err(error.context(name)),
        };
        attempts.push((name, is_admitted));
    }
    source.in_namespace(|| Request::new(RequestCode::ClusterInfo).send(name_server, TIMEOUT))??;
    Assertion::Accounts.check(attempts.iter().all(|(_, is_admitted)| *is_admitted == is_open), || {
        format!("in {mode} mode, expected {is_open} for each of {attempts:?}")
    })
}

/// Returns true if the broker sends anything, and false if it closes the connection.
fn replicates(broker: SocketAddr, greeting: &[u8]) -> Result<bool> {
    let mut stream = TcpStream::connect_timeout(&broker, TIMEOUT)?;
    stream.set_read_timeout(Some(3 * TIMEOUT))?;
    match stream.write_all(greeting).and_then(|()| stream.read(&mut [0])) {
        Err(error) if error.kind() == std::io::ErrorKind::ConnectionReset => Ok(false),
        count => Ok(count? > 0),
    }
}

fn run_upgrade(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let release = Release::prepare(testbed, "synced", &["-f", "tests/e2e/values/acl-replicated.yaml"], |_| Ok(()))?;
    add_password_secrets(&release)?;
    let old = std::fs::read_to_string(testbed.tools.project.join("tests/e2e/released/acl-provider.yaml"))?;
    let old = Release::from_objects(testbed, "synced", parse_objects(testbed, "synced", &old)?);
    old.apply(&old.objects)?;
    await_groups(&old, &[BROKER_GROUP], BROKERS_PER_GROUP, measured)?;
    faults::await_all_rollouts(&old)?;
    let stranger = testbed.network.add_pod("stranger")?;
    ensure_access(&old, &stranger, "controller", true)?;

    let release = release.upgrade(&["--set", upgrade::PIN, "--set", "networkPolicy.enabled=false"])?;
    faults::await_all_rollouts(&release)?;
    faults::await_full_group(&release)?;
    ensure_access(&release, &stranger, "controller", false)?;
    ensure!(group_state(&release, BROKER_GROUP)?.in_sync_replicas.len() == BROKERS_PER_GROUP, "a replica is missing");
    status::expect_healthy(&release, measured)?;
    harness.delete_release(&release)
}

fn run_modes(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let stranger = harness.testbed.network.add_pod("stranger")?;
    for (mode, settings, brokers) in [
        ("controller", "controller.placement=namesrv", 3),
        ("standalone", "namesrv.replicas=1", 1),
        ("replicated", "namesrv.replicas=1,broker.replicas=2", 2),
        ("dledger", "namesrv.replicas=1,version=5.5.0,acceptKnownDataLoss=true", 3),
    ] {
        let settings = format!("{ACL},mode={mode},{settings}");
        let release = Release::prepare(&harness.testbed, mode, &["--set", &settings], |_| Ok(()))?;
        add_password_secrets(&release)?;
        let release = release.upgrade(&[])?;
        await_groups(&release, &[BROKER_GROUP], brokers, measured)?;
        check_smoke_test(&release)?;
        ensure_access(&release, &stranger, mode, false)?;
        for uses_loopback in [false, true] {
            ensure_access_by(&release, &stranger, &|server| relay(&release, server, uses_loopback), mode, false)?;
        }
        let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
        let member = release.pods("broker").into_iter().find(|pod| pod.name != master.name).unwrap_or(master);
        ensure_access(&release, &*member.host()?, mode, true)?;
        harness.delete_release(&release)?;
    }
    Ok(())
}

fn run_guests(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let settings = format!("{ACL},mode=standalone,acl.enforce=false,namesrv.replicas=2");
    let host = Release::prepare(&harness.testbed, "mq", &["--set", &settings], |_| Ok(()))?;
    add_password_secrets(&host)?;
    let host = host.upgrade(&[])?;
    await_groups(&host, &[BROKER_GROUP], 1, measured)?;
    let join = |pod| format!("namesrv.join[{pod}]=rocketmq-namesrv-{pod}.rocketmq-namesrv-headless.mq.svc:9876");
    let settings =
        "mode=standalone,console.enabled=false,clusterName=billing,namesrv.replicas=0,topics[0].name=invoices";
    let mut guest = Release::prepare(&harness.testbed, "billing", &[], |_| Ok(()))?;
    guest.name = "billing";
    let guest = guest.upgrade(&["--set", &format!("{OPEN},{settings},{},{}", join(0), join(1))])?;
    await_guest_routes(&host, 2)?;
    faults::await_all_rollouts(&host)?;

    let host = host.upgrade(&["--set", "acl.enforce=true"])?;
    await_name_server_log(&host, "List them in namesrv.guests")?;
    await_guest_routes(&host, 1)?;

    let listed = host.upgrade(&["--set", "namesrv.guests[0]=billing-members.billing.svc.cluster.local"])?;
    faults::await_all_rollouts(&listed)?;
    await_guest_routes(&listed, 2)?;
    check_smoke_test(&guest)?;

    let host = host.upgrade(&[])?;
    faults::await_all_rollouts(&host)?;
    await_name_server_log(&host, "denied request 103")?;
    await_guest_routes(&host, 0)?;

    // The same administrator needs no entry.
    add_password_secrets(&guest)?;
    faults::await_all_rollouts(&guest.upgrade(&["--set", ACL, "--set", "acl.enforce=false"])?)?;
    let guest = guest.upgrade(&["--set", ACL])?;
    await_guest_routes(&host, 2)?;
    harness.delete_release(&guest)?;
    harness.delete_release(&host)
}

fn await_name_server_log(host: &Release, text: &str) -> Result<()> {
    wait_for(text, ROUTE_TIMEOUT, || Ok(host.pod_logs("rocketmq-namesrv").contains(text).then_some(())))
}

/// Waits until exactly `count` name servers have a route to the guest's topic.
fn await_guest_routes(host: &Release, count: usize) -> Result<()> {
    wait_for(&format!("the guest's route on {count} name servers"), ROUTE_TIMEOUT, || {
        let addresses = host.pods("namesrv").into_iter().filter_map(|pod| pod.snapshot().address);
        let routes = addresses.map(|ip| Cluster::topic_route(SocketAddr::new(ip.into(), NAME_SERVER_PORT), "invoices"));
        Ok((routes.flatten().filter(|route| !route.is_empty()).count() == count).then_some(()))
    })
}
