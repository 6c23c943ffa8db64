//! Resolves the RocketMQ version and its table of config keys.

use super::ResolveInput;
use crate::cluster::{Fact, KnownKeys};
use crate::diagnostic::{Diagnostic, Edit, Report, code, msg};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, Newer, Table, TableMatch};

pub(super) const ACCEPT_FIELD: &str = "acceptUntestedVersion";

/// Parses `version` and selects its table of config keys. Fails if the version is malformed, unsupported, or untested
/// and not accepted. Reports if the table is for another version.
pub(super) fn version(input: &ResolveInput<'_>) -> Report<(Fact<Version>, KnownKeys)> {
    let requested = input.field_fact("version", input.values.version.as_str());
    let Some(version) = Version::parse(&requested) else {
        let error = requested.error(code::UNKNOWN_VERSION, msg!("`{}` is not a RocketMQ version", requested.value));
        let help = "use `MAJOR.MINOR.PATCH`, such as `4.9.7`; put any suffix in `image.tag`";
        return Report::failed(error.help(help));
    };
    let table = match keys::for_version(version) {
        TableMatch::Exact(table) | TableMatch::Older { table, .. } | TableMatch::Newest(table) => table,
        TableMatch::TooOld { nearest } | TableMatch::TooNew { nearest } => {
            let error = requested.error(code::UNKNOWN_VERSION, msg!("RocketMQ {} is not supported", version));
            return Report::failed(
                error.help(msg!("set `{}`, the nearest supported version", Edit::set("version", nearest))),
            );
        }
    };
    let version = requested.with(version);
    if version.is_untested_minor() && Version::parse(&input.values.accept_untested_version) != Some(*version) {
        return Report::failed(not_accepted_error(input, &version));
    }
    let keys = KnownKeys { table, exact: table.version() == *version };
    let diagnostic = (!keys.exact).then(|| describe_inexact_table(input, &version, table));
    Report::ok((version, keys)).prepend(diagnostic.into_iter().collect())
}

fn not_accepted_error(input: &ResolveInput<'_>, version: &Fact<Version>) -> Diagnostic {
    let accepted = input.field_fact(ACCEPT_FIELD, ());
    version
        .error(code::UNKNOWN_VERSION, msg!("`rmq` is not tested with RocketMQ {}", **version))
        .label(accepted.location, "this does not accept that version")
        .note(msg!("a new minor version can change replication and ACL in ways that no startup check detects"))
        .help(msg!("upgrade `rmq`, or set `{}` and try it on a test cluster", Edit::set(ACCEPT_FIELD, **version)))
}

/// Reports a version that has no table of its own, and is therefore checked against the older `table`.
fn describe_inexact_table(input: &ResolveInput<'_>, version: &Fact<Version>, table: Table) -> Diagnostic {
    let Some(newer) = version.newer_than_known() else {
        let message = msg!("`rmq` has no config key list for RocketMQ {}", **version);
        let note = msg!("keys are checked against {}, and unknown keys are only warnings", table.version());
        let help = "check new keys against the release notes of your RocketMQ version";
        return version.info(code::VERSION_BETWEEN_TABLES, message).note(note).help(help);
    };
    let message = match newer {
        Newer::Patch => {
            msg!("`rmq` does not know the patch release {}, and treats it as {}", **version, table.version())
        }
        Newer::Minor => msg!("`rmq` does not know RocketMQ {}, and treats it as {}", **version, table.version()),
    };
    let note = if input.values.agent.enabled {
        msg!("each server checks at startup that the agent's repairs fit, and exits if a required one does not")
    } else {
        msg!("`agent.enabled` is false, so no server checks at startup that it fits this version")
    };
    let help = msg!("check `broker.config` against the RocketMQ release notes, and follow docs/guides/upgrade.md");
    version.warning(code::VERSION_BETWEEN_TABLES, message).note(note).help(help)
}
