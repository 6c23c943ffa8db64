//! What the API server refuses, or takes and does nothing with, in the objects of RocketMQ.

use std::collections::BTreeSet;

use super::{Rule, Said, Scene, Server, name_servers};
use crate::analysis::discovery::volume::Mount;
use crate::analysis::discovery::{Place, Service, ServicePort, Workload, is_rendered};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{OBJECT_REFUSED, OBJECT_TWICE, REMOVED_API, SELECTOR_MISMATCH, SERVICE_NAME_MISSING};
use crate::cluster::{DEFAULT_NODE_PORT_RANGE, Role};
use crate::diagnostic::{Diagnostic, Severity, say};
use crate::k8s::documents::Object;
use crate::k8s::schema;
use crate::rocketmq::ports;
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Scene(removed_api),
    Rule::Scene(wrong_fields),
    Rule::Workload(wrong_selector),
    Rule::Server(Role::ALL, service_name),
    Rule::Mount(Role::ALL, without_volume),
    Rule::Server(Role::ALL, wrong_port_name),
    Rule::Service(wrong_service),
    Rule::Scene(node_ports),
];

/// API versions that are gone, with the version of Kubernetes that removed them, and what took their place.
const REMOVED: [(&str, &str, &str); 9] = [
    ("extensions/v1beta1", "1.16", "apps/v1"),
    ("apps/v1beta1", "1.16", "apps/v1"),
    ("apps/v1beta2", "1.16", "apps/v1"),
    ("networking.k8s.io/v1beta1", "1.22", "networking.k8s.io/v1"),
    ("rbac.authorization.k8s.io/v1beta1", "1.22", "rbac.authorization.k8s.io/v1"),
    ("batch/v1beta1", "1.25", "batch/v1"),
    ("policy/v1beta1", "1.25", "policy/v1"),
    ("autoscaling/v2beta1", "1.25", "autoscaling/v2"),
    ("autoscaling/v2beta2", "1.26", "autoscaling/v2"),
];

/// Returns what is wrong with an object that does not say of which API it is.
pub fn without_version(object: &Object<'_>) -> Option<Diagnostic> {
    let identity = &object.identity;
    let is_nameless = identity.api_version.is_empty() && !identity.kind.is_empty() && !identity.name.is_empty();
    let message = say!("Kubernetes refuses {}: it has no `apiVersion`", identity);
    let place = object.node.get("kind").and_then(|kind| kind.location);
    is_nameless
        .then(|| Diagnostic::error(REMOVED_API, message).at(place).help("write it in the first line of the object"))
}

/// Returns what to say of a workload that stands again further down in its file.
pub fn stands_twice(workload: &Workload) -> Diagnostic {
    let message = say!(
        "nothing comes of this object: {} stands once more below, and Kubernetes keeps the last",
        workload.identity
    );
    Diagnostic::error(OBJECT_TWICE, message).at(workload.location).help("give them two names, or take one out")
}

fn removed_api(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let own: BTreeSet<Option<&str>> =
        scene.found.workloads.iter().map(|workload| workload.identity.namespace.as_deref()).collect();
    for (version, identity) in &scene.found.betas {
        let is_near = identity.namespace.as_deref().is_none_or(|name| own.contains(&Some(name)) || own.contains(&None));
        let is_ours = is_near && !own.is_empty() && identity.kind != "PodSecurityPolicy";
        let Some((name, gone, next)) = REMOVED.iter().find(|(name, ..)| is_ours && version.value == *name) else {
            continue;
        };
        let (gone, help) = if identity.kind == "Ingress" {
            ("1.22", "write `networking.k8s.io/v1`, where `backend` has `service.name` and `service.port`, and each path a `pathType`".into())
        } else {
            (*gone, say!("write `{}`", next))
        };
        let message = say!("Kubernetes refuses this object from {} on: `{}` is gone", gone, name);
        found.push(version.error(REMOVED_API, message).help(help));
    }
}

fn wrong_fields(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let names: BTreeSet<&str> = scene.services().map(|service| service.identity.name.as_str()).collect();
    let ingresses =
        scene.found.ingresses.iter().filter(|one| one.services.iter().any(|name| names.contains(name.as_str())));
    let places = (scene.found.workloads.iter().map(|workload| &workload.place))
        .chain(scene.services().map(|service| &service.place))
        .chain(scene.found.config_maps.iter().map(|map| &map.place))
        .chain(ingresses.map(|ingress| &ingress.place));
    for object in places.filter_map(|place| scene.object(place)) {
        found.extend(schema::check(object).iter().cloned());
    }
}

fn wrong_selector(_: &Scene<'_>, workload: &Workload, object: &Node) -> Said {
    let message = match workload.selector.as_ref().map(|selector| selector.matches(&workload.labels)) {
        _ if !["Deployment", "StatefulSet", "DaemonSet"].contains(&workload.identity.kind.as_str()) => return None,
        Some(true) => return None,
        Some(false) => "Kubernetes refuses this object: its selector does not fit the labels of its own Pods",
        None => "Kubernetes refuses this object: it has no `selector`",
    };
    let place = object.get("spec").and_then(|spec| spec.get("selector")?.location).or(workload.location);
    Some(
        Diagnostic::error(SELECTOR_MISMATCH, message)
            .at(place)
            .help("repeat the labels of the Pod template under `selector.matchLabels`"),
    )
}

/// Only beside other Services of RocketMQ is one missing: all of them can stand in another file.
fn service_name<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let name = server.workload.service_name.as_ref().filter(|name| scene.service(None, name).is_none())?;
    let near =
        [Role::NameServer, Role::Broker, Role::Controller].map(|role| scene.near(server.namespace(), role)).concat();
    near.iter().find(|other| scene.found.services_of(other.workload).next().is_some())?;
    let pod = format!("{}.{}", server.workload.pod_name(0), name.value);
    let is_used = near.iter().any(|other| {
        other.settings.entries.iter().any(|entry| entry.value.contains(&pod))
            || other.scripts.mention(&[&format!(".{}", name.value)])
    });
    let is_asked = near.iter().any(|other| name_servers::told(other).is_some_and(|told| told.list.contains(&pod)));
    let own = scene.found.services_of(server.workload).find(|service| service.is_headless);
    let severity = match () {
        // Of the list of name servers, that is said.
        () if is_asked && own.is_none() => return None,
        () if is_used || own.is_some() => Severity::Warning,
        () => Severity::Info,
    };
    let help = match own {
        Some(own) => say!("write `{}`, or add a headless Service of this name", own.identity.name),
        None => "add a headless Service of this name".into(),
    };
    let message = say!("its Pods have no names in the DNS: there is no Service `{}`", name.value);
    Some(name.finding(severity, SERVICE_NAME_MISSING, message).help(help))
}

fn without_volume(_: &Scene<'_>, server: &Server<'_>, mount: &Mount) -> Said {
    // Of fields in the wrong place, that is said.
    let is_misplaced = server.node.get("volumes").is_some()
        || server.object.get("spec").is_some_and(|spec| spec.get("volumes").is_some() && !server.is_in("Pod"));
    let message = say!("Kubernetes makes no Pod of this: it has no volume `{}`", mount.volume);
    (server.volume(mount).is_none() && !is_misplaced && server.pod.get("volumeClaimTemplates").is_none()).then(|| {
        Diagnostic::error(OBJECT_REFUSED, message)
            .at(mount.location)
            .help("add it under `volumes`, or write the name of one that is there")
    })
}

fn wrong_port_name(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_name = |name: &str| {
        name.len() <= 15 && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
    };
    let name = server
        .node
        .items("ports")
        .iter()
        .filter_map(|port| port.get("name"))
        .find(|name| name.as_str().is_some_and(|name| !is_name(name)))?;
    let message = "Kubernetes makes no Pod of this: the name of a port has up to 15 lower-case letters, digits and `-`";
    Some(Diagnostic::error(OBJECT_REFUSED, message).at(name.location).help("choose another one"))
}

fn wrong_service<'a>(scene: &Scene<'a>, service: &'a Service) -> Said {
    let mut names = BTreeSet::new();
    let unnamed = service
        .ports
        .iter()
        .find(|port| service.ports.len() > 1 && port.name.as_ref().is_none_or(|name| !names.insert(name)));
    let node_port = service.ports.iter().find_map(|port| port.node_port.as_ref()).filter(|port| port.value > 0);
    let (message, place, help) = match (unnamed, node_port) {
        (Some(port), _) => (
            "Kubernetes refuses this Service: each of several ports needs a name of its own",
            scene.place_of(service, port, "name"),
            "give each port another `name`",
        ),
        (_, Some(port)) if service.kind.as_str() == "ClusterIP" => (
            "Kubernetes refuses this Service: it has a node port, but not the type for it",
            port.location,
            "set `type: NodePort`",
        ),
        _ if service.is_outside() && service.is_headless => (
            "Kubernetes refuses this Service: a headless one cannot be opened to the outside",
            service.kind.location,
            "take `clusterIP: None` out",
        ),
        _ => return None,
    };
    Some(Diagnostic::error(OBJECT_REFUSED, message).at(place).help(help))
}

fn node_ports(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let behind: BTreeSet<&Place> = scene.services().map(|service| &service.place).collect();
    let is_ours = |service: &&Service| {
        let has_port = service.ports.iter().any(|port| matches!(port.port, ports::NAME_SERVER | ports::BROKER));
        // What `rmq` renders may need an API server with another range, and its values say so.
        let is_rendered = scene.object(&service.place).is_some_and(is_rendered);
        !is_rendered && (behind.contains(&service.place) || (has_port && !scene.found.parts.is_empty()))
    };
    for service in scene.found.services.iter().filter(is_ours) {
        let mut own = BTreeSet::new();
        let mut wrong = service.ports.iter().filter_map(|port| node_port(scene, service, port, &mut own));
        let first = wrong.next();
        found.extend(first.map(|first| wrong.fold(first, |first, next| first.label(next.location, "the same here"))));
    }
}

/// `own` holds the node ports that stand before it in its Service.
fn node_port(scene: &Scene<'_>, service: &Service, port: &ServicePort, own: &mut BTreeSet<u16>) -> Said {
    let ([outside, taken_twice], range) = (checks::REFUSED_NODE_PORTS, DEFAULT_NODE_PORT_RANGE);
    // 0 lets Kubernetes choose.
    let number = port.node_port.as_ref().filter(|number| number.value > 0)?;
    let is_second = !own.insert(number.value);
    if let Some(owner) = scene.found.node_ports.get(number).filter(|owner| is_second || **owner != service.identity) {
        let message =
            say!("Kubernetes refuses this Service: node port {} belongs to `{}` already", number.value, owner);
        return Some(Diagnostic::error(taken_twice, message).at(number.location).help("choose another one"));
    }
    let message = say!(
        "Kubernetes refuses this Service: node ports are {} to {}, unless the API server has another range",
        range.first,
        range.last
    );
    let help = "choose one of these, and the same as `listenPort` for a broker";
    (!range.contains(number.value)).then(|| Diagnostic::error(outside, message).at(number.location).help(help))
}
