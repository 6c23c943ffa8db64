//! Compares the output for every example with `tests/data/golden/`. `RMQ_BLESS=1` updates the files.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::{Path, PathBuf};

use rmq::cluster::Role;
use rmq::i18n::Language;
use rmq::k8s::schema;
use rmq::output::manifest;
use rmq::pipeline::Manifests;
use rmq::render::Rendered;
use rmq::render::install_notes::ApplyCommands;
use rmq::yaml::{self, Node};
use support::mask_agent_build;
use support::render::{expect_manifests, parse_object, render_only, render_valid};

/// The rendered output of one file in `examples/`.
struct Example {
    name: String,
    manifests: Manifests,
    /// The Job that only `--only smoke-test` renders.
    smoke_test: Manifests,
}

impl Example {
    fn manifests_yaml(&self) -> String {
        manifest::yaml(&self.manifests.objects)
    }

    fn smoke_test_yaml(&self) -> String {
        manifest::yaml(&self.smoke_test.objects)
    }
}

fn project_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn sorted_paths(dir: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(dir).unwrap_or_else(|error| panic!("{}: {error}", dir.display()));
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
}

fn render_examples() -> Vec<Example> {
    let paths = casebook::example_files().unwrap();
    assert_ne!(paths, [] as [std::path::PathBuf; 0]);
    let example = |path: &PathBuf| {
        let values = std::fs::read_to_string(path).unwrap();
        Example {
            name: path.file_stem().unwrap().to_str().unwrap().to_owned(),
            manifests: render_valid(&values),
            smoke_test: expect_manifests(render_only(&values, &["smoke-test".to_owned()])),
        }
    };
    paths.iter().map(example).collect()
}

#[test]
fn examples_match_the_golden_files() {
    let dir = project_root().join("tests/data/golden");
    let mut expected_paths = Vec::new();
    let examples = render_examples();
    let minimal = examples.iter().find(|example| example.name == "minimal").unwrap();
    for example in &examples {
        let apply_commands = ApplyCommands::piped("rmq render …");
        let next_steps = example.manifests.next_steps(&apply_commands, Language::English);
        let mut outputs = vec![("yaml", example.manifests_yaml()), ("next-steps.txt", next_steps)];
        // Most examples render the same smoke test as `minimal`, so they need no golden file for it.
        if example.name == minimal.name || example.smoke_test_yaml() != minimal.smoke_test_yaml() {
            outputs.push(("smoke-test.yaml", example.smoke_test_yaml()));
        }
        for (extension, text) in outputs {
            let path = dir.join(format!("{}.{extension}", example.name));
            casebook::assert_golden(&path, &mask_agent_build(&text));
            expected_paths.push(path);
        }
    }
    let stale: Vec<PathBuf> = sorted_paths(&dir).into_iter().filter(|path| !expected_paths.contains(path)).collect();
    assert!(stale.is_empty(), "files that no example needs: {stale:?}");
}

#[test]
fn rendering_twice_gives_the_same_bytes() {
    for (first, second) in render_examples().iter().zip(render_examples()) {
        assert_eq!(first.manifests_yaml(), second.manifests_yaml(), "{}", first.name);
        assert_eq!(first.smoke_test.objects, second.smoke_test.objects, "{}", first.name);
        assert_eq!(
            first.manifests.next_steps(&ApplyCommands::piped("rmq render …"), Language::English),
            second.manifests.next_steps(&ApplyCommands::piped("rmq render …"), Language::English),
            "{}",
            first.name
        );
    }
}

#[test]
fn the_stream_parses_back_to_the_rendered_objects() {
    for example in render_examples() {
        let stream = example.manifests_yaml();
        let chunks = yaml::split(&stream).unwrap_or_else(|error| panic!("{}: {error:?}", example.name));
        let documents: Vec<Node> =
            chunks.iter().map(|chunk| parse_object(stream.get(chunk.content.range()).unwrap())).collect();
        assert_eq!(documents.len(), example.manifests.objects.len(), "{}", example.name);
        for (document, object) in documents.iter().zip(&example.manifests.objects) {
            let string_at =
                |path: [&str; 2]| document.get(path[0]).and_then(|node| node.get(path[1])).and_then(Node::as_str);
            assert_eq!(document.get("apiVersion").and_then(Node::as_str), Some(object.api_version));
            assert_eq!(document.get("kind").and_then(Node::as_str), Some(object.kind));
            assert_eq!(string_at(["metadata", "name"]), Some(object.name.as_str()));
            assert_eq!(string_at(["metadata", "namespace"]), object.namespace.as_deref());
        }
    }
}

#[test]
fn no_object_is_duplicated() {
    for example in render_examples() {
        let mut identities: Vec<_> =
            example.manifests.objects.iter().map(|object| (object.kind, &object.namespace, &object.name)).collect();
        identities.sort();
        let count = identities.len();
        identities.dedup();
        assert_eq!(identities.len(), count, "{}", example.name);
    }
}

/// Returns an object's Argo CD sync wave. An unhealthy object blocks all later waves.
fn sync_wave(object: &Rendered) -> u32 {
    let document = parse_object(&object.text);
    let annotations = document.get("metadata").and_then(|meta| meta.get("annotations"));
    let wave =
        annotations.and_then(|annotations| annotations.get("argocd.argoproj.io/sync-wave")).and_then(Node::as_str);
    wave.map_or(0, |wave| wave.parse().unwrap())
}

/// A load balancer, Ingress or Job can stay unhealthy and block later Argo CD sync waves, so it must be in the last
/// wave. An object must not be in an earlier wave than the objects that it references.
#[test]
fn sync_waves_do_not_block_brokers_and_order_dependencies_first() {
    let mut blocking_objects = 0;
    for example in render_examples() {
        let objects: Vec<_> = example.manifests.objects.iter().chain(&example.smoke_test.objects).collect();
        let last_wave = objects.iter().map(|object| sync_wave(object)).max().unwrap();
        assert!(last_wave > 2, "{}", example.name);
        for object in &objects {
            let is_load_balancer = object.kind == "Service" && object.text.contains("\n  type: LoadBalancer\n");
            let context = format!("{}, {}/{}", example.name, object.kind, object.name);
            if object.template == "secrets-job.yaml.j2" {
                // The brokers wait for its Secrets.
                assert_eq!(sync_wave(object), 0, "{context}");
            } else if is_load_balancer || ["Ingress", "Job"].contains(&object.kind) {
                blocking_objects += 1;
                let workload =
                    objects.iter().find(|other| other.kind == "StatefulSet" && other.component == object.component);
                // A broker and its load balancer can each wait for the other, so they may share a wave.
                let shares_broker_wave = object.component.role() == Some(Role::Broker)
                    && workload.is_some_and(|workload| sync_wave(workload) == sync_wave(object));
                assert!(
                    sync_wave(object) == last_wave || shares_broker_wave,
                    "{context} blocks wave {}",
                    sync_wave(object) + 1
                );
            }
            for dependency in objects.iter().filter(|other| depends_on(object, other)) {
                let (kind, name) = (dependency.kind, &dependency.name);
                assert!(sync_wave(dependency) <= sync_wave(object), "{context} comes before {kind}/{name}");
            }
        }
    }
    assert!(blocking_objects > 10, "{blocking_objects}");
}

/// Returns whether `object` refers to `other` by name. An object with the same name does not count, because `name`
/// would also match the object's own metadata.
fn depends_on(object: &Rendered, other: &Rendered) -> bool {
    let reference_keys: &[&str] = match other.kind {
        "ConfigMap" | "ServiceAccount" | "Certificate" => &["name", "serviceName", "serviceAccountName", "secretName"],
        "Service" => &["serviceName"],
        _ => &[],
    };
    let is_referenced = reference_keys.iter().any(|key| object.text.contains(&format!(" {key}: {}\n", other.name)));
    is_referenced && other.name != object.name
}

#[test]
fn every_object_matches_its_kubernetes_schema() {
    for example in render_examples() {
        assert_eq!(example.smoke_test.objects.len(), 1);
        for object in example.manifests.objects.iter().chain(&example.smoke_test.objects) {
            // The e2e scenario `apply` checks custom resources against a real API server.
            if ["monitoring.coreos.com/", "cert-manager.io/"].iter().any(|group| object.api_version.starts_with(group))
            {
                continue;
            }
            assert!(schema::knows(object.api_version, object.kind), "{} is not checked", object.kind);
            let errors = schema::check(&parse_object(&object.text));
            assert!(errors.is_empty(), "{}, {}/{}: {errors:#?}", example.name, object.kind, object.name);
        }
    }
}

/// A line to replace in a rendered object, with the code and field path of the expected diagnostic.
struct Mutation {
    /// The kind of the object to change.
    kind: &'static str,
    /// The line to replace.
    line: &'static str,
    replacement: &'static str,
    /// The code of the expected diagnostic.
    code: &'static str,
    /// The field path of the expected diagnostic.
    path: &'static str,
}

/// Schema errors to inject. RMQ101 is an unknown field, and RMQ102 is a field of the wrong type.
const MUTATIONS: [Mutation; 5] = [
    Mutation {
        kind: "StatefulSet",
        line: "  podManagementPolicy: Parallel",
        replacement: "  podManagmentPolicy: Parallel",
        code: "RMQ101",
        path: "spec.podManagmentPolicy",
    },
    Mutation {
        kind: "StatefulSet",
        line: "  replicas: 3",
        replacement: "  replicas: three",
        code: "RMQ102",
        path: "spec.replicas",
    },
    Mutation {
        kind: "StatefulSet",
        line: "        imagePullPolicy: IfNotPresent",
        replacement: "        pullPolicy: IfNotPresent",
        code: "RMQ101",
        path: "spec.template.spec.initContainers[0].pullPolicy",
    },
    Mutation {
        kind: "Service",
        line: "  publishNotReadyAddresses: true",
        replacement: "  publishNotReadyAddresses: \"true\"",
        code: "RMQ102",
        path: "spec.publishNotReadyAddresses",
    },
    Mutation {
        kind: "ConfigMap",
        line: "data:",
        replacement: "data:\n  port: 9876",
        code: "RMQ102",
        path: "data.port",
    },
];

#[test]
fn an_injected_schema_error_is_reported_at_its_location() {
    let manifests = render_valid("");
    for mutation in MUTATIONS {
        let object = manifests.objects.iter().find(|object| object.kind == mutation.kind).unwrap();
        let line_index =
            object.text.lines().position(|line| line == mutation.line).unwrap_or_else(|| panic!("{}", mutation.line));
        // The error is on the last line of the replacement. Line numbers start at 1.
        let expected_line = line_index + mutation.replacement.matches('\n').count() + 1;
        let text = object.text.replacen(&format!("\n{}\n", mutation.line), &format!("\n{}\n", mutation.replacement), 1);
        let errors = schema::check(&parse_object(&text));
        let errors: Vec<_> = errors.iter().collect();
        assert_eq!(errors.len(), 1, "{}: {errors:#?}", mutation.path);
        assert_eq!(errors[0].code.to_string(), mutation.code, "{}", mutation.path);
        assert_eq!(errors[0].path.as_deref(), Some(mutation.path));
        let text_before_error = text.get(..errors[0].location.unwrap().span.start as usize).unwrap();
        let reported_line = text_before_error.matches('\n').count() + 1;
        assert_eq!(reported_line, expected_line, "{}", mutation.path);
    }
}

/// Since RocketMQ 5.4, the proxy silently ignores a key whose case differs.
#[test]
fn every_proxy_setting_is_a_known_rocketmq_key() {
    use rmq::rocketmq::{Version, keys};
    let golden =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/proxies.yaml")).unwrap();
    // Skip the ConfigMap key and the opening brace. Each following line has one `"name": value` setting.
    let from_first_setting = golden.lines().skip_while(|line| !line.contains("rmq-proxy.json: |")).skip(2);
    let setting_lines = from_first_setting.take_while(|line| line.trim() != "}");
    let names: Vec<&str> = setting_lines.map(|line| line.split('"').nth(1).unwrap()).collect();
    assert!(names.len() > 5, "{names:?}");
    for version in [Version::new(5, 3, 0), Version::new(5, 5, 0)] {
        let table = keys::for_version(version).table().unwrap();
        for name in &names {
            assert!(table.key(keys::ConfigFile::Proxy, name).is_some(), "{name} in {version}");
        }
    }
}
