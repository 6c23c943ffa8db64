//! Names that `rmq` uses inside Pods, and that the values must therefore not reuse.
//!
//! The API server rejects a Pod with duplicate container names, volume names or mount paths. Server-side apply also
//! rejects duplicate environment variables.

use std::collections::BTreeSet;

use super::ResolveInput;
use crate::cluster::access_control::ADMINISTRATOR_DIR;
use crate::cluster::{Cluster, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The names that `rmq` uses in the Pods of a component.
struct ReservedNames {
    /// The component's section in the values, such as `namesrv`.
    section: &'static str,
    container: &'static str,
    env: &'static [&'static str],
    volumes: &'static [&'static str],
    mount_paths: &'static [&'static str],
}

/// The container name, environment variables, volumes and mount paths that `rmq` uses in the Pods of each component.
const RESERVED_NAMES: [ReservedNames; 9] = [
    ReservedNames {
        section: "namesrv",
        container: "namesrv",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "data", "logs", "tmp"],
        mount_paths: &[
            "/etc/rocketmq",
            "/home/rocketmq/store",
            "/home/rocketmq/namesrv",
            "/home/rocketmq/logs",
            "/tmp",
        ],
    },
    ReservedNames {
        section: "controller",
        container: "controller",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "logs", "tmp"],
        mount_paths: &["/etc/rocketmq", "/home/rocketmq/store", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        section: "broker",
        container: "broker",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "POD_IP", "ROCKETMQ_HOME"],
        volumes: &["config", "store", "logs", "tmp"],
        mount_paths: &["/etc/rocketmq", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        section: "proxy",
        container: "proxy",
        env: &["TZ", "ROCKETMQ_HOME", "NAMESRV_ADDR", "CLUSTER_NAME", "REMOTING_PORT"],
        volumes: &["config", "logs", "tmp"],
        mount_paths: &["/etc/rocketmq", "/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        section: "console",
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
        mount_paths: &["/tmp", "/tmp/rocketmq-console/data", "/tmp/rocketmq-console/data/users.properties"],
    },
    ReservedNames {
        section: "metrics.exporter",
        container: "exporter",
        env: &["TZ", "JAVA_TOOL_OPTIONS", "SERVER_PORT", "ROCKETMQ_CONFIG_NAMESRVADDR"],
        volumes: &["tmp"],
        mount_paths: &["/tmp"],
    },
    ReservedNames {
        section: "toolbox",
        container: "toolbox",
        env: &[
            "TZ",
            "ROCKETMQ_HOME",
            "NAMESRV_ADDR",
            "RMQ_TOOLBOX_BROKER_GROUPS",
            "RMQ_TOOLBOX_PROXIES",
            "RMQ_OWN_CLUSTER",
        ],
        volumes: &["rmq-scripts", "logs", "tmp"],
        mount_paths: &["/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        section: "smokeTest",
        container: "smoke-test",
        env: &["TZ", "POD_UID", "ROCKETMQ_HOME", "CLASS_PATH", "NAMESRV_ADDR", "CLUSTER_NAME", "TIMEOUT"],
        volumes: &["logs", "tmp"],
        mount_paths: &["/home/rocketmq/logs", "/tmp"],
    },
    ReservedNames {
        section: "topicsJob",
        container: "topics",
        env: &["TZ", "POD_NAME", "POD_NAMESPACE", "BROKERS", "NAMESRV_ADDR"],
        volumes: &["tmp"],
        mount_paths: &["/tmp"],
    },
];

/// The names of the volumes and the init container that ACL adds to a Pod.
const ACL_RESERVED_NAMES: &[&str] = &["credentials", "secrets"];

/// Returns the extra variables, volumes and mount paths that `rmq` reserves with TLS or a platform-assigned UID.
/// `section` is the component's section in the values. No container name is reserved, so `container` is empty.
fn security_reserved_names(cluster: &Cluster, section: &'static str) -> ReservedNames {
    let has_tls = cluster.tls.is_some();
    let has_platform_assigned_uid = !cluster.values.pod_security.fixed_ids;
    let env: &[&str] = match section {
        "toolbox" | "smokeTest" if has_tls || has_platform_assigned_uid => &["JAVA_TOOL_OPTIONS"],
        "console" if has_tls => &["ROCKETMQ_CONFIG_USETLS"],
        _ if has_tls => &["TLS"],
        _ => &[],
    };
    let (volumes, mount_paths): (&[&str], &[&str]) =
        if has_tls { (&["certificate"], &["/run/tls"]) } else { (&[], &[]) };
    ReservedNames { section, container: "", env, volumes, mount_paths }
}

/// Reports extra environment variables, volumes and containers whose name is already in use in their Pod.
pub(super) fn check_reserved_names(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for names in RESERVED_NAMES {
        let security = security_reserved_names(cluster, names.section);
        // With `namesrv.join`, the toolbox has an extra variable and brokers have an extra container.
        let join_env: &[&str] =
            if names.section == "toolbox" && joins_other_cluster(cluster) { &["JOINED"] } else { &[] };
        let join_container: &[&str] =
            if names.section == "broker" && joins_other_cluster(cluster) { &["join"] } else { &[] };
        let is_rebuilt = names.section == "broker" && !cluster.brokers.rebuilds.is_empty();
        let rebuild_container: &[&str] = if is_rebuilt { &[naming::REBUILD_CONTAINER] } else { &[] };
        let [ca_env, ca_volume, ca_mount]: [&[&str]; 3] = if cluster.verifies_certificates() {
            [&[naming::CA_VARIABLE], &[naming::CA_VOLUME], &[naming::CA_DIR]]
        } else {
            [&[]; 3]
        };
        let mut check = |list_fields: &[&str], key: &str, reserved: &[&[&str]]| {
            check_names(input, names.section, list_fields, key, &reserved.concat(), diagnostics);
        };
        check(&["extraEnv"], "name", &[names.env, security.env, join_env, ca_env]);
        check(&["extraVolumes"], "name", &[names.volumes, security.volumes, ca_volume, ACL_RESERVED_NAMES]);
        check(
            &["extraVolumeMounts"],
            "mountPath",
            &[&reserved_mount_paths(cluster, &names), security.mount_paths, ca_mount],
        );
        check(
            &["initContainers", "sidecars"],
            "name",
            // `own-name` is the init container that waits until a broker's advertised DNS name resolves.
            &[&[names.container, "own-name"], ACL_RESERVED_NAMES, join_container, rebuild_container],
        );
    }
    check_store_paths(input, cluster, diagnostics);
    check_agent_directory(input, cluster, diagnostics);
}

/// Reports a mount that hides the agent's files in the image. The mount of their ConfigMap can move, but they cannot.
fn check_agent_directory(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for process in cluster.processes() {
        let mounts = process.workload.extra_volume_mounts.iter();
        let mut paths = mounts.filter_map(|mount| mount.get("mountPath")?.as_str());
        let is_hidden = cluster.agent_dir(process.role) != naming::AGENT_DIR
            || paths.any(|path| naming::AGENT_DIR.starts_with(&format!("{}/", path.trim_end_matches('/'))));
        if is_hidden && cluster.has_jars_in_image() && cluster.mounts_agent(process.role) {
            let message = msg!("a volume of `{}` hides `{}` in the image", process.role.section(), naming::AGENT_DIR);
            diagnostics.push(input.invalid_value("agent.inImage", message).help("mount that volume at another path"));
        }
    }
}

/// Returns true if `namesrv.join` is set, so that brokers also register with another cluster's name servers.
fn joins_other_cluster(cluster: &Cluster) -> bool {
    !cluster.name_servers.joined.is_empty()
}

/// Returns the component's fixed mount paths, plus those that depend on the values, such as the brokers' store paths.
fn reserved_mount_paths<'a>(cluster: &'a Cluster, names: &ReservedNames) -> Vec<&'a str> {
    let groups = if names.section == "broker" { cluster.groups.as_slice() } else { &[] };
    let stores = groups.iter().map(|group| group.store_path.as_str());
    let startup_config = (names.section == "broker" && cluster.mounts_startup_config()).then_some("/run/broker.conf");
    let administrator = cluster.closes_internal_ports().then_some(ADMINISTRATOR_DIR);
    let paths = names.mount_paths.iter().copied().chain(stores).chain(startup_config).chain(administrator);
    paths.chain([naming::MERGED_CONFIG_DIR]).collect()
}

/// Reports list items whose name is in `reserved` or is duplicated.
///
/// `list_fields` are the lists to check, such as `extraEnv`. `item_key` is the key to compare, such as `name`.
fn check_names(
    input: &ResolveInput<'_>,
    section: &str,
    list_fields: &[&str],
    item_key: &str,
    reserved: &[&str],
    diagnostics: &mut Diagnostics,
) {
    let mut seen = BTreeSet::new();
    seen.extend(reserved.iter().copied());
    let component = input.yaml_node_at(section);
    for list in list_fields {
        let items = component.and_then(|node| node.get(list)?.as_sequence()).unwrap_or_default();
        for (index, item) in items.iter().enumerate() {
            let Some(node) = item.get(item_key) else { continue };
            let Some(name) = node.as_str().map(|name| name.trim_end_matches('/')) else { continue };
            if seen.insert(name) {
                continue;
            }
            let path = format!("{section}.{list}[{index}].{item_key}");
            let conflict = if reserved.contains(&name) {
                "which is reserved by `rmq`"
            } else {
                "which duplicates an earlier item"
            };
            let message = msg!("`{}` is `{}`, {}", path, name.escape_debug(), conflict);
            let error = Diagnostic::error(code::INVALID_VALUE, message).at(node.location).path(path);
            let error = error.note("Kubernetes requires this value to be unique within a Pod");
            let help = if ["logs", "/home/rocketmq/logs"].contains(&name) && reserved.contains(&name) {
                "remove the item: to read the log files, a sidecar can mount the existing volume `logs`"
            } else {
                "use a different value, or remove the item"
            };
            diagnostics.push(error.help(help));
        }
    }
}

/// Reports a store path that would hide another volume mount or the container's root file system.
fn check_store_paths(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let broker = RESERVED_NAMES.iter().find(|names| names.section == "broker");
    let reserved_mounts = broker.map_or(&[] as &[&str], |names| names.mount_paths);
    for group in &cluster.groups {
        let path = group.store_path.trim_end_matches('/');
        if path.is_empty() || reserved_mounts.contains(&path) {
            let field = format!("broker.groupOverrides.{}.storePath", group.index);
            let message = msg!("`{}` is `{}`, a path that the Pod already uses", field, group.store_path);
            let help = "use a dedicated directory for the message store, such as `/home/rocketmq/store`";
            diagnostics.push(input.invalid_value(&field, message).help(help));
        }
    }
}
