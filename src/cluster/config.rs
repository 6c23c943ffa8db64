//! Looks up the user's broker.conf settings.

use super::{Brokers, ConfigEntry};

impl Brokers {
    /// Returns the user's entry for a broker.conf key. `configUnchecked` takes precedence over `config`.
    pub(crate) fn config_entry(&self, key: &str) -> Option<&ConfigEntry> {
        self.config.iter().chain(&self.config_unchecked).rfind(|entry| entry.key.value == key)
    }

    /// Returns the user's boolean value for a broker.conf key, as Java parses it.
    pub(crate) fn config_switch(&self, key: &str) -> Option<bool> {
        Some(self.config_entry(key)?.value.eq_ignore_ascii_case("true"))
    }

    /// Returns the user's numeric value for a broker.conf key.
    pub(crate) fn config_number(&self, key: &str) -> Option<u32> {
        self.config_entry(key)?.value.parse().ok()
    }
}
