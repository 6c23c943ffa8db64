//! `rmq post-render`: streams, reports and failures.

use support::TempDir;

use crate::rmq;

const CLUSTER_DOCUMENT: &str = "\
apiVersion: rmq.dev/v1alpha1
kind: RocketMQCluster
metadata:
  name: mq
  namespace: prod
  labels: {helm.sh/chart: rocketmq-0.1.0, app.kubernetes.io/managed-by: Helm}
spec:
  broker: {groups: 2}
";
const WEB_DEPLOYMENT: &str = "\
# nothing of ours
apiVersion: apps/v1
kind: Deployment
metadata:   {name: web}  # kept
spec:
  template:
    spec:
      containers:
        - name: web
          image:   nginx:1.27   # pinned
";
const INVALID_YAML: &str = "kind: Service\nmetadata: {name: a\n";

/// Joins documents as Helm does, each with a `---` separator and a `# Source:` comment.
fn helm_stream(documents: &[&str]) -> String {
    documents.iter().flat_map(|document| ["---\n# Source: mq/templates/x.yaml\n", document]).collect()
}

#[test]
fn a_third_party_stream_keeps_every_byte() {
    for text in [WEB_DEPLOYMENT, INVALID_YAML, "kind: \"\r\n  b\"\r\n---x\r\n", "\u{feff}kind: b", "{\"kind\": 1}{}"] {
        assert_eq!(rmq(["post-render"]).stdin(text).run().success(), text);
    }
    let bytes = b"kind: \xff\n";
    let dir = TempDir::new().with_file("in.yaml", bytes);
    let output = rmq(["post-render", "in.yaml", "--message-format", "json"]).current_dir(dir.path());
    assert_eq!(output.run_bytes(), (0, bytes.to_vec()));
    let dir = dir.with_file("config.yaml", "images: {registry: registry.example:5000}\n");
    let call = ["post-render", "in.yaml", "--config", "config.yaml"];
    // With a mirror registry, `rmq` must read every document, so invalid UTF-8 is an error (RMQ006).
    let stderr = rmq(call).current_dir(dir.path()).run().failure();
    assert!(stderr.contains("RMQ006"), "the input may contain an image: {stderr}");
}

#[test]
fn a_cluster_expands_as_in_render_and_other_documents_are_unchanged() {
    let (before, after) = (helm_stream(&[WEB_DEPLOYMENT]), helm_stream(&[WEB_DEPLOYMENT]));
    let text = rmq(["post-render"]).stdin(before.clone() + &helm_stream(&[CLUSTER_DOCUMENT]) + &after).run().success();
    let expanded_cluster = text.strip_prefix(&before).and_then(|text| text.strip_suffix(&after)).expect("both kept");
    let values = TempDir::new().with_file("values.yaml", "broker: {groups: 2}\n");
    let rendered = rmq(["render", "mq", "-n", "prod", "-f", "values.yaml"]).current_dir(values.path()).run().success();
    // Normalize the expected differences: the Helm labels, and the template names in the `# Source:` comments.
    let normalize_line = |line: &str| {
        let line = if line.starts_with("# Source: ") { "# Source: mq/templates/x.yaml" } else { line };
        format!("{line}\n")
    };
    let managed_by_rmq = expanded_cluster.replace("managed-by: Helm", "managed-by: rmq");
    let actual: String =
        managed_by_rmq.lines().filter(|line| !line.contains("helm.sh/chart")).map(normalize_line).collect();
    let expected: String = rendered.lines().map(normalize_line).collect();
    assert_eq!(actual, expected);
}

/// The sentinel is an object of an unknown kind. It makes Helm fail if the post-renderer does not run.
#[test]
fn the_sentinel_document_is_removed() {
    let sentinel = "apiVersion: rmq.dev/v1alpha1\nkind: InstallWithRmqPostRenderer\nmetadata: {name: x}\n";
    let text = rmq(["post-render"]).stdin(helm_stream(&[WEB_DEPLOYMENT, sentinel, WEB_DEPLOYMENT])).run().success();
    assert_eq!(text, helm_stream(&[WEB_DEPLOYMENT, WEB_DEPLOYMENT]));
}

#[test]
fn post_rendering_is_idempotent() {
    let config = "images: {registry: mirror.local, pullSecrets: [regcred]}\n";
    let dir = TempDir::new().with_file("config.yaml", config);
    let call = |text: String| {
        let args = ["post-render", "--config", "config.yaml"];
        rmq(args).current_dir(dir.path()).stdin(text).run().success()
    };
    let once = call(helm_stream(&[WEB_DEPLOYMENT, CLUSTER_DOCUMENT]));
    assert!(once.contains("          image:   mirror.local/nginx:1.27   # pinned\n"), "{once}");
    assert!(once.contains("metadata:   {name: web}  # kept\n"), "{once}");
    assert_eq!(call(once.clone()), once);
}

#[test]
fn crlf_is_kept_and_used_for_new_lines() {
    let dir = TempDir::new().with_file("config.yaml", "images: {pullSecrets: [regcred]}\n");
    let text = helm_stream(&[WEB_DEPLOYMENT]).replace('\n', "\r\n");
    let args = ["post-render", "--config", "config.yaml"];
    let stdout = rmq(args).current_dir(dir.path()).stdin(text.clone()).run().success();
    assert_eq!(stdout, text + "      imagePullSecrets:\r\n      - name: \"regcred\"\r\n".replace('"', "").as_str());
    let cluster = rmq(["post-render"]).stdin(CLUSTER_DOCUMENT.replace('\n', "\r\n")).run().success();
    assert!(cluster.lines().count() > 100 && cluster.split('\n').all(|line| line.is_empty() || line.ends_with('\r')));
}

/// Only Helm 4 adds the `postrender-filename` annotation, so the annotation tells `rmq` which Helm is running.
#[test]
fn in_helm_4_the_smoke_test_becomes_a_hook_unless_the_chart_has_one() {
    let annotated = CLUSTER_DOCUMENT
        .replace("spec:", "  annotations: {postrenderer.helm.sh/postrender-filename: mq/templates/c.yaml}\nspec:");
    let hook = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: test\n  annotations:\n    helm.sh/hook: test\n    \
                postrenderer.helm.sh/postrender-filename: mq/templates/tests/t.yaml\n";
    let count = |text: &str, needle: &str| text.matches(needle).count();
    let jobs_and_hooks = |text: &str| (count(text, "name: smoke-test\n"), count(text, "helm.sh/hook: test\n"));

    let alone = rmq(["post-render"]).stdin(helm_stream(&[&annotated])).run().success();
    assert_eq!(jobs_and_hooks(&alone), (1, 1), "{alone}");
    assert_eq!(count(&alone, "postrender-filename: mq/templates/c.yaml\n"), count(&alone, "\nkind: "));

    let with_chart_hook = rmq(["post-render"]).stdin(helm_stream(&[hook, &annotated])).run().success();
    assert_eq!(jobs_and_hooks(&with_chart_hook), (0, 1), "{with_chart_hook}");

    // A subchart's hook does not replace the smoke test.
    let subchart_hook = hook.replace("mq/templates/", "mq/charts/other/templates/");
    let with_subchart_hook = rmq(["post-render"]).stdin(helm_stream(&[&subchart_hook, &annotated])).run().success();
    assert_eq!(jobs_and_hooks(&with_subchart_hook), (1, 2), "{with_subchart_hook}");

    let helm_3 = rmq(["post-render"]).stdin(helm_stream(&[CLUSTER_DOCUMENT])).run().success();
    assert_eq!(count(&helm_3, "name: smoke-test\n"), 0);
}

#[test]
fn the_hook_has_the_same_delete_policy_as_the_chart() {
    let chart = include_str!("../../charts/rocketmq/templates/tests/smoke-test.yaml");
    let (_, after_annotation_key) = chart.split_once("\"helm.sh/hook-delete-policy\" \"").unwrap();
    let (policy, _) = after_annotation_key.split_once('"').unwrap();
    assert!(policy.contains("before-hook-creation"), "{policy}");
    let annotated = CLUSTER_DOCUMENT
        .replace("spec:", "  annotations: {postrenderer.helm.sh/postrender-filename: mq/templates/c.yaml}\nspec:");
    let stdout = rmq(["post-render"]).stdin(annotated).run().success();
    let job = stdout.split("\n---\n").find(|document| document.contains("name: smoke-test\n")).unwrap();
    assert!(job.contains(&format!("    helm.sh/hook-delete-policy: \"{policy}\"\n")), "{job}");
    assert_eq!(stdout.matches("hook-delete-policy").count(), 1);
}

/// Only Helm 4 adds the `postrender-filename` annotation, so the annotation tells `rmq` which Helm is running.
#[test]
fn source_comments_are_omitted_for_helm_4() {
    let annotated = CLUSTER_DOCUMENT
        .replace("spec:", "  annotations: {postrenderer.helm.sh/postrender-filename: mq/templates/c.yaml}\nspec:");
    let stdout = rmq(["post-render"]).stdin(annotated).run().success();
    assert!(stdout.contains("kind: StatefulSet") && !stdout.contains("# Source:"), "{stdout}");
}

#[test]
fn persistent_volumes_get_the_helm_keep_policy() {
    let local = "  broker: {persistence: {type: local}}\n  nodes:\n  - {name: a}\n  - {name: b}\n  - {name: c}\n";
    let cluster = CLUSTER_DOCUMENT.replace("  broker: {groups: 2}\n", local);
    let count = |text: &str, needle: &str| text.matches(needle).count();
    let kept = rmq(["post-render"]).stdin(cluster.as_str()).run().success();
    let policies = count(&kept, "\n    helm.sh/resource-policy: keep\n");
    // One volume for each of the three replicas in two broker groups. The three jars and the brokers' config always have the policy.
    assert_eq!((count(&kept, "kind: PersistentVolume\n"), policies), (6, 10), "{kept}");
    let without_helm = rmq(["post-render"]).stdin(cluster.replace(": Helm", ": rmq")).run().success();
    assert_eq!(count(&without_helm, "resource-policy"), 4);
}

#[test]
fn an_invalid_third_party_document_passes_with_a_warning() {
    let output = rmq(["post-render"]).stdin(helm_stream(&[INVALID_YAML, CLUSTER_DOCUMENT])).run();
    assert!(output.stdout.starts_with(&helm_stream(&[INVALID_YAML])), "{}", output.stdout);
    assert!(output.stderr.contains("warning[RMQ001]") && output.stderr.contains("<stdin>:4:"), "{}", output.stderr);
    assert_eq!(output.code, 0);
}

#[test]
fn a_failure_prints_no_manifests_and_is_in_the_report() {
    let broken_cluster = CLUSTER_DOCUMENT.replace("{groups: 2}", "{groups: 2");
    let misspelt_key = CLUSTER_DOCUMENT.replace("groups", "grops");
    let misspelt_kind = CLUSTER_DOCUMENT.replace("kind: RocketMQCluster", "kind: RocketMQCluser");
    let unknown_api_version = CLUSTER_DOCUMENT.replace("v1alpha1", "v2");
    for (text, code) in [
        (helm_stream(&[WEB_DEPLOYMENT, &misspelt_key]), "RMQ010"),
        (helm_stream(&[WEB_DEPLOYMENT, &broken_cluster]), "RMQ001"),
        (helm_stream(&[&misspelt_kind]), "RMQ008"),
        (helm_stream(&[&unknown_api_version]), "RMQ008"),
        (CLUSTER_DOCUMENT.to_owned() + "---x\n", "RMQ001"),
        (
            format!("apiVersion: v1\nkind: List\nitems:\n- {}", CLUSTER_DOCUMENT.trim_end().replace('\n', "\n  ")),
            "RMQ008",
        ),
    ] {
        for format in ["text", "json"] {
            let dir = TempDir::new();
            let args = ["post-render", "--report", "report", "--report-format", format];
            let stderr = rmq(args).current_dir(dir.path()).stdin(text.clone()).run().failure();
            assert!(stderr.contains(code) && stderr.contains("<stdin>:"), "{stderr}");
            assert!(dir.read("report").contains(code), "{}", dir.read("report"));
        }
    }
}

#[test]
fn rmq_report_env_var_sets_the_report_path() {
    let dir = TempDir::new();
    let call = rmq(["post-render"]).current_dir(dir.path()).env("RMQ_REPORT", "report.txt");
    call.stdin(helm_stream(&[CLUSTER_DOCUMENT])).run().success();
    let report = dir.read("report.txt");
    assert!(report.starts_with("expanded RocketMQCluster prod/mq (mq/templates/x.yaml): "), "{report}");
    let unwritable = rmq(["post-render", "--report", "no/such/folder"]).current_dir(dir.path());
    assert!(unwritable.stdin(CLUSTER_DOCUMENT).run().failure().contains("cannot write `no/such/folder`"));
}

#[test]
fn config_errors_name_the_config_file() {
    for (config, expected) in [
        ("image: {}", "RMQ010"),
        ("passes: [images]", "the name of a hardening pass"),
        ("passes: [placment]", "the name of a hardening pass"),
        ("images: {digests: {\"nginx:1\": sha256:1}}", "a digest"),
        ("kind: ConfigMap", "RMQ008"),
        ("[]", "RMQ004"),
        ("a: [", "RMQ001"),
    ] {
        let dir = TempDir::new().with_file("config.yaml", config);
        let call = rmq(["post-render", "--config", "config.yaml"]).current_dir(dir.path());
        let stderr = call.stdin(WEB_DEPLOYMENT).run().failure();
        assert!(stderr.contains(expected) && stderr.contains("config.yaml:1:"), "{config}: {stderr}");
    }
}

#[test]
fn the_config_may_be_wrapped_in_a_post_render_config_object() {
    let wrapped = "apiVersion: rmq.dev/v1alpha1\nkind: PostRenderConfig\nspec: {images: {registry: mirror.local}}\n";
    let dir = TempDir::new().with_file("config.yaml", wrapped);
    let call = rmq(["post-render", "--config", "config.yaml"]).current_dir(dir.path());
    assert!(call.stdin(WEB_DEPLOYMENT).run().success().contains("mirror.local/nginx:1.27"));
}

#[test]
fn no_error_message_leaks_a_secret() {
    let secret = "apiVersion: v1\nkind: Secret\nstringData: {a: m4rk3r-s3cr3t\nrocketmq: [\n";
    let cluster =
        CLUSTER_DOCUMENT.replace("{groups: 2}", "{groups: 2, configUnchecked: {adminPassword: m4rk3r-s3cr3t}, x: 1}");
    for text in [helm_stream(&[secret]), helm_stream(&[&cluster]), helm_stream(&["m4rk3r-s3cr3t: rocketmq: 1\n"])] {
        for format in ["text", "concise", "json"] {
            let args = ["post-render", "--message-format", format, "--report", "-"];
            let output = rmq(args).stdin(text.clone()).run();
            assert!(output.code == 2 && !output.transcript().contains("m4rk3r-s3cr3t"), "{}", output.transcript());
        }
    }
}

#[test]
fn the_report_lists_discovered_components_with_their_evidence() {
    let broker = "kind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: b\n    image: apache/rocketmq:4.9.7\n    command: [sh, mqbroker]\n";
    let dir = TempDir::new();
    let call = |format: &str| {
        let args = ["post-render", "--report", "report", "--report-format", format];
        rmq(args).current_dir(dir.path()).stdin(broker).run().success();
        dir.read("report")
    };
    let text = call("text");
    let expected = "found broker: Pod a, container b, because its command runs `mqbroker` (line 7), its image is \
                `apache/rocketmq:4.9.7` (line 6)\n<stdin>:2:18: error[RMQ601]";
    assert!(text.starts_with(expected) && text.ends_with("\nno changes were made\n"), "{text}");
    let json = call("json");
    assert!(json.contains("\"version\": \"4.9.7\"") && json.contains("\"sign\": \"command\""), "{json}");
}

#[test]
fn input_without_objects_is_an_error_without_allow_empty() {
    for text in ["", "\n", "---\n", "\u{feff}", "---\r\n# nothing\r\n--- # x\n...\n"] {
        let stderr = rmq(["post-render"]).stdin(text).run().failure();
        assert!(stderr.contains("RMQ028") && stderr.contains("--allow-empty"), "{stderr}");
        assert_eq!(rmq(["post-render", "--allow-empty"]).stdin(text).run().success(), text);
    }
    let dir = TempDir::new().with_file("config.yaml", "allowEmpty: true\n");
    rmq(["post-render", "--config", "config.yaml"]).current_dir(dir.path()).stdin("").run().success();
}

#[test]
fn two_clusters_cannot_share_a_name_or_a_node_port() {
    let from_template = |template: &str, text: &str| format!("---\n# Source: shop/templates/{template}\n{text}");
    let node = |number: u8| format!("{{name: node{number}, address: 10.0.0.{number}}}");
    let nodes = [1, 2, 3].map(node).join(", ");
    let with_node_ports = format!("{CLUSTER_DOCUMENT}  nodes: [{nodes}]\n  external: {{type: nodePort}}\n");
    let renamed = |text: &str| text.replace("name: mq", "name: b");
    for (first, second, message) in [
        (CLUSTER_DOCUMENT.to_owned(), CLUSTER_DOCUMENT.to_owned(), "renders ServiceAccount `mq`"),
        (with_node_ports.clone(), renamed(&with_node_ports), "uses node port 3"),
        (with_node_ports.clone(), renamed(&with_node_ports).replace("prod", "test"), "`namesrv.nodePort`"),
    ] {
        let stderr = rmq(["post-render"])
            .stdin(from_template("a.yaml", &first) + &from_template("b.yaml", &second))
            .run()
            .failure();
        for part in ["RMQ015", message, "from shop/templates/a.yaml", "from shop/templates/b.yaml"] {
            assert!(stderr.contains(part), "{part}: {stderr}");
        }
    }
    // Without node ports, a different name or a different namespace avoids the conflict.
    for second in [renamed(CLUSTER_DOCUMENT), CLUSTER_DOCUMENT.replace("prod", "test")] {
        let stream = from_template("a.yaml", CLUSTER_DOCUMENT) + &from_template("b.yaml", &second);
        rmq(["post-render"]).stdin(stream).run().success();
    }
}

#[test]
fn errors_in_a_cluster_document_name_its_template_or_location() {
    let wrong = rmq(["post-render"])
        .stdin(helm_stream(&[&CLUSTER_DOCUMENT.replace("groups: 2", "groups: no")]))
        .run()
        .failure();
    assert!(wrong.contains("the document comes from mq/templates/x.yaml"), "{wrong}");
    let truncated = rmq(["post-render"]).stdin("apiVersion: rmq.dev/v1alpha1\n").run().failure();
    assert!(truncated.contains("has no `kind`") && truncated.contains("<stdin>:1:13"), "{truncated}");
}

#[test]
fn a_document_that_kubernetes_may_reject_is_not_silently_repaired() {
    // The anchor forces `rmq` to reserialize the document, which would silently drop the line with the tab.
    let stream = "kind: Pod\nspec: &s\n  containers:\n  - name: a\n    image: a\n\t\nx: {<<: *s}\n";
    let dir = TempDir::new().with_file("config.yaml", "images: {registry: registry.example:5000}\n");
    let call = ["post-render", "--config", "config.yaml"];
    rmq(call).current_dir(dir.path()).stdin(stream.replace('\t', "")).run().success();
    let stderr = rmq(call).current_dir(dir.path()).stdin(stream).run().failure();
    assert!(stderr.contains("RMQ001") && stderr.contains("a tab is used instead of spaces"), "{stderr}");
}
