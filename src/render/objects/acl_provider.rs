//! The ConfigMap with the ACL provider (`agent/acl`), and how brokers and proxies mount it.

use minijinja::context;

use super::{ObjectRenderer, agent, object, pod};
use crate::cluster::naming::{self, ACL_PROVIDER_JAR, ACL_PROVIDER_VOLUME};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::Diagnostics;
use crate::render::subtree::mapping;
use crate::yaml;

pub(in crate::render) const TEMPLATE: &str = "acl-provider.yaml.j2";

pub(super) static JAR: &[u8] = include_bytes!("../../../agent/rmq-acl.jar");
pub(super) const JAR_SHA256: &str = env!("ACL_JAR_SHA256");

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    if !Role::ALL.iter().any(|role| is_mounted(cluster, *role)) {
        return Ok(());
    }
    let meta = agent::jar_metadata(cluster, config_map_name(cluster), JAR_SHA256);
    renderer.emit_with_jar(object(TEMPLATE, meta, context! { sha256 => JAR_SHA256 }), ACL_PROVIDER_JAR, JAR)
}

fn is_mounted(cluster: &Cluster, role: Role) -> bool {
    cluster.loads_acl_provider(role) && !cluster.has_jars_in_image()
}

pub(super) fn jar_path(cluster: &Cluster) -> String {
    format!("{}/lib/{ACL_PROVIDER_JAR}", cluster.image.home)
}

fn config_map_name(cluster: &Cluster) -> String {
    naming::acl_provider_config_map(&cluster.release.name, JAR_SHA256)
}

pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    is_mounted(cluster, role).then(|| {
        let source = mapping([("name", config_map_name(cluster).into())]);
        mapping([("name", cluster.unused_volume_name(role, ACL_PROVIDER_VOLUME).into()), ("configMap", source)])
    })
}

/// Mounts the jar beside RocketMQ's own jars. It is then on the class path even if a patch replaces the command line.
pub(super) fn mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    is_mounted(cluster, role).then(|| {
        pod::file_mount(&cluster.unused_volume_name(role, ACL_PROVIDER_VOLUME), jar_path(cluster), ACL_PROVIDER_JAR)
    })
}
