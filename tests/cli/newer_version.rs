//! RocketMQ versions that are newer than `rmq`.

use support::{CommandOutput, TempDir};

use crate::rmq;

const ACCEPTED: &str = "version: 5.6.0\nacceptUntestedVersion: 5.6.0\n";

fn run(command_line: &str, input: &str) -> CommandOutput {
    rmq(command_line.split(' ')).stdin(input).run()
}

fn render(values: &str) -> String {
    run("render -f -", values).success()
}

#[test]
fn a_patch_release_renders_like_its_minor_version() {
    for (known, newer, values) in [
        ("5.5.1", "5.5.17", "proxy: {enabled: true}\nbroker: {rollout: {forward: true}}"),
        ("5.4.0", "5.4.1", "mode: standalone"),
        ("4.9.8", "4.9.9", "acl: {enabled: false}"),
    ] {
        let output = run("render -f -", &format!("version: {newer}\n{values}"));
        let message =
            format!("warning[RMQ019]: `rmq` does not know the patch release {newer}, and treats it as {known}");
        assert!(output.stderr.contains(&message) && output.stderr.contains("checks at startup"), "{}", output.stderr);
        let expected = render(&format!("version: {known}\n{values}"));
        assert_eq!(without_hashes(&output.success().replace(newer, known)), without_hashes(&expected), "{newer}");
    }
    assert!(run("survives -f -", "version: 5.5.2").success().contains("no acknowledged message is lost"));
    assert!(run("render -f -", "version: 5.4.1").failure().contains("can lose topics on RocketMQ 5.4.1"));
}

/// Returns the words of manifests, except for the hashes that depend on the version.
fn without_hashes(manifests: &str) -> Vec<&str> {
    let is_hash =
        |word: &str| (word.len() == 6 || word.len() >= 10) && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    manifests
        .split(|character: char| !character.is_alphanumeric())
        .filter(|word| !word.is_empty() && !is_hash(word))
        .collect()
}

#[test]
fn no_startup_check_is_promised_without_the_agent() {
    let stderr = run("render -f -", "version: 5.5.2\nagent: {enabled: false}\nacl: {enabled: false}").stderr;
    assert!(stderr.contains("no server checks at startup") && !stderr.contains("each server checks"), "{stderr}");
}

#[test]
fn a_later_minor_version_needs_an_acceptance_that_names_it() {
    for version in ["5.6.0", "4.10.0"] {
        let values = format!("version: {version}\nacl: {{enabled: false}}\n");
        for acceptance in ["", "acceptUntestedVersion: 5.6.1", "acceptKnownDataLoss: true"] {
            let error = run("render -f -", &format!("{values}{acceptance}")).failure();
            assert!(error.contains(&format!("set `acceptUntestedVersion: {version}`")), "{error}");
        }
        let output = run("render -f -", &format!("{values}acceptUntestedVersion: {version}"));
        assert!(output.stderr.contains("warning[RMQ405]"), "{}", output.stderr);
        assert!(output.success().contains("-javaagent"));
    }
    assert!(run("render -f -", "version: 6.0.0\nacceptUntestedVersion: 6.0.0").failure().contains("is not supported"));
    assert!(run("lint -", "acceptUntestedVersion: 5.6.0").stdout.contains("`acceptUntestedVersion` has no effect"));
}

#[test]
fn an_accepted_version_renders_like_the_newest_known_one() {
    let values = "proxy: {enabled: true}\nbroker: {rollout: {forward: true}}";
    let accepted = render(&format!("{ACCEPTED}{values}")).replace("5.6.0", "5.5.1");
    assert_eq!(without_hashes(&accepted), without_hashes(&render(&format!("version: 5.5.1\n{values}"))));
}

#[test]
fn survives_promises_nothing_for_an_accepted_version() {
    let digest = format!("image: {{tag: 'sha256:{}'}}", "a".repeat(64));
    for image in ["", "image: {repository: example/mq, tag: build-7}", &digest] {
        let values = format!("{ACCEPTED}{image}");
        for input in [render(&values), values] {
            for command_line in ["survives -f -", "survives -f - --zone", "survives -f - --without rocketmq-broker-0"] {
                let error = run(command_line, &input).failure();
                assert!(error.contains("note: `rmq` is not tested with RocketMQ 5.6.0"), "{image}: {error}");
            }
        }
    }
}

#[test]
fn a_cluster_that_survives_does_not_hide_an_untested_one() {
    let cluster = |name, spec| {
        format!("---\napiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {{name: {name}}}\nspec: {spec}\n")
    };
    let input = cluster("a", "{}") + &cluster("b", "{version: 5.6.0, acceptUntestedVersion: 5.6.0}");
    assert!(run("survives -f -", &input).failure().contains("note: `rmq` is not tested with RocketMQ 5.6.0"));
}

#[test]
fn the_production_gate_passes_a_patch_release_but_not_an_accepted_version() {
    let lint = |version| {
        run("lint --production -", &include_str!("../../examples/production.yaml").replace("version: 5.5.0", version))
    };
    lint("version: 5.5.2").success();
    let output = lint(ACCEPTED);
    assert!(output.code == 1 && output.stdout.contains("error[RMQ405]"), "{}", output.transcript());
}

#[test]
fn plan_assesses_a_patch_release_but_no_change_of_an_accepted_version_completely() {
    let plan = |old: &str, new: &str| {
        let dir = TempDir::new().with_file("old.yaml", old).with_file("new.yaml", new);
        rmq(["plan", "old.yaml", "new.yaml", "--fail-on-unknown"]).current_dir(dir.path()).run()
    };
    plan("version: 5.5.1", "version: 5.5.2").success();
    let changed = format!("{ACCEPTED}timezone: Asia/Shanghai");
    for old in ["version: 5.5.1", ACCEPTED] {
        let output = plan(old, &changed);
        assert!(
            output.code == 1 && output.stdout.contains("not tested with RocketMQ 5.6.0"),
            "{}",
            output.transcript()
        );
    }
    plan(ACCEPTED, ACCEPTED).success();
    let weakened = plan(ACCEPTED, &format!("{ACCEPTED}broker: {{antiAffinity: none}}")).stdout;
    assert!(weakened.contains("Fault tolerance is reduced"), "{weakened}");
}
