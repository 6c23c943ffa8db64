//! Which Pods run the Java agent (`agent/`), and where they mount it.

use super::consumer_groups::GROUPS_FILE_KEY;
use super::retention::RESERVED_HOURS_KEY;
use super::{Cluster, Role, naming};
use crate::values::{Acknowledge, Mode};
use crate::yaml::Node;

/// The memory that the agent's JVM needs in addition to its heap.
pub(crate) const JVM_OVERHEAD_MIB: u64 = 48;

/// The smallest heap that `rmq` gives the agent.
pub(crate) const MIN_HEAP_MIB: u64 = 16;

/// The broker.conf line that declares the replication guard. RocketMQ does not use the key, but returns it with its
/// config. The agent replaces the value, so `rmq status` can tell a guard that never loaded from an unwanted one.
pub(crate) const GUARD_MARKER: (&str, &str) = ("rmqReplicationGuard", "expected");

/// Returns true for a broker.conf line that `rmq` renders for the agent, and that RocketMQ ignores.
pub(crate) fn is_agent_setting(key: &str, value: &str) -> bool {
    (key, value) == GUARD_MARKER || [RESERVED_HOURS_KEY, GROUPS_FILE_KEY].contains(&key)
}

impl Cluster {
    pub(crate) fn has_agent(&self) -> bool {
        self.agent.enabled
    }

    /// Returns true if a stopping master forwards client requests to its successor.
    pub(crate) fn forwards(&self) -> bool {
        let is_possible = self.has_agent() && *self.mode == Mode::Controller;
        let is_useful = *self.brokers.replicas >= self.replicas_for_forwarding();
        let is_wanted = self.brokers.forward.as_ref().map_or(is_useful, |forward| forward.value);
        is_possible && is_wanted && self.version.supports_forwarding()
    }

    /// Returns the size from which a group accepts messages while one of its brokers stops.
    pub(crate) fn replicas_for_forwarding(&self) -> u32 {
        if *self.brokers.acknowledge == Acknowledge::OneCopy { 2 } else { 3 }
    }

    /// Returns true if the manifests include the ConfigMaps of the agent and the ACL provider.
    pub(crate) fn embeds_jars(&self) -> bool {
        self.agent.embed
    }

    pub(crate) fn has_jars_in_image(&self) -> bool {
        self.jars_in_image.is_some()
    }

    /// Returns true if the Pods of a role load a jar from the image, and so check its version first.
    pub(crate) fn checks_image(&self, role: Role) -> bool {
        self.has_jars_in_image() && (self.mounts_agent(role) || self.loads_acl_provider(role))
    }

    /// Returns true if the Pods of a role use the Java agent's files, from a ConfigMap or from the image.
    pub(crate) fn mounts_agent(&self, role: Role) -> bool {
        match role {
            _ if !self.has_agent() => false,
            Role::Broker => true,
            Role::Proxy => self.proxies.is_some(),
            Role::Topics => self.topics.is_some() || self.acl_process.is_some(),
            Role::Toolbox => self.needs_broker_groups_command(),
            Role::NameServer => !self.shares_name_servers(),
            Role::Controller => self.controllers.as_ref().is_some_and(|controllers| controllers.process.is_some()),
            Role::Console | Role::Exporter | Role::SmokeTest => false,
        }
    }

    /// Returns true if the agent reports the brokers' health and stops them. RocketMQ 4 reports no replication status to it.
    pub(crate) fn has_broker_agent(&self) -> bool {
        self.has_agent() && self.has_master_and_replicas() && self.version.is_v5()
    }

    /// Returns true if the brokers' agent installs the replication guard.
    pub(crate) fn expects_replication_guard(&self) -> bool {
        self.has_broker_agent() && *self.mode == Mode::Controller
    }

    /// Returns true for the modes that use RocketMQ's own replication instead of Raft.
    pub(crate) fn has_master_and_replicas(&self) -> bool {
        matches!(*self.mode, Mode::Controller | Mode::Replicated)
    }

    /// Returns true if the toolbox can usefully make a broker group read-only: clients can switch to another group, in
    /// this cluster or in the one that `namesrv.join` refers to.
    pub(crate) fn needs_broker_groups_command(&self) -> bool {
        self.toolbox.is_some() && (self.is_migrating() || self.groups.len() > 1)
    }

    /// Returns the name of the Java agent's volume in the Pods of a role. The name differs from all user volume names.
    pub(crate) fn agent_volume(&self, role: Role) -> String {
        self.unused_volume_name(role, naming::AGENT_VOLUME)
    }

    /// Returns `name`, with a numeric suffix if the user gives the Pods of a role a volume of that name.
    pub(crate) fn unused_volume_name(&self, role: Role, name: &str) -> String {
        let volumes =
            self.processes().filter(|process| process.role == role).flat_map(|process| &process.workload.extra_volumes);
        unique_name(name, &volumes.filter_map(|volume| string_field(volume, "name")).collect::<Vec<_>>())
    }

    /// Returns the Java agent's mount path in the Pods of a role. The path avoids user mounts and the store directory.
    pub(crate) fn agent_dir(&self, role: Role) -> String {
        let mounts = self
            .processes()
            .filter(|process| process.role == role)
            .flat_map(|process| &process.workload.extra_volume_mounts);
        let stores = self.groups.iter().filter(|_| role == Role::Broker).map(|group| group.store_path.as_str());
        let in_use: Vec<&str> = mounts.filter_map(|mount| string_field(mount, "mountPath")).chain(stores).collect();
        unique_name(naming::AGENT_DIR, &in_use)
    }
}

fn string_field<'a>(node: &'a Node, key: &str) -> Option<&'a str> {
    node.get(key)?.as_str()
}

/// Returns `name`, with a numeric suffix if `name` is in use. A path is also in use if `in_use` has a path below it.
pub(crate) fn unique_name(name: &str, in_use: &[&str]) -> String {
    let is_in_use = |name: &str| {
        in_use.iter().filter_map(|other| other.strip_prefix(name)).any(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let (mut candidate, mut number) = (name.to_owned(), 1);
    while is_in_use(&candidate) {
        number += 1;
        candidate = format!("{name}-{number}");
    }
    candidate
}
