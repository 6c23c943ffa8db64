//! Who is who among brokers: their names, their ids, their masters and their clusters.

use std::collections::{BTreeMap, BTreeSet};

use super::name_servers::told;
use super::{BROKERS, Extent, Rule, Said, Scene, Server, Settings};
use crate::analysis::discovery::FileId;
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{
    CLUSTERS_MIXED, PROXY_WITHOUT_CLUSTER, ROLE_AND_ID, SLAVE_WITHOUT_MASTER, SYNC_WAITS_FOR_NOBODY,
};
use crate::analysis::lint::settings::is_open;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, say};
use crate::rocketmq::Version;
use crate::yaml::FieldPath;

pub(super) const RULES: &[Rule] = &[
    Rule::File(role_against_id),
    Rule::Server(BROKERS, without_master),
    Rule::Scene(without_master_in_files),
    Rule::Server(BROKERS, without_slave),
    Rule::Server(BROKERS, on_each_node),
    Rule::Server(BROKERS, named_alike),
    Rule::Scene(files_alike),
    Rule::Scene(clusters_mixed),
    Rule::Server(&[Role::Proxy], without_cluster),
];

fn role_against_id(file: &Settings) -> Said {
    if file.role != Role::Broker || !file.is_whole() || file.is_elected() {
        return None;
    }
    let (role, id) = (file.get("brokerRole"), file.get("brokerId"));
    let value = &id.or(role)?.value;
    match (
        id.map_or(Some(0), |id| id.value.trim().parse::<i64>().ok())?,
        file.says("brokerRole").unwrap_or("ASYNC_MASTER"),
    ) {
        (..=0, "SLAVE") => Some(
            value
                .error(ROLE_AND_ID, "the broker ends when it starts: a slave needs a `brokerId` above 0")
                .help("set `brokerId=1`"),
        ),
        (1.., "ASYNC_MASTER" | "SYNC_MASTER") => Some(
            value
                .warning(
                    ROLE_AND_ID,
                    "this broker is a second master, not a copy: `brokerRole` decides, and its id becomes 0",
                )
                .help("set `brokerRole=SLAVE` if it is to copy, or `brokerId=0`"),
        ),
        _ => None,
    }
}

/// Returns the files of all brokers near one that has this role and is given no other. Only where every broker is known
/// can one be missed.
fn all_beside<'s, 'a>(scene: &'s Scene<'a>, server: &Server<'a>, role: &str) -> Option<Vec<&'s Settings>> {
    if server.settings.says("brokerRole") != Some(role) || server.settings.is_elected() {
        return None;
    }
    let all: Vec<&Settings> =
        scene.near(server.namespace(), Role::Broker).iter().map(|other| &other.settings).collect();
    (!all.is_empty() && all.iter().all(|file| file.is_whole())).then_some(all)
}

fn is_slave(file: &Settings) -> bool {
    file.says("brokerRole") == Some("SLAVE")
}

fn without_master<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    orphan(&server.settings, &all_beside(scene, server, "SLAVE")?)
}

fn without_master_in_files(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    for files in scene.unmounted.iter().map(|map| &map.files).chain([&scene.loose]) {
        let all: Vec<&Settings> = files.iter().filter(|file| file.role == Role::Broker && !file.is_elected()).collect();
        // Beside Pods, the master can read another file.
        let slaves =
            all.iter().filter(|file| is_slave(file) && file.get("brokerName").is_some() && scene.servers.is_empty());
        found.extend(slaves.take(MOST_FILES).filter_map(|slave| orphan(slave, &all)));
    }
}

/// Each of these is compared with all others.
const MOST_FILES: usize = 64;

fn orphan(slave: &Settings, all: &[&Settings]) -> Said {
    let Some(name) = slave.get("brokerName") else {
        let message = "this slave copies from nobody: without `brokerName` it is called like its own Pod";
        let role = slave.get("brokerRole")?;
        return Some(role.value.error(SLAVE_WITHOUT_MASTER, message).help("write the `brokerName` of its master"));
    };
    let masters: BTreeSet<&str> =
        all.iter().filter(|file| !is_slave(file)).filter_map(|file| file.says("brokerName")).collect();
    if masters.contains(name.value.trim()) {
        return None;
    }
    let master = masters.first()?;
    let message = say!("this slave copies from nobody: no master is called `{}`", name.value.trim());
    Some(
        name.value
            .error(SLAVE_WITHOUT_MASTER, message)
            .help(say!("give it the name of its master, such as `{}`", master)),
    )
}

fn without_slave<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let (own, all) = (&server.settings, all_beside(scene, server, "SYNC_MASTER")?);
    let has_copy = all.iter().any(|file| {
        file.says("brokerName") == own.says("brokerName") && (is_slave(file) || file.number("brokerId") > Some(0))
    });
    // Without the name servers, the slaves can stand in another file too.
    if has_copy || scene.near(server.namespace(), Role::NameServer).is_empty() {
        return None;
    }
    let message = match own.version.map(Version::is_v5) {
        Some(false) => "each send is answered with `SLAVE_NOT_AVAILABLE`: no slave copies from this master",
        _ if own.number("inSyncReplicas") > Some(1) => {
            "every send fails: this master waits for a slave, and it has none"
        }
        None => "no message has a copy, although this is `SYNC_MASTER`: no slave copies from this master",
        Some(true) => return None,
    };
    let help = "add a slave with the same `brokerName`, or set `brokerRole=ASYNC_MASTER`";
    Some(own.get("brokerRole")?.value.warning(SYNC_WAITS_FOR_NOBODY, message).help(help))
}

/// A `DaemonSet` starts one broker on each node, and all of them read one file.
fn on_each_node(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let name = server.settings.get("brokerName").filter(|name| server.is_in("DaemonSet") && !is_open(&name.value))?;
    let is_one = server.pod.at(&FieldPath::from(["nodeSelector", "kubernetes.io/hostname"])).is_some();
    let message =
        say!("each node starts a broker `{}`, and they push each other out of the name servers", name.value.trim());
    let help = "leave `brokerName` out: each broker is then called like its Pod or its node";
    let place = name.value.location.or_else(|| server.command());
    (server.settings.is_whole() && !server.settings.is_elected() && !is_one)
        .then(|| Diagnostic::error(checks::TWINS, message).at(place).help(help))
}

/// Of files in `ConfigMaps` that are read as they stand, the rule about values says it.
fn named_alike<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let name = |server: &Server<'a>| {
        let (own, is_shipped) = (&server.settings, server.part.files().contains(&FileId::SHIPPED));
        let is_fixed = matches!(own.extent, Extent::Completed(Some(_))) && !own.is_elected();
        if !is_shipped && !is_fixed {
            return None;
        }
        let id = own.says_or("brokerId", "0")?;
        let has_own_registry = scene.has_in_pod(server, Role::NameServer);
        (!has_own_registry).then(|| Some((own.says("brokerName")?.to_owned(), id.to_owned(), told(server)?.list)))?
    };
    let own = name(server)?;
    let near = scene.near(server.namespace(), Role::Broker);
    let mut before = near.iter().take_while(|other| !std::ptr::eq(**other, server));
    let count = server.workload.replicas.as_ref().filter(|count| count.value > 1);
    if count.is_none() && !before.any(|other| name(other).as_ref() == Some(&own)) {
        return None;
    }
    let message =
        say!("brokers push each other out of the name servers: several are `{}` with the id {}", own.0, own.1);
    let place = server.settings.get("brokerName")?.value.location.or(count.and_then(|count| count.location));
    let help = "give each broker a config file with a `brokerName` of its own; without `brokerName`, each Pod of a StatefulSet has its own name";
    Some(Diagnostic::error(checks::TWINS, message).at(place.or_else(|| server.command())).help(help))
}

/// Two brokers with one name and one id, in the files of one `ConfigMap`.
fn files_alike(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    for map in &scene.unmounted {
        let mut seen = BTreeSet::new();
        for file in map.files.iter().filter(|file| file.role == Role::Broker && !file.is_elected()) {
            let (Some(name), Some(id)) = (file.get("brokerName"), file.says("brokerId")) else { continue };
            if !seen.insert((file.says("brokerClusterName"), name.value.trim(), id)) {
                let message =
                    say!("another of these files makes a broker `{}` with the id {} too", name.value.trim(), id);
                let help = "give a slave the name of its own master, and each broker of one name another `brokerId`";
                found.push(name.value.error(checks::TWINS, message).help(help));
            }
        }
    }
}

fn clusters_mixed(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let mut known = BTreeMap::new();
    for server in scene.of_role(Role::Broker).filter(|server| !scene.has_in_pod(server, Role::NameServer)) {
        let (Some(cluster), Some(told)) = (server.settings.get("brokerClusterName"), told(server)) else { continue };
        // A short name is another one in each namespace.
        let registry =
            format!("{:?} {}", if told.list.contains(".svc") { None } else { server.namespace() }, told.list.trim());
        let name = cluster.value.trim();
        let first = *known.entry(registry).or_insert(name);
        if first != name && !is_open(name) && !is_open(first) {
            let message = say!(
                "clients of `{}` and of `{}` get the brokers of both: the two share their name servers",
                name,
                first
            );
            let place = cluster.value.location.or(told.place);
            found.push(
                Diagnostic::warning(CLUSTERS_MIXED, message)
                    .at(place)
                    .help("give each cluster name servers of its own"),
            );
        }
    }
}

/// A proxy serves the brokers of one cluster, by its name.
fn without_cluster<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let own = ["rocketMQClusterName", "rocketmqClusterName"].iter().find_map(|key| server.settings.get(key));
    let is_shipped =
        server.is_stock() && server.container.mounts.is_empty() && !server.program()?.is_broker_with_proxy();
    let name = own.map(|own| own.value.trim()).or(is_shipped.then_some("DefaultCluster"))?;
    let near = scene.near(server.namespace(), Role::Broker);
    // One that is not known can be the one that is meant.
    let clusters: Vec<&str> =
        near.iter().map(|one| one.settings.says_or("brokerClusterName", "DefaultCluster")).collect::<Option<_>>()?;
    if clusters.contains(&name) {
        return None;
    }
    let first = clusters.first()?;
    let message = say!("the proxy finds no broker: no cluster is called `{}`", name);
    let (place, help) = match own {
        Some(own) => (own.value.location, say!("write the `brokerClusterName` of the brokers: `{}`", first)),
        None => (
            server.command(),
            say!("give it a file with `\"rocketMQClusterName\": \"{}\"`, and name that with `-pc`", first),
        ),
    };
    Some(Diagnostic::error(PROXY_WITHOUT_CLUSTER, message).at(place).help(help))
}
