//! Sidecars of a server. They often share its image, config files and variables, but are not a second server.

use crate::analysis::discovery::container::Container;
use crate::analysis::discovery::evidence::{EvidenceKind, Weight};
use crate::cluster::Role;

const SERVER_ROLES: [Role; 4] = [Role::NameServer, Role::Controller, Role::Broker, Role::Proxy];

/// Returns, for each container of a Pod, the roles that it does not run even if its evidence suggests them.
pub(super) fn excluded_roles(pod: &[Container]) -> Vec<Vec<Role>> {
    let (mut by_command, mut certain) = (Vec::new(), Vec::new());
    for evidence in
        pod.iter().flat_map(|container| &container.evidence).filter(|evidence| evidence.weight == Weight::Strong)
    {
        by_command
            .extend(evidence.role.filter(|role| evidence.sign == EvidenceKind::Command && !by_command.contains(role)));
        certain.extend(evidence.role.filter(|role| !certain.contains(role)));
    }
    let excluded = |container: &Container| {
        let has_rocketmq_image = container.evidence.iter().any(|evidence| evidence.sign == EvidenceKind::Image);
        match (has_rocketmq_image, container.start.has_command) {
            _ if !container.start.programs.is_empty() => Vec::new(),
            _ if is_exporter(container) && pod.len() > 1 => SERVER_ROLES.into(),
            // Without a command, the entrypoint of a RocketMQ image can start a server.
            (true, false) => Vec::new(),
            // Of two containers with the same image, only a command shows which one is the server.
            (true, true) => by_command.clone(),
            (false, _) => certain.clone(),
        }
    };
    pod.iter().map(excluded).collect()
}

fn is_exporter(container: &Container) -> bool {
    let image = container.image.as_ref().map(|image| image.name.as_str());
    image.into_iter().chain([container.name.as_str()]).any(|name| name.contains("exporter"))
}
