//! A config file that is not where the command expects it, or that no command reads.

use super::{Check, LintContext, Rule, Server, Suppression, default_login, name_server_address};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::volume::{self, FileSource, Mount, VolumeSource, absolute, is_literal_path};
use crate::discovery::{Config, FileId};
use crate::k8s::view::Container;
use crate::lint::settings::Completeness;
use crate::lint::shared::acl::{mounted_acl_file, reads_acl_file, replaces_acl_file};
use crate::lint::shared::{BROKER_ROLES, SERVER_ROLES};
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 320, name: "config-not-read" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Server(BROKER_ROLES, check_acl_file),
        Check::Server(SERVER_ROLES, check_config_argument),
        Check::Global(check_unmounted_broker_config),
        Check::Mount(SERVER_ROLES, check_directory_mount),
    ],
    suppresses: &[Suppression::AtLocation(name_server_address::CODE)],
};

/// Reports a broker that enables ACL but mounts no ACL file in `conf`. The broker then uses the image's example users.
fn check_acl_file(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !reads_acl_file(server) || !matches!(server.config.completeness, Completeness::Complete | Completeness::PerPod) {
        return None;
    }
    let directory = format!("{}/conf", server.rocketmq_home()?);
    let is_mounted = server.container.mounts.iter().any(|mount| replaces_acl_file(&mount.path, &directory));
    let may_set_acl_path = server.environment.mentions(&["acl"]);
    let has_unknown_mounts = || context.inventory.files_in(server.component).is_none();
    if is_mounted || may_set_acl_path || has_unknown_mounts() {
        return None;
    }
    let finding = if let Some(file) = mounted_acl_file(context, server) {
        let message = msg!(
            "`{}` is ignored: the broker looks only in `{}`, so the image's example ACL users apply",
            file.key,
            directory
        );
        Diagnostic::error(CODE, message).at(server.command_location())
    } else {
        default_login::example_acl_file_finding(server)?
    };
    Some(finding.help(msg!("mount your ACL file at `{}/plain_acl.yml` with `subPath`", directory)))
}

/// Detects a server that reads a missing file, or that ignores the file mounted for it.
fn check_config_argument(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let option = if server.role == Role::Proxy { "-pc" } else { "-c" };
    let mounted = mounted_config_path(context, server);
    if let Some(missing) = missing_config_path(context, server) {
        let message =
            msg!("{} exits at startup: `{}` does not exist in its container", server.role.noun_phrase(), missing);
        let help = match mounted {
            Some(path) => msg!("use `{} {}`, or mount the file at the expected path", option, path),
            None => "mount the config file at that path".into(),
        };
        return Some(Diagnostic::error(CODE, message).at(server.command_location()).help(help));
    }
    let path = mounted?;
    let has_no_config_arg =
        server.program().is_some_and(|program| program.config_path().is_none()) && !server.has_custom_scripts();
    let (message, help) = match &server.component.config {
        _ if has_no_config_arg => (
            msg!("config file `{}` is ignored: the command has no `{}` option", path, option),
            msg!("add `{} {}` to the command", option, path),
        ),
        Config::Files(files) if files.contains(&FileId::SHIPPED) => (
            msg!("config file `{}` is ignored: the broker reads the image's config file instead", path),
            msg!("use `-c {}`", path),
        ),
        Config::Unknown(_) if !server.component.can_read_mounted => (
            msg!("config file `{}` is ignored: the command specifies a different file", path),
            msg!("use `{} {}`", option, path),
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CODE, message).at(server.command_location()).help(help))
}

/// Returns the path of the config file that is mounted for `server`. Returns `None` for a proxy's file that may be at
/// the default path, because a proxy reads that file without `-pc`.
fn mounted_config_path(context: &LintContext<'_>, server: &Server<'_>) -> Option<String> {
    let known_file_path = server.component.mounted.first().and_then(|file| path_in_container(context, server, *file));
    let path = known_file_path.or_else(|| broker_conf_mount_path(server))?;
    let may_be_proxy_default = server.role == Role::Proxy
        && server.rocketmq_home().is_none_or(|home| path == format!("{home}/conf/rmq-proxy.json"));
    if may_be_proxy_default { None } else { Some(path) }
}

/// Returns the mount path of a `broker.conf` whose content is not in the input. The file is recognized by name only.
fn broker_conf_mount_path(server: &Server<'_>) -> Option<String> {
    if !server.is_broker() {
        return None;
    }
    let mounts_single_file = |mount: &&Mount| match server.volume(mount).map(|volume| &volume.source) {
        // From a `ConfigMap` or a Secret (`Other`), only `subPath` mounts a single file.
        Some(VolumeSource::ConfigMaps(_) | VolumeSource::Other) => mount.sub_path.is_some(),
        Some(VolumeSource::HostPath(_)) => true,
        _ => false,
    };
    let mut file_mounts = server.container.mounts.iter().filter(mounts_single_file);
    file_mounts.find(|mount| mount.path.ends_with("/broker.conf")).map(|mount| mount.path.clone())
}

/// Returns the config path in the server's command, if that file cannot exist.
fn missing_config_path(context: &LintContext<'_>, server: &Server<'_>) -> Option<String> {
    let program = server.program()?;
    let path = absolute(program.config_path()?, server.container.working_directory(program).as_deref())
        .filter(|path| is_literal_path(path))?;
    let is_missing = match volume::file_at(&server.workload.volumes, &server.container.mounts, &path) {
        // The path is not on a volume, but the image may contain the file, or a script may create it.
        FileSource::Image => {
            let home = server.rocketmq_home()?;
            let may_be_in_image = path.starts_with(&format!("{home}/")) && !path.starts_with(&format!("{home}/bin/"));
            !server.component.can_read_mounted && !may_be_in_image
        }
        // The file is missing if all `ConfigMaps` of the volume are in the input, and none of them provides it.
        FileSource::ConfigMaps(maps, file) => {
            !maps.is_empty()
                && maps.iter().all(|source| {
                    let Some(map) = context.inventory.config_map(server.workload, &source.name) else { return false };
                    let provides_file =
                        source.key(&file).is_some_and(|key| map.entries.iter().any(|entry| entry.key == key));
                    !provides_file
                })
        }
        // An `emptyDir` cannot contain the file if no init container or script runs before the server.
        FileSource::Volume(volume) => {
            volume.source == VolumeSource::EmptyDir
                && !server.has_init_containers()
                && server.shell_script().is_none()
                && server.rocketmq_home().is_some()
        }
    };
    is_missing.then_some(path)
}

/// Returns the path of a `ConfigMap` entry inside the container.
fn path_in_container(context: &LintContext<'_>, server: &Server<'_>, file: FileId) -> Option<String> {
    let map = context.inventory.config_maps.get(file.map)?;
    let file_key = context.inventory.file(file)?.key.as_str();
    server.container.mounts.iter().find_map(|mount| {
        let volume = server.volume(mount)?;
        let source = volume.config_maps().iter().find(|source| source.name == map.identity.name)?;
        // An entry in the volume's `items` can give the file a path other than its key.
        let item = source.items.iter().find(|(key, _)| key.as_str() == file_key);
        let path_in_volume = item.map_or(file_key, |(_, path)| path);
        match &mount.sub_path {
            Some(sub_path) => (sub_path == path_in_volume).then(|| mount.path.clone()),
            None => Some(format!("{}/{path_in_volume}", mount.path)),
        }
    })
}

/// Reports a broker config file that no container mounts, if a broker runs without a config file of its own.
fn check_unmounted_broker_config(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let lacks_config = |server: &&Server<'_>| {
        let reads_custom_config =
            server.component.config != Config::None && !server.component.files().contains(&FileId::SHIPPED);
        !reads_custom_config && server.component.mounted.is_empty() && server.program().is_some()
    };
    let in_unused_volumes = context.servers_with_role(Role::Broker).filter(lacks_config).flat_map(|server| {
        let is_unused = |volume: &&volume::Volume| {
            let mut mounts = server.pod.all_containers().flat_map(Container::volume_mounts);
            !mounts.any(|mount| mount.get("name").and_then(Node::as_str) == Some(&volume.name))
        };
        let maps = server.workload.volumes.iter().filter(is_unused).flat_map(volume::Volume::config_maps);
        maps.filter_map(|source| context.inventory.config_map(server.workload, &source.name))
    });
    let in_no_volume = context.unmounted.iter().map(|unmounted| &unmounted.map).filter(|map| {
        let brokers = context.servers_in_namespace(map.identity.namespace.as_deref(), Role::Broker);
        !brokers.is_empty() && brokers.iter().all(lacks_config)
    });
    for map in in_unused_volumes.chain(in_no_volume) {
        let Some(file) = map.entries.iter().find(|file| matches!(file.identifying_keys(), Some((Role::Broker, _))))
        else {
            continue;
        };
        let message = msg!("config file `{}` is ignored: no broker mounts it", file.key);
        findings
            .push(file.text.error(CODE, message).help("mount the file in the broker container, and pass it with `-c`"));
    }
}

/// Reports a PVC or `emptyDir` that is mounted at a config file's path. The server finds an empty directory there.
fn check_directory_mount(_: &LintContext<'_>, server: &Server<'_>, mount: &Mount) -> Option<Diagnostic> {
    const EXTENSIONS: [&str; 6] = [".conf", ".properties", ".json", ".yml", ".yaml", ".xml"];
    let has_config_extension = EXTENSIONS.iter().any(|extension| mount.path.ends_with(extension));
    if !has_config_extension || mount.sub_path.is_some() {
        return None;
    }
    let volume = server.volume(mount)?;
    if !matches!(volume.source, VolumeSource::Claim(_) | VolumeSource::EmptyDir) {
        return None;
    }
    let message = msg!("`{}` is mounted as an empty directory, not as a file that RocketMQ can read", mount.path);
    let help = "put the file in a ConfigMap, and mount it with `subPath`";
    Some(Diagnostic::error(CODE, message).at(mount.location).help(help))
}
