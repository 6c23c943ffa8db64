//! `status --live` and `plan --live`, with a script in place of kubectl. The e2e scenario `readme` uses a real cluster.

#![cfg(unix)]

use serde_json::{Value, json};
use support::{Invocation, TempDir};

use crate::rmq;

const SNAPSHOT: &str = "tests/data/status/master-killed.json";

/// Returns the working directory of tests/tools/kubectl/kubectl, for a namespace with these Pods.
pub(super) fn cluster(pods: &[(&str, &str, &str)]) -> TempDir {
    let mut items: Vec<Value> = Vec::new();
    for (cluster, component, phase) in pods {
        let labels = json!({"app.kubernetes.io/instance": cluster, "app.kubernetes.io/component": component});
        let metadata = json!({"name": format!("{cluster}-{component}-{}", items.len()), "labels": labels});
        items.push(json!({"metadata": metadata, "status": {"phase": phase}}));
    }
    TempDir::new()
        .with_file("pods.json", json!({"items": items}).to_string())
        .with_file("snapshot.json", std::fs::read(SNAPSHOT).unwrap())
        .with_file("values.yaml", "broker: {config: {fileReservedTime: 96}}")
        .with_file("objects.yaml", "apiVersion: v1\nitems: []\nkind: List\n")
        .with_file("calls", "")
}

/// Like `cluster`, for the namespace `mq` with the objects of these clusters.
fn deployed(names: &[&str]) -> TempDir {
    let manifests: Vec<String> = names.iter().map(|name| rmq(["render", name, "-n", "mq"]).run().success()).collect();
    let text =
        if names.is_empty() { "apiVersion: v1\nitems: []\nkind: List\n".to_owned() } else { manifests.join("---\n") };
    cluster(&[]).with_file("objects.yaml", text.replace("\nmetadata:\n", "\nmetadata:\n  uid: a\n"))
}

/// Returns a `PATH` on which the scripted kubectl comes first.
pub(super) fn scripted_path() -> String {
    format!("{}/tests/tools/kubectl:{}", env!("CARGO_MANIFEST_DIR"), std::env::var("PATH").unwrap())
}

fn run_in(dir: &TempDir, command_line: &str) -> Invocation {
    rmq(command_line.split(' ')).current_dir(dir.path()).env("PATH", &scripted_path())
}

fn assert_fails(dir: &TempDir, command_line: &str, expected: &str) {
    let stderr = run_in(dir, command_line).run().failure();
    assert!(stderr.contains(expected), "{command_line}: {stderr}");
}

#[test]
fn status_runs_the_collector_in_the_toolbox_and_reports_like_the_pipeline() {
    let dir = cluster(&[("old", "topics", "Succeeded"), ("a", "toolbox", "Pending"), ("a", "toolbox", "Running")]);
    let live = run_in(&dir, "--context $(id);x status --live -n mq --kubeconfig=-v=9").run();
    assert_eq!(live.code, 1, "{}", live.stderr);
    assert_eq!(live.transcript(), rmq(["status", SNAPSHOT]).run().transcript());
    assert_eq!(dir.read("stdin"), rmq(["status", "--collector"]).run().success());
    let flags = "--kubeconfig=-v=9 --context=$(id);x --namespace=mq";
    let get = format!("get {flags} pods --selector=app.kubernetes.io/name=rocketmq -o json");
    let exec = format!("exec {flags} -i pod/a-toolbox-2 -c toolbox -- sh");
    let claims = format!(
        "get {flags} services,persistentvolumeclaims -o yaml --show-managed-fields \
         --selector=app.kubernetes.io/name=rocketmq"
    );
    assert_eq!(dir.read("calls"), format!("{get}\n{exec}\n{claims}\n"));
}

#[test]
fn both_commands_warn_only_if_argo_cd_tracks_an_unprotected_claim_by_label() {
    let by_label = "managedFields: [{manager: argocd-controller}]";
    let protected = "'Delete=false, Prune=false'";
    for (tracking, tracking_key, instance, options, is_exposed) in [
        (by_label, "", "a", "''", true),
        (by_label, "", "a", "Prune=false", true),
        ("managedFields: [{manager: argocd-application-controller}]", "", "a", "''", true),
        (by_label, "", "a", protected, false),
        (by_label, "", "other", "''", false),
        (by_label, "annotations: {argocd.argoproj.io/tracking-id: x}", "a", "''", false),
        ("managedFields: [{manager: kubectl}]", "", "a", "''", false),
    ] {
        let labels = |name| format!("labels: {{app.kubernetes.io/name: rocketmq, app.kubernetes.io/instance: {name}}}");
        let objects = format!(
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: a-broker-g1, {}, {tracking}, {tracking_key}}}\n\
             ---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {{name: store-a-broker-0, {}, \
             annotations: {{argocd.argoproj.io/sync-options: {options}}}}}\n",
            labels("a"),
            labels(instance)
        );
        let objects = deployed(&["a"]).read("objects.yaml") + &objects;
        let dir = cluster(&[("a", "toolbox", "Running")]).with_file("objects.yaml", objects);
        for command_line in ["status --live", "plan --live values.yaml --name a"] {
            let stderr = run_in(&dir, command_line).run().stderr;
            assert_eq!(stderr.contains("warning[RMQ069]"), is_exposed, "{command_line}, {options}: {stderr}");
        }
    }
}

#[test]
fn status_says_if_it_may_not_list_the_claims() {
    let deny = "case $2 in services*) echo 'Error from server (Forbidden): no' >&2; exit 1;; esac";
    let output = run_in(&cluster(&[("a", "toolbox", "Running")]).with_file("fault", deny), "status --live").run();
    assert!(output.stderr.contains("it is unknown whether Argo CD can delete"), "{}", output.stderr);
    assert_eq!(output.stdout, rmq(["status", SNAPSHOT]).run().stdout);
}

#[test]
fn plan_prints_the_line_that_keeps_the_claim_protection_of_a_running_cluster() {
    for (line, new_values) in [
        ("protectClaims: false", "{}"),
        ("protectClaims: false", "broker: {persistence: {size: 40Gi}}"),
        ("protectClaims: true", "protectClaims: false"),
    ] {
        let old = rmq(["render", "a", "-n", "mq", "-f", "-"]).stdin(line).run().success();
        let dir = cluster(&[])
            .with_file("objects.yaml", old.replace("\nmetadata:\n", "\nmetadata:\n  uid: a\n"))
            .with_file("old.yaml", old)
            .with_file("values.yaml", new_values);
        for command in ["plan --live values.yaml", "plan old.yaml values.yaml"] {
            let plan = run_in(&dir, command).run().stdout;
            assert!(plan.contains(&format!("Set `{line}` in your values")), "{command}, {new_values}: {plan}");
        }
    }
}

#[test]
fn status_does_not_guess_the_cluster() {
    let dir = cluster(&[("a", "toolbox", "Running"), ("b", "broker", "Running"), ("c", "toolbox", "Pending")]);
    assert_fails(&dir, "status --live", "pass `--name` with one of: a, b, c");
    assert_fails(&dir, "status --live --name d", "no RocketMQ cluster named `d`");
    assert_fails(&dir, "status --live --name b", "cluster `b` has no toolbox Pod");
    assert_fails(&dir, "status --live --name c -n mq", "describe pod c-toolbox-2");
    assert!(!dir.read("calls").contains("exec"));
    assert_fails(&cluster(&[]), "status --live", "the namespace has no cluster");
}

#[test]
fn plan_reads_no_secret_and_reports_like_the_pipeline() {
    let dir = deployed(&["orders"]);
    let expected = run_in(&dir, "plan objects.yaml --fail-on restart -- values.yaml").run();
    assert_eq!((expected.code, dir.read("calls").as_str()), (1, ""));
    for command_line in ["plan --live values.yaml --fail-on restart", "plan --fail-on restart - --live"] {
        assert_eq!(run_in(&dir, command_line).stdin(dir.read("values.yaml")).run().transcript(), expected.transcript());
    }
    assert!(dir.read("calls").lines().all(|call| call.starts_with("get ") && !call.contains("secret")));
}

#[test]
fn plan_does_not_guess_the_cluster() {
    let document =
        |metadata| format!("apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {metadata}\nspec: {{}}\n");
    let dir = deployed(&["rocketmq", "orders"])
        .with_file("named.yaml", document("{name: orders, namespace: mq}"))
        .with_file("elsewhere.yaml", document("{name: orders, namespace: shop}"));
    assert_fails(&dir, "plan --live values.yaml", "pass `--name` with one of: rocketmq, orders");
    assert_fails(&dir, "plan --live elsewhere.yaml", "pass `-n shop`");
    assert!(run_in(&dir, "plan --live values.yaml --name orders").run().success().contains("orders-broker"));
    assert_eq!(run_in(&dir, "plan --live named.yaml").run().success(), "No changes.\n");
    assert_fails(&deployed(&[]), "plan --live values.yaml", "the namespace has no cluster");
}

#[test]
fn plan_names_the_optional_kinds_that_it_may_not_list() {
    let deny_nodes = "case $2 in nodes) echo 'Error from server (Forbidden): nodes' >&2; exit 1;; esac";
    let output = run_in(&deployed(&["a"]).with_file("fault", deny_nodes), "plan --live values.yaml").run();
    assert!(output.stderr.contains("warning[RMQ066]: you may not list nodes,"), "{}", output.stderr);
    assert!(output.success().contains("a-broker"));
}

#[test]
fn a_forbidden_kind_makes_only_its_own_checks_unknown() {
    for (kind, values, is_unknown) in [
        ("cronjobs", "broker: {config: {fileReservedTime: 96}}", false),
        ("limitranges", "broker: {config: {fileReservedTime: 96}}", true),
        ("limitranges", "{}", false),
        ("networkpolicies", "{}", true),
    ] {
        let deny = format!("case $2 in *{kind}*) echo 'Error from server (Forbidden): no' >&2; exit 1;; esac");
        let dir = deployed(&["a"]).with_file("fault", deny).with_file("values.yaml", values);
        let output = run_in(&dir, "plan --live values.yaml --fail-on-unknown").run();
        assert!(output.stderr.contains(&format!("you may not list {kind}")), "{}", output.stderr);
        assert_eq!(output.code, i32::from(is_unknown), "{kind}: {}", output.transcript());
        assert!(!dir.read("calls").contains(" all,"));
    }
}

#[test]
fn output_that_is_no_list_is_not_taken_for_an_empty_namespace() {
    for fault in ["echo '<html>Log in</html>'; exit 0", "exit 0"] {
        assert_fails(&cluster(&[]).with_file("fault", fault), "plan --live values.yaml", "not a list of objects");
    }
}

#[test]
fn each_failure_of_kubectl_has_its_own_error() {
    for command in ["status --live", "plan --live values.yaml"] {
        for (fault, expected) in [
            ("echo 'Error from server (Forbidden): pods' >&2; exit 1", "API server denied access"),
            ("echo partial; echo 'connection refused' >&2; exit 1", "kubectl: connection refused"),
            ("echo 'failed: password=hunter22' >&2; exit 1", "password=***"),
            ("exit 7", "exit status: 7"),
            ("exec yes", "larger than 64 MiB"),
        ] {
            assert_fails(&cluster(&[]).with_file("fault", fault), command, expected);
        }
        let dir = cluster(&[]).with_file("fault", "exec sleep 600");
        assert_fails(&dir, &format!("{command} --timeout 1"), "did not finish within 1 s");
        let stderr = run_in(&dir, command).env("PATH", dir.path().to_str().unwrap()).run().failure();
        assert!(stderr.contains("kubectl, which is not on the PATH"), "{stderr}");
    }
}

#[test]
fn invalid_commands_do_not_run_kubectl() {
    let dir = cluster(&[]);
    for (command_line, expected) in [
        ("status -n mq", "`--namespace` needs `--live`"),
        ("plan values.yaml values.yaml --context a", "`--context` needs `--live`"),
        ("status --live snapshot.json", "cannot be combined"),
        ("status --live --context=", "`--context` is empty"),
        ("status --live --timeout 5m", "number of seconds"),
        ("plan values.yaml", "either two files"),
        ("plan --live values.yaml values.yaml", "either two files"),
        ("plan --live missing.yaml", "no such file"),
    ] {
        assert_fails(&dir, command_line, expected);
    }
    assert_eq!(dir.read("calls"), "");
}

#[test]
fn the_helm_plugin_reads_the_cluster_that_helm_selected() {
    let dir = cluster(&[]);
    let helm = || run_in(&dir, "status --live").env("HELM_PLUGIN_NAME", "rmq");
    assert!(helm().env("HELM_KUBEAPISERVER", "https://api.example").run().failure().contains("--kube-apiserver"));
    helm().env("HELM_KUBECONTEXT", "prod").env("HELM_NAMESPACE", "mq").run().failure();
    assert!(dir.read("calls").starts_with("get --context=prod --namespace=mq pods "));
}

#[test]
fn status_names_the_secret_for_which_pods_wait() {
    let pod = |component: &str, phase: &str| {
        let labels = json!({"app.kubernetes.io/instance": "a", "app.kubernetes.io/component": component});
        let metadata = json!({"name": component, "uid": component, "labels": labels});
        json!({"metadata": metadata, "spec": {"nodeName": "n"}, "status": {"phase": phase}})
    };
    let event = |uid: &str, secret: &str| {
        let message = format!("MountVolume.SetUp failed for volume \"secrets\" : secret \"{secret}\" not found");
        json!({"involvedObject": {"uid": uid}, "message": message})
    };
    for (toolbox, start) in [("Pending", "error["), ("Running", "warning[")] {
        let dir = cluster(&[])
            .with_file("pods.json", json!({"items": [pod("broker", "Pending"), pod("toolbox", toolbox)]}).to_string())
            .with_file("events.json", json!({"items": [event("broker", "a-admin"), event("gone", "b")]}).to_string());
        let stderr = run_in(&dir, "status --live").run().stderr;
        assert!(stderr.starts_with(start) && stderr.contains("that does not exist: a-admin\n"), "{stderr}");
    }
}

#[test]
fn status_names_the_repair_without_which_a_pod_cannot_start() {
    let message = "rmq-agent: cannot start without the repair ClientWrites, which makes sends wait for replication: \
                   java.lang.NoSuchMethodError: isWaitStoreMsgOK. Use another image.\n";
    let exit = json!({"terminated": {"exitCode": 1, "message": message}});
    let run = |container: &Value, toolbox: &str, command_line: &str| {
        let dir = cluster(&[("a", "proxy", "Running"), ("a", "toolbox", toolbox)]);
        let mut pods: Value = serde_json::from_str(&dir.read("pods.json")).unwrap();
        pods["items"][0]["status"]["containerStatuses"] = json!([{"ready": false, "state": {}}, container]);
        let healthy = std::fs::read("tests/data/status/healthy-controller-5.5.0.json").unwrap();
        run_in(&dir.with_file("pods.json", pods.to_string()).with_file("snapshot.json", healthy), command_line).run()
    };
    let expected = "Pod `a-proxy-0` cannot start without the repair `ClientWrites`";
    let waiting = json!({"ready": false, "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": exit});
    for container in [&waiting, &json!({"ready": false, "state": exit})] {
        let output = run(container, "Running", "status --live");
        let cause = "`java.lang.NoSuchMethodError: isWaitStoreMsgOK. Use another image.`";
        let has_all = [expected, cause, "delete the Pod"].iter().all(|text| output.stdout.contains(text));
        assert!(output.code == 1 && has_all, "{}", output.transcript());
    }
    assert!(run(&waiting, "Running", "status --live -o json").stdout.contains(expected));
    assert!(run(&waiting, "Pending", "status --live").failure().contains(expected));

    let recovered = json!({"ready": true, "state": {"running": {}}, "lastState": exit});
    let killed_later = json!({"ready": false, "state": {"terminated": {"exitCode": 137}}, "lastState": exit});
    for container in [recovered, killed_later] {
        assert!(!run(&container, "Running", "status --live").success().contains(expected));
    }
}
