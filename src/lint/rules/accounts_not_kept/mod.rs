//! ACL 2.0 without a metadata provider, which stores the users and their permissions.

use super::{Check, Rule};
use crate::diagnostic::{Code, Severity};
use crate::lint::shared::harmful_setting::{HarmfulSetting, version_may_be_at_least};
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 704, name: "accounts-not-kept" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[Check::Setting(&NO_AUTHENTICATION_PROVIDER), Check::Setting(&NO_AUTHORIZATION_PROVIDER)],
    suppresses: &[],
};

/// The first RocketMQ version with ACL 2.0.
const ACL_2_SINCE: Version = Version::new(5, 3, 0);

/// Matches ACL 2.0 authentication without a provider that stores the users.
const NO_AUTHENTICATION_PROVIDER: HarmfulSetting = HarmfulSetting {
    pattern: "authenticationEnabled=true",
    is_harmful: |file| version_may_be_at_least(file, ACL_2_SINCE) && file.lacks_key("authenticationMetadataProvider"),
    severity: Severity::Error,
    code: CODE,
    message: "`authenticationMetadataProvider` is missing: the broker exits at startup or rejects every client",
    help: "add \
         `authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider`",
};

/// Matches ACL 2.0 authorization without a provider that stores the permissions.
const NO_AUTHORIZATION_PROVIDER: HarmfulSetting = HarmfulSetting {
    pattern: "authorizationEnabled=true",
    is_harmful: |file| version_may_be_at_least(file, ACL_2_SINCE) && file.lacks_key("authorizationMetadataProvider"),
    severity: Severity::Error,
    code: CODE,
    message: "`authorizationMetadataProvider` is missing: no client can produce or consume",
    help: "add \
         `authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider`",
};
