//! Decides from the evidence which containers of a workload are RocketMQ components.

use std::collections::BTreeSet;

use super::{CandidateWorkload, sidecar};
use crate::cluster::Role;
use crate::diagnostic::{Message, msg};
use crate::discovery::container::ConfigArg;
use crate::discovery::evidence::{Evidence, EvidenceKind, Verdict, Weight, weigh};
use crate::discovery::files::{CandidateFile, ConfigFileIndex};
use crate::discovery::{Config, ConfigMap, Container, DiscoveredComponent, Unclassified, Workload};

/// Classifies the containers of a workload, and returns the workload with its RocketMQ components. Containers with an
/// unknown role are appended to `unclassified`.
pub(super) fn identify_components(
    candidate: CandidateWorkload,
    workload_index: usize,
    files: &ConfigFileIndex<'_>,
    unclassified: &mut Vec<Unclassified>,
) -> (Workload, Vec<DiscoveredComponent>) {
    let CandidateWorkload { mut workload, containers, operator_evidence } = candidate;
    // `operated` is set for a custom resource of the RocketMQ operator, which has no containers of its own.
    if let Some(mut managed) = workload.operated.take() {
        managed.environment.resolve_config_maps(&workload, files);
        managed.memory.set_heap(managed.environment.heap_options(managed.role, managed.image.as_deref()));
        workload.operated = Some(managed);
    }
    let mut components = Vec::new();
    if containers.is_empty()
        && let Some(evidence) = operator_evidence
    {
        let config = Config::Unknown("the RocketMQ operator generates it".into());
        let role = evidence.role.unwrap_or(Role::Broker);
        components.push(DiscoveredComponent {
            role,
            workload: workload_index,
            container: None,
            evidence: vec![evidence],
            config,
            mounted: Vec::new(),
            can_read_mounted: false,
            program: None,
        });
    }
    let excluded_by_container = sidecar::excluded_roles(&containers);
    for (mut container, excluded) in containers.into_iter().zip(excluded_by_container) {
        let mut evidence = std::mem::take(&mut container.evidence);
        let mounted = files.mounted_config_files(&container, &workload);
        evidence.extend(config_evidence(&mounted, files.maps));
        match weigh(&evidence) {
            // Skip containers that are unrelated to RocketMQ, that only sleep, or that are sidecars of a server.
            Verdict::Stranger => {}
            Verdict::Unsure if container.start.is_idle => {}
            Verdict::Roles(roles) if roles.iter().all(|role| excluded.contains(role)) => {}
            Verdict::Unsure => unclassified.push(Unclassified {
                identity: workload.identity.clone(),
                template: workload.template.clone(),
                container: container.name,
                evidence,
            }),
            Verdict::Roles(roles) => {
                container.resolve_environment(roles.first().copied().unwrap_or(Role::Broker), &workload, files);
                for role in roles {
                    let mut component = new_component(role, workload_index, &container, &evidence, &workload, files);
                    let files_for_role = mounted.iter().filter(|(file_role, ..)| *file_role == role);
                    component.mounted = files_for_role.map(|(_, file, _)| *file).collect();
                    components.push(component);
                }
            }
        }
    }
    (workload, components)
}

/// Creates the component for one role of a container, with that role's evidence, program and config file. The caller
/// fills in `mounted`.
fn new_component(
    role: Role,
    workload_index: usize,
    container: &Container,
    evidence: &[Evidence],
    workload: &Workload,
    files: &ConfigFileIndex<'_>,
) -> DiscoveredComponent {
    let program_index = container.start.programs.iter().position(|program| program.role == role);
    // A container without a known program has a single entry.
    let config_arg = container.config_args.get(program_index.unwrap_or(0));
    let relevant = evidence.iter().filter(|evidence| evidence.role.is_none_or(|other| other == role));
    DiscoveredComponent {
        role,
        workload: workload_index,
        container: Some(container.clone()),
        evidence: relevant.cloned().collect(),
        config: config_arg.map_or(Config::None, |config_arg| files.resolve(config_arg, workload)),
        mounted: Vec::new(),
        can_read_mounted: matches!(config_arg, Some(ConfigArg::Unknown(_) | ConfigArg::ConfigMapKeys(_))),
        program: program_index,
    }
}

/// Returns evidence for the first mounted config file of each role.
fn config_evidence(mounted: &[&CandidateFile], maps: &[ConfigMap]) -> Vec<Evidence> {
    let mut roles = BTreeSet::new();
    let first_of_each_role = mounted.iter().filter(|(role, ..)| roles.insert(*role));
    first_of_each_role
        .filter_map(|(role, file, keys)| {
            let map = maps.get(file.map)?;
            let entry = map.entries.get(file.entry)?;
            let text = msg!("`{}` in ConfigMap {} sets {}", entry.key, map.identity.name, format_keys(keys));
            let location = entry.text.location;
            Some(Evidence { sign: EvidenceKind::Config, weight: Weight::Middling, role: Some(*role), text, location })
        })
        .collect()
}

/// Formats the first two config keys, followed by the count of the remaining keys.
fn format_keys(keys: &[String]) -> Message {
    match keys {
        [first, second, rest @ ..] if !rest.is_empty() => msg!("`{}`, `{}` and {} more", first, second, rest.len()),
        [first, second] => msg!("`{}` and `{}`", first, second),
        _ => keys.join(", ").into(),
    }
}
