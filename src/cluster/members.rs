//! Broker groups and their members.

use super::Listener;
use super::{Entrance, Fact};
use crate::macros::words;
use crate::rocketmq::ports;

words! {
    /// What `brokerIP1` is: the address that name servers hand to every client.
    Advertised {
        /// The Pod's full DNS name: clients inside the Kubernetes cluster only.
        Service = "service",
        /// The address of the member's node.
        Address = "address",
        /// The Pod's name, which inside and outside must resolve.
        Name = "name",
    }
}

/// Brokers that share one `brokerName`: a Raft group in DLedger mode.
#[derive(Clone, Debug)]
pub struct BrokerGroup {
    /// The number of the group.
    pub index: u32,
    /// The StatefulSet.
    pub stateful_set: String,
    /// RocketMQ's `brokerName`, also the name of the Raft group.
    pub broker_name: Fact<String>,
    /// How its members come to hold the same messages.
    pub replication: Replication,
    /// `storePathRootDir`.
    pub store_path: String,
    /// The user and group that the processes run as.
    pub uid: i64,
    /// The port over which they copy messages, if there are copies. Wider than a port, as that of a member.
    pub copy_port: u32,
    /// The members, by ordinal.
    pub members: Vec<Member>,
}

/// How the members of a group come to hold the same messages.
#[derive(Clone, Debug)]
pub enum Replication {
    /// They copy from the master that the controllers have elected.
    Controller,
    /// They copy from the first member, which is the master for ever.
    Replicated,
    /// By Raft, with all peers: `n0-host:port;n1-host:port`.
    Dledger(Fact<String>),
    /// There is one member, and no copy.
    Standalone,
}

/// One broker.
#[derive(Clone, Debug)]
pub struct Member {
    /// Its ordinal in the StatefulSet.
    pub ordinal: u32,
    /// Its Pod.
    pub pod: String,
    /// Its full DNS name inside the Kubernetes cluster.
    pub fqdn: String,
    /// The advertised host.
    pub advertised: String,
    /// Its main port. Wider than a port, so that a check can say that it is none.
    pub port: u32,
    /// The index of its node in the nodes of the cluster, when there are that many.
    pub node: Option<usize>,
    /// Where clients outside come in, as far as the values say it.
    pub entrance: Option<Entrance>,
}

impl BrokerGroup {
    /// Returns the port over which its members copy messages, the same for all of them; nothing without copies.
    pub fn copy_port(&self) -> Option<(Listener, u32)> {
        match self.replication {
            Replication::Controller | Replication::Replicated => Some((Listener::Replication, self.copy_port)),
            Replication::Dledger(_) => Some((Listener::Raft, self.copy_port)),
            Replication::Standalone => None,
        }
    }

    /// Returns the port of a member over which the others copy topics; nothing where there are no others.
    pub fn topic_port(&self, member: &Member) -> Option<u32> {
        self.copy_port()?;
        ports::vip(u16::try_from(member.port).ok()?).map(u32::from)
    }

    /// Returns true when all members listen on the same port.
    pub fn has_one_port(&self) -> bool {
        self.members.windows(2).all(|pair| matches!(pair, [a, b] if a.port == b.port))
    }
}
