//! A config file that is not where the command expects it, or that no command reads.

use super::{Check, LintContext, Rule, Server, Suppression, default_login, name_server_address};
use crate::analysis::discovery::volume::{self, FileSource, Mount, VolumeSource, absolute, is_literal_path};
use crate::analysis::discovery::{Config, FileId};
use crate::analysis::lint::shared::acl::{mounted_acl_file, reads_acl_file};
use crate::analysis::lint::shared::{BROKER_ROLES, SERVER_ROLES};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::view::Container;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 320, name: "config-not-read" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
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
    if !reads_acl_file(server) || !server.config.is_complete() {
        return None;
    }
    let directory = format!("{}/conf", server.rocketmq_home()?);
    let is_mounted = server.container.mounts.iter().any(|mount| {
        mount.path == directory || mount.path.strip_prefix(&directory).is_some_and(|file| file.contains("acl"))
    });
    if is_mounted || server.environment.mentions(&["acl"]) || context.inventory.files_in(server.component).is_none() {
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
    let is_proxy = server.role == Role::Proxy;
    let option = if is_proxy { "-pc" } else { "-c" };
    let mounted = server
        .component
        .mounted
        .first()
        .and_then(|first| path_in_container(context, server, *first))
        .or_else(|| broker_conf_mount_path(server));
    // Without `-pc`, a proxy reads the default file in its installation directory.
    let is_default_path =
        |path: &String| server.rocketmq_home().is_none_or(|home| *path == format!("{home}/conf/rmq-proxy.json"));
    let mounted = mounted.filter(|path| !is_proxy || !is_default_path(path));
    let has_no_config_arg =
        server.program().is_some_and(|program| program.config_path().is_none()) && !server.has_custom_scripts();
    let (message, help) = match (&server.component.config, mounted, missing_config_path(context, server)) {
        (_, mounted, Some(path)) => (
            msg!("{} exits at startup: `{}` does not exist in its container", server.role.noun_phrase(), path),
            mounted.map_or_else(
                || "mount the config file at that path".into(),
                |path| msg!("use `{} {}`, or mount the file at the expected path", option, path),
            ),
        ),
        (_, Some(path), _) if has_no_config_arg => (
            msg!("config file `{}` is ignored: the command has no `{}` option", path, option),
            msg!("add `{} {}` to the command", option, path),
        ),
        (Config::Files(files), Some(path), _) if files.contains(&FileId::SHIPPED) => (
            msg!("config file `{}` is ignored: the broker reads the image's config file instead", path),
            msg!("use `-c {}`", path),
        ),
        (Config::Unknown(_), Some(path), _) if !server.component.can_read_mounted => (
            msg!("config file `{}` is ignored: the command specifies a different file", path),
            msg!("use `{} {}`", option, path),
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CODE, message).at(server.command_location()).help(help))
}

/// Returns the mount path of a `broker.conf` whose content is not in the input. The file is recognized by name only.
fn broker_conf_mount_path(server: &Server<'_>) -> Option<String> {
    let is_file = |mount: &&Mount| match server.volume(mount).map(|volume| &volume.source) {
        // From a `ConfigMap` or a Secret (`Other`), only `subPath` mounts a single file.
        Some(VolumeSource::ConfigMaps(_) | VolumeSource::Other) => mount.sub_path.is_some(),
        source => matches!(source, Some(VolumeSource::HostPath(_))),
    };
    let mut mounts = server.container.mounts.iter().filter(is_file);
    mounts.find(|mount| server.is_broker() && mount.path.ends_with("/broker.conf")).map(|mount| mount.path.clone())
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
                    let map = context.inventory.config_map(server.workload, &source.name);
                    map.is_some_and(|map| {
                        !source.key(&file).is_some_and(|key| map.entries.iter().any(|text| text.key == key))
                    })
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
    let (map, text) = (context.inventory.config_maps.get(file.map)?, context.inventory.file(file)?);
    server.container.mounts.iter().find_map(|mount| {
        let source = server.volume(mount)?.config_maps().iter().find(|source| source.name == map.identity.name)?;
        // The file's path in the volume: that of its `items` entry, or else its key.
        let item = source.items.iter().find(|(key, _)| *key == text.key).map_or(text.key.as_str(), |(_, file)| file);
        match &mount.sub_path {
            Some(sub_path) => (sub_path == item).then(|| mount.path.clone()),
            None => Some(format!("{}/{item}", mount.path)),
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
    let is_file = EXTENSIONS.iter().any(|extension| mount.path.ends_with(extension)) && mount.sub_path.is_none();
    if !is_file {
        return None;
    }
    let (message, help) = match &server.volume(mount)?.source {
        VolumeSource::Claim(_) | VolumeSource::EmptyDir => (
            msg!("`{}` is mounted as an empty directory, not as a file that RocketMQ can read", mount.path),
            "put the file in a ConfigMap, and mount it with `subPath`",
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CODE, message).at(mount.location).help(help))
}
