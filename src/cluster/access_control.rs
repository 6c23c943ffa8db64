//! Who may connect, and which servers load the ACL provider (`agent/acl`).

use super::{Cluster, ConfigEntry, Role};

/// The config key that selects the class which decides what permissions a request needs.
pub(crate) const PROVIDER_KEY: &str = "authorizationProvider";

/// The class of `rmq`'s ACL provider.
pub(crate) const PROVIDER_CLASS: &str = "dev.rmq.acl.DenyByDefaultProvider";

/// The JVM options with the DNS names of a server's peers, of the name servers' guests, and of all name servers.
pub(crate) const MEMBERS_OPTION: &str = "-Drmq.members";
pub(crate) const GUESTS_OPTION: &str = "-Drmq.guests";
pub(crate) const NAME_SERVERS_OPTION: &str = "-Drmq.nameServers";

/// The JVM option by which a name server tells its own cluster from those that join it.
pub(crate) const CLUSTER_OPTION: &str = "-Drmq.cluster";

/// The JVM option with the brokers that a server asks whether the cluster is still open (`LockoutGuard.java`).
pub(crate) const FIRST_BROKERS_OPTION: &str = "-Drmq.firstBrokers";

/// The label of the Pods that enforce ACL. The default NetworkPolicies select no other Pod.
pub(crate) const ENFORCING_LABEL: (&str, &str) = ("rmq.dev/acl", "enforced");

/// The administrator's Secret in name servers, controllers and the Secrets Job.
pub(crate) const ADMINISTRATOR_VOLUME: &str = "rmq-administrator";
pub(crate) const ADMINISTRATOR_DIR: &str = "/run/rmq-administrator";

impl Cluster {
    /// Returns this cluster without ACL, if it has ACL only by default.
    pub(crate) fn without_default_acl(&self) -> Option<Self> {
        self.acl.as_ref().filter(|acl| acl.location.is_none())?;
        Some(Self { acl: None, acl_process: None, generated_secrets: Vec::new(), ..self.clone() })
    }

    pub(crate) fn enforces_acl(&self) -> bool {
        self.acl.as_ref().is_some_and(|acl| acl.enforce)
    }

    /// Returns true if the Pods of a role reject clients without credentials, at least for changes.
    pub(crate) fn is_enforcing(&self, role: Role) -> bool {
        match role {
            Role::Broker | Role::Proxy => self.enforces_acl(),
            Role::NameServer | Role::Controller => self.closes_internal_ports(),
            _ => false,
        }
    }

    /// Returns true if a NetworkPolicy selects the Pods of a role.
    ///
    /// Policies add up, so one that admits clients opens a default-deny namespace. By default, only Pods that enforce
    /// ACL therefore get one.
    pub(crate) fn has_network_policy(&self, role: Role) -> bool {
        self.network_policies.unwrap_or_else(|| self.is_enforcing(role))
    }

    /// Returns true if name servers, controllers and replication admit only the cluster's Pods and its administrator.
    pub(crate) fn closes_internal_ports(&self) -> bool {
        self.enforces_acl() && self.has_agent()
    }

    /// Returns the user's `authorizationProvider`, unless it names `rmq`'s class.
    pub(crate) fn custom_acl_provider(&self) -> Option<&ConfigEntry> {
        self.brokers.config_entry(PROVIDER_KEY).filter(|entry| *entry.value != PROVIDER_CLASS)
    }

    /// Returns true if the servers of a role load `rmq`'s ACL provider: with ACL, or if the values name its class.
    pub(crate) fn loads_acl_provider(&self, role: Role) -> bool {
        let is_requested = self.brokers.config_entry(PROVIDER_KEY).is_some_and(|entry| *entry.value == PROVIDER_CLASS);
        let is_needed = self.acl.is_some();
        match role {
            Role::Broker => is_requested || (is_needed && self.custom_acl_provider().is_none()),
            Role::Proxy => self.proxies.is_some() && (is_requested || is_needed),
            _ => false,
        }
    }
}
