//! Config lines that look harmless but are not. A rule declares one with `Check::Setting`.

use crate::analysis::lint::settings::Settings;
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;

/// A config line to report, with its finding.
pub(crate) struct HarmfulSetting {
    /// `key=value`, or only `key` to match any value.
    pub(crate) line: &'static str,
    /// Returns true if the line is harmful, given the rest of the config file.
    pub(crate) applies: fn(&Settings) -> bool,
    pub(crate) severity: Severity,
    pub(crate) code: Code,
    pub(crate) message: &'static str,
    pub(crate) help: &'static str,
}

impl HarmfulSetting {
    /// Reports `entry` if it is this setting and takes effect.
    pub(crate) fn check(&self, file: &Settings, entry: &ConfigEntry) -> Option<Diagnostic> {
        let is_match = match self.line.strip_prefix(entry.key.as_str())? {
            "" => true,
            value => value.strip_prefix('=')?.eq_ignore_ascii_case(&entry.value),
        };
        if !is_match || !(self.applies)(file) {
            return None;
        }
        let is_last = !file.is_complete() || file.get(&entry.key).is_some_and(|last| std::ptr::eq(last, entry));
        // Skip proxy configs: a proxy gets its ACL users from the brokers, and needs no metadata provider.
        let is_read =
            file.role != Role::Proxy && Table::all().any(|table| table.key(file.file_kind(), &entry.key).is_some());
        (is_last && is_read).then(|| entry.value.finding(self.severity, self.code, self.message).help(self.help))
    }
}

pub(crate) const V5: Version = Version::new(5, 0, 0);

/// Returns true if the RocketMQ version is at least `minimum`, or unknown. A config that sets a key presumably targets
/// a version that supports the key.
pub(crate) fn may_be_at_least(file: &Settings, minimum: Version) -> bool {
    file.version.is_none_or(|version| version >= minimum)
}
