//! How the Java agent is rendered: its ConfigMap, its mounts, and compatibility with values for older releases.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use rmq::render::Rendered;
use rmq::yaml::{FieldPath, Node};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use support::render::{expect_manifests, parse_object, render, render_only, render_valid};

const ALL_COMPONENTS_VALUES: &str = "broker: {groups: 2}\nproxy: {enabled: true}\ntopics: [{name: orders}]\n";
/// Values that make the cluster join an existing cluster's name server.
const NAMESRV_JOIN_VALUES: &str = "namesrv: {join: [\"old.example.com:9876\"]}\n";

fn read_agent_file(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/agent/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Parses an object with `serde_yaml`, independently of rmq's parser.
fn to_json(object: &Rendered) -> Value {
    serde_yaml::from_str(&object.text).unwrap()
}

/// Returns the Java agent's ConfigMaps, if they were rendered. Panics unless there are none or two.
fn find_agent_config_maps(objects: &[Rendered]) -> Option<[&Rendered; 2]> {
    let found: Vec<_> = objects.iter().filter(|object| object.template == "agent.yaml.j2").collect();
    (!found.is_empty()).then(|| found.try_into().unwrap())
}

/// Returns the Pod spec of the first workload whose name starts with `name_prefix`.
fn pod_spec(objects: &[Rendered], name_prefix: &str) -> Value {
    let is_workload = |object: &&Rendered| ["StatefulSet", "Deployment", "Job"].contains(&object.kind);
    let object = objects.iter().filter(is_workload).find(|object| object.name.starts_with(name_prefix)).unwrap();
    to_json(object)["spec"]["template"]["spec"].clone()
}

fn list_items<'a>(object: &'a Value, field: &str) -> impl Iterator<Item = &'a Value> {
    object[field].as_array().into_iter().flatten()
}

fn decode_base64(base64: &str) -> Vec<u8> {
    let alphabet = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    assert!(base64.len().is_multiple_of(4));
    let digits =
        base64.trim_end_matches('=').bytes().map(|digit| alphabet.iter().position(|symbol| *symbol == digit).unwrap());
    // Expand each digit into its 6 bits, then regroup the bits into bytes.
    let bits: Vec<bool> = digits.flat_map(|digit| (0..6).rev().map(move |bit| digit >> bit & 1 == 1)).collect();
    bits.as_chunks::<8>().0.iter().map(|byte| byte.iter().fold(0, |sum, bit| sum << 1 | u8::from(*bit))).collect()
}

/// Checks that every mounted ConfigMap is rendered, and that each container mounts the agent files it uses.
fn assert_mounts_resolve(objects: &[Rendered]) {
    for object in objects {
        let pod = &to_json(object)["spec"]["template"]["spec"];
        for name in list_items(pod, "volumes").filter_map(|volume| volume["configMap"]["name"].as_str()) {
            assert!(objects.iter().any(|other| other.kind == "ConfigMap" && other.name == name), "{name}");
        }
        for container in list_items(pod, "initContainers").chain(list_items(pod, "containers")) {
            for directory in agent_directories(container) {
                let mount =
                    list_items(container, "volumeMounts").find(|mount| mount["mountPath"] == directory).unwrap();
                let volumes: Vec<_> =
                    list_items(pod, "volumes").filter(|volume| volume["name"] == mount["name"]).collect();
                assert_eq!(volumes.len(), 1, "{}", object.name);
                let sources =
                    find_agent_config_maps(objects).unwrap().map(|it| json!({"configMap": {"name": it.name}}));
                assert_eq!(volumes[0]["projected"]["sources"], json!(sources));
            }
        }
    }
}

/// Returns the directory of each agent file that a container's spec refers to.
fn agent_directories(container: &Value) -> Vec<String> {
    let json = container.to_string();
    let mut directories = Vec::new();
    for file in ["/run.sh", "/probe.sh", "/rmq-agent.jar"] {
        let Some((before_file, _)) = json.split_once(file) else { continue };
        // The file's directory starts after the opening quote of the argument, or after `-javaagent:`.
        directories.push(before_file.rsplit(['"', ':']).next().unwrap().to_owned());
    }
    directories
}

#[test]
fn agent_config_maps_contain_the_committed_jars_and_scripts() {
    let objects = render_valid("").objects;
    let config_maps = find_agent_config_maps(&objects).unwrap();
    let sha256_hex =
        |bytes: &[u8]| Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
    let mut hashed = Vec::new();
    for (object, name) in config_maps.into_iter().zip(["rmq-agent.jar", "rmq-agent-2.jar"]) {
        let (config_map, jar) = (to_json(object), read_agent_file(name));
        let base64 = config_map["binaryData"][name].as_str().unwrap();
        assert!(decode_base64(base64) == jar);
        // `rmq`'s own YAML parser must read the same text as `serde_yaml`.
        let parsed_by_rmq = parse_object(&object.text);
        assert_eq!(parsed_by_rmq.at(&FieldPath::from(["binaryData", name])).and_then(Node::as_str), Some(base64));
        assert_eq!(config_map["metadata"]["annotations"]["rmq.dev/agent-sha256"], sha256_hex(&jar));
        assert_eq!(config_map["immutable"], true);
        // The base64 text of the JAR is wrapped, so no line is very long.
        assert!(object.text.lines().all(|line| line.len() < 160));
        // `kubectl apply` copies the object into an annotation, and annotations are limited to 256 KiB.
        assert!(config_map.to_string().len() < 252 * 1024);
        hashed.push(sha256_hex(&jar).into_bytes());
    }
    for name in ["run.sh", "probe.sh"] {
        let script = read_agent_file(&format!("scripts/{name}"));
        assert_eq!(to_json(config_maps[0])["data"][name].as_str().unwrap().as_bytes(), script);
        hashed.push(script);
    }
    // The names have the first 10 digits of a hash. Its input is the JARs' hashes and both scripts, joined by NUL.
    let first = format!("rocketmq-agent-{:.10}", sha256_hex(&hashed.join(&0)));
    assert_eq!(config_maps.map(|object| object.name.clone()), [first.clone(), first + "-2"]);
}

#[test]
fn agent_config_map_is_rendered_only_with_the_agent() {
    for (values, is_needed) in [
        ("mode: controller\n", true),
        ("mode: standalone\nbroker: {deleteUnconsumed: true}\n", true),
        ("mode: standalone\nagent: {enabled: false}\nacl: {enabled: false}", false),
        (&format!("mode: standalone\ntoolbox: {{enabled: false}}\n{NAMESRV_JOIN_VALUES}"), true),
    ] {
        let objects = render_valid(values).objects;
        assert_eq!(find_agent_config_maps(&objects).is_some(), is_needed, "{values}");
        assert_eq!(objects.iter().any(|object| object.text.contains("/opt/rmq-agent")), is_needed, "{values}");
        assert_mounts_resolve(&objects);
    }
}

#[test]
fn javaagent_option_includes_election_only_if_the_coordinator_elects() {
    for (values, expected) in [
        ("", "broker,election,forward"),
        ("broker: {coordinator: {election: false}}", "broker,forward"),
        ("broker: {coordinator: {enabled: false}}", "broker,forward"),
        ("mode: replicated", "broker"),
    ] {
        let pod = pod_spec(&render_valid(values).objects, "rocketmq-broker");
        let option = format!("-javaagent:/opt/rmq-agent/rmq-agent.jar={expected}");
        assert!(list_items(&pod["containers"][0], "args").any(|argument| *argument == option), "{values}");
    }
}

#[test]
fn controllers_load_the_agent_and_pass_it_the_log_format() {
    for (values, workload, loads_agent) in [
        ("", "rocketmq-controller", true),
        ("agent: {enabled: false}\nacl: {enabled: false}", "rocketmq-namesrv", false),
        ("controller: {placement: namesrv}", "rocketmq-namesrv", true),
        ("agent: {enabled: false}\nacl: {enabled: false}", "rocketmq-controller", false),
    ] {
        let objects = render_valid(&format!("logs: {{format: json}}\n{values}")).objects;
        assert_mounts_resolve(&objects);
        let container = pod_spec(&objects, workload)["containers"][0].to_string();
        for text in ["-javaagent:/opt/rmq-agent/rmq-agent.jar=controller", "RMQ_LOG_FORMAT"] {
            assert_eq!(container.contains(text), loads_agent, "{text} in {workload} with {values}");
        }
    }
}

#[test]
fn only_flag_includes_the_agent_config_map_if_the_component_mounts_it() {
    let only = |selector: &str| expect_manifests(render_only(ALL_COMPONENTS_VALUES, &[selector.to_owned()])).objects;
    for selector in ["broker", "broker-g1", "controller", "namesrv", "proxy", "toolbox", "topics"] {
        assert_mounts_resolve(&only(selector));
    }
    for selector in ["smoke-test", "StatefulSet/rocketmq-broker"] {
        assert!(find_agent_config_maps(&only(selector)).is_none(), "{selector}");
    }
}

/// These ConfigMaps now have the suffix `-v2-acl`. Values that still use the old names must keep working.
#[test]
fn former_config_map_names_give_the_same_manifests_and_a_warning() {
    for former in ["rocketmq-broker-g1-config-controller", "rocketmq-proxy-config", "rocketmq-proxy-config-v2"] {
        let current = format!("{}-v2-acl", former.trim_end_matches("-v2"));
        for values in [
            "patches: [{target: {name: NAME}, merge: {metadata: {labels: {a: b}}}}]",
            "toolbox: {extraVolumes: [{name: a, configMap: {name: NAME}}]}",
            "toolbox: {extraVolumes: [{name: a, projected: {sources: [{configMap: {name: NAME}}]}}]}",
            "patches: [{target: {name: rocketmq-toolbox, kind: Deployment}, \
             strategic: {spec: {template: {spec: {volumes: [{name: a, configMap: {name: NAME}}]}}}}}]",
        ] {
            let [(old, warnings), (new, no_warnings)] = [former, &current].map(|name| {
                let report = render(&format!("{ALL_COMPONENTS_VALUES}{}", values.replace("NAME", name)));
                let outdated = report.diagnostics.iter().filter(|finding| finding.code.name == "outdated-value");
                let helps: Vec<String> = outdated.flat_map(|finding| &finding.help).map(ToString::to_string).collect();
                (expect_manifests(report).objects.iter().map(to_json).collect::<Vec<_>>(), helps)
            });
            assert!(old == new, "{former} in {values}");
            assert_eq!(warnings, [format!("write `{current}`, which `rmq` uses instead")], "{values}");
            assert_eq!(no_warnings, [""; 0], "{values}");
        }
    }
}

#[test]
fn agent_volume_is_renamed_on_collision_with_a_user_volume() {
    let user_volume = "extraVolumes: [{name: rmq-agent, emptyDir: {}}], extraVolumeMounts: [{name: rmq-agent, mountPath: /opt/rmq-agent/}]";
    let values = format!(
        "broker: {{{user_volume}}}\nproxy: {{enabled: true, {user_volume}}}\ntopics: [{{name: a}}]\ntopicsJob: {{{user_volume}}}\n{NAMESRV_JOIN_VALUES}"
    );
    let objects = render_valid(&values).objects;
    assert_mounts_resolve(&objects);
    let proxy_config = objects.iter().find(|object| object.name == "rocketmq-proxy-config-v2-acl").unwrap();
    // The user's volume occupies `/opt/rmq-agent`, so the agent is mounted with the suffix `-2`.
    assert_eq!(to_json(proxy_config)["data"]["proxy.sh"], "exec bash /opt/rmq-agent-2/probe.sh \"$@\"\n");
}

#[test]
fn a_patch_for_all_config_maps_keeps_the_agent_data() {
    let unpatched = find_agent_config_maps(&render_valid("").objects).unwrap().map(to_json);
    let values = "patches:
- {target: {kind: ConfigMap}, merge: {metadata: {labels: {a: b}}, data: {extra: text}}}
- {target: {kind: ConfigMap}, json: [{op: remove, path: /data/extra}]}
";
    let objects = render_valid(values).objects;
    let mut patched = find_agent_config_maps(&objects).unwrap().map(to_json);
    for config_map in &mut patched {
        assert_eq!(config_map["metadata"]["labels"].as_object_mut().unwrap().remove("a").unwrap(), "b");
    }
    assert_eq!(patched, unpatched);
}

#[test]
fn agent_survives_a_patch_that_replaces_volumes_mounts_and_args() {
    let config = json!([{"name": "config", "configMap": {"name": "rocketmq-proxy-config"}}]);
    let values = format!(
        "proxy: {{enabled: true}}
acl: {{enabled: false}}
patches:
- target: {{kind: Deployment, component: proxy}}
  json:
  - {{op: replace, path: /spec/template/spec/volumes, value: {config}}}
  - {{op: replace, path: /spec/template/spec/containers/0/volumeMounts, value: [{{name: config, mountPath: /etc/rocketmq}}]}}
  - {{op: replace, path: /spec/template/spec/containers/0/args, value: [/etc/rocketmq/proxy.sh, start, java, Main]}}
"
    );
    let objects = render_valid(&values).objects;
    assert_mounts_resolve(&objects);
    let arguments = &pod_spec(&objects, "rocketmq-proxy")["containers"][0]["args"];
    // `rmq` replaces the legacy wrapper `proxy.sh start java` in the patched arguments with the agent option.
    assert_eq!(*arguments, json!(["-javaagent:/opt/rmq-agent/rmq-agent.jar=proxy", "Main"]));
}

#[test]
fn topics_job_heap_fits_its_memory_limit() {
    // The heap is the memory limit minus 48 MiB of JVM overhead, clamped to the range from 16 to 256 MiB.
    // Columns: the `topicsJob` values, the expected heap, and the number of RMQ306 (`heap-above-limit`) findings.
    for (job, heap, warnings) in [
        ("{}", "256m", 0),
        ("{resources: {limits: {memory: 128Mi}}}", "80m", 0),
        ("{resources: {limits: {memory: 64Mi}}}", "16m", 0),
        ("{resources: {limits: {memory: 32Mi}}}", "16m", 1),
        ("{extraEnv: [{name: RMQ_AGENT_HEAP, value: 1g}]}", "1g", 0),
    ] {
        let report = render(&format!("topics: [{{name: orders}}]\ntopicsJob: {job}\n"));
        assert_eq!(
            report.diagnostics.iter().filter(|diagnostic| diagnostic.code.to_string() == "RMQ306").count(),
            warnings
        );
        let pod = pod_spec(&expect_manifests(report).objects, "rocketmq-topics");
        let heaps = list_items(&pod["containers"][0], "env").filter(|variable| variable["name"] == "RMQ_AGENT_HEAP");
        assert_eq!(heaps.map(|variable| &variable["value"]).collect::<Vec<_>>(), [heap], "{job}");
    }
}

#[test]
fn a_rebuild_adds_only_a_last_init_container_to_its_group() {
    let values = "acl: {enabled: true, adminSecret: admin}\nbroker:\n  groups: 2\n  initContainers: [{name: restore, image: 'tools:1'}]\n";
    let plain = render_valid(values).objects;
    let rebuilt =
        render_valid(&format!("{values}  rebuild: [{{from: rocketmq-broker-g1-2, id: 2027-01-04}}]\n")).objects;
    assert_mounts_resolve(&rebuilt);

    assert_eq!(plain.len(), rebuilt.len());
    for (before, after) in plain.iter().zip(&rebuilt) {
        let mut object = to_json(after);
        if (after.kind, after.name.as_str()) == ("StatefulSet", "rocketmq-broker-g1") {
            let container = object["spec"]["template"]["spec"]["initContainers"].as_array_mut().unwrap().pop().unwrap();
            let variables: Vec<&str> =
                list_items(&container, "env").filter_map(|item| item["value"].as_str()).collect();
            assert_eq!(variables, ["rocketmq-broker-g1-2", "2027-01-04", "PVC store-$(POD_NAME)"]);
        }
        assert_eq!(object, to_json(before));
    }
}

#[test]
fn a_rebuild_that_cannot_work_is_an_error() {
    let entry = "rebuild: [{from: rocketmq-broker-0, id: a}]";
    for (values, expected) in [
        (format!("mode: replicated\nbroker: {{{entry}}}"), "conflicts with `mode`"),
        (format!("agent: {{enabled: false}}\nbroker: {{{entry}}}"), "conflicts with `agent.enabled`"),
        (format!("version: 5.4.0\nbroker: {{{entry}}}"), "tested only with"),
        (format!("version: 5.5.2\nbroker: {{{entry}}}"), "tested only with"),
        (format!("broker: {{{entry}, persistence: {{type: emptyDir}}}}"), "deletes an `emptyDir` store"),
        (format!("broker: {{{entry}, sidecars: [{{name: rebuild, image: 'a:1'}}]}}"), "reserved"),
        ("broker: {rebuild: [{from: rocketmq-broker-3, id: a}]}".to_owned(), "no broker Pod"),
        ("broker: {rebuild: [{from: rocketmq-controller-0, id: a}]}".to_owned(), "no broker Pod"),
        ("broker: {rebuild: [{from: rocketmq-broker-0, id: ../a}]}".to_owned(), "a valid name for a rebuild"),
        ("broker: {rebuild: [{from: rocketmq-broker-0}]}".to_owned(), "id"),
        (format!("broker: {{{}, {{from: rocketmq-broker-1, id: b}}]}}", entry.trim_end_matches(']')), "two entries"),
    ] {
        let outcome = render(&values);
        let is_reported = outcome.diagnostics.iter().any(|finding| finding.message.contains(expected));
        assert!(outcome.value.is_none() && is_reported, "{values}: {:?}", outcome.diagnostics);
    }
}
