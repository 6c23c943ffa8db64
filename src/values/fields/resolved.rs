//! Values that the cluster model needs, but that its other structs have no field for.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Agent, AllowedClient, Autoscaling, Gateway, NamesrvPersistence, ProxyIngress, Rebuild, SyncMode, Workload,
};
use crate::diagnostic::fact::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::Quantity;
use crate::values::StringMap;

/// One line of a config file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LocatedSetting {
    pub(crate) key: Fact<String>,
    pub(crate) value: Fact<String>,
}

/// The requests and the limits of a container.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct LocatedResources {
    pub(crate) requests: BTreeMap<String, Fact<Quantity>>,
    pub(crate) limits: BTreeMap<String, Fact<Quantity>>,
}

/// The Deployment that applies `acl.users` to running brokers.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct AclSync {
    pub(crate) mode: SyncMode,
    /// The names of the users with `monitor: true`.
    pub(crate) monitors: BTreeSet<String>,
    pub(crate) pod: AclPod,
}

/// The `aclSync` section, which also applies to the Secrets Job.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct AclPod {
    pub(crate) workload: Workload,
    pub(crate) resources: LocatedResources,
}

/// The Job that creates the Secrets which the values do not name.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SecretsJob {
    /// The administrator's Secret comes last, because the brokers start as soon as it exists.
    pub(crate) secrets: Vec<GeneratedSecret>,
    pub(crate) pod: AclPod,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GeneratedSecret {
    pub(crate) name: String,
    pub(crate) user: String,
    pub(crate) is_administrators: bool,
}

/// `cluster::resolve` stores this in the brokers' `Workload`, except for `gateway` and `jvm_option_locations`.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Resolved {
    pub(crate) agent: Option<Fact<Agent>>,
    /// `agent.inImage`, if it is true.
    pub(crate) jars_in_image: Option<Fact<()>>,
    /// `broker.rollout.forward`, if it is true.
    pub(crate) forward: Option<Fact<()>>,
    /// The entry of `broker.rebuild` for each broker group that has one.
    pub(crate) rebuilds: BTreeMap<u32, Rebuild>,
    pub(crate) namesrv_config: Vec<LocatedSetting>,
    pub(crate) controller_config: Vec<LocatedSetting>,
    pub(crate) proxy_config: Vec<LocatedSetting>,
    /// The existing PVC of each broker group that has one.
    pub(crate) existing_claims: BTreeMap<u32, Fact<String>>,
    pub(crate) controller_class: String,
    /// The size of each kind of PVC that a StorageClass provisions, with the name of that class.
    pub(crate) provisioned: Vec<(Fact<Quantity>, Fact<String>)>,
    pub(crate) namesrv_persistence: Option<NamesrvPersistence>,
    pub(crate) proxy_ingress: Option<Fact<ProxyIngress>>,
    pub(crate) coordinator_resources: LocatedResources,
    pub(crate) init_resources: LocatedResources,
    /// `networkPolicy.clients`, unless every source may connect.
    pub(crate) clients: Option<Fact<Vec<AllowedClient>>>,
    /// `namesrv.guests`.
    pub(crate) guests: Vec<String>,
    pub(crate) acl_sync: Option<AclSync>,
    pub(crate) secrets_job: Option<SecretsJob>,
    /// The Gateway of the proxies or of RocketMQ Dashboard, in their own `Workload`.
    pub(crate) gateway: Option<Fact<Gateway>>,
    /// The source location of each entry of `jvm.options`, in each component's own `Workload`.
    pub(crate) jvm_option_locations: Vec<Option<Location>>,
    pub(crate) autoscaling: Autoscaling,
    /// The annotations of single load balancers, by Service name.
    pub(crate) service_annotations: BTreeMap<String, StringMap>,
    pub(crate) ip_family_policy: Option<String>,
    pub(crate) protects_claims: bool,
    /// The keys by which the Pods of each server ask to join a service mesh.
    pub(crate) mesh_requests: Vec<Fact<&'static str>>,
    pub(crate) log_level: Option<String>,
    pub(crate) logs_json: bool,
    /// The resources of the user's init containers and sidecars.
    pub(crate) user_container_resources: Vec<LocatedResources>,
}
