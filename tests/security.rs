//! The ACL provider, the client list, certificate verification, and the findings about exposure.

use serde_json::{Value, json};
use support::{CommandOutput, Invocation, TempDir};

const PRODUCTION: &str = include_str!("../examples/production.yaml");
const PROVIDER: &str = "dev.rmq.acl.DenyByDefaultProvider";
const ACL: &str = "acl: {enabled: true, adminSecret: admin}\n";

fn rmq(arguments: &str, stdin: &str) -> CommandOutput {
    Invocation::new(env!("CARGO_BIN_EXE_rmq"), arguments.split_whitespace()).stdin(stdin).run()
}

fn objects(values: &str, arguments: &str) -> Vec<Value> {
    let list: Value =
        serde_json::from_str(&rmq(&format!("render -f - -o json {arguments}"), values).success()).unwrap();
    list["items"].as_array().unwrap().clone()
}

fn find<'a>(objects: &'a [Value], kind: &str, component: &str) -> &'a Value {
    let name = format!("rocketmq-{component}");
    objects.iter().find(|object| object["kind"] == kind && object["metadata"]["name"] == name).unwrap()
}

/// Returns the components of the objects that contain `text`.
fn components_with(objects: &[Value], text: &str) -> Vec<String> {
    let matching = objects.iter().filter(|object| object.to_string().contains(text));
    matching
        .map(|object| {
            object["metadata"]["labels"]["app.kubernetes.io/component"].as_str().unwrap_or("shared").to_owned()
        })
        .collect()
}

/// Returns the severity and code of each security finding, sorted.
fn findings(input: &str) -> Vec<String> {
    let output = rmq("lint --message-format concise -", input).stdout;
    let mut found: Vec<String> =
        output.split([' ', ':']).filter(|word| word.contains("[RMQ7")).map(str::to_owned).collect();
    found.sort();
    found
}

#[test]
fn the_provider_is_rendered_only_where_it_is_needed_or_requested() {
    let key = "broker.config.authorizationProvider";
    for (settings, expected) in [
        ("version=5.5.0".to_owned(), &["broker", "proxy"][..]),
        ("version=5.3.3,mode=standalone".to_owned(), &["broker", "proxy"]),
        ("acl.enabled=false".to_owned(), &[]),
        ("version=5.5.1".to_owned(), &["broker", "proxy"]),
        ("version=5.5.2".to_owned(), &["broker", "proxy"]),
        ("version=5.4.1,mode=standalone".to_owned(), &["broker", "proxy"]),
        ("version=5.6.0,acceptUntestedVersion=5.6.0".to_owned(), &["broker", "proxy"]),
        (format!("version=5.5.2,{key}={PROVIDER}"), &["broker", "proxy"]),
        (format!("{key}=com.example.Provider"), &["proxy"]),
    ] {
        let objects = objects(ACL, &format!("--set proxy.enabled=true,{settings}"));
        assert_eq!(components_with(&objects, PROVIDER), expected, "{settings}");
        assert_eq!(components_with(&objects, "/lib/rmq-acl.jar"), expected, "{settings}");
        assert_eq!(components_with(&objects, "\"rmq-acl.jar\":").is_empty(), expected.is_empty(), "{settings}");
    }
    assert_eq!(findings(&format!("{ACL}version: 5.5.2")), [""; 0]);
    assert_eq!(components_with(&objects(ACL, "--only broker"), "\"rmq-acl.jar\":"), ["shared"]);
}

#[test]
fn the_provider_survives_user_volumes_and_patches() {
    let values = format!(
        "{ACL}broker:\n  extraVolumes: [{{name: rmq-acl, emptyDir: {{}}}}]\npatches:\n\
         - target: {{kind: StatefulSet, component: broker}}\n  \
         json: [{{op: replace, path: /spec/template/spec/containers/0/volumeMounts, value: []}}]\n"
    );
    let objects = objects(&values, "");
    let mounts = &find(&objects, "StatefulSet", "broker")["spec"]["template"]["spec"]["containers"][0]["volumeMounts"];
    assert_eq!((&mounts[1]["name"], &mounts[1]["subPath"]), (&json!("rmq-acl-2"), &json!("rmq-acl.jar")));
}

#[test]
fn each_kind_of_client_becomes_its_peer() {
    let values = "proxy: {enabled: true}\nnetworkPolicy:\n  enabled: true\n  clients:\n  - {namespace: \"123\"}\n  \
                  - {namespace: \"*\", podLabels: {mq: \"yes\"}}\n  - {namespaceLabels: {team: \"\"}}\n  \
                  - {podLabels: {app: a}}\n  - {cidr: 10.0.0.0/8, except: [10.1.0.0/16], proxiesOnly: true}\n";
    let objects = objects(values, "");
    let release = json!({"app.kubernetes.io/name": "rocketmq", "app.kubernetes.io/instance": "rocketmq"});
    let peers = [
        json!({"podSelector": {"matchLabels": release}}),
        json!({"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "123"}}}),
        json!({"namespaceSelector": {}, "podSelector": {"matchLabels": {"mq": "yes"}}}),
        json!({"namespaceSelector": {"matchLabels": {"team": ""}}}),
        json!({"podSelector": {"matchLabels": {"app": "a"}}}),
        json!({"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}}),
    ];
    for (component, count) in [("namesrv", 5), ("broker", 5), ("proxy", 6)] {
        let rules = find(&objects, "NetworkPolicy", component)["spec"]["ingress"].as_array().unwrap();
        assert_eq!(rules[0]["from"], json!(peers[..count]), "{component}");
        assert!(rules.iter().all(|rule| rule["from"].is_array()), "{component}");
    }
    assert_eq!(find(&objects, "NetworkPolicy", "console")["spec"]["ingress"], Value::Null);
}

#[test]
fn an_invalid_client_is_an_error() {
    for (client, expected) in [
        ("{}", "selects no client"),
        ("{podLabels: {}}", "selects no client"),
        ("{namespace: Shop}", "a namespace name or `*`"),
        ("{podLabels: {\"a b\": c}}", "a label key"),
        ("{namespace: a, cidr: 10.0.0.0/8}", "both Pods and an address block"),
        ("{namespace: a, namespaceLabels: {b: c}}", "both `namespace` and `namespaceLabels`"),
        ("{cidr: 10.0.0.1/8}", "all host bits must be 0"),
        ("{cidr: 10.0.0.0/33}", "a CIDR range"),
        ("{cidr: 10.0.0.0/8, except: [11.0.0.0/16]}", "is not a part of"),
        ("{cidr: 10.0.0.0/8, except: [10.0.0.0/8]}", "is not a part of"),
        ("{cidr: \"::/0\", except: [10.0.0.0/8]}", "is not a part of"),
        ("{namespace: a, proxiesOnly: true}", "set `proxy.enabled: true`"),
        (&["{namespace: a}"; 257].join(","), "more than 256 entries"),
    ] {
        let error = rmq("render -f -", &format!("networkPolicy: {{enabled: true, clients: [{client}]}}")).failure();
        assert!(error.contains(expected), "{client}: {error}");
    }
}

#[test]
fn addresses_lists_the_allowed_clients() {
    let text = rmq("addresses -f - --from other-namespace", PRODUCTION).success();
    assert!(text.contains("works only from namespaces matching `kubernetes.io/metadata.name=shop`\n"), "{text}");
    assert!(text.contains("proxies only: namespaces matching `kubernetes.io/metadata.name=partners`"), "{text}");
    assert!(rmq("addresses -f - --from same-namespace", PRODUCTION).stdout.contains("cannot connect"));
    let only_proxies = PRODUCTION.replace("  - namespace: shop\n", "");
    let text = rmq("addresses -f - --from other-namespace", &only_proxies).success();
    assert!(text.contains("rocketmq-proxy") && !text.contains("rocketmq-namesrv"), "{text}");
    rmq("lint --deny warning -", &only_proxies).success();
}

#[test]
fn plan_assesses_security_changes() {
    let dir = TempDir::new().with_file("old.yaml", PRODUCTION);
    for (settings, expected) in [
        ("networkPolicy.clients[0].namespace=other", "does not cover can no longer connect"),
        ("networkPolicy.clients[2].namespace=other", "admits additional sources"),
        ("networkPolicy.clients=null", "Network access control is removed"),
        ("tls.verify=false", "no longer verify"),
        ("acl.enforce=false", "Access control is disabled"),
        ("broker.config.authorizationProvider=", "The ACL provider is removed"),
    ] {
        let new = rmq(&format!("render -f - --set {settings}"), PRODUCTION).success();
        let plan = Invocation::new(env!("CARGO_BIN_EXE_rmq"), ["plan", "old.yaml", "-", "--fail-on-unknown"]);
        let output = plan.current_dir(dir.path()).stdin(new).run();
        assert!(output.code == 0 && output.stdout.contains(expected), "{settings}: {}", output.transcript());
    }
}

#[test]
fn every_container_that_connects_verifies_and_only_servers_have_the_key() {
    let mut all = objects(PRODUCTION, "--set console.enabled=true");
    all.extend(objects(PRODUCTION, "--only smoke-test"));
    let containers: Vec<&Value> =
        all.iter().filter_map(|object| object["spec"]["template"]["spec"]["containers"].as_array()).flatten().collect();
    assert_eq!(containers.len(), 12);
    for container in containers {
        let text = container.to_string();
        assert!(text.contains("/run/tls-ca/ca.crt") && text.contains("\"/run/tls-ca\""), "{}", container["name"]);
    }
    assert_eq!(components_with(&all, "\"/run/tls\""), ["namesrv", "controller", "broker", "proxy"]);
    assert_eq!(
        components_with(&objects(PRODUCTION, "--set tls.verify=false"), "tls-ca"),
        [] as [std::string::String; 0]
    );
}

#[test]
fn values_and_their_manifests_get_the_same_findings() {
    let (public, local) = ("warning[RMQ710]", "info[RMQ711]");
    let open = "acl: {enabled: false}\n";
    let balancer =
        |settings| format!("{open}external: {{type: loadBalancer, domain: a.example, loadBalancer: {{{settings}}}}}\n");
    let proxies = "proxy: {enabled: true, service: LoadBalancer}\n";
    for (values, expected) in [
        (balancer(""), &[public, public][..]),
        (balancer("").replace(open, ""), &[public]),
        (balancer("sourceRanges: [10.0.0.0/8]") + proxies, &[]),
        (balancer("sourceRanges: [10.0.0.0/8, \"::/0\"]"), &[public, public]),
        (balancer("sourceRanges: [0.0.0.0/1, 128.0.0.0/1]"), &[public, public]),
        (balancer("annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.0.0.0/8}"), &[]),
        (balancer("annotations: {networking.gke.io/load-balancer-type: Internal}"), &[local, local]),
        (
            balancer("annotations: {service.beta.kubernetes.io/azure-load-balancer-internal: \"false\"}"),
            &[public, public],
        ),
        (proxies.to_owned() + open, &[public]),
        (proxies.to_owned(), &[]),
        (include_str!("../examples/host-network.yaml").to_owned() + open, &[local, local]),
        ("version: 4.9.7\nbroker: {config: {aclEnable: true}}\n".to_owned() + open, &["warning[RMQ707]"]),
    ] {
        assert_eq!(findings(&values), expected, "{values}");
        assert_eq!(findings(&rmq("render -f -", &values).success()), expected, "the manifests of {values}");
    }
}

#[test]
fn the_production_profile_and_examples_have_no_warning() {
    let profile = rmq("init --profile production -n mq", "").success();
    for values in [&profile, PRODUCTION, include_str!("../examples/load-balancers.yaml")] {
        rmq("lint --deny warning -", values).success();
    }
    let (production, basic) = (objects(&profile, ""), objects(&rmq("init", "").success(), ""));
    for feature in ["authServer=true", "kubernetes.io/metadata.name", "minDomains", "PrometheusRule"] {
        assert!(!components_with(&production, feature).is_empty(), "{feature}");
        assert!(components_with(&basic, feature).is_empty(), "{feature}");
    }
}
