//! Formats the images of a cluster as a table, or as commands that mirror them to a private registry.

use super::addresses::format_table;
use super::translator::Translator;
use crate::cluster::image_reference::{Reference, mirrored};
use crate::macros::string_enum;
use crate::pipeline::ImageUse;
use crate::render::shell_quote;
use crate::yaml::write;

string_enum! {
    /// The program that copies images.
    CopyTool {
        /// `skopeo copy`: from registry to registry, without a container engine.
        Skopeo = "skopeo",
        /// `nerdctl pull`, `tag` and `push`.
        Nerdctl = "nerdctl",
        /// `ctr images pull`, `tag` and `push`.
        Ctr = "ctr",
    }
}

/// Returns a table with one row per image: its reference, its type (tag or digest), and the components that use it.
pub fn table(images: &[ImageUse], translator: Translator) -> String {
    let translate_text = |english: &str| translator.translate_text(english);
    let row = |image: &ImageUse| {
        let kind = translate_text(if is_pinned(&image.reference) { "digest" } else { "tag" });
        // Pad to the length of `digest`, so the column has the same width even if all images use tags.
        [image.reference.clone(), format!("{kind:6}"), image.used_by.join(", ")]
    };
    format_table(["IMAGE", "TYPE", "USED BY"].map(translate_text), images.iter().map(row))
}

/// Returns a hint on how to pin a mutable tag; `None` if all images are pinned by digest.
pub fn pin_hint(images: &[ImageUse]) -> Option<String> {
    let unpinned = images.iter().find(|image| !is_pinned(&image.reference))?;
    let tag = Reference::parse(&unpinned.reference)?.tag?;
    Some(format!(
        "Tags are mutable: the repository owner can point one to another image. To pin an image, append its \
         digest:\n  image:\n    tag: {tag}@sha256:DIGEST    # skopeo inspect --format '{{{{.Digest}}}}' docker://{}\n",
        unpinned.reference
    ))
}

/// Returns shell commands that copy every image to `registry`, which defaults to the registry in the values.
///
/// Images whose source and target are the same are skipped.
pub fn script(images: &[ImageUse], tool: CopyTool, registry: Option<&str>) -> String {
    let mut lines: Vec<String> = images.iter().filter_map(|image| copy_commands(image, tool, registry)).collect();
    lines.dedup();
    lines.concat()
}

/// Returns the commands that copy one image, or `None` if its source and target are the same.
fn copy_commands(image: &ImageUse, tool: CopyTool, registry: Option<&str>) -> Option<String> {
    let source = &image.source_reference;
    let target = registry.map_or_else(|| image.reference.clone(), |registry| mirrored(registry, source));
    let Some((from, to)) = Reference::parse(source).zip(Reference::parse(&target)) else {
        return Some(format!("# cannot copy {}: invalid image reference\n", write::scalar(source)));
    };
    let push_to = push_reference(&to);
    if push_reference(&from) == push_to {
        return None;
    }
    let pull_from = pull_reference(&from);
    Some(match tool {
        CopyTool::Skopeo => skopeo_command(&pull_from, &push_to),
        CopyTool::Nerdctl => {
            pull_tag_push("nerdctl", "pull --all-platforms", "push --all-platforms", &pull_from, &push_to)
        }
        CopyTool::Ctr => pull_tag_push("ctr", "images pull --all-platforms", "images push", &pull_from, &push_to),
    })
}

/// Returns the `skopeo copy` command.
///
/// A reference must not have both a tag and a digest, because skopeo rejects that form.
/// With `--preserve-digests`, skopeo fails instead of changing the image.
fn skopeo_command(from: &str, to: &str) -> String {
    let source = shell_quote(&format!("docker://{from}"));
    let target = shell_quote(&format!("docker://{to}"));
    format!("skopeo copy --all --preserve-digests {source} {target}\n")
}

/// Returns the commands that copy the image `from` to `to`. `pull` and `push` are subcommands of the `engine` program.
fn pull_tag_push(engine: &str, pull: &str, push: &str, from: &str, to: &str) -> String {
    let (source, target) = (shell_quote(from), shell_quote(to));
    let tag = if engine == "ctr" { "images tag" } else { "tag" };
    format!("{engine} {pull} {source}\n{engine} {tag} {source} {target}\n{engine} {push} {target}\n")
}

fn is_pinned(reference: &str) -> bool {
    reference.contains('@')
}

/// Returns the reference to pull, by digest if the image has one. It names the registry, because `ctr` requires that.
fn pull_reference(image: &Reference<'_>) -> String {
    match image.digest {
        Some(digest) => format!("{}@{digest}", image.repository()),
        None => push_reference(image),
    }
}

/// Returns the reference to push, which must have a tag. If the image has only a digest, the digest becomes the tag.
fn push_reference(image: &Reference<'_>) -> String {
    let digest = image.digest.map(|digest| digest.replace(':', "-"));
    let tag = image.tag.map(str::to_owned).or(digest).unwrap_or_else(|| "latest".to_owned());
    format!("{}:{tag}", image.repository())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn image(reference: &str, source: &str) -> ImageUse {
        ImageUse { reference: reference.into(), source_reference: source.into(), used_by: vec!["broker".into()] }
    }

    #[test]
    fn the_table_shows_which_images_are_pinned() {
        let images = [image("apache/rocketmq:4.9.7", "apache/rocketmq:4.9.7"), image("a@sha256:0", "a@sha256:0")];
        insta::assert_snapshot!(table(&images, Translator::ENGLISH), @r"
        IMAGE                  TYPE    USED BY
        apache/rocketmq:4.9.7  tag     broker
        a@sha256:0             digest  broker
        ");
        assert!(pin_hint(&images).is_some() && pin_hint(&images[1..]).is_none());
    }

    #[test]
    fn images_are_copied_by_digest_to_a_tag() {
        let digest = "0a".repeat(32);
        let pinned = ["apache/rocketmq:4.9.7@sha256:", "quay.io/a/b@sha256:"]
            .map(|name| image("x", &(name.to_owned() + &digest)));
        let script = script(&pinned, CopyTool::Skopeo, Some("mirror.example:5000/"));
        insta::assert_snapshot!(script.replace(&digest, "HEX"), @r"
        skopeo copy --all --preserve-digests docker://docker.io/apache/rocketmq@sha256:HEX docker://mirror.example:5000/apache/rocketmq:4.9.7
        skopeo copy --all --preserve-digests docker://quay.io/a/b@sha256:HEX docker://mirror.example:5000/a/b:sha256-HEX
        ");
    }

    #[test]
    fn ctr_and_nerdctl_scripts_pull_tag_and_push() {
        let images = [image("mirror.example/apache/rocketmq:4.9.7", "apache/rocketmq:4.9.7")];
        insta::assert_snapshot!(script(&images, CopyTool::Ctr, None), @r"
        ctr images pull --all-platforms docker.io/apache/rocketmq:4.9.7
        ctr images tag docker.io/apache/rocketmq:4.9.7 mirror.example/apache/rocketmq:4.9.7
        ctr images push mirror.example/apache/rocketmq:4.9.7
        ");
        assert!(
            script(&images, CopyTool::Nerdctl, Some("r.io")).starts_with("nerdctl pull --all-platforms docker.io/")
        );
    }

    #[test]
    fn image_already_in_target_registry_is_skipped() {
        assert_eq!(script(&[image("busybox", "docker.io/library/busybox")], CopyTool::Skopeo, None), "");
    }
}
