//! Which Pods run the Java agent (`agent/`), and where they mount it.

use super::{Cluster, Role, naming};
use crate::values::Mode;
use crate::yaml::Node;

/// The memory that the agent's JVM needs in addition to its heap.
pub(crate) const JVM_OVERHEAD_MIB: u64 = 48;

/// The smallest heap that `rmq` gives the agent.
pub(crate) const MIN_HEAP_MIB: u64 = 16;

impl Cluster {
    /// Returns true if the Pods of a role mount the Java agent's ConfigMap.
    pub(crate) fn mounts_agent(&self, role: Role) -> bool {
        // `joined` lists the name servers of another RocketMQ cluster (`namesrv.join`).
        let joins_other_cluster = !self.name_servers.joined.is_empty();
        match role {
            Role::Broker => self.has_broker_agent() || joins_other_cluster,
            Role::Proxy => self.proxies.is_some(),
            Role::Topics => self.topics.is_some(),
            // The toolbox uses the agent to make a broker group read-only. That is only useful if clients can switch to
            // another group, in this cluster or in the cluster that `namesrv.join` refers to.
            Role::Toolbox => self.toolbox.is_some() && (joins_other_cluster || self.groups.len() > 1),
            Role::NameServer | Role::Controller | Role::Console | Role::Exporter | Role::SmokeTest => false,
        }
    }

    /// Returns true if brokers load the `rmq` Java agent (`-javaagent`).
    pub(crate) fn has_broker_agent(&self) -> bool {
        matches!(*self.mode, Mode::Controller | Mode::Replicated)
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
