//! References to images at a mirror registry.

pub use crate::values::schema::format::Reference;

/// Returns a reference at a mirror registry in place of its own registry; without a mirror, or at it, as it is.
pub fn mirrored(registry: &str, reference: &str) -> String {
    let registry = registry.trim_end_matches('/');
    if registry.is_empty() || behind(registry, reference).is_some() {
        return reference.to_owned();
    }
    let own = Reference::parse(reference).and_then(|found| found.registry);
    format!("{registry}/{}", own.and_then(|own| behind(own, reference)).unwrap_or(reference))
}

/// Returns what follows a registry in a reference; nothing for one at another registry.
pub fn behind<'a>(registry: &str, reference: &'a str) -> Option<&'a str> {
    reference.strip_prefix(registry)?.strip_prefix('/')
}
