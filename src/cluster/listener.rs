//! The kinds of ports that RocketMQ components listen on.

use crate::macros::string_enum;

string_enum! {
    /// The purpose of a port, with its name in diagnostics.
    Listener {
        /// The port that clients connect to.
        Main = "main port",
        /// The second port of a broker, for VIP channels.
        Vip = "VIP port",
        /// Carries replication traffic in `replicated` and `controller` mode.
        Replication = "replication port",
        /// Carries traffic between the peers of a Raft group.
        Raft = "Raft port",
        /// Accepts requests to a controller, from brokers and other controllers.
        Controller = "controller port",
        /// The port that gRPC clients connect to.
        Grpc = "gRPC port",
        /// The port that Prometheus scrapes.
        Metrics = "metrics port",
    }
}

impl Listener {
    /// Returns true for a port that only RocketMQ's own servers use.
    pub(crate) fn is_internal(self) -> bool {
        matches!(self, Self::Replication | Self::Raft | Self::Controller)
    }
}
