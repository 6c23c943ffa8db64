//! The init container that keeps a restored or cloned Pod from reaching the original cluster.

use super::pod::{self, Env};
use crate::cluster::naming::{NAMESPACE_CHECK_CONTAINER, RENDERED_FOR_VARIABLE};
use crate::cluster::{Cluster, scripts};
use crate::yaml;

pub(super) fn init_container(cluster: &Cluster) -> yaml::Value {
    let env = Env::default()
        .set(RENDERED_FOR_VARIABLE, &cluster.release.namespace)
        .set_from_field("POD_NAMESPACE", "metadata.namespace");
    pod::script_container(cluster, NAMESPACE_CHECK_CONTAINER, scripts::NAMESPACE_CHECK, env, Vec::new())
}
