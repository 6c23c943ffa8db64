//! Names that `rmq` uses inside Pods, and that the values must therefore not reuse.
//!
//! The API server rejects a Pod with duplicate container names, volume names or mount paths. Server-side apply also
//! rejects duplicate environment variables.

use std::collections::BTreeSet;

use super::Input;
use crate::cluster::{Cluster, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The names that `rmq` uses in the Pods of a component.
struct ReservedNames {
    field: &'static str,
    container: &'static str,
    env: &'static [&'static str],
    volumes: &'static [&'static str],
    mounts: &'static [&'static str],
}

const RESERVED_NAMES: [ReservedNames; 9] = [
    ReservedNames {
        field: "namesrv",
        container: "namesrv",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "data", "logs", "tmp"],
        mounts: &["/etc/rocketmq", "/home/rocketmq/store", "/home/rocketmq/namesrv", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "controller",
        container: "controller",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "logs", "tmp"],
        mounts: &["/etc/rocketmq", "/home/rocketmq/store", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "broker",
        container: "broker",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "POD_IP", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "logs", "tmp"],
        mounts: &["/etc/rocketmq", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "proxy",
        container: "proxy",
        env: &["TZ", "ROCKETMQ_HOME", "NAMESRV_ADDR", "CLUSTER_NAME", "REMOTING_PORT"],
        volumes: &["config", "logs", "tmp"],
        mounts: &["/etc/rocketmq", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "console",
        container: "console",
        env: &[
            "TZ",
            "JAVA_TOOL_OPTIONS",
            "SERVER_PORT",
            "NAMESRV_ADDR",
            "ROCKETMQ_CONFIG_NAMESRVADDR",
            "ROCKETMQ_CONFIG_NAMESRVADDRS_0",
            "SERVER_FORWARDHEADERSSTRATEGY",
            "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_EXCLUDE",
            "ROCKETMQ_CONFIG_ISVIPCHANNEL",
            "ROCKETMQ_CONFIG_DATAPATH",
            "ROCKETMQ_CONFIG_LOGINREQUIRED",
            "ROCKETMQ_CONFIG_AUTHMODE",
            "ROCKETMQ_CONFIG_ACCESSKEY",
            "ROCKETMQ_CONFIG_SECRETKEY",
        ],
        volumes: &["tmp", "data", "users"],
        mounts: &["/tmp", "/tmp/rocketmq-console/data", "/tmp/rocketmq-console/data/users.properties"],
    },
    ReservedNames {
        field: "metrics.exporter",
        container: "exporter",
        env: &[
            "TZ",
            "JAVA_TOOL_OPTIONS",
            "SERVER_PORT",
            "ROCKETMQ_CONFIG_NAMESRVADDR",
            "ROCKETMQ_CONFIG_ROCKETMQVERSION",
        ],
        volumes: &["tmp"],
        mounts: &["/tmp"],
    },
    ReservedNames {
        field: "toolbox",
        container: "toolbox",
        env: &["TZ", "ROCKETMQ_HOME", "NAMESRV_ADDR"],
        volumes: &["rmq-scripts", "logs", "tmp"],
        mounts: &["/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "smokeTest",
        container: "smoke-test",
        env: &["TZ", "POD_UID", "ROCKETMQ_HOME", "CLASS_PATH", "NAMESRV_ADDR", "CLUSTER_NAME", "TIMEOUT"],
        volumes: &["logs", "tmp"],
        mounts: &["/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        field: "topicsJob",
        container: "topics",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "BROKERS", "NAMESRV_ADDR"],
        volumes: &["tmp"],
        mounts: &["/tmp"],
    },
];

/// The names of the volumes and the init container that ACL adds to a Pod.
const ACL_RESERVED_NAMES: &[&str] = &["credentials", "secrets"];

/// Returns the extra variables, volumes and mount paths that `rmq` reserves with TLS or a platform-assigned UID.
fn security_reserved_names(cluster: &Cluster, field: &'static str) -> ReservedNames {
    let has_tls = cluster.tls.is_some();
    let env: &[&str] = match field {
        "toolbox" | "smokeTest" if has_tls || !cluster.has_fixed_ids => &["JAVA_TOOL_OPTIONS"],
        _ if !has_tls => &[],
        "console" => &["ROCKETMQ_CONFIG_USETLS"],
        _ => &["TLS"],
    };
    let (volumes, mounts): (&[&str], &[&str]) = if has_tls { (&["certificate"], &["/run/tls"]) } else { (&[], &[]) };
    ReservedNames { field, container: "", env, volumes, mounts }
}

/// Reports names in the values that `rmq` or an earlier item already uses in the same Pod.
pub(super) fn check(input: &Input<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for names in RESERVED_NAMES {
        let security = security_reserved_names(cluster, names.field);
        let joined: &[&str] = if names.field == "toolbox" && joins_other_cluster(cluster) { &["JOINED"] } else { &[] };
        let join: &[&str] = if names.field == "broker" && joins_other_cluster(cluster) { &["join"] } else { &[] };
        let mut check = |lists: &[&str], key: &str, reserved: &[&[&str]]| {
            check_names(input, names.field, lists, key, &reserved.concat(), diagnostics);
        };
        check(&["extraEnv"], "name", &[names.env, security.env, joined]);
        check(&["extraVolumes"], "name", &[names.volumes, security.volumes, ACL_RESERVED_NAMES]);
        check(&["extraVolumeMounts"], "mountPath", &[&reserved_mount_paths(cluster, &names), security.mounts]);
        check(&["initContainers", "sidecars"], "name", &[&[names.container, "own-name"], ACL_RESERVED_NAMES, join]);
    }
    check_store_paths(input, cluster, diagnostics);
}

fn joins_other_cluster(cluster: &Cluster) -> bool {
    !cluster.name_servers.joined.is_empty()
}

fn reserved_mount_paths<'a>(cluster: &'a Cluster, names: &ReservedNames) -> Vec<&'a str> {
    let groups = if names.field == "broker" { cluster.groups.as_slice() } else { &[] };
    let stores = groups.iter().map(|group| group.store_path.as_str());
    let startup_config = (names.field == "broker" && cluster.mounts_startup_config()).then_some("/run/broker.conf");
    names.mounts.iter().copied().chain(stores).chain(startup_config).chain([naming::MERGED_CONFIG_DIR]).collect()
}

/// Reports each item of `lists` whose `key` is reserved or duplicates an earlier item.
fn check_names(
    input: &Input<'_>,
    field: &str,
    lists: &[&str],
    key: &str,
    reserved: &[&str],
    diagnostics: &mut Diagnostics,
) {
    let mut seen = BTreeSet::new();
    seen.extend(reserved.iter().copied());
    let component = input.yaml_node_at(field);
    for list in lists {
        let items = component.and_then(|node| node.get(list)?.as_sequence()).unwrap_or_default();
        for (index, item) in items.iter().enumerate() {
            let Some(node) = item.get(key) else { continue };
            let Some(name) = node.as_str().map(|name| name.trim_end_matches('/')) else { continue };
            if seen.insert(name) {
                continue;
            }
            let path = format!("{field}.{list}[{index}].{key}");
            let owner = if reserved.contains(&name) { "what `rmq` itself uses" } else { "that of an earlier item" };
            let message = msg!("`{}` is `{}`, {}", path, name.escape_debug(), owner);
            let error = Diagnostic::error(code::INVALID_VALUE, message).at(node.location).path(path);
            let error = error.note("Kubernetes takes each of them once in a Pod");
            diagnostics.push(error.help("give another one, or take the item out"));
        }
    }
}

/// Reports a store path that would hide another mount, or the root file system with the JVM.
fn check_store_paths(input: &Input<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let broker = RESERVED_NAMES.iter().find(|names| names.field == "broker");
    let taken = broker.map_or(&[] as &[&str], |names| names.mounts);
    for group in &cluster.groups {
        let path = group.store_path.trim_end_matches('/');
        if path.is_empty() || taken.contains(&path) {
            let field = format!("broker.groupOverrides.{}.storePath", group.index);
            let message = msg!("`{}` is `{}`, which the Pod needs itself", field, group.store_path);
            let help = "write the path of a folder that holds the store alone, such as `/home/rocketmq/store`";
            diagnostics.push(input.invalid_value(&field, message).help(help));
        }
    }
}
