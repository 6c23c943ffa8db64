//! The checks of masters, replicas, disks and send queues.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{
    MASTER, MASTER_ADDRESS, REPLICA, REPLICA_ADDRESS, assert_check, assess, fail_broker, healthy, remove, report,
    seconds_ago, set_stat, with,
};

/// Returns the healthy cluster with fixed roles instead of controllers.
fn replicated() -> Value {
    with(&healthy(), |snapshot| {
        (snapshot["controllers"], snapshot["syncStates"]) = (json!([]), json!([]));
        for broker in [MASTER, REPLICA] {
            snapshot["brokers"][broker]["config"]["enableControllerMode"] = "false".into();
        }
    })
}

/// Removes the replica, as name servers do after it stops.
fn unregister_replica(snapshot: &mut Value) {
    remove(&mut snapshot["nameServers"][0]["groups"][0]["brokers"], "2");
    snapshot["brokers"].as_array_mut().unwrap().remove(REPLICA);
}

#[test]
fn no_master() {
    assert_check(&healthy(), 801, Passed, "");
    let down = with(&healthy(), |snapshot| fail_broker(snapshot, MASTER, "timeout"));
    assert_check(&down, 801, Failed, "Unavailable: producers cannot send.");
    assert_check(&down, 801, Failed, "its last master, `127.0.0.1:29911`, does not respond");
    let unregistered =
        with(&healthy(), |snapshot| remove(&mut snapshot["nameServers"][0]["groups"][0]["brokers"], "0"));
    assert_check(&unregistered, 801, Failed, "no name server lists it");
    let read_only = with(&healthy(), |snapshot| snapshot["brokers"][MASTER]["config"]["brokerPermission"] = "4".into());
    assert_check(&read_only, 801, Failed, "(read-only)");
    let denied = with(&healthy(), |snapshot| fail_broker(snapshot, MASTER, "denied"));
    assert_check(&denied, 801, Unknown, "did not report their role");
}

#[test]
fn an_expected_group_without_brokers_has_no_master() {
    assert_check(&healthy(), 801, Passed, "a fully stopped broker group is detected only with `RMQ_BROKER_GROUPS`");
    let complete = with(&healthy(), |snapshot| snapshot["expectedGroups"] = json!({"rocketmq-broker": 2}));
    assert_eq!(assess(&complete).health, Health::Healthy);
    assert!(!report(&complete).contains("RMQ_BROKER_GROUPS"));
    let stopped = with(&complete, |snapshot| snapshot["expectedGroups"]["second"] = 3.into());
    assert_check(&stopped, 801, Failed, "Degraded: producers cannot send to `second`.");
    assert_check(&stopped, 801, Failed, "none of its brokers is registered");
    let status = assess(&stopped);
    assert_eq!((status.findings.iter().count(), status.broker_groups[1].replicas), (1, 3));
}

#[test]
fn a_stopped_slave_is_detected_by_the_expected_group_size() {
    assert_check(&replicated(), 803, Passed, "a stopped slave in these groups is detected only with");
    let expecting =
        |size: u16| with(&replicated(), |snapshot| snapshot["expectedGroups"] = json!({"rocketmq-broker": size}));
    assert!(!report(&expecting(2)).contains("RMQ_BROKER_GROUPS"));
    assert_check(&expecting(3), 803, Failed, "has only 2 of 3 brokers registered");
}

#[test]
fn a_collector_that_reaches_no_broker_cannot_tell() {
    let cut_off = with(&healthy(), |snapshot| {
        fail_broker(snapshot, MASTER, "timeout");
        fail_broker(snapshot, REPLICA, "timeout");
    });
    assert_eq!(assess(&cut_off).health, Health::Unknown);
    assert_check(&cut_off, 801, Unknown, "the collector can reach their addresses");
}

#[test]
fn multiple_masters() {
    assert_check(&healthy(), 802, Passed, "");
    let with_id = |id: &str| {
        with(&healthy(), |snapshot| {
            snapshot["brokers"][REPLICA]["ha"]["isMaster"] = true.into();
            snapshot["brokers"][REPLICA]["config"]["brokerId"] = id.into();
        })
    };
    assert_check(&with_id("0"), 802, Failed, "the controllers elected `127.0.0.1:29911`");
    assert_check(&with_id("-1"), 802, Passed, "");
    assert_check(&with(&healthy(), |snapshot| fail_broker(snapshot, REPLICA, "timeout")), 802, Unknown, "RMQ802");
}

#[test]
fn replicas_in_controller_mode() {
    assert_check(&healthy(), 803, Passed, "2 of 2");
    let excluded = with(&healthy(), |snapshot| {
        snapshot["syncStates"][0]["inSync"] = json!([MASTER_ADDRESS]);
        snapshot["syncStates"][0]["outOfSync"] = json!([REPLICA_ADDRESS]);
    });
    assert_check(&excluded, 803, Failed, "is not in its group's SyncStateSet");
    let behind = with(&excluded, |snapshot| set_stat(snapshot, MASTER, "commitLogMaxOffset", "1300000000"));
    assert_check(&behind, 803, Failed, "is 1.2 GiB behind its master");
    let blocked = with(&behind, |snapshot| snapshot["brokers"][MASTER]["config"]["minInSyncReplicas"] = "2".into());
    assert_check(&blocked, 803, Failed, "Unavailable: producers cannot send.");
    assert_check(&with(&healthy(), |snapshot| snapshot["syncStates"] = json!([])), 803, Unknown, "did not report on");
}

#[test]
fn replicas_with_fixed_roles() {
    // In both samples of this busy cluster, the replica is 511 bytes behind the master.
    assert_check(&replicated(), 803, Passed, "Healthy");
    let stuck = with(&replicated(), |snapshot| set_stat(snapshot, REPLICA, "commitLogMaxOffset", "41902"));
    assert_check(&stuck, 803, Failed, "is 3.9 KiB behind");
    let one_sample = with(&replicated(), |snapshot| remove(&mut snapshot["brokers"][REPLICA], "laterStats"));
    assert_check(&one_sample, 803, Unknown, "? of 2");
    let disconnected = with(&replicated(), |snapshot| snapshot["brokers"][MASTER]["ha"]["replicas"] = json!([]));
    assert_check(&disconnected, 803, Failed, "not connected to the master");
    let alone = with(&replicated(), unregister_replica);
    assert_check(&alone, 803, NotApplicable, "have no registered replica");
    let needs_two = with(&alone, |snapshot| snapshot["brokers"][0]["config"]["inSyncReplicas"] = "2".into());
    assert_check(&needs_two, 803, Failed, "too few in-sync replicas");
}

#[test]
fn a_missing_dledger_peer_is_known_from_the_config() {
    let two_of_three = with(&replicated(), |snapshot| {
        let master = &mut snapshot["brokers"][MASTER];
        remove(master, "ha");
        master["config"]["enableDLegerCommitLog"] = "true".into();
        master["config"]["dLegerPeers"] = "n0-a:40911;n1-b:40911;n2-c:40911".into();
    });
    assert_check(&two_of_three, 803, Failed, "only 2 of 3 brokers registered");
    assert_check(&two_of_three, 803, Failed, "one more broker failure stops them");
    let candidate = with(&two_of_three, |snapshot| {
        snapshot["brokers"][REPLICA]["config"]["enableDLegerCommitLog"] = "true".into();
        snapshot["brokers"][REPLICA]["config"]["brokerId"] = "-1".into();
    });
    assert_check(&candidate, 803, Failed, "has not joined its Raft group");
}

#[test]
fn disk_usage() {
    let usage = |ratio| with(&healthy(), |snapshot| set_stat(snapshot, MASTER, "commitLogDiskRatio", ratio));
    assert_check(&usage("0.8"), 806, Passed, "80%");
    assert_check(&usage("0.83"), 806, Failed, "above 85%, the broker deletes");
    assert_check(&usage("0.91"), 806, Failed, "Unavailable: producers cannot send.");
    for unknown in ["-1.0", "NaN", ""] {
        assert_check(&usage(unknown), 806, Unknown, "did not report their statistics");
    }
    let never_deletes = with(&usage("0.83"), |snapshot| {
        snapshot["brokers"][MASTER]["config"]["cleanFileForciblyEnable"] = "false".into();
    });
    assert_check(&never_deletes, 806, Passed, "");
}

#[test]
fn retention_is_short_only_after_a_deletion() {
    assert_check(&healthy(), 806, Passed, "24 s (retention: 72 h)");
    let deleted = |hours: i64| {
        with(&healthy(), |snapshot| {
            let time = seconds_ago(snapshot, hours * 3600).to_string();
            set_stat(snapshot, MASTER, "earliestMessageTimeStamp", &time);
            set_stat(snapshot, MASTER, "commitLogMinOffset", "16777216");
        })
    };
    assert_check(&deleted(9), 806, Failed, "keeps messages for only 9 h, but its retention is 72 h");
    assert_check(&deleted(71), 806, Passed, "");
    let no_time = with(&deleted(9), |snapshot| set_stat(snapshot, MASTER, "earliestMessageTimeStamp", "-1"));
    assert_check(&no_time, 806, Unknown, "the retention of these broker groups is unknown");
}

#[test]
fn send_queue() {
    const WAIT: &str = "sendThreadPoolQueueHeadWaitTimeMills";
    let waiting = with(&healthy(), |snapshot| set_stat(snapshot, MASTER, WAIT, "180"));
    assert_check(&waiting, 807, Failed, "wait at least 180 ms");
    let locked = with(&healthy(), |snapshot| set_stat(snapshot, MASTER, "pageCacheLockTimeMills", "2500"));
    assert_check(&locked, 807, Failed, "blocked for at least 2500 ms");
    let momentary = with(&waiting, |snapshot| snapshot["brokers"][MASTER]["laterStats"][WAIT] = "0".into());
    assert_check(&momentary, 807, Passed, "");
    let one_sample = with(&waiting, |snapshot| remove(&mut snapshot["brokers"][MASTER], "laterStats"));
    assert_check(&one_sample, 807, Unknown, "RMQ807");
}
