//! Every field that the collector writes is either assessed or informational.

use std::collections::BTreeSet;
use std::path::Path;

const ASSESSED: &str = "\
    address allAckInSyncStateSet bootTimestamp brokerGroup brokerId brokerPermission brokerRole brokerVersionDesc brokers \
    cleanFileForciblyEnable clients cluster commitLogDiskRatio commitLogMaxOffset commitLogMinOffset config \
    consumeQueueDiskRatio consumeType consumed consumerGroupCount controllers count dLegerPeers deadLetters \
    deleteFileBatchMax detail diskSpaceCleanForciblyRatio diskSpaceWarningLevelRatio dispatchBehindBytes \
    earliestMessageTimeStamp enableControllerMode enableDLegerCommitLog epoch expectedGroups fileReservedTime flow \
    group groups ha hasConsumerStats hasExpired hasProgressed hasUnregisteredConsumer id inSync inSyncReplicas \
    isLeader isMaster kind lag lastConsumed laterStats leader mappedFileSizeCommitLog master masterEpoch messageModel \
    minInSyncReplicas name nameServers namesrvAddr newestDeadLetter oldestUnconsumed osPageCacheBusyTimeOutMills \
    compared diverged nextOffsets outOfSync overdue queueComparison \
    pageCacheLockTimeMills peers produced proxies putMessageFailedTimes queue queues replicas request responded \
    retried revision rmqMissingRepairs rmqReplicationGuard rmqReplicationGuardComplete rmqReservedHours rmqRetention \
    rmqSnapshot sendThreadPoolQueueCapacity \
    sendThreadPoolQueueHeadWaitTimeMills sendThreadPoolQueueSize stats subscriptions syncStates time timerCongestNum \
    timerReadBehind topic totalReplicas waitTimeMillsInSendQueue";

/// Each field with the reason why no check reads it.
const INFORMATIONAL: [(&str, &str); 9] = [
    ("consumerGroup", "the group's missing facts are assessed instead of the failed request"),
    ("controllerAddr", "the collector follows it, and the controllers are assessed"),
    ("diskMaxUsedSpaceRatio", "it affects only expired messages"),
    ("flushDiskType", "it is a choice, which `survives` assesses"),
    ("language", "it helps to find a client"),
    ("masterAddress", "the master's connections and the replica's progress are assessed instead"),
    ("maxOffset", "it repeats `commitLogMaxOffset`"),
    ("offset", "it repeats the replica's `commitLogMaxOffset`"),
    ("putTps", "an idle cluster is healthy"),
];

/// Concatenates the source files below a path. `ConsumerScan` and `QueueScan` set only the fields of requests.
fn sources(path: &Path) -> String {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| sources(&entry.unwrap().path())).collect(),
        Err(_) if path.to_str().unwrap().ends_with("Scan.java") || path.extension().unwrap() == "md" => String::new(),
        Err(_) => std::fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn every_collected_field_is_classified() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let collector = sources(&root.join("agent/core/src/main/java/dev/rmq/agent/status"));
    let collector = collector.replace("JsonObject.of(", ".with(");
    let members = collector.split(".with(").filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
    let mut collected: BTreeSet<&str> = members.collect();
    for list in collector.split("_KEYS =").skip(1) {
        let literals = list.split(';').next().unwrap().split('"').skip(1).step_by(2);
        collected.extend(literals.flat_map(str::split_whitespace));
    }
    let classified: BTreeSet<&str> = ASSESSED.split(' ').chain(INFORMATIONAL.map(|(field, _)| field)).collect();
    assert_eq!(collected.symmetric_difference(&classified).collect::<Vec<_>>(), [&""; 0]);

    // The compiler rejects a deserialized field that nothing reads.
    let checks = ["src/status", "src/cluster/retention.rs"].map(|path| sources(&root.join(path))).concat();
    let checks = checks.replace('_', "").to_lowercase();
    for field in ASSESSED.to_lowercase().split(' ') {
        assert!(
            checks.contains(&format!("\"{field}\"")) || checks.contains(&format!("pub(super) {field}:")),
            "{field}"
        );
    }
}
