//! A store volume that belongs to root. The official images run as a user that cannot write to it.

use std::collections::BTreeMap;

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Message, Severity, msg};
use crate::discovery::volume::{Volume, VolumeSource};
use crate::discovery::{BLOCK_PROVISIONERS, Image};
use crate::k8s::documents::{Identity, Object};
use crate::k8s::view::Container;
use crate::yaml::{FieldPath, Node};

pub(crate) const CODE: Code = Code { number: 606, name: "store-not-writable" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Global(check_stores)],
    suppresses: &[],
};

/// The space-separated names of the cloud providers' storage classes that provision block devices.
const BLOCK_STORAGE_CLASSES: &str =
    "gp2 gp3 standard-rwo premium-rwo managed-csi managed-premium alicloud-disk-essd alicloud-disk-ssd csi-disk";

/// The PVCs and storage classes in the input.
#[derive(Default)]
struct StorageIndex<'a> {
    /// The PVC manifests, by namespace and name.
    pvcs: BTreeMap<(Option<String>, String), &'a Node>,
    /// Whether each storage class provisions block devices. The default class is also stored under the empty name.
    is_block_by_class: BTreeMap<String, bool>,
}

/// Why a new volume belongs to root.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RootOwnershipCause {
    /// The volume is a `hostPath` of type `DirectoryOrCreate`, so the kubelet creates the directory as root.
    HostPath,
    /// The storage class is known to provision block devices.
    BlockStorageClass,
    /// The storage class is not in the input, but it is the default class or its name suggests a block device.
    LikelyBlockStorage,
}

fn check_stores(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut storage = StorageIndex::default();
    for Object { identity, node, .. } in context.objects() {
        storage.add(context, identity, node);
    }
    let servers = context.servers_with_role(Role::Broker).chain(context.servers_with_role(Role::Controller));
    findings.extend(servers.filter_map(|server| check_store(context, &storage, server)));
}

/// Reports a non-root server in an official image whose store volume is, or probably is, owned by root.
fn check_store(context: &LintContext<'_>, storage: &StorageIndex<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let user = non_root_user(server)?;
    if !server.image().is_some_and(Image::is_official) {
        return None;
    }
    let (_storage_type, volume) = context.inventory.store_volume(server.component).ok()?;
    let volume = volume?;

    // An init container that mounts the volume can change its owner.
    if server.pod.init_containers().flat_map(Container::volume_mounts).any(|mount| is_named(mount, &volume.name)) {
        return None;
    }
    let cause = storage.root_ownership_cause(server, volume)?;
    let has_fs_group = server.pod.security_context("fsGroup").and_then(Node::scalar_to_string).is_some();
    // `fsGroup` does not apply to `hostPath` volumes.
    let help: Message = if cause == RootOwnershipCause::HostPath {
        msg!("add an init container that runs `chown {} DIRECTORY` as root", user)
    } else if has_fs_group {
        return None;
    } else {
        "set `securityContext: {fsGroup: 3000}` on the Pod".into()
    };
    let is_created_as_root = match cause {
        RootOwnershipCause::HostPath => true,
        // A PVC from `volumeClaimTemplates` is new. Any other PVC may already have been prepared.
        RootOwnershipCause::BlockStorageClass => volume.source == VolumeSource::Claim(None),
        RootOwnershipCause::LikelyBlockStorage => false,
    };
    let is_certain = is_created_as_root && !server.has_init_containers();
    let (severity, message) = if is_certain {
        (Severity::Error, msg!("{} exits at startup: its volume is owned by root", server.role.noun_phrase()))
    } else {
        // Skip workloads that `rmq` rendered: it omits `fsGroup` only where the platform assigns one. Also skip
        // workloads with a ready Pod, which proves that the volume is writable.
        let ready = server.object.get_path(&["status", "readyReplicas"]).and_then(Node::scalar_to_string);
        if server.is_rendered_by_rmq() || ready.is_some_and(|count| count != "0") {
            return None;
        }
        let message = msg!(
            "{} exits at startup if this volume is owned by root, as new cloud disks are",
            server.role.noun_phrase()
        );
        (Severity::Warning, message)
    };
    Some(Diagnostic::new(severity, CODE, message).at(volume.location).help(help))
}

/// Returns the UID that `server` runs as. Returns `None` for root, which can write to any volume, and for a `runAsUser`
/// that is not a number.
fn non_root_user(server: &Server<'_>) -> Option<u32> {
    const OFFICIAL_IMAGE_UID: u32 = 3000;
    let fields = [server.container_spec.security_context("runAsUser"), server.pod.security_context("runAsUser")];
    let Some(run_as_user) = fields.into_iter().flatten().find_map(Node::scalar_to_string) else {
        return Some(OFFICIAL_IMAGE_UID);
    };
    run_as_user.parse::<u32>().ok().filter(|uid| *uid != 0)
}

fn is_named(node: &Node, name: &str) -> bool {
    node.get("name").and_then(Node::as_str) == Some(name)
}

impl<'a> StorageIndex<'a> {
    /// Indexes `node` if it is a PVC or a `StorageClass`, and ignores any other object.
    fn add(&mut self, context: &LintContext<'_>, identity: Identity, node: &'a Node) {
        if identity.is_kind("", "PersistentVolumeClaim") {
            self.pvcs.insert((identity.namespace, identity.name), node);
        } else if identity.is_kind("storage.k8s.io", "StorageClass") {
            // `disks` holds the names of the storage classes that provision block devices.
            let is_block = context.inventory.disks.contains(&identity.name);
            // The default class is also indexed under the empty name.
            let path = FieldPath::from(["metadata", "annotations", "storageclass.kubernetes.io/is-default-class"]);
            if node.at(&path).and_then(Node::scalar_to_string).is_some_and(|flag| flag == "true") {
                self.is_block_by_class.insert(String::new(), is_block);
            }
            self.is_block_by_class.insert(identity.name, is_block);
        }
    }

    /// Returns why `volume` belongs to root when it is new, or `None` if nothing in the input suggests that it does.
    fn root_ownership_cause(&self, server: &Server<'_>, volume: &Volume) -> Option<RootOwnershipCause> {
        let claim = match &volume.source {
            VolumeSource::HostPath(_) => {
                return (server.host_path_type(&volume.name) == Some("DirectoryOrCreate"))
                    .then_some(RootOwnershipCause::HostPath);
            }
            // A PVC without a name comes from `volumeClaimTemplates`.
            VolumeSource::Claim(None) => {
                let mut templates = server.object.get("spec")?.items("volumeClaimTemplates").iter();
                templates.find(|template| {
                    template.get("metadata").is_some_and(|metadata| is_named(metadata, &volume.name))
                })?
            }
            VolumeSource::Claim(Some(name)) => self.pvcs.get(&(server.namespace().map(str::to_owned), name.clone()))?,
            _ => return None,
        };
        let spec = claim.get("spec")?;
        let annotation = FieldPath::from(["metadata", "annotations", "volume.beta.kubernetes.io/storage-class"]);
        let class = [claim.at(&annotation), spec.get("storageClassName")].into_iter().flatten().find_map(Node::as_str);
        let is_declared_block = self.is_block_by_class.get(class.unwrap_or_default()).copied();
        if let Some(class) = class
            && !class.is_empty()
            && (is_declared_block == Some(true) || is_block_storage_class(class))
        {
            return Some(RootOwnershipCause::BlockStorageClass);
        }
        // A shared file system or an existing PersistentVolume has whatever owner its administrator chose.
        let is_shared = spec.items("accessModes").iter().any(|mode| mode.as_str() == Some("ReadWriteMany"));
        let binds_existing_volume = spec.get("volumeName").is_some() || spec.get("selector").is_some();
        if is_shared || binds_existing_volume || is_declared_block == Some(false) {
            return None;
        }
        let suggests_disk =
            |class: &str| class == "default" || BLOCK_PROVISIONERS.iter().any(|keyword| class.contains(keyword));
        class.is_none_or(suggests_disk).then_some(RootOwnershipCause::LikelyBlockStorage)
    }
}

fn is_block_storage_class(class: &str) -> bool {
    BLOCK_STORAGE_CLASSES.split(' ').any(|known| known == class)
}
