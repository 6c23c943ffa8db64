//! Settings for all components, routes, Service ports, logs and autoscaling.

use serde_json::{Value, json};
use support::{CommandOutput, TempDir};

use crate::rmq;

const EVERY_COMPONENT: &str = "proxy: {enabled: true, gateway: {name: public, host: mq.example}, autoscaling: \
    {maxReplicas: 4}}\nconsole: {gateway: {name: public, host: ui.example}}\ntopics: [{name: a}]\n\
    acl: {enabled: true, adminSecret: admin, sync: prune, users: [{name: shop, secret: shop}]}\n\
    tls: {enabled: true, issuer: company}\nnetworkPolicy: {enabled: true}\n\
    metrics: {podMonitor: {enabled: true}, alerts: {enabled: true}, dashboard: {enabled: true}}\n";
const NODES: &str = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";

fn run(args: &[&str], input: &str) -> CommandOutput {
    rmq(args.iter().chain(&["-"])).stdin(input).run()
}

fn objects(values: &str, args: &[&str]) -> Vec<Value> {
    let printed = run(&[&["render", "-o", "json"], args, &["-f"]].concat(), values).success();
    let parsed: Value = serde_json::from_str(&printed).unwrap();
    parsed["items"].as_array().cloned().unwrap_or_else(|| vec![parsed])
}

fn find<'a>(objects: &'a [Value], kind: &str, name: &str) -> &'a Value {
    objects.iter().find(|object| object["kind"] == kind && object["metadata"]["name"] == name).unwrap()
}

#[test]
fn shared_settings_reach_every_object_and_pod_but_no_selector() {
    let shared = "commonLabels: {app.kubernetes.io/part-of: shop}\ncommonAnnotations: {owner: shop}\n\
        podAnnotations: {backup: daily}\nnodeSelector: {pool: mq}\ntolerations: [{key: mq, operator: Exists}]\n\
        priorityClassName: mq\nipFamilyPolicy: PreferDualStack\n";
    let local = format!("{NODES}\nexternal: {{type: nodePort}}\nbroker: {{persistence: {{type: local}}}}\n");
    for base in
        [EVERY_COMPONENT, &local, "version: 4.9.7\nacl: {enabled: false}\nmetrics: {exporter: {image: exporter:1}}\n"]
    {
        let values = format!("{base}{shared}");
        for object in [objects(&values, &[]), objects(&values, &["--only", "smoke-test"])].concat() {
            let (metadata, spec) = (&object["metadata"], &object["spec"]);
            assert_eq!(metadata["labels"]["app.kubernetes.io/part-of"], "shop", "{metadata}");
            assert_eq!(metadata["annotations"]["owner"], "shop", "{metadata}");
            assert!(object["kind"] != "Service" || spec["ipFamilyPolicy"] == "PreferDualStack", "{metadata}");
            let template = &spec["template"];
            // The Job that generates the Secrets also passes the labels on to them.
            let is_secrets_job =
                object["kind"] == "Job" && metadata["labels"]["app.kubernetes.io/component"] == "secrets";
            let uses = usize::from(template.is_object()) + usize::from(is_secrets_job);
            assert_eq!(spec.to_string().matches("part-of").count(), uses, "{metadata}");
            if template.is_object() {
                assert_eq!(template["metadata"]["labels"]["app.kubernetes.io/part-of"], "shop", "{metadata}");
                assert_eq!(template["metadata"]["annotations"]["backup"], "daily", "{metadata}");
                let placement = ["nodeSelector", "tolerations", "priorityClassName"].map(|key| &template["spec"][key]);
                assert_eq!(json!(placement), json!([{"pool": "mq"}, [{"key": "mq", "operator": "Exists"}], "mq"]));
            }
        }
    }
}

#[test]
fn a_components_own_value_wins() {
    let values = "commonLabels: {a: top, b: top}\nnodeSelector: {a: top, b: top, c: top}\npriorityClassName: top\n\
        tolerations: [{operator: Exists}]\nbroker: {labels: {a: own}, nodeSelector: {a: own, b: null}, \
        tolerations: [], priorityClassName: ''}";
    let rendered = objects(values, &[]);
    let broker = find(&rendered, "StatefulSet", "rocketmq-broker");
    let pod = &broker["spec"]["template"];
    for labels in [&broker["metadata"]["labels"], &pod["metadata"]["labels"]] {
        assert_eq!([&labels["a"], &labels["b"]], ["own", "top"]);
    }
    assert_eq!(pod["spec"]["nodeSelector"], json!({"a": "own", "c": "top"}));
    assert!(pod["spec"]["tolerations"].is_null() && pod["spec"]["priorityClassName"].is_null());
}

#[test]
fn the_dashboard_runs_alike_behind_every_kind_of_route() {
    let deployment = |route: &str| {
        let console = format!(
            "acl: {{enabled: false}}\nnetworkPolicy: {{enabled: true, clients: [{{namespace: a}}]}}\nconsole:\n  {route}\n"
        );
        assert!(run(&["render", "-f"], &console).stderr.contains("error[RMQ701]"), "{route}");
        let rendered = objects(&format!("{console}  auth: {{existingSecret: login, plaintext: true}}"), &[]);
        ["Deployment", "NetworkPolicy"].map(|kind| find(&rendered, kind, "rocketmq-console").clone())
    };
    let behind_ingress = deployment("ingress: {host: ui.example}");
    assert_eq!(deployment("gateway: {host: ui.example, name: public}"), behind_ingress);
    assert_eq!(deployment("gateway: {host: ui.example, createRoute: false}"), behind_ingress);
}

#[test]
fn lint_reports_a_route_that_a_policy_blocks() {
    let values = "console: {auth: {existingSecret: a}}\nnetworkPolicy: {enabled: true, clients: [{namespace: a}]}";
    let route = "---\napiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a, namespace: mq}\n\
        spec: {rules: [{backendRefs: [{name: rocketmq-console, port: 8082}]}]}\n";
    let manifests = run(&["render", "-n", "mq", "-f"], values).success();
    assert!(!run(&["lint"], &manifests).transcript().contains("RMQ520"));
    assert!(run(&["lint"], &(manifests + route)).transcript().contains("RMQ520"));
}

#[test]
fn a_headless_service_declares_every_port_of_its_brokers() {
    let modes = [
        "mode: controller",
        "mode: replicated",
        "version: 4.9.7\nmode: replicated\nacl: {enabled: false}",
        "mode: dledger\nacl: {enabled: false}",
    ];
    let exposures = ["none", "nodePort", "loadBalancer", "hostNetwork"];
    for (mode, exposure) in modes.iter().flat_map(|mode| exposures.map(|exposure| (mode, exposure))) {
        let values =
            format!("{mode}\n{NODES}\nexternal: {{type: {exposure}}}\nbroker: {{persistence: {{type: local}}}}");
        let rendered = objects(&values, &[]);
        let ports = find(&rendered, "Service", "rocketmq-broker-headless")["spec"]["ports"].as_array().unwrap();
        assert!(ports.iter().all(|port| port["appProtocol"] == "tcp"), "{values}");
        let files = rendered.iter().filter_map(|object| object["data"].as_object()).flatten();
        let configs: Vec<&str> = files
            .filter(|(name, _)| name.starts_with("rocketmq-broker-"))
            .filter_map(|(_, text)| text.as_str())
            .collect();
        assert_eq!(configs.len(), 3, "{values}");
        for config in configs {
            let setting = |key| config.lines().find_map(|line| line.strip_prefix(key)?.parse::<u64>().ok());
            let main = setting("listenPort=").unwrap();
            let derived = mode.contains("4.9").then_some(main + 1);
            for port in [main, main - 2].into_iter().chain(derived.or(setting("haListenPort="))) {
                assert!(ports.iter().any(|declared| declared["port"] == port), "{port} in {values}");
            }
        }
    }
}

#[test]
fn findings_name_their_field() {
    let proxy = |fields: &str| format!("acl: {{enabled: true, adminSecret: a}}\nproxy: {{enabled: true, {fields}}}\n");
    let clients = |entry: &str| format!("networkPolicy: {{enabled: true, clients: [{entry}]}}\n");
    let ingress = proxy("ingress: {host: mq.example, className: nginx}");
    let gateway = proxy("replicas: 1, gateway: {host: mq.example, name: public, namespace: edge}");
    let balancers = |fields: &str| format!("external: {{type: loadBalancer, loadBalancer: {{{fields}}}}}");
    for (values, expected) in [
        ("commonLabels: {app.kubernetes.io/name: a}".to_owned(), "commonLabels"),
        (proxy("gateway: {name: public}"), "`proxy.gateway` is missing the required field `host`"),
        (proxy("gateway: {host: mq.example}"), "`proxy.gateway` is missing the required field `name`"),
        (proxy("autoscaling: {minReplicas: 2}"), "missing the required field `maxReplicas`"),
        (proxy("autoscaling: {minReplicas: 3, maxReplicas: 2}"), "conflicts with `proxy.autoscaling.minReplicas`"),
        (proxy("autoscaling: {maxReplicas: 2}, resources: {requests: null}"), "needs a CPU request"),
        (ingress.clone() + &clients("{namespace: shop}"), "RMQ713"),
        (gateway.clone() + &clients("{namespace: edge, podLabels: {app: shop}}"), "RMQ713"),
        (clients("{namespace: '*', podLabels: {app: }}"), "`networkPolicy.clients[0].podLabels.app` has no value"),
        (clients("{namespace: '*', podLabels: }"), "`networkPolicy.clients[0].podLabels` has no value"),
        ("nodeSelector: {pool: }".to_owned(), "`nodeSelector.pool` has no value"),
        (balancers("services: {rocketmq-brokr-0: {annotations: {a: b}}}"), "did you mean `rocketmq-broker-0`"),
        (balancers("annotations: {rocketmq-broker-0: {a: b}}"), "services.SERVICE.annotations"),
        ("initResources: {limits: {memory: 128m}}".to_owned(), "use `128Mi`"),
        ("broker: {sidecars: [{name: a, image: a:1, resources: {limits: {memory: 2Mi}}}]}".to_owned(), "too small"),
        ("broker: {persistence: {storageClass: '-', selector: {a: b}}}".to_owned(), "`controller.storageClass`"),
        ("broker: {config: {metricsExporterType: OTLP_GRPC}}".to_owned(), "OpenTelemetry Collector"),
        ("topics: [{name: RMQ_SYS_TRACE_TOPIC}]".to_owned(), "broker.config.traceTopicEnable"),
    ] {
        let output = run(&["render", "-f"], &values);
        assert!(output.stderr.contains(expected), "{values}\n{}", output.stderr);
    }
    for values in [ingress + &clients("{namespace: ingress-nginx}"), gateway + &clients("{namespace: edge}")] {
        let output = run(&["lint", "--deny", "warning"], &values);
        assert_eq!(output.code, 0, "{}", output.transcript());
    }
}

#[test]
fn one_load_balancer_can_differ() {
    let internal = "service.beta.kubernetes.io/azure-load-balancer-internal";
    let shared = format!(
        "acl: {{enabled: false}}\nexternal:\n  type: loadBalancer\n  loadBalancer:\n    annotations: {{{internal}: 'true'}}\n"
    );
    let values = format!("{shared}    services: {{rocketmq-broker-1: {{annotations: {{{internal}: 'false'}}}}}}");
    let rendered = objects(&values, &[]);
    let annotation = |name| &find(&rendered, "Service", name)["metadata"]["annotations"][internal];
    assert_eq!(["rocketmq-broker-0", "rocketmq-broker-1"].map(annotation), ["true", "false"]);
    let is_public = |values| run(&["lint"], values).transcript().contains("that any address can reach");
    assert!(is_public(&values) && !is_public(&shared));
}

#[test]
fn plan_announces_the_drop_to_one_proxy() {
    let new = "proxy: {enabled: true, autoscaling: {minReplicas: 2, maxReplicas: 4}}";
    let rendered = objects(new, &[]);
    assert!(find(&rendered, "Deployment", "rocketmq-proxy")["spec"]["replicas"].is_null());
    assert_eq!(find(&rendered, "HorizontalPodAutoscaler", "rocketmq-proxy")["spec"]["maxReplicas"], 4);
    for (old, drops) in [("replicas: 1", false), ("replicas: 2", true), ("autoscaling: {maxReplicas: 9}", false)] {
        let old = format!("proxy: {{enabled: true, {old}}}");
        let dir = TempDir::new().with_file("old.yaml", &old).with_file("new.yaml", new);
        let output = rmq(["plan", "old.yaml", "new.yaml", "--fail-on-unknown"]).current_dir(dir.path()).run();
        assert_eq!((output.code, output.stdout.contains("down to one")), (0, drops), "{}", output.transcript());
    }
}

#[test]
fn the_dashboard_has_an_address_unless_it_listens_on_loopback() {
    for (console, is_listed) in [
        ("{}", false),
        ("{auth: {open: true}}", true),
        ("{extraEnv: [{name: SERVER_ADDRESS, value: 0.0.0.0}]}", true),
        ("{auth: {open: true}, extraEnv: [{name: SERVER_ADDRESS, value: 127.0.0.1}]}", false),
    ] {
        let values = format!("console: {console}\nacl: {{enabled: false}}\n");
        let manifests = run(&["render", "-f"], &values).success();
        for input in [&values, &manifests] {
            let table = run(&["addresses", "-f"], input).success();
            assert_eq!(table.contains("rocketmq-console:8082"), is_listed, "{console}\n{table}");
        }
    }
}
