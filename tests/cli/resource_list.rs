//! `rmq post-render` as a KRM function for kustomize and kpt: a `ResourceList` on stdin.

use std::path::Path;

use serde::Deserialize;
use support::TempDir;

use crate::rmq;

const LIST_HEADER: &str = "\
apiVersion: config.kubernetes.io/v1
kind: ResourceList
# about the items
items:
";
const WEB_ITEM: &str = "\
# about web
- apiVersion: apps/v1
  kind: Deployment   # kept
  metadata:
    name: web
    annotations:
      internal.config.kubernetes.io/path: 'web.yaml'
      internal.config.kubernetes.io/index: '1'
  spec: {template: {spec: {containers: [{name: web, image: nginx:1.27}]}}}  # pinned
";
const CLUSTER_ITEM: &str = "\
# about mq
- apiVersion: rmq.dev/v1alpha1
  kind: RocketMQCluster
  metadata:
    name: mq
    annotations:
      internal.config.kubernetes.io/path: 'mq.yaml'
      kustomize.config.k8s.io/id: 'x'
      example.com/team: a
  spec: {console: {enabled: false}}
";
/// An object of an unknown kind that `post-render` removes. It makes the installation fail if `rmq` does not run.
const SENTINEL_ITEM: &str =
    "- apiVersion: rmq.dev/v1alpha1\n  kind: InstallWithRmqPostRenderer\n  metadata: {name: rmq-is-missing}\n";
/// An unrelated list item with unusual formatting, which `post-render` must leave unchanged.
const LAST_ITEM: &str = "- {kind: ConfigMap, apiVersion: v1, metadata: {name: last}}   # end\n";
const FUNCTION_CONFIG: &str = "\
functionConfig:
  apiVersion: rmq.dev/v1alpha1
  kind: PostRenderConfig
  metadata: {name: c}
  spec: {images: {registry: mirror.local}}
";

/// Returns a `ResourceList` document: its header up to `items:`, followed by `parts`.
fn resource_list(parts: &[&str]) -> String {
    LIST_HEADER.to_owned() + &parts.concat()
}

/// Runs `post-render`, and returns the output before `results:` and after it.
fn post_render(text: &str) -> (String, String) {
    let printed = rmq(["post-render"]).stdin(text).run().success();
    match printed.split_once("results:\n") {
        Some((list, results)) => (list.to_owned(), results.to_owned()),
        None => (printed, String::new()),
    }
}

#[test]
fn a_list_that_needs_no_change_keeps_every_byte() {
    for text in [
        resource_list(&[WEB_ITEM, LAST_ITEM]),
        resource_list(&[WEB_ITEM]).replace('\n', "\r\n"),
        format!("{LIST_HEADER}- null\n- 1\n"),
    ] {
        assert_eq!(rmq(["post-render"]).stdin(text.as_str()).run().success(), text);
    }
}

#[test]
fn expanding_a_cluster_leaves_other_items_unchanged() {
    let (text, results) = post_render(&resource_list(&[WEB_ITEM, CLUSTER_ITEM, SENTINEL_ITEM, LAST_ITEM]));
    let after_first_item = text.strip_prefix(&resource_list(&[WEB_ITEM, "# about mq\n"])).expect("both kept");
    let generated = after_first_item.strip_suffix(LAST_ITEM).expect("both kept");
    assert!(generated.starts_with("- apiVersion: v1\n  kind: ServiceAccount\n"), "{generated}");
    // The cluster expands to 31 objects, and each inherits the user's annotation.
    assert_eq!(generated.matches("\n  kind: ").count(), 31, "{generated}");
    assert!(generated.matches("\n      example.com/team: a\n").count() >= 29, "{generated}");
    assert!(!text.contains("RocketMQCluster"));
    // Generated objects must not inherit the kustomize ID and path annotations of the `RocketMQCluster` item.
    assert!(!generated.contains("config.k8s.io") && !generated.contains("kubernetes.io/path"));
    let expected = "- message: \"expanded: 31 objects: ServiceAccount/mq, ";
    assert!(results.starts_with(expected), "{results}");
    let reference = "  resourceRef:\n    apiVersion: rmq.dev/v1alpha1\n    kind: RocketMQCluster\n    name: mq\n  \
                 file:\n    path: mq.yaml\n    index: 0\n";
    assert!(results.ends_with(reference), "{results}");
}

#[test]
fn a_list_and_a_stream_expand_to_the_same_objects() {
    let (text, _) = post_render(&resource_list(&[CLUSTER_ITEM]));
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata:\n  name: mq\n  annotations: \
                   {example.com/team: a}\nspec: {console: {enabled: false}}\n";
    let stream = rmq(["post-render"]).stdin(cluster).run().success();
    let parse_documents = |yaml: &str| -> Vec<serde_json::Value> {
        let documents = yaml.split("---\n").filter(|document| !document.trim().is_empty());
        documents.map(|document| serde_yaml::from_str(document).unwrap()).collect()
    };
    let list = parse_documents(&text).remove(0);
    assert_eq!(list["items"], serde_json::Value::Array(parse_documents(&stream)));
}

#[test]
fn passes_follow_the_function_config_and_are_idempotent() {
    let (text, results) = post_render(&resource_list(&[WEB_ITEM, CLUSTER_ITEM, FUNCTION_CONFIG]));
    assert!(
        text.starts_with(&resource_list(&[&WEB_ITEM.replace("nginx:1.27", "\"mirror.local/nginx:1.27\"")])),
        "{text}"
    );
    assert!(text.ends_with(FUNCTION_CONFIG) && text.contains("image: mirror.local/apache/rocketmq:"), "{text}");
    let web = "- message: \"changed by pass images: \\\"nginx:1.27\\\" -> \\\"mirror.local/nginx:1.27\\\"; \
               rolling restart\"\n  severity: info\n  resourceRef:\n    apiVersion: apps/v1\n    \
               kind: Deployment\n    name: web\n  field:\n    path: \"spec.template.spec.containers[0].image\"\n  \
               file:\n    path: web.yaml\n    index: 1\n";
    assert!(results.ends_with(web), "{results}");
    let once = rmq(["post-render"]).stdin(resource_list(&[WEB_ITEM, CLUSTER_ITEM, FUNCTION_CONFIG])).run().success();
    assert_eq!(rmq(["post-render"]).stdin(once.as_str()).run().success(), once);
}

/// Returns the objects of a stream, or the items of a list, as sorted JSON.
fn sorted_objects(text: &str) -> Vec<String> {
    let documents = serde_yaml::Deserializer::from_str(text).map(|part| serde_json::Value::deserialize(part).unwrap());
    let mut objects: Vec<String> = documents
        .flat_map(|document| document["items"].as_array().cloned().unwrap_or_else(|| vec![document]))
        .filter(|object| !object.is_null())
        .map(|object| object.to_string())
        .collect();
    objects.sort();
    objects
}

#[test]
fn hardening_treats_list_items_like_documents() {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/streams");
    for name in ["raft-chart.yaml", "controller-5.yaml", "operator.yaml"] {
        let stream = std::fs::read_to_string(dir.join(name)).unwrap();
        let items: Vec<String> = sorted_objects(&stream).iter().map(|object| format!("- {object}\n")).collect();
        let input = LIST_HEADER.to_owned() + &items.concat();
        let expected = rmq(["post-render", "--harden"]).stdin(stream.as_str()).run().success();
        let hardened = rmq(["post-render", "--harden"]).stdin(input.as_str()).run().success();
        assert_eq!(sorted_objects(&hardened), sorted_objects(&expected), "{name}");
        for text in ["changed by pass security", "skipped by pass", "PodDisruptionBudget"] {
            assert!(hardened.contains(text), "{name}: {text}: {hardened}");
        }
        // `harden: true` in the `functionConfig` has the same effect as `--harden`.
        let config = FUNCTION_CONFIG.replace("{images: {registry: mirror.local}}", "{harden: true}");
        let configured = rmq(["post-render"]).stdin(input.clone() + &config).run().success();
        assert_eq!(configured.replace(&config, ""), hardened, "{name}");
        // Only the `security` pass runs: it adds the seccomp profile, but no anti-affinity.
        let security_config = FUNCTION_CONFIG.replace("{images: {registry: mirror.local}}", "{passes: [security]}");
        let single_pass = rmq(["post-render"]).stdin(input + &security_config).run().success();
        assert!(
            single_pass.contains("seccompProfile") && !single_pass.contains("podAntiAffinity: {req"),
            "{name}: {single_pass}"
        );
    }
}

#[test]
fn json_input_gives_json_output() {
    let input: serde_json::Value =
        serde_yaml::from_str(&resource_list(&[WEB_ITEM, CLUSTER_ITEM, LAST_ITEM, FUNCTION_CONFIG])).unwrap();
    let printed = rmq(["post-render"]).stdin(input.to_string()).run().success();
    let output: serde_json::Value = serde_json::from_str(&printed).expect("JSON");
    // The cluster expands to 31 objects, and the two other items are kept.
    assert_eq!(output["items"].as_array().map(Vec::len), Some(33), "{printed}");
    assert_eq!(output["results"][0]["severity"], "info");
}

#[test]
fn a_local_config_cluster_is_kept_and_its_objects_are_updated() {
    for annotation in ["config.kubernetes.io/local-config: 'true'", "config.kubernetes.io/function: '{}'"] {
        let cluster = CLUSTER_ITEM.replace("example.com/team: a", annotation);
        let (once, _) = post_render(&resource_list(&[&cluster, LAST_ITEM]));
        assert!(once.starts_with(&resource_list(&[&cluster, "- apiVersion: v1\n  kind: ServiceAccount\n"])), "{once}");
        let (twice, results) = post_render(&once);
        assert_eq!(twice, once);
        assert!(results.contains("expanded: 31 objects"), "{results}");
        // Simulate an object from an earlier run. kustomize or kpt adds the path annotation when it reads the file.
        let toolbox_name = "    name: mq-toolbox\n";
        let (before_name, after_name) = once.split_once(toolbox_name).unwrap();
        let path_annotation = "    annotations:\n      config.kubernetes.io/path: t.yaml\n";
        let annotated = [before_name, toolbox_name, &after_name.replacen("    annotations:\n", path_annotation, 1)];
        // The next run must keep the annotation, but revert this edit.
        let edited = annotated.concat().replacen("    replicas: 1\n", "    replicas: 7\n", 1);
        assert_ne!(edited, once);
        let (regenerated, _) = post_render(&edited);
        assert_eq!(regenerated.matches("name: mq-toolbox\n").count(), once.matches("name: mq-toolbox\n").count());
        assert!(
            regenerated.contains("config.kubernetes.io/path: t.yaml") && !regenerated.contains("replicas: 7"),
            "{regenerated}"
        );
    }
}

#[test]
fn a_cluster_as_function_config_is_expanded_once() {
    let function_config = CLUSTER_ITEM.replace("# about mq\n- ", "functionConfig:\n  ");
    // One expansion has three StatefulSets: the name servers, the controllers and the brokers.
    for existing_items in ["", LAST_ITEM] {
        let (text, _) = post_render(&resource_list(&[existing_items, &function_config]));
        let expected_start = resource_list(&[existing_items, "- apiVersion: v1\n  kind: ServiceAccount\n"]);
        assert!(text.starts_with(&expected_start), "{text}");
        assert_eq!(text.matches("\n  kind: StatefulSet\n").count(), 3, "{text}");
    }
    let (both, _) = post_render(&resource_list(&[CLUSTER_ITEM, &function_config]));
    assert_eq!(both.matches("\n  kind: StatefulSet\n").count(), 3, "{both}");
}

#[test]
fn a_failure_returns_the_items_with_an_error_result() {
    let invalid_cluster = CLUSTER_ITEM.replace("console", "konsole");
    let inner = CLUSTER_ITEM.replace("# about mq\n", "").replace('\n', "\n  ");
    let cluster_in_nested_list = format!("- apiVersion: v1\n  kind: List\n  items:\n  {}\n", inner.trim_end());
    let (misspelt_config, config_of_unknown_kind) =
        (FUNCTION_CONFIG.replace("registry", "registri"), FUNCTION_CONFIG.replace("PostRenderConfig", "Foo"));
    let config_map_as_config = "functionConfig: {apiVersion: v1, kind: ConfigMap, data: {harden: 'true'}}\n";
    // An empty `field` means that the field path of the result is not checked.
    for (parts, code, field) in [
        (&[WEB_ITEM, &invalid_cluster, LAST_ITEM][..], "RMQ010", "spec.konsole"),
        (&[&cluster_in_nested_list], "RMQ008", ""),
        (&[SENTINEL_ITEM, &invalid_cluster, FUNCTION_CONFIG], "RMQ010", "spec.konsole"),
        (&[WEB_ITEM, &misspelt_config], "RMQ010", "spec.images.registri"),
        (&[WEB_ITEM, &config_of_unknown_kind], "RMQ008", "functionConfig"),
        (&[WEB_ITEM, config_map_as_config], "RMQ008", ""),
    ] {
        let text = resource_list(parts);
        let output = rmq(["post-render"]).stdin(text.as_str()).run();
        let results = output.stdout.strip_prefix(&text).unwrap_or_else(|| panic!("{}", output.transcript()));
        assert!(output.code == 2 && output.stderr.contains(code), "{}", output.transcript());
        assert!(results.starts_with("results:\n- message: ") && results.contains("  severity: error\n"), "{results}");
        assert!(results.contains(&format!("    code: {code}\n")), "{results}");
        assert!(field.is_empty() || results.contains(&format!("    path: {field}\n")), "{results}");
    }
}

#[test]
fn a_list_with_invalid_yaml_is_rejected() {
    let broken = resource_list(&[CLUSTER_ITEM, "  - a: [\n"]);
    assert!(rmq(["post-render"]).stdin(broken).run().failure().contains("RMQ001"));
}

#[test]
fn warnings_are_included_in_the_results() {
    let warned = CLUSTER_ITEM.replace("{console: {enabled: false}}", "{namesrv: {replicas: 1}}");
    let (_, results) = post_render(&resource_list(&[&warned]));
    assert!(results.contains("  severity: warning\n") && results.contains("expanded: "), "{results}");
}

#[test]
fn a_config_file_must_match_the_function_config() {
    let dir = TempDir::new()
        .with_file("same.yaml", "images: {registry: mirror.local}\n")
        .with_file("other.yaml", "images: {registry: other.local}\n");
    let run = |file: &str| {
        let args = ["post-render", "--config", file];
        rmq(args).current_dir(dir.path()).stdin(resource_list(&[WEB_ITEM, FUNCTION_CONFIG])).run()
    };
    assert!(run("same.yaml").success().contains("mirror.local/nginx"));
    let other = run("other.yaml");
    assert!(
        other.code == 2 && other.stderr.contains("RMQ015") && other.stdout.contains("RMQ015"),
        "{}",
        other.transcript()
    );
}

#[test]
fn a_list_that_cannot_be_edited_in_place_is_reserialized_and_reported() {
    let with_anchor = WEB_ITEM.replace("containers: [{", "containers: [&web {");
    let with_alias = LAST_ITEM.replace("last}", "last}, x: *web");
    let (text, results) = post_render(&resource_list(&[&with_anchor, &with_alias, FUNCTION_CONFIG]));
    // The container's image is mirrored. The alias `x` is expanded to a copy that keeps the original image.
    assert!(text.contains("image: mirror.local/nginx:1.27") && text.contains("image: nginx:1.27"), "{text}");
    assert!(
        results.contains("reformatted and its comments are lost: the field uses a YAML anchor or alias"),
        "{results}"
    );
}

#[test]
fn no_result_leaks_a_secret() {
    let secret = CLUSTER_ITEM
        .replace("{console: {enabled: false}}", "{console: {auth: {password: m4rk3r}}, broker: {x: m4rk3r}}");
    let secret =
        secret.replace("broker: {x: m4rk3r}", "broker: {configUnchecked: {adminPassword: m4rk3r, brokerName: a}}");
    for format in ["text", "concise", "json"] {
        let args = ["post-render", "--message-format", format, "--report", "-"];
        let output = rmq(args).stdin(resource_list(&[&secret])).run();
        let (items, results) = output.stdout.split_once("results:\n").expect("results");
        assert!(output.code == 2 && items == resource_list(&[&secret]), "{}", output.transcript());
        assert!(!results.contains("m4rk3r") && !output.stderr.contains("m4rk3r"), "{}", output.transcript());
    }
}
