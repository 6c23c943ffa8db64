//! The ports that a component listens on.

use super::config::{self, Config, FileId};
use super::start::Program;
use super::{DiscoveredComponent, Inventory};
use crate::cluster::console::{LISTEN_ADDRESS_VARIABLE, LOOPBACK};
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Message, msg};
use crate::rocketmq::lists;
use crate::rocketmq::{Version, ports};

/// The ports that one Pod listens on, each with its purpose.
pub type ListenPorts = Vec<(Listener, u16)>;

impl Inventory {
    /// Returns every port that the Pod with this ordinal listens on; `None` if its config is unknown.
    ///
    /// The ordinal matters only if each Pod has its own config file.
    pub fn listen_ports(&self, component: &DiscoveredComponent, ordinal: u32) -> Option<ListenPorts> {
        let version = component.image().and_then(super::Image::version);
        let setting = |key: &str| self.pod_setting(component, ordinal, key);
        let is_known = match &component.config {
            Config::None => true,
            Config::Files(_) => pod_config_file(component, ordinal)
                .and_then(|id| self.file(id))
                .is_some_and(|file| file.json_error().is_none()),
            Config::Unknown(_) => false,
        };
        if !is_known || component.program().is_some_and(Program::is_broker_with_proxy) {
            return None;
        }
        match component.role {
            // An embedded controller opens an additional port. Return `None` instead of an incomplete list.
            Role::NameServer if is_true(setting("enableControllerInNamesrv")) => None,
            Role::NameServer => Some(vec![(Listener::Main, parse_port(setting("listenPort"), ports::NAME_SERVER)?)]),
            Role::Broker => broker_ports(version, &setting),
            Role::Proxy => proxy_ports(&setting),
            Role::Controller | Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => None,
        }
    }

    /// Returns the value of a key in the config file of one Pod.
    pub fn pod_setting(&self, component: &DiscoveredComponent, ordinal: u32, key: &str) -> Option<String> {
        self.setting(pod_config_file(component, ordinal)?, key)
    }
}

impl DiscoveredComponent {
    /// Returns true if the environment makes RocketMQ Dashboard listen only on its Pod's loopback address.
    pub(crate) fn is_on_loopback(&self) -> bool {
        let address =
            self.container.as_ref().and_then(|it| it.environment.get(LISTEN_ADDRESS_VARIABLE)?.value.as_ref());
        address.is_some_and(|address| address.as_str() == LOOPBACK)
    }

    /// Returns the reason why [`Inventory::listen_ports`] returns `None` for this broker.
    pub(crate) fn why_ports_are_unknown(&self) -> Message {
        match &self.config {
            Config::Unknown(reason) => msg!("the broker's config file is unknown: {}", reason),
            _ => "the broker's ports cannot be determined from its config file".into(),
        }
    }
}

/// Returns the config file of one Pod.
pub(super) fn pod_config_file(component: &DiscoveredComponent, ordinal: u32) -> Option<FileId> {
    match component.files() {
        [shared] => Some(*shared),
        files => files.get(usize::try_from(ordinal).ok()?).copied(),
    }
}

/// Parses a port. An absent or non-numeric value gives `default`, as in RocketMQ. An out-of-range number gives `None`.
fn parse_port(value: Option<String>, default: u16) -> Option<u16> {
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

/// Returns the ports of a broker; `None` if a port is invalid or cannot be determined. `setting` looks up a config key.
fn broker_ports(version: Option<Version>, setting: &dyn Fn(&str) -> Option<String>) -> Option<ListenPorts> {
    let main = parse_port(setting("listenPort"), ports::BROKER)?;
    let mut listeners = vec![(Listener::Main, main)];
    listeners.extend(ports::vip(main).map(|port| (Listener::Vip, port)));
    // DLedger replicates over its Raft port, instead of the replication (HA) port.
    if is_true(setting("enableDLegerCommitLog")) {
        let peers = setting("dLegerPeers")?;
        let self_id = setting("dLegerSelfId")?;
        let raft = lists::peer_port(&peers, Some(&self_id))?;
        listeners.push((Listener::Raft, raft));
    } else {
        let reads_ha_port = version.is_none_or(Version::reads_ha_listen_port);
        let configured = if reads_ha_port { setting("haListenPort") } else { None };
        let default = ports::replication(main)?;
        let replication = parse_port(configured, default)?;
        listeners.push((Listener::Replication, replication));
    }
    let has_metrics = version.is_none_or(|version| version >= Version::new(5, 1, 0));
    // `2` is the numeric value of the Prometheus exporter type, `PROM`.
    if has_metrics && setting("metricsExporterType").is_some_and(|kind| kind == "PROM" || kind == "2") {
        listeners.push((Listener::Metrics, parse_port(setting("metricsPromExporterPort"), ports::METRICS)?));
    }
    Some(listeners)
}

fn proxy_ports(setting: &dyn Fn(&str) -> Option<String>) -> Option<ListenPorts> {
    let grpc = parse_port(setting("grpcServerPort"), ports::PROXY_GRPC)?;
    let remoting = parse_port(setting("remotingListenPort"), ports::PROXY_REMOTING)?;
    let mut listeners = vec![(Listener::Grpc, grpc), (Listener::Main, remoting)];
    // `2` is the numeric value of the Prometheus exporter type, `PROM`.
    if setting("metricsExporterType").is_some_and(|kind| kind == "PROM" || kind == "2") {
        listeners.push((Listener::Metrics, parse_port(setting("metricsPromExporterPort"), ports::METRICS)?));
    }
    Some(listeners)
}
