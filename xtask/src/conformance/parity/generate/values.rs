//! Proptest strategies that generate valid values files.

use proptest::prelude::*;
use serde_json::{Value, json};

use super::object::{
    FieldStrategy, ValueStrategy, arbitrary_dns_label, arbitrary_object, arbitrary_string_map, one_of, optional_field,
    required_field,
};
use super::shape::{ClusterTopology, Exposure};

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
pub fn arbitrary_values(topology: &ClusterTopology) -> ValueStrategy {
    let accept_data_loss = (topology.storage_type == "emptyDir").then_some(Value::Bool(true));
    arbitrary_object(vec![
        arbitrary_mode(topology),
        ("version", Just(topology.version.map(Value::from)).boxed()),
        // RocketMQ 4 has no ACL.
        ("acl", Just(topology.version.map(|_| json!({"enabled": false}))).boxed()),
        ("acceptKnownDataLoss", Just(accept_data_loss).boxed()),
        optional_field("clusterName", "[A-Za-z][A-Za-z0-9_-]{0,30}"),
        optional_field("image", arbitrary_image(topology)),
        optional_field("timezone", one_of(&["Asia/Shanghai", "UTC", "Europe/Berlin"])),
        required_field("nodes", node_list_strategy(topology.node_count())),
        required_field("namesrv", arbitrary_namesrv(topology)),
        required_field("broker", arbitrary_broker(topology)),
        optional_field("console", arbitrary_console()),
        optional_field("metrics", arbitrary_metrics()),
        optional_field(
            "logs",
            arbitrary_object(vec![
                optional_field("stdout", any::<bool>()),
                optional_field("sizeLimit", one_of(&["512Mi", "2Gi", "4Gi"])),
            ]),
        ),
        optional_field(
            "toolbox",
            arbitrary_object(vec![
                optional_field("enabled", any::<bool>()),
                optional_field("labels", arbitrary_labels()),
            ]),
        ),
        required_field("external", arbitrary_external_access(topology.exposure)),
        optional_field(
            "smokeTest",
            arbitrary_object(vec![
                optional_field("timeout", 10..=3600u16),
                optional_field("labels", arbitrary_labels()),
            ]),
        ),
        optional_field(
            "dns",
            arbitrary_object(vec![optional_field("clusterDomain", one_of(&["cluster.local", "k8s.example.com"]))]),
        ),
    ])
}

/// Generates a mode that is valid for the topology. A set `version` is RocketMQ 4, for which only `dledger` is
/// generated.
fn arbitrary_mode(topology: &ClusterTopology) -> FieldStrategy {
    match (topology.version, topology.replicas) {
        (Some(_), _) => optional_field("mode", one_of(&["dledger"])),
        (None, 1) => required_field("mode", Just("standalone")),
        (None, _) => optional_field("mode", one_of(&["controller", "replicated"])),
    }
}

fn arbitrary_image(topology: &ClusterTopology) -> ValueStrategy {
    // A topology sets `version` only for RocketMQ 4.
    let version_tag = if topology.version.is_some() { "4.9.7" } else { "5.5.0" };
    arbitrary_object(vec![
        optional_field("registry", one_of(&["registry.example.com", "10.0.0.1:5000/mirror"])),
        optional_field("repository", one_of(&["apache/rocketmq", "team/rocketmq-custom"])),
        optional_field("tag", one_of(&["", version_tag, "custom-1"])),
        optional_field("home", one_of(&["", "/opt/rocketmq"])),
        optional_field("pullPolicy", one_of(&["Always", "IfNotPresent", "Never"])),
        optional_field("pullSecrets", proptest::collection::vec(arbitrary_dns_label(), 0..=2)),
    ])
}

fn node_list_strategy(count: u16) -> ValueStrategy {
    let node = |index: u16| json!({"name": format!("node{index}"), "address": format!("192.168.1.{}", 10 + index)});
    Just((0..count).map(node).collect::<Value>()).boxed()
}

fn arbitrary_namesrv(topology: &ClusterTopology) -> ValueStrategy {
    let mut fields = vec![
        required_field("replicas", Just(topology.namesrv_replicas)),
        optional_field("port", 9876..=9900u16),
        optional_field(
            "jvm",
            arbitrary_object(vec![
                optional_field("heap", one_of(&["256Mi", "512Mi"])),
                optional_field("options", arbitrary_jvm_options()),
            ]),
        ),
    ];
    if topology.exposure != Exposure::None {
        fields.push(optional_field("nodePort", 30001..=30050u16));
    }
    fields.extend(arbitrary_pod_settings());
    arbitrary_object(fields)
}

fn arbitrary_broker(topology: &ClusterTopology) -> ValueStrategy {
    let mut fields = vec![
        required_field("groups", Just(topology.groups)),
        required_field("replicas", Just(topology.replicas)),
        optional_field("config", arbitrary_broker_config()),
        optional_field(
            "configUnchecked",
            arbitrary_string_map("[a-z]{3,8}Vendor", "[a-z0-9]([a-z0-9 ]{0,6}[a-z0-9])?"),
        ),
        required_field("jvm", arbitrary_jvm(topology)),
        required_field("resources", Just(broker_resources(topology))),
        required_field("persistence", arbitrary_persistence(topology.storage_type)),
        optional_field("antiAffinity", one_of(&["required", "preferred", "none"])),
        optional_field(
            "rollout",
            arbitrary_object(vec![optional_field("onConfigChange", one_of(&["restart", "manual"]))]),
        ),
    ];
    if let Exposure::NodePort { base_port, port_step, unused_ports, .. } = topology.exposure {
        fields.push(required_field("port", Just(base_port)));
        fields.push(required_field("portStep", Just(port_step)));
        fields.push(required_field("groupPortStride", Just(port_step * topology.replicas + unused_ports)));
    }
    fields.extend(arbitrary_pod_settings());
    arbitrary_object(fields)
}

fn arbitrary_broker_config() -> ValueStrategy {
    arbitrary_object(vec![
        optional_field("fileReservedTime", 24..=168u16),
        optional_field("waitTimeMillsInSendQueue", 200..=2000u16),
        optional_field("autoCreateTopicEnable", any::<bool>()),
        optional_field("flushDiskType", one_of(&["ASYNC_FLUSH"])),
        optional_field("maxMessageSize", 1_048_576..=8_388_608u32),
        optional_field("deleteWhen", one_of(&["04", "02;14"])),
    ])
}

fn arbitrary_jvm(topology: &ClusterTopology) -> ValueStrategy {
    arbitrary_object(vec![
        required_field("heap", Just(format!("{}Mi", topology.heap_mib))),
        required_field("direct", Just(format!("{}Mi", topology.direct_memory_mib))),
        optional_field("options", arbitrary_jvm_options()),
    ])
}

fn arbitrary_jvm_options() -> impl Strategy<Value = Vec<String>> {
    proptest::collection::vec("-D[a-z]{1,8}=[a-z0-9]{1,8}", 0..=2)
}

/// Returns the broker's resources. The memory limit leaves about half of the memory for the page cache.
fn broker_resources(topology: &ClusterTopology) -> Value {
    let jvm_mib = topology.heap_mib + topology.direct_memory_mib;
    let limit_mib = jvm_mib * 2 + 512;
    json!({
        "requests": {"cpu": "500m", "memory": format!("{jvm_mib}Mi")},
        "limits": {"memory": format!("{limit_mib}Mi")}
    })
}

/// Generates `persistence` values with the fields that `storage_type` accepts. The type `claim` means a PVC.
fn arbitrary_persistence(storage_type: &'static str) -> ValueStrategy {
    let mut fields = vec![required_field("type", Just(storage_type))];
    if storage_type == "claim" || storage_type == "local" {
        fields.push(optional_field("size", one_of(&["20Gi", "1.5Ti", "500G"])));
    }
    if storage_type == "claim" {
        fields.push(optional_field("storageClass", arbitrary_dns_label()));
    }
    if storage_type == "local" || storage_type == "hostPath" {
        fields.push(optional_field("path", one_of(&["/var/lib/rocketmq", "/data/mq"])));
    }
    arbitrary_object(fields)
}

/// Generates the values of RocketMQ Dashboard (`console`): on a node port with explicit `auth`, or cluster-internal.
fn arbitrary_console() -> ValueStrategy {
    let secret = arbitrary_dns_label().prop_map(|name| json!({"existingSecret": name, "plaintext": true}));
    let auth = prop_oneof![secret, Just(json!({"open": true}))];
    let node_port = arbitrary_object(vec![
        required_field("service", Just("NodePort")),
        optional_field("nodePort", 32000..=32700u16),
        required_field("auth", auth),
        optional_field("replicas", 1..=2u16),
    ]);
    let inside = arbitrary_object(vec![
        optional_field("enabled", any::<bool>()),
        optional_field("service", Just("ClusterIP")),
        optional_field("labels", arbitrary_labels()),
    ]);
    prop_oneof![node_port, inside].boxed()
}

fn arbitrary_metrics() -> ValueStrategy {
    arbitrary_object(vec![
        optional_field("enabled", any::<bool>()),
        optional_field("port", 5557..=5600u16),
        optional_field(
            "exporter",
            arbitrary_object(vec![optional_field("image", one_of(&["registry.example.com/exporter:0.0.3"]))]),
        ),
    ])
}

fn arbitrary_external_access(exposure: Exposure) -> ValueStrategy {
    match exposure {
        Exposure::None => arbitrary_object(vec![optional_field("type", Just("none"))]),
        Exposure::NodePort { advertise: "name", .. } => arbitrary_object(vec![
            required_field("type", Just("nodePort")),
            required_field("advertise", Just("name")),
            optional_field("domain", one_of(&["mq.example.com"])),
        ]),
        Exposure::NodePort { advertise, .. } => arbitrary_object(vec![
            required_field("type", Just("nodePort")),
            required_field("advertise", Just(advertise)),
        ]),
    }
}

/// The Pod settings that all components share.
fn arbitrary_pod_settings() -> Vec<super::object::FieldStrategy> {
    vec![
        optional_field("labels", arbitrary_labels()),
        optional_field("annotations", arbitrary_string_map(r"example\.com/[a-z]{1,8}", one_of(AMBIGUOUS_STRINGS))),
        optional_field("podAnnotations", arbitrary_string_map("[a-z]{1,8}", one_of(AMBIGUOUS_STRINGS))),
        optional_field("nodeSelector", arbitrary_labels()),
        optional_field("tolerations", Just(json!([{"key": "mq", "operator": "Exists", "effect": "NoSchedule"}]))),
        optional_field("priorityClassName", arbitrary_dns_label()),
        optional_field("serviceAccount", arbitrary_dns_label()),
        optional_field("probes", Just(json!({"readiness": {"tcpSocket": {"port": 9876}, "periodSeconds": 7}}))),
        optional_field(
            "topologySpread",
            Just(json!([{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}])),
        ),
        optional_field("sidecars", Just(json!([{"name": "side", "image": "busybox:1.37", "args": ["sleep", "1e3"]}]))),
        optional_field(
            "extraEnv",
            one_of(AMBIGUOUS_STRINGS).prop_map(|value| json!([{"name": "EXTRA", "value": value}])),
        ),
    ]
}

fn arbitrary_labels() -> ValueStrategy {
    arbitrary_string_map(r"example\.com/[a-z]{1,8}", "[A-Za-z0-9]([A-Za-z0-9._-]{0,10}[A-Za-z0-9])?")
}
