//! What the switches for `RocksDB`, timers, POP consumption and tracing need in order to work.
//!
//! Their data is below `storePathRootDir`, so none needs another volume. `dependency.rs` covers tiered storage.
//!
//! Sources, in RocketMQ 5.5.0:
//! - `RocksDBOptionsFactory` and `ConfigHelper`: each column family's block cache, plus its write buffers.
//! - `BrokerController`, `DefaultMessageStore` and `PopMessageProcessor`: which switch creates which service.

/// A key of broker.conf with a value, which is compared without regard to case.
pub(crate) type Setting = (&'static str, &'static str);

#[derive(Clone, Copy)]
pub(crate) enum Need {
    /// One of these settings.
    Setting(&'static [Setting]),
    /// Native memory for a `RocksDB` database, which several switches can share.
    Memory { database: &'static str, mebibytes: u64 },
}

const CONSUME_QUEUES: Need = Need::Memory { database: "consume queues", mebibytes: 1152 + 768 };
const ROCKSDB_STORE: Setting = ("storeType", "defaultRocksDB");
const DOUBLE_WRITE: Setting = ("rocksdbCQDoubleWriteEnable", "true");
const TIMERS: Need = Need::Setting(&[("timerWheelEnable", "true")]);
const POP_STORE: Need = Need::Setting(&[("popConsumerKVServiceInit", "true")]);

/// Each setting that enables a feature, with what the feature needs.
pub(crate) const NEEDS: &[(Setting, &[Need])] = &[
    (ROCKSDB_STORE, &[CONSUME_QUEUES]),
    (DOUBLE_WRITE, &[CONSUME_QUEUES]),
    (("rocksdbCQSelectiveDoubleWriteEnable", "true"), &[Need::Setting(&[DOUBLE_WRITE])]),
    (("combineCQUseRocksdbForLmq", "true"), &[Need::Setting(&[DOUBLE_WRITE])]),
    (("useSeparateStorePathForRocksdbCQ", "true"), &[Need::Setting(&[ROCKSDB_STORE, DOUBLE_WRITE])]),
    (("useSingleRocksDBForAllConfigs", "true"), &[Need::Setting(&[ROCKSDB_STORE])]),
    (("configManagerVersion", "v2"), &[Need::Memory { database: "metadata", mebibytes: 4 + 128 }]),
    (("indexRocksDBEnable", "true"), &[Need::Memory { database: "index", mebibytes: 1024 + 768 }]),
    (("indexFileReadEnable", "false"), &[Need::Setting(&[("indexRocksDBEnable", "true")])]),
    (
        ("transRocksDBEnable", "true"),
        &[
            Need::Setting(&[("transWriteOriginTransHalfEnable", "false")]),
            Need::Memory { database: "transactions", mebibytes: 1024 + 768 },
        ],
    ),
    (("transWriteOriginTransHalfEnable", "false"), &[Need::Setting(&[("transRocksDBEnable", "true")])]),
    (("timerRocksDBEnable", "true"), &[TIMERS, Need::Memory { database: "timers", mebibytes: 2048 + 1536 }]),
    (("timerRocksDBStopScan", "true"), &[Need::Setting(&[("timerRocksDBEnable", "true")])]),
    (("appendTopicForTimerDeleteKey", "true"), &[TIMERS]),
    (("timerEnableRetryUntilSuccess", "true"), &[TIMERS]),
    (("timerInterceptDelayLevel", "true"), &[TIMERS]),
    (("timerSkipUnknownError", "true"), &[TIMERS]),
    (("timerWheelSnapshotFlush", "true"), &[TIMERS]),
    (("popConsumerKVServiceInit", "true"), &[Need::Memory { database: "POP", mebibytes: 1024 + 512 }]),
    (("popConsumerKVServiceEnable", "true"), &[POP_STORE, TIMERS]),
    (("popConsumerKVServiceLog", "true"), &[POP_STORE]),
    (("popConsumerFSServiceInit", "false"), &[Need::Setting(&[("popConsumerKVServiceEnable", "true")])]),
    (("enablePopBufferMerge", "true"), &[TIMERS]),
    (("enablePopBatchAck", "true"), &[Need::Setting(&[("enablePopBufferMerge", "true")])]),
    (("enablePopMessageThreshold", "true"), &[TIMERS]),
    // With `SYNC_FLUSH`, RocketMQ 4 ignores the pool, and RocketMQ 5 holds each send until the pool's next commit.
    (("transientStorePoolEnable", "true"), &[Need::Setting(&[("flushDiskType", "ASYNC_FLUSH")])]),
    (("traceTopicEnable", "true"), &[Need::Setting(&[("traceOn", "true")])]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rocketmq::Version;
    use crate::rocketmq::keys::{ConfigClass, DefaultValue, for_version};

    /// These only log more, stop a service, or change a response.
    const WITHOUT_NEEDS: [&str; 5] = [
        "enableLitePopLog",
        "enablePopLog",
        "enableRocksDBLog",
        "popResponseReturnActualRetryTopic",
        "timerStopEnqueue",
    ];

    #[test]
    fn every_switch_of_these_features_has_a_row() {
        let table = for_version(Version::new(5, 5, 1)).table().unwrap();
        let mut switches = 0;
        for key in table.broker_keys().filter(|key| key.class != ConfigClass::TieredStoreConfig) {
            let name = key.name.to_ascii_lowercase();
            let is_feature = ["rocksdb", "timer", "pop", "trace"].iter().any(|word| name.contains(word));
            if is_feature && matches!(key.default, DefaultValue::Value("false")) {
                let has_row = NEEDS.iter().any(|((switch, _), _)| *switch == key.name);
                assert!(has_row || WITHOUT_NEEDS.contains(&key.name), "{}", key.name);
                switches += 1;
            }
        }
        assert!(switches > 20, "{switches}");
        for ((key, _), _) in NEEDS {
            assert!(table.broker_key(key).is_some(), "{key}");
        }
    }
}
