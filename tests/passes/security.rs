//! The `security` pass.

use crate::run::{Case, Expected, check_pass, run_pass};

/// Returns a broker StatefulSet with extra YAML lines in its container and in its Pod spec.
fn broker_manifest(image: &str, container_fields: &str, pod_fields: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b
spec:
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:
      containers:
      - name: broker
        image: {image}
        command: [sh, mqbroker]
{container_fields}{pod_fields}"
    )
}

const IMAGE: &str = "apache/rocketmq:4.9.7";
/// A container's `securityContext` that is already hardened.
const HARDENED_CONTEXT: &str = "        securityContext: {runAsUser: 3000, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, \
                    readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}\n";
const PVC_TEMPLATE: &str = "  volumeClaimTemplates:\n  - metadata: {name: store}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n";
/// Lines that the pass is expected to add, without indentation.
const SECURITY_CONTEXT: [&str; 9] = [
    "securityContext:",
    "seccompProfile:",
    "type: RuntimeDefault",
    "runAsUser: 3000",
    "runAsGroup: 3000",
    "runAsNonRoot: true",
    "allowPrivilegeEscalation: false",
    "capabilities:",
    "drop:",
];

fn expect_added(line_groups: &[&[&'static str]]) -> Expected {
    Expected::Changed { added: line_groups.concat(), removed: vec![] }
}

#[test]
fn containers_of_the_official_image_run_as_its_non_root_user() {
    let store_mount = "        volumeMounts:\n        - {name: store, mountPath: /home/rocketmq/store}\n";
    let all_paths_mounted = "        volumeMounts:\n        - {name: store, mountPath: /home/rocketmq}\n        - {name: tmp, mountPath: /tmp}\n      volumes:\n      - {name: tmp, emptyDir: {}}\n";
    check_pass(
        "security",
        vec![
            Case {
                name: "no securityContext",
                stream: broker_manifest(IMAGE, "", "").replace("mqbroker", "mqnamesrv"),
                expected: expect_added(&[&SECURITY_CONTEXT, &["- ALL"]]),
            },
            Case {
                name: "a PVC",
                stream: broker_manifest(IMAGE, store_mount, PVC_TEMPLATE),
                expected: expect_added(&[
                    &SECURITY_CONTEXT,
                    &["- ALL", "securityContext:", "fsGroup: 3000", "fsGroupChangePolicy: OnRootMismatch"],
                ]),
            },
            Case {
                name: "every written path is mounted",
                stream: broker_manifest(IMAGE, all_paths_mounted, PVC_TEMPLATE),
                expected: expect_added(&[
                    &SECURITY_CONTEXT,
                    &[
                        "- ALL",
                        "readOnlyRootFilesystem: true",
                        "securityContext:",
                        "fsGroup: 3000",
                        "fsGroupChangePolicy: OnRootMismatch",
                    ],
                ]),
            },
            Case {
                name: "another user that is not root",
                stream: broker_manifest(
                    "corp/mq:1",
                    "        securityContext: {runAsUser: 1000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}\n",
                    "",
                )
                .replace("mqbroker", "mqnamesrv"),
                expected: Expected::Changed {
                    added: vec![
                        "securityContext: {runAsUser: 1000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}, \"allowPrivilegeEscalation\": false, \"capabilities\": {\"drop\": [\"ALL\"]}}",
                    ],
                    removed: vec![
                        "securityContext: {runAsUser: 1000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}",
                    ],
                },
            },
        ],
    );
    check_pass(
        "security",
        vec![Case {
            name: "safe",
            stream: broker_manifest(IMAGE, HARDENED_CONTEXT, ""),
            expected: Expected::Unchanged,
        }],
    );
}

#[test]
fn root_privileged_and_unknown_users_are_skipped() {
    let seccomp = "seccompProfile: {type: Unconfined}";
    let root = format!(
        "        securityContext: {{runAsUser: 0, {seccomp}}}\n        volumeMounts: [{{name: store, mountPath: /data/store}}]\n"
    );
    let pod_root = format!(
        "        volumeMounts: [{{name: store, mountPath: /data/store}}]\n      securityContext: {{runAsUser: 0, {seccomp}}}\n"
    );
    let privileged = format!("        securityContext: {{privileged: true, {seccomp}}}\n");
    let unknown = format!("        securityContext: {{{seccomp}}}\n");
    check_pass(
        "security",
        vec![
            Case {
                name: "root",
                stream: broker_manifest(IMAGE, &root, PVC_TEMPLATE),
                expected: Expected::Skipped(
                    "it runs as root, and another user could not open the files that root wrote: /data/store",
                ),
            },
            Case {
                name: "root of the Pod",
                stream: broker_manifest(IMAGE, &pod_root, PVC_TEMPLATE),
                expected: Expected::Skipped("it runs as root"),
            },
            Case {
                name: "privileged",
                stream: broker_manifest(IMAGE, &privileged, ""),
                expected: Expected::Skipped("it is privileged"),
            },
            Case {
                name: "another image",
                stream: broker_manifest("corp/rocketmq:4.9.7", &unknown, ""),
                expected: Expected::Skipped("the user of image `corp/rocketmq:4.9.7` is unknown"),
            },
        ],
    );
    let added_capability = "        securityContext: {capabilities: {add: [SYS_NICE]}}\n";
    let output = run_pass("security", &broker_manifest(IMAGE, added_capability, "").replace("mqbroker", "mqnamesrv"));
    assert!(
        output.report.contains("keeps its capabilities: it sets `capabilities.add`") && !output.text.contains("drop"),
        "{}",
        output.text
    );
}

#[test]
fn the_root_file_system_stays_writable_unless_all_written_paths_are_mounted() {
    for (container, reason) in [
        ("", "no writable volume is mounted at /tmp"),
        (
            "        volumeMounts: [{name: tmp, mountPath: /tmp}]\n      volumes: [{name: tmp, emptyDir: {}}]\n",
            "no writable volume is mounted at /home/rocketmq/logs",
        ),
        (
            "        volumeMounts: [{name: all, mountPath: /tmp}, {name: all, mountPath: /home/rocketmq, readOnly: true}]\n      volumes: [{name: all, emptyDir: {}}]\n",
            "no writable volume is mounted at /home/rocketmq/logs",
        ),
        ("        env: [{name: JAVA_OPT_EXT, value: -Duser.home=/opt}]\n", "its log directory is unknown"),
    ] {
        let output = run_pass("security", &broker_manifest(IMAGE, container, ""));
        assert!(output.report.contains(reason) && !output.text.contains("readOnlyRoot"), "{reason}: {}", output.report);
    }
    let elsewhere = broker_manifest(IMAGE, "", "").replace("mqbroker]", "mqbroker, -c, /x.conf]");
    assert!(
        run_pass("security", &elsewhere)
            .report
            .contains("its write paths depend on an unknown config file: the file is inside the image")
    );
}

#[test]
fn a_pvc_shared_with_a_sidecar_gets_no_fs_group() {
    let sidecar = "        volumeMounts: [{name: store, mountPath: /home/rocketmq/store}]\n      - name: backup\n        image: backup\n        volumeMounts: [{name: store, mountPath: /store}]\n";
    let output = run_pass("security", &broker_manifest(IMAGE, sidecar, PVC_TEMPLATE));
    assert!(
        output.report.contains("fsGroup is not set: another container mounts one of the PVCs"),
        "{}",
        output.report
    );
    assert!(!output.text.contains("fsGroup"), "{}", output.text);
}
