//! Locates the RocketMQ installation in a container. Official images and their mirrors all use the same directory.

use super::Image;
use super::variables::launch_strings;
use super::volume::Mount;
use crate::k8s::view::Container;

/// The installation directory in official images, without the version suffix.
const INSTALL_PREFIX: &str = "/home/rocketmq/rocketmq-";
/// The placeholder that replaces the version if the tag of an official image contains no version.
const UNKNOWN_VERSION: &str = "?";

/// Returns the installation directory, if the image or the manifest reveals it.
pub(super) fn install_directory(container: Container<'_>, mounts: &[Mount], image: Option<&Image>) -> Option<String> {
    let official_image = image.filter(|image| image.is_official());
    if let Some(version) = official_image.and_then(Image::version) {
        return Some(version.image_home());
    }
    let mount_paths = mounts.iter().map(|mount| mount.path.as_str());
    let mentioned = launch_strings(container.node()).chain(mount_paths).find_map(find_install_directory);
    match mentioned {
        None if official_image.is_some() => Some(format!("{INSTALL_PREFIX}{UNKNOWN_VERSION}")),
        _ => mentioned,
    }
}

/// Returns the installation directory that a string mentions.
fn find_install_directory(text: &str) -> Option<String> {
    let (_, rest) = text.split_once(INSTALL_PREFIX)?;
    let end = rest.find(|c: char| !(c.is_ascii_alphanumeric() || ".-_".contains(c))).unwrap_or(rest.len());
    Some(format!("{INSTALL_PREFIX}{}", rest.get(..end)?))
}

/// Returns true for a path inside the installation directory of an official image.
pub(super) fn is_in_install_directory(path: &str) -> bool {
    path.starts_with(INSTALL_PREFIX)
}

/// Returns true for the default `broker.conf` in the official images.
pub(super) fn is_default_broker_conf(path: &str) -> bool {
    let file = path.strip_prefix(INSTALL_PREFIX).and_then(|rest| rest.split_once('/'));
    file.is_some_and(|(_, file)| file == "conf/broker.conf")
}

/// Returns true if the relative `path` could point into `mount_path`. Used if the working directory is unknown.
pub(super) fn may_match_mount(mount_path: &str, path: &str) -> bool {
    let path_suffix = path.trim_start_matches(['.', '/']);
    let directory = path_suffix.rsplit_once('/').map(|(directory, _)| directory);
    let mount_ends_with = |suffix: &str| mount_path.strip_suffix(suffix).is_some_and(|rest| rest.ends_with('/'));
    // The mount can be the file itself or its directory. A bare file name can be in any mount.
    mount_ends_with(path_suffix) || directory.is_none_or(mount_ends_with)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_the_default_broker_conf_and_the_install_directory() {
        for (path, want) in [
            ("/home/rocketmq/rocketmq-5.3.0/conf/broker.conf", true),
            ("/home/rocketmq/rocketmq-5.3.0/conf/2m-2s-sync/broker-a.properties", false),
            ("/home/rocketmq/conf/broker.conf", false),
            ("/config/broker.conf", false),
        ] {
            assert_eq!(is_default_broker_conf(path), want, "{path}");
        }
        assert_eq!(
            find_install_directory("cd /home/rocketmq/rocketmq-4.9.4/bin; ls").as_deref(),
            Some("/home/rocketmq/rocketmq-4.9.4")
        );
    }

    #[test]
    fn a_relative_path_can_match_a_mount_with_the_same_suffix() {
        for (mount_path, path, want) in [
            ("/opt/rocketmq/conf/broker.conf", "../conf/broker.conf", true),
            ("/opt/rocketmq/conf", "../conf/broker.conf", true),
            ("/config", "../conf/broker.conf", false),
            ("/config/broker.conf", "../conf/broker.conf", false),
            // A bare file name can be in any directory.
            ("/anywhere", "broker.conf", true),
        ] {
            assert_eq!(may_match_mount(mount_path, path), want, "{mount_path} {path}");
        }
    }
}
