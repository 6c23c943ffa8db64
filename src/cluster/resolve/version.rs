//! Resolves the RocketMQ version and its table of config keys.

use super::ResolveInput;
use crate::cluster::{Fact, KnownKeys};
use crate::diagnostic::{Report, code, msg};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, TableMatch};

pub(super) fn version(input: &ResolveInput<'_>) -> Report<(Fact<Version>, KnownKeys)> {
    let requested = input.field_fact("version", input.values.version.as_str());
    let Some(version) = Version::parse(&requested) else {
        let error = requested.error(code::UNKNOWN_VERSION, msg!("`{}` is not a RocketMQ version", requested.value));
        let help = "write it with three numbers, such as `4.9.7`; a suffix belongs into `image.tag`";
        return Report::failed(error.help(help));
    };
    let (table, diagnostic) = match keys::for_version(version) {
        TableMatch::Exact(table) => (table, None),
        TableMatch::Older { table, .. } => {
            let message = msg!("the keys of RocketMQ {} are not known one by one", version);
            let note = msg!("those of {} are used, and a key that it does not know is only a warning", table.version());
            let help = "check new keys against the release notes of that version";
            (table, Some(requested.info(code::VERSION_BETWEEN_TABLES, message).note(note).help(help)))
        }
        TableMatch::Newest(table) => {
            let message = msg!("RocketMQ {} is newer than this version of `rmq`", version);
            let note = msg!("it is treated as {}, the newest known version", table.version());
            let help = "look for a newer `rmq`, and check `broker.config` against the release notes";
            (table, Some(requested.warning(code::VERSION_BETWEEN_TABLES, message).note(note).help(help)))
        }
        TableMatch::TooOld { nearest } | TableMatch::TooNew { nearest } => {
            let error = requested.error(code::UNKNOWN_VERSION, msg!("RocketMQ {} is not known", version));
            return Report::failed(error.help(msg!("set `version: {}`, the nearest known one", nearest)));
        }
    };
    let keys = KnownKeys { table, exact: diagnostic.is_none() };
    Report::ok((requested.with(version), keys)).prepend(diagnostic.into_iter().collect())
}
