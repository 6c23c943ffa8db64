//! Who speaks TLS with whom.

use super::Cluster;
use crate::values::Encryption;

impl Cluster {
    /// Returns true when servers let nobody in without TLS.
    pub fn refuses_plaintext(&self) -> bool {
        self.tls.as_ref().is_some_and(|tls| tls.mode == Encryption::Required)
    }

    /// Returns true when the parts of the cluster speak TLS among themselves.
    pub fn speaks_tls(&self) -> bool {
        self.tls.as_ref().is_some_and(|tls| tls.mode != Encryption::Offered)
    }
}
