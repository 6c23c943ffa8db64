//! Assesses the Job that generates Secrets, and its RBAC objects. The `access` module reports the effect on the users.

use serde_json::{Value, json};

use super::comparison::ObjectVersion;
use super::json::Lookup;
use super::topics::{has_only_rendered_init_containers, runs_agent};
use super::verdict::{Verdict, harmless_if};
use crate::cluster::secrets::SECRETS_COMPONENT;

pub(super) fn is_job_object(object: &ObjectVersion<'_>) -> bool {
    object.component_label() == Some(SECRETS_COMPONENT) && matches!(object.kind(), "Job" | "Role" | "RoleBinding")
}

/// An object is harmless only as `rmq` renders it, because a patch can grant any right to anyone.
pub(super) fn assess_added(object: &ObjectVersion<'_>) -> Verdict {
    let (value, identity) = (&object.value, &object.object.identity);
    let is_unpatched = match object.kind() {
        "Role" => *value.at("rules") == json!([{"apiGroups": [""], "resources": ["secrets"], "verbs": ["create"]}]),
        "RoleBinding" => {
            let names_account = |subject: &Value| {
                let is_local = subject.text("namespace") == value.text("metadata.namespace");
                is_local && subject.at("kind") == "ServiceAccount" && *subject.at("name") == identity.name
            };
            value.at("roleRef.kind") == "Role"
                && *value.at("roleRef.name") == identity.name
                && value.items("subjects").iter().all(names_account)
        }
        _ => {
            let pod = value.pod_spec();
            matches!(pod.items("containers"), [container] if runs_agent(container, SECRETS_COMPONENT))
                && has_only_rendered_init_containers(pod)
        }
    };
    harmless_if(is_unpatched, "the Job only creates missing Secrets")
}
