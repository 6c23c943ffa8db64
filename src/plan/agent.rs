//! Assesses changes to `rmq`'s Java agent: a changed ConfigMap, a new JAR or its options.

use std::collections::BTreeSet;

use serde_json::Value;

use super::collector::EffectCollector;
use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::diff::{Change, positional_arguments};
use super::json::Lookup;
use super::side::label;
use super::verdict::{Verdict, harmful, unknown};
use super::{Effect, Severity};
use crate::cluster::naming::{
    ACL_PROVIDER_JAR, ACL_PROVIDER_VOLUME, AGENT_DIR, AGENT_JAR, AGENT_MAIN_CLASS, AGENT_VOLUME, IMAGE_CHECK_CONTAINER,
    SECOND_AGENT_JAR, SEPARATE_JAR_ANNOTATION, second_agent_config_map,
};
use crate::cluster::{Role, scripts};
use crate::diagnostic::msg;
use crate::discovery::{Image, agent};

/// Returns true for an immutable ConfigMap that holds a JAR of `rmq`'s Java agent or ACL provider.
pub(super) fn is_agent_config_map(object: &Value) -> bool {
    object.at("kind") == "ConfigMap"
        && object.at("immutable") == true
        && object.annotation("rmq.dev/agent-sha256").is_some()
        && [AGENT_JAR, SECOND_AGENT_JAR, ACL_PROVIDER_JAR]
            .iter()
            .any(|jar| object.at("binaryData").field(jar).is_string())
}

/// Assesses the script that forwards to `probe.sh`, which `agent.enabled` adds or removes; `None` for any other file.
pub(super) fn assess_script(pair: &ObjectPair<'_>, file: &str) -> Option<Verdict> {
    if !pair.is_rendered_by_rmq() || !["broker.sh", "proxy.sh"].contains(&file) {
        return None;
    }
    let [old, new] = [&pair.old, &pair.new].map(|resource| resource.value.at("data").field(file).as_str());
    let is_wrapper = old.xor(new).is_some_and(|text| text.starts_with(&format!("exec bash {AGENT_DIR}")));
    (is_wrapper && !pair.new.side.mentions(&format!("/etc/rocketmq/{file}")))
        .then_some(Verdict::Harmless("no Pod runs this script"))
}

/// Assesses a changed field in the Pod spec of a server; `None` if the change is not about `rmq`'s Java agent.
pub(super) fn assess_pod_field(pair: &ObjectPair<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    if !pair.is_rendered_by_rmq() {
        return None;
    }
    if let Some(verdict) = assess_jar_source(pair, path, change) {
        return Some(verdict);
    }

    let is_agent_toggled = || uses_agent(&pair.old) != uses_agent(&pair.new);
    match path {
        ["volumes", name] if name.starts_with(AGENT_VOLUME) && is_agent_toggled() => {
            if change.is_removal() {
                return Some(Verdict::Harmless("the new Pods do not use the agent"));
            }
            assess_volume(pair, change.new)
        }
        ["volumes", name, "configMap", "name"]
        | ["volumes", name, "projected", "sources", _]
        | ["volumes", name, "projected", "sources", _, "configMap", "name"]
            if name.starts_with(AGENT_VOLUME) =>
        {
            let volumes = pair.new.value.pod_spec().items("volumes");
            assess_volume(pair, volumes.iter().find(|volume| volume.at("name") == *name)?)
        }
        ["initContainers", "credentials", "args", "0"] => assess_credentials_script(change),
        [list @ ("containers" | "initContainers"), name, rest @ ..] => {
            let [old, new] = [&pair.old, &pair.new].map(|resource| {
                resource.value.pod_spec().items(list).iter().find(|container| container.at("name") == *name)
            });
            let containers = [old?, new?];
            assess_loaded_agent(containers, rest, change)
                .or_else(|| assess_main_class(pair, containers, rest))
                .or_else(|| assess_option(pair, rest, change))
        }
        _ => None,
    }
}

/// Assesses an update of the credentials script to that of this build.
fn assess_credentials_script(change: &Change<'_>) -> Option<Verdict> {
    let [old, new] = change.values().map(|script| script.unwrap_or_default().replace("$$", "$"));
    let suffix = if old.ends_with(scripts::CONFIG_SECRET) { scripts::CONFIG_SECRET } else { "" };
    let is_update = old.lines().next() == new.lines().next() && new == [scripts::CREDENTIALS, suffix].concat();
    is_update.then_some(Verdict::Harmless("the new script writes the same credentials"))
}

/// Returns true if the Pods load the jars from their image (`agent.inImage`).
pub(super) fn has_jars_in_image(pod_spec: &Value) -> bool {
    image_check(pod_spec).is_some()
}

/// Assesses a move of the jars between ConfigMaps and the image, or a new version of them in the image.
fn assess_jar_source(pair: &ObjectPair<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    let was_in_image = has_jars_in_image(pair.old.value.pod_spec());
    let is_in_image = has_jars_in_image(pair.new.value.pod_spec());
    let is_moved = was_in_image != is_in_image;
    match path {
        ["initContainers", IMAGE_CHECK_CONTAINER] if change.is_removal() => Some(Verdict::Covered),
        ["initContainers", IMAGE_CHECK_CONTAINER]
        | ["initContainers", IMAGE_CHECK_CONTAINER, "image"]
        | ["initContainers", IMAGE_CHECK_CONTAINER, "env", "RMQ_AGENT_VERSION", "value"] => assess_image_check(pair),
        // The version is a hash of the jars, so their hashes change only together with it.
        [
            "initContainers",
            IMAGE_CHECK_CONTAINER,
            "env",
            "RMQ_AGENT_SHA256" | "RMQ_AGENT_2_SHA256" | "RMQ_ACL_SHA256",
            ..,
        ] => (needed_version(&pair.old) != needed_version(&pair.new)).then_some(Verdict::Covered),
        ["initContainers", IMAGE_CHECK_CONTAINER, "args", "0"] => {
            let is_current = change.new.as_str()?.replace("$$", "$") == scripts::IMAGE_CHECK;
            is_current.then_some(Verdict::Harmless("each new Pod checks the jars in its image before RocketMQ starts"))
        }
        ["initContainers", IMAGE_CHECK_CONTAINER, "env", "RMQ_ACL_JAR", "value"] => Some(Verdict::Covered),
        ["volumes", name]
            if is_moved && [AGENT_VOLUME, ACL_PROVIDER_VOLUME].iter().any(|own| name.starts_with(own)) =>
        {
            if change.is_removal() { is_in_image.then_some(Verdict::Covered) } else { assess_volume(pair, change.new) }
        }
        [_, _, "volumeMounts", directory] if is_moved && *directory == AGENT_DIR => {
            (is_in_image || change.is_addition()).then_some(Verdict::Covered)
        }
        _ => None,
    }
}

/// Assesses whether the new image has the jars that the new Pods need. Only its tag can show that.
fn assess_image_check(pair: &ObjectPair<'_>) -> Option<Verdict> {
    let new = Image::from_reference(image_check(pair.new.value.pod_spec())?.text("image")?);
    let old = image_check(pair.old.value.pod_spec()).and_then(|check| check.text("image")).map(Image::from_reference);
    let needed = needed_version(&pair.new)?;
    if !pair.new.components().all(|server| server.image() == Some(&new)) {
        return None;
    }

    let stop = |message| harmful(Severity::Outage, message);
    Some(match new.agent_version() {
        Some(version) if version == needed => Verdict::Harmless("the image tag names this build of the agent"),
        Some(version) => stop(msg!(
            "New Pods cannot start: the image tag names the agent version {}, but they need {}. Build a new image \
             with `rmq images --build-context`",
            version,
            needed
        )),
        None if old.as_ref() == Some(&new) => {
            stop(msg!("New Pods cannot start with the old image: build a new one with `rmq images --build-context`"))
        }
        // A mirror may hold a custom build under the official name.
        None if new.version().is_some_and(|version| new.reference == format!("apache/rocketmq:{version}")) => {
            stop(msg!(
                "New Pods cannot start: the official image has no jars of `rmq`. Build an image with \
             `rmq images --build-context`"
            ))
        }
        None => unknown(msg!(
            "new Pods start only if the image was built with `rmq images --build-context`, but its tag does not end \
             with `-rmq-{}`",
            needed
        )),
    })
}

fn image_check(pod_spec: &Value) -> Option<&Value> {
    pod_spec.items("initContainers").iter().find(|container| container.at("name") == IMAGE_CHECK_CONTAINER)
}

/// Returns the version of the agent that the Pods need in their image.
fn needed_version<'a>(workload: &'a ObjectVersion<'_>) -> Option<&'a str> {
    let variables = image_check(workload.value.pod_spec())?.items("env");
    variables.iter().find(|variable| variable.at("name") == "RMQ_AGENT_VERSION")?.text("value")
}

/// Returns the sources of a projected volume, or else the volume itself.
fn sources(volume: &Value) -> &[Value] {
    match volume.items("projected.sources") {
        [] => std::slice::from_ref(volume),
        sources => sources,
    }
}

/// Assesses a new volume with jars. Returns `None` unless it mounts all files of one build, and nothing else.
fn assess_volume(pair: &ObjectPair<'_>, volume: &Value) -> Option<Verdict> {
    let names = sources(volume)
        .iter()
        .map(|source| source.text("configMap.name").filter(|_| source.items("configMap.items").is_empty()));
    let names: Vec<&str> = names.collect::<Option<_>>()?;
    let second = second_agent_config_map(names.first()?);
    let has_second = [&pair.old, &pair.new].iter().any(|version| version.side.has_object("ConfigMap", &second));
    match names[..] {
        [only] if !has_second && !holds_second_jar(pair, only) => assess_config_map(pair, only),
        [first, other] if other == second => match [assess_config_map(pair, first)?, assess_config_map(pair, other)?] {
            [Verdict::Harmless(_) | Verdict::Covered, verdict] | [verdict, _] => Some(verdict),
        },
        _ => None,
    }
}

fn holds_second_jar(pair: &ObjectPair<'_>, config_map: &str) -> bool {
    let mut objects = pair.new.side.objects_named("ConfigMap", config_map);
    objects.any(|object| object.value().at("binaryData").field(SECOND_AGENT_JAR).is_string())
}

/// Assesses a volume whose new ConfigMap is `config_map`. Returns `None` if that ConfigMap is in the input but is not
/// the agent's.
pub(super) fn assess_config_map(pair: &ObjectPair<'_>, config_map: &str) -> Option<Verdict> {
    let existing = pair.old.side.objects_named("ConfigMap", config_map).next();
    let Some(object) = pair.new.side.objects_named("ConfigMap", config_map).next().or(existing) else {
        if lists_live_config_maps(pair.comparison) {
            // `assess_missing_jars` reports it.
            return Some(Verdict::Covered);
        }
        return Some(unknown(msg!("{} `{}` may have changed, and it is not in the input", "ConfigMap", config_map)));
    };
    is_agent_config_map(&object.value()).then_some(Verdict::Harmless("the new Pods run this build of the agent"))
}

fn lists_live_config_maps(comparison: &Comparison<'_>) -> bool {
    comparison.old.is_live && !comparison.live_objects_omit_kind("ConfigMap")
}

/// Returns true for a live jar ConfigMap that is not pruned with the other manifests (`agent.embed: false`).
pub(super) fn is_applied_separately(old: &ObjectVersion<'_>) -> bool {
    old.side.is_live && is_agent_config_map(&old.value) && old.value.annotation(SEPARATE_JAR_ANNOTATION).is_some()
}

/// Reports each jar ConfigMap that the new Pods mount, and that neither the new manifests nor the cluster has.
pub(super) fn assess_missing_jars(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    if !lists_live_config_maps(comparison) {
        return;
    }
    let prefixes = [AGENT_VOLUME, ACL_PROVIDER_VOLUME];
    let mut missing = BTreeSet::new();
    for object in &comparison.new.objects {
        if object.identity.kind == "ConfigMap" || !prefixes.iter().any(|prefix| object.mentions(prefix)) {
            continue;
        }
        let value = object.value();
        for prefix in prefixes {
            // These volumes follow the user's, which can have the same prefix.
            let mut volumes = value.pod_spec().items("volumes").iter();
            let volume = volumes.rfind(|volume| volume.text("name").is_some_and(|name| name.starts_with(prefix)));
            for name in volume.into_iter().flat_map(sources).filter_map(|source| source.text("configMap.name")) {
                if !comparison.new.has_object("ConfigMap", name) && !comparison.old.has_object("ConfigMap", name) {
                    missing.insert(label("ConfigMap", name));
                }
            }
        }
    }
    for object in missing {
        collector.other_differences += 1;
        let message =
            msg!("New Pods cannot start without this ConfigMap: apply the output of `rmq render --only agent` first");
        collector.record(&object, String::new(), harmful(Severity::Outage, message));
    }
}

/// Assesses a container that starts or stops loading the agent into a controller, or only its classes elsewhere.
/// `containers` is `[old, new]`.
fn assess_loaded_agent(containers: [&Value; 2], path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    let loads = |suffix| {
        containers.map(|it| command_line(it).any(|word| agent::jvm_option(word).is_some() && word.ends_with(suffix)))
    };
    let is_classes_only = loads("=classes").contains(&true);
    let [was_loaded, is_loaded] = loads(if is_classes_only { "=classes" } else { "=controller" });
    let has_option = |container| command_line(container).any(|word| agent::jvm_option(word).is_some());
    match path {
        _ if was_loaded == is_loaded || containers.into_iter().all(has_option) => None,
        ["volumeMounts", directory] if directory.starts_with(AGENT_DIR) => {
            (is_loaded == change.is_addition()).then_some(Verdict::Covered)
        }
        // The config keys and the Deployment that need the classes are assessed separately.
        ["args", option] if agent::jvm_option(option).is_some() && is_classes_only => Some(Verdict::Covered),
        ["args", option] if agent::jvm_option(option).is_some() => Some(if is_loaded {
            Verdict::Harmless("controllers flush each Raft entry before they acknowledge it")
        } else {
            let risk = msg!("a power loss can erase the controllers' latest elections");
            harmful(Severity::Loss, msg!("Without the agent, {} (RMQ417)", risk))
        }),
        _ => None,
    }
}

/// Assesses a server that the agent begins or ceases to start. That shifts every positional argument.
fn assess_main_class(pair: &ObjectPair<'_>, containers: [&Value; 2], path: &[&str]) -> Option<Verdict> {
    let ["args", key] = path else { return None };
    key.parse::<usize>().ok()?;
    let [old, new] = containers.map(|it| positional_arguments(it.items("args")).collect::<Vec<_>>());
    let loads_agent = command_line(containers[1]).any(|word| agent::jvm_option(word).is_some());
    if loads_agent && new.strip_prefix(&[AGENT_MAIN_CLASS]) == Some(&old) {
        if pair.new.component(Role::NameServer).is_none() {
            return Some(Verdict::Covered);
        }
        if !pair.new.value.items("spec.volumeClaimTemplates").is_empty() {
            return Some(Verdict::Harmless("name servers with a volume keep their KV config"));
        }
        let message = msg!("From now on, name servers reject writes to their KV config, which a restart would erase");
        let help = msg!("If you use it, as RocketMQ MQTT does, set `namesrv.persistence.enabled: true`");
        return Some(Effect::new(Severity::Orphaned, message).help(help).into());
    }
    (old.strip_prefix(&[AGENT_MAIN_CLASS]) == Some(&new)).then_some(Verdict::Covered)
}

/// Assesses a changed agent argument whose value `rmq` derives from other settings; `None` for any other argument.
fn assess_option(pair: &ObjectPair<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    match path {
        ["args", "--copy-offsets"] => {
            let [_, new_version] = pair.versions();
            let is_unneeded = new_version.is_some_and(|version| !version.replicas_miss_consumer_offsets());
            (change.is_addition() || is_unneeded)
                .then_some(Verdict::Harmless("replicas still receive consumer offsets"))
        }
        // The agent's JVM option changes together with the coordinator sidecar's `election` flag, which is assessed
        // separately.
        ["args", option] if agent::jvm_option(option).is_some() => {
            let old = change.old.as_str()?.strip_prefix(option)?;
            let new = change.new.as_str()?.strip_prefix(option)?;
            let [old_base, new_base] = [old, new].map(|value| agent::strip_forwarding(value).unwrap_or(value));
            let are_known = [old_base, new_base].iter().all(|base| matches!(*base, "=broker" | "=broker,election"));
            if !are_known || (old_base != new_base && has_election(&pair.old) == has_election(&pair.new)) {
                return None;
            }
            Some(if old != old_base && new == new_base {
                let message =
                    msg!("Forwarding ends: in later restarts, clients with default settings fail for up to 30 s");
                harmful(Severity::Orphaned, message)
            } else {
                Verdict::Covered
            })
        }
        _ => None,
    }
}

/// Returns true if the workload has a coordinator sidecar whose `election` feature is enabled.
fn has_election(resource: &ObjectVersion<'_>) -> bool {
    resource.value.pod_spec().items("containers").iter().any(|container| {
        let Some(mut arguments) = agent::arguments(command_line(container)) else { return false };
        arguments.nth(1).is_some_and(|tasks| !agent::disabled_tasks(tasks).contains(&"election"))
    })
}

/// Returns the `command` of a container, followed by its `args`.
pub(super) fn command_line(container: &Value) -> impl Iterator<Item = &str> {
    container.items("command").iter().chain(container.items("args")).filter_map(Value::as_str)
}

/// Returns the init containers and the other containers of a Pod spec.
pub(super) fn containers(pod_spec: &Value) -> impl Iterator<Item = &Value> {
    pod_spec.items("initContainers").iter().chain(pod_spec.items("containers"))
}

/// Returns true if a container of the workload mounts the agent, or runs it from the image.
pub(super) fn uses_agent(workload: &ObjectVersion<'_>) -> bool {
    containers(workload.value.pod_spec()).any(|container| {
        let mounts = container.items("volumeMounts").iter().filter_map(|mount| mount.text("mountPath"));
        mounts.chain(command_line(container)).any(|text| text.contains(AGENT_DIR))
    })
}
