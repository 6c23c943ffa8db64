//! The broker timers that `rmq` sets in controller mode.

/// The broker settings that shorten a failover, in milliseconds.
///
/// A replica joins the `SyncStateSet` at its next heartbeat, and learns of a new master at its next metadata sync or
/// registration. RocketMQ's defaults for these (5 s and 30 s) add to the pause. The other timers matter when a node
/// fails silently: they limit how long sends wait for a lost replica, and how long a broker waits for a lost name
/// server or controller. An idle master counts a lost replica as in sync until housekeeping closes the connection.
///
/// The master's heartbeat timeout keeps RocketMQ's default of 10 s. With a shorter one, a master that is only slow
/// would run beside its successor, and the messages that it accepts meanwhile would be lost.
pub(crate) const FAILOVER_TIMERS: [(&str, &str); 7] = [
    ("checkSyncStateSetPeriod", "1000"),
    ("haHousekeepingInterval", "5000"),
    ("haMaxTimeSlaveNotCatchup", "5000"),
    ("haSendHeartbeatInterval", "500"),
    ("registerBrokerTimeoutMills", "3000"),
    ("registerNameServerPeriod", "10000"),
    ("syncControllerMetadataPeriod", "2000"),
];
