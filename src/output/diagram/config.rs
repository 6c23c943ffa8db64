//! Builds a diagram from a single `broker.conf`: the broker, and the name servers and controllers that it lists.

use super::labels;
use super::model::{BrokerGroups, Diagram, Pod, PodFinding, Port, Row};
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, Diagnostics};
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
        let value = |key: &str| Some(entries.iter().rfind(|entry| entry.key == key)?.value.trim());
        let entry_of = |finding: &Diagnostic| {
            let start = finding.location?.span.range().start;
            entries.iter().find(|entry| entry.lines.contains(&start))
        };
        // A finding on a `namesrvAddr` or `controllerAddr` line is shown on those servers. Other findings are shown on
        // the broker.
        let findings_for = |key: Option<&str>| {
            let server_key =
                |entry: &Entry| SERVER_ADDRESS_KEYS.iter().map(|(key, ..)| *key).find(|key| *key == entry.key);
            let matching = findings.iter().filter(|finding| entry_of(finding).and_then(server_key) == key);
            let with_line_numbers: Vec<_> =
                matching.map(|finding| (finding, entry_of(finding).map_or(1, |entry| entry.line))).collect();
            PodFinding::from_diagnostics(&with_line_numbers)
        };
        let row = |(key, role, title)| {
            let pod =
                |address: &str| Pod { findings: findings_for(Some(key)), ..Pod::new(address.trim().to_owned(), 1) };
            Some(Row { role, title, pods: value(key)?.split_terminator(';').map(pod).collect() })
        };
        let listen_port = value("listenPort").and_then(|port| port.parse().ok()).unwrap_or(u32::from(ports::BROKER));
        let name = value("brokerName").unwrap_or("broker").to_owned();
        let broker = Pod {
            ports: vec![Port { container: listen_port, external: None }],
            findings: findings_for(None),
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
