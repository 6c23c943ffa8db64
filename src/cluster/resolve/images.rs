//! Resolves image references: the tag and the registry.

use super::ResolveInput;
use crate::cluster::{Fact, Image, image_reference};
use crate::diagnostic::{Diagnostic, Edit, code, msg};
use crate::rocketmq::{self, Version};

/// Reports an image tag that contradicts `version`. The RocketMQ directory in the image is named after the version, so
/// a mismatch makes the class path wrong, unless `image.home` names that directory.
pub(super) fn check_tag_version(input: &ResolveInput<'_>, version: &Fact<Version>) -> Option<Diagnostic> {
    let image = &input.values.image;
    let tag_version = rocketmq::Image::from_reference(&format!("{}:{}", image.repository, image.tag)).version()?;
    if tag_version == version.value || !image.home.is_empty() {
        return None;
    }
    let message = msg!("`image.tag` specifies RocketMQ {}, but `version` is {}", tag_version, version.value);
    let error = input
        .field_fact("image.tag", ())
        .error(code::CONTRADICTION, message)
        .label(version.location, "`version` is set here");
    Some(error.help(msg!(
        "set `{}`, or set `image.home` if the image has RocketMQ in another directory",
        Edit::set("version", tag_version)
    )))
}

/// Resolves the RocketMQ image. `image.tag` may be a tag or a digest, and defaults to the RocketMQ version.
pub(super) fn image(input: &ResolveInput<'_>, version: &Fact<Version>) -> Image {
    let image = &input.values.image;
    let origin = match image.tag.as_str() {
        "" => format!("{}:{}", image.repository, version.value),
        digest if digest.starts_with("sha256:") => format!("{}@{digest}", image.repository),
        tag => format!("{}:{tag}", image.repository),
    };
    Image {
        reference: mirrored_reference(input, &origin),
        origin,
        home: if image.home.is_empty() { version.image_home() } else { image.home.clone() },
        pull_policy: image.pull_policy.as_str().to_owned(),
        pull_secrets: image.pull_secrets.clone(),
    }
}

/// Returns the reference to pull, which uses the mirror registry if one is set.
pub(super) fn mirrored_reference(input: &ResolveInput<'_>, reference: &str) -> String {
    image_reference::mirrored(&input.values.image.registry, reference)
}
