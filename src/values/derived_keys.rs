//! The keys of broker.conf that `rmq` derives from other values.

use super::Mode::{self, Controller, Dledger, Replicated};

/// The broker.conf keys that `rmq` sets in every mode, as (key, help shown if the user sets the key).
pub(crate) const DERIVED_KEYS: &[(&str, &str)] = &[
    ("brokerClusterName", "set `clusterName`"),
    ("brokerIP1", "set `external.advertise`"),
    ("brokerIP2", "take it out: it is the full DNS name of each Pod"),
    ("brokerId", "take it out: it follows from the ordinal of each Pod"),
    ("brokerName", "set `broker.groupOverrides.INDEX.brokerName`"),
    ("brokerRole", "take it out: it follows from the mode"),
    ("enableControllerMode", "set `mode`"),
    ("enableDLegerCommitLog", "set `mode`"),
    ("listenPort", "set `broker.port`"),
    ("metricsExporterType", "set `metrics.enabled`"),
    ("metricsPromExporterHost", "take it out: it must be 0.0.0.0, or metrics are bound to the advertised address"),
    ("metricsPromExporterPort", "set `metrics.port`"),
    ("namesrvAddr", "set `namesrv.replicas` and `namesrv.port`: every name server is listed"),
    ("rocketmqHome", "set `image.home`"),
    ("storePathCommitLog", "take it out: with it DLedger never deletes old files (apache/rocketmq issue 9854)"),
    ("storePathRootDir", "set `broker.groupOverrides.INDEX.storePath`"),
];

/// The broker.conf keys that `rmq` sets only in some modes, as (key, modes, help). Other modes do not use the key.
pub(crate) const MODE_SPECIFIC_KEYS: &[(&str, &[Mode], &str)] = &[
    ("allAckInSyncStateSet", &[Controller], "set `broker.acknowledge`"),
    ("controllerAddr", &[Controller], "set `controller.replicas`: every controller is listed"),
    ("dLegerGroup", &[Dledger], "set `broker.groupOverrides.INDEX.brokerName`"),
    ("dLegerPeers", &[Dledger], "set `broker.groupOverrides.INDEX.peers`"),
    ("dLegerSelfId", &[Dledger], "take it out: each member is `n` and its ordinal"),
    ("enableSlaveActingMaster", &[Replicated], "take it out: where brokers have names, it keeps the master offline"),
    ("haListenPort", &[Controller, Replicated], "remove it: `rmq` sets the replication port"),
    ("inSyncReplicas", &[Replicated], "set `broker.acknowledge`"),
    ("minInSyncReplicas", &[Controller], "set `broker.acknowledge`"),
    ("storePathDLedgerCommitLog", &[Dledger], "set `broker.groupOverrides.INDEX.storePath`"),
];

/// Returns true if `rmq` derives this broker.conf key from other values.
pub fn is_derived_key(key: &str) -> bool {
    DERIVED_KEYS.iter().any(|(derived, _)| *derived == key)
        || MODE_SPECIFIC_KEYS.iter().any(|(derived, ..)| *derived == key)
}
