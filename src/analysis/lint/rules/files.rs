//! Config files that are not where a command looks for them, or that no command names.

use super::{Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::volume::{self, Mount, Mounted, VolumeSource, absolute, is_plain};
use crate::analysis::discovery::{Config, FileId};
use crate::analysis::lint::code::{CONFIG_FOLDER_HIDDEN, CONFIG_NOT_READ, ENDS_AT_ONCE};
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, say};
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Server(SERVERS, not_read),
    Rule::Scene(not_mounted),
    Rule::Mount(SERVERS, folder_for_file),
    Rule::Mount(SERVERS, part_of_file),
    Rule::Mount(SERVERS, folder_hidden),
];

/// A file that is mounted for a server which reads another one, or none.
fn not_read(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_proxy = server.role == Role::Proxy;
    let option = if is_proxy { "-pc" } else { "-c" };
    let mounted = server.part.mounted.first().and_then(|first| path(scene, server, *first)).or_else(|| named(server));
    // Without an option, a proxy reads the file in the folder of its own version.
    let is_own = |path: &String| server.home().is_none_or(|home| *path == format!("{home}/conf/rmq-proxy.json"));
    let mounted = mounted.filter(|path| !is_proxy || !is_own(path));
    let reads_none =
        server.program().is_some_and(|program| program.config_path().is_none()) && !server.has_own_scripts();
    let (message, help) = match (&server.part.config, mounted, missing(scene, server)) {
        (_, mounted, Some(missing)) => (
            say!("the {} ends when it starts: its container has no `{}`", server.role.word(), missing),
            mounted.map_or_else(
                || "mount the file there".into(),
                |path| say!("write `{} {}`, or mount the file there", option, path),
            ),
        ),
        (_, Some(path), _) if reads_none => (
            say!("nobody reads `{}`: the command has no `{}`, so what it sets does nothing", path, option),
            say!("add `{} {}` to the command", option, path),
        ),
        (Config::Files(files), Some(path), _) if files.contains(&FileId::SHIPPED) => (
            say!("nobody reads `{}`: the broker reads the file of its image, so what it sets does nothing", path),
            say!("write `-c {}`", path),
        ),
        (Config::Unknown(_), Some(path), _) if !server.part.can_read_mounted => (
            say!("nobody reads `{}`: the command names another file, so what it sets does nothing", path),
            say!("write `{} {}`", option, path),
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CONFIG_NOT_READ, message).at(server.command()).help(help))
}

/// Returns where a config file is mounted that stands in no manifest: its name tells what it is.
fn named(server: &Server<'_>) -> Option<String> {
    let is_file = |mount: &&Mount| match server.volume(mount).map(|volume| &volume.source) {
        Some(VolumeSource::ConfigMaps(_) | VolumeSource::Other) => mount.sub_path.is_some(),
        source => matches!(source, Some(VolumeSource::HostPath(_))),
    };
    let mut mounts = server.container.mounts.iter().filter(is_file);
    mounts.find(|mount| server.is_broker() && mount.path.ends_with("/broker.conf")).map(|mount| mount.path.clone())
}

/// Returns the config file that a server is told to read, where it cannot be there.
fn missing(scene: &Scene<'_>, server: &Server<'_>) -> Option<String> {
    let program = server.program()?;
    let path =
        absolute(program.config_path()?, server.container.folder(program).as_deref()).filter(|path| is_plain(path))?;
    let is_missing = match volume::file_at(&server.workload.volumes, &server.container.mounts, &path) {
        // A script can have written it.
        Mounted::Image => {
            let home = server.home()?;
            let is_of_image = path.starts_with(&format!("{home}/")) && !path.starts_with(&format!("{home}/bin/"));
            !server.part.can_read_mounted && !is_of_image
        }
        Mounted::ConfigMaps(maps, file) => {
            !maps.is_empty()
                && maps.iter().all(|source| {
                    let map = scene.found.config_map(server.workload, &source.name);
                    map.is_some_and(|map| {
                        !source.key(&file).is_some_and(|key| map.entries.iter().any(|text| text.key == key))
                    })
                })
        }
        // Nobody fills it before the server starts.
        Mounted::Volume(volume) => {
            volume.source == VolumeSource::EmptyDir
                && server.pod.items("initContainers").is_empty()
                && server.line().is_none()
                && server.home().is_some()
        }
    };
    is_missing.then_some(path)
}

/// Returns where a container sees a file.
fn path(scene: &Scene<'_>, server: &Server<'_>, file: FileId) -> Option<String> {
    let (map, text) = (scene.found.config_maps.get(file.map)?, scene.found.file(file)?);
    server.container.mounts.iter().find_map(|mount| {
        let source = server.volume(mount)?.config_maps().iter().find(|source| source.name == map.identity.name)?;
        let item = source.items.iter().find(|(key, _)| *key == text.key).map_or(text.key.as_str(), |(_, file)| file);
        match &mount.sub_path {
            Some(part) => (part == item).then(|| mount.path.clone()),
            None => Some(format!("{}/{item}", mount.path)),
        }
    })
}

/// A file for brokers that no container gets, beside a broker that has none.
fn not_mounted(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let has_none = |server: &&Server<'_>| {
        let reads_own = server.part.config != Config::None && !server.part.files().contains(&FileId::SHIPPED);
        !reads_own && server.part.mounted.is_empty() && server.program().is_some()
    };
    let declared = scene.of_role(Role::Broker).filter(has_none).flat_map(|server| {
        let is_unused = |volume: &&volume::Volume| {
            let containers = ["initContainers", "containers"].iter().flat_map(|list| server.pod.items(list));
            let mut mounts = containers.flat_map(|container| container.items("volumeMounts"));
            !mounts.any(|mount| mount.get("name").and_then(Node::as_str) == Some(&volume.name))
        };
        let maps = server.workload.volumes.iter().filter(is_unused).flat_map(volume::Volume::config_maps);
        maps.filter_map(|source| scene.found.config_map(server.workload, &source.name))
    });
    let alone = scene.unmounted.iter().map(|one| &one.map).filter(|map| {
        let near = scene.near(map.identity.namespace.as_deref(), Role::Broker);
        !near.is_empty() && near.iter().all(has_none)
    });
    for map in declared.chain(alone) {
        let Some(file) = map.entries.iter().find(|file| matches!(file.telling_keys(), Some((Role::Broker, _)))) else {
            continue;
        };
        let message = say!("nobody reads `{}`: no broker mounts it, so what it sets does nothing", file.key);
        found.push(
            file.text
                .error(CONFIG_NOT_READ, message)
                .help("mount it in the container of the broker, and name it with `-c`"),
        );
    }
}

/// A volume of its own in the place of a file is an empty folder.
fn folder_for_file(_: &Scene<'_>, server: &Server<'_>, mount: &Mount) -> Said {
    const FILES: [&str; 6] = [".conf", ".properties", ".json", ".yml", ".yaml", ".xml"];
    let is_file = FILES.iter().any(|ending| mount.path.ends_with(ending)) && mount.sub_path.is_none();
    if !is_file {
        return None;
    }
    let (message, help) = match &server.volume(mount)?.source {
        VolumeSource::Claim(_) | VolumeSource::EmptyDir => (
            say!("`{}` is an empty folder here, and no file that RocketMQ can read", mount.path),
            "put the file into a ConfigMap, and mount that with `subPath`",
        ),
        _ => return None,
    };
    Some(Diagnostic::error(CONFIG_NOT_READ, message).at(mount.location).help(help))
}

fn part_of_file(_: &Scene<'_>, server: &Server<'_>, mount: &Mount) -> Said {
    let is_single =
        mount.sub_path.is_some() && matches!(server.host_path_type(&mount.volume), Some("File" | "FileOrCreate"));
    is_single.then(|| {
        let message = say!(
            "the container cannot be made: the volume `{}` is a single file, and `subPath` looks for one in it",
            mount.volume
        );
        Diagnostic::error(ENDS_AT_ONCE, message).at(mount.location).help("take `subPath` out")
    })
}

/// RocketMQ 4 looks for its logging in `conf` beside its programs, a proxy for its settings, and they end without it.
fn folder_hidden(scene: &Scene<'_>, server: &Server<'_>, mount: &Mount) -> Said {
    let version = server.settings.version?;
    if mount.sub_path.is_some() {
        return None;
    }
    let folder = mount.path.strip_suffix(&format!("/rocketmq-{version}/conf"))?;
    let has_option = server.program().is_none_or(|program| program.config_path().is_some());
    let wanted = match server.role {
        _ if folder != "/home/rocketmq" && folder != "/opt" => return None,
        Role::Broker if !version.is_v5() => "logback_broker.xml",
        Role::NameServer if !version.is_v5() => "logback_namesrv.xml",
        Role::Proxy if !has_option => "rmq-proxy.json",
        _ => return None,
    };
    let volume = server.volume(mount)?;
    let maps: Vec<_> = volume
        .config_maps()
        .iter()
        .map(|source| scene.found.config_map(server.workload, &source.name))
        .collect::<Option<_>>()?;
    let is_empty = volume.source == VolumeSource::EmptyDir && server.pod.items("initContainers").is_empty();
    let mut files = maps.iter().flat_map(|map| &map.entries).map(|file| file.key.as_str());
    if (maps.is_empty() && !is_empty)
        || files.any(|name| name == wanted)
        || server.container.mounts.iter().any(|other| other.path.ends_with(wanted))
    {
        return None;
    }
    let message = say!(
        "the {} ends when it starts: this volume hides `{}`, which it wants in `conf`",
        server.role.word(),
        wanted
    );
    let help = "mount only the file: add `subPath`, and its name to `mountPath`";
    Some(Diagnostic::error(CONFIG_FOLDER_HIDDEN, message).at(mount.location).help(help))
}
