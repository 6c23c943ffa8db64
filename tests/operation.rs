//! Operational defaults of the rendered objects: timer messages, resource requests, node drains and smoke test reruns.

use serde_json::{Value, json};
use support::render::{expect_manifests, parse_object, render, render_only, render_valid};

/// Returns the objects of one kind, including the smoke test.
fn render_objects(values: &str, kind: &str) -> Vec<Value> {
    let smoke_test = expect_manifests(render_only(values, &["smoke-test".to_owned()]));
    let all = render_valid(values).objects.into_iter().chain(smoke_test.objects);
    all.filter(|object| object.kind == kind)
        .map(|object| serde_json::to_value(parse_object(&object.text)).unwrap())
        .collect()
}

fn component_label(object: &Value) -> &str {
    object["metadata"]["labels"]["app.kubernetes.io/component"].as_str().unwrap()
}

/// Returns the main container of a component.
fn main_container(values: &str, component: &str) -> Value {
    let mut workloads = ["StatefulSet", "Deployment", "Job"].into_iter().flat_map(|kind| render_objects(values, kind));
    let workload = workloads.find(|object| component_label(object) == component).unwrap();
    workload["spec"]["template"]["spec"]["containers"][0].clone()
}

/// Renders a standalone broker with `config` as its `broker.config`. Returns every value of `key` in its config file.
fn broker_setting(version: &str, config: &str, key: &str) -> Vec<String> {
    rendered_setting(
        &format!("{{mode: standalone, version: {version}, acl: {{enabled: false}}, broker: {{config: {{{config}}}}}}}"),
        key,
    )
}

/// Returns every value of `key` in the config file of the first broker.
fn rendered_setting(values: &str, key: &str) -> Vec<String> {
    let config_maps = render_objects(values, "ConfigMap");
    let file = config_maps.iter().find_map(|map| map["data"]["rocketmq-broker-0.conf"].as_str()).unwrap();
    file.lines().filter_map(|line| line.strip_prefix(key)?.strip_prefix('=')).map(str::to_owned).collect()
}

#[test]
fn broker_pools_get_their_largest_default_unless_the_user_sizes_them() {
    for (version, broker, expected) in [
        ("5.5.0", "", "4 4 32"),
        ("4.9.7", "", "4 4 32"),
        ("5.5.0", "resources: {requests: {cpu: 1}, limits: {cpu: 1}}", "4 4 32"),
        ("5.5.0", "config: {sendMessageThreadPoolNums: 1}", "1 4 32"),
        ("5.5.0", "config: {maxMessageSize: 50331648}", "4 4 32"),
        ("5.5.0", "config: {maxMessageSize: 50331649}", " 4 32"),
        ("5.5.0", "jvm: {direct: 63Mi}", " 4 32"),
        ("5.5.0", "jvm: {options: ['-XX:ActiveProcessorCount=2']}", "  "),
        ("5.5.0", "extraEnv: [{name: JAVA_TOOL_OPTIONS, value: '-Da=b -XX:ActiveProcessorCount=2'}]", "  "),
        // Only RocketMQ's start scripts read this variable, and `rmq` does not use them.
        ("5.5.0", "extraEnv: [{name: JAVA_OPT_EXT, value: '-XX:ActiveProcessorCount=2'}]", "4 4 32"),
    ] {
        let values = format!("{{mode: standalone, version: {version}, acl: {{enabled: false}}, broker: {{{broker}}}}}");
        let sizes = ["sendMessage", "putMessageFuture", "heartbeat"]
            .map(|pool| rendered_setting(&values, &format!("{pool}ThreadPoolNums")).join(","));
        assert_eq!(sizes.join(" "), expected, "{values}");
    }
}

#[test]
fn a_proxy_gets_four_processors_only_if_it_cannot_have_more() {
    let secret = "valueFrom: {secretKeyRef: {name: jvm, key: options}}";
    for (image, proxy, expected) in [
        ("", "", "4"),
        ("registry: mirror.example", "", "4"),
        ("repository: example/rocketmq", "", ""),
        ("", "resources: {requests: {cpu: null}}", "4"),
        ("", "resources: {requests: {cpu: 990m}}", ""),
        ("", "resources: {requests: {cpu: 1}}", ""),
        ("", "resources: {requests: {cpu: 2}}", "4"),
        ("", "resources: {requests: {cpu: 3}}", ""),
        ("", "resources: {limits: {cpu: 8}}", ""),
        ("", "jvm: {options: ['-XX:ActiveProcessorCount=2']}", "2"),
        ("", "jvm: {options: ['-XX:-UseContainerSupport']}", ""),
        ("", "extraEnv: [{name: JAVA_TOOL_OPTIONS, value: '-Da=b'}]", "4"),
        ("", "extraEnv: [{name: JAVA_TOOL_OPTIONS, value: '-XX:ActiveProcessorCount=8'}]", ""),
        ("", &format!("extraEnv: [{{name: JAVA_TOOL_OPTIONS, {secret}}}]"), ""),
    ] {
        let values = format!("{{image: {{{image}}}, proxy: {{enabled: true, {proxy}}}}}");
        let container = main_container(&values, "proxy");
        let arguments = container["args"].as_array().unwrap().iter().filter_map(Value::as_str);
        let counts: Vec<&str> = arguments.filter_map(|text| text.strip_prefix("-XX:ActiveProcessorCount=")).collect();
        assert_eq!(counts.join(","), expected, "{values}");
    }
}

#[test]
fn binary_headers_get_a_warning_only_if_replicas_must_authenticate() {
    let acl = "acl: {enabled: true, adminSecret: admin}";
    let option = "jvm: {options: [-Drocketmq.serialize.type=ROCKETMQ]}";
    let variable = "extraEnv: [{name: ROCKETMQ_SERIALIZE_TYPE, value: ROCKETMQ}]";
    let tool_options = "extraEnv: [{name: JAVA_TOOL_OPTIONS, value: -Drocketmq.serialize.type=ROCKETMQ}]";
    for (values, expected) in [
        (format!("{{{acl}, broker: {{{option}}}}}"), true),
        (format!("{{{acl}, broker: {{{variable}}}}}"), true),
        (format!("{{{acl}, broker: {{{tool_options}}}}}"), true),
        (format!("{{{acl}, mode: replicated, broker: {{{option}}}}}"), true),
        (format!("{{{acl}, broker: {{{variable}, jvm: {{options: [-Drocketmq.serialize.type=JSON]}}}}}}"), false),
        (format!("{{{acl}, mode: standalone, broker: {{{option}}}}}"), false),
        (format!("{{{acl}, version: 5.3.1, broker: {{{option}}}}}"), false),
        (format!("{{acl: {{enabled: true, adminSecret: admin, enforce: false}}, broker: {{{option}}}}}"), false),
        (format!("{{acl: {{enabled: false}}, broker: {{{option}}}}}"), false),
    ] {
        let mut sources = rmq::Sources::new();
        let manifests: String = render_valid(&values).objects.iter().flat_map(|item| ["---\n", &item.text]).collect();
        let files = [sources.add("manifests.yaml", manifests)];
        for findings in [render(&values).diagnostics, rmq::pipeline::lint(&sources, &files).findings] {
            // RMQ408 is `accounts-unfit`.
            assert_eq!(findings.iter().any(|finding| finding.code.number == 408), expected, "{values}");
        }
    }
}

#[test]
fn only_brokers_that_load_the_guard_declare_it_and_all_with_the_agent_get_the_alert() {
    for (values, has_guard, has_alert) in [
        ("mode: controller", true, true),
        ("broker: {coordinator: {enabled: false}}", true, true),
        ("agent: {enabled: false}, acl: {enabled: false}", false, false),
        ("mode: replicated", false, true),
        ("mode: standalone", false, true),
    ] {
        let values = format!("{{{values}, metrics: {{podMonitor: {{enabled: true}}, alerts: {{enabled: true}}}}}}");
        assert_eq!(rendered_setting(&values, "rmqReplicationGuard") == ["expected"], has_guard, "{values}");
        let rules = render_objects(&values, "PrometheusRule")[0].to_string();
        assert_eq!(rules.contains("RocketMQGuardMissing"), has_alert, "{values}");
        assert_eq!(rules.contains("rmq_missing_repairs{"), has_alert, "{values}");
    }
}

#[test]
fn a_broker_keeps_an_open_transaction_unless_the_values_limit_its_checks() {
    for (values, expected) in [
        ("{}", ["2147483647"]),
        ("{mode: dledger, agent: {enabled: false}, acl: {enabled: false}}", ["2147483647"]),
        ("broker: {config: {transactionCheckMax: 3}}", ["3"]),
    ] {
        assert_eq!(rendered_setting(values, "transactionCheckMax"), expected, "{values}");
    }
}

#[test]
fn the_acl_sync_is_scraped_and_has_an_alert() {
    for (sync, expected) in [("create", false), ("update", true)] {
        let acl = format!("{{enabled: true, adminSecret: admin, sync: {sync}, users: [{{name: a, secret: a}}]}}");
        let values = format!("{{acl: {acl}, metrics: {{podMonitor: {{enabled: true}}, alerts: {{enabled: true}}}}}}");
        let rules = render_objects(&values, "PrometheusRule")[0].to_string();
        assert_eq!(rules.contains("RocketMQAclSyncUnready"), expected, "{values}");

        let deployments = render_objects(&values, "Deployment");
        let mut containers = deployments.iter().map(|object| &object["spec"]["template"]["spec"]["containers"][0]);
        let is_scraped = containers.any(|each| each["name"] == "acl-sync" && each["ports"][0]["name"] == "metrics");
        assert_eq!(is_scraped, expected, "{values}");
    }
}

#[test]
fn timer_retry_is_enabled_in_versions_that_support_it() {
    for (version, config, expected) in [
        ("5.5.0", "", &["true"][..]),
        ("5.3.2", "", &["true"]),
        ("5.3.1", "", &[]),
        ("4.9.7", "", &[]),
        ("5.5.0", "timerEnableRetryUntilSuccess: false", &["false"]),
    ] {
        assert_eq!(broker_setting(version, config, "timerEnableRetryUntilSuccess"), expected, "{version} {config}");
    }
}

#[test]
fn versions_with_timer_messages_but_no_timer_retry_get_a_warning() {
    for (version, expected) in [("4.9.7", false), ("5.0.0", true), ("5.3.1", true), ("5.3.2", false), ("5.5.0", false)]
    {
        let diagnostics =
            render(&format!("{{mode: standalone, version: {version}, acl: {{enabled: false}}}}")).diagnostics;
        // RMQ607 is `timer-message-loss`.
        assert_eq!(diagnostics.iter().any(|finding| finding.code.number == 607), expected, "{version}");
    }
}

#[test]
fn the_timer_retry_key_is_accepted_in_a_version_without_a_key_list() {
    let values = "{mode: standalone, version: 5.3.2, broker: {config: {timerEnableRetryUntilSuccess: true}}}";
    // RMQ302 is `unknown-broker-key`.
    assert!(render(values).diagnostics.iter().all(|finding| finding.code.number != 302));
}

/// `fileReservedTime` is the retention in hours. The default roll window is 48 hours, in slots of one second. A window
/// that is not shorter than the retention is set to half of the retention.
#[test]
fn timer_roll_window_shrinks_to_fit_a_short_retention() {
    for (version, config, expected) in [
        ("5.5.0", "", &[][..]),
        ("5.5.0", "fileReservedTime: 49", &[]),
        ("5.5.0", "fileReservedTime: 48", &["86400"]),
        ("5.0.0", "fileReservedTime: 1", &["1800"]),
        ("4.9.7", "fileReservedTime: 12", &[]),
        // With a timer precision of 100 ms, the default roll window is 4.8 hours.
        ("5.5.0", "fileReservedTime: 12, timerPrecisionMs: 100", &[]),
        ("5.5.0", "fileReservedTime: 4, timerPrecisionMs: 100", &["72000"]),
        ("5.5.0", "fileReservedTime: 12, timerRollWindowSlot: 172800", &["172800"]),
    ] {
        let values = format!(
            "{{mode: standalone, version: {version}, acl: {{enabled: false}}, broker: {{deleteUnconsumed: true, config: {{{config}}}}}}}"
        );
        assert_eq!(rendered_setting(&values, "timerRollWindowSlot"), expected, "{version} {config}");
        // The agent's cleaner copies pending timers instead.
        let is_explicit = config.contains("timerRollWindowSlot");
        assert_eq!(broker_setting(version, config, "timerRollWindowSlot").is_empty(), !is_explicit, "{config}");
    }
}

#[test]
fn rocksdb_extracts_its_library_under_a_fixed_name() {
    for (values, expected) in [
        ("{}", &["/tmp"][..]),
        ("{mode: dledger, version: 4.9.7, acl: {enabled: false}}", &[]),
        ("broker: {extraEnv: [{name: ROCKSDB_SHAREDLIB_DIR, value: /own}]}", &["/own"]),
    ] {
        let broker = main_container(values, "broker");
        let variables = broker["env"].as_array().unwrap().iter().filter(|item| item["name"] == "ROCKSDB_SHAREDLIB_DIR");
        assert_eq!(variables.map(|item| item["value"].as_str().unwrap()).collect::<Vec<_>>(), expected, "{values}");
    }
}

#[test]
fn every_container_requests_cpu_and_memory() {
    let exporter =
        "{mode: dledger, version: 4.9.7, acl: {enabled: false}, metrics: {exporter: {image: example.com/exporter:1}}}";
    let mut checked = Vec::new();
    for values in ["{topics: [{name: orders}], proxy: {enabled: true}}", exporter] {
        for workload in ["StatefulSet", "Deployment", "Job"].into_iter().flat_map(|kind| render_objects(values, kind)) {
            for container in workload["spec"]["template"]["spec"]["containers"].as_array().unwrap() {
                let requests = &container["resources"]["requests"];
                assert!(requests["cpu"].is_string() && requests["memory"].is_string(), "{}", container["name"]);
                checked.push(container["name"].clone());
            }
        }
    }
    for name in ["toolbox", "console", "exporter", "smoke-test", "topics"] {
        assert!(checked.contains(&json!(name)), "{name}");
    }
}

#[test]
fn a_cpu_limit_removes_the_default_cpu_request_of_auxiliary_pods() {
    for (section, name) in
        [("toolbox", "toolbox"), ("console", "console"), ("smokeTest", "smoke-test"), ("topicsJob", "topics")]
    {
        let requests = |resources: &str| {
            let values = format!("{{topics: [{{name: orders}}], {section}: {{resources: {resources}}}}}");
            main_container(&values, name)["resources"]["requests"].clone()
        };
        let limited = requests("{limits: {cpu: 20m}}");
        assert!(limited["cpu"].is_null() && limited["memory"].is_string(), "{name}: {limited}");
        assert_eq!(requests("{limits: {cpu: 20m}, requests: {cpu: 10m}}")["cpu"], "10m", "{name}");
    }
}

/// A Job's Pod template is immutable, so a change of its resource requests must also change the Job's name.
#[test]
fn changing_resource_requests_changes_the_job_name() {
    let job_names = |extra_values: &str| {
        let jobs = render_objects(&format!("{{topics: [{{name: orders}}], {extra_values}}}"), "Job");
        jobs.iter().map(|job| job["metadata"]["name"].clone()).collect::<Vec<_>>()
    };
    let no_requests = "{resources: {requests: {cpu: null, memory: null}}}";
    let old = job_names(&format!("topicsJob: {no_requests}, aclSync: {no_requests}, smokeTest: {no_requests}"));
    let new = job_names("");
    assert!(new.len() == 3 && new.iter().all(|name| !old.contains(name)), "{old:?} {new:?}");
}

/// Each row lists the components whose PodDisruptionBudget always allows the eviction of unready Pods.
#[test]
fn unready_pods_block_a_drain_only_where_an_eviction_can_lose_data() {
    let without_field =
        "patches: [{target: {kind: PodDisruptionBudget}, merge: {spec: {unhealthyPodEvictionPolicy: null}}}]";
    for (values, always_evictable) in [
        ("proxy: {enabled: true}", &["namesrv", "controller", "proxy"][..]),
        ("{mode: standalone, broker: {groups: 1}}", &["namesrv", "broker"]),
        ("mode: replicated", &["namesrv"]),
        ("{mode: dledger, version: 4.9.7, acl: {enabled: false}}", &["namesrv"]),
        ("controller: {placement: namesrv}", &["namesrv"]),
        ("broker: {persistence: {type: hostPath}}", &["namesrv"]),
        ("{broker: {persistence: {type: hostPath}}, controller: {placement: namesrv}}", &[]),
        (without_field, &[]),
    ] {
        let pdbs = render_objects(values, "PodDisruptionBudget");
        let allowing = pdbs.iter().filter(|pdb| pdb["spec"]["unhealthyPodEvictionPolicy"] == "AlwaysAllow");
        assert_eq!(allowing.map(component_label).collect::<Vec<_>>(), always_evictable, "{values}");
    }
}

#[test]
fn documented_smoke_test_steps_delete_stale_jobs_first() {
    for text in [include_str!("../docs/getting-started.md"), include_str!("../docs/zh/getting-started.md")] {
        let lines: Vec<&str> = text.lines().collect();
        // The steps are: delete the old Jobs, apply the smoke test, wait for it, and print its log.
        let apply_index = lines.iter().position(|line| line.contains("--only smoke-test")).unwrap();
        let steps = &lines[apply_index - 1..=apply_index + 2];
        let [delete, _apply, wait, logs] = steps else { panic!("four lines") };
        assert!(delete.contains(" delete job --cascade=foreground -l "), "{delete}");
        let (_, selector) = delete.split_once(" -l ").unwrap();
        // The documented commands must not delete or read the Jobs of other releases.
        assert!(selector.contains("app.kubernetes.io/instance="), "{delete}");
        assert!(wait.ends_with(selector) && logs.ends_with(selector), "{steps:?}");
    }
}
