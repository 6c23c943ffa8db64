//! Checks rendered objects against the types of k8s-openapi, and generates rmq's schema table from those types.

#![cfg(test)]
#![allow(clippy::expect_used, clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]
#![allow(clippy::disallowed_methods, reason = "tests do I/O")]

mod differential;
mod merge;
mod record;
mod rendered;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use k8s_openapi::Resource;
use k8s_openapi::api::{
    apps::v1 as apps, autoscaling::v1 as autoscaling_v1, autoscaling::v2 as autoscaling, batch::v1 as batch,
    core::v1 as core, discovery::v1 as discovery, networking::v1 as networking, policy::v1 as policy, rbac::v1 as rbac,
    scheduling::v1 as scheduling, storage::v1 as storage,
};
use serde::{Serialize, de::DeserializeOwned};

use record::{Types, record};

/// Deserializes an object into its k8s-openapi type, only to see whether that succeeds.
type Validate = fn(serde_json::Value) -> Result<(), serde_json::Error>;
/// Deserializes YAML into its k8s-openapi type and serializes it again, which drops unknown fields.
type RoundTrip = fn(&str) -> Result<serde_json::Value, serde_yaml::Error>;

/// A Kubernetes kind that rmq's schema check supports.
struct SupportedKind {
    api_version: &'static str,
    kind: &'static str,
    record: fn(&RefCell<Types>) -> String,
    validate: Validate,
    round_trip: RoundTrip,
}

const fn kind<T: Resource + DeserializeOwned + Serialize>() -> SupportedKind {
    let validate: Validate = |object| serde_json::from_value::<T>(object).map(drop);
    let round_trip: RoundTrip =
        |yaml| serde_yaml::from_str::<T>(yaml).map(|object| serde_json::to_value(object).unwrap());
    SupportedKind { api_version: T::API_VERSION, kind: T::KIND, record: record::<T>, validate, round_trip }
}

const KINDS: &[SupportedKind] = &[
    kind::<core::ConfigMap>(),
    kind::<core::Endpoints>(),
    kind::<core::LimitRange>(),
    kind::<core::Namespace>(),
    kind::<core::Node>(),
    kind::<core::PersistentVolume>(),
    kind::<core::PersistentVolumeClaim>(),
    kind::<core::Pod>(),
    kind::<core::ResourceQuota>(),
    kind::<core::Secret>(),
    kind::<core::Service>(),
    kind::<core::ServiceAccount>(),
    kind::<apps::DaemonSet>(),
    kind::<apps::Deployment>(),
    kind::<apps::ReplicaSet>(),
    kind::<apps::StatefulSet>(),
    kind::<autoscaling::HorizontalPodAutoscaler>(),
    kind::<autoscaling_v1::HorizontalPodAutoscaler>(),
    kind::<batch::CronJob>(),
    kind::<batch::Job>(),
    kind::<discovery::EndpointSlice>(),
    kind::<networking::Ingress>(),
    kind::<networking::IngressClass>(),
    kind::<networking::NetworkPolicy>(),
    kind::<policy::PodDisruptionBudget>(),
    kind::<rbac::ClusterRole>(),
    kind::<rbac::ClusterRoleBinding>(),
    kind::<rbac::Role>(),
    kind::<rbac::RoleBinding>(),
    kind::<scheduling::PriorityClass>(),
    kind::<storage::StorageClass>(),
];

/// Returns the content of `src/k8s/schema/types.txt`: the supported kinds, then the types with their fields.
fn table() -> String {
    let types = RefCell::default();
    let mut text = "# Types of Kubernetes 1.37, as k8s-openapi reads them.\n\
                    # Written by `RMQ_BLESS=1 cargo test --package typed`; the kinds are chosen in tests/typed/src/lib.rs.\n"
        .to_owned();
    let kinds: BTreeMap<_, _> =
        KINDS.iter().map(|kind| ((kind.api_version, kind.kind), (kind.record)(&types))).collect();
    for ((api_version, kind), name) in kinds {
        writeln!(text, "={api_version} {kind} {name}").unwrap();
    }
    for (name, fields) in types.into_inner() {
        writeln!(text, "{name}").unwrap();
        for (field, shape) in fields {
            writeln!(text, " {field} {shape}").unwrap();
        }
    }
    text
}

#[test]
fn the_schema_table_matches_k8s_openapi() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../src/k8s/schema/types.txt");
    let expected = table();
    if std::env::var_os("RMQ_BLESS").is_some() {
        std::fs::write(path, &expected).unwrap();
    }
    let actual = std::fs::read_to_string(path).unwrap_or_default();
    let differs = actual.lines().zip(expected.lines()).find(|(actual, expected)| actual != expected);
    assert!(actual == expected, "{path} is out of date, first at {differs:?}; RMQ_BLESS=1 updates it");
}

#[test]
fn every_kind_reports_unknown_fields() {
    for SupportedKind { api_version, kind, .. } in KINDS {
        let object = serde_json::json!({"apiVersion": api_version, "kind": kind, "metadata": null, "stranger": 1});
        let findings: Vec<_> =
            differential::check_schema(&object).iter().map(|diagnostic| diagnostic.message.clone()).collect();
        assert_eq!(findings, [format!("unknown field `stranger` in {kind}")], "{api_version}");
    }
}
