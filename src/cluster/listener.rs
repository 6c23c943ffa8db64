//! Why the parts of RocketMQ open ports.

use crate::macros::words;

words! {
    /// Why a port is open, with the words for messages.
    Listener {
        /// Clients dial it.
        Main = "main port",
        /// The second port of a broker, for VIP channels.
        Vip = "VIP port",
        /// Members of a static or controller group copy messages over it.
        Replication = "replication port",
        /// Members of a Raft group talk over it.
        Raft = "Raft port",
        /// Brokers and controllers ask a controller over it.
        Controller = "controller port",
        /// gRPC clients dial it.
        Grpc = "gRPC port",
        /// Prometheus asks it.
        Metrics = "metrics port",
    }
}

impl Listener {
    /// Returns true for a port that only members of the cluster use.
    pub fn is_internal(self) -> bool {
        matches!(self, Self::Replication | Self::Raft | Self::Controller)
    }
}
