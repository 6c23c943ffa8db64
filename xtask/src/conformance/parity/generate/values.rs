//! Generates valid random values, with one line per field.

use proptest::prelude::*;
use serde_json::{Value, json};

use super::object::{Field, ValueStrategy, always, label, maybe, object, one_of, string_map};
use super::shape::{Exposure, Shape};

/// Strings that a careless YAML writer or parser would misinterpret.
const AMBIGUOUS_STRINGS: &[&str] = &[
    "",
    "yes",
    "null",
    "0x1F",
    "1e3",
    "04",
    "12:30",
    "a: b",
    "- x",
    "# no comment",
    "{{ x }}",
    "%d",
    "中文 – ü",
    "'\"\\",
    " pad ",
];

/// Generates valid values for a cluster with this topology and sizing.
pub fn values(shape: &Shape) -> ValueStrategy {
    object(vec![
        mode(shape),
        ("version", Just(shape.version.map(Value::from)).boxed()),
        ("acceptKnownDataLoss", Just((shape.store == "emptyDir").then_some(Value::Bool(true))).boxed()),
        maybe("clusterName", "[A-Za-z][A-Za-z0-9_-]{0,30}"),
        maybe("image", image(shape)),
        maybe("timezone", one_of(&["Asia/Shanghai", "UTC", "Europe/Berlin"])),
        always("nodes", nodes(shape.nodes())),
        always("namesrv", namesrv(shape)),
        always("broker", broker(shape)),
        maybe("console", console()),
        maybe("metrics", metrics()),
        maybe(
            "logs",
            object(vec![maybe("stdout", any::<bool>()), maybe("sizeLimit", one_of(&["512Mi", "2Gi", "4Gi"]))]),
        ),
        maybe("toolbox", object(vec![maybe("enabled", any::<bool>()), maybe("labels", labels())])),
        always("external", external(shape.exposure)),
        maybe("smokeTest", object(vec![maybe("timeout", 10..=3600u16), maybe("labels", labels())])),
        maybe("dns", object(vec![maybe("clusterDomain", one_of(&["cluster.local", "k8s.example.com"]))])),
    ])
}

/// Generates a mode that is valid for the version and the replica count.
fn mode(shape: &Shape) -> Field {
    match (shape.version, shape.replicas) {
        (Some(_), _) => maybe("mode", one_of(&["dledger"])),
        (None, 1) => always("mode", Just("standalone")),
        (None, _) => maybe("mode", one_of(&["controller", "replicated"])),
    }
}

fn image(shape: &Shape) -> ValueStrategy {
    object(vec![
        maybe("registry", one_of(&["registry.example.com", "10.0.0.1:5000/mirror"])),
        maybe("repository", one_of(&["apache/rocketmq", "team/rocketmq-custom"])),
        maybe(
            "tag",
            one_of(if shape.version.is_some() { &["", "4.9.7", "custom-1"] } else { &["", "5.5.0", "custom-1"] }),
        ),
        maybe("home", one_of(&["", "/opt/rocketmq"])),
        maybe("pullPolicy", one_of(&["Always", "IfNotPresent", "Never"])),
        maybe("pullSecrets", proptest::collection::vec(label(), 0..=2)),
    ])
}

fn nodes(count: u16) -> ValueStrategy {
    let node = |index: u16| json!({"name": format!("node{index}"), "address": format!("192.168.1.{}", 10 + index)});
    Just((0..count).map(node).collect::<Value>()).boxed()
}

fn namesrv(shape: &Shape) -> ValueStrategy {
    let mut fields = vec![
        always("replicas", Just(shape.namesrv)),
        maybe("port", 9876..=9900u16),
        maybe("jvm", object(vec![maybe("heap", one_of(&["256Mi", "512Mi"])), maybe("options", options())])),
    ];
    if shape.exposure != Exposure::None {
        fields.push(maybe("nodePort", 30001..=30050u16));
    }
    fields.extend(pod_settings());
    object(fields)
}

fn broker(shape: &Shape) -> ValueStrategy {
    let mut fields = vec![
        always("groups", Just(shape.groups)),
        always("replicas", Just(shape.replicas)),
        maybe("config", config()),
        maybe("configUnchecked", string_map("[a-z]{3,8}Vendor", "[a-z0-9]([a-z0-9 ]{0,6}[a-z0-9])?")),
        always("jvm", jvm(shape)),
        always("resources", Just(resources(shape))),
        always("persistence", persistence(shape.store)),
        maybe("antiAffinity", one_of(&["required", "preferred", "none"])),
        maybe("rollout", object(vec![maybe("onConfigChange", one_of(&["restart", "manual"]))])),
    ];
    if let Exposure::NodePort { base, step, slack, .. } = shape.exposure {
        fields.push(always("port", Just(base)));
        fields.push(always("portStep", Just(step)));
        fields.push(always("groupPortStride", Just(step * shape.replicas + slack)));
    }
    fields.extend(pod_settings());
    object(fields)
}

fn config() -> ValueStrategy {
    object(vec![
        maybe("fileReservedTime", 24..=168u16),
        maybe("waitTimeMillsInSendQueue", 200..=2000u16),
        maybe("autoCreateTopicEnable", any::<bool>()),
        maybe("flushDiskType", one_of(&["ASYNC_FLUSH"])),
        maybe("maxMessageSize", 1_048_576..=8_388_608u32),
        maybe("deleteWhen", one_of(&["04", "02;14"])),
    ])
}

fn jvm(shape: &Shape) -> ValueStrategy {
    object(vec![
        always("heap", Just(format!("{}Mi", shape.heap))),
        always("direct", Just(format!("{}Mi", shape.direct))),
        maybe("options", options()),
    ])
}

fn options() -> impl Strategy<Value = Vec<String>> {
    proptest::collection::vec("-D[a-z]{1,8}=[a-z0-9]{1,8}", 0..=2)
}

/// Returns the broker's resources. The memory limit leaves about half of the memory for the page cache.
fn resources(shape: &Shape) -> Value {
    let used = shape.heap + shape.direct;
    json!({"requests": {"cpu": "500m", "memory": format!("{used}Mi")}, "limits": {"memory": format!("{}Mi", used * 2 + 512)}})
}

fn persistence(store: &'static str) -> ValueStrategy {
    let mut fields = vec![always("type", Just(store))];
    if store == "claim" || store == "local" {
        fields.push(maybe("size", one_of(&["20Gi", "1.5Ti", "500G"])));
    }
    if store == "claim" {
        fields.push(maybe("storageClass", label()));
    }
    if store == "local" || store == "hostPath" {
        fields.push(maybe("path", one_of(&["/var/lib/rocketmq", "/data/mq"])));
    }
    object(fields)
}

fn console() -> ValueStrategy {
    let secret = label().prop_map(|name| json!({"existingSecret": name}));
    let auth = prop_oneof![secret, Just(json!({"open": true}))];
    let node_port = object(vec![
        always("service", Just("NodePort")),
        maybe("nodePort", 32000..=32700u16),
        always("auth", auth),
        maybe("replicas", 1..=2u16),
    ]);
    let inside =
        object(vec![maybe("enabled", any::<bool>()), maybe("service", Just("ClusterIP")), maybe("labels", labels())]);
    prop_oneof![node_port, inside].boxed()
}

fn metrics() -> ValueStrategy {
    object(vec![
        maybe("enabled", any::<bool>()),
        maybe("port", 5557..=5600u16),
        maybe("exporter", object(vec![maybe("image", one_of(&["registry.example.com/exporter:0.0.3"]))])),
    ])
}

fn external(exposure: Exposure) -> ValueStrategy {
    match exposure {
        Exposure::None => object(vec![maybe("type", Just("none"))]),
        Exposure::NodePort { advertise: "name", .. } => object(vec![
            always("type", Just("nodePort")),
            always("advertise", Just("name")),
            maybe("domain", one_of(&["mq.example.com"])),
        ]),
        Exposure::NodePort { advertise, .. } => {
            object(vec![always("type", Just("nodePort")), always("advertise", Just(advertise))])
        }
    }
}

/// The Pod settings that all components share.
fn pod_settings() -> Vec<super::object::Field> {
    vec![
        maybe("labels", labels()),
        maybe("annotations", string_map(r"example\.com/[a-z]{1,8}", one_of(AMBIGUOUS_STRINGS))),
        maybe("podAnnotations", string_map("[a-z]{1,8}", one_of(AMBIGUOUS_STRINGS))),
        maybe("nodeSelector", labels()),
        maybe("tolerations", Just(json!([{"key": "mq", "operator": "Exists", "effect": "NoSchedule"}]))),
        maybe("priorityClassName", label()),
        maybe("serviceAccount", label()),
        maybe("probes", Just(json!({"readiness": {"tcpSocket": {"port": 9876}, "periodSeconds": 7}}))),
        maybe(
            "topologySpread",
            Just(json!([{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}])),
        ),
        maybe("sidecars", Just(json!([{"name": "side", "image": "busybox:1.37", "args": ["sleep", "1e3"]}]))),
        maybe("extraEnv", one_of(AMBIGUOUS_STRINGS).prop_map(|value| json!([{"name": "EXTRA", "value": value}]))),
    ]
}

fn labels() -> ValueStrategy {
    string_map(r"example\.com/[a-z]{1,8}", "[A-Za-z0-9]([A-Za-z0-9._-]{0,10}[A-Za-z0-9])?")
}
