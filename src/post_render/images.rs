//! `images`: rewrites every image to a mirror registry, pins it by digest, and adds pull Secrets.

use super::{Config, Context, Effect, Pass, Steps, Trigger};
use crate::cluster::image_reference::{Reference, mirrored, strip_registry};
use crate::diagnostic::msg;
use crate::k8s::documents::Object;
use crate::k8s::view::{PodSpec, WorkloadKind};
use crate::yaml::{FieldPath, Node, mapping, write};

pub(super) const PASS: Pass = Pass {
    name: "images",
    // The pass applies to every document that contains the word `containers`.
    trigger: Trigger::Configured(is_enabled, "containers"),
    run: rewrite_pod_images,
};

/// The placeholder image that Istio's injector replaces.
const ISTIO_PLACEHOLDER_IMAGE: &str = "auto";

fn is_enabled(config: &Config) -> bool {
    let images = &config.images;
    !images.registry.is_empty() || !images.pull_secrets.is_empty() || !images.digests.is_empty()
}

/// Rewrites the image references in an object's Pod spec, and adds the configured pull Secrets.
fn rewrite_pod_images(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let Some((path, spec)) = PodSpec::find(object.node) else { return };
    let kind = WorkloadKind::from_name(&object.identity.kind);
    let effect = image_change_effect(kind);
    for (image_path, image) in image_references(&path, spec) {
        match rewrite_image(context.config, image) {
            Ok(rewritten) if rewritten != image => steps.set(image_path, rewritten, effect),
            Ok(_) => {}
            Err(reason) => steps.skip(msg!("`{}` remains `{}`: {}", image_path, write::scalar(image), reason)),
        }
    }
    // On an existing Pod, only the images are mutable.
    let pull_secrets_effect = if kind == Some(WorkloadKind::Pod) { Effect::Immutable } else { effect };
    add_pull_secrets(context.config, &path, spec, pull_secrets_effect, steps);
}

/// Returns a text that differs whenever this pass gives a rendered Job another Pod spec.
pub(super) fn preview(config: &Config, job: &str) -> String {
    let mut text = String::new();
    for line in job.lines() {
        let image = line.trim_start().strip_prefix("image: ");
        match image.and_then(|image| rewrite_image(config, image.trim_matches('"')).ok()) {
            Some(image) => text.extend(["image: ", &write::scalar(&image), "\n"]),
            None => text.extend([line, "\n"]),
        }
    }
    text + &config.images.pull_secrets.join("\n")
}

/// Returns the image references of all containers and image volumes, each with its path.
fn image_references<'a>(path: &FieldPath, spec: PodSpec<'a>) -> Vec<(FieldPath, &'a str)> {
    let mut references = Vec::new();
    for (container_path, container) in spec.containers_with_paths(path) {
        if let Some(image) = container.image() {
            references.push((container_path.key("image"), image));
        }
    }
    for (index, volume) in spec.volumes().enumerate() {
        let field = volume.node().get_path(&["image", "reference"]);
        if let Some(reference) = field.and_then(Node::as_str) {
            references.push((path.clone().key("volumes").index(index).key("image").key("reference"), reference));
        }
    }
    references
}

/// Returns the effect of a new image. A Job's template is immutable, and a `ReplicaSet` does not replace running Pods.
fn image_change_effect(kind: Option<WorkloadKind>) -> Effect {
    use WorkloadKind::{CronJob, Job, PodTemplate, ReplicaSet, ReplicationController};
    match kind {
        Some(Job) => Effect::Immutable,
        Some(CronJob | PodTemplate | ReplicaSet | ReplicationController) => Effect::None,
        _ => Effect::RollingRestart,
    }
}

/// Returns the image reference with the mirror registry and the configured digest, or the reason to leave it unchanged.
/// The rewrite is idempotent.
fn rewrite_image(config: &Config, image: &str) -> Result<String, &'static str> {
    let registry = config.images.registry.trim_end_matches('/');
    if !registry.is_empty() && (image == ISTIO_PLACEHOLDER_IMAGE || Reference::parse(image).is_none()) {
        return Err("the image is a placeholder; set the mirror registry in the tool that replaces it");
    }
    let (name, pinned) = image.split_once('@').map_or((image, None), |(name, digest)| (name, Some(digest)));
    let mirrored_name = mirrored(registry, name);
    let digest_without_mirror = || strip_registry(registry, name).and_then(|original| config.images.digest(original));
    let configured = config.images.digest(name).or_else(digest_without_mirror);
    match (configured, pinned) {
        (Some(configured), Some(pinned)) if configured != pinned => {
            Err("the image is pinned to a digest that differs from the configured one")
        }
        (Some(digest), _) | (None, Some(digest)) => Ok(format!("{mirrored_name}@{digest}")),
        (None, None) => Ok(mirrored_name),
    }
}

fn add_pull_secrets(config: &Config, path: &FieldPath, spec: PodSpec<'_>, effect: Effect, steps: &mut Steps) {
    let field = path.clone().key("imagePullSecrets");
    let existing = spec.items("imagePullSecrets");
    let is_present =
        |name: &&String| existing.iter().any(|entry| entry.get("name").and_then(Node::as_str) == Some(name));
    let missing = config.images.pull_secrets.iter().filter(|name| !is_present(name));
    for (offset, name) in missing.enumerate() {
        steps.set(field.clone().index(existing.len() + offset), mapping([("name", name.as_str().into())]), effect);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::post_render::config::Images;

    #[test]
    fn references_are_mirrored_and_pinned_by_digest() {
        let digest = format!("sha256:{}", "a".repeat(64));
        let images = Images {
            registry: "mirror.local:5000/hub".to_owned(),
            pull_secrets: Vec::new(),
            digests: [("apache/rocketmq:4.9.7".to_owned(), digest.clone())].into(),
        };
        let config = Config { images, ..Config::default() };
        for (image, want) in [
            ("nginx", Ok("mirror.local:5000/hub/nginx".to_owned())),
            ("quay.io/a/b:1", Ok("mirror.local:5000/hub/a/b:1".to_owned())),
            ("localhost/a", Ok("mirror.local:5000/hub/a".to_owned())),
            ("mirror.local:5000/hub/a:1", Ok("mirror.local:5000/hub/a:1".to_owned())),
            ("apache/rocketmq:4.9.7", Ok(format!("mirror.local:5000/hub/apache/rocketmq:4.9.7@{digest}"))),
            (
                "mirror.local:5000/hub/apache/rocketmq:4.9.7",
                Ok(format!("mirror.local:5000/hub/apache/rocketmq:4.9.7@{digest}")),
            ),
        ] {
            assert_eq!(rewrite_image(&config, image), want, "{image}");
        }
        let rewritten = rewrite_image(&config, "apache/rocketmq:4.9.7").unwrap();
        assert_eq!(rewrite_image(&config, &rewritten), Ok(rewritten.clone()), "twice");
        for placeholder in ["auto", "", " ", "$(IMAGE)", "${REGISTRY}/a:1", "{{ image }}", "PLACEHOLDER", "ko://a.b/c"]
        {
            assert!(rewrite_image(&config, placeholder).is_err(), "{placeholder:?}");
        }
        let conflicting_digest = format!("apache/rocketmq:4.9.7@sha256:{}", "b".repeat(64));
        assert!(rewrite_image(&config, &conflicting_digest).is_err());
    }
}
