//! Builds a diagram from a single `broker.conf`: the broker, and the name servers and controllers that it lists.

use super::labels;
use super::model::{BrokerGroups, Diagram, Pod, PodFinding, Port, Row};
use crate::cluster::Role;
use crate::diagnostic::Diagnostics;
use crate::rocketmq::lists;
use crate::rocketmq::ports;
use crate::rocketmq::properties::{Entry, read};

/// The config keys that list the addresses of other servers. Each entry has the key, the servers' role and a row title.
const SERVER_ADDRESS_KEYS: [(&str, Role, crate::i18n::Localized); 2] = [
    ("namesrvAddr", Role::NameServer, labels::NAME_SERVERS),
    ("controllerAddr", Role::Controller, labels::CONTROLLERS),
];

impl Diagram {
    /// Builds the diagram of a broker config file. Returns `None` if `text` is not a broker config file.
    pub fn from_config(text: &str, findings: &Diagnostics) -> Option<Self> {
        let entries = read(text);
        // A broker config has a key such as `brokerName`. The bare key `broker` belongs to a values file.
        if !entries.iter().any(|entry| entry.key.starts_with("broker") && entry.key != "broker") {
            return None;
        }
        let value = |key: &str| entries.iter().rfind(|entry| entry.key == key).map(|entry| entry.value.trim());
        let row = |(key, role, title)| {
            let addresses = lists::addresses(value(key)?);
            let pod = |address: &str| Pod {
                findings: findings_on_key(&entries, findings, Some(key)),
                ..Pod::new(address.to_owned(), 1)
            };
            Some(Row { role, title, pods: addresses.map(pod).collect() })
        };
        let listen_port = value("listenPort").and_then(|port| port.parse().ok()).unwrap_or(u32::from(ports::BROKER));
        let name = value("brokerName").unwrap_or("broker").to_owned();
        let broker = Pod {
            ports: vec![Port { container: listen_port, external: None }],
            findings: findings_on_key(&entries, findings, None),
            ..Pod::new(name, 1)
        };
        Some(Self {
            name: value("brokerClusterName").unwrap_or_default().to_owned(),
            may_share_node: true,
            rows: SERVER_ADDRESS_KEYS.into_iter().filter_map(row).collect(),
            groups: BrokerGroups { brokers: vec![vec![broker]], ..BrokerGroups::default() },
            ..Self::default()
        })
    }
}

/// Returns the findings on the lines that set `server_key` (`namesrvAddr` or `controllerAddr`), which are shown on
/// those servers. With `None`, returns all other findings, which are shown on the broker.
fn findings_on_key(entries: &[Entry], findings: &Diagnostics, server_key: Option<&str>) -> Vec<PodFinding> {
    let server_key_of = |entry: &Entry| SERVER_ADDRESS_KEYS.iter().map(|(key, ..)| *key).find(|key| *key == entry.key);
    let mut with_line_numbers = Vec::new();
    for finding in findings.iter() {
        let offset = finding.location.map(|location| location.span.range().start);
        let entry = offset.and_then(|offset| entries.iter().find(|entry| entry.lines.contains(&offset)));
        if entry.and_then(server_key_of) == server_key {
            with_line_numbers.push((finding, entry.map_or(1, |entry| entry.line)));
        }
    }
    PodFinding::from_diagnostics(&with_line_numbers)
}
