//! How the API server admits objects in a namespace with ResourceQuotas and LimitRanges.
//!
//! Sources: the Kubernetes documentation, "Resource Quotas" and "Limit Ranges". The e2e scenario `quota` compares the
//! results with a real API server.
//!
//! **Invariant:** a key, scope or field that this module does not know gives an unknown result, never an admission.

mod limit_range;
mod pod;
mod quota;

use serde_json::Value;

use super::json::Lookup;
use crate::diagnostic::{Message, msg};
pub(crate) use pod::Pod;
pub(crate) use quota::{Consumer, Quota};

/// The ResourceQuotas and LimitRanges of one namespace.
#[derive(Default)]
pub(crate) struct Admission<'a> {
    pub(crate) quotas: Vec<Quota<'a>>,
    limit_ranges: Vec<&'a Value>,
}

/// A reason why an object is rejected, or may be, however little of the quotas is used.
pub(crate) struct Violation<'a> {
    /// The ResourceQuota or LimitRange.
    pub(crate) policy: &'a Value,
    /// The container's name, if the reason concerns a single container.
    pub(crate) container: Option<String>,
    pub(crate) reason: Message,
    pub(crate) is_certain: bool,
}

impl<'a> Violation<'a> {
    fn certain(policy: &'a Value, container: Option<&str>, reason: Message) -> Self {
        Self { policy, container: container.map(str::to_owned), reason, is_certain: true }
    }

    fn unknown(policy: &'a Value, field: &str) -> Self {
        Self { policy, container: None, reason: not_evaluated(field), is_certain: false }
    }

    pub(crate) fn kind(&self) -> &'a str {
        self.policy.text("kind").unwrap_or_default()
    }
}

/// Returns the reason for an unknown result that `field` causes.
pub(crate) fn not_evaluated(field: &str) -> Message {
    msg!("`rmq` cannot tell how `{}` affects the admission of the new objects", field)
}

impl<'a> Admission<'a> {
    /// Adds a ResourceQuota or a LimitRange.
    pub(crate) fn add(&mut self, policy: &'a Value) {
        if policy.at("kind") == "LimitRange" {
            self.limit_ranges.push(policy);
        } else {
            self.quotas.push(Quota(policy));
        }
    }

    /// Returns the Pod that the API server makes of `spec`, with the defaults of the LimitRanges, and its violations.
    pub(crate) fn admit_pod(&self, spec: &Value) -> (Pod, Vec<Violation<'a>>) {
        let mut pod = Pod::new(spec);
        if pod.has_own_resources {
            let policies = self.limit_ranges.iter().copied().chain(self.quotas.iter().map(|quota| quota.0));
            return (pod, policies.map(|policy| Violation::unknown(policy, "spec.resources")).collect());
        }
        let mut violations = limit_range::apply_defaults(&self.limit_ranges, &mut pod);
        if violations.is_empty() {
            for range in &self.limit_ranges {
                limit_range::check_pod(range, &pod, &mut violations);
            }
        }
        for quota in &self.quotas {
            quota.check_required_amounts(&pod, &mut violations);
        }
        (pod, violations)
    }

    /// Returns the violations of a PVC or a claim template.
    pub(crate) fn check_claim(&self, claim: &Value) -> Vec<Violation<'a>> {
        let mut violations = Vec::new();
        for range in &self.limit_ranges {
            limit_range::check_claim(range, claim, &mut violations);
        }
        violations
    }
}

/// Returns the entries of a JSON object; none for any other value.
fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}
