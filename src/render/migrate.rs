//! Rewrites what stored values say about the manifests of earlier `rmq` versions, and reports each rewrite.

use std::collections::BTreeMap;

use super::Rendered;
use super::patch_repair::items_mut;
use crate::cluster::naming;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::k8s::patch::Patch;
use crate::k8s::view::POD_SPEC_PATH;
use crate::yaml::{FieldPath, Node, Value};

/// The leading `args` of a proxy container that `bash` started.
const PROXY_SCRIPT_ARGS: [&str; 3] = ["/etc/rocketmq/proxy.sh", "start", "java"];

/// Returns the other names that earlier `rmq` versions gave a ConfigMap.
pub(super) fn former_names(object: &Rendered) -> impl Iterator<Item = &str> {
    let without_acl = object.name.strip_suffix(naming::CONFIG_MAP_ACL_SUFFIX);
    let without_v2 = without_acl.unwrap_or(&object.name).strip_suffix(naming::CONFIG_MAP_V2_SUFFIX);
    without_acl.into_iter().chain(without_v2).filter(|_| object.kind == "ConfigMap")
}

/// The current name of each ConfigMap, by its former names.
pub(super) struct Renames(BTreeMap<String, String>);

impl Renames {
    pub(super) fn new(objects: &[Rendered]) -> Self {
        let mut names = BTreeMap::new();
        for object in objects {
            names.extend(former_names(object).map(|former| (former.to_owned(), object.name.clone())));
        }
        Self(names)
    }

    fn check(&self, name: &str, location: Option<Location>) -> Option<Diagnostic> {
        let current = self.0.get(name)?;
        let warning = Diagnostic::warning(code::OUTDATED_VALUE, msg!("ConfigMap `{}` has been renamed", name));
        Some(warning.at(location).help(msg!("write `{}`, which `rmq` uses instead", current)))
    }

    pub(super) fn check_target(&self, patch: &Patch) -> Diagnostics {
        patch.target.name.iter().filter_map(|name| self.check(name, patch.location)).collect()
    }

    /// Reports each volume that refers to a former name. A volume without a location is not the user's text.
    pub(super) fn check_volumes(&self, volumes: &[Node]) -> Diagnostics {
        let projected = volumes.iter().filter_map(|volume| volume.get("projected")).flat_map(|it| it.items("sources"));
        let names = volumes.iter().chain(projected).filter_map(|source| source.get_path(&["configMap", "name"]));
        names.filter_map(|name| self.check(name.as_str()?, Some(name.location?))).collect()
    }

    /// Replaces the former names in the volumes of a workload, and reports those that a patch has added.
    pub(super) fn update_volumes(&self, workload: &mut Node) -> Diagnostics {
        let pod_spec = workload.at_mut(&FieldPath::from(POD_SPEC_PATH));
        let Some(volumes) = pod_spec.and_then(|pod_spec| items_mut(pod_spec, "volumes")) else {
            return Diagnostics::new();
        };
        let warnings = self.check_volumes(volumes);
        for volume in volumes {
            self.update_source(volume);
            let Some(projected) = volume.at_mut(&FieldPath::from(["projected"])) else { continue };
            items_mut(projected, "sources").into_iter().flatten().for_each(|source| self.update_source(source));
        }
        warnings
    }

    fn update_source(&self, source: &mut Node) {
        if let Some(Node { value: Value::String(name), .. }) = source.at_mut(&FieldPath::from(["configMap", "name"]))
            && let Some(current) = self.0.get(name)
        {
            name.clone_from(current);
        }
    }
}

/// Removes the call of the proxy's start script from the patched arguments of a container that runs `java`.
pub(super) fn remove_proxy_script(workload: &mut Node) -> Diagnostics {
    let mut warnings = Diagnostics::new();
    let pod_spec = workload.at_mut(&FieldPath::from(POD_SPEC_PATH));
    for container in pod_spec.and_then(|pod_spec| items_mut(pod_spec, "containers")).into_iter().flatten() {
        let runs_java = container.items("command").iter().map(Node::as_str).eq([Some("java")]);
        let Some(arguments) = items_mut(container, "args").filter(|_| runs_java) else { continue };
        if arguments.iter().take(PROXY_SCRIPT_ARGS.len()).map(Node::as_str).eq(PROXY_SCRIPT_ARGS.map(Some)) {
            let location = arguments.drain(..PROXY_SCRIPT_ARGS.len()).find_map(|argument| argument.location);
            let warning =
                Diagnostic::warning(code::OUTDATED_VALUE, msg!("the proxy no longer starts through a script"));
            let help = msg!("remove `{}` from these arguments, as `rmq` does", PROXY_SCRIPT_ARGS.join(" "));
            warnings.push(warning.at(location).help(help));
        }
    }
    warnings
}
