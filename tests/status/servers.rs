//! The checks of controllers and name servers.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{REPLICA, add_failure, assert_check, assess, healthy, mutated, push, remove, seconds_ago, set_stat};

// The numbers of the checks, as in their `RMQ` codes.
const CONTROLLER_QUORUM: u16 = 804;
const NAME_SERVERS_DISAGREE: u16 = 805;

/// Adds three controllers named `{prefix}-0` to `{prefix}-2`, of which the first `running` respond.
/// `leader` is the ordinal of the controller that they report as their leader.
fn add_controllers(snapshot: &mut Value, prefix: &str, running: usize, leader: Option<usize>) {
    let peers = [0, 1, 2].map(|number| format!("{prefix}-{number}.headless:9878"));
    for (number, address) in peers.iter().enumerate() {
        let mut controller = json!({"address": address, "responded": number < running});
        if number < running {
            controller["peers"] = json!(peers);
            controller["isLeader"] = json!(leader == Some(number));
            controller["leader"] = json!(leader.map(|leader| &peers[leader]));
        } else {
            add_failure(snapshot, address, "unreachable");
        }
        push(&mut snapshot["controllers"], controller);
    }
}

/// Returns the healthy snapshot with three controllers, of which `running` respond and report the ordinal `leader`.
fn with_controllers(running: usize, leader: Option<usize>) -> Value {
    mutated(&healthy(), |snapshot| {
        snapshot["controllers"] = json!([]);
        add_controllers(snapshot, "controller", running, leader);
    })
}

#[test]
fn missing_controllers_are_a_warning_and_a_lost_quorum_is_an_error() {
    // The arguments are how many of the three controllers respond, and the ordinal of their leader.
    assert_check(&with_controllers(3, Some(1)), CONTROLLER_QUORUM, Passed, "Healthy");
    assert_check(&with_controllers(2, Some(1)), CONTROLLER_QUORUM, Failed, "warning[RMQ804]");
    assert_check(&with_controllers(1, None), CONTROLLER_QUORUM, Failed, "error[RMQ804]");
    assert_check(
        &with_controllers(1, None),
        CONTROLLER_QUORUM,
        Failed,
        "no response from `controller-1`, `controller-2`",
    );
    // The leader may be hidden only from the collector.
    assert_check(&with_controllers(1, Some(2)), CONTROLLER_QUORUM, Unknown, "RMQ804");
    assert_check(&with_controllers(0, None), CONTROLLER_QUORUM, Unknown, "RMQ804");
    assert_check(
        &mutated(&healthy(), |snapshot| snapshot["controllers"] = json!([])),
        CONTROLLER_QUORUM,
        Unknown,
        "RMQ804",
    );
}

#[test]
fn the_controllers_of_two_clusters_are_assessed_separately() {
    // Adds another cluster's three controllers: `running` of them respond, and report the ordinal `leader`.
    let joined = |running, leader| mutated(&healthy(), |snapshot| add_controllers(snapshot, "other", running, leader));
    assert_check(&joined(3, Some(0)), CONTROLLER_QUORUM, Passed, "Healthy");
    assert_check(&joined(1, None), CONTROLLER_QUORUM, Failed, "1 of 3 controllers respond");
}

/// Returns the healthy snapshot with a second name server: a copy of the first, after `change`.
fn with_second_name_server(change: impl FnOnce(&mut Value)) -> Value {
    mutated(&healthy(), |snapshot| {
        let mut second = mutated(&snapshot["nameServers"][0], change);
        second["address"] = "namesrv-1.headless:9876".into();
        push(&mut snapshot["nameServers"], second);
    })
}

#[test]
fn a_name_server_with_missing_routes_or_no_response_is_reported() {
    assert_check(&healthy(), NAME_SERVERS_DISAGREE, NotApplicable, "only one name server");
    assert_check(&with_second_name_server(|_| ()), NAME_SERVERS_DISAGREE, Passed, "Healthy");
    // The second name server lacks the replica, which has the broker ID 2.
    let lacking = with_second_name_server(|server| remove(&mut server["groups"][0]["brokers"], "2"));
    assert_check(
        &lacking,
        NAME_SERVERS_DISAGREE,
        Failed,
        "`namesrv-1` has a missing or outdated route for `127.0.0.1:29901`",
    );
    assert_check(
        &with_second_name_server(|server| server["groups"] = json!([])),
        NAME_SERVERS_DISAGREE,
        Failed,
        "`namesrv-1`",
    );
    let starting = mutated(&lacking, |snapshot| {
        let time = seconds_ago(snapshot, 10).to_string();
        set_stat(snapshot, REPLICA, "bootTimestamp", &time);
    });
    assert_check(&starting, NAME_SERVERS_DISAGREE, Unknown, "still registering");
    let no_routes = with_second_name_server(|server| remove(server, "groups"));
    let failed = |kind| mutated(&no_routes, |snapshot| add_failure(snapshot, "namesrv-1.headless:9876", kind));
    assert_check(&failed("timeout"), NAME_SERVERS_DISAGREE, Failed, "name server `namesrv-1` does not respond");
    assert_check(&failed("error"), NAME_SERVERS_DISAGREE, Unknown, "did not list their brokers");
}

#[test]
fn a_cluster_may_use_only_some_of_the_name_servers() {
    let shared = mutated(&with_second_name_server(|_| ()), |snapshot| {
        let group = json!({"cluster": "Other", "name": "other", "brokers": {"0": "other-0:10911"}});
        push(&mut snapshot["nameServers"][0]["groups"], group);
        let mut broker = snapshot["brokers"][crate::MASTER].clone();
        broker["address"] = "other-0:10911".into();
        broker["group"] = "other".into();
        push(&mut snapshot["brokers"], broker);
    });
    assert_check(&shared, NAME_SERVERS_DISAGREE, Passed, "these clusters use only some of the name servers: `Other`");
}

#[test]
fn nothing_passes_if_no_name_server_responds() {
    let mut snapshot = json!({"rmqSnapshot": 1, "time": 1, "nameServers": [{"address": "a:9876"}], "failures": []});
    add_failure(&mut snapshot, "a:9876", "dns");
    let status = assess(&snapshot);
    assert_eq!(status.health, Health::Unknown);
    assert!(status.checks.iter().all(|check| check.state == Unknown || check.code.name == "proxy-down"));
}
