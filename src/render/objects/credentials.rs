//! Provides ACL credentials to Pods. RocketMQ reads them from its config files, which are in a ConfigMap.
//!
//! An init container merges the ConfigMap and the Secrets into an in-memory volume. No secret appears in a manifest, an
//! argument or an environment variable.

use std::fmt::Write;

use super::java::CONFIG_DIR;
use super::network::ConfigMapFile;
use super::pod::{self, Env};
use crate::cluster::naming::{CONFIG_MAP_ACL_SUFFIX, MERGED_CONFIG_DIR};
use crate::cluster::{Cluster, Role, scripts};
use crate::render::subtree::{mapping, sequence};
use crate::values::{AccessRule, Acl, Permission, User};
use crate::yaml;

const SECRETS_DIR: &str = "/secrets";
const CREDENTIALS_VOLUME: &str = "credentials";
const SECRETS_VOLUME: &str = "secrets";
const CONFIG_SECRET_KEY: &str = "broker.conf";

/// The ACL file from which brokers create users. The init container inserts the passwords.
const USERS_FILE: &str = "users.yml";

/// The init container and volumes that provide credentials to a Pod.
#[derive(Default)]
pub(super) struct Credentials {
    pub(super) init_container: Option<yaml::Value>,
    pub(super) volumes: Vec<yaml::Value>,
}

/// Returns true if a role's config file is merged with a Secret.
fn merges_config_with_secret(cluster: &Cluster, role: Role) -> bool {
    match role {
        Role::Broker => cluster.acl.is_some() || !cluster.brokers.config_secret.is_empty(),
        Role::Proxy => cluster.acl.is_some(),
        _ => false,
    }
}

/// Returns the end of the name of the brokers' and proxies' ConfigMaps.
pub(super) fn config_map_suffix(cluster: &Cluster) -> &'static str {
    if cluster.acl.is_some() { CONFIG_MAP_ACL_SUFFIX } else { "" }
}

/// Returns the directory from which a role reads its config files.
pub(super) fn config_dir(cluster: &Cluster, role: Role) -> &'static str {
    if merges_config_with_secret(cluster, role) { MERGED_CONFIG_DIR } else { CONFIG_DIR }
}

/// Returns the main container's mount for the config and credential files that the init container writes.
pub(super) fn mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    if merges_config_with_secret(cluster, role) {
        return Some(pod::read_only_mount(CREDENTIALS_VOLUME, MERGED_CONFIG_DIR));
    }
    // Without ACL, no other Pod has credentials to mount.
    cluster.acl.as_ref()?;
    match role {
        Role::Topics if !cluster.has_agent() => Some(mqadmin_credentials_mount(cluster)),
        Role::Broker | Role::Proxy | Role::Topics => Some(pod::read_only_mount(CREDENTIALS_VOLUME, MERGED_CONFIG_DIR)),
        Role::Toolbox | Role::SmokeTest => Some(mqadmin_credentials_mount(cluster)),
        Role::NameServer | Role::Controller | Role::Console | Role::Exporter => None,
    }
}

/// Returns the init container and volumes for the Pods of a role.
pub(super) fn for_role(cluster: &Cluster, role: Role) -> Credentials {
    if mount(cluster, role).is_none() {
        return Credentials::default();
    }
    let config_mount = merges_config_with_secret(cluster, role).then(|| pod::read_only_mount("config", CONFIG_DIR));
    let mounts = config_mount
        .into_iter()
        .chain([
            pod::read_only_mount(SECRETS_VOLUME, SECRETS_DIR),
            pod::writable_mount(CREDENTIALS_VOLUME, MERGED_CONFIG_DIR),
        ])
        .collect();
    let config_secret = &cluster.brokers.config_secret;
    let has_config_secret = role == Role::Broker && !config_secret.is_empty();
    let config_source = has_config_secret.then(|| secret_projection(config_secret, "", &[CONFIG_SECRET_KEY]));
    let acl_sources = cluster.acl.iter().flat_map(|acl| acl_secret_projections(cluster, acl, role));
    let sources = acl_sources.chain(config_source);
    let acl_script = if cluster.acl.is_some() { scripts::CREDENTIALS } else { "" };
    let config_script = if has_config_secret { scripts::CONFIG_SECRET } else { "" };
    let script = [acl_script, config_script].concat();
    let in_memory = mapping([("medium", "Memory".into()), ("sizeLimit", "1Mi".into())]);
    // In Bash before version 5, the script's character ranges follow the locale's sort order.
    let env = if cluster.acl.is_some() { Env::default().set("LC_ALL", "C") } else { Env::default() };
    Credentials {
        init_container: Some(pod::script_container(cluster, CREDENTIALS_VOLUME, &script, env, mounts)),
        volumes: vec![
            mapping([("name", SECRETS_VOLUME.into()), ("projected", mapping([("sources", sequence(sources))]))]),
            mapping([("name", CREDENTIALS_VOLUME.into()), ("emptyDir", in_memory)]),
        ],
    }
}

/// Returns the Secret projections that a role needs. Only brokers need the ACL users' Secrets, to create those users.
fn acl_secret_projections(cluster: &Cluster, acl: &Acl, role: Role) -> Vec<yaml::Value> {
    let users = if role == Role::Broker { imported_users(cluster) } else { &[] };
    let admin = secret_projection(&acl.admin_secret, "admin/", &["username", "password"]);
    let user_sources = users.iter().map(|user| optional_projection(&user.secret, &user.name, &["password"]));
    [admin].into_iter().chain(user_sources).collect()
}

/// Returns the users that brokers create themselves. With the ACL sync there are none, so that a change of users
/// restarts no broker, and no broker recreates a deleted user.
fn imported_users(cluster: &Cluster) -> &[User] {
    match &cluster.acl {
        Some(acl) if cluster.acl_sync().is_none() => &acl.users,
        _ => &[],
    }
}

/// Returns the mount that replaces `conf/tools.yml`, from which `mqadmin` reads its credentials. The image's own file
/// holds well-known default credentials.
fn mqadmin_credentials_mount(cluster: &Cluster) -> yaml::Value {
    pod::file_mount(CREDENTIALS_VOLUME, format!("{}/conf/tools.yml", cluster.image.home), "tools.yml")
}

/// Returns the mount for the ACL credentials that toolbox scripts use to sign requests.
pub(super) fn account_mount(cluster: &Cluster) -> Option<yaml::Value> {
    cluster.acl.as_ref().map(|_| pod::file_mount(CREDENTIALS_VOLUME, format!("{MERGED_CONFIG_DIR}/account"), "account"))
}

/// Returns a projected volume source for the Secret `name`. `directory` is empty or ends with `/`.
fn secret_projection(name: &str, directory: &str, keys: &[&str]) -> yaml::Value {
    mapping([("secret", mapping([("name", name.into()), ("items", items(directory, keys))]))])
}

/// Returns a projected volume source whose Secret may be missing, so that one user cannot keep a Pod from starting.
pub(super) fn optional_projection(name: &str, directory: &str, keys: &[&str]) -> yaml::Value {
    let items = items(&format!("{directory}/"), keys);
    mapping([("secret", mapping([("name", name.into()), ("optional", true.into()), ("items", items)]))])
}

fn items(directory: &str, keys: &[&str]) -> yaml::Value {
    sequence(keys.iter().map(|key| mapping([("key", (*key).into()), ("path", format!("{directory}{key}").into())])))
}

/// Returns the ACL 1.0 file that lists the declared users. At each start, a 5.x broker creates missing users from this
/// file, even on a new volume. Each `secretKey` holds the path of a password file, not the password.
pub(super) fn users_file(cluster: &Cluster) -> ConfigMapFile {
    let mut text = String::from("accounts:\n");
    for user in imported_users(cluster) {
        // Writing to a String cannot fail.
        let _ = writeln!(text, "- accessKey: \"{0}\"\n  secretKey: {0}/password\n  admin: false", user.name);
        write_permissions(&mut text, ["defaultTopicPerm", "topicPerms"], &user.rules, |rule| &rule.topic);
        write_permissions(&mut text, ["defaultGroupPerm", "groupPerms"], &user.rules, |rule| &rule.group);
    }
    ConfigMapFile { name: USERS_FILE.to_owned(), text }
}

/// Writes a user's permissions for either topics or consumer groups. `resource` returns the topic or consumer group of
/// a rule. The default permission is that of the `*` rules, or `DENY` without such a rule.
fn write_permissions(
    text: &mut String,
    [default_key, list_key]: [&str; 2],
    rules: &[AccessRule],
    resource: fn(&AccessRule) -> &String,
) {
    let permission = |rule: &AccessRule| match rule.allow {
        Permission::Publish => "PUB",
        Permission::Subscribe => "SUB",
        Permission::Both => "PUB|SUB",
    };
    let defaults = rules.iter().filter(|rule| resource(rule) == "*").map(permission);
    let default_permission = defaults.reduce(|all, next| if all == next { all } else { "PUB|SUB" }).unwrap_or("DENY");
    let _ = writeln!(text, "  {default_key}: {default_permission}");
    // The resource is empty if the rule is for the other resource type.
    let mut explicit_rules = rules.iter().filter(|rule| !["", "*"].contains(&resource(rule).as_str())).peekable();
    if explicit_rules.peek().is_some() {
        let _ = writeln!(text, "  {list_key}:");
    }
    for rule in explicit_rules {
        let _ = writeln!(text, "  - \"{}={}\"", resource(rule), permission(rule));
    }
}

/// Returns the JVM option with the path of the ACL file, which RocketMQ resolves relative to `ROCKETMQ_HOME`.
pub(super) fn acl_file_option(cluster: &Cluster) -> Option<String> {
    // Climb from `ROCKETMQ_HOME` to `/`, with one `../` per path segment.
    let to_root = "../".repeat(cluster.image.home.split('/').filter(|segment| !segment.is_empty()).count());
    cluster.acl.as_ref().map(|_| {
        format!("-Drocketmq.acl.plain.file={to_root}{}/{USERS_FILE}", MERGED_CONFIG_DIR.trim_start_matches('/'))
    })
}
