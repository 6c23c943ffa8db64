//! Checks the final objects against the reference, and locates each weakness in the values.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{access, locate, monitoring, pod, redundancy, settings};
use crate::access::AccessModel;
use crate::cluster::acl_users::SYNC_COMPONENT;
use crate::cluster::{self, Cluster, RequestedRelease, Role};
use crate::diagnostic::source::{Location, SourceId};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, code, msg};
use crate::discovery::Inventory;
use crate::k8s::json::{ABSENT, Lookup};
use crate::lint::rules::{groups_by_mistake, heap_above_request};
use crate::load::rendered;
use crate::render::{self, Rendered, patch};
use crate::values::Loaded;
use crate::yaml::{self, Node};

/// The fields with which each component's section can override what `rmq` generates.
const OVERRIDE_FIELDS: [&str; 8] = [
    "config",
    "configUnchecked",
    "extraEnv",
    "extraVolumeMounts",
    "extraVolumes",
    "initContainers",
    "jvm.options",
    "sidecars",
];

const SYNC_SECTION: &str = "aclSync";

/// The fields of a Service that decide who can reach it from outside Kubernetes.
const EXPOSURE_FIELDS: [&str; 4] = ["type", "externalIPs", "loadBalancerSourceRanges", "externalTrafficPolicy"];

/// A protection that is not in effect in one object, or may not be.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Weakness {
    pub(super) kind: WeaknessKind,
    /// The name of the setting, field, path or container. It is never a value, which could be a password.
    pub(super) subject: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WeaknessKind {
    Acl,
    Sync,
    Tls,
    Network,
    Login,
    Credentials,
    Store,
    Privileges,
    Monitoring,
    Version,
    Durability,
    Groups,
    Availability,
    Memory,
    Unknown,
}

impl WeaknessKind {
    pub(super) fn of(self, subject: &str) -> Weakness {
        Weakness { kind: self, subject: subject.to_owned() }
    }
}

impl Weakness {
    fn describe(&self, object: &str) -> (Code, Message) {
        let subject = self.subject.escape_debug().to_string();
        match self.kind {
            WeaknessKind::Acl => {
                (code::PRODUCTION_WITHOUT_ACL, msg!("`{}` overrides the access control of {}", subject, object))
            }
            WeaknessKind::Sync => {
                (code::PRODUCTION_WITHOUT_PRUNE, msg!("`{}` overrides the ACL sync in {}", subject, object))
            }
            WeaknessKind::Tls => {
                (code::PRODUCTION_WITHOUT_TLS, msg!("`{}` overrides the encryption of {}", subject, object))
            }
            WeaknessKind::Network => (
                code::PRODUCTION_WITHOUT_CLIENT_LIST,
                msg!("{} can be reached by more than your applications, because of `{}`", object, subject),
            ),
            WeaknessKind::Login => {
                (code::PRODUCTION_OPEN_DASHBOARD, msg!("`{}` overrides the login of {}", subject, object))
            }
            WeaknessKind::Credentials => (
                code::PRODUCTION_SHARED_CREDENTIALS,
                msg!("the container `{}` of {} can read the cluster's credentials", subject, object),
            ),
            WeaknessKind::Store => (
                code::PRODUCTION_SHARED_CREDENTIALS,
                msg!("the container `{}` of {} can read a broker's store, with its ACL passwords", subject, object),
            ),
            WeaknessKind::Monitoring => {
                (code::PRODUCTION_WITHOUT_ALERTS, msg!("`{}` in {} can keep alerts from firing", subject, object))
            }
            WeaknessKind::Version => {
                (code::PRODUCTION_UNPINNED_VERSION, msg!("`{}` overrides the pinned version of {}", subject, object))
            }
            WeaknessKind::Durability => (
                code::PRODUCTION_MESSAGE_LOSS,
                msg!("`{}` in {} weakens a protection against message loss", subject, object),
            ),
            WeaknessKind::Groups => (
                groups_by_mistake::CODE,
                msg!("`{}` in {} lets any consumer create a group that holds messages", subject, object),
            ),
            WeaknessKind::Availability => (
                code::PRODUCTION_WITHOUT_REDUNDANCY,
                msg!("`{}` in {} lets too many servers be down at once", subject, object),
            ),
            WeaknessKind::Memory => (
                heap_above_request::CODE,
                msg!("the memory request of the container `{}` of {} does not cover its JVM", subject, object),
            ),
            WeaknessKind::Privileges => {
                (code::PRODUCTION_PRIVILEGED_POD, msg!("`{}` gives additional privileges to {}", subject, object))
            }
            WeaknessKind::Unknown => (
                code::PRODUCTION_UNKNOWN_OVERRIDE,
                msg!("`{}` can override a protection of {}, and its effect is unknown", subject, object),
            ),
        }
    }

    fn help(&self) -> Message {
        if self.kind == WeaknessKind::Network {
            return msg!("admit only named namespaces, and address blocks smaller than /8; see docs/security.md");
        }
        msg!("remove it, or accept the risk with an `rmq:ignore` comment; see docs/guides/production.md")
    }
}

/// Rendered objects, with what discovery finds in them.
struct Parsed {
    objects: Vec<Rendered>,
    values: Vec<Value>,
    inventory: Inventory,
    documents: Vec<Node>,
}

impl Parsed {
    fn new(objects: Vec<Rendered>) -> Self {
        let (inventory, documents) = rendered::discover(&objects);

        let trees = objects.iter().map(|object| patch::parse_without_locations(&object.text));
        let values = trees.map(|tree| serde_json::to_value(tree).unwrap_or_default()).collect();
        Self { objects, values, inventory, documents }
    }

    fn access(&self) -> AccessModel<'_> {
        AccessModel::new(&self.inventory, &self.documents)
    }
}

pub(super) fn check(loaded: &Loaded, cluster: &Cluster, file: SourceId) -> Diagnostics {
    let smoke_test = [Role::SmokeTest.label().to_owned()];
    // The other checks report a patch that fails.
    let Some(patched) = render::render_patched(cluster, &smoke_test).value else { return Diagnostics::new() };
    let (Some(reference), Ok(unpatched)) =
        (render_reference(loaded, &smoke_test), render::render(cluster, &smoke_test))
    else {
        let message =
            msg!("`--production` cannot check these values, because they are invalid without their overrides");
        return Diagnostic::error(code::PRODUCTION_UNKNOWN_OVERRIDE, message).at(locate(loaded, "", file)).into();
    };

    let reference = Parsed::new(reference);
    let patched = Parsed::new(patched);
    let weaknesses = find_weaknesses(cluster, &reference, &patched);
    let without_patches = if cluster.patches.is_empty() || weaknesses.is_empty() {
        weaknesses.clone()
    } else {
        find_weaknesses(cluster, &reference, &Parsed::new(unpatched))
    };

    let mut findings = Diagnostics::new();
    for (field, finding) in access::check_secrets(cluster, &patched.access()) {
        findings.push(finding.at(locate(loaded, &field, file)).path(field));
    }
    let mut reported = BTreeSet::new();
    for entry @ (index, weakness) in &weaknesses {
        let Some(object) = patched.objects.get(*index) else { continue };
        let location = if without_patches.contains(entry) {
            // The rule itself reports the key in the values.
            if weakness.kind == WeaknessKind::Groups {
                continue;
            }
            locate_in_section(loaded, object, weakness, file)
        } else {
            locate_in_patches(loaded, cluster, object, weakness).unwrap_or_else(|| locate(loaded, "patches", file))
        };
        // Several objects often have the same cause.
        if reported.insert((location, weakness)) {
            let (code, message) = weakness.describe(&format!("{}/{}", object.kind, object.name));
            findings.push(Diagnostic::error(code, message).at(location).help(weakness.help()));
        }
    }
    findings
}

fn render_reference(loaded: &Loaded, selectors: &[String]) -> Option<Vec<Rendered>> {
    let mut overrides = vec!["patches".to_owned()];
    for section in Role::ALL.iter().map(|role| role.section()).chain([SYNC_SECTION]) {
        overrides.extend(OVERRIDE_FIELDS.map(|field| format!("{section}.{field}")));
    }
    let cluster = cluster::resolve(&loaded.without(&overrides)?, &RequestedRelease::default()).value?;
    render::render(&cluster, selectors).ok()
}

/// Identifies an object in both sets. A Job's name depends on its content.
fn object_key(object: &Rendered) -> (&str, &str) {
    (object.kind, if object.kind == "Job" { object.template } else { &object.name })
}

/// Returns each weakness with the index of its object in `actual`.
fn find_weaknesses(cluster: &Cluster, reference: &Parsed, actual: &Parsed) -> BTreeSet<(usize, Weakness)> {
    let expected: BTreeMap<_, _> = reference.objects.iter().map(object_key).zip(&reference.values).collect();
    let mut exposed = access::check_endpoints(cluster, &reference.access(), &actual.access());

    let alerts = expected.iter().find(|((kind, _), _)| *kind == "PrometheusRule").map_or(&ABSENT, |(_, rule)| *rule);
    let final_objects: BTreeMap<_, _> = actual.objects.iter().map(object_key).zip(&actual.values).collect();

    let mut weaknesses = BTreeSet::new();
    for (index, (object, value)) in actual.objects.iter().zip(&actual.values).enumerate() {
        let expected = expected.get(&object_key(object)).copied().unwrap_or(&ABSENT);
        let mut found = match object.kind {
            "ConfigMap" => settings::check_files(expected, value),
            "Service" => check_service(expected, value),
            "HTTPRoute" | "GRPCRoute" if expected.at("spec") != value.at("spec") => {
                vec![WeaknessKind::Unknown.of("spec")]
            }
            "StatefulSet" => {
                [pod::check(cluster, expected, value), redundancy::check_stateful_set(expected, value)].concat()
            }
            "Deployment" | "Job" => pod::check(cluster, expected, value),
            "PodDisruptionBudget" if let Some(servers) = final_objects.get(&("StatefulSet", object.name.as_str())) => {
                redundancy::check_budget(expected, value, servers)
            }
            "PrometheusRule" => monitoring::check_rules(expected, value),
            "PodMonitor" => monitoring::check_monitor(expected, value, alerts),
            "NetworkPolicy" if !alerts.is_null() => {
                monitoring::check_policy(expected, value, cluster.values.metrics.port.into())
            }
            "Role" | "RoleBinding" => {
                let changed = ["rules", "roleRef", "subjects"].into_iter().filter(|it| expected.at(it) != value.at(it));
                changed.map(|field| WeaknessKind::Privileges.of(field)).collect()
            }
            _ => Vec::new(),
        };
        found.extend(exposed.remove(&(object.kind.to_owned(), object.name.clone())).into_iter().flatten());
        if is_sync(object) && value.at("spec.replicas") == 0 {
            found.push(WeaknessKind::Sync.of("replicas"));
        }
        weaknesses.extend(found.into_iter().map(|weakness| (index, weakness)));
    }
    weaknesses
}

fn is_sync(object: &Rendered) -> bool {
    object.component.role().is_none() && object.name.ends_with(SYNC_COMPONENT)
}

fn check_service(expected: &Value, actual: &Value) -> Vec<Weakness> {
    let is_exposed = matches!(actual.text("spec.type"), Some("NodePort" | "LoadBalancer"))
        || !actual.items("spec.externalIPs").is_empty();
    let mut weaknesses = Vec::new();
    for field in EXPOSURE_FIELDS {
        if is_exposed && expected.at("spec").field(field) != actual.at("spec").field(field) {
            weaknesses.push(WeaknessKind::Network.of(field));
        }
    }
    weaknesses
}

fn locate_in_section(loaded: &Loaded, object: &Rendered, weakness: &Weakness, file: SourceId) -> Location {
    let section = match object.component.role() {
        _ if weakness.kind == WeaknessKind::Network => return locate(loaded, "networkPolicy.clients", file),
        Some(role) => role.section(),
        None => SYNC_SECTION,
    };
    let node = loaded.tree.get_path(&section.split('.').collect::<Vec<_>>());
    node.and_then(|node| find_text(node, &weakness.subject)).unwrap_or_else(|| locate(loaded, section, file))
}

/// Returns the last patch of the object that mentions the subject, or else its last patch.
fn locate_in_patches(loaded: &Loaded, cluster: &Cluster, object: &Rendered, weakness: &Weakness) -> Option<Location> {
    let mut fallback = None;
    for (patch, node) in cluster.patches.iter().zip(loaded.tree.items("patches")).rev() {
        // A workload is also opened by the patch of its NetworkPolicy.
        let is_about_policy = weakness.subject == "NetworkPolicy" && find_text(node, "NetworkPolicy").is_some();
        if is_about_policy || patch::matches_target(object, &patch.target) {
            if find_text(node, &weakness.subject).is_some() {
                return patch.location;
            }
            fallback = fallback.or(patch.location);
        }
    }
    fallback
}

/// Returns the location of the first key that equals `text`, or of the first string that contains it.
fn find_text(node: &Node, text: &str) -> Option<Location> {
    match &node.value {
        yaml::Value::Mapping(entries) => entries
            .iter()
            .find_map(|entry| if entry.key == text { entry.key_location } else { find_text(&entry.value, text) }),
        yaml::Value::Sequence(items) => items.iter().find_map(|item| find_text(item, text)),
        _ => node.as_str().filter(|value| value.contains(text)).and(node.location),
    }
}
