//! Builds a diagram from a single `broker.conf`: the broker, and the name servers and controllers that it lists.

use super::picture::{Groups, Mark, Picture, Pod, Port, Row};
use super::said;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::rocketmq::ports;
use crate::rocketmq::properties::{Entry, read};

/// The config keys that list other servers, each with the role and title of its row.
const OTHERS: [(&str, Role, crate::i18n::Said); 2] =
    [("namesrvAddr", Role::NameServer, said::NAME_SERVERS), ("controllerAddr", Role::Controller, said::CONTROLLERS)];

impl Picture {
    /// Builds the diagram of a broker config file; `None` if the text is not one.
    pub fn of_config(text: &str, found: &Diagnostics) -> Option<Self> {
        let entries = read(text);
        entries.iter().find(|entry| entry.key.starts_with("broker") && entry.key != "broker")?;
        let value = |key: &str| Some(entries.iter().rfind(|entry| entry.key == key)?.value.trim());
        let entry_of = |one: &Diagnostic| {
            let start = one.location?.span.range().start;
            entries.iter().find(|entry| entry.lines.contains(&start))
        };
        // A finding on a line with one of these keys marks the listed servers. Any other finding marks the broker.
        let marks = |key: Option<&str>| {
            let named = |entry: &Entry| OTHERS.iter().map(|other| other.0).find(|key| *key == entry.key);
            let own = found.iter().filter(|one| entry_of(one).and_then(named) == key);
            Mark::all(&own.map(|one| (one, entry_of(one).map_or(1, |entry| entry.line))).collect::<Vec<_>>())
        };
        let row = |(key, role, title)| {
            let pod = |address: &str| Pod { faults: marks(Some(key)), ..Pod::of(address.trim().to_owned(), 1) };
            Some(Row { role, title, pods: value(key)?.split_terminator(';').map(pod).collect() })
        };
        let inside = value("listenPort").and_then(|port| port.parse().ok()).unwrap_or(u32::from(ports::BROKER));
        let name = value("brokerName").unwrap_or("broker").to_owned();
        let broker = Pod { ports: vec![Port { inside, outside: None }], faults: marks(None), ..Pod::of(name, 1) };
        Some(Self {
            name: value("brokerClusterName").unwrap_or_default().to_owned(),
            is_one_node: true,
            rows: OTHERS.into_iter().filter_map(row).collect(),
            groups: Groups { brokers: vec![vec![broker]], ..Groups::default() },
            ..Self::default()
        })
    }
}
