//! The home directory of a container's user. RocketMQ stores its data and logs there by default.

use std::path::Path;

use super::layout;
use super::volume::Mount;
use crate::cluster::Fact;
use crate::k8s::view::{Container, PodSpec};
use crate::rocketmq::Image;
use crate::yaml::{Node, Value};

/// The home directory of the official image's user.
pub(super) const IMAGE_HOME: &str = "/home/rocketmq";
/// The home directory of a container that runs as root (UID 0).
pub(super) const ROOT_HOME: &str = "/root";
/// The UID of the official image's user.
const IMAGE_UID: i64 = 3000;

/// Returns the effective `runAsUser` of a container.
pub(super) fn run_as_user(container: Container<'_>, pod: PodSpec<'_>) -> Option<i64> {
    let uid = |field: Option<&Node>| if let Value::Int(uid) = field?.value { Some(uid) } else { None };
    uid(container.security_context("runAsUser")).or_else(|| uid(pod.security_context("runAsUser")))
}

/// Returns the home directory of a user in an image. `install_dir` is the directory of the RocketMQ installation.
pub(super) fn home_directory(
    uid: Option<i64>,
    image: Option<&Image>,
    install_dir: Option<&str>,
    mounts: &[Mount],
) -> Option<String> {
    let is_official = image.is_some_and(Image::is_official);
    let home = match uid {
        Some(0) => ROOT_HOME,
        None | Some(IMAGE_UID) if is_official => IMAGE_HOME,
        // The JVM sets `user.home` to `?` for a UID that is not in `/etc/passwd`. That path matches no volume mount.
        Some(_) if is_official => "?",
        // For an unofficial image, infer the default user from the mounts, or from an official directory layout.
        None if mounts.iter().any(|mount| Path::new(&mount.path).starts_with(ROOT_HOME)) => ROOT_HOME,
        None if install_dir.is_some_and(layout::is_in_install_directory) => IMAGE_HOME,
        _ => return None,
    };
    Some(home.to_owned())
}

/// Returns the value of the last `-Duser.home` option.
pub(super) fn from_jvm_options<'a>(options: impl Iterator<Item = &'a Fact<String>>) -> Option<&'a str> {
    let (_, home) = options.filter_map(|text| text.rsplit_once("-Duser.home=")).last()?;
    home.split(|ch: char| ch.is_whitespace() || matches!(ch, '"' | '\'')).next()
}
