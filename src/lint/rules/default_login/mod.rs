//! Default credentials of the RocketMQ Dashboard, or the example users of RocketMQ's ACL file.

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Severity, msg};
use crate::discovery::file_entries;
use crate::lint::shared::acl::replaces_acl_file;
use crate::lint::shared::dashboards::{DASHBOARD_ROLES, is_exposed};

pub(crate) const CODE: Code = Code { number: 707, name: "default-login" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "separate checks read the mounted files in manifests")),
    manifest_checks: &[
        Check::Server(DASHBOARD_ROLES, check_missing_users_file),
        Check::Server(DASHBOARD_ROLES, check_users_file),
    ],
    suppresses: &[],
};

/// The users in the `plain_acl.yml` that RocketMQ ships.
const EXAMPLE_USERS: [&str; 2] = ["RocketMQ", "rocketmq2"];

/// The password of the users in the `plain_acl.yml` that RocketMQ ships.
const EXAMPLE_PASSWORD: &str = "12345678";

const NO_ACL_FILE: &str =
    "no ACL file is mounted: this broker uses the publicly known credentials from RocketMQ's example file";

/// Reports `aclEnable` in `broker.config`, unless the values replace the image's ACL file.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(entry) = cluster.brokers.config_entry("aclEnable") else { return };
    let is_active = cluster.brokers.config_switch("aclEnable") == Some(true) && cluster.version.reads_acl_file();
    let process = &cluster.brokers.process;
    let directory = format!("{}/conf", cluster.image.home);
    let mut paths = process.workload.extra_volume_mounts.iter().filter_map(|mount| mount.get("mountPath")?.as_str());
    let mut options = process.memory.jvm.iter().flat_map(|jvm| &jvm.options);
    let has_own_file = cluster.acl.is_some()
        || paths.any(|path| replaces_acl_file(path, &directory))
        || options.any(|option| option.starts_with("-Drocketmq.acl."));
    if is_active && !has_own_file {
        let help = msg!("mount your ACL file at `{}/plain_acl.yml` with `subPath`", directory);
        diagnostics.push(entry.value.warning(CODE, NO_ACL_FILE).help(help));
    }
}

/// Reports an exposed RocketMQ Dashboard that has no `users.properties`, and therefore uses the default credentials.
fn check_missing_users_file(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    // Any mount other than the logs and the time zone may hold the file.
    let may_mount_users_file = server
        .container
        .mounts
        .iter()
        .any(|mount| !mount.path.ends_with("logs") && !mount.path.starts_with("/etc/localtime"));
    // A sidecar may be an authenticating proxy.
    let may_have_custom_login = server.environment.mentions(&["oauth"]) || server.pod.containers().len() > 1;
    let message = "`users.properties` is not mounted: the RocketMQ Dashboard uses the default credentials";
    (server.container.asks_for_login && is_exposed(context, server) && !may_mount_users_file && !may_have_custom_login)
        .then(|| {
            Diagnostic::warning(CODE, message)
                .at(server.command_location())
                .help("mount a `users.properties` with your own users from a Secret")
        })
}

/// Reports a `users.properties` that gives the user `admin` the password `admin`.
fn check_users_file(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let file = context.inventory.files_in(server.component)?.into_iter().find(|file| file.key == "users.properties")?;
    let users = file_entries(context.sources, file);
    let user = users.iter().find(|user| user.key.value == "admin" && user.value.split(',').next() == Some("admin"))?;
    Some(
        user.value
            .warning(CODE, "the RocketMQ Dashboard uses the default credentials")
            .help("change the password, and store it in a Secret"),
    )
}

/// Checks one user of a `plain_acl.yml`. Called by `acl-file-unreadable`, which parses the file.
pub(super) fn check_acl_user(user: &str, password: &str) -> Option<Diagnostic> {
    (EXAMPLE_USERS.contains(&user) && password == EXAMPLE_PASSWORD).then(|| {
        let message = msg!("ACL user `{}` has the publicly known password from RocketMQ's example file", user);
        Diagnostic::error(CODE, message).help("choose a different value")
    })
}

/// Builds the finding for a broker that enables ACL but mounts no ACL file. `config-not-read` detects that case.
pub(super) fn example_acl_file_finding(server: &Server<'_>) -> Option<Diagnostic> {
    // With one file per Pod, as `rmq` renders them, the finding is a warning like that for the values.
    let severity = if server.config.is_complete() { Severity::Error } else { Severity::Warning };
    Some(Diagnostic::new(severity, CODE, NO_ACL_FILE).at(server.config.get("aclEnable")?.value.location))
}
