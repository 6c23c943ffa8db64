//! Broker groups and their replicas.

use super::Listener;
use super::{ExternalAddress, Fact};
use crate::macros::string_enum;
use crate::rocketmq::{Version, ports};

string_enum! {
    /// The kind of address in `brokerIP1`, which name servers return to every client.
    Advertised {
        /// The Pod's FQDN, which only in-cluster clients can resolve.
        Service = "service",
        /// The address of the broker's node or load balancer.
        Address = "address",
        /// The Pod's name, which must resolve both inside and outside the Kubernetes cluster.
        Name = "name",
    }
}

/// A broker group: the brokers that share one `brokerName`. In DLedger mode, they form one Raft group.
#[derive(Clone, Debug)]
pub struct BrokerGroup {
    /// The index of the group, from 0.
    pub(crate) index: u32,
    /// The name of the StatefulSet.
    pub stateful_set: String,
    /// RocketMQ's `brokerName`, also the name of the Raft group.
    pub broker_name: Fact<String>,
    /// How the group replicates messages.
    pub replication: Replication,
    /// `storePathRootDir`.
    pub(crate) store_path: String,
    /// The UID and GID that the containers run as.
    pub(crate) uid: i64,
    /// The replication or Raft port; unused in standalone mode. It is a `u32` so that overflow can be reported.
    pub(crate) copy_port: u32,
    /// The replicas, ordered by ordinal.
    pub members: Vec<Member>,
}

/// How a broker group replicates messages.
#[derive(Clone, Debug)]
pub enum Replication {
    /// Slaves replicate from the master that the controllers elect.
    Controller,
    /// Slaves replicate from the first broker, which is always the master.
    Replicated,
    /// Raft replication, with the peer list: `n0-host:port;n1-host:port`.
    Dledger(Fact<String>),
    /// A single broker without replication.
    Standalone,
}

/// One broker (replica) of a broker group.
#[derive(Clone, Debug)]
pub struct Member {
    /// The ordinal in the StatefulSet.
    pub ordinal: u32,
    /// The name of the Pod.
    pub pod: String,
    /// The FQDN inside the Kubernetes cluster.
    pub(crate) fqdn: String,
    /// The host that the broker advertises to clients (`brokerIP1`).
    pub advertised: String,
    /// The main port (`listenPort`). It is a `u32` so that a lint rule can report a number above 65535.
    pub port: u32,
    /// The index of the broker's node in `Cluster::nodes`; `None` if the values list too few nodes.
    pub(crate) node: Option<usize>,
    /// The address that external clients connect to; `None` if the broker is not exposed or the address is unknown.
    pub(crate) entrance: Option<ExternalAddress>,
}

impl BrokerGroup {
    /// Returns the replication or Raft port that the group's Pods declare; `None` in standalone mode.
    pub fn copy_port(&self) -> Option<(Listener, u32)> {
        match self.replication {
            Replication::Controller | Replication::Replicated => Some((Listener::Replication, self.copy_port)),
            Replication::Dledger(_) => Some((Listener::Raft, self.copy_port)),
            Replication::Standalone => None,
        }
    }

    /// Returns a broker's replication or Raft port. It follows the main port in versions that ignore `haListenPort`.
    pub(crate) fn copy_port_of(&self, member: &Member, version: Version) -> u32 {
        let is_derived = !matches!(self.replication, Replication::Dledger(_)) && !version.reads_ha_listen_port();
        if is_derived { member.port.saturating_add(1) } else { self.copy_port }
    }

    /// Returns a broker's VIP port, which the other replicas use to sync topics. Returns `None` in standalone mode.
    pub(crate) fn vip_port(&self, member: &Member) -> Option<u32> {
        if matches!(self.replication, Replication::Standalone) {
            return None;
        }
        let main_port = u16::try_from(member.port).ok()?;
        ports::vip(main_port).map(u32::from)
    }

    /// Returns true if all replicas listen on the same main port.
    pub(crate) fn has_one_port(&self) -> bool {
        self.members.windows(2).all(|pair| matches!(pair, [a, b] if a.port == b.port))
    }
}
