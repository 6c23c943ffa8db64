//! Checks rendered objects against the types of k8s-openapi, and generates rmq's schema table from those types.

#![cfg(test)]
#![allow(clippy::expect_used, clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]
#![allow(clippy::disallowed_methods, reason = "tests do I/O")]

mod differential;
mod example;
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

use record::{FieldsByType, record_schema};

/// Deserializes an object into its k8s-openapi type, only to see whether that succeeds.
type Validate = fn(serde_json::Value) -> Result<(), serde_json::Error>;
/// Deserializes YAML into its k8s-openapi type and serializes it again, which drops unknown fields.
type RoundTrip = fn(&str) -> Result<serde_json::Value, serde_yaml::Error>;

/// A Kubernetes kind that rmq's schema check supports.
struct SupportedKind {
    api_version: &'static str,
    kind: &'static str,
    /// Adds the kind's type and all types that it references to the table, and returns the type's name.
    record: fn(&RefCell<FieldsByType>) -> String,
    validate: Validate,
    round_trip: RoundTrip,
}

const fn supported_kind<T: Resource + DeserializeOwned + Serialize>() -> SupportedKind {
    let validate: Validate = |object| serde_json::from_value::<T>(object).map(drop);
    let round_trip: RoundTrip =
        |yaml| serde_yaml::from_str::<T>(yaml).map(|object| serde_json::to_value(object).unwrap());
    SupportedKind { api_version: T::API_VERSION, kind: T::KIND, record: record_schema::<T>, validate, round_trip }
}

const KINDS: &[SupportedKind] = &[
    supported_kind::<core::ConfigMap>(),
    supported_kind::<core::Endpoints>(),
    supported_kind::<core::LimitRange>(),
    supported_kind::<core::Namespace>(),
    supported_kind::<core::Node>(),
    supported_kind::<core::PersistentVolume>(),
    supported_kind::<core::PersistentVolumeClaim>(),
    supported_kind::<core::Pod>(),
    supported_kind::<core::ResourceQuota>(),
    supported_kind::<core::Secret>(),
    supported_kind::<core::Service>(),
    supported_kind::<core::ServiceAccount>(),
    supported_kind::<apps::DaemonSet>(),
    supported_kind::<apps::Deployment>(),
    supported_kind::<apps::ReplicaSet>(),
    supported_kind::<apps::StatefulSet>(),
    supported_kind::<autoscaling::HorizontalPodAutoscaler>(),
    supported_kind::<autoscaling_v1::HorizontalPodAutoscaler>(),
    supported_kind::<batch::CronJob>(),
    supported_kind::<batch::Job>(),
    supported_kind::<discovery::EndpointSlice>(),
    supported_kind::<networking::Ingress>(),
    supported_kind::<networking::IngressClass>(),
    supported_kind::<networking::NetworkPolicy>(),
    supported_kind::<policy::PodDisruptionBudget>(),
    supported_kind::<rbac::ClusterRole>(),
    supported_kind::<rbac::ClusterRoleBinding>(),
    supported_kind::<rbac::Role>(),
    supported_kind::<rbac::RoleBinding>(),
    supported_kind::<scheduling::PriorityClass>(),
    supported_kind::<storage::StorageClass>(),
];

/// Returns the content of `src/k8s/schema/types.txt`: the supported kinds, then the types with their fields.
fn generate_schema_table() -> String {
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
        for (field, schema_type) in fields {
            writeln!(text, " {field} {schema_type}").unwrap();
        }
    }
    text
}

#[test]
fn the_schema_table_matches_k8s_openapi() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../src/k8s/schema/types.txt");
    casebook::assert_golden(path, &generate_schema_table());
}

#[test]
fn every_kind_reports_unknown_fields() {
    for SupportedKind { api_version, kind, .. } in KINDS {
        let object = serde_json::json!({"apiVersion": api_version, "kind": kind, "metadata": null, "stranger": 1});
        let findings: Vec<_> =
            differential::check_schema(&object).iter().map(|diagnostic| diagnostic.message.to_string()).collect();
        assert_eq!(findings, [format!("unknown field `stranger` in {kind}")], "{api_version}");
    }
}
