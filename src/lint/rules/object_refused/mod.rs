//! An object that the API server rejects because of its name, namespace, kind, ports, mounts or field types.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Message, msg, nearest};
use crate::discovery::server::has_placeholder;
use crate::discovery::volume::Mount;
use crate::discovery::{Service, ServicePort};
use crate::k8s::dns::{is_dns_label, is_dns_subdomain};
use crate::k8s::documents::Object;
use crate::k8s::schema;
use crate::k8s::view::{ContainerPort, WorkloadKind};
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 124, name: "object-refused" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Global(check_metadata),
        Check::Server(Role::ALL, check_container_name),
        Check::Global(check_schema),
        Check::Mount(Role::ALL, check_mount_has_volume),
        Check::Server(Role::ALL, check_port_names),
        Check::Service(check_service),
    ],
    suppresses: &[],
};

const DNS_LABEL_HELP: &str = "use at most 63 lower-case letters, digits and `-`, with a letter or digit at both ends";

const DNS_SUBDOMAIN_HELP: &str =
    "use at most 253 lower-case letters, digits, `-` and `.`, with a letter or digit at both ends";

/// Checks the kind, name and namespace of the workloads, Services and ConfigMaps that belong to RocketMQ.
fn check_metadata(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let unmounted = context
        .unmounted
        .iter()
        .filter(|unmounted_map| !unmounted_map.files.is_empty())
        .map(|unmounted_map| &unmounted_map.map);
    // `place` is the position of an object in the input. The set removes duplicates.
    let mut paths = BTreeSet::new();
    paths.extend(context.inventory.config_maps.iter().chain(unmounted).map(|map| &map.place));
    paths.extend(context.inventory.workloads.iter().map(|workload| &workload.place));
    paths.extend(context.services().map(|service| &service.place));
    for object in paths.into_iter().filter_map(|path| context.object(path)) {
        findings.extend([check_kind(object), check_object_name(object), check_namespace(object)].into_iter().flatten());
    }
}

/// Reports an object without a `kind`.
fn check_kind(object: &Node) -> Option<Diagnostic> {
    // The synthetic ConfigMap for config files on disk has no location.
    let is_synthetic = object.location.is_none();
    let has_kind = object.get("kind").and_then(Node::as_str).is_some_and(|kind| !kind.is_empty());
    if is_synthetic || has_kind {
        return None;
    }
    let help = match object.get("data") {
        Some(_) => "start the object with `apiVersion: v1` and `kind: ConfigMap`",
        None => "add the `kind` of the object, such as `kind: StatefulSet`",
    };
    let location = object.as_mapping()?.iter().next()?.key_location;
    Some(Diagnostic::error(CODE, "the API server rejects this object: it has no `kind`").at(location).help(help))
}

/// Reports a misspelt kind in a built-in API group. Discovery ignores such an object, or does not validate it.
pub(crate) fn check_kind_spelling(object: &Object<'_>) -> Option<Diagnostic> {
    const KINDS: [&str; 16] = [
        "ConfigMap",
        "CronJob",
        "DaemonSet",
        "Deployment",
        "Ingress",
        "Job",
        "Namespace",
        "NetworkPolicy",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "Pod",
        "PodDisruptionBudget",
        "Secret",
        "Service",
        "ServiceAccount",
        "StatefulSet",
    ];
    let (version, kind) = (&object.identity.api_version, object.identity.kind.as_str());
    if kind.is_empty()
        || schema::knows(version, kind)
        || kind.ends_with("List")
        || ["Node", "ServiceCIDR", "IngressClass"].contains(&kind)
    {
        return None;
    }
    let intended = nearest(kind, KINDS.into_iter().filter(|known| schema::knows(version, known)))?;
    let message = msg!("the API server rejects this object: `{}` has no kind `{}`", version, kind);
    Some(
        Diagnostic::error(CODE, message)
            .at(object.node.get("kind")?.location)
            .help(Message::suggestion(kind, intended)),
    )
}

/// Reports an invalid `metadata.name`. A Service needs a DNS label, and other kinds need a DNS subdomain.
fn check_object_name(object: &Node) -> Option<Diagnostic> {
    let name = object.get_path(&["metadata", "name"])?;
    let message = "the API server rejects this object: its name is invalid";
    if object.get("kind").and_then(Node::as_str) == Some("Service") {
        check_name(name, is_dns_label, message, DNS_LABEL_HELP)
    } else {
        check_name(name, is_dns_subdomain, message, DNS_SUBDOMAIN_HELP)
    }
}

fn check_namespace(object: &Node) -> Option<Diagnostic> {
    let message = "the API server rejects this object: its namespace is invalid";
    check_name(object.get_path(&["metadata", "namespace"])?, is_dns_label, message, DNS_LABEL_HELP)
}

fn check_container_name(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = "the API server rejects this object: the container name is invalid";
    check_name(server.container_spec.get("name")?, is_dns_label, message, DNS_LABEL_HELP)
}

/// Reports the name in `node` if `is_valid` rejects it. Skips empty names and placeholders.
fn check_name(
    node: &Node,
    is_valid: fn(&str) -> bool,
    message: &'static str,
    help: &'static str,
) -> Option<Diagnostic> {
    let text = node.as_str().filter(|text| !text.is_empty() && !is_valid(text) && !is_placeholder(text))?;
    // A name in capitals only, such as `NAMESPACE`, is probably replaced before the object is applied.
    if text.bytes().all(|byte| byte.is_ascii_uppercase() || b"_-".contains(&byte)) {
        return None;
    }
    Some(Diagnostic::error(CODE, message).at(node.location).help(help))
}

/// Returns true for a placeholder name, such as the `RELEASE-NAME` that older versions of `helm template` print.
fn is_placeholder(text: &str) -> bool {
    !text.contains(char::is_control) && (has_placeholder(text) || text.contains("RELEASE-NAME") || text.contains("__"))
}

/// Validates objects against the Kubernetes schema. These findings have their own codes from `diagnostic::code`.
fn check_schema(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let service_names: BTreeSet<&str> = context.services().map(|service| service.identity.name.as_str()).collect();
    let ingresses = context
        .inventory
        .ingresses
        .iter()
        .filter(|ingress| ingress.services.iter().any(|name| service_names.contains(name.as_str())));
    let paths = (context.inventory.workloads.iter().map(|workload| &workload.place))
        .chain(context.services().map(|service| &service.place))
        .chain(context.inventory.config_maps.iter().map(|map| &map.place))
        .chain(ingresses.map(|ingress| &ingress.place));
    for object in paths.filter_map(|path| context.object(path)) {
        findings.extend(schema::check(object).iter().cloned());
    }
}

/// Reports a volume mount that names no volume of the Pod.
fn check_mount_has_volume(_: &LintContext<'_>, server: &Server<'_>, mount: &Mount) -> Option<Diagnostic> {
    if server.volume(mount).is_some() {
        return None;
    }
    // Skip volumes that are defined at the wrong level of the manifest: `check_schema` reports those.
    let has_volumes_in_container = server.container_spec.get("volumes").is_some();
    let has_volumes_in_workload_spec = !server.is_kind(WorkloadKind::Pod)
        && server.object.get("spec").is_some_and(|spec| spec.get("volumes").is_some());
    let has_claim_templates_in_pod = server.pod.get("volumeClaimTemplates").is_some();
    if has_volumes_in_container || has_volumes_in_workload_spec || has_claim_templates_in_pod {
        return None;
    }
    let message = msg!("Kubernetes rejects this Pod: the mounted volume `{}` is not defined", mount.volume);
    let help = "define it under `volumes`, or mount an existing volume";
    Some(Diagnostic::error(CODE, message).at(mount.location).help(help))
}

fn check_port_names(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let is_valid_port_name = |name: &str| {
        name.len() <= 15 && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
    };
    let name = server
        .container_spec
        .ports()
        .filter_map(ContainerPort::name)
        .find(|name| name.as_str().is_some_and(|name| !is_valid_port_name(name)))?;
    let message = "Kubernetes rejects this Pod: a port name must be at most 15 lower-case letters, digits and `-`";
    Some(Diagnostic::error(CODE, message).at(name.location).help("choose a different value"))
}

/// Reports a Service with missing or duplicate port names, or with a field that its `type` does not allow.
fn check_service<'a>(context: &LintContext<'a>, service: &'a Service) -> Option<Diagnostic> {
    let badly_named_port = find_badly_named_port(service);
    let node_port = service.ports.iter().find_map(|port| port.node_port.as_ref()).filter(|port| port.value > 0);
    let (message, location, help) = match (badly_named_port, node_port) {
        (Some(port), _) => (
            "Kubernetes rejects this Service: multiple ports must have unique names",
            context.port_location(service, port, "name"),
            "set a unique `name` on each port",
        ),
        (_, Some(port)) if service.kind.as_str() == "ClusterIP" => (
            "Kubernetes rejects this Service: type `ClusterIP` does not allow `nodePort`",
            port.location,
            "set `type: NodePort`",
        ),
        _ if service.is_external() && service.is_headless => (
            "Kubernetes rejects this Service: a NodePort or LoadBalancer Service cannot be headless",
            service.kind.location,
            "remove `clusterIP: None`",
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CODE, message).at(location).help(help))
}

/// Returns the first port whose name is missing or duplicated. A Service with a single port needs no port name.
fn find_badly_named_port(service: &Service) -> Option<&ServicePort> {
    if service.ports.len() <= 1 {
        return None;
    }
    let mut seen_names = BTreeSet::new();
    service.ports.iter().find(|port| port.name.as_ref().is_none_or(|name| !seen_names.insert(name)))
}
