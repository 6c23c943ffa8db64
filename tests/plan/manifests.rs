//! Changes of third-party manifests.

use rmq::plan::{Plan, Severity};

use crate::{apply_replacements, assess, plan_text, render, worst_severity};

/// Hand-written manifests of one broker.
const HANDWRITTEN_MANIFESTS: &str = include_str!("../data/plan/by-hand.yaml");

/// Name servers, and a master with a slave, as a third-party chart renders them.
const CHART_MANIFESTS: &str = include_str!("../data/plan/chart.yaml");

/// Assesses the change that these text replacements make. Also changes the config checksum, so that the Pod restarts.
fn assess_edits(before: &str, edits: &[(&str, &str)]) -> Plan {
    assess(before, &apply_replacements(&before.replace("checksum: one", "checksum: two"), edits))
}

#[test]
fn another_workload_is_related_only_if_it_runs_mqadmin() {
    let cluster = render("{}");
    for (metadata, command, is_related) in [("annotations: {note: mqadmin}", "nginx", false), ("", "mqadmin", true)] {
        let [old, new] = [1, 2].map(|tag| {
            format!(
                "{cluster}---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: web, {metadata}}}\n\
                 spec: {{selector: {{matchLabels: {{app: web}}}}, template: {{metadata: {{labels: {{app: web}}}}, \
                 spec: {{containers: [{{name: web, image: 'nginx:{tag}', command: [{command}]}}]}}}}}}\n"
            )
        });
        let plan = assess(&old, &new);
        assert_eq!(plan.unrelated == 0, is_related, "{}", plan_text(&plan));
    }
}

#[test]
fn messages_are_lost_when_the_store_moves_to_another_directory() {
    const PVC_SOURCE: &str = "persistentVolumeClaim: {claimName: one}";
    const STORE_ROOT: &str = "storePathRootDir=/data/store";
    let with_volume = |source: &str| HANDWRITTEN_MANIFESTS.replace(PVC_SOURCE, source);
    let (host_path, nfs) =
        (with_volume("hostPath: {path: /mnt/mq}"), with_volume("nfs: {server: nas.example, path: /mq}"));
    let by_script = HANDWRITTEN_MANIFESTS.replace("[sh, mqbroker, -c, /conf/broker.conf]", "[sh, /start.sh]");
    let on_4_9_0 =
        HANDWRITTEN_MANIFESTS.replace("5.3.0", "4.9.0").replace("mountPath: /data", "mountPath: /home/rocketmq");
    let on_4_9_0 = on_4_9_0.replace("/data/store", "/home/rocketmq/other");
    // Each row is `(old manifests, text replacements, whether the plan must report message loss)`.
    for (before, edits, is_lost) in [
        (HANDWRITTEN_MANIFESTS, &[("claimName: one", "claimName: two")][..], true),
        (
            HANDWRITTEN_MANIFESTS,
            &[(STORE_ROOT, "storePathRootDir=/data/store\n    storePathCommitLog=/data/log")],
            true,
        ),
        (HANDWRITTEN_MANIFESTS, &[("mountPath: /data", "mountPath: /data, subPath: mq")], true),
        (HANDWRITTEN_MANIFESTS, &[(PVC_SOURCE, "emptyDir: {}")], true),
        (HANDWRITTEN_MANIFESTS, &[(STORE_ROOT, "storePathRootDir=/data/store\n    enableDLegerCommitLog=true")], true),
        (&host_path, &[("/mnt/mq", "/mnt/other")], true),
        (&nfs, &[("nas.example", "other.example")], true),
        (&by_script, &[("claimName: one", "claimName: two")], true),
        // Before 4.9.2, `storePathRootDir` does not move the messages.
        (&on_4_9_0, &[("4.9.0", "4.9.7")], true),
        (HANDWRITTEN_MANIFESTS, &[("name: data", "name: disk")], false),
        (HANDWRITTEN_MANIFESTS, &[("/data", "/var/mq")], false),
        (
            HANDWRITTEN_MANIFESTS,
            &[(STORE_ROOT, "storePathRootDir=/data/store/\n    storePathCommitLog=/data/store/commitlog,/data/more")],
            false,
        ),
        (HANDWRITTEN_MANIFESTS, &[("mountPath: /data", "mountPath: /data/store, subPath: store")], false),
        // With a trailing space, Java parses `true ` as false.
        (
            HANDWRITTEN_MANIFESTS,
            &[(STORE_ROOT, "storePathRootDir=/data/store\n    enableDLegerCommitLog=true ")],
            false,
        ),
        (&host_path, &[("/mnt/mq", "/mnt"), ("mountPath: /data", "mountPath: /data, subPath: mq")], false),
        (&nfs, &[("path: /mq", "path: /mq, readOnly: false")], false),
        (&by_script, &[("name: data", "name: disk")], false),
    ] {
        let plan = assess_edits(before, edits);
        let text = plan_text(&plan);
        let reports_loss = worst_severity(&plan) == Some(Severity::Loss);
        assert_eq!(reports_loss, is_lost, "{edits:?}: {text}");
    }
}

#[test]
fn passwords_in_third_party_manifests_are_not_printed() {
    let plan = assess_edits(HANDWRITTEN_MANIFESTS, &[("hunter2", "correct-horse")]);
    for text in [plan_text(&plan), rmq::output::plan::json(&plan)] {
        assert!(["ADMIN_PASSWORD", "users.properties", "db-password"].iter().all(|name| text.contains(name)), "{text}");
        assert!(!text.contains("hunter2") && !text.contains("horse"), "{text}");
    }
}

/// A case: `(old, new)` text replacements, the expected worst severity, whether every change must be assessed, and text
/// that the plan's first line must contain.
type EditCase = (&'static [(&'static str, &'static str)], Option<Severity>, bool, &'static str);

/// Assesses each case, and checks the worst severity, whether every change is assessed, and the plan's first line.
fn check_edit_cases(before: &str, cases: &[EditCase]) {
    let mut failures = Vec::new();
    for (edits, severity, must_be_assessed, expected) in cases {
        let result = assess(before, &apply_replacements(before, edits));
        let text = plan_text(&result);
        let has_wrong_severity = worst_severity(&result) != *severity;
        let lacks_assessment = *must_be_assessed && !result.not_assessed.is_empty();
        if has_wrong_severity || lacks_assessment || !text.lines().next().unwrap().contains(expected) {
            failures.push(format!("{edits:?}:\n{text}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// A comment in the test manifests. Cases replace it to add YAML.
const END_MARKER: &str = "# end";

/// Each case is `(text replacements, worst severity, whether all changes must be assessed, text in the first line)`.
#[test]
fn an_unknown_change_is_not_assessed() {
    use Severity::{Orphaned as Deferred, Restart};
    check_edit_cases(
        CHART_MANIFESTS,
        &[
            (
                &[("brokerRole=SLAVE", "brokerRole=SLAVE\n    haTransferBatchSize=1")],
                Some(Deferred),
                false,
                "1 change is not assessed",
            ),
            (&[("# slave pod", "schedulerName: other")], Some(Restart), false, "1 change is not assessed"),
            (
                &[("# slave pod", "initContainers: [{name: fix, image: busybox}]")],
                Some(Restart),
                false,
                "1 change is not assessed",
            ),
            (
                &[(
                    END_MARKER,
                    "---\napiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q}\nspec: {hard: {pods: 1}}",
                )],
                None,
                false,
                "1 change is not assessed",
            ),
            (
                &[(
                    END_MARKER,
                    "---\napiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: c}\nspec: {endpointSelector: {}}",
                )],
                None,
                false,
                "not assessed",
            ),
            (
                &[(
                    END_MARKER,
                    "---\napiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: {name: s}\nspec: {scaleTargetRef: {name: master}}",
                )],
                None,
                false,
                "not assessed",
            ),
            // With this label, the name server Service also selects the web Pods.
            (&[("labels: {app: web}", "labels: {app: web, role: namesrv}")], None, false, "not assessed"),
        ],
    );
}

#[test]
fn unrelated_objects_are_only_counted() {
    let result = assess(
        CHART_MANIFESTS,
        &apply_replacements(CHART_MANIFESTS, &[("nginx:1", "nginx:2"), ("port: 80", "port: 81")]),
    );
    // The web server's Deployment and Service change, and neither belongs to RocketMQ.
    assert_eq!((result.unrelated, result.changed), (2, 2));
    assert!(plan_text(&result).starts_with("No changes in RocketMQ objects.\n"), "{}", plan_text(&result));
}

/// Each case is `(text replacements, worst severity, whether all changes must be assessed, text in the first line)`.
#[test]
fn an_equivalent_spelling_is_not_a_change() {
    check_edit_cases(
        CHART_MANIFESTS,
        &[
            (&[("memory: 4Gi", "memory: 4096Mi")], None, true, "No changes."),
            (&[("{port: 9876}", "{port: 9876, targetPort: 9876, protocol: TCP}")], None, true, "No changes."),
            (
                &[("# slave pod", "dnsPolicy: ClusterFirst\n      hostNetwork: false\n      tolerations: []")],
                None,
                true,
                "No changes.",
            ),
            (&[("brokerRole=SLAVE", "# A comment.\n    brokerRole = SLAVE")], None, true, "known to be harmless"),
        ],
    );
}

/// Each case is `(text replacements, worst severity, whether all changes must be assessed, text in the first line)`.
#[test]
fn service_changes_are_assessed_by_the_pods_they_select() {
    use Severity::{Outage, Rejected, Unreadable};
    check_edit_cases(
        CHART_MANIFESTS,
        &[
            (
                &[("selector: {role: namesrv}", "selector: {role: nameserver}")],
                Some(Outage),
                false,
                "no longer select their server Pods",
            ),
            (&[("{port: 9876}", "{port: 9876, targetPort: 9877}")], Some(Outage), false, "does not listen"),
            (
                &[("{port: 9876}", "{port: 9877, targetPort: 9876}")],
                Some(Outage),
                false,
                "all of these addresses stop working",
            ),
            (
                &[("kind: Service\nmetadata: {name: namesrv}", "kind: Service\nmetadata: {name: ns}")],
                Some(Outage),
                false,
                "all of these addresses stop working",
            ),
            (&[("role: namesrv", "role: ns")], Some(Unreadable), false, "select no Pod"),
            (
                &[("selector: {role: namesrv}", "clusterIP: None, selector: {role: namesrv}")],
                Some(Rejected),
                true,
                "immutable",
            ),
            (
                &[(
                    END_MARKER,
                    "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: d}\nspec: {podSelector: {}}",
                )],
                Some(Outage),
                false,
                "can no longer connect",
            ),
        ],
    );
}

/// Each case is `(text replacements, worst severity, whether all changes must be assessed, text in the first line)`.
#[test]
fn rollout_impact_depends_on_the_update_strategy() {
    use Severity::{Orphaned as Deferred, Outage, Restart};
    // Changes the chart label in the Pod template, which restarts the master.
    const RESTART_MASTER: (&str, &str) = ("chart: mq-1", "chart: mq-2");
    check_edit_cases(
        CHART_MANIFESTS,
        &[
            (&[("chart: slave-1", "chart: slave-2")], Some(Restart), true, "master keeps accepting"),
            (&[RESTART_MASTER], Some(Outage), true, "Producers cannot send while brokers restart"),
            (
                &[RESTART_MASTER, ("# master spec", "updateStrategy: {type: OnDelete}")],
                Some(Deferred),
                true,
                "no longer restart",
            ),
            (&[("chart: ns-1", "chart: ns-2")], Some(Restart), true, "clients use the others"),
            (
                &[("chart: ns-1", "chart: ns-2"), ("# namesrv spec", "strategy: {type: Recreate}")],
                Some(Restart),
                true,
                "No name server is available",
            ),
            (
                &[("[sh, mqbroker, -c, /conf/slave.conf]", "[sh, -c, mqbroker -c /conf/slave.conf]")],
                Some(Outage),
                false,
                "RMQ330",
            ),
        ],
    );
    let deployment = apply_replacements(HANDWRITTEN_MANIFESTS, &[("type: Recreate", "type: RollingUpdate")]);
    assert!(
        plan_text(&assess_edits(&deployment, &[])).starts_with("The rollout stalls"),
        "{}",
        plan_text(&assess_edits(&deployment, &[]))
    );
    let max_unavailable_patch = "patches: [{target: {kind: StatefulSet, component: broker}, strategic: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 2}}}}}]";
    let result = assess(max_unavailable_patch, &format!("{max_unavailable_patch}\ntimezone: Asia/Shanghai"));
    assert!(plan_text(&result).starts_with("Producers cannot send"), "{}", plan_text(&result));
}

#[test]
fn removed_objects_are_assessed_by_their_dependents() {
    use Severity::{Loss, Outage, Restart};
    let without = |name: &str| {
        CHART_MANIFESTS.split("---\n").filter(|object| !object.contains(name)).collect::<Vec<_>>().join("---\n")
    };
    for (name, severity, expected) in [
        ("metadata: {name: slave}\nspec:\n", Restart, "replicas are removed"),
        ("metadata: {name: master}\nspec:\n", Outage, "The master is removed"),
        ("metadata: {name: conf}", Outage, "Pods cannot restart"),
        ("metadata: {name: master-store}", Loss, "data on this PVC is lost"),
    ] {
        let result = assess(CHART_MANIFESTS, &without(name));
        assert!(
            worst_severity(&result) == Some(severity) && plan_text(&result).lines().next().unwrap().contains(expected),
            "{name}: {}",
            plan_text(&result)
        );
    }
}

/// Each case is `(text replacements, worst severity, whether all changes must be assessed, text in the first line)`.
#[test]
fn storage_and_versions_are_assessed() {
    use Severity::{Loss, Outage, Rejected, Unreadable};
    check_edit_cases(
        CHART_MANIFESTS,
        &[
            (
                &[("storageClassName: slow", "storageClassName: fast")],
                Some(Rejected),
                true,
                "spec of a PVC is immutable",
            ),
            (&[("rocketmq:5.3.2", "rocketmq:4.9.7")], Some(Unreadable), false, "timer messages are never delivered"),
            (&[("rocketmq:5.3.2", "rocketmq:5.1.4")], Some(Outage), false, "not assessed"),
            (&[("-Xmx2g", "-Xmx8g")], Some(Outage), true, "RMQ306"),
            (
                &[("fileReservedTime=72", "fileReservedTime=1"), ("{name: conf}", "{name: conf-2}")],
                Some(Loss),
                true,
                "Retention drops from 72 to 1",
            ),
        ],
    );
    let result = assess(
        CHART_MANIFESTS,
        &apply_replacements(CHART_MANIFESTS, &[("storageClassName: slow", "storageClassName: fast")]),
    );
    assert!(!plan_text(&result).contains("kubectl delete"));
}
