//! Resolves the controllers, which run in their own Pods or are embedded in the name servers.

use super::brokers::config_entries;
use super::{ResolveInput, pod_addresses, resolve_process};
use crate::cluster::{Controllers, Image, Release, Role, naming};
use crate::rocketmq::ports;
use crate::values::{Mode, Placement};

/// Resolves the controllers; `None` unless the cluster uses `mode: controller`.
pub(super) fn controllers(input: &ResolveInput<'_>, image: &Image, release: &Release) -> Option<Controllers> {
    if input.values.mode != Mode::Controller {
        return None;
    }
    let values = &input.values.controller;
    let (stateful_set, replicas, process) = match values.placement {
        Placement::NameServers => {
            let replicas = input.field_fact("namesrv.replicas", input.values.namesrv.replicas);
            (naming::name_servers(&release.name), replicas, None)
        }
        Placement::Own => {
            let jvm = input.jvm_settings(Role::Controller, &values.jvm.heap, None, &values.jvm.options);
            let process =
                resolve_process(input, Role::Controller, image.mirrored_and_original(), &values.workload, Some(jvm));
            let replicas = input.field_fact("controller.replicas", values.replicas);
            (naming::controllers(&release.name), replicas, Some(process))
        }
    };
    let addresses = pod_addresses(input, release, &stateful_set, (*replicas, ports::CONTROLLER));
    // A Raft peer has the form `n<ordinal>-<host>:<port>`.
    let peers: Vec<String> = addresses.iter().enumerate().map(|(id, address)| format!("n{id}-{address}")).collect();
    Some(Controllers {
        process,
        stateful_set,
        replicas,
        peers: peers.join(";").into(),
        address_list: addresses.join(";").into(),
        size: values.size.clone(),
        config: config_entries(input, "controller.config", &values.config),
    })
}
