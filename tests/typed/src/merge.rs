//! Strategic merge patches merge lists by the same keys as the Kubernetes types do.

use rmq::yaml::Node;

/// Applies the patch with `DeepMerge` of `k8s-openapi`.
fn merge_with_k8s_openapi(object: &str, patch: &str) -> serde_json::Value {
    use k8s_openapi::DeepMerge;
    use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Service};

    /// Parses `object` and `patch` as `T`, and returns the result of `DeepMerge` as JSON.
    fn merged<T: DeepMerge + serde::de::DeserializeOwned + serde::Serialize>(
        object: &str,
        patch: &str,
    ) -> serde_json::Value {
        let mut typed_object: T = serde_json::from_str(object).unwrap();
        typed_object.merge_from(serde_json::from_str(patch).unwrap());
        serde_json::to_value(typed_object).unwrap()
    }
    if object.contains("StatefulSet") { merged::<StatefulSet>(object, patch) } else { merged::<Service>(object, patch) }
}

fn merge_with_rmq(object: &str, patch: &str) -> serde_json::Value {
    let patch: serde_json::Value = serde_json::from_str(patch).unwrap();
    let list = serde_json::json!([{"target": {"name": "x"}, "strategic": patch}]);
    let patches = rmq::k8s::patch::read(Some(&serde_json::from_value(list).unwrap())).value.unwrap();
    let object: Node = serde_json::from_str(object).unwrap();
    serde_json::to_value(patches.first().unwrap().apply(&object, "x").value.unwrap()).unwrap()
}

/// Sorts all lists. rmq orders merged lists as `kubectl` does, but `k8s-openapi` uses another order.
fn sort_lists(value: &mut serde_json::Value) {
    match value {
        serde_json::Value::Array(items) => {
            items.iter_mut().for_each(sort_lists);
            items.sort_by_key(ToString::to_string);
        }
        serde_json::Value::Object(fields) => fields.values_mut().for_each(sort_lists),
        _ => {}
    }
}

/// Tests each list that has a merge key, with two items that differ in that key. Also tests the sibling lists that have
/// no merge key.
#[test]
fn lists_merge_by_the_keys_of_the_kubernetes_api() {
    let container = r#"{"name":"a","args":["x"],"command":["x"],"env":[{"name":"a","value":"1"}],
        "envFrom":[{"prefix":"a"}],"ports":[{"containerPort":1,"name":"a"}],
        "resizePolicy":[{"resourceName":"cpu","restartPolicy":"NotRequired"}],
        "volumeDevices":[{"devicePath":"/a","name":"a"}],"volumeMounts":[{"mountPath":"/a","name":"a"}]}"#;
    let pod = format!(
        r#"{{"containers":[{container}],"initContainers":[{container}],"ephemeralContainers":[{container}],
        "hostAliases":[{{"ip":"10.0.0.1","hostnames":["a"]}}],"imagePullSecrets":[{{"name":"a"}}],
        "resourceClaims":[{{"name":"a"}}],"schedulingGates":[{{"name":"a"}}],"tolerations":[{{"key":"a"}}],
        "readinessGates":[{{"conditionType":"a"}}],
        "topologySpreadConstraints":[{{"maxSkew":1,"topologyKey":"a","whenUnsatisfiable":"a"}}],
        "volumes":[{{"name":"a","projected":{{"sources":[{{"secret":{{"name":"a"}}}}]}}}}]}}"#
    );
    let object = format!(
        r#"{{"apiVersion":"apps/v1","kind":"StatefulSet",
        "metadata":{{"name":"x","ownerReferences":[{{"apiVersion":"v1","kind":"A","name":"a","uid":"a"}}]}},
        "spec":{{"selector":{{}},"serviceName":"x","template":{{"spec":{pod}}}}}}}"#
    );
    let service = r#"{"apiVersion":"v1","kind":"Service","metadata":{},"spec":{"externalIPs":["1.1.1.1"],
        "loadBalancerSourceRanges":["a"],"ports":[{"port":1,"name":"a","targetPort":9}]}}"#;
    for object in [object.as_str(), service] {
        for (from, to) in
            [(r#":"a""#, r#":"b""#), ("10.0.0.1", "10.0.0.2"), (":1,", ":2,"), ("/a", "/b"), ("[\"x\"]", "[\"y\"]")]
        {
            let patch = object.replace(from, to);
            let (mut actual, mut expected) = (merge_with_rmq(object, &patch), merge_with_k8s_openapi(object, &patch));
            sort_lists(&mut actual);
            sort_lists(&mut expected);
            assert_eq!(actual, expected, "{from} -> {to}");
        }
    }
}
