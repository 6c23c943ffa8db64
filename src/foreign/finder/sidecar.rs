//! Sidecars of a server. They often share its image, config files and variables, but are not a second server.

use crate::cluster::Role;
use crate::foreign::container::Container;
use crate::foreign::evidence::{Sign, Weight};

const SERVERS: [Role; 4] = [Role::NameServer, Role::Controller, Role::Broker, Role::Proxy];

/// Returns the roles that a container does not run, even if its evidence points to them. `pod` includes the container.
pub(super) fn of(container: &Container, pod: &[Container]) -> Vec<Role> {
    if !container.start.programs.is_empty() {
        return Vec::new();
    }
    let others = || pod.iter().filter(|other| other.name != container.name);
    if is_exporter(container) && others().next().is_some() {
        return SERVERS.into();
    }
    let has_rocketmq_image = container.evidence.iter().any(|sign| sign.sign == Sign::Image);
    // Without a command, the entrypoint of a RocketMQ image can start a server.
    if has_rocketmq_image && !container.start.has_command {
        return Vec::new();
    }
    // Of two containers with the same image, only a command shows which one is the server.
    let certain = others().flat_map(|other| &other.evidence).filter(|sign| sign.weight == Weight::Strong);
    certain.filter(|sign| sign.sign == Sign::Command || !has_rocketmq_image).filter_map(|sign| sign.role).collect()
}

fn is_exporter(container: &Container) -> bool {
    let image = container.image.as_ref().map(|image| image.name.as_str());
    image.into_iter().chain([container.name.as_str()]).any(|name| name.contains("exporter"))
}
