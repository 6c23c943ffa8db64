//! What brokers keep, `traffic`, and the number of files that RocketMQ's cleaner deletes at once.

use crate::rmq;

fn render(settings: &str) -> String {
    rmq(["render", "--set", settings]).run().success()
}

fn lines_with<'a>(text: &'a str, part: &str) -> Vec<&'a str> {
    text.lines().map(str::trim).filter(|line| line.contains(part)).collect()
}

/// A broker whose agent fails to load must delete nothing, so RocketMQ's cleaner is off in the config itself.
#[test]
fn only_the_agent_deletes_messages_unless_the_values_choose_otherwise() {
    let modes = [
        "controller",
        "replicated",
        "standalone",
        "dledger,acl.enabled=false",
        "standalone,version=4.9.7,acl.enabled=false",
    ];
    for mode in modes {
        for (choice, hours, keeps) in [
            ("", 72, true),
            (",broker.config.fileReservedTime=1", 1, true),
            (",broker.deleteUnconsumed=true", 72, false),
            (",agent.enabled=false,acl.enabled=false,broker.config.fileReservedTime=5", 5, false),
        ] {
            let manifests = render(&format!("mode={mode}{choice}"));
            let setting = |key| lines_with(&manifests, key).first().map(ToString::to_string);
            let expected = if keeps {
                ["cleanFileForciblyEnable=false", "fileReservedTime=876000", &format!("rmqReservedHours={hours}")]
                    .map(|line| Some(line.to_owned()))
            } else {
                [None, Some(format!("fileReservedTime={hours}")), None]
            };
            let actual = ["cleanFileForciblyEnable=", "fileReservedTime=", "rmqReservedHours="].map(setting);
            assert_eq!(actual, expected, "{mode}{choice}");
            let loads_agent =
                ["=broker", "=classes"].iter().any(|it| manifests.contains(&format!("rmq-agent.jar{it}")));
            assert!(loads_agent || !keeps, "{mode}{choice}");
        }
    }
}

#[test]
fn a_backlog_shorter_than_the_longest_retry_is_a_warning() {
    for (rate, expected) in [
        (1000, "info[RMQ608]: a 20Gi volume holds a backlog of about 4 hours"),
        (2000, "warning[RMQ608]: a 20Gi volume holds a backlog of about 112 minutes"),
    ] {
        let stderr = rmq(["render", "--set", &format!("traffic.perSecond={rate}")]).run().stderr;
        assert!(stderr.contains(expected), "{stderr}");
    }
}

/// The batch is counted in commit log files, of 1 GiB by default. `None` means that `rmq` does not set
/// `deleteFileBatchMax`: the default of 10 is small enough, or RocketMQ ignores the key.
#[test]
fn the_deletion_batch_is_a_tenth_of_the_volume() {
    for (settings, expected) in [
        ("broker.persistence.size=3Gi", Some(1)),
        ("broker.persistence.size=20Gi", Some(2)),
        ("broker.persistence.size=99Gi", Some(9)),
        ("broker.persistence.size=100Gi", None),
        ("broker.persistence.size=5Gi,broker.config.mappedFileSizeCommitLog=134217728", Some(4)),
        ("broker.config.deleteFileBatchMax=3", Some(3)),
        ("mode=dledger,acl.enabled=false", None),
        ("mode=dledger,version=5.1.4,acl.enabled=false", None),
        ("mode=standalone,version=4.9.7,acl.enabled=false", None),
    ] {
        // Each of the three brokers has its own config file.
        let expected = expected.map_or_default(|files| vec![format!("deleteFileBatchMax={files}"); 3]);
        let manifests = render(&format!("broker.deleteUnconsumed=true,{settings}"));
        assert_eq!(lines_with(&manifests, "deleteFileBatchMax"), expected, "{settings}");
    }
}

#[test]
fn expanding_a_volume_restarts_no_broker() {
    let [small, large] =
        ["20Gi", "200Gi"].map(|size| render(&format!("broker.deleteUnconsumed=true,broker.persistence.size={size}")));
    let checksums = lines_with(&small, "rmq.dev/config-checksum");
    assert_ne!(checksums, [] as [&str; 0]);
    assert_eq!(checksums, lines_with(&large, "rmq.dev/config-checksum"));
}

#[test]
fn traffic_does_not_change_the_manifests() {
    assert_eq!(render("traffic.perSecond=100000,traffic.size=4Ki"), render("mode=controller"));
}

/// The next steps after `rmq render` state that the default volume sustains 52 messages per second for each broker
/// group. The retention warning RMQ608 must use the same threshold.
#[test]
fn retention_warning_starts_above_the_rate_stated_in_the_next_steps() {
    let is_warned = |settings| rmq(["render", "--set", settings]).run().stderr.contains("RMQ608");
    assert!(!is_warned("traffic.perSecond=52"));
    assert!(is_warned("traffic.perSecond=53"));
    assert!(!is_warned("traffic.perSecond=104,broker.groups=2"));

    let mut sources = rmq::Sources::new();
    let values = [rmq::Input::File(sources.add("values.yaml", "mode: controller"))];
    let manifests = rmq::pipeline::render(&sources, &values, &rmq::RequestedRelease::default(), &[]).value.unwrap();
    let commands = rmq::render::install_notes::ApplyCommands::piped("rmq render");
    let steps = manifests.next_steps(&commands, rmq::Language::English);
    assert!(steps.contains("20Gi holds a backlog of 72 hours at up to 52 messages of 1Ki per second"), "{steps}");
}

#[test]
fn a_volume_without_a_size_has_an_unknown_retention() {
    let stderr = rmq(["render", "--set", "traffic.perSecond=1000,broker.persistence.type=hostPath"]).run().stderr;
    // A `hostPath` volume has no size, so the message states the size that this traffic needs.
    assert!(stderr.contains("the retention is unknown") && stderr.contains("provide 460Gi"), "{stderr}");
}

#[test]
fn invalid_values_are_explained() {
    for (settings, expected) in [
        ("traffic.perSecond=0", "`traffic.perSecond` is 0, but must be between 1 and 10000000"),
        ("traffic.perSecond=99999999999", "must be between 1 and 10000000"),
        ("traffic.perSecond=1,traffic.size=1KB", "use the suffix `Ki` or `Mi`"),
        ("traffic.perSecond=1,traffic.size=0", "a size from 1 byte to 1Gi"),
        ("traffic.perSecond=1,traffic.size=1Ti", "a size from 1 byte to 1Gi"),
        ("zones=1", "`zones` is 1, but must be between 2 and 9"),
    ] {
        let stderr = rmq(["render", "--set", settings]).run().failure();
        assert!(stderr.contains(expected), "{settings}: {stderr}");
    }
}

#[test]
fn new_dledger_values_get_small_commit_log_files() {
    let values = rmq(["init", "--mode", "dledger"]).run().success();
    let output = rmq(["render", "-f", "-"]).stdin(values).run();
    // With 128 MiB commit log files, RMQ609 (`large-deletion-batch`) does not apply.
    assert!(!output.stderr.contains("RMQ609"), "{}", output.stderr);
    assert!(output.success().contains("mappedFileSizeCommitLog=134217728"));
}

#[test]
fn a_volume_must_hold_the_fixed_size_of_the_store() {
    for (size, acl, is_reported) in [("192Mi", true, true), ("192Mi", false, false), ("380Mi", true, false)] {
        let values =
            format!("acl.enabled={acl},broker.persistence.size={size},broker.config.mappedFileSizeCommitLog=4194304");
        let rendered = rmq(["render", "--set", &values]).run();
        let linted = rmq(["lint", "-"]).stdin(rendered.stdout.as_str()).run();
        for findings in [rendered.stderr, linted.stdout + &linted.stderr] {
            assert_eq!(findings.contains("RMQ604"), is_reported, "{values}\n{findings}");
            assert_eq!(findings.contains("252Mi"), is_reported, "{values}\n{findings}");
        }
    }
}
