//! What a cluster needs to join another one: a container that refuses a broker name which is in use, and a script in the
//! toolbox that closes broker groups and tells when they are drained. A cluster with several groups has the script too.

use super::java::CONFIG_DIR;
use super::metadata::Metadata;
use super::network::{self, File};
use super::pod::{self, Env};
use super::{Object, credentials};
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::mapping;
use crate::yaml;

const JOIN: &str = concat!(
    include_str!("../../../templates/remoting.sh"),
    include_str!("../../../templates/request.sh"),
    include_str!("../../../templates/join.sh")
);
const BROKER_GROUPS: &str = concat!(
    include_str!("../../../templates/remoting.sh"),
    include_str!("../../../templates/request.sh"),
    include_str!("../../../templates/broker-groups.sh")
);

/// The script, in the folder where `mqadmin` is run.
const FILE: &str = "broker-groups";
/// Its name where another cluster is joined.
const OF_OLD_CLUSTER: &str = "old-cluster";
const VOLUME: &str = "rmq-scripts";

/// Returns the container that ends well when the name of a broker is free.
pub(super) fn ask(cluster: &Cluster, component: Component) -> Option<yaml::Value> {
    let is_needed = matches!(component, Component::Broker(_)) && is_joined(cluster);

    let env = env(cluster, Env::default()).set("NAMESRV_ADDR", &cluster.name_servers.address_list);
    is_needed.then(|| pod::script(cluster, "join", JOIN, env, vec![pod::folder("config", CONFIG_DIR)]))
}

fn is_joined(cluster: &Cluster) -> bool {
    !cluster.name_servers.joined.is_empty()
}

/// Tells a script the name servers of the other cluster.
pub(super) fn env(cluster: &Cluster, env: Env) -> Env {
    let joined: Vec<&str> = cluster.name_servers.joined.iter().map(|address| address.as_str()).collect();
    if joined.is_empty() { env } else { env.set("JOINED", &joined.join(" ")) }
}

/// Returns the ConfigMap with the script for the toolbox.
pub(super) fn scripts(cluster: &Cluster, component: Component) -> Option<Result<Object, Diagnostics>> {
    let file = File { name: FILE.to_owned(), text: BROKER_GROUPS.to_owned() };
    let name = naming::toolbox(&cluster.release.name);
    has_script(cluster, Role::Toolbox).then(|| network::config(Metadata::new(cluster, component, name), vec![file]))
}

/// Returns the volume with that ConfigMap.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let source = mapping([("name", naming::toolbox(&cluster.release.name).into())]);
    has_script(cluster, role).then(|| mapping([("name", VOLUME.into()), ("configMap", source)]))
}

/// Returns where the toolbox has it, and the account with which it asks brokers.
pub(super) fn mounts(cluster: &Cluster, role: Role) -> Vec<yaml::Value> {
    if !has_script(cluster, role) {
        return Vec::new();
    }
    let names = [Some(FILE), is_joined(cluster).then_some(OF_OLD_CLUSTER)];
    let script = |name: &str| pod::file(VOLUME, format!("{}/bin/{name}", cluster.image.home), FILE);
    names.into_iter().flatten().map(script).chain(credentials::account(cluster)).collect()
}

/// One group cannot be closed: clients would have no other.
fn has_script(cluster: &Cluster, role: Role) -> bool {
    role == Role::Toolbox && (is_joined(cluster) || cluster.groups.len() > 1)
}
