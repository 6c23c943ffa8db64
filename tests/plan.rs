//! What `rmq plan` says of changes, and what it makes of files that do not fit each other.

#![expect(clippy::disallowed_methods, reason = "an integration test is an edge")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fmt::Write as _;
use std::fs;

use rmq::cluster::RequestedRelease;
use rmq::output;
use rmq::pipeline;
use rmq::plan::{Plan, Severity};
use rmq::settings::Language;
use rmq::source::Sources;
use rmq::values::Input;

const CHANGES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/plan/changes.txt");

fn plan(old: &str, new: &str) -> Result<Plan, String> {
    let mut sources = Sources::new();
    let [old, new] = [old, new].map(|text| Input::File(sources.add("values.yaml", text)));
    let report = pipeline::plan(&sources, &old, &new, &RequestedRelease::default());
    report.value.ok_or_else(|| rmq::output::concise::lines(&sources, &report.diagnostics))
}

/// Returns what a plan says, as the file writes it down.
fn told(plan: &Plan) -> String {
    let text = output::plan::text(plan, Language::English);
    let mut told = format!("> {}\n", text.lines().next().unwrap());
    for effect in &plan.effects {
        writeln!(told, "{} | {}", effect.severity.word(), effect.objects.join(", ")).unwrap();
    }
    told
}

#[test]
fn changes_do_what_the_file_says() {
    let text = fs::read_to_string(CHANGES).unwrap();
    let mut cases = text.split("\n== ");
    let mut written = cases.next().unwrap().to_owned();
    for case in cases {
        let mut lines = case.lines();
        let about = lines.next().unwrap();
        let [old, new] = ["- ", "+ "].map(|mark| lines.next().and_then(|line| line.strip_prefix(mark)).unwrap());
        let plan = plan(old, new).unwrap_or_else(|error| panic!("{about}: {error}"));
        let chinese = output::plan::text(&plan, Language::Chinese);
        let is_chinese = |line: &&str| line.chars().any(|letter| ('\u{4e00}'..'\u{9fff}').contains(&letter));
        assert!(chinese.lines().next().is_some_and(|line| is_chinese(&line)), "{about}: {chinese}");
        write!(written, "\n== {about}\n- {old}\n+ {new}\n{}", told(&plan)).unwrap();
    }
    if std::env::var_os("RMQ_BLESS").is_some() {
        fs::write(CHANGES, &written).unwrap();
    }
    assert_eq!(written, text);
}

/// Returns manifests as `kubectl get -o yaml` prints them after a while.
fn live(values: &str) -> String {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", values));
    let manifests = pipeline::render(&sources, &[input], &RequestedRelease::default(), &[]).value.unwrap();
    let texts =
        manifests.objects.iter().map(|object| object.text.replacen("\nmetadata:\n", "\nmetadata:\n  uid: abc\n", 1));
    let text = texts.collect::<Vec<_>>().join("---\n");
    // What the API server adds, and another spelling of one amount.
    text.replace("dnsPolicy: ClusterFirst\n", "").replace("memory: 3Gi", "memory: 3072Mi")
}

#[test]
fn values_and_live_objects_are_compared() {
    assert_eq!(plan(&live(""), "").unwrap().effects, []);
    let plan = plan(&live(""), "broker: {resources: {limits: {memory: 8Gi}}}").unwrap();
    let effect = plan.effects.first().unwrap();
    assert_eq!(effect.severity, Severity::Restart);
    assert_eq!(effect.changes, ["containers[broker].resources.limits.memory: 3Gi → 8Gi"]);
}

#[test]
fn files_that_do_not_fit_are_refused() {
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n";
    let other = live("").replace("rocketmq-", "orders-");
    for (old, new) in [(service, ""), (&other, &live(""))] {
        assert!(plan(old, new).unwrap_err().contains("RMQ064"), "{old}");
    }
}

#[test]
fn a_comment_for_a_pull_request_says_what_is_not_known() {
    let plan = Plan { unknown: vec!["whether a Service changes".into()], ..Plan::default() };
    let comment = output::plan::markdown(&plan, Language::English);
    assert_eq!(comment, "✅ **Nothing changes.**\n\nNot known: whether a Service changes.\n");
}

#[test]
fn passwords_are_in_no_plan() {
    let values = |password: &str| format!("broker: {{configUnchecked: {{auditPassword: {password}}}}}");
    let plan = plan(&values("hunter2"), &values("correct-horse")).unwrap();
    for text in [output::plan::text(&plan, Language::English), output::plan::json(&plan)] {
        assert!(text.contains("auditPassword") && !text.contains("hunter2") && !text.contains("horse"), "{text}");
    }
}

/// A broker as somebody has written it by hand.
const BY_HAND: &str = include_str!("plan/by-hand.yaml");

/// Returns the plan for these replacements; the checksum makes the Pod restart.
fn after(before: &str, edits: &[(&str, &str)]) -> Plan {
    let edited = edits.iter().fold(before.replace("checksum: one", "checksum: two"), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    });
    plan(before, &edited).unwrap()
}

#[test]
fn messages_are_lost_when_their_folder_is_another_one() {
    const CLAIM: &str = "persistentVolumeClaim: {claimName: one}";
    const ROOT: &str = "storePathRootDir=/data/store";
    let on = |source: &str| BY_HAND.replace(CLAIM, source);
    let (node, share) = (on("hostPath: {path: /mnt/mq}"), on("nfs: {server: nas.example, path: /mq}"));
    let by_script = BY_HAND.replace("[sh, mqbroker, -c, /conf/broker.conf]", "[sh, /start.sh]");
    let old = BY_HAND.replace("5.3.0", "4.9.0").replace("mountPath: /data", "mountPath: /home/rocketmq");
    let old = old.replace("/data/store", "/home/rocketmq/other");
    for (before, edits, is_lost) in [
        (BY_HAND, &[("claimName: one", "claimName: two")][..], true),
        (BY_HAND, &[(ROOT, "storePathRootDir=/data/store\n    storePathCommitLog=/data/log")], true),
        (BY_HAND, &[("mountPath: /data", "mountPath: /data, subPath: mq")], true),
        (BY_HAND, &[(CLAIM, "emptyDir: {}")], true),
        (BY_HAND, &[(ROOT, "storePathRootDir=/data/store\n    enableDLegerCommitLog=true")], true),
        (&node, &[("/mnt/mq", "/mnt/other")], true),
        (&share, &[("nas.example", "other.example")], true),
        (&by_script, &[("claimName: one", "claimName: two")], true),
        // Before 4.9.2, `storePathRootDir` does not move the messages.
        (&old, &[("4.9.0", "4.9.7")], true),
        (BY_HAND, &[("name: data", "name: disk")], false),
        (BY_HAND, &[("/data", "/var/mq")], false),
        (
            BY_HAND,
            &[(ROOT, "storePathRootDir=/data/store/\n    storePathCommitLog=/data/store/commitlog,/data/more")],
            false,
        ),
        (BY_HAND, &[("mountPath: /data", "mountPath: /data/store, subPath: store")], false),
        // With a blank behind it, Java reads `true` as false.
        (BY_HAND, &[(ROOT, "storePathRootDir=/data/store\n    enableDLegerCommitLog=true ")], false),
        (&node, &[("/mnt/mq", "/mnt"), ("mountPath: /data", "mountPath: /data, subPath: mq")], false),
        (&share, &[("path: /mq", "path: /mq, readOnly: false")], false),
        (&by_script, &[("name: data", "name: disk")], false),
    ] {
        let plan = after(before, edits);
        let text = output::plan::text(&plan, Language::English);
        assert_eq!(plan.effects.iter().any(|effect| effect.severity == Severity::Loss), is_lost, "{edits:?}: {text}");
        assert!(!is_lost || !text.contains("no message is lost"), "{edits:?}: {text}");
    }
}

#[test]
fn passwords_in_manifests_of_others_are_in_no_plan() {
    let plan = after(BY_HAND, &[("hunter2", "correct-horse")]);
    for text in [output::plan::text(&plan, Language::English), output::plan::json(&plan)] {
        assert!(["ADMIN_PASSWORD", "users.properties", "db-password"].iter().all(|name| text.contains(name)), "{text}");
        assert!(!text.contains("hunter2") && !text.contains("horse"), "{text}");
    }
}

#[test]
fn a_rejected_change_never_advises_a_deletion() {
    let claim =
        "---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: one}\nspec: {storageClassName: slow}\n";
    let before = format!("{BY_HAND}{claim}");
    let with_claim = plan(&before, &before.replace("slow", "fast")).unwrap();
    for plan in [with_claim, plan("mode: standalone", "mode: replicated").unwrap()] {
        let text = output::plan::text(&plan, Language::English);
        assert!(plan.effects.iter().any(|effect| effect.severity == Severity::Refused), "{text}");
        assert!(!text.contains("kubectl delete"), "{text}");
    }
}
