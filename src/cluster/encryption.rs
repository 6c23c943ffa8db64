//! Which connections use TLS.

use super::Cluster;
use crate::values::Encryption;

impl Cluster {
    /// Returns true if servers reject connections without TLS.
    pub(crate) fn requires_tls(&self) -> bool {
        self.tls.as_ref().is_some_and(|tls| tls.mode == Encryption::Required)
    }

    /// Returns true if the components use TLS to connect to each other.
    pub(crate) fn uses_internal_tls(&self) -> bool {
        // In mode `Offered`, servers accept TLS from clients, but connect to each other without it.
        self.tls.as_ref().is_some_and(|tls| tls.mode != Encryption::Offered)
    }

    /// Returns true if the components verify each other's certificates.
    pub(crate) fn verifies_certificates(&self) -> bool {
        self.uses_internal_tls() && self.tls.as_ref().is_some_and(|tls| tls.verify)
    }
}
