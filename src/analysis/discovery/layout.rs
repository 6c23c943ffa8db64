//! Where RocketMQ is installed in a container: official images, and copies of them under any name, have it in one place.

use std::path::Path;

use super::Image;
use super::container::texts;
use super::store;
use super::volume::Mount;
use crate::rocketmq::Version;
use crate::yaml::Node;

/// Where official images have RocketMQ, up to its version.
const INSTALLED: &str = "/home/rocketmq/rocketmq-";
/// The home of the user of these images.
const HOME: &str = "/home/rocketmq";
/// Stands for the version of an official image whose tag names none.
const SOME_VERSION: &str = "?";

/// Returns the folder in which RocketMQ is installed, as far as the image and the manifest tell.
pub(super) fn installed(container: &Node, mounts: &[Mount], image: Option<&Image>) -> Option<String> {
    let is_official = image.is_some_and(Image::is_official);
    let known = image.filter(|_| is_official).and_then(Image::version).map(Version::image_home);
    let told = || texts(container).chain(mounts.iter().map(|mount| mount.path.as_str())).find_map(named);
    known.or_else(told).or_else(|| is_official.then(|| format!("{INSTALLED}{SOME_VERSION}")))
}

/// Returns the folder of an installation that a text names.
fn named(text: &str) -> Option<String> {
    let (_, rest) = text.split_once(INSTALLED)?;
    let end = rest.find(|c: char| !(c.is_ascii_alphanumeric() || ".-_".contains(c))).unwrap_or(rest.len());
    Some(format!("{INSTALLED}{}", rest.get(..end)?))
}

/// Returns the home of the user in an image of somebody: that of root where somebody mounts something below it, and in a
/// copy of an official image that of its user.
pub(super) fn home(
    installed: Option<&str>,
    container: &Node,
    mounts: &[Mount],
    pod_user: Option<i64>,
) -> Option<String> {
    if store::user(container).or(pod_user).is_some() {
        return None;
    }
    let is_of_root = mounts.iter().any(|mount| Path::new(&mount.path).starts_with(store::ROOT_HOME));
    let is_copy = installed.is_some_and(|folder| folder.starts_with(INSTALLED));
    if is_of_root { Some(store::ROOT_HOME.to_owned()) } else { is_copy.then(|| HOME.to_owned()) }
}

/// Returns true for a path in the folder where official images have RocketMQ.
pub(super) fn is_installed(path: &str) -> bool {
    path.starts_with(INSTALLED)
}

/// Returns true for the `broker.conf` that official images bring.
pub(super) fn is_shipped(path: &str) -> bool {
    let file = path.strip_prefix(INSTALLED).and_then(|rest| rest.split_once('/'));
    file.is_some_and(|(_, file)| file == "conf/broker.conf")
}

/// Returns true when a relative path can mean what is mounted at another one, whatever the working directory is.
pub(super) fn ends_alike(mounted: &str, path: &str) -> bool {
    let end = path.trim_start_matches(['.', '/']);
    let folder = end.rsplit_once('/').map(|(folder, _)| folder);
    let ends = |end: &str| mounted.strip_suffix(end).is_some_and(|rest| rest.ends_with('/'));
    ends(end) || folder.is_none_or(ends)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_stands_in_the_folder_of_the_installation_is_shipped() {
        for (path, want) in [
            ("/home/rocketmq/rocketmq-5.3.0/conf/broker.conf", true),
            ("/home/rocketmq/rocketmq-5.3.0/conf/2m-2s-sync/broker-a.properties", false),
            ("/home/rocketmq/conf/broker.conf", false),
            ("/config/broker.conf", false),
        ] {
            assert_eq!(is_shipped(path), want, "{path}");
        }
        assert_eq!(named("cd /home/rocketmq/rocketmq-4.9.4/bin; ls").as_deref(), Some("/home/rocketmq/rocketmq-4.9.4"));
    }

    #[test]
    fn a_relative_path_can_mean_a_mount_with_the_same_end() {
        for (mounted, path, want) in [
            ("/opt/rocketmq/conf/broker.conf", "../conf/broker.conf", true),
            ("/opt/rocketmq/conf", "../conf/broker.conf", true),
            ("/config", "../conf/broker.conf", false),
            ("/config/broker.conf", "../conf/broker.conf", false),
            ("/anywhere", "broker.conf", true),
        ] {
            assert_eq!(ends_alike(mounted, path), want, "{mounted} {path}");
        }
    }
}
