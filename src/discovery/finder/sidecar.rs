//! Recognizes sidecars. A sidecar often shares a server's image, config files and variables, but is not a server.

use crate::cluster::Role;
use crate::discovery::container::Container;
use crate::discovery::evidence::{EvidenceKind, Weight};

const SERVER_ROLES: [Role; 4] = [Role::NameServer, Role::Controller, Role::Broker, Role::Proxy];

/// Returns the roles to rule out for each container of a Pod. A sidecar cannot have the role of its server.
pub(super) fn excluded_roles(containers: &[Container]) -> Vec<Vec<Role>> {
    // The roles that have strong evidence in any container, and those among them that a command starts.
    let (mut strong_roles, mut command_roles): (Vec<Role>, Vec<Role>) = (Vec::new(), Vec::new());
    let all_evidence = containers.iter().flat_map(|container| &container.evidence);
    for evidence in all_evidence.filter(|evidence| evidence.weight == Weight::Strong) {
        let Some(role) = evidence.role else { continue };
        if evidence.sign == EvidenceKind::Command && !command_roles.contains(&role) {
            command_roles.push(role);
        }
        if !strong_roles.contains(&role) {
            strong_roles.push(role);
        }
    }
    let excluded = |container: &Container| {
        let has_rocketmq_image = container.evidence.iter().any(|evidence| evidence.sign == EvidenceKind::Image);
        let starts_rocketmq_program = !container.start.programs.is_empty();
        if starts_rocketmq_program {
            // This container is a server, not a sidecar.
            Vec::new()
        } else if is_exporter(container) && containers.len() > 1 {
            SERVER_ROLES.into()
        } else if !has_rocketmq_image {
            strong_roles.clone()
        } else if container.start.has_command {
            // If two containers have the same image, only the command shows which one is the server.
            command_roles.clone()
        } else {
            // Without a command, the entrypoint of a RocketMQ image can start a server.
            Vec::new()
        }
    };
    containers.iter().map(excluded).collect()
}

fn is_exporter(container: &Container) -> bool {
    let image = container.image.as_ref().map(|image| image.name.as_str());
    image.into_iter().chain([container.name.as_str()]).any(|name| name.contains("exporter"))
}
