//! Values that the cluster model needs, but that its released structs have no field for.

use std::collections::BTreeMap;

use super::{Agent, NamesrvPersistence, ProxyIngress};
use crate::diagnostic::fact::Fact;
use crate::k8s::Quantity;

/// The key and the value of each line in a config file.
pub(crate) type LocatedConfig = Vec<[Fact<String>; 2]>;

/// The requests and the limits of a container.
pub(crate) type LocatedResources = [BTreeMap<String, Fact<Quantity>>; 2];

/// `cluster::resolve` stores this in the brokers' `Workload`.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Resolved {
    pub(crate) agent: Option<Fact<Agent>>,
    /// `broker.rollout.forward`, if it is true.
    pub(crate) forward: Option<Fact<()>>,
    pub(crate) namesrv_config: LocatedConfig,
    pub(crate) controller_config: LocatedConfig,
    pub(crate) proxy_config: LocatedConfig,
    /// The existing PVC of each broker group that has one.
    pub(crate) existing_claims: BTreeMap<u32, Fact<String>>,
    pub(crate) controller_class: String,
    /// The size of each kind of PVC that a StorageClass provisions, with the name of that class.
    pub(crate) provisioned: Vec<(Fact<Quantity>, Fact<String>)>,
    pub(crate) namesrv_persistence: Option<NamesrvPersistence>,
    pub(crate) proxy_ingress: Option<Fact<ProxyIngress>>,
    pub(crate) coordinator_resources: LocatedResources,
    pub(crate) init_resources: LocatedResources,
}
