//! Brokers that are advertised by a DNS name which resolves only once their load balancer exists.

use std::net::Ipv4Addr;

use super::java::CONFIG_DIR;
use super::pod::{self, Env};
use crate::cluster::{Cluster, Entrance};
use crate::render::Component;
use crate::values::Exposure;
use crate::yaml;

const SCRIPT: &str = include_str!("../../../templates/own-name.sh");

/// Returns the init container that waits until the advertised name resolves.
pub(super) fn wait(cluster: &Cluster, component: Component) -> Option<yaml::Value> {
    let Component::Broker(index) = component else { return None };
    let group = cluster.groups.iter().find(|group| group.index == index)?;
    let is_name = |entrance: &Entrance| entrance.address.parse::<Ipv4Addr>().is_err();
    let is_balanced = *cluster.external.exposure == Exposure::LoadBalancer;
    let is_named = is_balanced && group.members.iter().filter_map(|member| member.entrance.as_ref()).any(is_name);

    is_named.then(|| pod::script(cluster, "own-name", SCRIPT, Env::default(), vec![pod::folder("config", CONFIG_DIR)]))
}
