//! Checks the rendered fields that other software relies on: OpenShift, ExternalDNS, Argo CD, proxies and Pod scripts.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::Path;
use std::process::Command;

use rmq::render::Rendered;
use rmq::yaml::{Node, Value};
use support::render::{expect_manifests, parse_object, render_only, render_valid};

fn find_object<'a>(objects: &'a [Rendered], kind: &str, name: &str) -> &'a Rendered {
    let object = objects.iter().find(|object| object.kind == kind && object.name == name);
    object.unwrap_or_else(|| panic!("no {kind}/{name}"))
}

/// Appends every mapping key in `node` to `names`, including nested keys.
fn collect_keys(node: &Node, names: &mut Vec<String>) {
    match &node.value {
        Value::Mapping(entries) => entries.iter().for_each(|entry| {
            names.push(entry.key.clone());
            collect_keys(&entry.value, names);
        }),
        Value::Sequence(items) => items.iter().for_each(|item| collect_keys(item, names)),
        _ => {}
    }
}

#[test]
fn disabling_fixed_ids_omits_user_and_group_ids() {
    let mut pods = 0;
    for path in casebook::example_files().unwrap() {
        let values = std::fs::read_to_string(&path).unwrap() + "\npodSecurity: {fixedIds: false}\n";
        let smoke_test = expect_manifests(render_only(&values, &["smoke-test".to_owned()]));
        for object in render_valid(&values).objects.iter().chain(&smoke_test.objects) {
            let mut names = Vec::new();
            collect_keys(&parse_object(&object.text), &mut names);
            let context = format!("{}, {}/{}", path.display(), object.kind, object.name);
            for name in ["runAsUser", "runAsGroup", "fsGroup"] {
                assert!(!names.iter().any(|key| key == name), "{context}: {name}");
            }
            // Pods need supplemental group 3000: only that group can read the RocketMQ directory in the image.
            let is_pod = names.iter().any(|key| key == "containers");
            assert_eq!(object.text.contains("        supplementalGroups:\n        - 3000\n"), is_pod, "{context}");
            assert_eq!(names.iter().any(|key| key == "runAsNonRoot"), is_pod, "{context}");
            pods += usize::from(is_pod);
        }
    }
    assert!(pods > 50, "{pods}");
}

#[test]
fn load_balancers_get_both_external_dns_annotations() {
    let default = "external: {type: loadBalancer, domain: mq.example.com}\n";
    let overridden = "external:\n  type: loadBalancer\n  domain: mq.example.com\n  loadBalancer:\n    annotations:\n      external-dns.alpha.kubernetes.io/hostname: all.example.com\n";
    for (values, expected) in [(default, "rocketmq-broker-0.mq.example.com"), (overridden, "all.example.com")] {
        let manifests = render_valid(values);
        let service = parse_object(&find_object(&manifests.objects, "Service", "rocketmq-broker-0").text);
        let annotations = service.get("metadata").and_then(|meta| meta.get("annotations")).unwrap();
        for prefix in ["external-dns.kubernetes.io", "external-dns.alpha.kubernetes.io"] {
            let name = annotations.get(&format!("{prefix}/hostname")).and_then(Node::as_str);
            assert_eq!(name, Some(expected), "{prefix}");
        }
    }
}

#[test]
fn argo_cd_needs_confirmation_to_prune_brokers() {
    // Returns the StatefulSet's Argo CD sync options. Also asserts that its Pod template has no Argo CD annotation.
    let sync_options = |values: &str, set: &str| {
        let manifests = render_valid(values);
        let object = parse_object(&find_object(&manifests.objects, "StatefulSet", set).text);
        let template = object.get("spec").and_then(|spec| spec.get("template")).unwrap();
        let mut names = Vec::new();
        collect_keys(template, &mut names);
        assert!(!names.iter().any(|name| name.starts_with("argocd")), "{set} would restart its Pods");
        let annotations = object.get("metadata").and_then(|meta| meta.get("annotations"))?;
        annotations.get("argocd.argoproj.io/sync-options").and_then(Node::as_str).map(str::to_owned)
    };
    let overridden = "broker: {annotations: {argocd.argoproj.io/sync-options: Prune=false}}\n";
    assert_eq!(sync_options("broker: {groups: 2}\n", "rocketmq-broker-g1").as_deref(), Some("Prune=confirm"));
    assert_eq!(sync_options(overridden, "rocketmq-broker").as_deref(), Some("Prune=false"));
    assert_eq!(sync_options("", "rocketmq-controller"), None);
}

#[test]
fn gitops_tools_keep_volumes_and_prune_jars_last() {
    let annotation = |metadata: &Node, key: &str| {
        metadata.get("metadata")?.get("annotations")?.get(key)?.as_str().map(str::to_owned)
    };
    let storage = "namesrv: {persistence: {enabled: true}}\nbroker: {groups: 2, persistence: {type: local}}\n\
        nodes: [{name: a}, {name: b}, {name: c}]\nacl: {enabled: true, adminSecret: admin}\n";
    for (values, is_protected, common) in [
        ("", true, ""),
        ("protectClaims: null", true, ""),
        ("protectClaims: false", false, ""),
        ("commonAnnotations: {argocd.argoproj.io/sync-options: Validate=false}", true, "Validate=false,"),
    ] {
        let (mut claims, mut volumes, mut jars) = (0, 0, 0);
        for rendered in render_valid(&format!("{storage}{values}")).objects {
            let object = parse_object(&rendered.text);
            let options = annotation(&object, "argocd.argoproj.io/sync-options");
            let templates = object.get("spec").and_then(|spec| spec.get("volumeClaimTemplates"));
            for claim in templates.and_then(Node::as_sequence).into_iter().flatten() {
                claims += 1;
                let argo_cd = annotation(claim, "argocd.argoproj.io/sync-options");
                let flux = annotation(claim, "kustomize.toolkit.fluxcd.io/prune");
                assert_eq!(argo_cd.as_deref(), is_protected.then_some("Prune=false,Delete=false"));
                assert_eq!(flux.as_deref(), is_protected.then_some("disabled"));
            }
            if rendered.kind == "PersistentVolume" {
                volumes += 1;
                assert_eq!(options, Some(format!("{common}Prune=false,Delete=false")));
                assert_eq!(annotation(&object, "kustomize.toolkit.fluxcd.io/prune").as_deref(), Some("disabled"));
            } else if object.get("binaryData").is_some() {
                jars += 1;
                assert_eq!(options, Some(format!("{common}PruneLast=true")));
                assert_eq!(annotation(&object, "helm.sh/resource-policy").as_deref(), Some("keep"));
                assert_eq!(annotation(&object, "kustomize.toolkit.fluxcd.io/prune").as_deref(), Some("disabled"));
            }
        }
        assert_eq!((claims, volumes, jars), (4, 9, 3), "{values}");
    }
}

#[test]
fn proxies_use_the_max_message_size_of_the_brokers() {
    for (config, expected) in [
        ("", None),
        ("broker: {config: {maxMessageSize: 8388608}}\n", Some("8388608")),
        ("broker: {config: {maxMessageSize: 5000000}, configUnchecked: {maxMessageSize: 9000000}}\n", Some("9000000")),
    ] {
        let manifests = render_valid(&format!("proxy: {{enabled: true}}\n{config}"));
        let text = &find_object(&manifests.objects, "ConfigMap", "rocketmq-proxy-config-v2-acl").text;
        let line = text.lines().find_map(|line| line.trim().strip_prefix("\"maxMessageSize\": "));
        assert_eq!(line.map(|value| value.trim_end_matches(',')), expected);
    }
}

/// Runs the Pod's startup script, with its directories moved below a temporary directory.
#[test]
#[cfg(unix)]
fn config_lines_from_a_secret_follow_those_from_the_config_map() {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("config-secret");
    let mut script = include_str!("../templates/config-secret.sh").to_owned();
    for path in ["/run/rocketmq", "/etc/rocketmq", "/secrets"] {
        std::fs::create_dir_all(dir.join(path.trim_start_matches('/'))).unwrap();
        script = script.replace(path, &format!("{}{path}", dir.display()));
    }
    std::fs::write(dir.join("etc/rocketmq/mq-broker-0.conf"), "listenPort=10911\nauditUser=a\n").unwrap();
    std::fs::write(dir.join("secrets/broker.conf"), "auditPassword=$HOME \\ x").unwrap();
    // Run the script twice: a restarted container finds the files that its first run wrote.
    for _ in 0..2 {
        let run = Command::new("bash").args(["-c", &script]).env("POD_NAME", "mq-broker-0").output().unwrap();
        assert!(run.status.success(), "{run:?}");
        let joined = std::fs::read_to_string(dir.join("run/rocketmq/mq-broker-0.conf")).unwrap();
        assert_eq!(joined, "listenPort=10911\nauditUser=a\nauditPassword=$HOME \\ x");
    }
}

#[test]
fn need_wait_for_service_is_set_only_for_versions_where_it_works() {
    for (version, waits) in [("5.2.0", false), ("5.3.1", false), ("5.5.0", true)] {
        let rendered = render_valid(&format!("version: {version}\nacl: {{enabled: false}}"));
        let config = find_object(&rendered.objects, "ConfigMap", "rocketmq-namesrv-config");
        assert_eq!(config.text.contains("needWaitForService=true"), waits, "{version}");
    }
}

#[test]
fn default_memory_requests_cover_the_jvm() {
    for (values, workload, expected) in [
        ("{}", "rocketmq-namesrv", Some("384Mi")),
        ("{}", "rocketmq-controller", Some("384Mi")),
        ("{}", "rocketmq-broker", Some("2151Mi")),
        ("{}", "rocketmq-console", Some("1280Mi")),
        ("proxy: {enabled: true, jvm: {heap: 2Gi}}", "rocketmq-proxy", Some("2458Mi")),
        ("namesrv: {jvm: {heap: 96Mi}}", "rocketmq-namesrv", Some("256Mi")),
        ("namesrv: {resources: {limits: {memory: 350Mi}}}", "rocketmq-namesrv", Some("350Mi")),
        ("namesrv: {resources: {requests: {memory: 256Mi}}}", "rocketmq-namesrv", Some("256Mi")),
        ("namesrv: {resources: {requests: {memory: null}}}", "rocketmq-namesrv", None),
    ] {
        let objects = render_valid(values).objects;
        let is_workload = |kind: &str| matches!(kind, "StatefulSet" | "Deployment");
        let rendered = objects.iter().find(|object| object.name == workload && is_workload(object.kind)).unwrap();
        let object = serde_json::to_value(parse_object(&rendered.text)).unwrap();
        let request = &object["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]["memory"];
        assert_eq!(request.as_str(), expected, "{workload} with {values}");
    }
}
