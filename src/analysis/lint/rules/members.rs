//! Raft groups and controllers: who stands in their lists, and whether the others find them there.

use std::collections::BTreeSet;

use super::{Extent, Rule, SERVERS, Said, Scene, Server, Settings, hosts};
use crate::analysis::discovery::Config;
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{MEMBER_ADDRESS, RAFT_ID};
use crate::analysis::lint::settings::is_open;
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Diagnostic, Severity, say};
use crate::rocketmq::Version;

pub(super) const RULES: &[Rule] = &[
    Rule::File(unlisted),
    Rule::File(one_address),
    Rule::File(without_id),
    Rule::File(without_controllers),
    Rule::Scene(two_alone),
    Rule::Server(SERVERS, too_few_listed),
    Rule::Server(SERVERS, one_id),
    Rule::Server(SERVERS, not_found),
    Rule::Server(&[Role::Controller], without_file),
];

/// The keys with the own id of a member, each with that of the list in which it stands.
const PEERS: [(&str, &str); 2] = [("dLegerSelfId", "dLegerPeers"), ("controllerDLegerSelfId", "controllerDLegerPeers")];

/// Returns the key of the own id, and the list of members, where the file makes its server one of them.
fn peers(file: &Settings) -> Option<(&'static str, &ConfigEntry)> {
    let [of_broker, of_controller] = PEERS;
    let (own, key) = match file.role {
        Role::Broker if file.is_on("enableDLegerCommitLog") => of_broker,
        Role::Controller => of_controller,
        _ if file.is_on("enableControllerInNamesrv") => of_controller,
        _ => return None,
    };
    Some((own, file.get(key).filter(|peers| !is_open(&peers.value))?))
}

/// Returns the members of a list, each as its id and its address.
fn members(peers: &ConfigEntry) -> impl Iterator<Item = (&str, &str)> {
    peers.value.split(';').filter_map(|peer| peer.trim().split_once('-'))
}

/// Of brokers whose file is known, the rule about values says it.
fn unlisted(file: &Settings) -> Said {
    if !file.is_whole() || file.is_checked {
        return None;
    }
    let (own, peers) = peers(file)?;
    let id =
        file.get(own).filter(|id| !is_open(&id.value) && members(peers).all(|(name, _)| name != id.value.trim()))?;
    let message = say!("this member ends when it starts: `{}` is not in `{}`", id.value.trim(), peers.key.value);
    Some(id.value.error(RAFT_ID, message).help("write the id under which the list has this member"))
}

fn one_address(file: &Settings) -> Said {
    let (mut seen, (_, peers)) = (BTreeSet::new(), peers(file)?);
    let (_, address) = members(peers).find(|(_, address)| !seen.insert(*address))?;
    let message = say!("a member is never reached: two of this list have the address `{}`", address);
    Some(peers.value.error(RAFT_ID, message).help("give each member its own address"))
}

fn without_id(file: &Settings) -> Said {
    let group = file.switch("enableDLegerCommitLog")?;
    let message = "the broker ends when it starts: `dLegerSelfId` is missing";
    file.lacks("dLegerSelfId")
        .then(|| group.value.error(RAFT_ID, message).help("add the id of this member, such as `dLegerSelfId=n0`"))
}

fn without_controllers(file: &Settings) -> Said {
    if file.is_on("enableDLegerCommitLog") {
        return None;
    }
    let mode = file.switch("enableControllerMode")?;
    let message = "this broker never takes a message: it waits for controllers, and `controllerAddr` names none";
    (file.lacks("controllerAddr") && file.version.is_none_or(Version::is_v5)).then(|| {
        mode.value
            .error(MEMBER_ADDRESS, message)
            .help("add `controllerAddr` with `HOST:PORT` of each controller, and `;` between them")
    })
}

/// Where Pods are described, the rule about values counts them.
fn two_alone(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let mut seen = BTreeSet::new();
    let lists = scene.unmounted.iter().flat_map(|map| &map.files).chain(&scene.loose).filter_map(peers);
    for (_, peers) in lists.filter(|(_, peers)| members(peers).count() == 2 && seen.insert(peers.value.as_str())) {
        let message = "a Raft group of two members stops when either of them fails";
        found.push(peers.value.error(checks::RAFT_GROUP_SIZE, message).help("list three members"));
    }
}

fn too_few_listed(_: &Scene<'_>, server: &Server<'_>) -> Said {
    if !matches!(server.settings.extent, Extent::Completed(_)) {
        return None;
    }
    let (_, peers) = peers(&server.settings)?;
    let (listed, count) = (members(peers).count(), server.workload.count());
    let message = say!("only {} of {} members stand in this list: the others end when they start", listed, count);
    (listed < count as usize).then(|| peers.value.error(RAFT_ID, message).help("list every member, as `n0-HOST:PORT`"))
}

/// Each member of a Raft group has an id of its own, and one file for all Pods can name only one.
fn one_id(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (file, count) = (&server.settings, server.workload.count());
    let own = peers(file).map_or("jRaftServerId", |(own, _)| own);
    let id = file.get(own).filter(|id| count > 1 && !is_open(&id.value) && !id.value.contains('_'))?;
    let message = say!("all {} members start as `{}`, and no majority ever forms", count, id.value.trim());
    let help = "give each Pod a file of its own, such as `-c /etc/rocketmq/$(POD_NAME).conf`";
    matches!(file.extent, Extent::Whole | Extent::Completed(Some(_)))
        .then(|| id.value.error(RAFT_ID, message).help(help))
}

fn not_found<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let file = &server.settings;
    let own = peers(file).map(|(_, peers)| (peers, members(peers).map(|(_, address)| address).collect::<Vec<_>>()));
    let controllers =
        file.get("controllerAddr").filter(|list| file.is_on("enableControllerMode") && !is_open(&list.value));
    let (list, addresses) = own.or_else(|| controllers.map(|list| (list, list.value.split(';').collect())))?;
    let is_alone = addresses.len() == 1 && list.key.value != "controllerAddr";
    let (severity, why, help) = addresses.iter().find_map(|address| {
        let (host, _) = address.trim().rsplit_once(':')?;
        if hosts::is_loopback(host) {
            let is_near = is_alone || scene.in_pod_of(server).count() > 1 || server.workload.is_on_host_network;
            return (!is_near).then(|| {
                (
                    Severity::Error,
                    say!("`{}` is each Pod itself", host),
                    "write the name of each Pod, as `POD.SERVICE`".into(),
                )
            });
        }
        hosts::of_pod(scene, server, host).or_else(|| hosts::of_service(scene, server, host))
    })?;
    let message = say!("a member of `{}` is never reached: {}", list.key.value, why);
    Some(list.value.finding(severity, MEMBER_ADDRESS, message).help(help))
}

/// A controller without a file knows neither itself nor the others.
fn without_file(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let message = "the controller ends when it starts: it has no config file, and so no `controllerDLegerPeers`";
    let help = "write a file with `controllerDLegerGroup`, `controllerDLegerPeers` and `controllerDLegerSelfId`, and name it with `-c`";
    (server.part.config == Config::None && server.part.mounted.is_empty() && server.program().is_some())
        .then(|| Diagnostic::error(RAFT_ID, message).at(server.command()).help(help))
}
