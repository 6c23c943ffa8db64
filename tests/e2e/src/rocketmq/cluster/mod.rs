//! Queries the name servers for the cluster state, and waits for changes.
//!
//! Name servers do not sync with each other, and a client may query any of them. So a state counts as reached only when
//! all name servers report it.

use std::collections::BTreeMap;
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;

use super::remoting::{Request, RequestCode, Response, Signer};

/// The timeout of one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);

const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The broker ID of the master.
const MASTER_ID: u64 = 0;

/// Consumer offsets by `TOPIC@GROUP` and queue.
pub type ConsumerOffsets = BTreeMap<String, BTreeMap<u32, i64>>;

/// The brokers that share a `brokerName`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BrokerGroup {
    /// The advertised `host:port` of each broker, by broker ID.
    pub brokers: BTreeMap<u64, String>,
    /// Brokers that are registered with a negative ID, because they have not joined their group yet.
    pub unassigned: Vec<String>,
}

impl BrokerGroup {
    /// Builds a group from a name server's addresses by broker ID. A negative ID marks an unassigned broker.
    fn from_brokers(brokers: BTreeMap<i64, String>) -> Self {
        let mut group = Self::default();
        for (id, address) in brokers {
            if let Ok(id) = u64::try_from(id) {
                group.brokers.insert(id, address);
            } else {
                group.unassigned.push(address);
            }
        }
        group
    }

    /// Returns the address of the master.
    pub fn master(&self) -> Option<&str> {
        self.brokers.get(&MASTER_ID).map(String::as_str)
    }
}

impl fmt::Display for BrokerGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let brokers: Vec<String> = self.brokers.iter().map(|(id, address)| format!("{id}={address}")).collect();
        f.write_str(&brokers.join(" "))?;
        self.unassigned.iter().try_for_each(|address| write!(f, " not taken in: {address}"))
    }
}

/// The broker groups that one name server reports, by `brokerName`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterInfoSnapshot {
    pub groups: BTreeMap<String, BrokerGroup>,
}

impl ClusterInfoSnapshot {
    /// Returns the group with this name, or an empty group if none of its brokers has registered.
    pub fn group(&self, name: &str) -> BrokerGroup {
        self.groups.get(name).cloned().unwrap_or_default()
    }
}

impl fmt::Display for ClusterInfoSnapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups: Vec<String> = self.groups.iter().map(|(name, group)| format!("{name}: {group}")).collect();
        if groups.is_empty() {
            return f.write_str("no broker");
        }
        f.write_str(&groups.join("; "))
    }
}

/// An admin client for a RocketMQ cluster. It queries the name servers, and the brokers that they list.
pub struct Cluster<'a> {
    name_servers: Vec<SocketAddr>,
    /// Resolves the host names that brokers advertise.
    resolve: &'a dyn Fn(&str) -> Option<IpAddr>,
    /// Signs the requests to brokers.
    signer: Option<Signer>,
}

impl<'a> Cluster<'a> {
    /// Creates a client for these name servers. `resolve` resolves the host names that brokers advertise.
    pub fn new(name_servers: &[SocketAddr], resolve: &'a dyn Fn(&str) -> Option<IpAddr>) -> Self {
        Self { name_servers: name_servers.to_vec(), resolve, signer: None }
    }

    /// Makes the client sign its requests to brokers.
    pub fn with_signer(self, signer: Option<Signer>) -> Self {
        Self { signer, ..self }
    }

    pub fn name_servers(&self) -> &[SocketAddr] {
        &self.name_servers
    }

    /// Sends a request to a broker at its advertised address.
    pub fn request(&self, address: &str, request: &Request) -> Result<Response> {
        let request = request.signed_by(self.signer.as_ref());
        request.send(self.resolve_address(address)?, REQUEST_TIMEOUT).with_context(|| format!("broker {address}"))
    }

    /// Returns counters and settings of a running broker.
    pub fn broker_runtime_stats(&self, address: &str) -> Result<BTreeMap<String, String>> {
        #[derive(Deserialize)]
        struct Body {
            table: BTreeMap<String, String>,
        }
        Ok(self.request(address, &Request::new(RequestCode::BrokerRuntime))?.body::<Body>()?.table)
    }

    /// Returns a broker's consumer offsets.
    pub fn consumer_offsets(&self, address: &str) -> Result<ConsumerOffsets> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Body {
            offset_table: ConsumerOffsets,
        }
        Ok(self.request(address, &Request::new(RequestCode::AllConsumerOffsets))?.body::<Body>()?.offset_table)
    }

    /// Queries one name server for all broker groups.
    pub fn query_name_server(name_server: SocketAddr) -> Result<ClusterInfoSnapshot> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Body {
            #[serde(default)]
            broker_addr_table: BTreeMap<String, Brokers>,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Brokers {
            broker_addrs: BTreeMap<i64, String>,
        }
        let body: Body = Request::new(RequestCode::ClusterInfo).send(name_server, REQUEST_TIMEOUT)?.body()?;
        let group = |(name, brokers): (String, Brokers)| (name, BrokerGroup::from_brokers(brokers.broker_addrs));
        Ok(ClusterInfoSnapshot { groups: body.broker_addr_table.into_iter().map(group).collect() })
    }

    /// Returns the broker groups in a topic's route, according to one name server.
    pub fn topic_route(name_server: SocketAddr, topic: &str) -> Result<Vec<String>> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Body {
            #[serde(default)]
            queue_datas: Vec<Queues>,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Queues {
            broker_name: String,
        }
        let request = Request::new(RequestCode::TopicRoute).with_field("topic", topic);
        let body: Body = request.send(name_server, REQUEST_TIMEOUT)?.body()?;
        Ok(body.queue_datas.into_iter().map(|queues| queues.broker_name).collect())
    }

    /// Waits until all name servers report the same master for a broker group, and returns its address.
    /// A master at the address `former_master` does not count.
    pub fn wait_for_master(&self, group: &str, former_master: Option<&str>, timeout: Duration) -> Result<String> {
        let other = former_master.map_or_else(String::new, |former_master| format!(" other than {former_master}"));
        self.poll_name_servers(&format!("{group} has a leader{other}"), timeout, |snapshots| {
            let master = snapshots.first()?.group(group).master()?.to_owned();
            let is_new = former_master != Some(master.as_str());
            let agree = snapshots.iter().all(|snapshot| snapshot.group(group).master() == Some(master.as_str()));
            (is_new && agree).then_some(master)
        })
    }

    /// Waits until all name servers report the same brokers for a group: `count` brokers, one of them the master.
    pub fn wait_for_brokers(&self, group: &str, count: usize, timeout: Duration) -> Result<BrokerGroup> {
        self.poll_name_servers(&format!("{group} has {count} members and a leader"), timeout, |snapshots| {
            let reported = snapshots.first()?.group(group);
            let all_agree = snapshots.iter().all(|snapshot| snapshot.group(group) == reported);
            let is_complete = reported.brokers.len() == count && reported.master().is_some();
            (all_agree && is_complete).then_some(reported)
        })
    }

    /// Polls all name servers until `extract` returns a value. On timeout, the error shows their last responses.
    pub fn poll_name_servers<T>(
        &self,
        description: &str,
        timeout: Duration,
        extract: impl Fn(&[ClusterInfoSnapshot]) -> Option<T>,
    ) -> Result<T> {
        ensure!(!self.name_servers.is_empty(), "there is no name server to ask whether {description}");
        let begin = Instant::now();
        loop {
            let responses: Vec<Result<ClusterInfoSnapshot>> =
                self.name_servers.iter().map(|server| Self::query_name_server(*server)).collect();
            let snapshots: Vec<ClusterInfoSnapshot> =
                responses.iter().filter_map(|response| response.as_ref().ok().cloned()).collect();
            let all_responded = snapshots.len() == responses.len();
            if all_responded && let Some(value) = extract(&snapshots) {
                return Ok(value);
            }
            if begin.elapsed() > timeout {
                let last_responses = self.name_servers.iter().zip(&responses);
                let last: Vec<String> =
                    last_responses.map(|(server, response)| describe_response(*server, response)).collect();
                bail!(
                    "it took longer than {} s until {description}; seen last:\n{}",
                    timeout.as_secs(),
                    last.join("\n")
                );
            }
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Converts a broker's advertised `host:port` into a socket address.
    pub fn resolve_address(&self, text: &str) -> Result<SocketAddr> {
        let (host, port) = text.rsplit_once(':').with_context(|| format!("{text} is no address with a port"))?;
        let port = port.parse().with_context(|| format!("{text} ends in no port"))?;
        let ip = host.parse().ok().or_else(|| (self.resolve)(host));
        Ok(SocketAddr::new(ip.with_context(|| format!("nobody knows the host name {host}"))?, port))
    }
}

fn describe_response(name_server: SocketAddr, response: &Result<ClusterInfoSnapshot>) -> String {
    match response {
        Ok(view) => format!("  {name_server} tells {view}"),
        Err(error) => format!("  {name_server} tells nothing: {error:#}"),
    }
}

#[cfg(test)]
mod tests;
