use support::Invocation;

use crate::rmq;

const BASE_ARGS: [&str; 5] = ["hosts", "-f", "examples/three-nodes.yaml", "-n", "mq"];

const HOSTS_LINES: &str = "\
192.168.1.176 rocketmq-namesrv-0
192.168.1.177 rocketmq-namesrv-1
192.168.1.178 rocketmq-namesrv-2
192.168.1.176 rocketmq-broker-0
192.168.1.177 rocketmq-broker-1
192.168.1.178 rocketmq-broker-2
";

fn hosts_command(args: &[&str]) -> Invocation {
    rmq(BASE_ARGS.iter().chain(args))
}

#[test]
fn each_operating_system_gets_its_own_format() {
    let linux = hosts_command(&[]).run().success();
    assert_eq!(linux, format!("# rmq: names of the RocketMQ cluster mq/rocketmq, for /etc/hosts\n{HOSTS_LINES}"));
    let windows = hosts_command(&["--os", "windows", "--block"]).run().success();
    assert!(windows.starts_with("# BEGIN rmq mq/rocketmq\r\n"), "{windows}");
    assert!(windows.contains(r"C:\Windows\System32\drivers\etc\hosts") && windows.contains("ipconfig /flushdns"));
    assert!(windows.contains(&HOSTS_LINES.replace('\n', "\r\n")) && !windows.replace("\r\n", "").contains('\n'));
    assert!(hosts_command(&["--os", "macos"]).run().success().contains("dscacheutil -flushcache"));
}

#[test]
fn apply_is_idempotent_and_remove_restores_the_hosts_file() {
    for text in ["127.0.0.1 localhost\n", "127.0.0.1 localhost\r\n# own\r\n", "127.0.0.1\tlocalhost", ""] {
        let applied = hosts_command(&["--apply", "-"]).stdin(text).run().success();
        assert!(applied.starts_with(text) && applied.contains("192.168.1.178 rocketmq-broker-2"), "{applied}");
        assert_eq!(hosts_command(&["--apply", "-"]).stdin(applied.as_str()).run().success(), applied);
        assert_eq!(hosts_command(&["--apply", "-", "--remove"]).stdin(applied.as_str()).run().success(), text);
        let moved = hosts_command(&["--apply", "-", "--set", "nodes[1].address=10.0.0.2"])
            .stdin(applied.as_str())
            .run()
            .success();
        assert!(moved.contains("10.0.0.2 rocketmq-broker-1") && !moved.contains("192.168.1.177"), "{moved}");
        assert_eq!(hosts_command(&["--apply", "-", "--remove"]).stdin(moved).run().success(), text);
    }
}

#[test]
fn remove_flag_works_when_names_are_no_longer_advertised() {
    let applied = hosts_command(&["--apply", "-"]).stdin("x\n").run().success();
    let by_address = ["hosts", "-f", "examples/by-address.yaml", "-n", "mq", "--apply", "-", "--remove"];
    assert_eq!(rmq(by_address).stdin(applied.as_str()).run().success(), "x\n");
    // The block belongs to namespace `mq`, so removing the block of namespace `other` changes nothing.
    let elsewhere = ["hosts", "-f", "examples/three-nodes.yaml", "-n", "other", "--apply", "-", "--remove"];
    let output = rmq(elsewhere).stdin(applied.as_str()).run();
    assert!(output.stderr.contains("marker `# BEGIN rmq other/rocketmq` not found"), "{}", output.stderr);
    assert_eq!(output.success(), applied);
}

#[test]
fn a_hosts_file_with_conflicts_is_rejected() {
    // The first file maps a broker name to another address. The second has an END marker without a BEGIN marker.
    for (text, expected) in
        [("::1 a\n10.0.0.9 x ROCKETMQ-broker-1 # y\n", "<stdin>:2:1"), ("a\n# END rmq mq/rocketmq\n", "<stdin>:2:1")]
    {
        let stderr = hosts_command(&["--apply", "-"]).stdin(text).run().failure();
        assert!(stderr.contains(expected), "{stderr}");
    }
    // An entry with the correct address is not a conflict, and neither is a comment.
    let same = "192.168.1.177 rocketmq-broker-1\n#10.0.0.9 rocketmq-broker-1\n";
    assert!(hosts_command(&["--apply", "-"]).stdin(same).run().success().starts_with(same));
}

#[test]
fn values_without_advertised_names_or_node_ips_are_rejected() {
    let stderr = rmq(["hosts", "-f", "examples/by-address.yaml"]).run().failure();
    assert!(stderr.contains("RMQ029") && stderr.contains("examples/by-address.yaml:18:14"), "{stderr}");
    let stderr = hosts_command(&["--set", "nodes[1].address=node2.example.com"]).run().failure();
    assert!(stderr.contains("RMQ030") && stderr.contains("node `node2` is the host name"), "{stderr}");
}

#[test]
fn conflicting_arguments_are_rejected() {
    for args in [
        &["--remove"][..],
        &["--apply", "a", "--os", "linux"],
        &["--apply", "a", "--block"],
        &["--os", "beos"],
        &["--apply", "-", "-f", "-"],
    ] {
        hosts_command(args).run().failure();
    }
}
