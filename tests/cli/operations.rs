//! Routine operations on real platforms: copies, meshes, zones, quotas, expansions and the exit.

use serde_json::{Value, json};
use support::{CommandOutput, TempDir};

use crate::rmq;

const OPEN: &str = "acl: {enabled: false}\n";

fn run(args: &[&str], files: &[(&str, &str)]) -> CommandOutput {
    let dir = files.iter().fold(TempDir::new(), |dir, (name, text)| dir.with_file(name, text));
    rmq(args).current_dir(dir.path()).run()
}

fn objects(values: &str) -> Vec<Value> {
    let manifests = run(&["render", "-n", "mq", "-f", "v.yaml"], &[("v.yaml", values)]).success();
    serde_yaml::Deserializer::from_str(&manifests)
        .map(|document| serde::Deserialize::deserialize(document).unwrap())
        .collect()
}

fn template(values: &str, name: &str) -> Value {
    let is_workload = |object: &Value| object["metadata"]["name"] == name && object["spec"]["template"].is_object();
    objects(values).into_iter().find(is_workload).unwrap()["spec"]["template"].take()
}

/// Returns the objects as an API server would.
fn live(mut objects: Vec<Value>) -> String {
    for object in &mut objects {
        object["metadata"]["resourceVersion"] = "1".into();
    }
    json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string()
}

fn plan(old: &str, new: &str, flags: &[&str]) -> (i32, Value) {
    let args = [&["plan", "-n", "mq", "old.yaml", "new.yaml", "-o", "json"], flags].concat();
    let output = run(&args, &[("old.yaml", old), ("new.yaml", new)]);
    (output.code, serde_json::from_str(&output.stdout).expect(&output.stderr))
}

fn effect<'a>(plan: &'a Value, text: &str) -> Option<&'a Value> {
    plan["effects"].as_array().unwrap().iter().find(|effect| effect["message"].as_str().unwrap().contains(text))
}

#[test]
fn every_pod_checks_its_namespace() {
    let no_agent = format!("{OPEN}agent: {{enabled: false}}\ntopics: [{{name: a}}]");
    for values in ["{}", "mode: replicated", &format!("{OPEN}mode: dledger"), &no_agent] {
        let pods: Vec<_> = objects(values).into_iter().filter(|it| it["spec"]["template"].is_object()).collect();
        assert!(pods.len() >= 4, "{values}");
        for pod in pods {
            let mut containers = pod["spec"]["template"]["spec"]["initContainers"].as_array().unwrap().iter();
            let check = containers.find(|container| container["name"] == "rmq-namespace").unwrap();
            assert_eq!(check["env"][0], json!({"name": "RENDERED_FOR", "value": "mq"}), "{values}");
        }
    }
}

#[test]
fn servers_with_acl_leave_the_mesh_unless_the_values_say_otherwise() {
    for (values, workload, expected) in [
        ("{}", "rocketmq-broker", json!(["false", "none", "disabled"])),
        ("{}", "rocketmq-namesrv", json!(["false", "none", "disabled"])),
        ("{}", "rocketmq-controller", json!(["false", "none", "disabled"])),
        ("{}", "rocketmq-toolbox", json!([null, null, null])),
        (OPEN, "rocketmq-broker", json!([null, null, null])),
        ("commonLabels: {sidecar.istio.io/inject: 'true'}", "rocketmq-broker", json!(["true", "none", "disabled"])),
        ("podAnnotations: {sidecar.istio.io/inject: 'true'}", "rocketmq-broker", json!([null, "none", "disabled"])),
        ("broker: {labels: {istio.io/rev: canary}}", "rocketmq-broker", json!([null, "none", "disabled"])),
        ("podAnnotations: {linkerd.io/inject: enabled}", "rocketmq-namesrv", json!(["false", "none", "enabled"])),
    ] {
        let metadata = &template(values, workload)["metadata"];
        let (labels, annotations) = (&metadata["labels"], &metadata["annotations"]);
        let found = json!([
            labels["sidecar.istio.io/inject"],
            labels["istio.io/dataplane-mode"],
            annotations["linkerd.io/inject"]
        ]);
        assert_eq!(found, expected, "{values} {workload}");
    }
}

#[test]
fn plan_says_that_running_pods_leave_their_mesh() {
    for (sidecar, severity) in [("istio-proxy", Some("outage")), ("linkerd-proxy", Some("outage")), ("logs", None)] {
        let mut old = objects("{}");
        let brokers =
            old.iter_mut().find(|it| it["kind"] == "StatefulSet" && it["metadata"]["name"] == "rocketmq-broker");
        let metadata = &mut brokers.unwrap()["spec"]["template"]["metadata"];
        metadata["labels"].as_object_mut().unwrap().remove("sidecar.istio.io/inject");
        let owner = json!([{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "rocketmq-broker", "uid": "1"}]);
        old.push(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "rocketmq-broker-0", "namespace": "mq", "ownerReferences": owner},
            "spec": {"containers": [{"name": sidecar, "image": "sidecar:1"}]}}));
        let (_, plan) = plan(&live(old), "{}", &[]);
        assert_eq!(effect(&plan, "mutual TLS").and_then(|it| it["severity"].as_str()), severity, "{plan}");
    }
}

#[test]
fn servers_prefer_distinct_zones() {
    let own = "broker: {topologySpread: [{maxSkew: 2, topologyKey: topology.kubernetes.io/zone, \
               whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}]}";
    for (values, expected) in
        [("{}", (1, "ScheduleAnyway")), ("zones: 3", (1, "DoNotSchedule")), (own, (2, "ScheduleAnyway"))]
    {
        let pod = template(values, "rocketmq-broker");
        let [only] = &pod["spec"]["topologySpreadConstraints"].as_array().unwrap()[..] else { panic!("{values}") };
        assert_eq!((only["maxSkew"].as_i64().unwrap(), only["whenUnsatisfiable"].as_str().unwrap()), expected);
    }
}

#[test]
fn a_job_selects_only_its_own_pods_also_after_a_patch() {
    for values in ["{}", "patches: [{target: {kind: Job}, merge: {spec: {backoffLimit: 2}}}]"] {
        let jobs: Vec<_> = objects(values).into_iter().filter(|object| object["kind"] == "Job").collect();
        assert_eq!(jobs.len(), 2);
        for job in jobs {
            let (name, spec) = (&job["metadata"]["name"], &job["spec"]);
            assert_eq!(spec["manualSelector"], true);
            assert_eq!(spec["selector"], json!({"matchLabels": {"rmq.dev/job": name}}));
            assert_eq!(spec["template"]["metadata"]["labels"]["rmq.dev/job"], *name);
        }
    }
}

#[test]
fn an_expansion_can_be_accepted_but_hides_no_other_change() {
    let sized = |size, rest| format!("broker: {{groups: 2, persistence: {{size: {size}}}{rest}}}");
    let gate = ["--fail-on", "outage"];
    let accepted = ["--fail-on", "outage", "--accept", "expand/rocketmq-broker,expand/rocketmq-broker-g1"];
    let (code, report) = plan(&sized("20Gi", ""), &sized("40Gi", ""), &gate);
    let help = effect(&report, "does not resize").unwrap()["help"].to_string();
    assert_eq!(code, 1);
    assert!(help.contains("kubectl -n mq patch pvc store-rocketmq-broker-0 store-rocketmq-broker-1 "), "{help}");
    assert!(help.contains("kubectl -n mq delete statefulset rocketmq-broker-g1 --cascade=orphan"), "{help}");

    for (new, code) in [
        (sized("40Gi", ""), 0),
        (sized("10Gi", ""), 1),
        (sized("40Gi, storageClass: other", ""), 1),
        (sized("40Gi", ", config: {flushDiskType: ASYNC_FLUSH}"), 1),
    ] {
        assert_eq!(plan(&sized("20Gi", ""), &new, &accepted).0, code, "{new}");
    }
}

#[test]
fn plan_gives_the_client_list_that_keeps_a_default_deny_namespace_closed() {
    let policy = |name, ingress| {
        json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name, "namespace": "mq"},
            "spec": {"podSelector": {}, "policyTypes": ["Ingress"], "ingress": ingress}})
    };
    let shop = json!([{"from": [{"namespaceSelector": {"matchLabels": {"team": "shop"}}}, {"podSelector": {}}]}]);
    let old = [objects("networkPolicy: {enabled: false}"), vec![policy("deny", json!([])), policy("shop", shop)]];
    let old = live(old.concat());

    let (_, report) = plan(&old, "{}", &[]);
    let widened = effect(&report, "the new ones admit every source").unwrap();
    assert_eq!(widened["severity"], "outage");
    let setting = widened["help"][0].as_str().unwrap().split('`').nth(1).unwrap();
    let clients = setting.strip_prefix("networkPolicy.clients: ").unwrap();
    assert_eq!(clients, r#"[{"namespace":"mq"}, {"namespaceLabels":{"team":"shop"}}]"#);

    let (_, report) = plan(&old, &format!("networkPolicy: {{clients: {clients}}}"), &[]);
    assert!(effect(&report, "every source").is_none() && effect(&report, "is removed").is_none(), "{report}");
}

#[test]
fn naming_the_administrators_secret_keeps_the_default_user() {
    for (values, keeps) in [("acl: {adminSecret: a}", true), ("acl: {adminSecret: a, users: []}", false), ("{}", false)]
    {
        let sync = objects(values).into_iter().find(|object| object["data"]["users"].is_string()).unwrap();
        assert_eq!(sync["data"]["users"].as_str().unwrap().contains("\nkeep app\n"), keeps, "{values}");
    }
    let (_, report) = plan("{}", "acl: {adminSecret: rocketmq-admin}", &[]);
    assert!(effect(&report, "are deleted").is_none() && effect(&report, "`app` keeps its access").is_some());
}

#[test]
fn lint_reports_the_retention_settings_without_the_agent() {
    for values in ["{}", "mode: standalone", &format!("{OPEN}mode: dledger")] {
        let manifests = run(&["render", "-f", "v.yaml"], &[("v.yaml", values)]).success();
        let without: String = manifests.split_inclusive('\n').filter(|line| !line.contains("-javaagent:")).collect();
        for (text, is_reported) in [(&manifests, false), (&without, true)] {
            let output = run(&["lint", "m.yaml"], &[("m.yaml", text)]);
            assert_eq!(output.transcript().contains("RMQ612"), is_reported, "{values}");
        }
    }
}

#[test]
fn survives_merges_a_directory() {
    let files = [("teams/a.yaml", "mode: standalone"), ("teams/b.yaml", "broker: {groups: 2}")];
    let of_files = run(&["survives", "-f", "teams/a.yaml", "-f", "teams/b.yaml"], &files);
    assert!(of_files.stdout.contains("rocketmq-broker"), "{}", of_files.stderr);
    assert_eq!(run(&["survives", "-f", "teams"], &files).stdout, of_files.stdout);
}
