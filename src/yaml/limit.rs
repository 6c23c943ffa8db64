//! Limits alias expansion in a document.
//!
//! Kubernetes limits the share of decoded values that come from aliases, and this module applies the same limit.
//! Because each alias copies its value here, the total size of the copies is limited too.

use super::{Node, Value};

const MAX_COPIED_BYTES: u64 = 64 << 20;

/// The cost of copying a YAML value once for an alias: its number of values, its size and its depth.
#[derive(Clone, Copy, Debug)]
pub(super) struct CopyCost {
    /// The number of values decoded, including those repeated through aliases.
    decodes: u64,
    bytes: u64,
    /// The nesting depth of collections in the value.
    pub(super) height: usize,
}

impl CopyCost {
    pub(super) const COLLECTION: Self = Self { decodes: 1, bytes: size_of::<Node>() as u64, height: 1 };

    pub(super) fn for_scalar(value: &Value) -> Self {
        let text = if let Value::String(text) = value { text.len() } else { 0 };
        Self { decodes: 1, bytes: (size_of::<Node>() + text) as u64, height: 0 }
    }

    /// Adds the cost of a child to the cost of its collection.
    pub(super) fn add_child(&mut self, inner: Self) {
        self.decodes = self.decodes.saturating_add(inner.decodes);
        self.bytes = self.bytes.saturating_add(inner.bytes);
        self.height = self.height.max(inner.height + 1);
    }

    /// Returns the cost of an alias of this value.
    pub(super) fn for_alias(self) -> Self {
        Self { decodes: self.decodes.saturating_add(1), ..self }
    }
}

/// Tracks how much of a document comes from alias expansion, to enforce the limits on it.
#[derive(Debug, Default)]
pub(super) struct AliasBudget {
    decoded: u64,
    aliased: u64,
    copied: u64,
}

impl AliasBudget {
    /// Counts a value that appears literally in the document.
    pub(super) fn count_value(&mut self) {
        self.decoded += 1;
    }

    /// Counts the copy of an anchored value that is stored for later aliases.
    pub(super) fn count_anchor(&mut self, cost: CopyCost) -> Result<(), &'static str> {
        self.copied = self.copied.saturating_add(cost.bytes);
        self.check_limits()
    }

    /// Counts an alias.
    pub(super) fn count_alias(&mut self, cost: CopyCost) -> Result<(), &'static str> {
        self.decoded = self.decoded.saturating_add(cost.decodes).saturating_add(1);
        self.aliased = self.aliased.saturating_add(cost.decodes);
        self.copied = self.copied.saturating_add(cost.bytes);
        self.check_limits()
    }

    fn check_limits(&self) -> Result<(), &'static str> {
        if self.copied > MAX_COPIED_BYTES {
            return Err("the aliases repeat more than 64 MiB");
        }
        let is_excessive = self.aliased > 100 && self.decoded > 1000 && self.aliased_ratio() > self.allowed_ratio();
        if is_excessive { Err("nearly the whole document consists of repeated aliases") } else { Ok(()) }
    }

    #[expect(clippy::cast_precision_loss, reason = "Kubernetes computes the ratio in the same way")]
    fn aliased_ratio(&self) -> f64 {
        self.aliased as f64 / self.decoded as f64
    }

    /// Returns the allowed share of aliased values: 99% for small documents, falling to 10% at four million values.
    #[expect(clippy::cast_precision_loss, reason = "Kubernetes computes the ratio in the same way")]
    fn allowed_ratio(&self) -> f64 {
        const SMALL: u64 = 400_000;
        const LARGE: u64 = 4_000_000;
        let above = self.decoded.clamp(SMALL, LARGE) - SMALL;
        0.99 - 0.89 * (above as f64 / (LARGE - SMALL) as f64)
    }
}
