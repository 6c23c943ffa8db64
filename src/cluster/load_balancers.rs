//! The cluster's Services of type `LoadBalancer`, and the user's annotations for them.

use super::{Cluster, Role, naming};
use crate::values::{Exposure, ServiceType, StringMap};

impl Cluster {
    /// Returns the names of a component's Services of type `LoadBalancer`.
    pub(crate) fn load_balancers(&self, role: Role) -> Vec<String> {
        let release = &self.release.name;
        let exposes_servers = *self.external.exposure == Exposure::LoadBalancer;
        match role {
            Role::NameServer if exposes_servers && !self.shares_name_servers() => vec![naming::name_servers(release)],
            Role::Broker if exposes_servers => {
                self.groups.iter().flat_map(|group| &group.members).map(|member| member.pod.clone()).collect()
            }
            Role::Proxy if self.proxies.as_ref().is_some_and(|all| *all.service == ServiceType::LoadBalancer) => {
                vec![naming::proxies(release)]
            }
            Role::Console if self.console.as_ref().is_some_and(|all| *all.service == ServiceType::LoadBalancer) => {
                vec![naming::console(release)]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the annotations for all load balancers, overridden by those for this Service.
    pub(crate) fn load_balancer_annotations(&self, service: &str) -> StringMap {
        let mut annotations = self.external.load_balancer.annotations.clone();
        annotations
            .extend(self.external.load_balancer.services.get(service).map_or_default(|own| own.annotations.clone()));
        annotations
    }
}
