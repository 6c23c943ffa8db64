//! The checks of masters, replicas, disks and send queues.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{
    MASTER, MASTER_ADDRESS, REPLICA, REPLICA_ADDRESS, assert_check, assess, fail_broker, healthy, mutated, push,
    remove, report, seconds_ago, set_stat,
};

// The numbers of the checks, as in their `RMQ` codes.
const NO_MASTER: u16 = 801;
const MULTIPLE_MASTERS: u16 = 802;
const REPLICA_OUT_OF_SYNC: u16 = 803;
const DISK_PRESSURE: u16 = 806;
const SEND_QUEUE_WAITING: u16 = 807;

/// Returns the healthy cluster with fixed roles instead of controllers.
fn with_fixed_roles() -> Value {
    mutated(&healthy(), |snapshot| {
        snapshot["controllers"] = json!([]);
        snapshot["syncStates"] = json!([]);
        for broker in [MASTER, REPLICA] {
            snapshot["brokers"][broker]["config"]["enableControllerMode"] = "false".into();
        }
    })
}

/// Removes the replica, as name servers do after it stops.
fn unregister_replica(snapshot: &mut Value) {
    // The name server lists brokers by ID, and the replica has the ID 2.
    remove(&mut snapshot["nameServers"][0]["groups"][0]["brokers"], "2");
    snapshot["brokers"].as_array_mut().unwrap().remove(REPLICA);
}

#[test]
fn a_dead_unregistered_or_read_only_master_is_reported() {
    assert_check(&healthy(), NO_MASTER, Passed, "");
    let down = mutated(&healthy(), |snapshot| fail_broker(snapshot, MASTER, "timeout"));
    assert_check(&down, NO_MASTER, Failed, "Unavailable: producers cannot send.");
    assert_check(&down, NO_MASTER, Failed, "its last master, `127.0.0.1:29911`, does not respond");
    // The name server lists brokers by ID, and the master has the ID 0.
    let unregistered =
        mutated(&healthy(), |snapshot| remove(&mut snapshot["nameServers"][0]["groups"][0]["brokers"], "0"));
    assert_check(&unregistered, NO_MASTER, Failed, "no name server lists it");
    // Permission 4 allows only reads.
    let read_only =
        mutated(&healthy(), |snapshot| snapshot["brokers"][MASTER]["config"]["brokerPermission"] = "4".into());
    assert_check(&read_only, NO_MASTER, Failed, "(read-only)");
    let denied = mutated(&healthy(), |snapshot| fail_broker(snapshot, MASTER, "denied"));
    assert_check(&denied, NO_MASTER, Unknown, "did not report their role");
}

#[test]
fn an_expected_group_without_brokers_has_no_master() {
    assert_check(
        &healthy(),
        NO_MASTER,
        Passed,
        "a fully stopped broker group is detected only with `RMQ_BROKER_GROUPS`",
    );
    let complete = mutated(&healthy(), |snapshot| snapshot["expectedGroups"] = json!({"rocketmq-broker": 2}));
    assert_eq!(assess(&complete).health, Health::Healthy);
    assert!(!report(&complete).contains("RMQ_BROKER_GROUPS"));
    let stopped = mutated(&complete, |snapshot| snapshot["expectedGroups"]["second"] = 3.into());
    assert_check(&stopped, NO_MASTER, Failed, "Degraded: producers cannot send to `second`.");
    assert_check(&stopped, NO_MASTER, Failed, "none of its brokers is registered");
    let status = assess(&stopped);
    assert_eq!((status.findings.iter().count(), status.broker_groups[1].replicas), (1, 3));
}

#[test]
fn a_stopped_slave_is_detected_by_the_expected_group_size() {
    assert_check(
        &with_fixed_roles(),
        REPLICA_OUT_OF_SYNC,
        Passed,
        "a stopped slave in these groups is detected only with",
    );
    let expecting = |size: u16| {
        mutated(&with_fixed_roles(), |snapshot| snapshot["expectedGroups"] = json!({"rocketmq-broker": size}))
    };
    assert!(!report(&expecting(2)).contains("RMQ_BROKER_GROUPS"));
    assert_check(&expecting(3), REPLICA_OUT_OF_SYNC, Failed, "has only 2 of 3 brokers registered");
}

#[test]
fn health_is_unknown_if_the_collector_reaches_no_broker() {
    let cut_off = mutated(&healthy(), |snapshot| {
        fail_broker(snapshot, MASTER, "timeout");
        fail_broker(snapshot, REPLICA, "timeout");
    });
    assert_eq!(assess(&cut_off).health, Health::Unknown);
    assert_check(&cut_off, NO_MASTER, Unknown, "the collector can reach their addresses");
}

#[test]
fn a_second_master_in_a_group_is_reported() {
    assert_check(&healthy(), MULTIPLE_MASTERS, Passed, "");
    let with_id = |id: &str| {
        mutated(&healthy(), |snapshot| {
            snapshot["brokers"][REPLICA]["ha"]["isMaster"] = true.into();
            snapshot["brokers"][REPLICA]["config"]["brokerId"] = id.into();
        })
    };
    // The ID 0 marks a second master. The ID -1 marks a DLedger candidate, which is not a master.
    assert_check(&with_id("0"), MULTIPLE_MASTERS, Failed, "the controllers elected `127.0.0.1:29911`");
    for help in report(&with_id("0")).lines().filter(|line| line.contains("restart")) {
        assert!(help.contains("copy its store"), "{help}");
    }
    assert_check(&with_id("-1"), MULTIPLE_MASTERS, Passed, "");
    assert_check(
        &mutated(&healthy(), |snapshot| fail_broker(snapshot, REPLICA, "timeout")),
        MULTIPLE_MASTERS,
        Unknown,
        "RMQ802",
    );
}

#[test]
fn a_replica_outside_the_sync_state_set_is_reported() {
    assert_check(&healthy(), REPLICA_OUT_OF_SYNC, Passed, "2 of 2");
    let excluded = mutated(&healthy(), |snapshot| {
        snapshot["syncStates"][0]["inSync"] = json!([MASTER_ADDRESS]);
        snapshot["syncStates"][0]["outOfSync"] = json!([REPLICA_ADDRESS]);
    });
    assert_check(&excluded, REPLICA_OUT_OF_SYNC, Failed, "is not in its group's SyncStateSet");
    let behind = mutated(&excluded, |snapshot| set_stat(snapshot, MASTER, "commitLogMaxOffset", "1300000000"));
    assert_check(&behind, REPLICA_OUT_OF_SYNC, Failed, "is 1.2 GiB behind its master");
    let blocked = mutated(&behind, |snapshot| snapshot["brokers"][MASTER]["config"]["minInSyncReplicas"] = "2".into());
    assert_check(&blocked, REPLICA_OUT_OF_SYNC, Failed, "Unavailable: producers cannot send.");
    assert_check(
        &mutated(&healthy(), |snapshot| snapshot["syncStates"] = json!([])),
        REPLICA_OUT_OF_SYNC,
        Unknown,
        "did not report on",
    );
}

#[test]
fn a_stuck_or_disconnected_replica_is_reported_without_controllers() {
    // In both samples of this busy cluster, the replica is 511 bytes behind the master.
    assert_check(&with_fixed_roles(), REPLICA_OUT_OF_SYNC, Passed, "Healthy");
    // The replica's offset stays at its first sample, while the master's offset advances.
    let stuck = mutated(&with_fixed_roles(), |snapshot| set_stat(snapshot, REPLICA, "commitLogMaxOffset", "41902"));
    assert_check(&stuck, REPLICA_OUT_OF_SYNC, Failed, "is 3.9 KiB behind");
    let one_sample = mutated(&with_fixed_roles(), |snapshot| remove(&mut snapshot["brokers"][REPLICA], "laterStats"));
    assert_check(&one_sample, REPLICA_OUT_OF_SYNC, Unknown, "? of 2");
    let disconnected =
        mutated(&with_fixed_roles(), |snapshot| snapshot["brokers"][MASTER]["ha"]["replicas"] = json!([]));
    assert_check(&disconnected, REPLICA_OUT_OF_SYNC, Failed, "not connected to the master");
    let alone = mutated(&with_fixed_roles(), unregister_replica);
    assert_check(&alone, REPLICA_OUT_OF_SYNC, NotApplicable, "have no registered replica");
    let needs_two = mutated(&alone, |snapshot| snapshot["brokers"][0]["config"]["inSyncReplicas"] = "2".into());
    assert_check(&needs_two, REPLICA_OUT_OF_SYNC, Failed, "too few in-sync replicas");
}

#[test]
fn a_missing_dledger_peer_is_known_from_the_config() {
    let two_of_three = mutated(&with_fixed_roles(), |snapshot| {
        let master = &mut snapshot["brokers"][MASTER];
        remove(master, "ha");
        master["config"]["enableDLegerCommitLog"] = "true".into();
        master["config"]["dLegerPeers"] = "n0-a:40911;n1-b:40911;n2-c:40911".into();
    });
    assert_check(&two_of_three, REPLICA_OUT_OF_SYNC, Failed, "only 2 of 3 brokers registered");
    assert_check(&two_of_three, REPLICA_OUT_OF_SYNC, Failed, "one more broker failure stops them");
    let candidate = mutated(&two_of_three, |snapshot| {
        snapshot["brokers"][REPLICA]["config"]["enableDLegerCommitLog"] = "true".into();
        snapshot["brokers"][REPLICA]["config"]["brokerId"] = "-1".into();
    });
    assert_check(&candidate, REPLICA_OUT_OF_SYNC, Failed, "has not joined its Raft group");
}

#[test]
fn disk_usage_near_forced_deletion_is_reported() {
    let usage = |ratio| mutated(&healthy(), |snapshot| set_stat(snapshot, MASTER, "commitLogDiskRatio", ratio));
    assert_check(&usage("0.8"), DISK_PRESSURE, Passed, "80%");
    assert_check(&usage("0.83"), DISK_PRESSURE, Failed, "above 85%, the broker deletes");
    assert_check(&usage("0.91"), DISK_PRESSURE, Failed, "Unavailable: producers cannot send.");
    for unknown in ["-1.0", "NaN", ""] {
        assert_check(&usage(unknown), DISK_PRESSURE, Unknown, "did not report their statistics");
    }
    let never_deletes = mutated(&usage("0.83"), |snapshot| {
        snapshot["brokers"][MASTER]["config"]["cleanFileForciblyEnable"] = "false".into();
    });
    assert_check(&never_deletes, DISK_PRESSURE, Passed, "");
}

#[test]
fn retention_is_short_only_after_a_deletion() {
    assert_check(&healthy(), DISK_PRESSURE, Passed, "24 s (retention: 72 h)");
    let oldest_kept = |hours: i64| {
        mutated(&healthy(), |snapshot| {
            let time = seconds_ago(snapshot, hours * 3600).to_string();
            set_stat(snapshot, MASTER, "earliestMessageTimeStamp", &time);
            // A commit log that no longer starts at offset 0 shows that the broker has deleted files.
            set_stat(snapshot, MASTER, "commitLogMinOffset", "16777216");
        })
    };
    assert_check(&oldest_kept(9), DISK_PRESSURE, Failed, "keeps messages for only 9 h, but its retention is 72 h");
    assert_check(&oldest_kept(71), DISK_PRESSURE, Passed, "");
    let no_time = mutated(&oldest_kept(9), |snapshot| set_stat(snapshot, MASTER, "earliestMessageTimeStamp", "-1"));
    assert_check(&no_time, DISK_PRESSURE, Unknown, "the retention of these broker groups is unknown");
}

#[test]
fn a_send_delay_is_reported_only_if_both_samples_show_it() {
    const QUEUE_WAIT_STAT: &str = "sendThreadPoolQueueHeadWaitTimeMills";
    let waiting = mutated(&healthy(), |snapshot| set_stat(snapshot, MASTER, QUEUE_WAIT_STAT, "180"));
    assert_check(&waiting, SEND_QUEUE_WAITING, Failed, "wait at least 180 ms");
    let locked = mutated(&healthy(), |snapshot| set_stat(snapshot, MASTER, "pageCacheLockTimeMills", "2500"));
    assert_check(&locked, SEND_QUEUE_WAITING, Failed, "blocked for at least 2500 ms");
    let momentary =
        mutated(&waiting, |snapshot| snapshot["brokers"][MASTER]["laterStats"][QUEUE_WAIT_STAT] = "0".into());
    assert_check(&momentary, SEND_QUEUE_WAITING, Passed, "");
    let one_sample = mutated(&waiting, |snapshot| remove(&mut snapshot["brokers"][MASTER], "laterStats"));
    assert_check(&one_sample, SEND_QUEUE_WAITING, Unknown, "RMQ807");
}
#[test]
fn a_replica_that_is_ahead_must_keep_its_store() {
    let emptied = mutated(&healthy(), |snapshot| {
        set_stat(snapshot, MASTER, "commitLogMaxOffset", "0");
        set_stat(snapshot, REPLICA, "commitLogMaxOffset", "4096");
    });
    assert_check(&emptied, REPLICA_OUT_OF_SYNC, Failed, "ahead of its master");
    assert_check(&emptied, REPLICA_OUT_OF_SYNC, Failed, "copy its store before you restart it");
}

#[test]
fn a_hung_disk_blocks_producers() {
    for (millis, verdict) in [("600", "Degraded: producers can send"), ("90000", "Unavailable")] {
        let snapshot = mutated(&healthy(), |snapshot| set_stat(snapshot, MASTER, "pageCacheLockTimeMills", millis));
        assert_check(&snapshot, SEND_QUEUE_WAITING, Failed, verdict);
    }
}

#[test]
fn a_read_only_replica_is_reported_before_it_becomes_the_master() {
    let snapshot = mutated(&healthy(), |snapshot| {
        snapshot["brokers"][REPLICA]["config"]["brokerPermission"] = "4".into();
    });
    assert_check(&snapshot, 801, Failed, "sends stop if it becomes the master");
}

#[test]
fn a_disk_that_fills_within_the_retention_is_reported() {
    for (hours, state) in [(5, Failed), (70, Passed)] {
        let mut snapshot = healthy();
        let oldest = seconds_ago(&snapshot, hours * 3600).to_string();
        set_stat(&mut snapshot, MASTER, "earliestMessageTimeStamp", &oldest);
        set_stat(&mut snapshot, MASTER, "commitLogDiskRatio", "0.7");
        set_stat(&mut snapshot, MASTER, "commitLogMaxOffset", "1000000000");
        assert_check(&snapshot, 806, state, "");
    }
}

#[test]
fn only_the_name_server_that_contradicts_the_brokers_is_blamed() {
    let mut snapshot = healthy();
    let mut stale = snapshot["nameServers"][0].clone();
    stale["address"] = "127.0.0.2:29876".into();
    stale["groups"][0]["brokers"] = json!({"0": REPLICA_ADDRESS, "2": MASTER_ADDRESS});
    push(&mut snapshot["nameServers"], stale);
    assert_check(&snapshot, 805, Failed, "`127.0.0.2:29876` lists the replica");
    assert!(!report(&snapshot).contains("name server `127.0.0.1:29876`"));
}
