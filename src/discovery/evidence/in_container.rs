//! Collects the evidence in a container: its command, image, ports, environment variables and names.

use super::{Evidence, EvidenceKind, Weight};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::container::{Container, PodContext};
use crate::k8s::view;
use crate::rocketmq::ports;
use crate::yaml::Node;

/// The conventional ports, each with the role that listens on it.
const ROLE_BY_PORT: [(u16, Role); 8] = [
    (ports::NAME_SERVER, Role::NameServer),
    (ports::BROKER, Role::Broker),
    (ports::BROKER - 2, Role::Broker), // VIP channel
    (ports::BROKER + 1, Role::Broker), // replication
    (ports::DLEDGER, Role::Broker),
    (ports::CONTROLLER, Role::Controller),
    (ports::PROXY_GRPC, Role::Proxy),
    (ports::METRICS, Role::Exporter),
];

/// Substrings of container and workload names, each with the role that it suggests.
const ROLE_BY_NAME: [(&str, Role); 11] = [
    ("namesrv", Role::NameServer),
    ("nameserver", Role::NameServer),
    ("name-server", Role::NameServer),
    ("nameservice", Role::NameServer),
    ("name-service", Role::NameServer),
    ("exporter", Role::Exporter),
    ("dashboard", Role::Console),
    ("console", Role::Console),
    ("controller", Role::Controller),
    ("proxy", Role::Proxy),
    ("broker", Role::Broker),
];

/// The images that run only one role, each with that role. The name is the last segment of the repository.
const ROLE_BY_IMAGE: [(&str, Role); 9] = [
    ("rocketmq-dashboard", Role::Console),
    ("rocketmq-console", Role::Console),
    ("rocketmq-console-ng", Role::Console),
    ("rocketmq-exporter", Role::Exporter),
    ("rocketmq-nameserver", Role::NameServer),
    ("rocketmq-namesrv", Role::NameServer),
    ("rocketmq-broker", Role::Broker),
    ("rocketmq-controller", Role::Controller),
    ("rocketmq-proxy", Role::Proxy),
];

/// Returns the evidence that a container runs RocketMQ, from its command, image, ports, variables and name. The
/// workload's name counts only if the container's name suggests no role.
pub(in crate::discovery) fn collect_from_container(
    container: &Container,
    node: view::Container<'_>,
    pod: &PodContext<'_>,
) -> Vec<Evidence> {
    let new_evidence = |kind, weight, role, text: Message, field: Option<&Node>| Evidence {
        sign: kind,
        weight,
        role,
        text,
        location: field.and_then(|node| node.location),
    };
    let command = node.get("command").or_else(|| node.get("args"));
    let mut collected: Vec<Evidence> = Vec::new();
    for program in &container.start.programs {
        let text = msg!("its command runs `{}`", program.word);
        collected.push(new_evidence(EvidenceKind::Command, Weight::Strong, Some(program.role), text, command));
    }
    if let Some(image) = &container.image {
        let text = || msg!("its image is `{}`", image.reference);
        let entry = ROLE_BY_IMAGE.iter().find(|(name, _)| image.name.replace('_', "-") == *name);
        if let Some((_, role)) = entry {
            collected.push(new_evidence(EvidenceKind::Image, Weight::Strong, Some(*role), text(), node.get("image")));
        } else if image.name == "rocketmq" {
            collected.push(new_evidence(EvidenceKind::Image, Weight::Middling, None, text(), node.get("image")));
        }
    }
    for (role, text, field) in entrypoint_roles(container, node) {
        collected.push(new_evidence(EvidenceKind::Entrypoint, Weight::Weak, Some(role), text, Some(field)));
    }
    for (_, port) in &container.ports {
        // The ACL sync runs no server, but has a metrics port.
        if container.start.is_idle && port.value == ports::METRICS {
            continue;
        }
        if let Some((_, role)) = ROLE_BY_PORT.iter().find(|(number, _)| *number == port.value) {
            let text = msg!("it declares port {}", port.value);
            let evidence = new_evidence(EvidenceKind::Port, Weight::Weak, Some(*role), text, None);
            collected.push(Evidence { location: port.location, ..evidence });
        }
    }
    for name in ["ROCKETMQ_HOME", "NAMESRV_ADDR"] {
        if let Some(entry) = env_entry(node, name) {
            let text = msg!("it sets the environment variable `{}`", name);
            collected.push(new_evidence(EvidenceKind::Variable, Weight::Weak, None, text, Some(entry)));
        }
    }
    collected.extend(name_evidence(&container.name, |name| msg!("the container is named `{}`", name), node));
    if !collected.iter().any(|evidence| evidence.sign == EvidenceKind::Name) {
        collected.extend(name_evidence(pod.workload, |name| msg!("the workload is named `{}`", name), node));
    }
    collected
}

/// Returns the roles that the first argument and `NODE_ROLE` select, each with a description and its YAML node. The
/// entrypoint of newer official images reads the role from these two places.
fn entrypoint_roles<'a>(container: &Container, node: view::Container<'a>) -> Vec<(Role, Message, &'a Node)> {
    let parse_role = |word: &str| match word {
        "nameserver" => Some(Role::NameServer),
        "broker" => Some(Role::Broker),
        "controller" => Some(Role::Controller),
        _ => None,
    };
    let mut roles = Vec::new();
    // If the command starts a program directly, its arguments do not reach the entrypoint.
    if container.start.programs.is_empty()
        && let Some(word) = container.start.entrypoint_words.first()
        && let Some(role) = parse_role(word)
        && let Some(args) = node.node().get("args")
    {
        roles.push((role, msg!("its argument is `{}`", word), args));
    }
    if let Some(entry) = env_entry(node, "NODE_ROLE")
        && let Some(word) = entry.get("value").and_then(Node::as_str)
        && let Some(role) = parse_role(word)
    {
        roles.push((role, msg!("`NODE_ROLE` is `{}`", word), entry));
    }
    roles
}

fn env_entry<'a>(container: view::Container<'a>, name: &str) -> Option<&'a Node> {
    container.env().find(|entry| entry.name() == Some(name)).map(view::EnvVar::node)
}

/// Returns weak evidence if `name` suggests a role. `describe` builds the text of the evidence from `name`.
fn name_evidence(name: &str, describe: impl Fn(&str) -> Message, node: view::Container<'_>) -> Option<Evidence> {
    let lower = name.to_ascii_lowercase();
    let (_, role) = ROLE_BY_NAME.iter().find(|(word, _)| lower.contains(word))?;
    Some(Evidence {
        sign: EvidenceKind::Name,
        weight: Weight::Weak,
        role: Some(*role),
        text: describe(name),
        location: node.get("name").and_then(|name| name.location),
    })
}
