//! The broker timers that `rmq` sets in controller mode.

/// The broker settings that shorten a failover, in milliseconds.
///
/// A replica joins the `SyncStateSet` at its next heartbeat. It learns of a new master at its next metadata sync or
/// registration. RocketMQ's default intervals (5 s and 30 s) prolong a failover.
///
/// The other timers apply when a node becomes unreachable. They limit how long sends wait for a replica on that node.
/// They also limit how long brokers wait for a name server or controller there. An idle master counts an unreachable
/// replica as in sync until `haHousekeepingInterval` passes and the connection is closed.
///
/// The master's heartbeat timeout keeps RocketMQ's default of 10 s. With a shorter one, a slow master could be
/// replaced while it still accepts messages, and those messages would be lost.
pub(crate) const FAILOVER_TIMERS: [(&str, &str); 7] = [
    ("checkSyncStateSetPeriod", "1000"),
    ("haHousekeepingInterval", "5000"),
    ("haMaxTimeSlaveNotCatchup", "5000"),
    ("haSendHeartbeatInterval", "500"),
    ("registerBrokerTimeoutMills", "3000"),
    ("registerNameServerPeriod", "10000"),
    ("syncControllerMetadataPeriod", "2000"),
];
