//! Finds the volume behind a path in a server's container, and static volumes that the wrong PVC can bind.

use crate::cluster::{Cluster, naming};
use crate::diagnostic::{Diagnostic, msg};
use crate::rocketmq::keys::ConfigFile;
use crate::yaml::{Node, Value};

/// What a volume does with written files.
#[derive(Clone, Copy)]
pub(super) enum Storage {
    ReadOnly,
    Temporary,
    Persistent,
}

/// Reports other PVCs that have the class of the brokers' static volumes, because they have no selector.
pub(super) fn check_static(cluster: &Cluster) -> Option<Diagnostic> {
    let mut claims = cluster.provisioned_claims.iter();
    let (_, brokers_class) = claims.next().filter(|(size, _)| size.field.starts_with("broker."))?;
    let has_selector = !cluster.brokers.persistence.selector.is_empty();
    let (size, _) = claims.find(|(_, class)| {
        let is_inherited = class.field == brokers_class.field;
        class.value == brokers_class.value && (has_selector || (is_inherited && class.value == "-"))
    })?;
    let section = size.field.trim_end_matches(".size");
    let message = msg!("the PVCs of `{}` can bind the static volumes that are meant for brokers", section);
    let help = msg!("set `{}.storageClass` to another class, or reserve each volume with a `claimRef`", section);
    Some(brokers_class.warning(super::CODE, message).note("a broker without a volume stays Pending").help(help))
}

/// Returns the worst storage that any reader of `file` has at `path`. Other rules check the store's own volume type.
pub(super) fn storage_at(cluster: &Cluster, file: ConfigFile, path: &str) -> Option<Storage> {
    let name_servers = &cluster.name_servers.process;
    let has_store = cluster.has_embedded_controllers() || cluster.values.namesrv.persistence.enabled;
    let (process, mut stores) = match file {
        ConfigFile::Broker => {
            (&cluster.brokers.process, cluster.groups.iter().map(|group| Some(group.store_path.as_str())).collect())
        }
        ConfigFile::NameServer => (name_servers, vec![has_store.then_some(naming::STORE_DIR)]),
        ConfigFile::Controller => {
            (cluster.controllers.as_ref()?.process.as_ref().unwrap_or(name_servers), vec![Some(naming::STORE_DIR)])
        }
        ConfigFile::Proxy => (&cluster.proxies.as_ref()?.process, vec![None]),
    };
    stores.dedup();
    // The working directory is in the image.
    let path = segments(if path.starts_with('/') { path } else { "/" });
    let depth = |mount: &str| Some(segments(mount)).filter(|mount| path.starts_with(mount)).map(|mount| mount.len());
    let mut mounts = vec![("/tmp", None), ("/home/rocketmq/logs", None)];
    mounts.extend((process.role == name_servers.role).then_some(("/home/rocketmq/namesrv", None)));
    for mount in &process.workload.extra_volume_mounts {
        mounts.push((mount.get("mountPath")?.as_str()?, Some(mount)));
    }
    let (directory, mount) = mounts.into_iter().max_by_key(|(directory, _)| depth(directory))?;
    let is_in_store = stores.into_iter().all(|store| store.and_then(depth) > depth(directory));
    Some(match mount {
        _ if is_in_store => Storage::Persistent,
        _ if depth(directory).is_none() => Storage::ReadOnly,
        Some(mount) => storage_of(mount, &process.workload.extra_volumes),
        None => Storage::Temporary,
    })
}

fn storage_of(mount: &Node, volumes: &[Node]) -> Storage {
    let name = mount.get("name").and_then(Node::as_str);
    let is_read_only = |node: &Node| node.get("readOnly").is_some_and(|flag| flag.value == Value::Bool(true));
    let volume = volumes.iter().find(|volume| volume.get("name").and_then(Node::as_str) == name);
    let source = volume.and_then(|volume| volume.as_mapping()?.iter().find(|entry| entry.key != "name"));
    if is_read_only(mount) || source.is_some_and(|source| is_read_only(&source.value)) {
        return Storage::ReadOnly;
    }
    match (source.map(|source| source.key.as_str()), name) {
        (Some("configMap" | "secret" | "projected" | "downwardAPI" | "image"), _) | (None, Some("config")) => {
            Storage::ReadOnly
        }
        (Some("emptyDir" | "ephemeral") | None, _) if name != Some("store") => Storage::Temporary,
        _ => Storage::Persistent,
    }
}

fn segments(path: &str) -> Vec<&str> {
    let mut segments = Vec::new();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => segments.truncate(segments.len().saturating_sub(1)),
            name => segments.push(name),
        }
    }
    segments
}
