//! Objects that the API server rejects for their name, their namespace or a missing `kind`.

use std::collections::BTreeSet;

use super::{Rule, Said, Scene, Server};
use crate::analysis::lint::code::OBJECT_REFUSED;
use crate::analysis::lint::settings::is_open;
use crate::cluster::Role;
use crate::diagnostic::Diagnostic;
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[Rule::Scene(in_objects), Rule::Server(Role::ALL, container_name)];

const LABEL: &str = "use at most 63 lower-case letters, digits and `-`, with a letter or digit at both ends";
const SUBDOMAIN: &str = "use at most 253 lower-case letters, digits, `-` and `.`, with a letter or digit at both ends";

fn in_objects(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let unmounted = scene.unmounted.iter().filter(|one| !one.files.is_empty()).map(|one| &one.map);
    let mut places = BTreeSet::new();
    places.extend(scene.found.config_maps.iter().chain(unmounted).map(|map| &map.place));
    places.extend(scene.found.workloads.iter().map(|workload| &workload.place));
    places.extend(scene.services().map(|service| &service.place));
    for object in places.into_iter().filter_map(|place| scene.object(place)) {
        found.extend([missing_kind(object), object_name(object), namespace(object)].into_iter().flatten());
    }
}

fn missing_kind(object: &Node) -> Said {
    // The ConfigMap that stands for config files on disk has no location.
    object.location?;
    if !object.get("kind").and_then(Node::as_str).is_none_or(str::is_empty) {
        return None;
    }
    let help = match object.get("data") {
        Some(_) => "start the object with `apiVersion: v1` and `kind: ConfigMap`",
        None => "add the `kind` of the object, such as `kind: StatefulSet`",
    };
    let first = object.as_mapping()?.iter().next()?.key_location;
    Some(Diagnostic::error(OBJECT_REFUSED, "the API server rejects this object: it has no `kind`").at(first).help(help))
}

fn object_name(object: &Node) -> Said {
    let (name, message) =
        (object.get("metadata")?.get("name")?, "the API server rejects this object: its name is invalid");
    if object.get("kind").and_then(Node::as_str) == Some("Service") {
        invalid(name, is_label, message, LABEL)
    } else {
        invalid(name, |text| text.len() <= 253 && text.split('.').all(is_part), message, SUBDOMAIN)
    }
}

fn namespace(object: &Node) -> Said {
    let message = "the API server rejects this object: its namespace is invalid";
    invalid(object.get("metadata")?.get("namespace")?, is_label, message, LABEL)
}

fn container_name(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let message = "the API server rejects this object: the name of the container is invalid";
    invalid(server.node.get("name")?, is_label, message, LABEL)
}

fn invalid(node: &Node, is_valid: fn(&str) -> bool, message: &'static str, help: &'static str) -> Said {
    let text = node.as_str().filter(|text| !text.is_empty() && !is_valid(text) && !is_placeholder(text))?;
    // A name in capitals only, such as `NAMESPACE`, is probably replaced before the object is applied.
    if !text.bytes().any(|byte| !byte.is_ascii_uppercase() && !b"_-".contains(&byte)) {
        return None;
    }
    Some(Diagnostic::error(OBJECT_REFUSED, message).at(node.location).help(help))
}

/// Older versions of `helm template` print `RELEASE-NAME` if they are given no release name.
fn is_placeholder(text: &str) -> bool {
    !text.contains(char::is_control) && (is_open(text) || text.contains("RELEASE-NAME") || text.contains("__"))
}

fn is_label(text: &str) -> bool {
    text.len() <= 63 && is_part(text)
}

fn is_part(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !text.is_empty() && text.bytes().all(is_allowed) && !text.starts_with('-') && !text.ends_with('-')
}
