//! ACL and TLS: clients fail without an ACL user, with a wrong password, without a matching rule, or with the wrong CA.

use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Map, Value, json};

use super::authority::{self, Authority};
use super::clients::{From, Printed};
use super::stage::{GROUP, Stage, boot, message_is_read};
use super::{Extent, FIVE, Scenario, faults, store_emptied, topics};
use crate::kubelet::pods::View;
use crate::process::{output, wait_for};
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::loose_json;
use crate::rocketmq::remoting::{Code, Request};
use crate::together;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "accounts",
    about: "ACL over TLS: a valid user produces and consumes; a wrong password, a topic without a rule, anonymous \
            access and plaintext are rejected; a certificate is renewed",
    extent: Extent::All,
    tools: &[FIVE, Tool::Clients],
    run: |stage, measured| {
        let (release, _) = sign_in(stage, measured)?;
        stage.end(&release)
    },
};

pub const CHANGED: Scenario = Scenario {
    name: "accounts-changed",
    about: "`accounts`, then on a master whose store was emptied, and after the ACL changes of docs/accounts.md",
    extent: Extent::All,
    run: |stage, measured| {
        let (release, authority) = sign_in(stage, measured)?;
        message_is_read(&release)?;
        emptied(&release, &authority)?;
        changed(&release, &authority)?;
        stage.end(&release)
    },
    ..SCENARIO
};

/// The topic that has an ACL rule in examples/accounts.yaml.
pub(super) const TOPIC: &str = "orders";
pub(super) const CERTIFICATE: &str = "rocketmq-tls";
const KNOWN: Duration = Duration::from_mins(1);

/// The name and password in the Secret `rocketmq-admin`.
pub(super) const ADMIN: [&str; 2] = ["admin", "R00t-of:all%evil"];

/// Boots a cluster with the Secrets that examples/accounts.yaml needs: passwords and a certificate.
pub(super) fn install(stage: &mut Stage, arguments: &[&str], measured: &mut Measured) -> Result<(Release, Authority)> {
    stage.spend()?;
    let release = Release::prepared(&stage.world, "mq", arguments, |_| Ok(()))?;
    let authority = Authority::new(&stage.world.scratch, "company")?;
    for (name, data) in [
        ("rocketmq-admin", json!({"username": ADMIN[0], "password": ADMIN[1]})),
        ("orders-account", json!({"password": "0rders"})),
        (CERTIFICATE, authority.sign(&certificate(&release)?)?),
    ] {
        release.add_secret(name, &data)?;
    }
    Assertion::ApiServer.holds_if(release.apply(&release.objects))?;
    boot(&release, measured)?;
    Ok((release, authority))
}

/// Installs the example, and checks that valid clients succeed and invalid ones are rejected.
pub(super) fn sign_in(stage: &mut Stage, measured: &mut Measured) -> Result<(Release, Authority)> {
    let (release, authority) = install(stage, &["-f", "examples/accounts.yaml"], measured)?;
    let certificate = certificate(&release)?;
    topics::made(&release)?;
    arrive(&release, &authority, "orders-first", "0rders")?;
    let printed = |secret_key| Printed { run: "orders-refused", ..printed(&release, &authority, "", secret_key) };
    let refused =
        printed("0rder").is_refused("java", TOPIC).and_then(|()| printed("0rders").is_refused("java", "payments"));
    Assertion::Accounts.holds_if(refused.and_then(|()| printed("0rder").is_refused("java-grpc", TOPIC)))?;
    Assertion::Accounts.holds_if(nobody_is_let_in(&release))?;
    Assertion::NetworkPolicy.holds_if(strangers_reach_clients_ports(&release))?;
    let foreign = Authority::new(&stage.world.scratch, "foreign")?;
    let fooled = Printed { run: "fooled", authority: Some(&foreign), ..printed("0rders") };
    let refused = together::each(["java", "python"], |language| fooled.is_refused(language, TOPIC));
    Assertion::Tls.holds_if(refused.map(drop))?;
    Assertion::Tls.holds_if(renewed(&release, &authority.sign(&certificate)?))?;
    arrive(&release, &authority, "orders-renewed", "0rders")?;
    Assertion::PositionsKept.holds_if(positions_are_copied(&release))?;
    Ok((release, authority))
}

/// Waits until every broker has persisted the same consumer offsets for the topic.
fn positions_are_copied(release: &Release) -> Result<()> {
    wait_for("the same positions on every broker", KNOWN, || {
        let tables = release.pods("broker").into_iter().map(|pod| positions(&pod.view()));
        let tables = tables.collect::<Result<Vec<_>>>()?;
        let first = tables.first().filter(|table| !table.is_empty());
        Ok(first.filter(|first| tables.iter().all(|table| table == *first)).map(drop))
    })
}

/// Returns the consumer offsets for the topic from a broker's store.
fn positions(broker: &View) -> Result<Map<String, Value>> {
    let store = broker.volumes.get("store").context("a broker without a store")?;
    let file = std::fs::read(store.join("config/consumerOffset.json")).unwrap_or_default();
    let mut known = loose_json::read::<Value>(&file).unwrap_or_default();
    let mut positions = known["offsetTable"].as_object_mut().map(std::mem::take).unwrap_or_default();
    positions.retain(|name, _| name.starts_with(TOPIC));
    Ok(positions)
}

/// Returns the `Certificate` that `rmq` renders for cert-manager.
pub(super) fn certificate(release: &Release) -> Result<Value> {
    let objects = release.render(&["--set", "tls.enabled=true,tls.issuer=company"])?;
    objects.into_iter().find(|object| object["kind"] == "Certificate").context("no Certificate")
}

pub(super) fn printed<'a>(
    release: &'a Release,
    authority: &'a Authority,
    run: &'static str,
    secret_key: &'static str,
) -> Printed<'a> {
    let account = Some(("orders", secret_key));
    Printed { release, example: "accounts", hosts: String::new(), run, account, authority: Some(authority) }
}

fn arrive(release: &Release, authority: &Authority, run: &'static str, secret_key: &'static str) -> Result<()> {
    let languages = ["java", "java-grpc", "python"];
    let printed = printed(release, authority, run, secret_key);
    let arrived = together::each(languages, |language| printed.arrives(language, From::OtherNamespace, TOPIC));
    Assertion::InsideSends.holds_if(arrived.map(drop))
}

/// Checks that the master rejects the harness's own unauthenticated request.
fn nobody_is_let_in(release: &Release) -> Result<()> {
    let (leader, _) = faults::leader(release, GROUP)?;
    match release.cluster(|cluster| cluster.runtime(&leader)) {
        Ok(_) => bail!("{leader} answers who has no account"),
        Err(_) => Ok(()),
    }
}

/// Checks that NetworkPolicies expose only client ports. Name servers, controllers and replication have no ACL.
fn strangers_reach_clients_ports(release: &Release) -> Result<()> {
    let stranger = release.world.network.add_pod("stranger")?;
    for (component, port, is_open) in
        [("broker", 10911, true), ("broker", 10912, false), ("controller", 9878, false), ("namesrv", 9876, true)]
    {
        let pod = release.pods(component).into_iter().next().with_context(|| format!("no {component}"))?;
        let address = SocketAddr::new(pod.view().address.context("a Pod without an address")?.into(), port);
        let answer = stranger.inside(|| TcpStream::connect_timeout(&address, Duration::from_secs(2)))?;
        ensure!(answer.is_ok() == is_open, "a stranger who dials {port} of {}: {answer:?}", pod.name);
    }
    Ok(())
}

/// The components and ports to which clients connect.
const SERVERS: [(&str, u16); 4] = [("broker", 10911), ("namesrv", 9876), ("proxy", 8081), ("proxy", 30080)];

/// Writes a new certificate into the Secret volumes, as the kubelet would.
pub(super) fn deliver(release: &Release, data: &Value) -> Result<()> {
    for pod in ["broker", "namesrv", "proxy"].iter().flat_map(|component| release.pods(component)) {
        let folder = pod.view().volumes.get("certificate").cloned().context("a server without a certificate")?;
        for name in ["tls.crt", "tls.key"] {
            std::fs::write(folder.join(name), data[name].as_str().unwrap_or_default())?;
        }
    }
    Ok(())
}

/// Checks that plaintext is rejected, installs a new certificate, and waits until every server presents it.
fn renewed(release: &Release, data: &Value) -> Result<()> {
    let client = release.world.network.add_pod("renewal")?;
    let addresses = SERVERS.map(|(component, port)| {
        let pod = release.pods(component).into_iter().next().with_context(|| format!("no {component}"))?;
        Ok(SocketAddr::new(pod.view().address.context("a Pod without an address")?.into(), port))
    });
    let addresses = addresses.into_iter().collect::<Result<Vec<_>>>()?;
    for address in &addresses {
        let answer = client.inside(|| Request::new(Code::ClusterInfo).in_the_open(*address, Duration::from_secs(3)))?;
        ensure!(matches!(answer, Ok(None)), "{address} does not hang up on who comes without TLS: {answer:?}");
    }
    deliver(release, data)?;
    let expected = data["tls.crt"].as_str().unwrap_or_default();
    for address in addresses {
        wait_for(&format!("renewed certificate at {address}"), KNOWN, || {
            let shown = client.inside(|| authority::shown(address))?;
            Ok(shown.is_ok_and(|shown| shown == expected).then_some(()))
        })?;
    }
    Ok(())
}

/// Runs a command in the toolbox Pod, and retries until it reports success.
fn toolbox(release: &Release, command: &str) -> Result<String> {
    wait_for("toolbox in which mqadmin works", KNOWN, || {
        let inside = release.pods("toolbox").first().and_then(|pod| pod.view().inside);
        let line: Vec<String> = command.split(' ').map(str::to_owned).collect();
        let Some(mut command) = inside.and_then(|inside| inside.exec(&line)) else { return Ok(None) };
        let said = String::from_utf8_lossy(&output(&mut command)?).into_owned();
        Ok(said.contains("success").then_some(said))
    })
}

/// ACL users are not replicated, so a broker with an empty store must create them itself.
fn emptied(release: &Release, authority: &Authority) -> Result<()> {
    let pod = faults::kill_leader(release, GROUP)?;
    let store = pod.view().volumes.get("store").cloned().context("a broker without a store")?;
    store_emptied::empty(&store)?;
    say(&format!("the store of {} is empty", pod.name));
    pod.release();
    faults::whole(release, GROUP, 3)?;
    // Topics are synced separately from messages, every ten seconds. A broker that is elected earlier has none.
    std::thread::sleep(Duration::from_secs(25));
    let mut others = Vec::new();
    while faults::leader(release, GROUP)?.1.name != pod.name {
        ensure!(others.len() < 2, "{} is not elected", pod.name);
        others.push(faults::kill_leader(release, GROUP)?);
        if others.len() == 1 {
            // Only an in-sync replica can be elected.
            faults::whole(release, GROUP, 2)?;
        }
    }
    for other in &others {
        other.release();
    }
    faults::whole(release, GROUP, 3)?;
    arrive(release, authority, "orders-second", "0rders")
}

/// Runs the commands from docs/accounts.md that change rules and passwords.
fn changed(release: &Release, authority: &Authority) -> Result<()> {
    let page = std::fs::read_to_string(release.world.tools.project.join("docs/accounts.md"))?;
    let (_, block) =
        page.split_once("<!-- runs: rules -->\n```sh\n").context("no such commands in docs/accounts.md")?;
    let (block, _) = block.split_once("```").context("no end of the commands")?;
    for line in block.lines() {
        toolbox(release, line.split_once(" -- ").with_context(|| format!("not for the toolbox: {line}"))?.1)?;
    }
    let refused = Printed { run: "orders-old", ..printed(release, authority, "", "0rders") }.is_refused("java", TOPIC);
    Assertion::Accounts.holds_if(refused)?;
    arrive(release, authority, "orders-third", "NEW-PASSWORD")
}
