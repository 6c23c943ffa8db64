//! `traffic`, and the number of files that a broker deletes at once.

use crate::rmq;

fn render(settings: &str) -> String {
    rmq(["render", "--set", settings]).run().success()
}

fn lines_with<'a>(text: &'a str, part: &str) -> Vec<&'a str> {
    text.lines().map(str::trim).filter(|line| line.contains(part)).collect()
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
        ("mode=dledger", None),
        ("mode=dledger,version=5.1.4", None),
        ("mode=standalone,version=4.9.7", None),
    ] {
        // Each of the three brokers has its own config file.
        let expected = expected.map(|files| vec![format!("deleteFileBatchMax={files}"); 3]).unwrap_or_default();
        assert_eq!(lines_with(&render(settings), "deleteFileBatchMax"), expected, "{settings}");
    }
}

#[test]
fn expanding_a_volume_restarts_no_broker() {
    let [small, large] = ["20Gi", "200Gi"].map(|size| render(&format!("broker.persistence.size={size}")));
    let checksums = lines_with(&small, "rmq.dev/config-checksum");
    assert!(!checksums.is_empty());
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
    assert!(steps.contains("20Gi keeps messages for 72 hours at up to 52 messages of 1Ki per second"), "{steps}");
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
