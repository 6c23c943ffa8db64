//! Checks a workload's Pods: their privileges, who can read the credentials, and what replaces the generated files.
//!
//! Source: Kubernetes documentation, "Pod Security Standards".

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::objects::{Weakness, WeaknessKind};
use super::settings;
use crate::cluster::Cluster;
use crate::k8s::json::{ABSENT, Lookup};

/// The generated volumes that hold no setting and no program.
const DATA_VOLUMES: [&str; 4] = ["data", "logs", "store", "tmp"];

/// The generated volumes that hold passwords or the private key.
const CREDENTIAL_VOLUMES: [&str; 4] = ["certificate", "credentials", "passwords", "secrets"];

const PRIVILEGED_SWITCHES: [&str; 5] = ["hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", TOKEN_SWITCH];
const TOKEN_SWITCH: &str = "automountServiceAccountToken";

/// The sysctls that the baseline standard allows.
const SAFE_SYSCTLS: [&str; 5] = [
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.ping_group_range",
    "net.ipv4.tcp_",
];

/// The containers and volumes of a Pod spec, by name.
struct Pod<'a> {
    containers: BTreeMap<&'a str, &'a Value>,
    volumes: BTreeMap<&'a str, &'a Value>,
}

impl<'a> Pod<'a> {
    fn new(spec: &'a Value) -> Self {
        let containers = spec.items("initContainers").iter().chain(spec.items("containers"));
        Self {
            containers: containers.map(|container| (name(container), container)).collect(),
            volumes: spec.items("volumes").iter().map(|volume| (name(volume), volume)).collect(),
        }
    }

    /// Returns the names of the volumes that hold credentials.
    fn credential_volumes(&self, admin_secret: &str) -> BTreeSet<&'a str> {
        let mut names = BTreeSet::new();
        for (name, volume) in &self.volumes {
            let is_admins = volume.at("secret.secretName") == admin_secret
                || volume.items("projected.sources").iter().any(|source| source.at("secret.name") == admin_secret);
            if is_admins || CREDENTIAL_VOLUMES.contains(name) {
                names.insert(*name);
            }
        }
        names
    }
}

fn name(item: &Value) -> &str {
    item.text("name").unwrap_or_default()
}

/// Compares two versions of a workload.
pub(super) fn check(cluster: &Cluster, expected: &Value, actual: &Value) -> Vec<Weakness> {
    let mut privileges = pod_privileges(actual);
    // The Secrets Job has a token.
    privileges.retain(|field| *field != TOKEN_SWITCH || expected.pod_spec().field(field) != true);
    let mut weaknesses: Vec<Weakness> =
        privileges.into_iter().map(|field| WeaknessKind::Privileges.of(field)).collect();
    let old = Pod::new(expected.pod_spec());
    let new = Pod::new(actual.pod_spec());
    for (name, volume) in &old.volumes {
        if !DATA_VOLUMES.contains(name) && new.volumes.get(name) != Some(volume) {
            weaknesses.push(WeaknessKind::Unknown.of(name));
        }
    }

    let admin_secret = cluster.acl.as_ref().map_or("", |acl| &acl.admin_secret);
    let old_volumes = old.credential_volumes(admin_secret);
    let new_volumes = new.credential_volumes(admin_secret);
    for (name, container) in &new.containers {
        let generated = old.containers.get(name).copied().unwrap_or(&ABSENT);
        let privileges = container_privileges(generated, container);
        weaknesses.extend(privileges.into_iter().map(|field| WeaknessKind::Privileges.of(field)));

        let allowed = credential_sources(generated, &old_volumes, admin_secret);
        if !credential_sources(container, &new_volumes, admin_secret).is_subset(&allowed) {
            weaknesses.push(WeaknessKind::Credentials.of(name));
        }
    }

    for (name, generated) in &old.containers {
        let Some(container) = new.containers.get(name) else {
            weaknesses.push(WeaknessKind::Unknown.of(name));
            continue;
        };
        weaknesses.extend(settings::check_launch(generated, container));
        weaknesses.extend(check_mounts(cluster, generated, container));
        if !container.at("lifecycle.postStart").is_null() {
            weaknesses.push(WeaknessKind::Unknown.of("postStart"));
        }
    }
    weaknesses
}

/// Returns the volumes and variables through which a container gets credentials.
fn credential_sources<'a>(container: &'a Value, volumes: &BTreeSet<&str>, admin_secret: &str) -> BTreeSet<&'a str> {
    let mut sources: BTreeSet<&str> =
        container.items("volumeMounts").iter().map(name).filter(|volume| volumes.contains(volume)).collect();
    for variable in container.items("env") {
        if variable.at("valueFrom.secretKeyRef.name") == admin_secret {
            sources.insert(name(variable));
        }
    }
    if container.items("envFrom").iter().any(|source| source.at("secretRef.name") == admin_secret) {
        sources.insert("envFrom");
    }
    sources
}

/// Reports a generated mount that is changed, and a new mount that hides or adds a setting or a class.
fn check_mounts(cluster: &Cluster, expected: &Value, actual: &Value) -> Vec<Weakness> {
    let mut weaknesses = Vec::new();
    let mut protected = vec![format!("{}/lib", cluster.image.home), format!("{}/conf", cluster.image.home)];
    for mount in expected.items("volumeMounts").iter().filter(|mount| !DATA_VOLUMES.contains(&name(mount))) {
        let path = mount.text("mountPath").unwrap_or_default();
        protected.push(path.to_owned());
        if !actual.items("volumeMounts").contains(mount) {
            weaknesses.push(WeaknessKind::Unknown.of(path));
        }
    }

    for mount in actual.items("volumeMounts").iter().filter(|mount| !expected.items("volumeMounts").contains(mount)) {
        let path = mount.text("mountPath").unwrap_or_default();
        if path.contains("..") || protected.iter().any(|other| overlaps(path, other)) {
            weaknesses.push(WeaknessKind::Unknown.of(path));
        }
    }
    weaknesses
}

/// Returns true if one path is the other, or is below it.
fn overlaps(left: &str, right: &str) -> bool {
    let [left, right] = [left, right].map(|path| path.split('/').filter(|part| !["", "."].contains(part)));
    left.zip(right).all(|(left, right)| left == right)
}

/// Returns the fields of a workload's Pod template that grant privileges.
fn pod_privileges(workload: &Value) -> Vec<&str> {
    let spec = workload.pod_spec();
    let mut fields = context_privileges(spec.at("securityContext"));
    fields.extend(PRIVILEGED_SWITCHES.into_iter().filter(|switch| spec.field(switch) == true));
    for required in ["runAsNonRoot", "seccompProfile"] {
        if spec.at("securityContext").field(required).is_null() {
            fields.push(required);
        }
    }
    if spec.items("volumes").iter().any(|volume| !volume.at("hostPath").is_null()) {
        fields.push("hostPath");
    }
    if spec.items("securityContext.sysctls").iter().any(|sysctl| !is_safe_sysctl(name(sysctl))) {
        fields.push("sysctls");
    }
    for (key, value) in workload.at("spec.template.metadata.annotations").as_object().into_iter().flatten() {
        if key.starts_with("container.apparmor.security.beta.kubernetes.io/") && value == "unconfined" {
            fields.push(key);
        }
    }
    fields
}

fn is_safe_sysctl(name: &str) -> bool {
    SAFE_SYSCTLS.iter().any(|start| name.starts_with(start))
}

/// Returns the fields of a container that grant privileges, or that drop a restriction of the `generated` container.
fn container_privileges(generated: &Value, container: &Value) -> Vec<&'static str> {
    let context = container.at("securityContext");
    let mut fields = context_privileges(context);
    for (field, path) in [("allowPrivilegeEscalation", "allowPrivilegeEscalation"), ("drop", "capabilities.drop")] {
        if !generated.is_null() && generated.at("securityContext").at(path) != context.at(path) {
            fields.push(field);
        }
    }
    if container.items("ports").iter().any(|port| port.at("hostPort").as_u64() > Some(0)) {
        fields.push("hostPort");
    }
    fields
}

/// Returns the fields that grant privileges in the `securityContext` of a Pod or a container.
fn context_privileges(context: &Value) -> Vec<&'static str> {
    let selinux_type = context.text("seLinuxOptions.type").unwrap_or_default();
    let checks = [
        ("privileged", context.at("privileged") == true),
        ("allowPrivilegeEscalation", context.at("allowPrivilegeEscalation") == true),
        ("runAsUser", context.at("runAsUser") == 0),
        ("runAsNonRoot", context.at("runAsNonRoot") == false),
        ("capabilities", context.items("capabilities.add").iter().any(|name| name != "NET_BIND_SERVICE")),
        ("procMount", context.at("procMount") == "Unmasked"),
        ("seccompProfile", context.at("seccompProfile.type") == "Unconfined"),
        ("appArmorProfile", context.at("appArmorProfile.type") == "Unconfined"),
        ("seLinuxOptions", !selinux_type.is_empty() && !selinux_type.starts_with("container_")),
    ];
    checks.into_iter().filter_map(|(field, is_privileged)| is_privileged.then_some(field)).collect()
}
