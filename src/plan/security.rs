//! Assesses changes to the ACL provider and to certificate verification, in `rmq`'s manifests.

use serde_json::Value;

use super::comparison::{ObjectPair, ObjectVersion};
use super::diff::Change;
use super::json::Lookup;
use super::side::Side;
use super::verdict::{NOT_ASSESSED, Verdict, reported_elsewhere_if, unknown};
use super::{Effect, Severity, agent};
use crate::cluster::access_control::{PROVIDER_CLASS, PROVIDER_KEY};
use crate::cluster::naming::{ACL_PROVIDER_JAR, ACL_PROVIDER_VOLUME, CA_DIR, CA_VARIABLE, CA_VOLUME};
use crate::diagnostic::msg;

/// Assesses a changed field in the Pod spec of a server; `None` if it concerns neither the provider nor the CA.
pub(super) fn assess_pod_field(pair: &ObjectPair<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    if !pair.is_rendered_by_rmq() {
        return None;
    }
    let is_verification_switched = verifies_certificates(&pair.old) != verifies_certificates(&pair.new);
    match path {
        ["volumes", name] if name.starts_with(ACL_PROVIDER_VOLUME) => match change.new.text("configMap.name") {
            Some(config_map) => agent::assess_config_map(pair, config_map),
            None => Some(reported_elsewhere_if(!names_provider(&pair.new))),
        },
        ["volumes", name, "configMap", "name"] if name.starts_with(ACL_PROVIDER_VOLUME) => {
            agent::assess_config_map(pair, change.new.as_str()?)
        }
        ["containers", _, "volumeMounts", file] if file.ends_with(ACL_PROVIDER_JAR) => {
            Some(reported_elsewhere_if(names_provider(&pair.new) == mounts_provider(&pair.new)))
        }
        ["volumes", CA_VOLUME] if is_verification_switched => Some(if change.is_addition() {
            unknown(msg!("new Pods work only if `ca.crt` in the TLS Secret verifies the servers' certificate"))
        } else {
            // The `access` module reports the changed JVM option.
            Verdict::Covered
        }),
        ["containers", _, "volumeMounts", CA_DIR]
        | ["containers", _, "env", CA_VARIABLE | "TLS"]
        | ["containers", _, "args", "-Dtls.client.authServer" | "-Dtls.client.trustCertPath"]
            if is_verification_switched =>
        {
            Some(Verdict::Covered)
        }
        _ => None,
    }
}

fn verifies_certificates(workload: &ObjectVersion<'_>) -> bool {
    workload.value.pod_spec().items("volumes").iter().any(|volume| volume.at("name") == CA_VOLUME)
}

/// Returns true if the workload's config selects `rmq`'s ACL provider.
fn names_provider(workload: &ObjectVersion<'_>) -> bool {
    let mut files = workload.components().filter_map(|component| component.config_files_or_templates().first());
    files.any(|file| workload.side.inventory.setting(*file, PROVIDER_KEY).as_deref() == Some(PROVIDER_CLASS))
}

/// Returns true if the provider's jar is in the `lib` directory of the workload's RocketMQ.
fn mounts_provider(workload: &ObjectVersion<'_>) -> bool {
    if agent::has_jars_in_image(workload.value.pod_spec()) {
        return true;
    }
    workload.value.pod_spec().items("containers").iter().any(|container| {
        let home = container.items("env").iter().find(|variable| variable.at("name") == "ROCKETMQ_HOME");
        let path = format!("{}/lib/{ACL_PROVIDER_JAR}", home.and_then(|home| home.text("value")).unwrap_or_default());
        container.items("volumeMounts").iter().any(|mount| *mount.at("mountPath") == path)
    })
}

/// Returns true if a volume projects the administrator's password.
fn mounts_administrator(pod_spec: &Value) -> bool {
    let sources = pod_spec.items("volumes").iter().flat_map(|volume| volume.items("projected.sources"));
    sources.flat_map(|source| source.items("secret.items")).any(|item| item.at("path") == "admin/password")
}

impl Side<'_> {
    /// Returns true if the brokers have a database of ACL users, whether or not they enforce ACL.
    pub(super) fn stores_acl_users(&self) -> bool {
        self.mentions("authenticationMetadataProvider=")
    }
}

impl ObjectPair<'_> {
    /// Returns true if the change enables or disables ACL. With `acl.enforce: false`, only the credentials change.
    pub(super) fn is_acl_switched(&self) -> bool {
        let [old, new] = [&self.old, &self.new].map(|workload| mounts_administrator(workload.value.pod_spec()));
        self.comparison.changed_acl_requirement().is_some() || (self.is_rendered_by_rmq() && old != new)
    }
}

/// Assesses a changed `authorizationProvider`. `new_class` is `None` for RocketMQ's own provider.
pub(super) fn assess_provider(pair: &ObjectPair<'_>, new_class: Option<&str>) -> Verdict {
    if new_class == Some(PROVIDER_CLASS) && mounts_provider(&pair.new) {
        let message = msg!("ACL denies requests that it did not check before: some clients need additional rules");
        let help = msg!("Afterwards, rotate the administrator's password");
        return Effect::new(Severity::Clients, message).help(help).with_guide("renew.md").into();
    }
    if new_class.is_some_and(|class| !class.is_empty()) || !names_provider(&pair.old) {
        return NOT_ASSESSED;
    }
    let message = msg!("The ACL provider is removed: ACL users gain access that their rules do not grant");
    Effect::new(Severity::Outage, message).help(msg!("Run `rmq explain {}` for the fix", "RMQ712")).into()
}
