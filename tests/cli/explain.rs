//! `rmq explain` for errors of RocketMQ clients.

use crate::rmq;

#[test]
fn a_client_error_gets_the_same_explanation_however_it_is_pasted() {
    let expected = rmq(["explain", "CODE: 14"]).run();
    assert!(expected.code == 0 && expected.stdout.contains("disk"), "{}", expected.stderr);
    let log_line = "org.apache.rocketmq.client.exception.MQBrokerException: CODE: 14  DESC: x BROKER: 10.0.0.1:10911";
    for arguments in [&["CODE:", "14"][..], &["code=14"], &["CODE：14\r\n"], &[log_line], &["ERROR", "CODE:", "14"]] {
        assert_eq!(rmq(["explain"].iter().chain(arguments)).run().stdout, expected.stdout, "{arguments:?}");
    }
}

#[test]
fn a_send_that_failed_after_retries_is_explained_by_its_root_cause() {
    let section = |error: &str| rmq(["explain", error]).run().success();
    let wrapper = "org.apache.rocketmq.client.exception.MQClientException: Send [3] times, still failed, cost [612]ms, \
                   Topic: orders, BrokersSent: [broker-a, broker-b, broker-a]";
    assert!(section(wrapper).starts_with("A send failed after its retries\n"), "{}", section(wrapper));
    // The documentation lists only the first of the two descriptions of each code. For the second description,
    // `rmq explain` must select the section by the code alone.
    for (code, description, title) in [
        (2, "[TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while", "CODE: 2, broker busy\n"),
        (2, "too many requests and system thread pool busy, RejectedExecutionException", "CODE: 2, broker busy\n"),
        (1, "create mapped file failed, server is busy or broken.", "CODE: 1, system error\n"),
        (1, "store putMessage return null", "CODE: 1, system error\n"),
    ] {
        for separator in [" ", "\n"] {
            let error = format!(
                "{wrapper}{separator}Caused by: org.apache.rocketmq.client.exception.MQBrokerException: \
                 CODE: {code}  DESC: {description} BROKER: 10.0.0.1:10911"
            );
            let actual = section(&error);
            assert!(actual.starts_with(title), "{error}\n{actual}");
        }
    }
}

#[test]
fn an_unknown_client_error_gets_no_explanation() {
    for arguments in [&["CODE: 140"][..], &["CODE:", "140"], &["the", "broker", "is", "slow"], &[""]] {
        let output = rmq(["explain"].iter().chain(arguments)).run();
        assert_eq!((output.code, output.stdout.as_str()), (2, ""), "{arguments:?}");
        assert!(output.stderr.contains("client error"), "{}", output.stderr);
    }
}
