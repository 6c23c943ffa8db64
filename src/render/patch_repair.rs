//! Restores the parts of the agent and the ACL provider that a patch removes.

use crate::cluster::agent_command;
use crate::cluster::naming::{
    ACL_PROVIDER_JAR, ACL_PROVIDER_VOLUME, AGENT_JAR, AGENT_VOLUME, IMAGE_CHECK_CONTAINER, SCRIPTS_VOLUME,
    SECOND_AGENT_JAR,
};
use crate::k8s::view::POD_SPEC_PATH;
use crate::yaml::{FieldPath, Node, Value};

/// Returns `object` with only its metadata replaced by that of `patched`.
///
/// The data of the agent's ConfigMap must not be patched, because the ConfigMap's name is a hash of that data.
pub(super) fn with_metadata_of(mut object: Node, patched: Option<&Node>) -> Node {
    let Some(patched_metadata) = patched.and_then(|patched| patched.get("metadata")) else { return object };
    if let Some(metadata) = object.at_mut(&FieldPath::from(["metadata"])) {
        metadata.clone_from(patched_metadata);
    }
    object
}

/// Returns the paths of the jars, volumes, mounts and JVM options that `original` needs and `patched` lacks.
pub(super) fn missing_parts(original: &Node, patched: &Node) -> Vec<String> {
    let mut missing = Vec::new();
    let jars = [AGENT_JAR, SECOND_AGENT_JAR, ACL_PROVIDER_JAR].map(|jar| ("binaryData", jar));
    for (field, file) in jars.into_iter().chain([("data", "probe.sh"), ("data", "run.sh")]) {
        let path = FieldPath::from([field, file]);
        if original.at(&path).is_some() && patched.at(&path).and_then(Node::as_str).is_none_or(str::is_empty) {
            missing.push(format!("{field}[{file}]"));
        }
    }
    let path = FieldPath::from(POD_SPEC_PATH);
    let (Some(original), Some(patched)) = (original.at(&path), patched.at(&path)) else { return missing };
    let volumes = own_volumes(original);
    for volume in &volumes {
        if find_by_name(patched.items("volumes"), volume)
            .is_none_or(|kept| count_config_maps(kept) < count_config_maps(volume))
        {
            missing.push(format!("volumes[{}]", name(volume).unwrap_or_default()));
        }
    }
    let image_check = original.items("initContainers").iter().find(|item| name(item) == Some(IMAGE_CHECK_CONTAINER));
    if image_check.is_some_and(|check| find_by_name(patched.items("initContainers"), check).is_none()) {
        missing.push(format!("initContainers[{IMAGE_CHECK_CONTAINER}]"));
    }
    for list in ["initContainers", "containers"] {
        for new in patched.items(list) {
            let Some(old) = find_by_name(original.items(list), new) else { continue };
            let container = format!("{list}[{}]", name(new).unwrap_or_default());
            for volume in volumes.iter().filter(|volume| name(volume) != Some(SCRIPTS_VOLUME)) {
                if find_by_name(old.items("volumeMounts"), volume).is_some()
                    && find_by_name(new.items("volumeMounts"), volume).is_none()
                {
                    missing.push(format!("{container}.volumeMounts[{}]", name(volume).unwrap_or_default()));
                }
            }
            if loads_agent(old) && !loads_agent(new) {
                missing.push(format!("{container}.args[-javaagent]"));
            }
        }
    }
    missing
}

/// Returns true if the agent's JVM option is in a container's command line or environment.
fn loads_agent(container: &Node) -> bool {
    let variables = container.items("env").iter().filter_map(|variable| variable.get("value"));
    let texts = container.items("command").iter().chain(container.items("args")).chain(variables);
    texts.filter_map(Node::as_str).flat_map(str::split_whitespace).any(|word| agent_command::jvm_option(word).is_some())
}

/// Returns the volumes with the toolbox's scripts and with jars.
fn own_volumes(pod_spec: &Node) -> Vec<&Node> {
    let all = pod_spec.items("volumes");
    let mut own = Vec::from_iter(all.iter().find(|volume| name(volume) == Some(SCRIPTS_VOLUME)));
    for prefix in [AGENT_VOLUME, ACL_PROVIDER_VOLUME] {
        // These volumes follow the user's, which can have the same prefix.
        own.extend(all.iter().rfind(|volume| name(volume).is_some_and(|name| name.starts_with(prefix))));
    }
    own.retain(|volume| count_config_maps(volume) > 0);
    own
}

/// Returns the number of ConfigMaps that a volume mounts.
fn count_config_maps(volume: &Node) -> usize {
    let sources = volume.get("projected").map_or(&[][..], |projected| projected.items("sources"));
    sources.iter().chain([volume]).filter(|source| source.get("configMap").is_some()).count()
}

/// Restores the volumes and mounts of the agent and the ACL provider, and the agent's JVM option, in `patched`.
/// A patch drops them if it replaces the whole list that contains them.
pub(super) fn restore_in_pod_spec(original: &Node, patched: &mut Node) {
    let path = FieldPath::from(POD_SPEC_PATH);
    let Some(original_spec) = original.at(&path) else { return };
    let Some(patched_spec) = patched.at_mut(&path) else { return };
    for volume in own_volumes(original_spec) {
        if name(volume) == Some(SCRIPTS_VOLUME) {
            // Without this volume, the API server would reject the mounts of the toolbox's scripts.
            append_if_missing(patched_spec, "volumes", volume);
        } else {
            restore_volume(original_spec, patched_spec, volume);
        }
    }
    for container in items_mut(patched_spec, "containers").into_iter().flatten() {
        if let Some(old) = find_by_name(original_spec.items("containers"), container) {
            restore_jvm_option(old, container);
        }
    }
}

fn restore_volume(original_spec: &Node, patched_spec: &mut Node, volume: &Node) {
    append_if_missing(patched_spec, "volumes", volume);
    for list in ["initContainers", "containers"] {
        for container in items_mut(patched_spec, list).into_iter().flatten() {
            let Some(old) = find_by_name(original_spec.items(list), container) else { continue };
            if let Some(mount) = find_by_name(old.items("volumeMounts"), volume) {
                append_if_missing(container, "volumeMounts", mount);
            }
        }
    }
}

/// Returns the item that has the same `name` as `namesake`.
fn find_by_name<'a>(items: &'a [Node], namesake: &Node) -> Option<&'a Node> {
    items.iter().find(|item| name(item) == name(namesake))
}

/// Copies the agent's JVM option from the container `original` to `patched`, if `patched` runs `java` and lacks it.
fn restore_jvm_option(original: &Node, patched: &mut Node) {
    let is_option = |argument: &&Node| argument.as_str().and_then(agent_command::jvm_option).is_some();
    let Some(option) = original.items("args").iter().find(is_option) else { return };
    let runs_java = patched.items("command").iter().map(Node::as_str).eq([Some("java")]);
    if !runs_java || loads_agent(patched) {
        return;
    }
    let Some(arguments) = items_mut(patched, "args") else { return };
    arguments.insert(0, option.clone());
}

/// Appends `item` to the existing list `parent[key]`, unless the list has an item with the same `name`.
fn append_if_missing(parent: &mut Node, key: &str, item: &Node) {
    let Some(items) = items_mut(parent, key) else { return };
    if find_by_name(items, item).is_none() {
        items.push(item.clone());
    }
}

/// Returns the `name` field of a container, volume, volume mount or ConfigMap reference.
fn name(node: &Node) -> Option<&str> {
    node.get("name")?.as_str()
}

/// Returns the list `parent[key]`, or `None` if that field is missing or is not a list.
pub(super) fn items_mut<'a>(parent: &'a mut Node, key: &str) -> Option<&'a mut Vec<Node>> {
    match &mut parent.at_mut(&FieldPath::root().key(key))?.value {
        Value::Sequence(items) => Some(items),
        _ => None,
    }
}
