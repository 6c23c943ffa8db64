//! Rewrites image references for a mirror registry.

pub(crate) use crate::values::schema::format::Reference;

/// Replaces the registry of an image reference with the mirror `registry`.
///
/// Returns the reference unchanged if `registry` is empty or the reference already uses it.
pub(crate) fn mirrored(registry: &str, reference: &str) -> String {
    let registry = registry.trim_end_matches('/');
    if registry.is_empty() || strip_registry(registry, reference).is_some() {
        return reference.to_owned();
    }
    let old_registry = Reference::parse(reference).and_then(|parsed| parsed.registry);
    let without_registry = old_registry.and_then(|old| strip_registry(old, reference)).unwrap_or(reference);
    [registry, without_registry].join("/")
}

/// Returns an image reference without its `registry/` prefix, or `None` if it uses another registry.
pub(crate) fn strip_registry<'a>(registry: &str, reference: &'a str) -> Option<&'a str> {
    reference.strip_prefix(registry)?.strip_prefix('/')
}
