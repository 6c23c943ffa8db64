//! The `resources` field of containers.

use std::collections::BTreeMap;

use crate::cluster::{Cluster, Fact, Resources};
use crate::k8s::Quantity;
use crate::render::subtree::mapping;
use crate::yaml;

type Amounts = BTreeMap<String, Fact<Quantity>>;

/// Returns the field for these requests and limits. An empty one of the two is omitted.
pub(super) fn resources([requests, limits]: [&Amounts; 2]) -> yaml::Value {
    to_yaml([texts(requests), texts(limits)])
}

/// Returns the field of an init container: `initResources`, completed with defaults that do not contradict it.
pub(super) fn init_resources(cluster: &Cluster, [request_mib, limit_mib]: [u64; 2]) -> yaml::Value {
    let Resources { requests: set_requests, limits: set_limits } = &cluster.init_resources;
    let (mut requests, mut limits) = (texts(set_requests), texts(set_limits));
    // Without a request, Kubernetes uses the limit.
    if set_limits.get("cpu").is_none_or(|limit| limit.milli() >= 10) {
        requests.entry("cpu").or_insert_with(|| "10m".to_owned());
    }
    if set_limits.get("memory").is_none_or(|limit| limit.units() >= request_mib << 20) {
        requests.entry("memory").or_insert_with(|| format!("{request_mib}Mi"));
    }
    let needed_mib = set_requests.get("memory").map_or(0, |request| request.units().div_ceil(1 << 20));
    limits.entry("memory").or_insert_with(|| format!("{}Mi", limit_mib.max(needed_mib)));
    to_yaml([requests, limits])
}

fn texts(amounts: &Amounts) -> BTreeMap<&str, String> {
    let mut texts = BTreeMap::new();
    texts.extend(amounts.iter().map(|(name, amount)| (name.as_str(), amount.as_str().to_owned())));
    texts
}

fn to_yaml(sections: [BTreeMap<&str, String>; 2]) -> yaml::Value {
    let [requests, limits] = sections.map(|amounts| {
        if amounts.is_empty() {
            yaml::Value::Null
        } else {
            mapping(amounts.into_iter().map(|(name, text)| (name.to_owned(), text.into())))
        }
    });
    mapping([("requests", requests), ("limits", limits)])
}
