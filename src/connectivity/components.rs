//! Checks that affect all clients, wherever they run: the components have Pods, and can find each other.

use std::collections::BTreeSet;

use super::obstacles::{CheckResult, blocked_by, combine_checks, maybe_blocked_by};
use super::reasons;
use super::route::AdvertisedHost;
use super::topology::{MAX_FAN_OUT, Resolution, Topology};
use crate::cluster::{Listener, Role};
use crate::discovery::server::Server;
use crate::rocketmq::lists;
use crate::yaml::Value;

impl<'a> Topology<'a> {
    /// Checks that a role has at least one replica. If a workload has a `status`, it must also have a ready Pod.
    pub(super) fn check_running(&self, role: Role) -> CheckResult {
        let inventory = self.inventory;
        let first_workload = inventory
            .parts
            .iter()
            .filter(|component| component.role == role)
            .find_map(|component| inventory.workload(component))?;
        if self.servers_with_role(role).next().is_none() {
            return Some(blocked_by(reasons::NO_REPLICAS, &first_workload.identity));
        }
        combine_checks(self.servers_with_role(role).map(|server| {
            let status = self.object(&server.workload.place)?.get("status")?;
            let is_positive = |field| status.get(field).is_some_and(|count| matches!(count.value, Value::Int(1..)));
            (is_positive("replicas") && !is_positive("readyReplicas"))
                .then(|| maybe_blocked_by(reasons::NOT_READY, &server.workload.identity))
        }))
    }

    /// Checks that at least one address in a broker's or proxy's name server list resolves to a name server.
    pub(super) fn check_name_server_list(&self, server: &Server<'a>) -> CheckResult {
        let identity = &server.workload.identity;
        let Some(list) = server.name_server_list() else {
            // Report a missing list only if both the config file and all environment variables are known.
            let is_environment_known = server.environment().is_some_and(|environment| !environment.has_more);
            let is_list_missing = server.has_readable_config() && is_environment_known;
            return is_list_missing.then(|| maybe_blocked_by(reasons::NO_NAME_SERVER_LIST, identity));
        };
        if self.has_name_servers && self.is_unreachable(server, &list, Role::NameServer) {
            return Some(blocked_by(reasons::NAME_SERVERS_UNREACHABLE, identity));
        }
        if list.starts_with('$') && !list.contains(':') {
            return Some(maybe_blocked_by(reasons::UNKNOWN_NAME_SERVER_LIST, identity));
        }
        if !self.has_name_servers {
            return None;
        }
        if server.role == Role::Broker && self.omits_name_servers(server, &list) {
            return Some(maybe_blocked_by(reasons::PARTIAL_NAME_SERVER_LIST, identity));
        }
        // On the host network, the default `dnsPolicy` uses the node's resolver, which may not know cluster DNS names.
        let has_default_dns_policy = server.workload.has_cluster_dns;
        let uses_node_dns = server.workload.is_on_host_network && has_default_dns_policy;
        let first_host = list.split(':').next()?;
        let needs_cluster_dns = || self.parse_cluster_dns_name(first_host, server.namespace()).is_some();
        let pod = self.object(&server.workload.place).and_then(|object| server.pod_spec(object));
        if pod.and_then(|pod| pod.node().get("dnsPolicy")?.as_str()) == Some("Default") && needs_cluster_dns() {
            return Some(maybe_blocked_by(reasons::HAS_NODE_DNS_POLICY, identity));
        }
        (uses_node_dns && needs_cluster_dns()).then(|| maybe_blocked_by(reasons::USES_NODE_DNS, identity))
    }

    /// Checks that a broker's `controllerAddr` resolves to a controller. Without a controller, no master is elected.
    pub(super) fn check_controller_list(&self, broker: &Server<'a>) -> CheckResult {
        let list = broker.setting("controllerAddr").filter(|_| broker.is_enabled("enableControllerMode"))?;
        self.is_unreachable(broker, &list, Role::Controller)
            .then(|| maybe_blocked_by(reasons::CONTROLLERS_UNREACHABLE, &broker.workload.identity))
    }

    /// Returns true if a broker lists fewer addresses than there are name server Pods. A broker must register with
    /// every name server.
    fn omits_name_servers(&self, broker: &Server<'a>, list: &str) -> bool {
        let mut addresses = lists::addresses(list);
        let address_count = u32::try_from(addresses.clone().count()).unwrap_or(u32::MAX);
        // The first address identifies the name server workload, whose replicas are then counted.
        let Some(Resolution::Servers(servers)) = addresses.next().map(|first| self.resolve(broker, first)) else {
            return false;
        };
        let mut servers = servers.iter().filter_map(|(index, _)| self.servers.get(*index));
        servers.any(|server| server.role == Role::NameServer && server.workload.count() > address_count)
    }

    /// Returns true if no address in the semicolon-separated `list` can resolve to a server with this role.
    pub(super) fn is_unreachable(&self, from: &Server<'a>, list: &str, role: Role) -> bool {
        // A reference to unreachable addresses fails whether or not it is expanded.
        let list = from.referenced_variable(list).map_or(list, |variable| variable.text());
        // A controller can be embedded in a name server.
        let has_role = |(index, _): &(usize, u16)| {
            self.servers.get(*index).is_some_and(|server| [role, Role::NameServer].contains(&server.role))
        };
        let misses_role = |address: &str| match self.resolve(from, address) {
            Resolution::Servers(servers) => !servers.iter().any(has_role),
            Resolution::Unreachable => true,
            Resolution::Unknown => false,
        };
        let mut addresses = lists::addresses(list).take(MAX_FAN_OUT).peekable();
        addresses.peek().is_some() && addresses.all(misses_role)
    }

    /// Checks that no two broker Pods register the same address.
    pub(super) fn check_unique_addresses(&self) -> CheckResult {
        let mut seen = BTreeSet::new();
        for broker in self.servers_with_role(Role::Broker) {
            // A cluster DNS name can be relative to its namespace, so the namespace is part of the address.
            let (host, namespace) = match self.advertised_host(broker) {
                AdvertisedHost::Cluster(host, _) => (host, broker.namespace()),
                AdvertisedHost::External(host) => (host, None),
                AdvertisedHost::Unknown | AdvertisedHost::PodIp => continue,
            };
            let has_identical_replicas = !broker.workload.is_stateful() && broker.workload.count() > 1;
            if !has_identical_replicas {
                let Some(port) = broker.port(Listener::Main) else { continue };
                let is_new_address = seen.insert(format!("{namespace:?} {host}:{port}"));
                if is_new_address {
                    continue;
                }
            }
            return Some(maybe_blocked_by(reasons::SHARED_ADDRESS, &broker.workload.identity));
        }
        None
    }
}
