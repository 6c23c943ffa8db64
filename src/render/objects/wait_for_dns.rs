//! An init container that delays a broker until its advertised DNS name resolves. The name resolves only after the
//! broker's load balancer exists.

use std::net::Ipv4Addr;

use super::java::CONFIG_DIR;
use super::pod::{self, Env};
use crate::cluster::{Cluster, ExternalAddress};
use crate::render::Component;
use crate::values::Exposure;
use crate::yaml;

/// The script that waits until the broker's advertised DNS name resolves.
const SCRIPT: &str = include_str!("../../../templates/own-name.sh");

/// Returns the init container that waits until the advertised name resolves.
pub(super) fn init_container(cluster: &Cluster, component: Component) -> Option<yaml::Value> {
    let Component::Broker(index) = component else { return None };
    let group = cluster.groups.iter().find(|group| group.index == index)?;
    let is_dns_name = |external: &ExternalAddress| external.address.parse::<Ipv4Addr>().is_err();
    let uses_load_balancers = *cluster.external.exposure == Exposure::LoadBalancer;
    let mut external_addresses = group.members.iter().filter_map(|member| member.entrance.as_ref());
    let advertises_dns_name = uses_load_balancers && external_addresses.any(is_dns_name);

    advertises_dns_name.then(|| {
        pod::script_container(
            cluster,
            "own-name",
            SCRIPT,
            Env::default(),
            vec![pod::read_only_mount("config", CONFIG_DIR)],
        )
    })
}
