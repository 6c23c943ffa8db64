//! Assesses a changed image: mirrors, upgrades and downgrades.

use serde_json::Value;

use super::Context;
use super::container::Container;
use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::discovery::Image;
use crate::plan::comparison::ObjectVersion;
use crate::plan::diff::Change;
use crate::plan::json::Lookup;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, reported_elsewhere_if, unknown};
use crate::plan::{Effect, Severity};
use crate::rocketmq::{Version, keys};

/// Assesses a changed `image` of a container: another repository, another registry, an upgrade or a downgrade.
pub(super) fn assess_change(context: &Context<'_>, container: &Container<'_>) -> Verdict {
    let [Some(old), Some(new)] =
        [container.old, container.new].map(|spec| spec.text("image").map(Image::from_reference))
    else {
        return NOT_ASSESSED;
    };
    let pair = context.pair;
    let Some(server) = container.server else {
        // If a sidecar or init container runs the server's image, the server's container reports the change.
        let is_shared = |resource: &ObjectVersion<'_>, image: &Image| {
            resource.components().any(|component| component.image() == Some(image))
        };
        return reported_elsewhere_if(is_shared(&pair.old, &old) && is_shared(&pair.new, &new));
    };
    if !is_same_repository(&old, &new) || tag_variant(&old) != tag_variant(&new) {
        return unknown(msg!("this is a different image, whose contents are unknown"));
    }
    if old.tag == new.tag && digest(&old) == digest(&new) {
        return Verdict::Harmless("the same image comes from another registry, provided that it can be pulled");
    }
    let (Some(old_version), Some(new_version)) = (old.version(), new.version()) else {
        return unknown(msg!("the image tag contains no RocketMQ version"));
    };
    assess_version_change(container, server.role == Role::Broker, old_version, new_version)
}

/// Assesses a server whose image changes its tag or digest, but not its repository. The versions may be equal.
fn assess_version_change(container: &Container<'_>, is_broker: bool, old: Version, new: Version) -> Verdict {
    if is_broker && old.is_v5() && !new.is_v5() {
        let message = msg!(
            "Brokers are downgraded from {} to {} on the same store: pending timer messages are never delivered",
            old,
            new
        );
        return Effect::new(Severity::Unreadable, message)
            .help(msg!("RocketMQ does not guarantee that older versions can read newer data"))
            .with_guide("move.md")
            .into();
    }
    if old != new && container.new.to_string().contains(&install_directory(old)) {
        return unknown(msg!(
            "the container still uses the directory `{}`, which the new image does not have",
            install_directory(old)
        ));
    }
    let series = |version: Version| (version.major, version.minor);
    let has_key_list = keys::for_version(new).table().is_some_and(|table| series(table.version()) == series(new));
    if !has_key_list {
        return unknown(msg!("RocketMQ {} is unknown to `rmq`", new));
    }
    if series(new) < series(old) {
        return unknown(msg!(
            "this is a downgrade, and RocketMQ does not guarantee that older versions can read newer data"
        ));
    }
    if is_broker && new.major > old.major {
        return unknown(msg!("an in-place upgrade to a new major version is not tested; see docs/guides/move.md"));
    }
    if new.newer_than_known().is_some() {
        return Verdict::Harmless(
            "the patch release is assumed to be compatible, provided that the image can be pulled",
        );
    }
    Verdict::Harmless("the versions are compatible, provided that the image can be pulled")
}

/// Returns true if the two repositories differ at most in their registry, or in a prefix that a mirror adds. In
/// `REGISTRY/apache/rocketmq`, the organization is `apache`; a segment with `.` or `:` is a registry.
fn is_same_repository(old: &Image, new: &Image) -> bool {
    let organization = |image: &Image| {
        let path = image.reference.split('@').next().unwrap_or(&image.reference);
        path.rsplit('/').nth(1).filter(|segment| !segment.contains(['.', ':'])).map(str::to_owned)
    };
    old.name == new.name && (organization(old) == organization(new) || (old.is_official() && new.is_official()))
}

/// Returns what follows the version in a tag, such as `alpine`; `None` if the tag has no version or no suffix.
fn tag_variant(image: &Image) -> Option<&str> {
    image.version()?;
    let (_version, variant) = image.base_tag()?.split_once('-')?;
    Some(variant)
}

fn digest(image: &Image) -> Option<&str> {
    image.reference.split_once('@').map(|(_, digest)| digest)
}

/// Returns RocketMQ's installation directory in the official image.
fn install_directory(version: Version) -> String {
    format!("rocketmq-{version}")
}

/// Returns true if a change only updates the version in the image's install path (`rocketmq-VERSION`).
pub(super) fn is_versioned_path_change(
    context: &Context<'_>,
    path: &[&str],
    change: &Change<'_>,
    container: &Container<'_>,
) -> bool {
    let [Some(old), Some(new)] = context.pair.versions() else { return false };
    if old == new {
        return false;
    }
    let with_version_replaced =
        |value: &Value, from, to| value.to_string().replace(&install_directory(from), &install_directory(to));
    let has_mount = |container_spec: &Value, mount: String| {
        container_spec.items("volumeMounts").iter().map(ToString::to_string).any(|other| other == mount)
    };
    match path {
        // Mounts are keyed by their path, so a moved mount is one removal and one addition.
        ["volumeMounts", _] if change.is_removal() => {
            has_mount(container.new, with_version_replaced(change.old, old, new))
        }
        ["volumeMounts", _] => has_mount(container.old, with_version_replaced(change.new, new, old)),
        _ => change.old.as_str().is_some_and(|text| {
            change.new.as_str() == Some(&text.replace(&install_directory(old), &install_directory(new)))
        }),
    }
}
