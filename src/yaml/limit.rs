//! Limits the number of values and the alias expansion in a document.
//!
//! Kubernetes limits the share of decoded values that come from aliases, and this module applies the same limit. `rmq`
//! copies the anchored value for each alias, so this module also limits the total size of the copies.

use super::{Node, Value};

/// The limit on the total size of the values that are copied for anchors and aliases in one document.
const MAX_COPIED_BYTES: u64 = 64 << 20;

/// The limit on the values written in one document. A `List` of 64 MiB has fewer, even as compact JSON.
const MAX_LITERAL_VALUES: u64 = 10_000_000;

/// Returns true if the flow collection at the start of `text` certainly has too many values.
///
/// This takes milliseconds, where the parser needs seconds to reach the limit.
pub(super) fn has_too_many_entries(text: &[u8]) -> bool {
    text.len() as u64 > 2 * MAX_LITERAL_VALUES && count_separators(text) > MAX_LITERAL_VALUES
}

/// Returns a lower bound for the number of commas between the entries of a flow collection, at any depth.
/// Stops counting at a comment, a tag, or a quote that may be part of a plain scalar.
fn count_separators(text: &[u8]) -> u64 {
    let (mut count, mut depth, mut index) = (0, 0_usize, 0);
    while let Some(&byte) = text.get(index) {
        match byte {
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth > 1 => depth -= 1,
            b',' => count += 1,
            b'"' | b'\'' if starts_scalar(text.get(..index).unwrap_or_default()) => index = closing_quote(text, index),
            b']' | b'}' | b'"' | b'\'' | b'#' | b'!' => break,
            _ if depth == 0 => break,
            _ => {}
        }
        index += 1;
    }
    count
}

/// Returns true if a new scalar starts after this part of a flow collection.
fn starts_scalar(before: &[u8]) -> bool {
    match before.trim_ascii_end() {
        [.., b'[' | b'{' | b','] | [.., b'"' | b'\'', b':'] => true,
        trimmed @ [.., b':'] => trimmed.len() < before.len(),
        _ => false,
    }
}

/// Returns the offset of the quote that closes the one at `start`, or of the end of the text.
fn closing_quote(text: &[u8], start: usize) -> usize {
    let mut index = start + 1;
    loop {
        match (text.get(start), text.get(index..).unwrap_or_default()) {
            (Some(b'"'), [b'\\', ..]) | (Some(b'\''), [b'\'', b'\'', ..]) => index += 2,
            (quote, [byte, ..]) if quote != Some(byte) => index += 1,
            _ => return index,
        }
    }
}

/// The cost of copying a YAML value once for an alias: its number of values, its size and its depth.
#[derive(Clone, Copy, Debug)]
pub(super) struct CopyCost {
    /// The number of values decoded, including those repeated through aliases.
    value_count: u64,
    bytes: u64,
    /// The nesting depth of collections in the value.
    pub(super) depth: usize,
}

impl CopyCost {
    /// The cost of a list or mapping before its children are added.
    pub(super) const COLLECTION: Self = Self { value_count: 1, bytes: size_of::<Node>() as u64, depth: 1 };

    pub(super) fn for_scalar(value: &Value) -> Self {
        let text_len = if let Value::String(text) = value { text.len() } else { 0 };
        Self { value_count: 1, bytes: (size_of::<Node>() + text_len) as u64, depth: 0 }
    }

    /// Adds the cost of a child to the cost of its collection.
    pub(super) fn add_child(&mut self, child: Self) {
        self.value_count = self.value_count.saturating_add(child.value_count);
        self.bytes = self.bytes.saturating_add(child.bytes);
        self.depth = self.depth.max(child.depth + 1);
    }

    /// Returns the cost of an alias of this value. The alias itself counts as one more value.
    pub(super) fn for_alias(self) -> Self {
        Self { value_count: self.value_count.saturating_add(1), ..self }
    }
}

/// Tracks how much of a document comes from alias expansion, to enforce the limits on it.
#[derive(Debug, Default)]
pub(super) struct AliasBudget {
    /// The number of values decoded so far, including those repeated through aliases.
    decoded_values: u64,
    /// How many of `decoded_values` come from aliases.
    aliased_values: u64,
    copied_bytes: u64,
}

impl AliasBudget {
    /// Counts a value that appears literally in the document.
    pub(super) fn count_value(&mut self) {
        self.decoded_values += 1;
    }

    pub(super) fn has_too_many_values(&self) -> bool {
        self.decoded_values - self.aliased_values > MAX_LITERAL_VALUES
    }

    /// Counts the copy of an anchored value that is stored for later aliases.
    pub(super) fn count_anchor(&mut self, cost: CopyCost) -> Result<(), &'static str> {
        self.copied_bytes = self.copied_bytes.saturating_add(cost.bytes);
        self.check_limits()
    }

    /// Counts an alias: the values that it repeats, plus one for the alias itself. Fails if a limit is exceeded.
    pub(super) fn count_alias(&mut self, cost: CopyCost) -> Result<(), &'static str> {
        self.decoded_values = self.decoded_values.saturating_add(cost.value_count).saturating_add(1);
        self.aliased_values = self.aliased_values.saturating_add(cost.value_count);
        self.copied_bytes = self.copied_bytes.saturating_add(cost.bytes);
        self.check_limits()
    }

    fn check_limits(&self) -> Result<(), &'static str> {
        if self.copied_bytes > MAX_COPIED_BYTES {
            return Err("YAML aliases expand to more than 64 MiB");
        }
        // As in Kubernetes, the ratio is not limited in documents with few values or few aliased values.
        let is_excessive =
            self.aliased_values > 100 && self.decoded_values > 1000 && self.aliased_ratio() > self.allowed_ratio();
        if is_excessive { Err("the document contains excessive aliasing") } else { Ok(()) }
    }

    #[expect(clippy::cast_precision_loss, reason = "Kubernetes computes the ratio in the same way")]
    fn aliased_ratio(&self) -> f64 {
        self.aliased_values as f64 / self.decoded_values as f64
    }

    /// Returns the allowed share of aliased values: 99% for small documents, falling to 10% at four million values.
    #[expect(clippy::cast_precision_loss, reason = "Kubernetes computes the ratio in the same way")]
    fn allowed_ratio(&self) -> f64 {
        const SMALL_DOCUMENT_VALUES: u64 = 400_000;
        const LARGE_DOCUMENT_VALUES: u64 = 4_000_000;
        let excess = self.decoded_values.clamp(SMALL_DOCUMENT_VALUES, LARGE_DOCUMENT_VALUES) - SMALL_DOCUMENT_VALUES;
        // Interpolate linearly from 0.99 down to 0.10, a drop of 0.89.
        0.99 - 0.89 * (excess as f64 / (LARGE_DOCUMENT_VALUES - SMALL_DOCUMENT_VALUES) as f64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commas_between_entries_are_counted() {
        for (text, count) in [
            ("[a, [b, c], {d: e}]\nnext: x, y, z", 3),
            (r#"{"a":"x,\",y","b": 'x,'',y', c: "\\", d}"#, 3),
            ("[a, it's, b, 'c,d']", 1),
            ("[a:'b, c]\nnext: ',,'", 0),
            ("[a, # b, c\n d]", 1),
            ("[!<a,b> c]", 0),
            ("a: b, c]", 0),
            ("[a, \"b,,", 1),
        ] {
            assert_eq!(count_separators(text.as_bytes()), count, "{text}");
        }
    }
}
