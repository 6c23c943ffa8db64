//! Resolves the RocketMQ version and its table of config keys.

use super::ResolveInput;
use crate::cluster::{Fact, KnownKeys};
use crate::diagnostic::{Edit, Report, code, msg};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, TableMatch};

/// Parses `version` and selects its table of config keys. Fails if the version is malformed or unsupported, and reports
/// if the table is for another version.
pub(super) fn version(input: &ResolveInput<'_>) -> Report<(Fact<Version>, KnownKeys)> {
    let requested = input.field_fact("version", input.values.version.as_str());
    let Some(version) = Version::parse(&requested) else {
        let error = requested.error(code::UNKNOWN_VERSION, msg!("`{}` is not a RocketMQ version", requested.value));
        let help = "use `MAJOR.MINOR.PATCH`, such as `4.9.7`; put any suffix in `image.tag`";
        return Report::failed(error.help(help));
    };
    let (table, diagnostic) = match keys::for_version(version) {
        TableMatch::Exact(table) => (table, None),
        TableMatch::Older { table, .. } => {
            let message = msg!("`rmq` has no config key list for RocketMQ {}", version);
            let note = msg!("keys are checked against {}, and unknown keys are only warnings", table.version());
            let help = "check new keys against the release notes of your RocketMQ version";
            (table, Some(requested.info(code::VERSION_BETWEEN_TABLES, message).note(note).help(help)))
        }
        TableMatch::Newest(table) => {
            let message = msg!("RocketMQ {} is newer than this version of `rmq`", version);
            let note = msg!("it is treated as {}, the newest known version", table.version());
            let help = "upgrade `rmq`, and check `broker.config` against the RocketMQ release notes";
            (table, Some(requested.warning(code::VERSION_BETWEEN_TABLES, message).note(note).help(help)))
        }
        TableMatch::TooOld { nearest } | TableMatch::TooNew { nearest } => {
            let error = requested.error(code::UNKNOWN_VERSION, msg!("RocketMQ {} is not supported", version));
            return Report::failed(
                error.help(msg!("set `{}`, the nearest supported version", Edit::set("version", nearest))),
            );
        }
    };
    let keys = KnownKeys { table, exact: diagnostic.is_none() };
    Report::ok((requested.with(version), keys)).prepend(diagnostic.into_iter().collect())
}
