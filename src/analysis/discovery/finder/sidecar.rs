//! Recognizes sidecars. A sidecar often shares a server's image, config files and variables, but is not a server.

use crate::analysis::discovery::container::Container;
use crate::analysis::discovery::evidence::{EvidenceKind, Weight};
use crate::cluster::Role;

const SERVER_ROLES: [Role; 4] = [Role::NameServer, Role::Controller, Role::Broker, Role::Proxy];

/// Returns the roles to rule out for each container of a Pod. A sidecar cannot have the role of its server.
pub(super) fn excluded_roles(containers: &[Container]) -> Vec<Vec<Role>> {
    let (mut command_roles, mut strong_roles) = (Vec::new(), Vec::new());
    for evidence in
        containers.iter().flat_map(|container| &container.evidence).filter(|evidence| evidence.weight == Weight::Strong)
    {
        command_roles.extend(
            evidence.role.filter(|role| evidence.sign == EvidenceKind::Command && !command_roles.contains(role)),
        );
        strong_roles.extend(evidence.role.filter(|role| !strong_roles.contains(role)));
    }
    let excluded = |container: &Container| {
        let has_rocketmq_image = container.evidence.iter().any(|evidence| evidence.sign == EvidenceKind::Image);
        match (has_rocketmq_image, container.start.has_command) {
            _ if !container.start.programs.is_empty() => Vec::new(),
            _ if is_exporter(container) && containers.len() > 1 => SERVER_ROLES.into(),
            // Without a command, the entrypoint of a RocketMQ image can start a server.
            (true, false) => Vec::new(),
            // If two containers have the same image, only the command shows which one is the server.
            (true, true) => command_roles.clone(),
            (false, _) => strong_roles.clone(),
        }
    };
    containers.iter().map(excluded).collect()
}

fn is_exporter(container: &Container) -> bool {
    let image = container.image.as_ref().map(|image| image.name.as_str());
    image.into_iter().chain([container.name.as_str()]).any(|name| name.contains("exporter"))
}
