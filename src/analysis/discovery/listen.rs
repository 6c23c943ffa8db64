//! The ports on which a part listens.

use super::config::{self, Config, FileId};
use super::start::Program;
use super::{Found, Part};
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Sentence, say};
use crate::rocketmq::{Version, ports};

/// The ports of one Pod.
pub type Listens = Vec<(Listener, u16)>;

impl Found {
    /// Returns every port on which the Pod with this ordinal listens; nothing when its config is not known.
    ///
    /// Where one Pod says nothing of its own, the ordinal does not matter.
    pub fn listens(&self, part: &Part, ordinal: u32) -> Option<Listens> {
        let version = part.image().and_then(super::Image::version);
        let get = |key: &str| self.pod_setting(part, ordinal, key);
        let is_told = match &part.config {
            Config::None => true,
            Config::Files(_) => {
                own_file(part, ordinal).and_then(|id| self.file(id)).is_some_and(|file| file.json_error().is_none())
            }
            Config::Unknown(_) => false,
        };
        if !is_told || part.program().is_some_and(Program::is_broker_with_proxy) {
            return None;
        }
        match part.role {
            // An embedded controller listens on a port of its own.
            Role::NameServer if is_true(get("enableControllerInNamesrv")) => None,
            Role::NameServer => Some(vec![(Listener::Main, number(get("listenPort"), ports::NAME_SERVER)?)]),
            Role::Broker => broker(version, &get),
            Role::Proxy => proxy(&get),
            Role::Controller | Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => None,
        }
    }

    /// Returns what the config of one Pod says of a key.
    pub fn pod_setting(&self, part: &Part, ordinal: u32, key: &str) -> Option<String> {
        self.setting(own_file(part, ordinal)?, key)
    }
}

impl Part {
    /// Returns why [`Found::listens`] has no answer for this broker, as a clause.
    pub(crate) fn why_ports_are_unknown(&self) -> Sentence {
        match &self.config {
            Config::Unknown(why) => say!("the config file of the broker is not known: {}", why),
            _ => "the config file of the broker does not tell its ports".into(),
        }
    }
}

/// Returns the config file of one Pod.
pub(super) fn own_file(part: &Part, ordinal: u32) -> Option<FileId> {
    match part.files() {
        [shared] => Some(*shared),
        files => files.get(usize::try_from(ordinal).ok()?).copied(),
    }
}

/// A value that is no port leaves the default, as it does for the program.
fn number(value: Option<String>, default: u16) -> Option<u16> {
    match value {
        None => Some(default),
        Some(text) => match text.parse::<i64>() {
            Ok(number) => u16::try_from(number).ok(),
            Err(_) => Some(default),
        },
    }
}

fn is_true(value: Option<String>) -> bool {
    value.is_some_and(|text| config::is_true(&text))
}

fn broker(version: Option<Version>, get: &dyn Fn(&str) -> Option<String>) -> Option<Listens> {
    let main = number(get("listenPort"), ports::BROKER)?;
    let mut listens = vec![(Listener::Main, main)];
    listens.extend(ports::vip(main).map(|port| (Listener::Vip, port)));
    if is_true(get("enableDLegerCommitLog")) {
        listens.push((Listener::Raft, raft(&get("dLegerPeers")?, &get("dLegerSelfId")?)?));
    } else {
        let own = get("haListenPort").filter(|_| version.is_none_or(Version::reads_ha_listen_port));
        listens.push((Listener::Replication, number(own, ports::replication(main)?)?));
    }
    let has_metrics = version.is_none_or(|version| version >= Version::new(5, 1, 0));
    if has_metrics && get("metricsExporterType").is_some_and(|kind| kind == "PROM" || kind == "2") {
        listens.push((Listener::Metrics, number(get("metricsPromExporterPort"), ports::METRICS)?));
    }
    Some(listens)
}

/// Returns the port of one member in `n0-host:port;n1-host:port`.
fn raft(peers: &str, own: &str) -> Option<u16> {
    let peer = peers.split(';').find(|peer| peer.split('-').next() == Some(own.trim()))?;
    peer.trim().rsplit_once(':')?.1.parse().ok()
}

fn proxy(get: &dyn Fn(&str) -> Option<String>) -> Option<Listens> {
    let grpc = number(get("grpcServerPort"), ports::PROXY_GRPC)?;
    let remoting = number(get("remotingListenPort"), ports::PROXY_REMOTING)?;
    let mut listens = vec![(Listener::Grpc, grpc), (Listener::Main, remoting)];
    if get("metricsExporterType").is_some_and(|kind| kind == "PROM" || kind == "2") {
        listens.push((Listener::Metrics, number(get("metricsPromExporterPort"), ports::METRICS)?));
    }
    Some(listens)
}
