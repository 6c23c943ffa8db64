//! The settings of a `LoadBalancer` Service that limit who can reach it.

use super::cidr::Cidr;
use crate::yaml::Node;

/// The older form of `loadBalancerSourceRanges`. It applies only if that field is empty.
pub(crate) const SOURCE_RANGES_ANNOTATION: &str = "service.beta.kubernetes.io/load-balancer-source-ranges";

/// The maximum number of source ranges read from one Service. The limit keeps the running time linear.
const MAX_SOURCE_RANGES: usize = 256;

/// Annotations that request a load balancer on a private network, as (end of the key, value).
const INTERNAL_ANNOTATIONS: [(&str, &str); 10] = [
    ("-load-balancer-internal", "true"),
    ("/aws-load-balancer-internal", "0.0.0.0/0"),
    ("/aws-load-balancer-scheme", "internal"),
    ("/load-balancer-type", "internal"),
    ("/ibm-load-balancer-cloud-provider-ip-type", "private"),
    ("/openstack-internal-load-balancer", "true"),
    ("/cce-load-balancer-internal-vpc", "true"),
    ("-loadbalancer-address-type", "intranet"),
    ("-loadbalancer-address-type", "private"),
    ("-load-balancer.oraclecloud.com/internal", "true"),
];

/// Returns the address blocks that a Service's load balancer admits; empty if the Service sets none.
pub(crate) fn source_ranges(service: &Node) -> Vec<&str> {
    let field = service.get("spec").map_or(&[][..], |spec| spec.items("loadBalancerSourceRanges"));
    let mut ranges: Vec<&str> = field.iter().take(MAX_SOURCE_RANGES).filter_map(Node::as_str).collect();
    if ranges.is_empty() {
        let metadata = service.get("metadata");
        let list =
            metadata.and_then(|metadata| metadata.get_path(&["annotations", SOURCE_RANGES_ANNOTATION])?.as_str());
        ranges.extend(list.unwrap_or_default().split(',').take(MAX_SOURCE_RANGES));
    }
    ranges.into_iter().map(str::trim).filter(|range| !range.is_empty()).collect()
}

/// Returns true if the source ranges keep the public out.
pub(crate) fn restricts_sources(ranges: &[&str]) -> bool {
    !ranges.is_empty()
        && ranges.iter().all(|range| Cidr::parse(range.trim()).is_some_and(|block| !block.is_unrestricted()))
}

/// Returns true if an annotation requests a load balancer on a private network.
pub(crate) fn is_internal_annotation(key: &str, value: &str) -> bool {
    (key.ends_with("/qcloud-loadbalancer-internal-subnetid") && !value.is_empty())
        || INTERNAL_ANNOTATIONS.iter().any(|(end, expected)| key.ends_with(end) && value.eq_ignore_ascii_case(expected))
}
