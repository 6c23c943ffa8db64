//! Two groups with one `brokerName`, or two Pods with one config file: each overwrites the other's routes.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`, line 143.
//! - RocketMQ 5.3.3, `namesrv/.../routeinfo/RouteInfoManager.java`, lines 275-292.

use std::collections::BTreeMap;

use super::Check;
use crate::cluster::model::{Group, Model};
use crate::diagnostic::{Diagnostic, Diagnostics, say};

pub(super) const CHECK: Check = Check::of_model(311, "broker-name-clash", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    model.groups.iter().filter_map(repeated).for_each(|found| diagnostics.push(found));
    let mut owners: BTreeMap<String, &Group> = BTreeMap::new();
    for group in &model.groups {
        let key = |id: &str| format!("{} {} {id}", group.registry, group.name.value);
        let other = group.members.iter().find_map(|member| owners.get(&key(&member.id)).copied());
        owners.extend(group.members.iter().map(|member| (key(&member.id), group)));
        let Some(other) = other else { continue };
        let (chosen, second) = if group.name.location.is_some() { (group, other) } else { (other, group) };
        let message = say!("{} and {} have the same name `{}`", other.label, group.label, group.name.value);
        diagnostics.push(
            chosen
                .name
                .error(CHECK.code, message)
                .label(second.name.location, "the same name here")
                .note("name servers keep one address for each broker name and id, so the groups overwrite each other's routes")
                .help(model.road.sentence(
                    "give each group a `brokerName` of its own, or take the override out",
                    "give each group a `brokerName` of its own, or each of its brokers another `brokerId`",
                )),
        );
    }
}

/// Only manifests can say so: values give each member its own id.
fn repeated(group: &Group) -> Option<Diagnostic> {
    let pods = group.repeated.as_ref()?;
    let message =
        say!("{} makes {} brokers with the same name `{}` and the same id", group.label, **pods, group.name.value);
    let found = group
        .name
        .error(CHECK.code, message)
        .label(pods.location, "all of them read this file")
        .note("name servers keep one address for each broker name and id, so the Pods overwrite each other's routes")
        .help("give each broker a config file with a `brokerName` of its own; without `brokerName`, each Pod of a StatefulSet has its own name");
    Some(found)
}
