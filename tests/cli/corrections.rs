//! The `replacement` of a "did you mean" restores the text from before the typo.

use serde_json::Value;

use crate::rmq;

/// Swaps two letters of `word` where `context` first occurs in `text`, and applies the one fix that `command` reports.
fn assert_restored(command: &[&str], text: &str, context: &str, word: &str) {
    let mut typo = word.as_bytes().to_vec();
    typo.swap(word.len() - 3, word.len() - 2);
    let mut broken = text.replacen(context, &context.replace(word, str::from_utf8(&typo).unwrap()), 1);
    assert_ne!(broken, text);

    let output = rmq([command, &["--message-format", "json"]].concat()).stdin(broken.clone()).run();
    let printed = format!("{}{}", output.stdout, output.stderr);
    let findings = printed.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let fixes: Vec<Value> = findings.filter_map(|finding| finding.get("replacement").cloned()).collect();
    let [fix] = fixes.as_slice() else { panic!("{word}: {}", output.stderr) };
    let offset = |field: &str| usize::try_from(fix[field].as_u64().unwrap()).unwrap();
    broken.replace_range(offset("offset")..offset("end"), fix["text"].as_str().unwrap());
    assert_eq!(broken, text, "{word}");
}

#[test]
fn a_typo_in_the_values_has_a_fix() {
    let values = "\
# 生产环境
apiVersion: rmq.dev/v1alpha1
kind: RocketMQCluster
metadata: {name: rocketmq}
spec:
  mode: 'controller'
  \"timezone\": UTC
  topics: [{name: payments}]
  acl: {users: [{name: app, rules: [{topic: payments, allow: pub}]}]}
  broker:
    config: {defaultTopicQueueNums: 8}
    sidecars: [{name: logs, image: logs}]
  namesrv: {config: {serverWorkerThreads: 8}}
  patches: [{target: {kind: StatefulSet}, merge: {metadata: {labels: {a: b}}}}]
";
    let words = "metadata controller timezone defaultTopicQueueNums image serverWorkerThreads StatefulSet";
    let cases = words.split(' ').map(|word| (word, word)).chain([("topic: payments", "payments")]);
    for (context, word) in cases {
        for text in [values.to_owned(), values.replace('\n', "\r\n")] {
            assert_restored(&["render", "-f", "-", "-o", "name"], &text, context, word);
        }
    }
}

#[test]
fn a_typo_in_manifests_or_a_config_file_has_a_fix() {
    let manifests = rmq(["render", "-f", "-"]).stdin("mode: standalone").run().success();
    for (context, word) in [("flushDiskType=", "flushDiskType"), ("\nkind: Service\n", "Service")] {
        assert_restored(&["lint", "-"], &manifests, context, word);
    }
    assert_restored(
        &["lint", "-"],
        "brokerName=a\nbrokerId=0\nlistenPort=10911\nflushDiskType=SYNC_FLUSH\n",
        "flushDiskType",
        "flushDiskType",
    );
}
