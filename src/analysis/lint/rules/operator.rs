//! Resources of the RocketMQ operator, as far as they tell. Stores, heaps and numbers are rules about values too.

use std::collections::BTreeMap;

use super::{Rule, Said, Scene, name_servers, versions};
use crate::analysis::discovery::Workload;
use crate::analysis::lint::checks;
use crate::analysis::lint::code::NAME_SERVER_ADDRESS;
use crate::cluster::Role;
use crate::cluster::model::Road;
use crate::diagnostic::Diagnostic;
use crate::values::PersistenceType;
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Workload(moving),
    Rule::Workload(vulnerable),
    Rule::Workload(on_one_node),
    Rule::Workload(wrong_list),
    Rule::Scene(small_stores),
];

fn moving(_: &Scene<'_>, workload: &Workload, _: &Node) -> Said {
    versions::floating(workload.operated.as_ref()?.image.as_ref()?)
}

fn vulnerable(_: &Scene<'_>, workload: &Workload, _: &Node) -> Said {
    let operated = workload.operated.as_ref()?;
    let image = operated.image.as_ref()?;
    checks::vulnerable(operated.role, &image.with(image.likely_version()?))
}

fn on_one_node(_: &Scene<'_>, workload: &Workload, object: &Node) -> Said {
    workload.operated.as_ref().filter(|operated| operated.role == Role::Broker && operated.replicas > 0)?;
    let spec = object.get("spec")?;
    let is_spread =
        workload.is_on_host_network || spec.get("affinity").is_some_and(|rules| rules.get("podAntiAffinity").is_some());
    let found = Diagnostic::warning(checks::SHARED_NODE, "members of one broker group may run on the same node");
    let help = "add `affinity.podAntiAffinity` on `kubernetes.io/hostname`, for Pods with the label `app: broker`";
    (!is_spread).then(|| Some(found.at(spec.get("replicaPerGroup")?.location).help(help)))?
}

fn wrong_list(_: &Scene<'_>, workload: &Workload, object: &Node) -> Said {
    let (operated, list) = (workload.operated.as_ref()?, object.get("spec")?.get("nameServers")?);
    let (severity, message, help) = name_servers::malformed(operated.role, list.as_str()?)?;
    Some(Diagnostic::new(severity, NAME_SERVER_ADDRESS, message).at(list.location).help(help))
}

/// The operator builds broker.conf from the ConfigMap in `spec.volumes`. Without it, the size of commit log files is unknown.
fn small_stores(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let mut files = BTreeMap::new();
    for one in &scene.unmounted {
        let file = one.files.iter().find(|file| file.role == Role::Broker);
        files.extend(file.map(|file| ((&one.map.identity.namespace, one.map.identity.name.as_str()), file)));
    }
    found.extend(scene.found.workloads.iter().filter_map(|workload| {
        workload.operated.as_ref().filter(|it| it.role == Role::Broker && it.store.value == PersistenceType::Claim)?;
        let volumes = scene.object(&workload.place)?.get("spec")?.items("volumes");
        let mut names = volumes.iter().filter_map(|volume| volume.get("configMap")?.get("name")?.as_str());
        let file = names.find_map(|name| files.get(&(&workload.identity.namespace, name)))?;
        checks::small_store(Road::Manifests, workload.volumes.first()?.claim_size.as_ref()?, &file.entries)
    }));
}
