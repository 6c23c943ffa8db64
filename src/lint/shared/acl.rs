//! The ACL file `plain_acl.yml` of a broker.

use crate::discovery::ConfigText;
use crate::lint::context::LintContext;
use crate::lint::server::Server;
use crate::rocketmq::Version;

/// Returns true if `aclEnable` is on and the broker's version, if known, still supports it.
pub(crate) fn reads_acl_file(server: &Server<'_>) -> bool {
    server.config.is_on("aclEnable") && server.version().is_none_or(Version::reads_acl_file)
}

/// Returns the `plain_acl` file among the `ConfigMap` entries that the server mounts, at any path.
pub(crate) fn mounted_acl_file<'s>(context: &LintContext<'s>, server: &Server<'_>) -> Option<&'s ConfigText> {
    context.inventory.files_in(server.component)?.into_iter().find(|file| file.key.contains("plain_acl"))
}

/// Returns true if a mount hides the ACL file in the image's `conf` directory.
pub(crate) fn replaces_acl_file(mount_path: &str, conf_directory: &str) -> bool {
    mount_path.strip_prefix(conf_directory).is_some_and(|file| matches!(file, "" | "/") || file.contains("acl"))
}
