//! Config lines that look harmless but are harmful. A rule declares such a line with `Check::Setting`.

use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::lint::settings::ServerConfig;
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;

/// A declarative check: a config line that is harmful under some condition, and the finding to report for it.
pub(crate) struct HarmfulSetting {
    /// The config line to match: `key=value`, or only `key` to match any value.
    pub(crate) pattern: &'static str,
    /// Returns true if the line is harmful, given the rest of the config file.
    pub(crate) is_harmful: fn(&ServerConfig) -> bool,
    pub(crate) severity: Severity,
    pub(crate) code: Code,
    pub(crate) message: &'static str,
    pub(crate) help: &'static str,
}

impl HarmfulSetting {
    /// Reports `entry` if it matches the pattern, is harmful in this config, and is not overridden by a later line.
    pub(crate) fn check(&self, config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
        // What follows the key in the pattern is either nothing, which matches any value, or `=VALUE`.
        let is_match = match self.pattern.strip_prefix(entry.key.as_str())? {
            "" => true,
            value => value.strip_prefix('=')?.eq_ignore_ascii_case(&entry.value),
        };
        if !is_match || !(self.is_harmful)(config) {
            return None;
        }
        // Only in a complete config is a later line with the same key certain to override this one.
        let is_last_for_key = config.get(&entry.key).is_some_and(|last| std::ptr::eq(last, entry));
        if config.is_complete() && !is_last_for_key {
            return None;
        }
        // Skip proxy configs: a proxy gets its ACL users from the brokers, and needs no metadata provider.
        let is_read_by_server =
            config.role != Role::Proxy && Table::all().any(|table| table.key(config.file_kind(), &entry.key).is_some());
        is_read_by_server.then(|| entry.value.finding(self.severity, self.code, self.message).help(self.help))
    }
}

/// The first release of RocketMQ 5.
pub(crate) const V5: Version = Version::new(5, 0, 0);

/// Returns true if the RocketMQ version is at least `minimum`, or unknown. A config that sets a key presumably targets
/// a version that supports the key.
pub(crate) fn version_may_be_at_least(config: &ServerConfig, minimum: Version) -> bool {
    config.version.is_none_or(|version| version >= minimum)
}
