//! Generates changes of a small cluster, with the quotas and limit ranges of its namespace.

use fastrand::Rng;
use serde_json::{Map, Value, json};

const CLASSES: [&str; 2] = ["fast", "slow"];
const PRIORITY_CLASSES: [&str; 2] = ["system-cluster-critical", "system-node-critical"];

/// Each quota key, with the unit and the step of its limit.
const QUOTA_KEYS: [(&str, &str, u64); 17] = [
    ("cpu", "m", 200),
    ("requests.cpu", "m", 200),
    ("limits.cpu", "m", 400),
    ("memory", "Mi", 200),
    ("requests.memory", "Mi", 200),
    ("limits.memory", "Mi", 400),
    ("pods", "", 1),
    ("count/pods", "", 1),
    // The keys from here on cannot have a scope.
    ("requests.ephemeral-storage", "Mi", 200),
    ("persistentvolumeclaims", "", 1),
    ("requests.storage", "Gi", 2),
    ("fast.storageclass.storage.k8s.io/requests.storage", "Gi", 2),
    ("slow.storageclass.storage.k8s.io/persistentvolumeclaims", "", 1),
    ("services", "", 1),
    ("services.nodeports", "", 1),
    ("count/replicasets.apps", "", 1),
    ("count/statefulsets.apps", "", 1),
];
const SCOPED_KEY_COUNT: usize = 8;

pub struct Case {
    pub namespace: String,
    pub old: Vec<Value>,
    pub new: Vec<Value>,
    /// They are created after the old Pods. The limits of a quota are generous until `rooms` is applied.
    pub policies: Vec<Value>,
    pub rooms: Vec<Room>,
}

/// How much of a quota key is left before the change.
pub struct Room {
    pub key: &'static str,
    pub unit: &'static str,
    pub amount: i64,
}

impl Case {
    pub fn new(random: &mut Rng, namespace: String) -> Self {
        let mut old = vec![stateful_set(random, "namesrv"), deployment(random), service("first", 1)];
        let mut new = old.clone();
        for _ in 0..random.usize(1..=2) {
            change(random, &mut new);
        }
        let (mut policies, mut rooms) = (Vec::new(), Vec::new());
        if random.u8(0..4) > 0 {
            policies.push(quota(random, &mut rooms));
        }
        if policies.is_empty() || random.u8(0..4) == 0 {
            policies.push(limit_range(random));
        }
        for object in old.iter_mut().chain(&mut new).chain(&mut policies) {
            object["metadata"]["namespace"] = json!(namespace);
        }
        Self { namespace, old, new, policies, rooms }
    }
}

fn pick<T: Copy>(random: &mut Rng, choices: &[T]) -> T {
    choices[random.usize(..choices.len())]
}

fn change(random: &mut Rng, objects: &mut Vec<Value>) {
    let (name, workload) = (format!("added-{}", objects.len()), random.usize(0..2));
    match random.u8(0..9) {
        0 => objects.push(stateful_set(random, &name)),
        1 => objects.push(service(&name, random.usize(1..=2))),
        2 | 3 => objects[workload]["spec"]["replicas"] = json!(random.u32(1..=3)),
        4 | 5 => objects[workload]["spec"]["template"]["metadata"]["annotations"] = json!({"restart": "now"}),
        _ => objects[workload]["spec"]["template"]["spec"]["containers"][0]["resources"] = resources(random),
    }
}

fn resources(random: &mut Rng) -> Value {
    let mut resources = json!({"requests": {}, "limits": {}});
    for (resource, unit) in [("cpu", "m"), ("memory", "Mi"), ("ephemeral-storage", "Mi")] {
        let request = 100 * random.u32(1..=4);
        if random.u8(0..8) > 0 {
            resources["requests"][resource] = json!(format!("{request}{unit}"));
        }
        if random.u8(0..8) > 0 {
            resources["limits"][resource] = json!(format!("{}{unit}", request * random.u32(1..=3)));
        }
    }
    resources
}

/// The Pods have a scheduling gate, so they never run.
fn workload(random: &mut Rng, kind: &str, name: &str, program: &str) -> Value {
    let container = json!({"name": "server", "image": "apache/rocketmq:5.5.0", "command": ["sh", program], "resources": resources(random)});
    let mut pod = json!({"containers": [container], "schedulingGates": [{"name": "rmq.dev/e2e"}]});
    if random.u8(0..3) == 0 {
        let mut init = json!({"name": "init", "image": "busybox", "resources": resources(random)});
        if random.bool() {
            init["restartPolicy"] = json!("Always");
        }
        pod["initContainers"] = json!([init]);
    }
    if random.u8(0..3) == 0 {
        pod["priorityClassName"] = json!(pick(random, &PRIORITY_CLASSES));
    }
    let template = json!({"metadata": {"labels": {"app": name}}, "spec": pod});
    let spec = json!({"replicas": random.u32(1..=2), "selector": {"matchLabels": {"app": name}}, "template": template});
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec})
}

fn stateful_set(random: &mut Rng, name: &str) -> Value {
    let mut object = workload(random, "StatefulSet", name, "mqnamesrv");
    let resources = json!({"requests": {"storage": format!("{}Gi", random.u32(1..=4))}});
    let claim =
        json!({"accessModes": ["ReadWriteOnce"], "storageClassName": pick(random, &CLASSES), "resources": resources});
    object["spec"]["volumeClaimTemplates"] = json!([{"metadata": {"name": "store"}, "spec": claim}]);
    object
}

fn deployment(random: &mut Rng) -> Value {
    let mut object = workload(random, "Deployment", "proxy", "mqproxy");
    let (surge, unavailable) = pick(random, &[(1, 0), (1, 0), (0, 1), (1, 1)]);
    object["spec"]["strategy"] = json!({"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}});
    object
}

fn service(name: &str, port_count: usize) -> Value {
    let ports: Vec<Value> = (1..=port_count).map(|port| json!({"name": format!("p{port}"), "port": port})).collect();
    let kind = if name == "first" { "ClusterIP" } else { "NodePort" };
    json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"type": kind, "ports": ports}})
}

fn quota(random: &mut Rng, rooms: &mut Vec<Room>) -> Value {
    let mut spec = json!({});
    let class = [pick(random, &PRIORITY_CLASSES)];
    match random.u8(0..10) {
        0 => spec["scopes"] = json!([pick(random, &["Terminating", "NotTerminating", "NotBestEffort"])]),
        1 | 2 => {
            let term =
                json!({"scopeName": "PriorityClass", "operator": pick(random, &["In", "NotIn"]), "values": class});
            spec["scopeSelector"] = json!({"matchExpressions": [term]});
        }
        _ => {}
    }
    let keys = if spec == json!({}) { &QUOTA_KEYS[..] } else { &QUOTA_KEYS[..SCOPED_KEY_COUNT] };
    let mut hard = Map::new();
    for _ in 0..3 {
        let (key, unit, step) = pick(random, keys);
        if hard.insert(key.to_owned(), json!("1P")).is_none() {
            rooms.push(Room { key, unit, amount: step.cast_signed() * pick(random, &[-1, 0, 0, 1, 1, 2, 4, 8]) });
        }
    }
    spec["hard"] = hard.into();
    json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "quota"}, "spec": spec})
}

fn limit_range(random: &mut Rng) -> Value {
    let (resource, unit) = pick(random, &[("cpu", "m"), ("memory", "Mi")]);
    let amount = |hundreds: u32| json!({resource: format!("{}{unit}", hundreds * 100)});
    let limit = match random.u8(0..9) {
        0 => json!({"type": "Container", "min": amount(random.u32(1..=3))}),
        1 => json!({"type": "Container", "max": amount(random.u32(3..=8))}),
        2 => json!({"type": "Container", "default": amount(random.u32(1..=3))}),
        3 => json!({"type": "Container", "default": amount(4), "defaultRequest": amount(random.u32(1..=4))}),
        4 => json!({"type": "Container", "maxLimitRequestRatio": {resource: "2"}}),
        5 => json!({"type": "Pod", "min": amount(random.u32(2..=4))}),
        6 => json!({"type": "Pod", "max": amount(random.u32(4..=9))}),
        7 => json!({"type": "PersistentVolumeClaim", "max": {"storage": "2Gi"}}),
        _ => json!({"type": "PersistentVolumeClaim", "min": {"storage": "3Gi"}}),
    };
    json!({"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "range"}, "spec": {"limits": [limit]}})
}
