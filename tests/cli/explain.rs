//! `rmq explain` for errors of RocketMQ clients.

use crate::rmq;

#[test]
fn a_client_error_leads_to_its_section_however_it_is_pasted() {
    let expected = rmq(["explain", "CODE: 14"]).run();
    assert!(expected.code == 0 && expected.stdout.contains("disk"), "{}", expected.stderr);
    let log_line = "org.apache.rocketmq.client.exception.MQBrokerException: CODE: 14  DESC: x BROKER: 10.0.0.1:10911";
    for arguments in [&["CODE:", "14"][..], &["code=14"], &["CODE：14\r\n"], &[log_line], &["ERROR", "CODE:", "14"]] {
        assert_eq!(rmq(["explain"].iter().chain(arguments)).run().stdout, expected.stdout, "{arguments:?}");
    }
}

#[test]
fn an_unknown_client_error_gets_no_section() {
    for arguments in [&["CODE: 140"][..], &["CODE:", "140"], &["the", "broker", "is", "slow"], &[""]] {
        let output = rmq(["explain"].iter().chain(arguments)).run();
        assert_eq!((output.code, output.stdout.as_str()), (2, ""), "{arguments:?}");
        assert!(output.stderr.contains("client error"), "{}", output.stderr);
    }
}
