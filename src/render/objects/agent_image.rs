//! `agent.inImage`: the init container that checks the image.

use std::sync::LazyLock;

use super::pod::{self, Env};
use super::{acl_provider, agent};
use crate::cluster::naming::IMAGE_CHECK_CONTAINER;
use crate::cluster::{Cluster, Role, scripts};
use crate::k8s::digest;
use crate::yaml;

/// The hash of all files in the build context except the Dockerfile.
pub(super) static VERSION: LazyLock<String> = LazyLock::new(|| {
    let hashes = [agent::CONTENT_HASH.as_str(), acl_provider::JAR_SHA256].join("\0");
    digest::hex(hashes.as_bytes()).chars().take(10).collect()
});

/// Returns the version of the agent that the Pods need in their image.
pub(crate) fn agent_version() -> &'static str {
    &VERSION
}

/// Returns the init container for the Pods of a role that load a jar from the image.
pub(super) fn init_container(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    if !cluster.checks_image(role) {
        return None;
    }
    let env = Env::default()
        .set("RMQ_AGENT_VERSION", &VERSION)
        .set("RMQ_ACL_JAR", &acl_provider::jar_path(cluster))
        .set("RMQ_AGENT_SHA256", agent::JAR_SHA256)
        .set("RMQ_AGENT_2_SHA256", agent::SECOND_JAR_SHA256)
        .set("RMQ_ACL_SHA256", acl_provider::JAR_SHA256);
    Some(pod::script_container(cluster, IMAGE_CHECK_CONTAINER, scripts::IMAGE_CHECK, env, Vec::new()))
}
