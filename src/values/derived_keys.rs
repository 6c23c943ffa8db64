//! The config keys that `rmq` derives from other values.

use super::Mode::{self, Controller, Dledger, Replicated};
use crate::rocketmq::keys::{ConfigClass, ConfigFile, Key, Table};

/// The help for a key that pushes metrics.
pub(crate) const OTLP_HELP: &str = "remove it: the servers offer Prometheus metrics (`metrics.enabled`); for OTLP, \
                                    scrape them with an OpenTelemetry Collector, as in docs/metrics.md";

/// The help for a key that moves the proxy into the broker's process.
pub(crate) const LOCAL_PROXY_HELP: &str =
    "remove it: proxies always run in their own Pods; for a small cluster, set `proxy.replicas: 1`";

/// The broker.conf keys that `rmq` sets in every mode, as (key, help shown if the user sets the key).
pub(crate) const DERIVED_KEYS: &[(&str, &str)] = &[
    ("brokerClusterName", "set `clusterName`"),
    ("brokerIP1", "set `external.advertise`"),
    ("brokerIP2", "remove it: `rmq` sets it to each Pod's FQDN"),
    ("brokerId", "remove it: `rmq` derives it from the Pod ordinal"),
    ("brokerName", "set `broker.groupOverrides.INDEX.brokerName`"),
    ("brokerRole", "remove it: `rmq` derives it from `mode`"),
    ("enableControllerMode", "set `mode`"),
    ("enableDLegerCommitLog", "set `mode`"),
    ("listenPort", "set `broker.port`"),
    ("metricsExporterType", OTLP_HELP),
    ("metricsPromExporterHost", "remove it: it must be 0.0.0.0, or the metrics port binds to the advertised address"),
    ("metricsPromExporterPort", "set `metrics.port`"),
    ("namesrvAddr", "set `namesrv.replicas` and `namesrv.port`: `rmq` lists all name servers"),
    ("rocketmqHome", "set `image.home`"),
    ("storePathCommitLog", "remove it: `rmq` supports one volume per broker; use a larger one, or add a broker group"),
    ("storePathRootDir", "set `broker.groupOverrides.INDEX.storePath`"),
];

/// The broker.conf keys that `rmq` sets only in some modes, as (key, those modes, help shown if the user sets the key).
/// Other modes do not use the key.
pub(crate) const MODE_SPECIFIC_KEYS: &[(&str, &[Mode], &str)] = &[
    ("allAckInSyncStateSet", &[Controller], "set `broker.acknowledge`"),
    ("controllerAddr", &[Controller], "set `controller.replicas`: `rmq` lists all controllers"),
    ("dLegerGroup", &[Dledger], "set `broker.groupOverrides.INDEX.brokerName`"),
    ("dLegerPeers", &[Dledger], "set `broker.groupOverrides.INDEX.peers`"),
    ("dLegerSelfId", &[Dledger], "remove it: `rmq` sets it to `n` followed by the Pod ordinal"),
    (
        "enableSlaveActingMaster",
        &[Replicated],
        "remove it: it keeps the master offline when brokers advertise hostnames",
    ),
    ("haListenPort", &[Controller, Replicated], "remove it: `rmq` sets the replication port"),
    ("inSyncReplicas", &[Replicated], "set `broker.acknowledge`"),
    ("minInSyncReplicas", &[Controller], "set `broker.acknowledge`"),
    ("storePathDLedgerCommitLog", &[Dledger], "set `broker.groupOverrides.INDEX.storePath`"),
];

/// Returns true if `rmq` derives this broker.conf key from other values.
pub(crate) fn is_derived_key(key: &str) -> bool {
    DERIVED_KEYS.iter().any(|(derived, _)| *derived == key)
        || MODE_SPECIFIC_KEYS.iter().any(|(derived, ..)| *derived == key)
}

/// The section of the values whose `config` holds each file's keys.
pub(crate) const CONFIG_SECTIONS: [(&str, ConfigFile); 4] = [
    ("broker", ConfigFile::Broker),
    ("proxy", ConfigFile::Proxy),
    ("controller", ConfigFile::Controller),
    ("namesrv", ConfigFile::NameServer),
];

/// Returns a key of a section's `config`. An embedded controller's keys belong to the controller's section.
pub(crate) fn section_key(table: Table, file: ConfigFile, name: &str) -> Option<Key> {
    let key = table.key(file, name)?;
    let is_for_controller = matches!(key.class, ConfigClass::ControllerConfig | ConfigClass::JraftConfig);
    (file != ConfigFile::NameServer || !is_for_controller).then_some(key)
}

/// If `rmq` derives a key of a name server, controller or proxy, returns the field that it derives the key from.
pub(crate) fn source_field(file: ConfigFile, key: &str) -> Option<&'static str> {
    use ConfigFile::{Controller, NameServer, Proxy};
    Some(match (file, key) {
        (NameServer | Controller, "rocketmqHome") => "image.home",
        (NameServer | Controller, "useTLS")
        | (Proxy, "tlsTestModeEnable" | "tlsCertPath" | "tlsKeyPath" | "tlsKeyPassword") => "tls",
        (NameServer, "listenPort") => "namesrv.port",
        (NameServer, "enableControllerInNamesrv") => "controller.placement",
        (Controller | Proxy, "metricsExporterType" | "metricsPromExporterHost" | "metricsPromExporterPort") => {
            "metrics"
        }
        (Controller, "listenPort" | "controllerType" | "controllerStorePath") => "mode",
        (Controller, _) if key.starts_with("controllerDLeger") || key.starts_with("jRaft") => "controller.replicas",
        (Proxy, "rocketMQClusterName") => "clusterName",
        (Proxy, "namesrvAddr" | "namesrvDomain" | "namesrvDomainSubgroup") => "namesrv",
        (Proxy, "proxyMode" | "brokerConfigPath") => "proxy.enabled",
        (Proxy, "grpcServerPort" | "useEndpointPortFromRequest") => "proxy.service",
        (Proxy, "remotingListenPort") => "proxy.remotingPort",
        (Proxy, "remotingAccessAddr") => "proxy.address",
        (Proxy, "messageDelayLevel") => "broker.config.messageDelayLevel",
        // A proxy reaches the brokers as the administrator, so only its own checks restrict a client.
        (
            Proxy,
            "enableACL"
            | "enableAclRpcHookForClusterMode"
            | "innerClientAuthenticationCredentials"
            | "initAuthenticationUser",
        ) => "acl",
        (Proxy, _) if key.starts_with("authentication") || key.starts_with("authorization") => "acl",
        _ => return None,
    })
}
