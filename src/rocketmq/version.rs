//! RocketMQ versions and what differs between them.
//!
//! **Invariant:** these functions only state facts about a version. Other modules decide how `rmq` acts on them.

use std::fmt;

/// A released version of RocketMQ: `4.9.7`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The major version.
    pub(crate) major: u16,
    /// The minor version.
    pub(crate) minor: u16,
    /// The patch version.
    pub(crate) patch: u16,
}

impl Version {
    /// The first version for which `rmq` has ACL: its brokers sign their requests to each other.
    pub(crate) const FIRST_WITH_ACL: Self = Self::new(5, 3, 0);

    /// Creates a version.
    pub const fn new(major: u16, minor: u16, patch: u16) -> Self {
        Self { major, minor, patch }
    }

    /// Parses `MAJOR.MINOR.PATCH`. Anything else, including `5.3.4-SNAPSHOT`, is not a released version.
    pub fn parse(text: &str) -> Option<Self> {
        let (major, rest) = text.split_once('.')?;
        let (minor, patch) = rest.split_once('.')?;
        Some(Self::new(parse_component(major)?, parse_component(minor)?, parse_component(patch)?))
    }

    /// Returns true for RocketMQ 5, which adds proxies, controllers and gRPC clients.
    pub(crate) fn is_v5(self) -> bool {
        self.major >= 5
    }

    /// Returns true if `needWaitForService` works: a name server then rejects clients only during its startup delay.
    ///
    /// apache/rocketmq#9182: with `needWaitForService`, 5.1.0 to 5.3.1 reject all clients again after the first
    /// response.
    pub(crate) fn supports_wait_for_service(self) -> bool {
        !(Self::new(5, 1, 0)..=Self::new(5, 3, 1)).contains(&self)
    }

    /// Returns true when a broker reads `timerEnableRetryUntilSuccess`.
    ///
    /// apache/rocketmq#8980 added the key in 5.3.2.
    pub(crate) fn can_retry_timer_messages(self) -> bool {
        self >= Self::new(5, 3, 2)
    }

    /// Returns true when a broker reads `enableRetryTopicV2`.
    pub(crate) fn has_unique_retry_topics(self) -> bool {
        self >= Self::new(5, 2, 0)
    }

    /// Returns true when a broker reads `commitLogRecoverMaxNum`. Earlier versions recover any number of files.
    pub(crate) fn limits_recovery(self) -> bool {
        self >= Self::new(5, 4, 0)
    }

    /// Returns true if the agent's `broker.rollout.forward` is written for this version. Brokers check its fit at startup.
    pub(crate) fn supports_forwarding(self) -> bool {
        self >= Self::new(5, 5, 0)
    }

    /// Returns true for the versions on which the end-to-end tests run `broker.rebuild`.
    ///
    /// Later patch releases do not count: a rebuild rewrites undocumented files, and no startup check covers their format.
    pub(crate) fn is_tested_with_rebuild(self) -> bool {
        (Self::new(5, 5, 0)..=Self::new(5, 5, 1)).contains(&self)
    }

    /// Returns true if a broker can load `RocksDB`. RocketMQ ships the `RocksDB` jar from 5.1.4 on.
    pub(crate) fn has_rocksdb(self) -> bool {
        self >= Self::new(5, 1, 4)
    }

    /// Returns true if a broker can start in controller mode.
    ///
    /// apache/rocketmq#6926: 5.1.2 uses an object before initializing it. Fixed in 5.1.3.
    pub(crate) fn starts_under_controllers(self) -> bool {
        self.is_v5() && self != Self::new(5, 1, 2)
    }

    /// Returns the compatible RocketMQ Dashboard release: 1.0.0 for 4.9.x, 2.1.0 for 5.x.
    pub(crate) fn dashboard(self) -> Dashboard {
        let (version, port) = if self.is_v5() { (Self::new(2, 1, 0), 8082) } else { (Self::new(1, 0, 0), 8080) };
        Dashboard { version, port }
    }

    /// Returns `ROCKETMQ_HOME` of the official image (apache/rocketmq-docker, `Dockerfile-ubuntu`).
    pub(crate) fn image_home(self) -> String {
        format!("/home/rocketmq/rocketmq-{self}")
    }
}

/// Defines predicates on `Version`, each with the range of versions for which it is true.
macro_rules! facts {
    ($($(#[doc = $doc:literal])+ $fact:ident: $versions:expr;)+) => {
        impl Version {$(
            $(#[doc = $doc])+
            pub fn $fact(self) -> bool {
                $versions.contains(&(self.major, self.minor, self.patch))
            }
        )+}
    };
}

facts! {
    /// Returns true if brokers and proxies have a built-in Prometheus endpoint.
    ///
    /// 5.1.0: `common/.../BrokerConfig.java` gains `metricsExporterType`; before it, rocketmq-exporter is needed.
    has_builtin_metrics: (5, 1, 0)..;

    /// Returns true if built-in metric names have a unit suffix, as in `rocketmq_rpc_latency_milliseconds`.
    ///
    /// 5.1.4 uses `opentelemetry-exporter-prometheus` 1.29. Tested: 5.1.0 and 5.1.1 export `rocketmq_rpc_latency`.
    names_units_in_metrics: (5, 1, 4)..;

    /// Returns true if replication in controller mode works with long broker addresses, such as Pod DNS names.
    ///
    /// Before 5.1.1, `store/.../autoswitch/AutoSwitchHAClient.java` sends its address in a 50-byte field, and fails
    /// with a `BufferOverflowException` if it is longer. Tested: 5.0.0 and 5.1.0 never replicate, 5.1.1 and 5.1.4 do.
    replicates_with_long_addresses: (5, 1, 1)..;

    /// Returns true if controllers have built-in metrics. `ControllerConfig` gains `metricsExporterType` after 5.1.4.
    has_controller_metrics: (5, 2, 0)..;

    /// Returns true if a proxy starts only when its `metricsExporterType` is a number.
    ///
    /// 5.4.0 reads `ProxyConfig` with fastjson2, which picks the `int` setter. 5.5.0 removes that setter. Both tested.
    needs_numeric_proxy_exporter: (5, 4, 0)..(5, 5, 0);

    /// Returns true when a `DLedger` broker loses acknowledged messages after an unclean restart.
    ///
    /// 5.2.0: `dledgerRecoverAbnormally` in `store/.../dledger/DLedgerCommitLog.java` ignores the 48-byte header of
    /// each entry (apache/rocketmq#7599). Tested: 5.3.3 and 5.5.0 lost messages; 4.9.7 and 5.1.4 did not.
    dledger_loses_messages: (5, 2, 0)..;

    /// Returns true if a replica deletes and re-adds all topics and consumer groups whenever it syncs them.
    ///
    /// apache/rocketmq#9984: affects 5.3.2, 5.3.3 and 5.4.0, and so presumably 5.3.4 and all of 5.4. Fixed in 5.5.0.
    replicas_lose_topics: (5, 3, 2)..(5, 5, 0);

    /// Returns true if consumer offsets are not replicated, so consumers start over after a failover.
    ///
    /// apache/rocketmq#10284: 5.5.0 serializes the offsets in a format that it cannot parse. Fixed in 5.5.1.
    replicas_miss_consumer_offsets: (5, 5, 0)..=(5, 5, 0);

    /// Returns true if an idle broker has high CPU usage.
    ///
    /// `store/.../TimerWheel.java` compares 39 MB and syncs files every `timerFlushIntervalMs`. After startup,
    /// `broker/.../TransactionMetricsFlushService.java` busy-waits until `transactionMetricFlushInterval` has passed,
    /// which 5.4.0 set to 10 s.
    has_high_idle_cpu: (5, 4, 0)..;

    /// Returns true if the broker honours a configured `haListenPort`. Older versions overwrite it with listenPort + 1.
    ///
    /// 5.1.1: `broker/.../BrokerStartup.java` derives the port only if `haListenPort` is 0 or negative.
    reads_ha_listen_port: (5, 1, 1)..;

    /// Returns true if `aclEnable` makes a broker read ACL users from `plain_acl.yml`. Later versions accept the key
    /// but ignore it.
    reads_acl_file: ..(5, 3, 3);

    /// Returns true if string values in config files are trimmed. Numbers and booleans are never trimmed.
    ///
    /// 5.2.0: `common/.../MixAll.java`, `properties2Object`.
    trims_text_values: (5, 2, 0)..;

    /// Returns true if the commit log defaults to a path under `storePathRootDir`, not under the user's home directory.
    ///
    /// 4.9.4: `store/.../config/MessageStoreConfig.java` (apache/rocketmq#4057).
    keeps_messages_below_root: (4, 9, 4)..;

    /// Returns true if the official image has a fixed default heap size and reads `HEAP_OPTS`. In older images, the
    /// heap size depends on the node.
    ///
    /// apache/rocketmq-docker#111, of 2024-09-26; 5.3.1 is the first release after it.
    has_fixed_heap: (5, 3, 1)..;
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}

/// A release of RocketMQ Dashboard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Dashboard {
    /// The Dashboard version, which is also its image tag.
    pub(crate) version: Version,
    /// The Dashboard's HTTP port: `server.port` in its application.yml.
    pub(crate) port: u16,
}

/// Parses one number of a version. Rejects a sign or a leading zero.
fn parse_component(text: &str) -> Option<u16> {
    let is_all_digits = text.bytes().all(|byte| byte.is_ascii_digit());
    let has_leading_zero = text.starts_with('0') && text != "0";
    if is_all_digits && !has_leading_zero { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_accepts_only_three_decimal_numbers() {
        for (text, version) in [("4.9.7", Version::new(4, 9, 7)), ("5.10.0", Version::new(5, 10, 0))] {
            assert_eq!(Version::parse(text), Some(version), "{text}");
            assert_eq!(version.to_string(), text);
        }
        for text in
            ["", "4.9", "4.9.7.1", "v4.9.7", "5.3.4-SNAPSHOT", "4.9.+7", "4.09.7", "4..7", " 4.9.7", "99999.0.0"]
        {
            assert_eq!(Version::parse(text), None, "{text}");
        }
    }

    #[test]
    fn versions_compare_by_number() {
        assert!(Version::new(5, 10, 0) > Version::new(5, 9, 9));
    }

    #[test]
    fn dledger_message_loss_starts_at_5_2_0() {
        assert!(!Version::new(5, 1, 4).dledger_loses_messages());
        assert!(Version::new(5, 2, 0).dledger_loses_messages());
    }
}
