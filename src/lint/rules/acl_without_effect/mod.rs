//! An ACL configuration that does not restrict access.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::acl::mounted_acl_file;
use crate::lint::shared::harmful_setting::HarmfulSetting;
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 703, name: "acl-without-effect" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_acl_disabled), Check::Setting(&ACL_ENABLE_REMOVED)],
    suppresses: &[],
};

/// The whitelist patterns that match every address.
const WILDCARD_ADDRESSES: [&str; 3] = ["*", "*.*.*.*", "*:*:*:*:*:*:*:*"];

/// Matches `aclEnable=true` on RocketMQ 5.3.3 or later, which ignores the key.
const ACL_ENABLE_REMOVED: HarmfulSetting = HarmfulSetting {
    pattern: "aclEnable=true",
    is_harmful: |file| file.version.is_some_and(|version| !version.reads_acl_file()),
    severity: Severity::Error,
    code: CODE,
    message: "`aclEnable` is ignored since RocketMQ 5.3.3: this broker accepts unauthenticated clients",
    help: "use ACL 2.0: set `authenticationEnabled`, `authorizationEnabled` and their providers",
};

/// Detects a mounted ACL file without `aclEnable`. An explicit `aclEnable=false` is deliberate, and is not reported.
fn check_acl_disabled(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let is_acl_unset = server.config.lacks_key("aclEnable") && server.config.lacks_key("authenticationEnabled");
    if !is_acl_unset {
        return None;
    }
    let mount = server.container.mounts.iter().find(|mount| mount.path.contains("plain_acl"))?;
    let file = mounted_acl_file(context, server)?;
    let message =
        msg!("`aclEnable` is not set, so `{}` is ignored: this broker accepts unauthenticated clients", file.key);
    let help = if server.version().is_none_or(Version::reads_acl_file) {
        "add `aclEnable=true` to the broker's config file"
    } else {
        "use ACL 2.0: set `authenticationEnabled`, `authorizationEnabled` and their providers"
    };
    Some(Diagnostic::warning(CODE, message).at(mount.location).help(help))
}

/// Reports a wildcard in `globalWhiteRemoteAddresses`. Called by the `acl-file-unreadable` rule, which parses the file.
pub(super) fn check_global_whitelist(address: &str) -> Option<Diagnostic> {
    WILDCARD_ADDRESSES.contains(&address).then(|| {
        let message =
            msg!("`{}` whitelists every address: any client can produce and consume without credentials", address);
        Diagnostic::error(CODE, message).help("remove it, and list only clients that must connect without credentials")
    })
}

/// Reports a wildcard in the `whiteRemoteAddress` of one ACL user. Called by the `acl-file-unreadable` rule.
pub(super) fn check_user_whitelist(user: &str, address: &str) -> Option<Diagnostic> {
    WILDCARD_ADDRESSES.contains(&address).then(|| {
        let message =
            msg!("`whiteRemoteAddress` matches every address: any client can act as `{}` without a password", user);
        Diagnostic::error(CODE, message).help("leave `whiteRemoteAddress` empty")
    })
}
