//! Checks the objects of a Helm release: Helm's metadata, and what remains after an uninstall.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::{RELEASE, SECOND_RELEASE};
use crate::process::wait_for;
use crate::scenario::installation::apply::compare;
use crate::testbed::Testbed;

/// The names of the objects that Kubernetes creates in every namespace.
const DEFAULT_OBJECT_NAMES: [&str; 2] = ["kube-root-ca.crt", "default"];
/// The namespaced kinds to list: the kinds that `rmq` renders, Pods, PVCs, and Secrets (which store Helm releases).
const LISTED_KINDS: [(&str, &str); 13] = [
    ("v1", "ConfigMap"),
    ("v1", "Pod"),
    ("v1", "Secret"),
    ("v1", "Service"),
    ("v1", "ServiceAccount"),
    ("v1", "PersistentVolumeClaim"),
    ("apps/v1", "Deployment"),
    ("apps/v1", "StatefulSet"),
    ("batch/v1", "Job"),
    ("networking.k8s.io/v1", "NetworkPolicy"),
    ("rbac.authorization.k8s.io/v1", "Role"),
    ("rbac.authorization.k8s.io/v1", "RoleBinding"),
    ("policy/v1", "PodDisruptionBudget"),
];

/// Returns a rendered object with the labels and annotations that the chart adds.
pub fn with_helm_metadata(rendered: &Value) -> Value {
    let mut object = rendered.clone();
    let metadata = &mut object["metadata"];
    metadata["labels"]["app.kubernetes.io/managed-by"] = json!("Helm");
    metadata["labels"]["helm.sh/chart"] = json!(format!("rocketmq-{}", env!("CARGO_PKG_VERSION")));
    if object["kind"] == "PersistentVolume" {
        object["metadata"]["annotations"]["helm.sh/resource-policy"] = json!("keep");
    }
    object
}

/// Converts the rendered smoke test Job into the chart's test hook.
pub fn convert_to_test_hook(job: &mut Value) {
    job["metadata"]["name"] = json!(format!("{RELEASE}-smoke-test"));
    job["metadata"]["annotations"]["helm.sh/hook"] = json!("test");
}

/// Fails unless the live objects have every expected field, exactly the expected labels, and Helm's ownership
/// annotation.
pub fn ensure_live_objects_match(expected: &[Value], live: &[Value]) -> Result<()> {
    compare::ensure_fields_match(expected, live)?;
    for (expected, live) in expected.iter().zip(live) {
        let (expected_labels, live_labels) = (&expected["metadata"]["labels"], &live["metadata"]["labels"]);
        // The API server adds labels to a Job, so a Job's labels need not match exactly.
        let may_have_server_labels = live["kind"] == "Job";
        ensure!(
            expected_labels == live_labels || may_have_server_labels,
            "{}: labels {live_labels}, not {expected_labels}",
            kind_and_name(live)
        );
        let is_hook = !live["metadata"]["annotations"]["helm.sh/hook"].is_null();
        let owner = &live["metadata"]["annotations"]["meta.helm.sh/release-name"];
        ensure!(is_hook || owner == RELEASE, "{} belongs to {owner}", kind_and_name(live));
    }
    Ok(())
}

/// Fails unless both lists contain the same objects, in any order.
pub fn ensure_same(expected: &[Value], actual: &[Value]) -> Result<()> {
    let sorted = |objects: &[Value]| {
        let mut objects = objects.to_vec();
        objects.sort_by_key(kind_and_name);
        objects
    };
    let (expected, actual) = (sorted(expected), sorted(actual));
    ensure!(expected.len() == actual.len(), "{} objects, not {}", actual.len(), expected.len());
    compare::ensure_fields_match(&expected, &actual)?;
    compare::ensure_fields_match(&actual, &expected)
}

/// Fails if anything but a status has changed, or if Helm has rewritten an object.
pub fn ensure_unchanged(before: &[Value], after: &[Value]) -> Result<()> {
    let of_helm = |object| compare::without_server_fields(object, ("manager", "helm"));
    let [before, after] = [before, after].map(|objects| objects.iter().map(of_helm).collect::<Vec<_>>());
    // One comparison ignores extra fields in its second argument, so compare in both directions.
    compare::ensure_fields_match(&before, &after)?;
    compare::ensure_fields_match(&after, &before)
}

/// Returns the kind and name of every object in a namespace, except for those that Kubernetes creates by default.
pub fn list_object_names(testbed: &Testbed, namespace: &str) -> Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for (api_version, kind) in LISTED_KINDS {
        for mut object in testbed.client().list(api_version, kind, Some(namespace))? {
            // The API server omits `kind` from the items of a list response.
            object["kind"] = json!(kind);
            names.insert(kind_and_name(&object));
        }
    }
    let is_default = |name: &str| DEFAULT_OBJECT_NAMES.iter().any(|default| name.ends_with(&format!(" {default}")));
    names.retain(|name| !is_default(name));
    Ok(names)
}

/// Fails if the namespace has an object that is not in `expected`. Ignores Pods, PVCs and Helm's release Secrets.
pub fn ensure_no_extra_objects(testbed: &Testbed, namespace: &str, expected: &[Value]) -> Result<()> {
    let expected: BTreeSet<String> = expected.iter().map(kind_and_name).collect();
    let ignored_prefixes = ["Pod ", "PersistentVolumeClaim ", "Secret sh.helm.release.v1."];
    let is_ignored = |name: &str| ignored_prefixes.iter().any(|prefix| name.starts_with(prefix));
    let mut extra = list_object_names(testbed, namespace)?;
    extra.retain(|name| !expected.contains(name) && !is_ignored(name));
    ensure!(extra.is_empty(), "rmq renders no {extra:?}");
    Ok(())
}

/// Waits until every local volume is bound to its PVC, so that later upgrades are tested against bound volumes.
pub fn wait_for_pvcs(testbed: &Testbed, namespace: &str, objects: &[Value]) -> Result<()> {
    let volumes = objects.iter().filter(|object| object["kind"] == "PersistentVolume").count();
    wait_for("claims with a volume", Duration::from_secs(30), || {
        let pvcs = testbed.client().list("v1", "PersistentVolumeClaim", Some(namespace))?;
        let bound = pvcs.iter().filter(|pvc| pvc["status"]["phase"] == "Bound").count();
        Ok((bound == volumes).then_some(()))
    })
}

/// Waits until a release's objects are deleted, except for the brokers' PVCs and volumes, the jars and the last test Job.
pub fn ensure_removed(testbed: &Testbed, namespace: &str, objects: &[Value]) -> Result<()> {
    let stateful_sets = objects.iter().filter(|object| object["kind"] == "StatefulSet");
    let with_pvcs = stateful_sets.filter(|object| object["spec"]["volumeClaimTemplates"].is_array());
    let expected_pvc_count: u64 = with_pvcs.filter_map(|object| object["spec"]["replicas"].as_u64()).sum();
    let mut remaining = BTreeSet::new();
    let removed = wait_for("end of the release", Duration::from_secs(20), || {
        remaining = list_object_names(testbed, namespace)?;
        // Ignore the PVCs that an earlier check left behind when it uninstalled the second release.
        remaining.retain(|name| !name.starts_with(&format!("PersistentVolumeClaim store-{SECOND_RELEASE}-")));
        remaining.retain(|name| !is_jar(name));
        let is_broker_pvc = |name: &String| name.starts_with("PersistentVolumeClaim store-");
        let is_smoke_test = |name: &String| name.contains("-smoke-test");
        let kept_pvcs = remaining.iter().filter(|name| is_broker_pvc(name)).count();
        let leftovers = remaining.iter().filter(|name| !is_broker_pvc(name) && !is_smoke_test(name)).count();
        Ok((leftovers == 0 && u64::try_from(kept_pvcs)? == expected_pvc_count).then_some(()))
    });
    ensure!(removed.is_ok(), "{expected_pvc_count} claims should be left, but there are {remaining:?}");
    for volume in objects.iter().filter(|object| object["kind"] == "PersistentVolume") {
        let live = testbed.client().get_live(volume)?;
        ensure!(live["metadata"]["deletionTimestamp"].is_null(), "{} is on its way out", kind_and_name(volume));
    }
    Ok(())
}

/// Returns true for a ConfigMap of the agent or of the ACL provider. Each name has a hash of ten digits.
fn is_jar(kind_and_name: &str) -> bool {
    let mut words = kind_and_name.strip_suffix("-2").unwrap_or(kind_and_name).rsplit('-');
    kind_and_name.starts_with("ConfigMap ")
        && words.next().is_some_and(|hash| hash.len() == 10)
        && matches!(words.next(), Some("agent" | "acl"))
}

fn kind_and_name(object: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or("?").to_owned();
    format!("{} {}", text(&object["kind"]), text(&object["metadata"]["name"]))
}
