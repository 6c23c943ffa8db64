//! Tests of the wait functions against mock name servers.

use std::io::{Read, Write};
use std::net::TcpListener;

use super::*;

/// Starts a mock name server that returns these broker tables in order, and then repeats the last one.
/// Each table maps broker IDs to addresses for the broker group `b`. ID 0 is the master.
fn start_mock_name_server(responses: &'static [&'static str]) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    thread::spawn(move || {
        for (number, stream) in listener.incoming().enumerate() {
            let mut stream = stream.unwrap();
            let _ = stream.read(&mut [0; 1024]).unwrap();
            let brokers = responses.get(number).or(responses.last()).unwrap();
            let header = r#"{"code":0,"opaque":1,"flag":1}"#;
            let body = format!(r#"{{"brokerAddrTable":{{"b":{{"brokerAddrs":{brokers},"brokerName":"b"}}}}}}"#);
            let length = |count: usize| u32::try_from(count).unwrap().to_be_bytes();
            // A frame is its total length, the 4-byte header length, the header and the body.
            stream.write_all(&length(4 + header.len() + body.len())).unwrap();
            stream.write_all(&length(header.len())).unwrap();
            stream.write_all(format!("{header}{body}").as_bytes()).unwrap();
        }
    });
    address
}

/// The timeout for waits that are expected to fail.
const SHORT_TIMEOUT: Duration = Duration::from_millis(300);
/// The timeout for waits that are expected to succeed.
const LONG_TIMEOUT: Duration = Duration::from_secs(20);

#[test]
fn wait_for_master_blocks_until_name_servers_agree() {
    // Each mock returns its tables of `broker ID: address` in order. ID 0 is the master. They agree at the third poll.
    let servers = [
        start_mock_name_server(&["{}", r#"{0:"h:1"}"#]),
        start_mock_name_server(&[r#"{0:"h:2"}"#, "{}", r#"{0:"h:1"}"#]),
    ];
    let cluster = Cluster::new(&servers, &|_| None);
    assert_eq!(cluster.wait_for_master("b", None, LONG_TIMEOUT).unwrap(), "h:1");
}

#[test]
fn wait_for_master_ignores_the_former_master() {
    // Broker ID 0 is the master: `h:1` in the first response, and `h:2` afterwards.
    let servers = [start_mock_name_server(&[r#"{0:"h:1",2:"h:2"}"#, r#"{0:"h:2"}"#])];
    let cluster = Cluster::new(&servers, &|_| None);
    assert_eq!(cluster.wait_for_master("b", Some("h:1"), LONG_TIMEOUT).unwrap(), "h:2");
}

#[test]
fn wait_for_brokers_requires_a_master() {
    // Broker ID 0 is the master. The first response has two brokers, but no master.
    let servers = [start_mock_name_server(&[r#"{1:"h:1",2:"h:2"}"#, r#"{0:"h:1",2:"h:2"}"#])];
    let cluster = Cluster::new(&servers, &|_| None);
    assert_eq!(cluster.wait_for_brokers("b", 2, LONG_TIMEOUT).unwrap().master(), Some("h:1"));
}

#[test]
fn timeout_error_shows_the_last_responses() {
    let closed_address = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let servers = [start_mock_name_server(&[r#"{0:"h:1",3:"h:2"}"#]), closed_address];
    let cluster = Cluster::new(&servers, &|_| None);
    let error = cluster.wait_for_brokers("b", 3, SHORT_TIMEOUT).unwrap_err().to_string();
    for expected in ["b has 3 members and a leader", "tells b: 0=h:1 3=h:2", "tells nothing"] {
        assert!(error.contains(expected), "{expected}: {error}");
    }
}

#[test]
fn host_names_use_the_supplied_resolver() {
    let cluster = Cluster::new(&[], &|host| (host == "broker").then(|| "10.0.0.7".parse().unwrap()));
    assert_eq!(cluster.resolve_address("broker:10911").unwrap().to_string(), "10.0.0.7:10911");
    assert_eq!(cluster.resolve_address("10.0.0.8:1").unwrap().to_string(), "10.0.0.8:1");
    for (text, expected) in [("other:1", "host name other"), ("broker", "no address"), ("broker:x", "no port")] {
        let error = cluster.resolve_address(text).unwrap_err().to_string();
        assert!(error.contains(expected), "{expected}: {error}");
    }
}
