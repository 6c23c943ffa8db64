//! What was recognised in manifests → [`Model`].

mod lineup;
mod operator;
mod setup;

use crate::diagnostic::say;
use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use lineup::Lineup;

use super::volume;
use super::{Config, Entries, FileId, Found, Image, Part, Service, Workload, entries};
use crate::cluster::model::{
    Acknowledged, Brokers, Console, Container, Controllers, Group, Known, Member, Model, Proxies, Road, Team,
};
use crate::cluster::{Advertised, ConfigEntry, Fact, KnownKeys, Role};
use crate::diagnostic::source::{Location, Sources};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, TableMatch};
use crate::values::{AntiAffinity, Exposure, Mode, PersistenceType, ServiceType};

impl Model {
    /// Takes the model from manifests; `sources` hold their texts.
    pub fn of_manifests(found: &Found, sources: &Sources) -> Self {
        let parts: Vec<usize> = (0..found.parts.len()).collect();
        Manifests { found, sources, lineup: Lineup::of(found) }.model(&parts)
    }
}

struct Manifests<'a> {
    found: &'a Found,
    sources: &'a Sources,
    lineup: Lineup,
}

/// Makes a fact of a workload; one without a place of its own points at the name of the workload.
fn fact<T>(workload: &Workload, value: T, field: &str, location: Option<Location>) -> Fact<T> {
    Fact { value, field: field.to_owned(), location, section: workload.location }
}

impl Manifests<'_> {
    /// Returns the model of the parts with these indexes.
    fn model(&self, indexes: &[usize]) -> Model {
        let found = self.found;
        let numbered = || indexes.iter().filter_map(|index| Some((*index, found.parts.get(*index)?)));
        let all = || numbered().map(|(_, part)| part);
        let parts = |role: Role| all().filter(move |part| part.role == role);
        let apart = |role| parts(role).filter_map(|part| Some(scattered(found, found.workload(part)?)));
        Model {
            road: Road::Manifests,
            accepts_data_loss: false,
            name_servers: self.name_servers(parts(Role::NameServer)),
            registries: apart(Role::NameServer).collect(),
            controllers: all().filter_map(|part| self.controllers(part)).collect(),
            brokers: numbered().filter_map(|(number, part)| self.brokers(number, part)).collect(),
            // Manifests do not show which node clients connect to.
            proxies: apart(Role::Proxy).map(|team| Proxies { team, entrance: None }).collect(),
            nodes: Vec::new(),
            groups: self.groups(parts(Role::Broker)),
            containers: all().filter_map(|part| self.container(part)).collect(),
            consoles: parts(Role::Console).filter_map(|part| self.console(part)).collect(),
            log_volumes: all().filter_map(|part| self.log_volume(part)).collect(),
        }
    }

    /// Name servers of one namespace serve one cluster, even if several workloads make them.
    fn name_servers<'p>(&self, parts: impl Iterator<Item = &'p Part>) -> Vec<Fact<u32>> {
        let (mut counts, mut numbers): (Vec<Fact<u32>>, BTreeMap<String, usize>) = (Vec::new(), BTreeMap::new());
        for part in parts {
            let Some(workload) = self.found.workload(part) else { continue };
            // Without a number an autoscaler decides, or the number of nodes.
            let count = workload.replicas.as_ref().map_or(u32::MAX, |replicas| replicas.value);
            let number = *numbers.entry(format!("{:?}", workload.identity.namespace)).or_insert(counts.len());
            match counts.get_mut(number) {
                Some(all) => all.value = all.value.saturating_add(count),
                None => counts.push(replicas(workload, count)),
            }
        }
        counts
    }

    /// Controllers have a workload of their own, or run inside the name servers.
    fn controllers(&self, part: &Part) -> Option<Controllers> {
        let is_embedded = || self.config(part).is_ok_and(|config| config.is_on("enableControllerInNamesrv"));
        let is_relevant = match part.role {
            Role::Controller => true,
            Role::NameServer => is_embedded(),
            _ => false,
        };
        if !is_relevant {
            return None;
        }
        let workload = self.found.workload(part)?;
        let (replicas, store) = (replicas(workload, workload.count()), self.store(part, workload));
        Some(Controllers { replicas, store, team: team(self.found, workload) })
    }

    fn store(&self, part: &Part, workload: &Workload) -> Known<Fact<PersistenceType>> {
        if let Some(operated) = &workload.operated {
            return Ok(operated.store.clone());
        }
        self.found.store_of(part).map(|(kind, volume)| {
            fact(workload, kind, "spec.template.spec.volumes", volume.and_then(|volume| volume.location))
        })
    }

    /// Several workloads can hold the members of one group: they list the same peers.
    fn groups<'p>(&self, brokers: impl Iterator<Item = &'p Part>) -> Vec<Group> {
        let (mut groups, mut numbers): (Vec<Group>, BTreeMap<String, usize>) = (Vec::new(), BTreeMap::new());
        for part in brokers {
            // Whoever reads the file of the image is told so by its own name, if at all.
            let is_own = |files: &[FileId]| !files.contains(&FileId::SHIPPED);
            let workload =
                self.found.workload(part).filter(|_| matches!(&part.config, Config::Files(files) if is_own(files)));
            let group = workload.and_then(|workload| group(workload, &self.config(part).ok()?));
            let Some(mut group) = group else { continue };
            let repeated = workload.filter(|workload| self.found.is_repeated(part, workload));
            group.repeated = repeated.map(|workload| replicas(workload, workload.count()));
            let key = format!("{} {} {:?}", group.registry, group.name.value, group.peers.as_deref());
            let known = numbers.get(&key).and_then(|number| groups.get_mut(*number)).filter(|known| {
                let is_new = |member: &Member| known.members.iter().all(|other| other.id != member.id);
                group.peers.is_some() && group.members.iter().all(is_new)
            });
            if let Some(known) = known {
                known.members.extend(group.members);
            } else {
                numbers.insert(key, groups.len());
                groups.push(group);
            }
        }
        groups
    }

    fn brokers(&self, number: usize, part: &Part) -> Option<Brokers> {
        if part.role != Role::Broker {
            return None;
        }
        let workload = self.found.workload(part)?;
        if let Some(operated) = &workload.operated {
            return Some(operator::brokers(workload, operated));
        }
        let image = part.container.as_ref().and_then(|container| container.image.as_ref());
        let version = self.version(workload, image);
        let (config, large_group) = (self.config(part), self.found.large_group(workload));
        let members = if large_group.is_some() { Ok(vec![workload]) } else { self.found.group_of(workload) };
        let settings = settings(part, &config);
        let groups = self.lineup.groups(number);
        let own = groups.as_deref().unwrap_or_default();
        let largest = |size: fn(&lineup::Group) -> u32| own.iter().map(size).max().unwrap_or_default();
        let sum = |members: &[&Workload]| members.iter().map(|member| member.count()).sum();
        let count = |members: &[&Workload]| large_group.map_or_else(|| sum(members), |large_group| large_group.pods);
        let together = members.as_deref().map_or(0, count);
        let mode = settings.as_ref().map(|settings| mode(settings, together.max(largest(|group| group.members))));
        let mode = match (mode, &groups) {
            // Brokers whose groups are unknown may have replicas.
            (Ok(Mode::Standalone), Err(why)) | (Err(why), _) => Err(why.clone()),
            (Ok(mode), _) => Ok(mode),
        };
        Some(Brokers {
            label: workload.identity.to_string(),
            keys: version.clone().and_then(|version| keys(image.map(|image| &image.value), version.value)),
            acknowledged: mode.clone().and_then(|mode| {
                let is_v5 = version.as_ref().map(|version| version.is_v5()).map_err(Clone::clone);
                // A quorum depends on the size of the group.
                groups.as_ref().map_err(Clone::clone)?;
                acknowledged(&settings?, mode, largest(lineup::Group::size), is_v5)
            }),
            teams: own.iter().map(|group| group.team.clone()).collect(),
            unknown_teams: groups.err(),
            mode,
            version,
            advertised: config.clone().and_then(|config| advertised(&config)),
            config: config.map(|config| config.0),
            replicas: members.clone().map(|members| replicas(workload, count(&members))),
            anti_affinity: members.map(|members| {
                let rule = large_group.map(|large_group| large_group.selector.as_ref());
                let is_covered = |all| workload.apart.iter().any(|rule| rule.covers(all));
                let is_apart = rule.map_or_else(
                    || members.iter().all(|member| workload.keeps_apart(member) || is_elsewhere(workload, member)),
                    |selector| selector.is_some_and(is_covered),
                );
                let value = if is_apart { AntiAffinity::Required } else { AntiAffinity::None };
                fact(workload, value, "spec.template.spec.affinity", workload.affinity)
            }),
            store: self.store(part, workload),
            misplaced: self.found.misplaced(part).map(|(mount, folder)| {
                let field = "volumeMounts".to_owned();
                (Fact { value: mount.volume.clone(), field, location: mount.location, section: None }, folder)
            }),
            claim_size: self.claim_size(part),
            exposure: match self.found.outside_service(workload, 0) {
                _ if workload.is_on_host_network => Exposure::HostNetwork,
                Some(service) if service.kind.value == ServiceType::LoadBalancer.word() => Exposure::LoadBalancer,
                Some(_) => Exposure::NodePort,
                None => Exposure::Inside,
            },
        })
    }

    /// The tag of a private image may name no version. If `rmq` rendered the workload, a label has it.
    fn version(&self, workload: &Workload, image: Option<&Fact<Image>>) -> Known<Fact<Version>> {
        let image = image.ok_or("its container has no image")?;
        let version =
            image.version().or_else(|| self.found.rendered_version(workload).filter(|_| !image.is_official()));
        Ok(image.with(version.ok_or("the tag of its image names no version")?))
    }

    fn config(&self, part: &Part) -> Known<Entries> {
        entries(self.found, self.sources, part)
    }

    fn container(&self, part: &Part) -> Option<Container> {
        let workload = self.found.workload(part)?;
        let memory = part.container.as_ref().map(|own| &own.memory).or(workload.operated.as_ref().map(|it| &it.memory));
        Some(Container { name: workload.identity.to_string(), role: part.role, memory: memory?.clone() })
    }

    fn claim_size(&self, part: &Part) -> Option<Fact<u64>> {
        let likely = || self.found.workload(part)?.volume(self.found.likely_store(part)?);
        self.found.store_of(part).map_or_else(|_| likely(), |(_, volume)| volume)?.claim_size.clone()
    }

    /// Returns the size of the volume in which name servers and brokers write their logs, where it has one.
    fn log_volume(&self, part: &Part) -> Option<Fact<u64>> {
        if !matches!(part.role, Role::NameServer | Role::Broker) {
            return None;
        }
        let container = part.container.as_ref()?;
        let mount = volume::mount_of(&container.mounts, &format!("{}/logs", container.home.as_ref()?))?;
        self.found.workload(part)?.volume(mount)?.size_limit.clone()
    }

    fn console(&self, part: &Part) -> Option<Console> {
        let workload = self.found.workload(part)?;
        let service = self.found.services_of(workload).find_map(Service::door);
        let is_outside = service.or_else(|| self.found.ingress_to(workload))?.with(true);
        let is_guarded = part.container.as_ref()?.asks_for_login || self.found.can_ask_for_login(part);
        Some(Console { is_outside, is_guarded })
    }
}

/// Returns true when no two Pods of these can share a node, as each has its own, or needs the same ports of it.
fn is_elsewhere(one: &Workload, other: &Workload) -> bool {
    if std::ptr::eq(one, other) {
        return one.count() == 1 || one.is_on_host_network;
    }
    one.node.is_some() && other.node.is_some() && one.node != other.node
}

/// Returns what a broker is told: by its config file, and by variables where a script or an image completes it.
fn settings(part: &Part, config: &Known<Entries>) -> Known<Entries> {
    let fact = |text: &str| Fact { value: text.to_owned(), field: "env".to_owned(), location: None, section: None };
    let told = ["brokerId", "brokerRole"].into_iter().filter_map(|key| Some((key, part.told(key)?)));
    let told: Vec<ConfigEntry> = told.map(|(key, value)| ConfigEntry { key: fact(key), value: fact(value) }).collect();
    match config {
        Err(why) if told.is_empty() => Err(why.clone()),
        config => {
            let file = config.iter().flat_map(|config| config.iter());
            let file = file.filter(|entry| told.iter().all(|other| other.key.value != entry.key.value)).cloned();
            Ok(Entries(file.chain(told.clone()).collect()))
        }
    }
}

/// Returns how brokers stay equal, so many of which stand in for one another.
fn mode(config: &Entries, count: u32) -> Mode {
    let is_replica = config.all("brokerRole").any(|role| role.trim() == "SLAVE");
    match () {
        () if config.is_on("enableDLegerCommitLog") => Mode::Dledger,
        () if config.is_on("enableControllerMode") => Mode::Controller,
        () if is_replica || count > 1 => Mode::Replicated,
        () => Mode::Standalone,
    }
}

/// Name servers and proxies count as apart if their anti-affinity is preferred; only a required one gives a `circle`.
fn scattered(found: &Found, workload: &Workload) -> Team {
    let mut team = team(found, workload);
    team.circle = team.is_apart.then(|| workload.identity.key());
    team.is_apart |= workload.avoids(workload) && !found.is_colocated(workload);
    team.confine(found.allowed_nodes(workload));
    team
}

/// Whether two Pods of a workload that may share a node do share one is for Kubernetes to choose.
fn team(found: &Found, workload: &Workload) -> Team {
    let nodes = (0..workload.pods()).map_while(|ordinal| found.node_of(workload, ordinal).map(str::to_owned));
    let mut team = Team {
        name: workload.identity.name.clone(),
        pods: (0..workload.pods()).map(|ordinal| workload.pod_name(ordinal)).collect(),
        nodes: nodes.collect(),
        is_apart: workload.keeps_apart(workload),
        circle: None,
    };
    if team.nodes.len() < team.pods.len() {
        team.nodes.clear();
    }
    team.confine(found.allowed_nodes(workload));
    team
}

/// `BrokerController`, `DefaultMessageStore` and `CommitLog` of 4.9.7 and 5.5.0: a synchronous master of 4 waits for one
/// replica, one of 5 for as many as `inSyncReplicas` says.
fn acknowledged(config: &Entries, mode: Mode, members: u32, is_v5: Known<bool>) -> Known<Acknowledged> {
    let number = |key| config.all(key).filter_map(|value| value.trim().parse::<u32>().ok()).max().unwrap_or(1).max(1);
    let is_synchronous = config.all("brokerRole").any(|role| role.trim() == "SYNC_MASTER");
    let majority = members / 2 + 1;
    Ok(match mode {
        Mode::Dledger => Acknowledged { needs: majority, holders: majority },
        Mode::Controller if config.is_on("allAckInSyncStateSet") => {
            Acknowledged { needs: number("minInSyncReplicas"), holders: members }
        }
        Mode::Controller => {
            let holders = number("inSyncReplicas");
            Acknowledged { needs: number("minInSyncReplicas").max(holders), holders }
        }
        Mode::Replicated if !is_synchronous => Acknowledged { needs: 1, holders: 1 },
        Mode::Replicated if is_v5? => {
            Acknowledged { needs: number("inSyncReplicas"), holders: number("inSyncReplicas") }
        }
        Mode::Replicated => Acknowledged { needs: 1, holders: 2 },
        Mode::Standalone => Acknowledged { needs: 1, holders: 1 },
    })
}

/// Returns the group of a workload whose files share one name.
fn group(workload: &Workload, config: &Entries) -> Option<Group> {
    let mut names = config.all("brokerName");
    let name = names.next().filter(|_| names.next().is_none())?.clone();
    let mode = mode(config, 0);
    let is_raft = mode == Mode::Dledger;
    let mut ids: Vec<String> =
        config.all(if is_raft { "dLegerSelfId" } else { "brokerId" }).map(|id| id.trim().to_owned()).collect();
    match mode {
        Mode::Dledger => {}
        // The controllers give out the ids, whatever the files say.
        Mode::Controller => ids.clear(),
        // A broker that says nothing is the master.
        Mode::Replicated | Mode::Standalone => ids.extend(ids.is_empty().then(|| "0".to_owned())),
    }
    let address = || Err("several ways can lead to a Pod".into());
    Some(Group {
        label: format!("`{}`", workload.identity),
        registry: registry(workload, config),
        name,
        members: ids.into_iter().map(|id| Member { id, address: address() }).collect(),
        peers: config.all("dLegerPeers").next().filter(|_| is_raft).cloned(),
        repeated: None,
    })
}

/// Returns in whose books the brokers stand: each cluster that asks the same name servers counts.
fn registry(workload: &Workload, config: &Entries) -> String {
    let says = |key: &'static str| config.all(key).next().map(|value| value.trim().to_owned());
    let namespace = &workload.identity.namespace;
    match says("namesrvAddr").filter(|list| !list.is_empty()) {
        // A short name is another one in each namespace.
        Some(list) if !list.split(';').all(|address| address.contains(".svc")) => format!("{namespace:?} {list}"),
        Some(list) => list,
        None => format!("{namespace:?} {:?}", says("brokerClusterName")),
    }
}

fn advertised(config: &Entries) -> Known<Fact<Advertised>> {
    let host = config.all("brokerIP1").next().cloned();
    let host = host.ok_or("no config file sets `brokerIP1`, so that clients are told the address of the Pod")?;
    let is_of_service = host.ends_with(".svc") || host.contains(".svc.");
    Ok(host.with(match host.parse::<Ipv4Addr>() {
        Ok(_) => Advertised::Address,
        Err(_) if is_of_service => Advertised::Service,
        Err(_) => Advertised::Name,
    }))
}

fn replicas(workload: &Workload, count: u32) -> Fact<u32> {
    match &workload.replicas {
        Some(replicas) => fact(workload, count, &replicas.field, replicas.location),
        None => fact(workload, count, "spec.replicas", None),
    }
}

/// Only an official image is known to read what its version reads.
fn keys(image: Option<&Image>, version: Version) -> Known<KnownKeys> {
    // A copy in another registry keeps the name.
    if !image.is_some_and(|image| image.is_official() || image.name == "rocketmq") {
        return Err("its image is no official one, so that it may read other keys".into());
    }
    let found = keys::for_version(version);
    let exact = matches!(found, TableMatch::Exact(_));
    let table = found.table().ok_or_else(|| say!("the keys of RocketMQ {} are not known", version))?;
    Ok(KnownKeys { table, exact })
}
